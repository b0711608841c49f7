/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * When to end totem's wait for consensus (protocol.md#ending-the-wait-for-consensus). No rule
 * of the vote depends on this. But ending the wait drops the nodes that this node does not hear,
 * and Pacemaker then fences them.
 */
#ifndef QARB_RULES_GATHER_H
#define QARB_RULES_GATHER_H

#include "model/sight.h"
#include "rules/feed.h"

/* Totem's counters. Read them in this order. */
struct gather_counts {
	uint64_t commits; /* how often it has entered its state COMMIT */
	uint64_t joins;	  /* the join messages that it has sent; it repeats them while it gathers */
	uint64_t gathers; /* how often it has begun to gather */
};

struct gather_facts {
	uint64_t now_ms;
	struct gather_counts counts;
	/* The packets from each of voter.members over the links that are up; 0: there is no such
	 * link. Read them before the counts, and only while gather_waits(). */
	uint64_t packets[NODES_MAX];
	bool has_links; /* the transport counts packets: only knet does */
	bool one_path;	/* the arbiters are reached over the cluster's own network */
	struct voter_report voter;
	struct publication publication;
	struct sight sight;
};

struct gather_member {
	uint64_t packets;
	uint64_t heard_ms; /* when packets last arrived during this wait; 0: none did */
};

/* One wait for consensus, from the loss of the token to the next commit. */
struct gather_wait {
	uint64_t began_ms;   /* 0: totem is not known to wait */
	uint64_t late_ms;    /* by how much the step at began_ms was overdue */
	uint64_t resumed_ms; /* when the steps last went on after a pause of over a token, or 0 */
	uint64_t since_ms;   /* when totem last began to gather, or began again */
	uint64_t decided_ms; /* since when there is a decision ahead, or 0 */
	uint64_t due_ms;     /* since when this node may end the wait, or 0 */
	bool written;	     /* this node has ended the wait, and totem has not reacted yet */
	struct gather_member member[NODES_MAX];
};

/* Zero it for each new connection to corosync. */
struct gather {
	struct gather_counts counts;
	struct ring_id ring;	 /* that the voter reported at the last step */
	struct ring_id old_ring; /* and before the last commit */
	struct gather_wait wait;
	uint64_t again_ms; /* when gather_step() is due, unless a decision comes first */
};

/* Why the wait ends, the strongest reason last. */
enum gather_end {
	GATHER_WAIT = 0,
	GATHER_OTHERS_STOPPED, /* the missing nodes are dead */
	GATHER_OVERDUE,	       /* the default times would have ended it by now */
	GATHER_LEFT_BEHIND,    /* a member has formed its next ring without this node */
};

static inline bool gather_waits(const struct gather *g)
{
	return g->wait.began_ms != 0;
}

/* returns: why this node must end the wait now, or GATHER_WAIT. */
enum gather_end gather_step(struct gather *g, const struct config *c, const struct gather_facts *f);
/* The wait could not be ended after all. The next step may ask again. */
void gather_not_ended(struct gather *g);

#endif
