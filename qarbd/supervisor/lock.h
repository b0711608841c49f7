/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The lock that allows one daemon a node. All processes of the daemon hold it. If one
 * process of a former daemon is left, such as a disk worker that hangs in the kernel, its I/O may
 * still land and its voter may still poll.
 */
#ifndef QARBD_SUPERVISOR_LOCK_H
#define QARBD_SUPERVISOR_LOCK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/rc.h"

enum { LOCK_HOLDER_SIZE = 64 };

/* Which process holds the lock?
 * in: path of the lock; supervisor, the pid from the pid file, 0: none.
 * out: holder, "qarbd (pid 5)": the supervisor of a running daemon, otherwise a process that a
 * former one left behind, preferably a disk worker; empty if none can be seen. Other processes that
 * wait for the lock also have the file open, and are skipped. returns: RC_BUSY: a daemon runs |
 * RC_AGAIN: no daemon runs, but something of one is left. */
RC_MUST_CHECK enum rc lock_holder(const char *path, int32_t supervisor, char *holder, size_t size);

/* Take the lock. If another process holds it, one line on standard error names it.
 * in: folder of the lock and the pid file; wait, even for a running daemon. The remains of a former
 * daemon are always waited for.
 * returns: RC_OK | RC_BUSY: a daemon runs | RC_IO: the reason is on standard error. */
RC_MUST_CHECK enum rc lock_take(const char *folder, bool wait);

/* Write the pid file. It names the process that has the lock and leads the others.
 * returns: RC_OK | RC_IO: the reason is on standard error. */
RC_MUST_CHECK enum rc lock_name_supervisor(const char *folder);
void lock_unname_supervisor(const char *folder);

#endif
