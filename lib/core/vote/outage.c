/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * core: a pause of the disk while no other node could have the vote (doc/protocol.md section 15). A
 * node that comes back waits for as long as the holder's slot says. So a node that holds the vote
 * alone may publish a long hold, `outage_ms`. Its vote then lasts that long without a completed
 * round.
 *
 * When the hold becomes short again it is used at once, but published only after the voter has
 * polled by it. From then on no vote rests on the longer hold.
 */
#include "core/core.h"

uint32_t outage_hold_ms(const struct arb *a)
{
	uint64_t shown_ms = min_u64(a->times.shown.hold_ms, a->round.written.timings.hold_ms);

	if (!a->outage.on)
		return a->policy.hold_ms;
	if (!RULE(a_long_hold_is_published_first))
		shown_ms = a->wanted.outage_ms;
	return (uint32_t)max_u64(a->policy.hold_ms, min_u64(shown_ms, a->wanted.outage_ms));
}

struct timings outage_timings(const struct arb *a)
{
	struct timings t = timing_of(&a->wanted);

	if (a->outage.on)
		t.hold_ms = (uint32_t)max_u64(t.hold_ms, a->wanted.outage_ms);
	return t;
}

/* Does this node hold the vote alone, and has every other node certainly stopped? A node in the own
 * ring has not: it is about to write its first block. */
static bool nobody_else(const struct arb *a)
{
	uint64_t set = a->reg.accepted.grant.set;
	uint64_t others = slot_map_used(&a->map) & ~set;

	if (a->wanted.outage_ms <= a->wanted.hold_ms || !a->cast.active || !a->reg.accepted_valid ||
	    !round_shared(a) || others == 0)
		return false;
	if (set != slot_bit(a->own_slot) && RULE(a_long_hold_is_for_one_node))
		return false;
	for (uint8_t i = slot_first(others); i < NODES_MAX; i = slot_next(others, i)) {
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

/* The slot may publish the short hold once the voter has polled by it. */
static void recall_long(struct arb *a)
{
	a->outage.shorten = true;
	vote_recall(a, &a->outage.recall);
	/* If the voter reports nothing, the slot publishes the long hold until its takeover
	 * time is over. */
	a->times.due_ms = max_u64(a->times.due_ms,
				  a->now_ms + timing_takeover_ms(&a->round.own.timings));
	if (!RULE(a_short_hold_is_heard_first))
		a->outage.recall.open = false;
}

static void use_short(struct arb *a)
{
	a->cast.hold_until_ms = min_u64(a->cast.hold_until_ms,
					round_last_ms(a) + a->policy.hold_ms);
	recall_long(a);
}

void outage_end(struct arb *a)
{
	if (!a->outage.on)
		return;
	a->outage.on = false;
	use_short(a);
}

void outage_hold_shortened(struct arb *a)
{
	if (a->outage.shorten)
		use_short(a);
}

/* The long hold of a predecessor is needed for as long as the vote rests on the
 * predecessor's yes. */
static void end_carried(struct arb *a)
{
	if (!a->outage.carried || !a->cast.active || a->vote.restart_hold_ms != 0 ||
	    a->vote.publication.answer != ANSWER_YES)
		return;
	a->outage.carried = false;
	recall_long(a);
}

void outage_round(struct arb *a)
{
	bool alone = nobody_else(a);

	/* The round that ends a pause began before the pause, so its short hold is over already.
	 * Wait for the next round. */
	if (a->outage.on && !alone && RULE(a_pause_ends_one_round_later) &&
	    a->now_ms >= round_last_ms(a) + a->policy.hold_ms / 2) {
		round_now(a);
		return;
	}
	if (!alone) {
		outage_end(a);
		end_carried(a);
		return;
	}
	a->outage.on = true;
	a->outage.carried = false;
	a->outage.shorten = false;
	if (a->round.own.timings.hold_ms >= a->wanted.outage_ms)
		return;
	a->round.own.timings.hold_ms = a->wanted.outage_ms;
	round_now(a);
}

void outage_run(struct arb *a)
{
	struct timings *own = &a->round.own.timings;

	if (!a->outage.shorten || a->outage.recall.open)
		return;
	a->outage.shorten = false;
	own->hold_ms = (uint32_t)min_u64(own->hold_ms,
					 max_u64(a->wanted.hold_ms, a->policy.hold_ms));
	if (round_usable(a))
		round_now(a);
}
