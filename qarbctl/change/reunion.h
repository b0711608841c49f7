/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Ends `qarbctl alone` automatically. */
#ifndef QARBCTL_CHANGE_REUNION_H
#define QARBCTL_CHANGE_REUNION_H

#define REUNION_UNIT "qarb-alone"

/* The process of that unit: wait until the cluster is whole, and return to the usual votes.
 * returns: the exit code. After a failure, systemd starts it again. */
int reunion_run(void);

#endif
