/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A time limit for calls to corosync. Its libraries have none, and corosync puts requests off for
 * as long as it keeps forming new rings. When the time is up, the program ends with one line.
 */
#ifndef QARBCTL_CHANGE_TASKS_COROSYNC_TIMEOUT_H
#define QARBCTL_CHANGE_TASKS_COROSYNC_TIMEOUT_H

#include "qarbctl/disk/disk.h"
#include "qarbctl/shared/quorumstate.h"

/* Allow for the time that this cluster needs to form a ring. */
void corosync_timeout_fit(const struct policy *p);
/* in: outcome, what that line says about the change from now on. */
void corosync_timeout_report(const char *outcome);

/* The limit holds for everything between these calls. Of nested pairs, the outermost counts. */
void corosync_timeout_begin(void);
void corosync_timeout_end(void);

/* disk_ring_ask() and quorumstate_ask() within the limit. */
enum rc corosync_timeout_ask_ring(uint32_t node_id, struct disk_ring *ring);
struct quorumstate corosync_timeout_ask_quorum(void);

#endif
