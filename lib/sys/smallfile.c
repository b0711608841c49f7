/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "sys/smallfile.h"

#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

enum { PATH_SIZE = 256, LINE_SIZE = 256 };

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
	const char *newline = n > 0 ? memchr(line, '\n', (size_t)n) : nullptr;
	ssize_t length = newline != nullptr ? newline - line : n;
	bool good = n > 0 && (size_t)length < size;

	line[good ? length : 0] = 0;
	return good;
}

bool smallfile_flush_name(int dir, const char *name)
{
	const char *slash = strrchr(name, '/');
	int length = slash != nullptr ? (int)(slash + 1 - name) : 0;
	char parent[PATH_MAX];
	bool good;
	int error;
	int fd;

	(void)snprintf(parent, sizeof(parent), "%.*s.", length, name);
	fd = openat(dir, parent, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (fd < 0)
		return false;
	good = fsync(fd) == 0;
	error = errno;
	(void)close(fd);
	errno = error;
	return good;
}

/* Some filesystems refuse every chown(2). in: like, nullptr for any owner. */
static bool smallfile_own(int fd, const struct stat *like)
{
	struct stat now;

	if (like == nullptr)
		return true;
	if (fstat(fd, &now) == 0 && now.st_uid == like->st_uid && now.st_gid == like->st_gid)
		return true;
	return fchown(fd, like->st_uid, like->st_gid) == 0;
}

static bool smallfile_write(int dir, const char *name, const char *text, mode_t mode,
			    const struct stat *like)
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
	good = smallfile_own(fd, like) && dprintf(fd, "%s", text) >= 0 && fsync(fd) == 0 &&
	       renameat(dir, part, dir, name) == 0;
	error = errno;
	(void)close(fd);
	if (!good)
		(void)unlinkat(dir, part, 0);
	errno = error;
	return good;
}

bool smallfile_replace(int dir, const char *name, const char *text, mode_t mode)
{
	return smallfile_write(dir, name, text, mode, nullptr);
}

bool smallfile_replace_like(int dir, const char *name, const char *text, const struct stat *like)
{
	return smallfile_write(dir, name, text, like->st_mode & 0777, like);
}

enum rc statefile_read(const char *dir, const char *name, char *line, size_t size)
{
	char path[PATH_SIZE];
	ssize_t n = -1;
	bool is_complete;

	if ((size_t)snprintf(path, sizeof(path), "%s/%s", dir, name) < sizeof(path))
		n = smallfile_read(AT_FDCWD, path, 0, line, size);
	is_complete = n > 0 && line[n - 1] == '\n';
	while (n > 0 && isspace((unsigned char)line[n - 1]))
		n--;
	if (!is_complete || memchr(line, '\n', (size_t)n) != nullptr) {
		line[0] = 0;
		return RC_NOTFOUND;
	}
	line[n] = 0;
	return RC_OK;
}

enum rc statefile_write(const char *dir, const char *name, const char *line)
{
	char path[PATH_SIZE];
	char text[LINE_SIZE];

	if ((size_t)snprintf(path, sizeof(path), "%s/%s", dir, name) >= sizeof(path) ||
	    (size_t)snprintf(text, sizeof(text), "%s\n", line) >= sizeof(text))
		return RC_IO;
	return smallfile_replace(AT_FDCWD, path, text, 0640) ? statefile_flush(dir) : RC_IO;
}

enum rc statefile_remove(const char *dir, const char *name)
{
	char path[PATH_SIZE];

	if ((size_t)snprintf(path, sizeof(path), "%s/%s", dir, name) >= sizeof(path))
		return RC_IO;
	return unlink(path) == 0 || errno == ENOENT ? statefile_flush(dir) : RC_IO;
}

enum rc statefile_flush(const char *dir)
{
	char path[PATH_SIZE];

	if ((size_t)snprintf(path, sizeof(path), "%s/", dir) >= sizeof(path))
		return RC_IO;
	return smallfile_flush_name(AT_FDCWD, path) ? RC_OK : RC_IO;
}
