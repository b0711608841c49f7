/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "sys/statefile.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

enum { PATH_SIZE = 256 };

enum rc statefile_read(const char *folder, const char *name, char *line, size_t size)
{
	char path[PATH_SIZE];
	ssize_t n;
	int fd;

	line[0] = 0;
	if ((size_t)snprintf(path, sizeof(path), "%s/%s", folder, name) >= sizeof(path))
		return RC_NOTFOUND;
	fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return RC_NOTFOUND;
	n = read(fd, line, size);
	(void)close(fd);
	if (n <= 0 || line[n - 1] != '\n' || memchr(line, '\n', (size_t)n) != line + n - 1) {
		line[0] = 0;
		return RC_NOTFOUND;
	}
	line[n - 1] = 0;
	return RC_OK;
}

enum rc statefile_write(const char *folder, const char *name, const char *line)
{
	char path[PATH_SIZE];
	char fresh[PATH_SIZE];
	enum rc rc = RC_IO;
	int fd;

	if ((size_t)snprintf(fresh, sizeof(fresh), "%s/%s.new", folder, name) >= sizeof(fresh))
		return RC_IO;
	(void)snprintf(path, sizeof(path), "%s/%s", folder, name);
	fd = open(fresh, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0640);
	if (fd < 0)
		return RC_IO;
	if (dprintf(fd, "%s\n", line) > 0 && fsync(fd) == 0 && rename(fresh, path) == 0)
		rc = RC_OK;
	(void)close(fd);
	return rc;
}
