/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Makes Pacemaker fence a node that is lost while Pacemaker starts here
 * (doc/pacemaker.md#a-loss-while-pacemaker-starts).
 *
 * A new DC assumes that a member which it has lost was meant to be down, and fences it only if the
 * CIB shows an active resource there. Before its first join, a node has no resource history. So
 * this module adds a mark to the history of the lost node: a resource that is not configured.
 */
#ifndef QARB_FENCE_BRIDGE_JOINWATCH_H
#define QARB_FENCE_BRIDGE_JOINWATCH_H

#include "cibstate/cluster_state.h"

/* Start the watch in a process of its own, because its calls block while a ring forms. It ends with
 * the caller. Call this before Pacemaker's libraries are used. returns: false with errno set. */
bool joinwatch_start(void);
/* Pass on whether this node has joined. returns: false if the process has ended. */
bool joinwatch_update(const struct cluster_state *cib);

#endif
