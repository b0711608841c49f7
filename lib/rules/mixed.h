/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A node with corosync-qdevice or an earlier release may not fence a member that it loses while
 * its Pacemaker starts, and serves after dc-deadtime. So a node that is cut off from such a peer
 * and from its arbiters waits only as long as corosync-qdevice can: for two of its heartbeats.
 */
#ifndef QARB_RULES_MIXED_H
#define QARB_RULES_MIXED_H

#include "base/util.h"
#include "rules/timing.h"

/* in: ring_ms, when the ring without the peer came; touch_ms, when an arbiter last answered. */
static inline uint64_t mixed_wait_until_ms(const struct policy *p, uint64_t ring_ms,
					   uint64_t touch_ms)
{
	uint64_t cut_ms = ring_ms - min_u64(ring_ms, timing_detection_ms(p));

	return max_u64(cut_ms, touch_ms) + 2 * (uint64_t)QNETD_HEARTBEAT_STOCK_MS;
}

#endif
