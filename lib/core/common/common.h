/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * core, lowest layer: helpers for all other layers. core.md describes the layers and the terms.
 *
 * The first parameter shows what a function of the core may do. With `const struct arb` it only
 * answers a question. With `struct arb` it changes the state. With `struct step` it may also emit
 * actions. A set of arbiters is a uint32_t and a set of slots is a uint64_t, with one bit for each.
 * In a round, this node writes its slot on the arbiters, and then reads all slots.
 */
#ifndef QARB_CORE_COMMON_H
#define QARB_CORE_COMMON_H

#include "base/check.h"
#include "base/util.h"
#include "core/arb.h"
#include "core/without.h"
#include "rules/timing.h"

/* One call of arb_step(). */
struct step {
	struct arb *a;
	struct actions *out;
	uint64_t entropy;
	bool voting; /* the answer published before this step was yes */
	bool early;  /* the leader decides without a new read: it may revoke, but not grant */
};

/* --- step.c */
/* Append an action. s is the arbiter that the action is for, or nullptr. */
struct action *step_action(struct step *st, const struct arbiter *s, enum action_type type);
void step_log_event(struct step *st, const struct arbiter *s, const struct log_event *event);
/* Log an event. The arguments are its id and up to four values (model/report/log_event.h). */
#define step_log_arbiter(st, s, ...) step_log_event(st, s, &(struct log_event){ .id = __VA_ARGS__ })
#define step_log(st, ...) step_log_arbiter(st, nullptr, __VA_ARGS__)

/* Set *since_ms to the time at which a condition became true, or to 0 while it is false. */
static inline void track_since(uint64_t *since_ms, bool condition, uint64_t now_ms)
{
	if (!condition)
		*since_ms = 0;
	else if (*since_ms == 0)
		*since_ms = max_u64(now_ms, 1);
}

/* --- majority.c */
enum arbiter_trait {
	ARBITER_POSSIBLE,   /* not permanently out of use */
	ARBITER_USABLE,	    /* this node has taken over its slot there */
	ARBITER_HEALTHY,    /* usable, and its last read had no fault */
	ARBITER_BUSY,	    /* usable, and working on the present round */
	ARBITER_SHARED,	    /* no block that another node claims to have written is missing */
	ARBITER_UP_TO_DATE, /* this node's newest block was written there */
};

uint32_t arbiters_that_are(const struct arb *a, enum arbiter_trait trait);
/* Are these more than half of the arbiters? While majority_needs_all() is true, all are needed. */
bool is_majority(const struct arb *a, uint32_t arbiters);
bool majority_is(const struct arb *a, enum arbiter_trait trait);
bool majority_needs_all(const struct arb *a);
/* Did each slot of `used` verify on a majority of arbiters, counting only `arbiters`? */
bool majority_verified(const struct arb *a, uint32_t arbiters, uint64_t used);
/* Does s belong to the cluster's set of arbiters? True while that set is unknown. An arbiter
 * outside the set does not count, and its next read takes it out of use. */
bool arbiter_in_set(const struct arb *a, const struct arbiter *s);

#define FOR_EACH_ARBITER(s, a)                                                                     \
	for (typeof (&(a)->arbiter[0])(s) = (a)->arbiter;                                          \
	     (s) < (a)->arbiter + (a)->policy.arbiter_count; (s)++)

/* Has this node lengthened its times, because its own rounds are slow? */
static inline bool has_slow_line(const struct arb *a)
{
	return a->pace.own_ms != 0;
}

static inline bool several_arbiters(const struct arb *a)
{
	return a->policy.arbiter_count > 1;
}

/* Is the disk a renewed one, on which no ring has been chosen up to this value? A node that has not
 * come to that disk may still have a lease from an older one (protocol.md#renewal). */
static inline bool renewal_is_open(const struct arb *a, const struct agreed_state *value)
{
	return a->facts.renewed && ring_none(&value->grant.ring);
}

static inline uint32_t arbiter_index(const struct arb *a, const struct arbiter *s)
{
	return (uint32_t)(s - a->arbiter);
}

static inline uint32_t arbiter_bit(const struct arb *a, const struct arbiter *s)
{
	return 1U << arbiter_index(a, s);
}

static inline bool arbiter_is_remote(const struct arb *a, const struct arbiter *s)
{
	return (policy_remote(&a->policy) & arbiter_bit(a, s)) != 0;
}

/* Does s refuse a second daemon of a node while the first one runs? */
static inline bool arbiter_refuses_twins(const struct arb *a, const struct arbiter *s)
{
	return (policy_refusing_twins(&a->policy) & arbiter_bit(a, s)) != 0;
}

/* --- nodes.c */
bool node_listed(const struct arb *a, uint32_t node_id);
/* A node that is not in the node list has no votes. */
uint32_t node_votes(const struct arb *a, uint32_t node_id);
uint64_t node_votes_total(const struct arb *a);
uint64_t node_member_votes(const struct arb *a, const struct members *m);
/* Does the algorithm let a ring with so many votes win? */
bool node_votes_may_win(const struct arb *a, uint64_t votes);
/* Is a ring with so many votes quorate without the device? */
bool node_votes_are_quorum(const struct arb *a, uint64_t votes);
/* The votes of the members of this node's ring. */
uint64_t node_ring_votes(const struct arb *a);
/* Is this node's ring quorate without the device? */
bool node_ring_suffices(const struct arb *a);
/* Does a service run on this node, whether or not weights count in the ranking? */
bool node_serves(const struct arb *a);
/* Does the bridge report services that stay here? In maintenance mode they outlast Pacemaker. */
bool node_keeps_services(const struct arb *a);
/* Until when the next ring of this slot counts as part of a loop; 0 unless its ring has formed
 * twice in a row. */
uint64_t node_loops_until_ms(const struct arb *a, uint8_t i);
/* The longest time between two rings of a loop. */
uint64_t node_loop_gap_ms(const struct arb *a);
/* The slots of those members that have one. */
uint64_t node_slots(const struct arb *a, const struct members *m);
bool poison_has(const struct poison *list, uint32_t count, uint32_t node_id, uint64_t incarnation);

#endif
