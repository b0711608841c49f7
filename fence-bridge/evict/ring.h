/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Takes a hung node out of corosync's ring, so that the fencer does not wait for it (devices.h). */
#ifndef QARB_FENCE_BRIDGE_EVICT_RING_H
#define QARB_FENCE_BRIDGE_EVICT_RING_H

#include "fence-bridge/evict/bridge.h"

/* End the node's corosync. This waits for the local corosync, for at most 3 s.
 * returns: NULL, or the reason why the node stays. */
const char *ring_expel(const struct bridge *b, uint32_t node_id);

#endif
