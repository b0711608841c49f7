/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The times that this node's slot publishes. */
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

/* Is every time of a at least as long as that of b? */
bool times_cover(const struct timings *a, const struct timings *b)
{
	return a->hold_ms >= b->hold_ms && timings_normal_ms(a) >= timings_normal_ms(b) &&
	       a->poll_ms >= b->poll_ms && a->counted_ms >= b->counted_ms &&
	       a->interval_ms >= b->interval_ms;
}

struct timings times_longest(const struct timings *a, const struct timings *b)
{
	uint32_t hold_ms = max_u32(a->hold_ms, b->hold_ms);
	uint32_t normal_ms = max_u32(timings_normal_ms(a), timings_normal_ms(b));

	return (struct timings){ hold_ms, max_u32(a->poll_ms, b->poll_ms),
				 max_u32(a->counted_ms, b->counted_ms),
				 max_u32(a->interval_ms, b->interval_ms),
				 normal_ms < hold_ms ? normal_ms : 0 };
}

uint32_t published_ms(const struct arb *a, const struct timings *t)
{
	return a->extended.shared ? t->hold_ms : timings_normal_ms(t);
}

struct timings lease_timings(const struct arb *a)
{
	struct timings t = timing_of(&a->wanted);

	if (a->extended.shared && a->wanted.outage_ms > t.hold_ms)
		t.normal_ms = t.hold_ms;
	if (a->extended.on)
		t.hold_ms = (uint32_t)max_u64(t.hold_ms, a->wanted.outage_ms);
	return t;
}

void publish_times(struct arb *a)
{
	struct timings wanted = lease_timings(a);
	struct timings before = a->round.own.timings;
	struct timings longest = times_longest(&before, &wanted);

	/* A vote that was polled with the earlier times may still be counted, so keep publishing
	 * the longer times. */
	if (!times_cover(&wanted, &before))
		a->times.due_ms = max_u64(a->times.due_ms,
					  a->now_ms + timing_takeover_ms(&longest));
	a->round.own.timings = RULE(shorter_times_are_published_late) ? longest : wanted;
	if (majority_is(a, ARBITER_USABLE))
		round_now(a);
}

void times_complete(struct arb *a)
{
	if (a->times.due_ms != 0 && a->now_ms >= a->times.due_ms) {
		a->round.own.timings = lease_timings(a);
		a->times.due_ms = 0;
		a->extended.shorten = false;
	}
}

/* The slot may publish the normal lease once the voter has polled with it. */
void recall_extended(struct arb *a)
{
	a->extended.shorten = true;
	recall_begin(a, &a->extended.recall);
	/* If the voter reports nothing, the slot publishes the extended lease until its takeover
	 * time has passed. */
	a->times.due_ms = max_u64(a->times.due_ms,
				  a->now_ms + timing_takeover_ms(&a->round.own.timings));
}

/* Has the accepted grant left this node out while it publishes a shared lease? Only that lease then
 * keeps a leader from granting a ring that has no member in common with this node's. */
static bool is_left_out(const struct arb *a)
{
	return a->round.own.timings.normal_ms != 0 && a->round.own.cast != CAST_NONE &&
	       (value_named(&a->reg.accepted) & slot_bit(a->own_slot)) == 0;
}

void lease_run(struct arb *a)
{
	struct timings *own = &a->round.own.timings;

	if (!a->extended.shorten ||
	    (a->extended.recall.open && RULE(a_short_hold_is_heard_first)) || is_left_out(a))
		return;
	a->extended.shorten = false;
	own->normal_ms = 0;
	own->hold_ms = (uint32_t)min_u64(own->hold_ms,
					 max_u64(a->wanted.hold_ms, a->policy.hold_ms));
	if (majority_is(a, ARBITER_USABLE))
		round_now(a);
}

void cover_poll_done(struct arb *a, const struct event_poll *p)
{
	struct yes_cover *c = &a->cover;
	bool before = c->on;

	if (p->turning_on) {
		c->on = c->wanted = true;
	} else if (c->wanted) {
		/* The voter may try to turn the vote on again until it has seen the next
		 * publication. */
		c->wanted = false;
		recall_begin(a, &c->recall);
	} else if (!c->recall.open) {
		c->on = false;
	}
	if (c->on != before)
		round_now(a);
}
