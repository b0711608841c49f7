/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Asks this node's DRBD which copies are stale. The CIB shows that late, or never. */
#ifndef QARB_CIB_SCHEDULER_DRBD_H
#define QARB_CIB_SCHEDULER_DRBD_H

#include "cib/running.h"

/* Set `stale` in each instance that is cut off from its primary or lacks current data. Without a
 * clear answer, none is set. This waits for drbdsetup, but only if this node runs a copy.
 * Set `unseen` in each primary that has a copy about which only other cluster nodes can ask.
 * returns: a number that changes with the result for this CIB; 0 if there was nothing to ask. */
uint64_t cibdrbd_mark_stale(struct cibrunning *live, uint32_t own_node_id);
/* Do both the scores and drbdsetup show that a primary on this node has no current disk? */
bool cibdrbd_borrows_data(const struct cibrunning *live, uint32_t own_node_id);

#endif
