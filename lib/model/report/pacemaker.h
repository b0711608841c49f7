/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the fence bridge reports about Pacemaker for `qarbctl health`. No decision depends on it,
 * so the core does not see it. */
#ifndef QARB_MODEL_REPORT_PACEMAKER_H
#define QARB_MODEL_REPORT_PACEMAKER_H

#include <stdint.h>

#include "model/limits.h"

/* The newest finished fencing of a node in the fencer's history has failed. */
struct failed_fencing {
	uint32_t node_id;
	uint64_t at_ms; /* when it failed; 0: before this node's boot */
};

struct pacemaker_report {
	bool quorum_ignored; /* no-quorum-policy=ignore */
	bool fences_off;     /* Pacemaker's action is "off"; the status has this in evict_action */
	/* The nodes that Pacemaker expects to run, or has not yet seen, one bit for each index of
	 * the node list. If such a node is missing, it must be fenced. */
	uint64_t expected;
	uint32_t failed_count;
	struct failed_fencing failed[NODES_MAX];
};

#endif
