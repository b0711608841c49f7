/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Tracks whether this node can run resources, and the weight of those that it runs. The
 * CIB does not always show that: resources keep running during an election, a restart of a
 * Pacemaker daemon, or a stop in maintenance mode. So the last clear state is kept. No I/O. */
#ifndef QARB_FENCE_BRIDGE_REPORT_SERVING_H
#define QARB_FENCE_BRIDGE_REPORT_SERVING_H

#include "cib/cluster_state.h"

enum { SERVING_GRACE_MS = 10000 }; /* keep the old result this long if the CIB is unclear */

struct serving {
	struct node_serving now; /* the result: `unable` and `weight` */
	bool used;		 /* Pacemaker has been configured with this node */
	bool clear;		 /* a clear state has been seen */
	/* Until then, a loss of the CIB belongs to the last shutdown. */
	uint64_t ending_until_ms;
	bool unmanaged; /* node_serving.unmanaged of the last known configuration */
	enum cibnode_phase phase;
	uint64_t since_ms; /* when the phase began */
};

/* Call this when the CIB has changed, and at least once a second. Initialise s to zero.
 * in: live, from the running Pacemaker; saved, from its file when the bridge started. */
void serving_update(struct serving *s, uint64_t now_ms, const struct cluster_state *live,
		    const struct cluster_state *saved, uint32_t node_id);
/* Does this node's Pacemaker shut down? `unable` hides that beside an unmanaged service. */
bool serving_shuts_down(const struct serving *s, const struct cluster_state *live,
			uint32_t node_id);

#endif
