/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The lock that allows only one daemon per node. All processes of the daemon hold it. A process
 * that is left over from an earlier daemon therefore blocks the start: a hanging disk worker could
 * still write, and a voter could still poll.
 */
#ifndef QARBD_SUPERVISOR_LOCK_H
#define QARBD_SUPERVISOR_LOCK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/rc.h"

enum { LOCK_HOLDER_SIZE = 64 };

/* Find the process that holds the lock. Processes that only wait for the lock are skipped.
 * in: path, of the lock; supervisor, the pid from the pid file, or 0.
 * out: holder, such as "qarbd (pid 5)", or empty. It is the supervisor if one runs, otherwise a
 * leftover process, preferably a disk worker.
 * returns: RC_BUSY: a daemon runs | RC_AGAIN: only leftover processes run. */
RC_MUST_CHECK enum rc lock_holder(const char *path, int32_t supervisor, char *holder, size_t size);

/* Take the lock. If another process holds it, print its name and pid on standard error.
 * in: dir, which contains the lock and the pid file; wait, whether to wait for a running daemon.
 * The function always waits for leftover processes of an earlier daemon.
 * returns: RC_OK | RC_BUSY: a daemon runs | RC_IO: the reason is on standard error. */
RC_MUST_CHECK enum rc lock_take(const char *dir, bool wait);

/* Write the supervisor's pid file.  returns: RC_OK | RC_IO: the reason is on standard error. */
RC_MUST_CHECK enum rc lock_write_pid(const char *dir);
void lock_remove_pid(const char *dir);

#endif
