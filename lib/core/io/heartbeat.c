/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When a round begins, and which arbiters get its block (protocol.md#rounds). */
#include <string.h>

#include "core/io/io.h"

/* If this node was silent for its takeover time, its slot may have been given to another node. So
 * read the slot before writing it again. */
static bool ownership_check_due(const struct arb *a)
{
	const struct round *r = &a->round;
	uint64_t silent_ms = a->now_ms - r->owned_ms;

	if (!r->ready || !RULE(a_silent_node_looks_first))
		return false;
	/* The other nodes use whichever times they have last seen in the slot. */
	return silent_ms > timing_takeover_ms(&r->own.timings) ||
	       silent_ms > timing_takeover_ms(&r->written.timings) ||
	       (r->complete_begin_ms != 0 && silent_ms > timing_takeover_ms(&a->round.published));
}

/* Must the open round be abandoned? A writing round is abandoned when an ownership check is due. A
 * check that waits for all arbiters is restarted, because other nodes may have agreed on a value
 * meanwhile, and then a majority is enough. */
static bool is_overdue(const struct arb *a)
{
	const struct round *r = &a->round;

	if (!r->checking)
		return ownership_check_due(a);
	return majority_needs_all(a) && r->read_ms != 0 &&
	       a->now_ms >= r->check_begin_ms + a->policy.dead_ms &&
	       RULE(a_first_value_is_looked_for);
}

/* Can s begin a cycle now? */
static bool is_free(const struct arb *a, const struct arbiter *s)
{
	return s->phase == DISK_BEATING && a->now_ms >= s->due_ms && s->io == CYCLE_IDLE;
}

/* A cycle does not fully count if a slot did not verify, or if the arbiter is not shared. Both may
 * be temporary, so the cycle is repeated unless the other arbiters complete the round.
 * returns: the time of the repetition, or UINT64_MAX if none is needed. */
static uint64_t repeat_ms(const struct arb *a, const struct arbiter *s)
{
	if (a->round.open && a->round.checking)
		return (slot_map_used(&a->map) & ~s->verified) != 0 ? a->round.due_ms : UINT64_MAX;
	if (!a->round.open || (!s->read_faulty && !s->not_shared))
		return UINT64_MAX;
	return s->read_taken_ms + a->policy.interval_ms;
}

static void begin_round(struct arb *a, struct added_times added)
{
	struct round *r = &a->round;
	bool was_checking = r->checking;
	bool same_extra = r->extra_ms == added.extra_ms;
	struct slot next;

	r->open = true;
	r->again = false;
	r->finished = 0;
	r->read_ms = 0;
	r->checking = ownership_check_due(a);
	if (r->checking) {
		r->check_begin_ms = a->now_ms;
		return;
	}
	r->number++;
	next = r->own;
	next.timings.counted_ms += added.cover_ms;
	r->extra_ms = added.extra_ms;
	if (next.timings.short_ms != 0)
		r->shared_number = r->number;
	/* A round that an ownership check interrupted resumes with the same block and start time,
	 * unless the block has changed. Otherwise a node that can write only to a minority would
	 * never appear silent. */
	if (was_checking && r->claimed && same_extra &&
	    memcmp(&next, &r->written, sizeof(next)) == 0 && RULE(a_look_brings_no_new_block))
		return;
	r->begin_ms = a->now_ms;
	if (r->claimed)
		next.order.count = ++r->own.order.count;
	/* Even if the previous block reached only a minority of the arbiters, other nodes may have
	 * read its times. */
	if (several_arbiters(a))
		r->published = round_times_in_force(a);
	r->changes += !same_extra || !slot_same_promises(&next, &r->written);
	r->written = next;
}

void heartbeat_run(struct step *st, struct added_times added)
{
	struct arb *a = st->a;
	struct round *r = &a->round;
	bool some = false;

	if (a->left)
		return;
	for (uint32_t i = 0; i < a->policy.arbiter_count; i++) {
		arbiter_run(st, &a->arbiter[i]);
		if (a->now_ms >= repeat_ms(a, &a->arbiter[i]))
			r->finished &= ~(1U << i);
		some = some || is_free(a, &a->arbiter[i]);
	}
	if (some && r->open && is_overdue(a))
		r->open = false;
	if (some && !r->open && a->now_ms >= r->due_ms)
		begin_round(a, added);
	for (uint32_t i = 0; i < a->policy.arbiter_count && r->open; i++) {
		struct arbiter *s = &a->arbiter[i];

		if ((r->finished & 1U << i) != 0 || !is_free(a, s))
			continue;
		if (r->checking)
			arbiter_check_ownership(st, s);
		else
			arbiter_write(st, s);
	}
}

uint64_t heartbeat_deadline_ms(const struct arb *a)
{
	const struct round *r = &a->round;
	uint64_t deadline_ms = UINT64_MAX;

	FOR_EACH_ARBITER (s, a) {
		if (s->phase != DISK_BEATING && s->phase != DISK_ADOPTING)
			continue;
		if (s->io == CYCLE_LATE || s->io == CYCLE_READ_WAIT)
			deadline_ms = min_u64(deadline_ms, s->due_ms);
		else if (s->io == CYCLE_IDLE && !r->open)
			deadline_ms = min_u64(deadline_ms, max_u64(r->due_ms, s->due_ms));
		else if (s->io == CYCLE_IDLE && (r->finished & arbiter_bit(a, s)) == 0)
			deadline_ms = min_u64(deadline_ms, s->due_ms);
		else if (s->io == CYCLE_IDLE)
			deadline_ms = min_u64(deadline_ms, repeat_ms(a, s));
	}
	return deadline_ms;
}
