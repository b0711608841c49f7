/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A controller that loses a member before any DC has recorded that node takes it for cleanly
 * stopped, and starts its services without fencing it (pacemaker.md#a-loss-while-pacemaker-starts).
 * This file has the controller forget such a node. Then startup-fencing applies, as if Pacemaker
 * had started a moment later.
 */
#ifndef FENCE_BRIDGE_LOST_AT_START_H
#define FENCE_BRIDGE_LOST_AT_START_H

#include "cib/cluster_state.h"

[[gnu::format(printf, 2, 3)]]
typedef void unseen_logger(int level, const char *format, ...);

/* Call this after each reading of the CIB. The work is done in GLib's default main loop. */
void lost_at_start_follow(const struct cluster_state *cib, unseen_logger *log);

#endif
