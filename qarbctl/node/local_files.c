/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The files and directories of this node. */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "qarbctl/node/local.h"
#include "sys/smallfile.h"

/* A rename would part the names of a file that has several. */
static bool write_in_place(const char *path, const char *text)
{
	int fd = open(path, O_WRONLY | O_CLOEXEC);
	bool good = fd >= 0 && dprintf(fd, "%s", text) >= 0 &&
		    ftruncate(fd, (off_t)strlen(text)) == 0 && fsync(fd) == 0;

	if (fd >= 0)
		(void)close(fd);
	return good;
}

static bool write_like(const char *path, const char *text, const struct stat *old)
{
	if (old->st_nlink > 1)
		return write_in_place(path, text);
	return smallfile_replace_like(AT_FDCWD, path, text, old);
}

bool local_write(const char *path, const char *text, unsigned int mode)
{
	char target[PATH_MAX];
	struct stat old;
	bool keep = mode != 0600 && realpath(path, target) != nullptr && stat(target, &old) == 0;
	mode_t mask = umask(0);
	bool good = keep ? write_like(target, text, &old)
			 : smallfile_replace(AT_FDCWD, path, text, mode);

	if (!good)
		(void)command_refuse(COMMAND_FAILED, "%s: %s", path, strerror(errno));
	(void)umask(mask);
	(void)smallfile_flush_name(AT_FDCWD, keep ? target : path);
	return good;
}
