/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The extended lease (doc/protocol.md#the-extended-lease). A returning node calculates its wait
 * from the times in the holder's slot. So a node that has the vote alone may publish a longer
 * lease, `outage_ms`. Its vote then survives an outage of the arbiters for that long.
 *
 * When the extension ends, the normal lease is used at once. It is published only after the voter
 * has polled with it, because until then a vote may depend on the extended lease.
 */
#include "core/vote/vote.h"

void recall_begin(struct arb *a, struct recall *r)
{
	r->open = true;
	r->generation = a->vote.publication.generation + 1;
	r->since_ms = a->now_ms;
	a->vote.republish = true;
}

void recall_heard(struct recall *r, const struct event_poll *p)
{
	if (r->open && p->generation >= r->generation && p->start_ms >= r->since_ms)
		r->open = false;
}

uint32_t lease_ms(const struct arb *a)
{
	uint32_t extended_ms = a->wanted.outage_ms;

	if (!a->extended.on)
		return a->policy.hold_ms;
	if (RULE(a_long_hold_is_published_first))
		extended_ms = min_u32(extended_ms, min_u32(a->round.published.hold_ms,
							   a->round.written.timings.hold_ms));
	return max_u32(a->policy.hold_ms, extended_ms);
}

struct timings lease_timings(const struct arb *a)
{
	struct timings t = timing_of(&a->wanted);

	if (a->extended.on)
		t.hold_ms = (uint32_t)max_u64(t.hold_ms, a->wanted.outage_ms);
	return t;
}

/* Does this node have the vote alone, and has every other node certainly stopped? A member of this
 * node's ring does not count as stopped, because it is about to write its first block. */
static bool votes_alone(const struct arb *a)
{
	uint64_t set = a->reg.accepted.grant.set;
	uint64_t others = slot_map_used(&a->map) & ~set;

	if (a->wanted.outage_ms <= a->wanted.hold_ms || !a->cast.active || !a->reg.accepted_valid ||
	    !majority_is(a, ARBITER_SHARED) || others == 0)
		return false;
	if (set != slot_bit(a->own_slot) && RULE(a_long_hold_is_for_one_node))
		return false;
	FOR_EACH_SLOT (i, others) {
		const struct peer *p = &a->peer[i];

		if (!p->read || (members_contain(&a->view.members, a->map.node_id[i]) &&
				 RULE(a_long_hold_is_for_a_lone_node)))
			return false;
		if (peer_stopped(&p->slot))
			continue;
		if (a->now_ms < p->first_end_ms + peer_takeover_ms(a, i))
			return false;
	}
	return true;
}

/* The slot may publish the normal lease once the voter has polled with it. */
static void recall_extended(struct arb *a)
{
	a->extended.shorten = true;
	recall_begin(a, &a->extended.recall);
	/* If the voter reports nothing, the slot publishes the extended lease until its takeover
	 * time has passed. */
	a->times.due_ms = max_u64(a->times.due_ms,
				  a->now_ms + timing_takeover_ms(&a->round.own.timings));
}

static void use_normal_lease(struct arb *a)
{
	a->cast.lease_until_ms = min_u64(a->cast.lease_until_ms,
					 round_last_ms(a) + a->policy.hold_ms);
	recall_extended(a);
}

void lease_end_extension(struct arb *a)
{
	if (!a->extended.on)
		return;
	a->extended.on = false;
	use_normal_lease(a);
}

void lease_shortened(struct arb *a)
{
	if (a->extended.shorten)
		use_normal_lease(a);
}

/* Keep publishing the previous daemon's extended lease until this daemon's own yes has replaced
 * that daemon's yes. */
static void end_carried(struct arb *a)
{
	if (!a->extended.carried || !a->cast.active || a->vote.restart_lease_ms != 0 ||
	    a->vote.publication.answer != ANSWER_YES)
		return;
	a->extended.carried = false;
	recall_extended(a);
}

void lease_round(struct arb *a)
{
	bool alone = votes_alone(a);

	/* This round may have hung throughout an outage. A normal lease counts from the start of
	 * the round, and would expire at once. So end the extension after the next round. */
	if (a->extended.on && !alone && RULE(a_pause_ends_one_round_later) &&
	    a->now_ms >= round_last_ms(a) + a->policy.hold_ms / 2) {
		round_now(a);
		return;
	}
	if (!alone) {
		lease_end_extension(a);
		end_carried(a);
		return;
	}
	a->extended.on = true;
	a->extended.carried = false;
	a->extended.shorten = false;
	if (a->round.own.timings.hold_ms >= a->wanted.outage_ms)
		return;
	a->round.own.timings.hold_ms = a->wanted.outage_ms;
	round_now(a);
}

void lease_run(struct arb *a)
{
	struct timings *own = &a->round.own.timings;

	if (!a->extended.shorten || (a->extended.recall.open && RULE(a_short_hold_is_heard_first)))
		return;
	a->extended.shorten = false;
	own->hold_ms = (uint32_t)min_u64(own->hold_ms,
					 max_u64(a->wanted.hold_ms, a->policy.hold_ms));
	if (majority_is(a, ARBITER_USABLE))
		round_now(a);
}
