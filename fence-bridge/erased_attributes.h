/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A controller that loses a peer deletes that node's transient attributes from the CIB. If the peer
 * returns at once, the deletion can come after the attribute manager has written them again. The
 * manager then sees no reason for a further write, and a promotion score stays away for good.
 *
 * A refresh brings the attributes back. It also ends the dampening of all attributes, and after an
 * outage that could move a service. So it is asked for only if the names of a node's attributes are
 * not those from before its loss. No I/O.
 */
#ifndef FENCE_BRIDGE_ERASED_ATTRIBUTES_H
#define FENCE_BRIDGE_ERASED_ATTRIBUTES_H

#include "cib/cluster_state.h"

enum { ERASED_SETTLE_MS = 5000 }; /* for Pacemaker's own writes after a join */

/* Initialise it to zero. The names are digests, as in struct cibnode. */
struct erased_attributes {
	struct erased_node {
		uint32_t node_id;
		uint64_t names;		/* now */
		uint64_t settled_names; /* before the loss; 0: none must come back */
		bool lost;		/* since then it has left, or all names have gone */
		uint64_t settled_ms;	/* when neither a join nor a change is recent any more */
	} node[NODES_MAX];		/* by index of cluster_state.node */
};

/* Call this after each reading of the CIB, and about twice a second.
 * in: refresh, which has the attributes written. If it returns false, it is called again later. */
void erased_attributes_follow(struct erased_attributes *e, const struct cluster_state *cib,
			      uint64_t now_ms, bool (*refresh)(void));

#endif
