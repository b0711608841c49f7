/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * fence bridge: whether this node can run resources, and the weight of those that it runs. One CIB
 * does not always show that: resources go on running during an election, a restart of one of
 * Pacemaker's daemons, and a stop in maintenance mode. So the last clear state is kept. Pure.
 */
#ifndef QARB_FENCE_BRIDGE_SERVING_H
#define QARB_FENCE_BRIDGE_SERVING_H

#include "fence-bridge/cluster_state.h"

enum { SERVING_GRACE_MS = 10000 }; /* an unclear state changes nothing for this long */

struct serving {
	struct node_serving now; /* the result: `unable` and `weight` */
	bool used;		 /* Pacemaker has been configured with this node */
	bool clear;		 /* a clear state has been seen */
	bool unmanaged;		 /* from the last configuration */
	enum cibnode_phase phase;
	uint64_t since_ms; /* of phase */
};

/* Call it when the facts have changed, and at least once a second. Begin with s all zero.
 * in: live, the facts of the running Pacemaker; saved, those of its file at the bridge's start. */
void serving_update(struct serving *s, uint64_t now_ms, const struct cluster_state *live,
		    const struct cluster_state *saved, uint32_t node_id);

#endif
