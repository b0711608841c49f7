/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * votequorum knows a device only by its name, and takes the polls of any program that uses this
 * name. So it cannot keep qarbd and corosync-qdevice apart on one node. The lock file of
 * corosync-qdevice does that: it ends before it registers if it cannot lock this file.
 */
#include "qarbd/voter/voter.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "client/qdevice.h"

static int qdevice_lock_fd = -1;

/* systemd removes the directory whenever the unit of corosync-qdevice ends. */
static bool qdevice_lock_is_in_place(const char *path)
{
	struct stat held, named;

	return qdevice_lock_fd >= 0 && fstat(qdevice_lock_fd, &held) == 0 &&
	       stat(path, &named) == 0 && held.st_dev == named.st_dev &&
	       held.st_ino == named.st_ino;
}

bool qdevice_lock_hold(const char *dir)
{
	const struct flock whole = { .l_type = F_WRLCK, .l_whence = SEEK_SET };
	char path[128];
	bool taken;

	(void)snprintf(path, sizeof(path), "%s/" QDEVICE_LOCK, dir);
	if (qdevice_lock_is_in_place(path))
		return true;
	if (qdevice_lock_fd >= 0)
		(void)close(qdevice_lock_fd);
	(void)mkdir(dir, QDEVICE_DIR_MODE);
	qdevice_lock_fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0640);
	/* corosync-qdevice cannot run without the file either, and a full /run must not cost the
	 * vote. */
	if (qdevice_lock_fd < 0 || fcntl(qdevice_lock_fd, F_SETLK, &whole) == 0)
		return true;
	taken = errno == EAGAIN || errno == EACCES;
	(void)close(qdevice_lock_fd);
	qdevice_lock_fd = -1;
	return !taken;
}
