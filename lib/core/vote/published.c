/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The times that this node's slot publishes (protocol.md#times-that-change). Other nodes
 * compute this node's takeover time from them. So a longer time is published before it is used, and
 * a shorter time is used before it is published.
 *
 * Only this file changes round.own.timings and the state of an extension. times.c, lease.c and
 * cover.c say what they want, and use a longer time only when it is in force.
 *
 * The long lease and the cover go through the same states:
 *
 *   NONE -> WANTED -> RECALLED -> NONE
 *
 * A recalled extension is published until the voter has polled without it. A recalled lease also
 * ends when its takeover time has passed. A lease of the previous daemon begins as CARRIED, and is
 * then recalled too. In every state an extension can be wanted again. A cover ends at once
 * with its corosync instance.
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

/* Is every time of a at least as long as that of b? */
static bool times_cover(const struct timings *a, const struct timings *b)
{
	return a->hold_ms >= b->hold_ms && timings_short_ms(a) >= timings_short_ms(b) &&
	       a->poll_ms >= b->poll_ms && a->counted_ms >= b->counted_ms &&
	       a->interval_ms >= b->interval_ms;
}

static struct timings times_longest(const struct timings *a, const struct timings *b)
{
	uint32_t hold_ms = max_u32(a->hold_ms, b->hold_ms);
	uint32_t short_ms = max_u32(timings_short_ms(a), timings_short_ms(b));

	return (struct timings){ hold_ms, max_u32(a->poll_ms, b->poll_ms),
				 max_u32(a->counted_ms, b->counted_ms),
				 max_u32(a->interval_ms, b->interval_ms),
				 short_ms < hold_ms ? short_ms : 0 };
}

/* The part of the lease in t that this node may use. Only a node that shares its lease may use all
 * of a shared one. */
static uint32_t usable_lease_ms(const struct arb *a, const struct timings *t)
{
	return a->published.shared ? t->hold_ms : timings_short_ms(t);
}

bool published_config_in_force(const struct arb *a)
{
	struct timings in_force = round_times_in_force(a);
	struct timings configured = timing_of(&a->wanted);

	return times_cover(&in_force, &configured);
}

uint32_t published_lease_in_force_ms(const struct arb *a)
{
	struct timings in_force = round_times_in_force(a);

	return usable_lease_ms(a, &in_force);
}

/* What the slot publishes when no earlier time matters any more. The cover is not part of it:
 * heartbeat_run() adds that to each block. */
static struct timings wanted_times(const struct arb *a)
{
	struct timings t = timing_of(&a->wanted);
	uint32_t long_ms = timing_long_lease_ms(&a->wanted);

	if (a->published.shared && long_ms > t.hold_ms)
		t.short_ms = t.hold_ms;
	if (a->published.lease.state == EXTENSION_WANTED)
		t.hold_ms = max_u32(t.hold_ms, long_ms);
	return t;
}

/* A vote that was polled with the times t may still be counted until their takeover time ends. */
static void keep_for_takeover(struct arb *a, const struct timings *t)
{
	a->published.due_ms = max_u64(a->published.due_ms, a->now_ms + timing_takeover_ms(t));
}

static void recall_extension(struct arb *a, struct extension *e)
{
	e->state = EXTENSION_RECALLED;
	recall_begin(a, &e->recall);
}

void published_start(struct arb *a)
{
	a->round.own.timings = timing_of(&a->wanted);
}

/* The predecessor's yes may still be polled and counted with the predecessor's times. So times that
 * are shorter now are published only after the old takeover time. */
void published_adopt(struct arb *a)
{
	struct slot *own = &a->round.own;
	struct timings old = own->timings;

	own->timings = timing_of(&a->wanted);
	a->published.due_ms = 0;
	if (own->cast != CAST_NONE) {
		keep_for_takeover(a, &old);
		own->timings = times_longest(&own->timings, &old);
		a->published.carried_counted_ms = old.counted_ms;
	}
	if (own->timings.hold_ms > a->wanted.hold_ms)
		a->published.lease.state = EXTENSION_CARRIED;
}

void published_reload(struct arb *a)
{
	struct timings wanted = wanted_times(a);
	struct timings before = a->round.own.timings;
	struct timings longest = times_longest(&before, &wanted);
	struct timings ending = longest;

	/* A shared long lease that goes on need not run out. */
	if (wanted.short_ms != 0 && wanted.hold_ms >= before.hold_ms)
		ending.hold_ms = timings_short_ms(&longest);
	if (!times_cover(&wanted, &before))
		keep_for_takeover(a, &ending);
	a->round.own.timings = RULE(shorter_times_are_published_late) ? longest : wanted;
	if (majority_is(a, ARBITER_USABLE))
		round_now(a);
}

void published_want_lease(struct arb *a, bool shared)
{
	struct timings *own = &a->round.own.timings;
	uint32_t long_ms = timing_long_lease_ms(&a->wanted);

	a->published.lease.state = EXTENSION_WANTED;
	a->published.shared = shared;
	if (usable_lease_ms(a, own) >= long_ms)
		return;
	own->short_ms = shared ? timings_short_ms(own) : 0;
	own->hold_ms = max_u32(own->hold_ms, long_ms);
	round_now(a);
}

void published_recall_lease(struct arb *a)
{
	a->published.shared = false;
	recall_extension(a, &a->published.lease);
	/* The voter may report nothing. */
	keep_for_takeover(a, &a->round.own.timings);
}

void published_want_cover(struct arb *a, bool wanted)
{
	struct extension *cover = &a->published.cover;

	if (wanted) {
		if (cover->state == EXTENSION_NONE)
			round_now(a);
		cover->state = EXTENSION_WANTED;
	} else if (cover->state == EXTENSION_WANTED) {
		/* The voter may try to turn the vote on again until it has seen the next
		 * publication. */
		recall_extension(a, cover);
	} else if (cover->state == EXTENSION_RECALLED && !cover->recall.open) {
		cover->state = EXTENSION_NONE;
		round_now(a);
	}
}

void published_drop_cover(struct arb *a)
{
	a->published.cover = (struct extension){ .state = EXTENSION_NONE };
}

void published_round(struct arb *a)
{
	struct published *p = &a->published;

	if (p->due_ms == 0 || a->now_ms < p->due_ms)
		return;
	a->round.own.timings = wanted_times(a);
	p->due_ms = 0;
	p->carried_counted_ms = 0;
	if (p->lease.state == EXTENSION_RECALLED)
		p->lease.state = EXTENSION_NONE;
}

/* Has the accepted grant left this node out while it publishes a shared long lease? Only that lease
 * then keeps a leader from granting a ring that has no member in common with this node's. */
static bool is_left_out(const struct arb *a)
{
	return a->round.own.timings.short_ms != 0 && a->round.own.cast != CAST_NONE &&
	       (value_named(&a->reg.accepted) & slot_bit(a->own_slot)) == 0;
}

void published_run(struct arb *a)
{
	struct extension *lease = &a->published.lease;
	struct timings *own = &a->round.own.timings;

	if (lease->state != EXTENSION_RECALLED)
		return;
	if ((lease->recall.open && RULE(a_short_hold_is_heard_first)) || is_left_out(a))
		return;
	lease->state = EXTENSION_NONE;
	own->short_ms = 0;
	own->hold_ms = min_u32(own->hold_ms, max_u32(a->wanted.hold_ms, a->policy.hold_ms));
	if (majority_is(a, ARBITER_USABLE))
		round_now(a);
}
