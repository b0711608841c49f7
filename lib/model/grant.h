/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Ballots, grants and the agreed value (protocol.md#the-register). */
#ifndef QARB_MODEL_GRANT_H
#define QARB_MODEL_GRANT_H

#include "model/node.h"

/* Ordered lexicographically. {0, 0} is below every real ballot. */
struct ballot {
	uint64_t counter;
	uint32_t node_id;
	uint32_t unused;
};

/* The k-th change proposed under a ballot.  Ordered lexicographically. */
struct proposal_id {
	struct ballot ballot;
	uint64_t k;
};

/* Does a grant also apply to the next ring (protocol.md#deciding-ahead)? */
enum ahead {
	AHEAD_NONE = 0,
	AHEAD_ON,	 /* yes, if its members are exactly the nodes of the set */
	AHEAD_WITHDRAWN, /* no longer, but some node of the set may not know that yet */
};

/* Which nodes may vote, as all nodes agree on it. set == 0 is the empty grant. An empty grant with
 * a ring is a revocation in favour of that ring: the members of the ring wait without polling, and
 * all other nodes stop voting at once. */
struct grant {
	struct proposal_id number; /* of the proposal that introduced this grant */
	struct ring_id ring;
	struct members members; /* of that ring */
	uint64_t set;		/* slots whose nodes may cast */
	enum ahead ahead;
	/* The corosync instance of each node of set, by slot index; 0 for other slots. A revocation
	 * keeps those of the pending nodes. */
	uint64_t host_life[NODES_MAX];
};

/* The arbiters that together keep the register. A single arbiter is not recorded: count is 0. */
struct arbiter_set {
	uint32_t count;
	uint8_t uuid[ARBITERS_MAX][UUID_SIZE];
};

struct agreed_state {
	struct grant grant;
	uint64_t pending; /* slots whose nodes may still cast by an older grant */
	struct slot_map map;
	struct arbiter_set set; /* fixed by the first value */
};

/* The slots that v grants or waits for. v records a corosync instance for each of them. */
static inline uint64_t value_named(const struct agreed_state *v)
{
	return v->grant.set | v->pending;
}

/* returns: <0, 0, >0 as a is below, equal to, above b. */
int ballot_compare(const struct ballot *a, const struct ballot *b);
int number_compare(const struct proposal_id *a, const struct proposal_id *b);
bool arbiter_set_has(const struct arbiter_set *set, const uint8_t uuid[UUID_SIZE]);
bool ballot_none(const struct ballot *b);
bool number_none(const struct proposal_id *n);
/* Is g a grant or a revocation for this ring? */
bool grant_is_for(const struct grant *g, const struct ring_id *ring, const struct members *members);
/* Does g name the node of this slot, with this view and this corosync instance? */
bool grant_names(const struct grant *g, uint8_t slot_index, const struct view *view,
		 uint64_t host_life);

#endif
