/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/worker/late_write.h"

#include <fcntl.h>
#include <sys/types.h>
#include <unistd.h>

int late_write_open(const char *path, uint64_t now_ms, uint64_t *since_ms)
{
	int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
	uint64_t recorded = 0;
	ssize_t n;

	*since_ms = now_ms;
	if (fd < 0)
		return -1;
	n = pread(fd, &recorded, sizeof(recorded), 0);
	if (n == 0)
		*since_ms = 1;
	else if (n == (ssize_t)sizeof(recorded) && recorded < now_ms)
		/* otherwise the folder survived a boot, or the file is not ours */
		*since_ms = recorded;
	late_write_record(fd, *since_ms);
	return fd;
}

void late_write_record(int fd, uint64_t now_ms)
{
	/* If this fails nothing can be done about it: the file is in memory. */
	if (fd >= 0 && pwrite(fd, &now_ms, sizeof(now_ms), 0) < 0)
		return;
}
