/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/node/writable.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "qarbctl/shared/ctl.h"

/* A change keeps up to eight copies of corosync.conf, in four directories. */
enum { WRITABLE_BYTES = 64 * 1024 };

static const char *writable_failure(const char *path)
{
	return text_make("%s cannot be written: %s%s", path, strerror(errno),
			 errno == EPERM ? " (see lsattr)" : "");
}

static const char *writable_try_directory(const char *directory)
{
	char *path = text_make("%s/.qarbctl-XXXXXX", directory);
	int fd = mkostemp(path, O_CLOEXEC);
	const char *why = nullptr;

	if (fd < 0)
		return writable_failure(directory);
	if (unlink(path) != 0 || dprintf(fd, "%*s", WRITABLE_BYTES, "") < 0)
		why = writable_failure(directory);
	(void)close(fd);
	return why;
}

const char *writable_why_not(const char *path)
{
	char *nearest = text_make("%s", path);
	char target[PATH_MAX];
	struct stat st;
	int fd;

	while (realpath(nearest, target) == nullptr) {
		if (errno != ENOENT)
			return writable_failure(nearest);
		nearest = dirname(nearest);
	}
	if (stat(target, &st) != 0)
		return writable_failure(target);
	if (S_ISDIR(st.st_mode))
		return writable_try_directory(target);
	/* A mask of systemd is a link to /dev/null. */
	if (!S_ISREG(st.st_mode))
		return writable_try_directory(dirname(nearest));
	/* This fails for a file that is immutable, or can only be appended to. */
	fd = open(target, O_WRONLY | O_CLOEXEC);
	if (fd < 0)
		return writable_failure(target);
	(void)close(fd);
	return writable_try_directory(dirname(target));
}
