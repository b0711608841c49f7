/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The daemon's processes hold /run/qarb/qarbd.lock, and a new daemon waits for the last of them.
 * The worker of a disk is the exception, because it can hang in the kernel for any time. It locks
 * only its disk (qarbd/worker/late_write.c), so a new daemon uses the other arbiters meanwhile.
 */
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

/* Name the supervisor if one runs, otherwise a leftover process, preferably a disk worker. A daemon
 * that only waits for the lock has the file open too, but is neither of these.
 * returns: whether the caller should wait for the lock. */
static bool lock_print_holder(const char *dir, const char *path, bool wait)
{
	char holder[PROC_NAME_SIZE + 24] = "an unknown process";
	char name[PROC_NAME_SIZE];
	char text[32];
	const char *state = "waiting: a process of another qarbd still runs";
	int32_t pid = smallfile_read_line(lock_pid_path(dir), text, sizeof(text))
			      ? (int32_t)strtol(text, nullptr, 10)
			      : 0;
	bool runs = proc_has_open(pid, path);

	if (runs) {
		state = wait ? "waiting: another qarbd runs" : "already running";
		proc_name_of(pid, name);
	} else if ((pid = proc_find_holder(path, "qarbd-disk", name)) == 0) {
		pid = proc_find_holder(path, "qarbd-", name);
	}
	if (pid != 0)
		(void)snprintf(holder, sizeof(holder), "%s (pid %d)", name, (int)pid);
	(void)fprintf(stderr, "qarbd: %s: %s holds %s\n", state, holder, path);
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
