/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "sys/statefile.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "sys/smallfile.h"

enum { PATH_SIZE = 256, LINE_SIZE = 256 };

enum rc statefile_read(const char *dir, const char *name, char *line, size_t size)
{
	char path[PATH_SIZE];
	ssize_t n = -1;

	if ((size_t)snprintf(path, sizeof(path), "%s/%s", dir, name) < sizeof(path))
		n = smallfile_read(AT_FDCWD, path, 0, line, size);
	if (n <= 0 || memchr(line, '\n', (size_t)n) != line + n - 1) {
		line[0] = 0;
		return RC_NOTFOUND;
	}
	line[n - 1] = 0;
	return RC_OK;
}

enum rc statefile_write(const char *dir, const char *name, const char *line)
{
	char path[PATH_SIZE];
	char text[LINE_SIZE];

	if ((size_t)snprintf(path, sizeof(path), "%s/%s", dir, name) >= sizeof(path) ||
	    (size_t)snprintf(text, sizeof(text), "%s\n", line) >= sizeof(text))
		return RC_IO;
	return smallfile_replace(AT_FDCWD, path, text, 0640) ? RC_OK : RC_IO;
}
