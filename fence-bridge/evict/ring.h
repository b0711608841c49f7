/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Takes a hung node out of corosync's ring, so that the fencer does not wait for it.
 *
 * The fencer first asks all members which devices they can use. It acts before the last answer only
 * if a device has already worked on a node that answers. Otherwise it waits for 1.2 times
 * stonith-timeout, even if the missing member leaves meanwhile.
 */
#ifndef QARB_FENCE_BRIDGE_EVICT_RING_H
#define QARB_FENCE_BRIDGE_EVICT_RING_H

#include "fence-bridge/evict/bridge.h"

/* End the node's corosync. This waits for the local corosync, for at most 3 s.
 * returns: NULL, or the reason why the node stays. */
const char *ring_expel(const struct bridge *b, uint32_t node_id);

#endif
