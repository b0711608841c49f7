/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * fence bridge: follows fencings that are under way, and finds those that will never be reported
 * as ended. The fencer of one node, the origin, leads a request, and only this fencer reports its
 * end. If the origin dies, the history of the others shows the request as under way for ever. It
 * has ended in these cases: (1) the next fencer of the origin says so, because it calls the old
 * requests of its node failed; (2) the origin was fenced after the request was seen, or it has
 * left the ring and is silent on the disks, and there was time for the effect of an agent that
 * still runs; (3) without a sign that the origin has ended: after the longest time that a fencing
 * may take. A request that is led by the fencer of this node is under way for as long as that
 * fencer says so. Several devices and topology levels may take longer than stonith-timeout.
 */
#ifndef QARB_FENCE_BRIDGE_PENDING_H
#define QARB_FENCE_BRIDGE_PENDING_H

#include "model/evict.h"
#include "model/limits.h"

enum {
	/* An agent may go on after its fencer has died, and no history shows it. After so long
	 * Pacemaker has seen what the agent did, and has fenced the node again. */
	PENDING_AGENT_MS = 10000,
};

struct pending_fencings {
	struct pending_fencing {
		uint32_t node_id;   /* the node that is fenced; 0: the end of the list */
		uint32_t origin_id; /* 0: unknown */
		uint64_t since_ms;  /* when it was first seen; 0: no fencing is under way */
		uint64_t gone_ms;   /* since when its origin is gone; 0: it is there */
		bool fenced;	    /* the end of the origin is certain */
		bool expired;	    /* returned by pending_expire() */
		bool ours;	    /* the fencer of this node leads it, and has run since then */
	} item[NODES_MAX];
	uint32_t own_id; /* 0: not known yet */
};

/* Take a fencing of node_id from the history or a notification, in the order of their ends. */
void pending_update(struct pending_fencings *u, uint64_t now_ms, uint32_t node_id,
		    uint32_t origin_id, const struct fencing_seen *f);
/* Take what qarbd reports of a node. */
void pending_set_origin_gone(struct pending_fencings *u, uint64_t now_ms, uint32_t node_id,
			     bool gone);
/* The fencer of this node is gone: it may never report the end of its requests. */
void pending_lose_fencer(struct pending_fencings *u);
/* in: longest_ms, that a fencing may take. returns: from when on the fencing of the node will
 * never be reported as ended; UINT64_MAX: none is under way. */
uint64_t pending_end_ms(const struct pending_fencings *u, uint32_t node_id, uint64_t longest_ms);
/* returns: a node whose fencing will never be reported as ended, each once; 0: none. */
uint32_t pending_expire(struct pending_fencings *u, uint64_t now_ms, uint64_t longest_ms);
/* returns: when pending_expire() has one; UINT64_MAX: never. */
uint64_t pending_deadline_ms(const struct pending_fencings *u, uint64_t longest_ms);

#endif
