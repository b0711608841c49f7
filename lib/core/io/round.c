/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The progress of a round (protocol.md#rounds). One block goes to all arbiters, and the
 * round is complete when a majority has finished its cycle. An arbiter that is slow, hangs or is
 * unreachable joins a later round when it is free, and then gets the newest block.
 */
#include "core/io/io.h"

uint64_t round_last_ms(const struct arb *a)
{
	const struct round *r = &a->round;

	return r->complete_begin_ms != 0 || !RULE(contact_counts_from_the_start)
		       ? r->complete_begin_ms
		       : r->ready_ms;
}

uint64_t round_touch_ms(const struct arb *a)
{
	return max_u64(round_last_ms(a), a->round.rested_ms);
}

bool round_in_touch(const struct arb *a)
{
	return round_touch_ms(a) != 0 && a->now_ms < round_touch_ms(a) + a->policy.hold_ms;
}

bool round_shows_shared(const struct arb *a)
{
	return a->round.shared_number >= a->round.complete_number;
}

void round_wake_at(struct arb *a, uint64_t at_ms)
{
	a->round.due_ms = min_u64(a->round.due_ms, at_ms);
}

void round_now(struct arb *a)
{
	if (a->round.open)
		a->round.again = true;
	else
		round_wake_at(a, a->now_ms);
}

struct timings round_times_in_force(const struct arb *a)
{
	const struct timings *shown = &a->round.published;
	const struct timings *last = &a->round.written.timings;

	return (struct timings){
		.hold_ms = min_u32(shown->hold_ms, last->hold_ms),
		.poll_ms = min_u32(shown->poll_ms, last->poll_ms),
		.counted_ms = min_u32(shown->counted_ms, last->counted_ms),
		.interval_ms = min_u32(shown->interval_ms, last->interval_ms),
		.short_ms = min_u32(timings_short_ms(shown), timings_short_ms(last)),
	};
}

void round_fast_until(struct arb *a, uint64_t until_ms)
{
	a->round.hurry_until_ms = max_u64(a->round.hurry_until_ms, until_ms);
}

uint64_t round_read_date_ms(const struct arb *a, uint64_t start_ms)
{
	return RULE(a_look_is_as_old_as_its_start) ? start_ms : a->now_ms;
}

void round_again(struct arb *a, struct arbiter *s, uint64_t due_ms)
{
	struct round *r = &a->round;

	s->io = CYCLE_IDLE;
	r->finished &= ~(arbiter_bit(a, s));
	/* If no other arbiter takes part, the round begins again with the newest block. */
	if (r->finished != 0 || arbiters_that_are(a, ARBITER_BUSY) != 0) {
		s->due_ms = due_ms;
		return;
	}
	s->due_ms = 0;
	r->open = false;
	if (due_ms != 0)
		r->due_ms = due_ms;
}

/* Count this read for the present round. */
static void count_read(struct arb *a, const struct arbiter *s, const struct event_io *io)
{
	struct round *r = &a->round;

	r->finished |= arbiter_bit(a, s);
	r->read_ms = r->read_ms == 0 ? io->start_ms : min_u64(r->read_ms, io->start_ms);
}

/* An arbiter may have finished its cycle before another one showed which arbiters belong together.
 * That cycle does not count if the arbiter is outside the set. */
static void drop_foreign(struct arb *a)
{
	for (uint32_t i = 0; i < a->policy.arbiter_count; i++) {
		if (!arbiter_in_set(a, &a->arbiter[i]) && RULE(only_arbiters_of_the_set_count))
			a->round.finished &= ~(1U << i);
	}
}

void round_ownership_checked(struct arb *a, struct arbiter *s, const struct event_io *io,
			     uint64_t due_ms)
{
	struct round *r = &a->round;

	/* This check followed a failed write, and concerns this arbiter alone. */
	if (!r->checking) {
		if (is_majority(a, arbiter_bit(a, s)))
			r->owned_ms = round_read_date_ms(a, io->start_ms);
		round_again(a, s, due_ms);
		return;
	}
	s->io = CYCLE_IDLE;
	count_read(a, s, io);
	drop_foreign(a);
	/* A corrupt slot may hide the newest map, or a block of another owner. So the check stays
	 * open, and an arbiter with a corrupt slot is read again after an interval. */
	if (!is_majority(a, r->finished) ||
	    (several_arbiters(a) && !majority_verified(a, r->finished, slot_map_used(&a->map)) &&
	     RULE(a_look_verifies_all_slots))) {
		if (r->open)
			r->due_ms = a->now_ms + a->policy.interval_ms;
		return;
	}
	r->open = false;
	r->owned_ms = round_read_date_ms(a, r->read_ms);
	r->due_ms = due_ms;
}

/* The new blocks on this arbiter were written after its previous read. If that read was slow, it
 * may have shown the state at its start. */
static uint64_t written_since_ms(const struct arb *a, const struct arbiter *s)
{
	if (a->round.complete_end_ms == 0)
		return a->now_ms;
	return s->read_taken_ms - s->read_ms > round_pause_ms(a) ? s->read_ms : s->read_taken_ms;
}

/* Record how long this node went without a complete round, if that was a pause. */
static void measure_pause(struct arb *a)
{
	struct round *r = &a->round;

	r->unseen_ms = r->complete_end_ms == 0 ? 0 : a->now_ms - r->complete_end_ms;
	if (r->unseen_ms <= round_pause_ms(a))
		r->unseen_ms = 0;
	r->missed_ms = RULE(a_rest_is_no_outage) ? min_u64(r->unseen_ms, a->now_ms - r->rested_ms)
						 : r->unseen_ms;
	r->complete_end_ms = a->now_ms;
}

/* Call this after a complete round on several arbiters. */
static void settle_start_number(struct round *r)
{
	struct block_order *order = &r->own.order;

	/* A majority has stored this daemon's claim, so no other daemon can get this start number.
	 * The following blocks use that number, with a new count. */
	if (!r->claimed) {
		r->claimed = true;
		order->start = order->claim;
		order->count = 0;
		r->again = true;
	}
	/* An arbiter that joined late has shown a start that the others have lost in a rollback.
	 * A node that has read that block ignores lower numbers. The count goes on, because
	 * hellos name it. */
	if (r->claim_seen >= order->start && RULE(a_forgotten_start_is_passed)) {
		order->start = order->claim = r->claim_seen + 1;
		r->again = true;
	}
}

/* in: reconnect_ms, of the cycle that has completed the round. */
static void count_round(struct arb *a, uint64_t reconnect_ms)
{
	struct round *r = &a->round;
	/* Exclude the time before an ownership check: it does not show the arbiters' speed. */
	uint64_t took_ms = a->now_ms - max_u64(r->begin_ms, r->check_begin_ms);

	took_ms -= min_u64(took_ms, reconnect_ms);
	r->open = false;
	measure_pause(a);
	r->owned_ms = round_read_date_ms(a, r->read_ms);
	r->complete_begin_ms = r->begin_ms;
	r->complete_number = r->number;
	r->took_ms = (uint32_t)min_u64(took_ms, UINT32_MAX);
	r->published = r->written.timings;
	r->due_ms = r->begin_ms + a->policy.interval_ms;
	r->own.beats++;
	/* Track the slowest recent round. An old maximum decays by one eighth per round. */
	r->own.beat_ms_max -= r->own.beat_ms_max / 8;
	r->own.beat_ms_max = max_u32(r->own.beat_ms_max, r->took_ms);
	if (r->own.state == SLOT_STARTING && !a->leaving) {
		r->own.state = SLOT_RUNNING;
		r->again = true;
	}
	if (several_arbiters(a))
		settle_start_number(r);
}

/* If a majority of the arbiters is shared, only the shared ones count. Otherwise all count, so that
 * rounds continue, but nothing is decided in those rounds. */
static uint32_t counting_arbiters(const struct arb *a)
{
	uint32_t shared = arbiters_that_are(a, ARBITER_SHARED);

	return is_majority(a, shared) ? a->round.finished & shared : a->round.finished;
}

/* The map may have grown. An arbiter whose last read lacked one of the slots must repeat its
 * cycle. */
static void read_all_slots(struct arb *a, uint64_t used)
{
	for (uint32_t i = 0; i < a->policy.arbiter_count; i++) {
		if ((used & ~a->arbiter[i].mask) != 0)
			a->round.finished &= ~(1U << i);
	}
}

bool round_cycle_done(struct arb *a, struct arbiter *s, struct read *read)
{
	const struct event_io *io = &read->io;
	struct round *r = &a->round;
	bool in_round = r->open && !r->checking && s->round == r->number;

	r->written_since_ms = written_since_ms(a, s);
	s->read_ms = io->start_ms;
	s->read_taken_ms = a->now_ms;
	r->read_end_ms = RULE(silence_counts_from_the_last_read)
				 ? max_u64(r->read_end_ms, io->end_ms)
				 : io->end_ms;
	if (in_round)
		count_read(a, s, io);
	read_all_slots(a, read->used);
	drop_foreign(a);
	if (!in_round || !majority_verified(a, counting_arbiters(a), read->used)) {
		blocks_remember(a, io, read->used, r->written_since_ms);
		return false;
	}
	blocks_summarize_round(a, io, read->used);
	if (a->scan.bal_slot != SLOT_NONE)
		read->used |= slot_bit(a->scan.bal_slot);
	count_round(a, s->reconnect_ms + io->reconnect_ms);
	return true;
}

void round_end(struct arb *a)
{
	struct round *r = &a->round;

	if (a->now_ms < r->hurry_until_ms)
		round_wake_at(a, a->now_ms + timing_hurry_ms(&a->policy));
	if (r->again)
		r->due_ms = a->now_ms;
	r->again = false;
	r->newer_mask = 0;
}

bool round_has_own_start(const struct arb *a)
{
	const struct slot *written = &a->round.written;

	return !several_arbiters(a) || (!slot_only_claims(written) && written->order.count != 0);
}
