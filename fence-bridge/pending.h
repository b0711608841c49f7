/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Tracks pending fencings, and detects those whose end will never be reported.
 * The fencer of one node, the origin, coordinates a request, and only that fencer reports its end.
 * If the origin dies, the other nodes show the request as pending forever. We consider it over:
 * 1. when the origin's restarted fencer marks it as failed;
 * 2. PENDING_AGENT_MS after the origin was fenced, or left the membership and fell silent on the
 * arbiters;
 * 3. otherwise, after the longest time that a fencing may take.
 * A request of the local fencer is pending for as long as that fencer reports it, because several
 * devices and topology levels may take longer than stonith-timeout.
 */
#ifndef QARB_FENCE_BRIDGE_PENDING_H
#define QARB_FENCE_BRIDGE_PENDING_H

#include "model/evict.h"
#include "model/limits.h"

enum {
	/* A fence agent may keep running after its fencer has died, and no history shows that.
	 * After this time Pacemaker has seen the agent's effect and has fenced the node again. */
	PENDING_AGENT_MS = 10000,
};

struct pending_fencings {
	struct pending_fencing {
		uint32_t node_id;   /* the node that is being fenced; 0 ends the list */
		uint32_t origin_id; /* 0: unknown */
		uint64_t since_ms;  /* when it was first seen; 0 if no fencing is pending */
		uint64_t gone_ms;   /* when its origin disappeared; 0 if it has not */
		bool fenced;	    /* the origin has been fenced */
		bool expired;	    /* pending_expire() has returned it */
		bool ours;	    /* the local fencer coordinates it, and has not restarted */
	} item[NODES_MAX];
	uint32_t own_id; /* this node's id; 0 if not known yet */
};

/* Record a fencing of node_id from the history or a notification. Pass them in order of
 * completion. */
void pending_update(struct pending_fencings *u, uint64_t now_ms, uint32_t node_id,
		    uint32_t origin_id, const struct fencing_seen *f);
/* Record whether qarbd reports a node as gone. */
void pending_set_origin_gone(struct pending_fencings *u, uint64_t now_ms, uint32_t node_id,
			     bool gone);
/* The local fencer is gone, and may never report the end of its requests. */
void pending_lose_fencer(struct pending_fencings *u);
/* in: longest_ms, the longest time that a fencing may take.
 * returns: when the node's pending fencing expires; UINT64_MAX if it never does. */
uint64_t pending_end_ms(const struct pending_fencings *u, uint32_t node_id, uint64_t longest_ms);
/* returns: a node whose pending fencing has expired, or 0. Each expiry is returned only once. */
uint32_t pending_expire(struct pending_fencings *u, uint64_t now_ms, uint64_t longest_ms);
/* returns: when the next fencing expires, or UINT64_MAX. */
uint64_t pending_deadline_ms(const struct pending_fencings *u, uint64_t longest_ms);

#endif
