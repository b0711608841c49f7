/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "sys/smallfile.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

ssize_t smallfile_read(int dir, const char *name, int flags, void *data, size_t size)
{
	int fd = openat(dir, name, O_RDONLY | O_CLOEXEC | flags);
	ssize_t n;

	if (fd < 0)
		return -1;
	n = read(fd, data, size);
	(void)close(fd);
	return n;
}

bool smallfile_read_line(const char *path, char *line, size_t size)
{
	ssize_t n = smallfile_read(AT_FDCWD, path, 0, line, size);
	const char *newline = n > 0 ? memchr(line, '\n', (size_t)n) : NULL;
	ssize_t length = newline != NULL ? newline - line : n;
	bool good = n > 0 && (size_t)length < size;

	line[good ? length : 0] = 0;
	return good;
}

bool smallfile_replace(int dir, const char *name, const char *text, mode_t mode)
{
	char part[PATH_MAX];
	bool good;
	int error;
	int fd;

	errno = ENAMETOOLONG;
	if ((size_t)snprintf(part, sizeof(part), "%s.tmp", name) >= sizeof(part))
		return false;
	/* A leftover of an interrupted call may have other permissions, or be a symbolic link. */
	(void)unlinkat(dir, part, 0);
	fd = openat(dir, part, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
	if (fd < 0)
		return false;
	good = dprintf(fd, "%s", text) >= 0 && fsync(fd) == 0 &&
	       renameat(dir, part, dir, name) == 0;
	error = errno;
	(void)close(fd);
	if (!good)
		(void)unlinkat(dir, part, 0);
	errno = error;
	return good;
}
