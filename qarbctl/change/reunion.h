/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Automatically ends a `qarbctl alone` that release 0.5.0 or an earlier one has begun. */
#ifndef QARBCTL_CHANGE_REUNION_H
#define QARBCTL_CHANGE_REUNION_H

/* The process of the unit qarb-alone: wait for a whole cluster, and return to the usual votes.
 * returns: the exit code. After a failure, systemd starts it again. */
int reunion_run(void);

#endif
