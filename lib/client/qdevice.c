/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "client/qdevice.h"

#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

bool qdevice_is_locked(const char *dir)
{
	struct flock whole = { .l_type = F_WRLCK, .l_whence = SEEK_SET };
	char path[128];
	bool locked;
	int fd;

	(void)snprintf(path, sizeof(path), "%s/" QDEVICE_LOCK, dir);
	fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	if (fd < 0)
		return false;
	locked = fcntl(fd, F_GETLK, &whole) == 0 && whole.l_type != F_UNLCK;
	(void)close(fd);
	return locked;
}
