/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A write to a disk that failed may still land within late_ms. So /run/qarb/write-failed has the
 * time of the last one, and a new daemon waits that long before it uses any disk. The other kinds
 * of arbiter reject such a write, and do not wait.
 *
 * The file also has a lock for each disk. While a process of the old daemon hangs in disk I/O, the
 * new one does not use that disk. So the file must never be removed.
 */
#include "qarbd/worker/worker.h"

#include <fcntl.h>
#include <unistd.h>

int late_write_open(const char *path, uint64_t now_ms)
{
	int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
	uint64_t recorded = 0;
	ssize_t n;

	if (fd < 0)
		return -1;
	n = pread(fd, &recorded, sizeof(recorded), 0);
	/* A time in the future is from an earlier boot, or is garbage. */
	if (n != (ssize_t)sizeof(recorded) || recorded > now_ms)
		late_write_record(fd, n == 0 ? 1 : now_ms);
	return fd;
}

bool late_write_lock(int fd, uint64_t disk, uint64_t *since_ms)
{
	struct flock byte = { .l_type = F_WRLCK, .l_start = (off_t)(disk % INT32_MAX), .l_len = 1 };

	return fcntl(fd, F_SETLK, &byte) == 0 &&
	       pread(fd, since_ms, sizeof(*since_ms), 0) == sizeof(*since_ms);
}

void late_write_record(int fd, uint64_t now_ms)
{
	/* An error is ignored: the file is on a tmpfs, and there is no fallback. */
	(void)!pwrite(fd, &now_ms, sizeof(now_ms), 0);
}
