/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Fetches what the CIB lacks because a member hangs. The DC records shutdowns, and one node writes
 * the attributes of all nodes. If that node hangs, the forecast would miss a new fail count,
 * promotion score or ban, and take this node for a successor.
 */
#ifndef QARB_FENCE_BRIDGE_EVICT_BACKLOG_H
#define QARB_FENCE_BRIDGE_EVICT_BACKLOG_H

#include "fence-bridge/evict/bridge.h"

/* Have the attributes written. This waits for the local attribute manager, and asks no other
 * daemon. returns: whether it has taken the request. */
bool backlog_refresh(void);
/* Do that, and set b->pacemaker_stops. This waits for two local daemons. */
void backlog_fetch(struct bridge *b);

#endif
