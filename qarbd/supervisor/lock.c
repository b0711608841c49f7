/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/supervisor/supervisor.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sys/smallfile.h"

/* Several processes have the lock file open. The message names the one with the highest rank. */
enum lock_rank { LOCK_NOTHING = 0, LOCK_CHILD, LOCK_DISK, LOCK_SUPERVISOR };

static enum lock_rank lock_rank(int32_t pid, const char *name, int32_t supervisor)
{
	if (pid == (int32_t)getpid())
		return LOCK_NOTHING;
	if (pid == supervisor)
		return LOCK_SUPERVISOR;
	if (strncmp(name, "qarbd-disk", 10) == 0)
		return LOCK_DISK;
	return strncmp(name, "qarbd-", 6) == 0 ? LOCK_CHILD : LOCK_NOTHING;
}

enum rc lock_holder(const char *path, int32_t supervisor, char *holder, size_t size)
{
	enum lock_rank best = LOCK_NOTHING;
	int32_t pid;
	char real[PATH_MAX];
	DIR *d;

	holder[0] = 0;
	if (realpath(path, real) == NULL)
		return RC_AGAIN;
	d = opendir("/proc");
	while ((pid = proc_next(d)) != 0) {
		enum lock_rank rank;
		char name[PROC_NAME_SIZE];

		if (!proc_has_open(pid, real))
			continue;
		proc_name_of(pid, name);
		rank = lock_rank(pid, name, supervisor);
		if (rank <= best)
			continue;
		best = rank;
		(void)snprintf(holder, size, "%s (pid %d)", name, (int)pid);
	}
	if (d != NULL)
		(void)closedir(d);
	return best == LOCK_SUPERVISOR ? RC_BUSY : RC_AGAIN;
}

/* returns: a path that is valid until the next call. */
static const char *lock_pid_path(const char *dir)
{
	static char path[PATH_MAX];

	(void)snprintf(path, sizeof(path), "%s/qarbd.pid", dir);
	return path;
}

static enum rc lock_print_errno(const char *path)
{
	(void)fprintf(stderr, "qarbd: %s: %s\n", path, strerror(errno));
	return RC_IO;
}

/* returns: whether the caller should wait for the lock. */
static bool lock_print_holder(const char *dir, const char *path, bool wait)
{
	char holder[LOCK_HOLDER_SIZE];
	char text[32];
	int32_t pid = smallfile_read_line(lock_pid_path(dir), text, sizeof(text))
			      ? (int32_t)strtol(text, NULL, 10)
			      : 0;
	bool runs = lock_holder(path, pid, holder, sizeof(holder)) == RC_BUSY;

	if (runs && !wait)
		(void)fprintf(stderr, "qarbd: already running: %s holds %s\n", holder, path);
	else if (runs)
		(void)fprintf(stderr, "qarbd: waiting: another qarbd runs: %s holds %s\n", holder,
			      path);
	else
		(void)fprintf(stderr,
			      "qarbd: waiting: a process of another qarbd still runs: %s holds "
			      "%s\n",
			      holder[0] != 0 ? holder : "an unknown process", path);
	return wait || !runs;
}

enum rc lock_take(const char *dir, bool wait, int *lock_fd)
{
	char path[PATH_MAX];
	int fd;

	(void)snprintf(path, sizeof(path), "%s/qarbd.lock", dir);
	/* Mode 0600: any user who can read the file could lock it and keep qarbd from starting. */
	*lock_fd = fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
	if (fd < 0 || fchmod(fd, 0600) != 0)
		return lock_print_errno(path);
	if (flock(fd, LOCK_EX | LOCK_NB) == 0)
		return RC_OK;
	if (!lock_print_holder(dir, path, wait)) {
		(void)close(fd);
		return RC_BUSY;
	}
	while (flock(fd, LOCK_EX) != 0)
		if (errno != EINTR)
			return lock_print_errno(path);
	return RC_OK;
}

enum rc lock_write_pid(const char *dir)
{
	const char *path = lock_pid_path(dir);
	int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0644);

	if (fd < 0 || dprintf(fd, "%d\n", (int)getpid()) < 0)
		return lock_print_errno(path);
	(void)close(fd);
	return RC_OK;
}

void lock_remove_pid(const char *dir)
{
	(void)unlink(lock_pid_path(dir));
}
