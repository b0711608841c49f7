/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The files and directories of this node. */
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <glob.h>
#include <libgen.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "qarbctl/node/local.h"
#include "sys/smallfile.h"

enum { LOCAL_OPEN_DIRECTORIES = 8 };

/* Print errno.  returns: false. */
static bool local_refuse(const char *path)
{
	(void)command_refuse(COMMAND_FAILED, "%s: %s", path, strerror(errno));
	return false;
}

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
		(void)local_refuse(path);
	(void)umask(mask);
	(void)smallfile_flush_name(AT_FDCWD, keep ? target : path);
	return good;
}

/* A read-only filesystem refuses even the removal of a file that it does not have. */
static bool local_is_missing(const char *path)
{
	struct stat st;

	return lstat(path, &st) != 0 && errno == ENOENT;
}

bool local_remove(const char *path)
{
	if (local_is_missing(path))
		return true;
	if (unlink(path) != 0 && errno != ENOENT)
		return local_refuse(path);
	(void)smallfile_flush_name(AT_FDCWD, path);
	return true;
}

static int remove_entry(const char *path, const struct stat *, int, struct FTW *)
{
	return remove(path);
}

bool local_remove_directory(const char *path)
{
	if (local_is_missing(path))
		return true;
	if (nftw(path, remove_entry, LOCAL_OPEN_DIRECTORIES, FTW_DEPTH | FTW_PHYS) != 0)
		return local_refuse(path);
	(void)smallfile_flush_name(AT_FDCWD, path);
	return true;
}

static bool make_one_directory(const char *path, unsigned int mode)
{
	if (mkdir(path, mode) != 0)
		return errno == EEXIST || local_refuse(path);
	(void)smallfile_flush_name(AT_FDCWD, path);
	return true;
}

bool local_make_directory(const char *path, unsigned int mode)
{
	return make_one_directory(dirname(text_make("%s", path)), 0755) &&
	       make_one_directory(path, mode);
}

static int stop_unless_missing(const char *, int error)
{
	errno = error;
	return error != ENOENT;
}

char *const *local_find(const char *pattern)
{
	static char *const none[] = { nullptr };
	static glob_t found;
	int code;

	globfree(&found);
	code = glob(pattern, 0, stop_unless_missing, &found);
	if (code != 0 && code != GLOB_NOMATCH)
		COMMAND_FAIL(errno == EACCES ? COMMAND_NOT_PERMITTED : COMMAND_FAILED, "%s: %s",
			     pattern, strerror(errno));
	return code == 0 ? found.gl_pathv : none;
}
