/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * core: the heartbeat round (doc/protocol.md sections 1 and 7). One block goes to all arbiters.
 * The round is complete when more than half of them took the block and then showed all slots.
 * An arbiter that is slow, hangs or is away joins a later round when it is free, with the
 * newest block.
 */
#include <string.h>

#include "core/core.h"

/* ---- how many arbiters ---- */

bool several_arbiters(const struct arb *a)
{
	return a->policy.arbiter_count > 1;
}

/* The first value says which arbiters belong together. Until a value is agreed on, all arbiters are
 * needed. Otherwise two nodes with different lists could each agree on a first value. */
bool majority_needs_all(const struct arb *a)
{
	return several_arbiters(a) && !a->agreed && RULE(the_first_value_needs_all);
}

static uint32_t needed(const struct arb *a)
{
	uint32_t count = a->policy.arbiter_count;

	return majority_needs_all(a) ? count : count / 2 + 1;
}

bool is_majority(const struct arb *a, uint32_t arbiters)
{
	return (uint32_t)__builtin_popcount(arbiters) >= needed(a);
}

/* returns: the arbiters, by bit, for which is() holds. */
static uint32_t arbiters_that(const struct arb *a,
			      bool (*is)(const struct arb *, const struct arbiter *))
{
	uint32_t set = 0;

	for (uint32_t i = 0; i < a->policy.arbiter_count; i++)
		set |= is(a, &a->arbiter[i]) ? 1U << i : 0;
	return set;
}

static bool is_usable(const struct arb *a, const struct arbiter *s)
{
	(void)a;
	return s->phase == DISK_BEATING;
}

static bool is_sound(const struct arb *a, const struct arbiter *s)
{
	(void)a;
	return arbiter_sound(s);
}

static bool is_possible(const struct arb *a, const struct arbiter *s)
{
	(void)a;
	return s->phase != DISK_OUT;
}

static bool is_shared(const struct arb *a, const struct arbiter *s)
{
	(void)a;
	return !s->not_shared;
}

static bool is_landed(const struct arb *a, const struct arbiter *s)
{
	return s->round == a->round.number && s->landed;
}

bool round_usable(const struct arb *a)
{
	return is_majority(a, arbiters_that(a, is_usable));
}

bool round_possible(const struct arb *a)
{
	return is_majority(a, arbiters_that(a, is_possible));
}

bool round_sound(const struct arb *a)
{
	return is_majority(a, arbiters_that(a, is_sound));
}

bool round_shared(const struct arb *a)
{
	return is_majority(a, arbiters_that(a, is_shared));
}

bool round_landed(const struct arb *a)
{
	return is_majority(a, arbiters_that(a, is_landed));
}

/* ---- when ---- */

uint64_t round_last_ms(const struct arb *a)
{
	const struct round *r = &a->round;

	return r->complete_begin_ms != 0 || !RULE(contact_counts_from_the_start)
		       ? r->complete_begin_ms
		       : r->ready_ms;
}

void round_now(struct arb *a)
{
	struct round *r = &a->round;

	if (r->open)
		r->again = true;
	else
		r->due_ms = min_u64(r->due_ms, a->now_ms);
}

void round_fast_until(struct arb *a, uint64_t until_ms)
{
	a->round.hurry_until_ms = max_u64(a->round.hurry_until_ms, until_ms);
}

uint64_t round_read_date_ms(const struct arb *a, uint64_t start_ms)
{
	return RULE(a_look_is_as_old_as_its_start) ? start_ms : a->now_ms;
}

/* After a silence of the takeover time the own slot may have been given to another node. So read
 * the slot before writing it again. */
static bool ownership_check_due(const struct arb *a)
{
	const struct round *r = &a->round;
	uint64_t silent_ms = a->now_ms - r->owned_ms;

	if (!r->ready || !RULE(a_silent_node_looks_first))
		return false;
	/* The other nodes go by the times that they have seen in the slot. */
	return silent_ms > timing_takeover_ms(&r->own.timings) ||
	       silent_ms > timing_takeover_ms(&r->written.timings) ||
	       (r->complete_begin_ms != 0 && silent_ms > timing_takeover_ms(&a->times.shown));
}

/* Must the open round be given up? One that writes makes way for a look that is due. A look that
 * waits for all arbiters is repeated, because other nodes may have agreed on a value meanwhile. */
static bool is_overdue(const struct arb *a)
{
	const struct round *r = &a->round;

	if (!r->checking)
		return ownership_check_due(a);
	return majority_needs_all(a) && r->read_ms != 0 &&
	       a->now_ms >= r->check_begin_ms + a->policy.dead_ms &&
	       RULE(a_first_value_is_looked_for);
}

/* ---- the arbiters take part ---- */

static bool is_busy(const struct arb *a, const struct arbiter *s)
{
	return s->phase == DISK_BEATING && s->round == a->round.number && s->io != CYCLE_IDLE;
}

/* Is it free for the block of the present round? */
static bool is_free(const struct arb *a, const struct arbiter *s)
{
	return s->phase == DISK_BEATING && a->now_ms >= s->due_ms && s->io == CYCLE_IDLE;
}

/* A visit does not count in full if a slot did not verify, or if the arbiter is not shared. That
 * may pass. So if the other arbiters do not complete the round or the look, it is repeated.
 * returns: when; UINT64_MAX: it need not be. */
static uint64_t repeat_ms(const struct arb *a, const struct arbiter *s)
{
	if (a->round.open && a->round.checking)
		return (slot_map_used(&a->map) & ~s->verified) != 0 ? a->round.due_ms : UINT64_MAX;
	if (!a->round.open || (!s->read_faulty && !s->not_shared))
		return UINT64_MAX;
	return s->read_taken_ms + a->policy.interval_ms;
}

void round_again(struct arb *a, struct arbiter *s, uint64_t due_ms)
{
	struct round *r = &a->round;

	s->io = CYCLE_IDLE;
	r->finished &= ~(arbiter_bit(a, s));
	/* If no other arbiter takes part, the round begins anew with the newest block. */
	if (r->finished != 0 || arbiters_that(a, is_busy) != 0) {
		s->due_ms = due_ms;
		return;
	}
	s->due_ms = 0;
	r->open = false;
	if (due_ms != 0)
		r->due_ms = due_ms;
}

bool majority_verified(const struct arb *a, uint32_t arbiters, uint64_t used)
{
	uint64_t corrupt = 0;

	for (uint32_t i = 0; i < a->policy.arbiter_count; i++)
		corrupt |= (arbiters & 1U << i) != 0 ? used & ~a->arbiter[i].verified : 0;
	for (uint8_t i = slot_first(corrupt); i < NODES_MAX; i = slot_next(corrupt, i)) {
		uint32_t good = 0;

		for (uint32_t k = 0; k < a->policy.arbiter_count; k++)
			good |= (a->arbiter[k].verified & slot_bit(i)) != 0 ? 1U << k : 0;
		if (!is_majority(a, arbiters & good))
			return false;
	}
	return is_majority(a, arbiters);
}

/* This read belongs to the present round. */
static void count_read(struct arb *a, const struct arbiter *s, const struct event_io *io)
{
	struct round *r = &a->round;

	r->finished |= arbiter_bit(a, s);
	r->read_ms = r->read_ms == 0 ? io->start_ms : min_u64(r->read_ms, io->start_ms);
}

/* An arbiter may have been visited before another one showed which arbiters belong together. If it
 * is not one of them, that visit does not count. */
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

	/* This look followed a failed write: the arbiter speaks only for itself. */
	if (!r->checking) {
		if (is_majority(a, arbiter_bit(a, s)))
			r->owned_ms = round_read_date_ms(a, io->start_ms);
		round_again(a, s, due_ms);
		return;
	}
	s->io = CYCLE_IDLE;
	count_read(a, s, io);
	drop_foreign(a);
	/* A corrupt slot may hide the newest map, or a block of another owner. The look stays open,
	 * and an arbiter that lacks a slot is read again after an interval. */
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

void round_out(struct arb *a)
{
	for (uint32_t i = 0; i < a->policy.arbiter_count; i++) {
		if (a->arbiter[i].phase == DISK_BEATING)
			arbiter_out(a, &a->arbiter[i]);
	}
}

static void begin_round(struct arb *a)
{
	struct round *r = &a->round;
	bool was_checking = r->checking;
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
	next.timings.counted_ms += cover_ms(a);
	/* A round that made way for a look goes on with its block and its age, unless there is
	 * news. Otherwise a node that can write only to a minority would never be silent. */
	if (was_checking && r->claimed && memcmp(&next, &r->written, sizeof(next)) == 0 &&
	    RULE(a_look_brings_no_new_block))
		return;
	r->begin_ms = a->now_ms;
	if (r->claimed)
		next.order.count = ++r->own.order.count;
	times_next_block(a);
	r->written = next;
}

void heartbeat_run(struct step *st)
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
		begin_round(a);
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

	for (uint32_t i = 0; i < a->policy.arbiter_count; i++) {
		const struct arbiter *s = &a->arbiter[i];

		if (s->phase != DISK_BEATING && s->phase != DISK_ADOPTING)
			continue;
		if (s->io == CYCLE_LATE || s->io == CYCLE_READ_WAIT)
			deadline_ms = min_u64(deadline_ms, s->due_ms);
		else if (s->io == CYCLE_IDLE && !r->open)
			deadline_ms = min_u64(deadline_ms, max_u64(r->due_ms, s->due_ms));
		else if (s->io == CYCLE_IDLE && (r->finished & 1U << i) == 0)
			deadline_ms = min_u64(deadline_ms, s->due_ms);
		else if (s->io == CYCLE_IDLE)
			deadline_ms = min_u64(deadline_ms, repeat_ms(a, s));
	}
	return deadline_ms;
}

/* ---- what the arbiters showed ---- */

const struct slot *blocks_newest(const struct arb *a, const struct event_io *io, uint8_t i)
{
	const struct round *r = &a->round;
	const struct slot *s = &a->peer[i].slot;

	if ((r->newer_mask & slot_bit(i)) != 0 && (!a->peer[i].read || slot_newer(&r->newer[i], s)))
		s = &r->newer[i];
	if ((io->mask & slot_bit(i)) == 0 || io->slots[i].rc != RC_OK)
		return s;
	/* Two starts may make the same claim. Keep the known block then. Otherwise the slot would
	 * seem to change each time that another arbiter completes a round. */
	return s->order.claim == 0 || slot_newer(&io->slots[i].slot, s) ? &io->slots[i].slot : s;
}

/* A node that reads its arbiters less often than this has paused. */
static uint64_t pause_ms(const struct arb *a)
{
	return 2 * (uint64_t)a->policy.interval_ms;
}

/* When were the blocks written that this arbiter shows for the first time? After the read before.
 * If that read was slow, it showed what was there at some moment between its start and its end. */
static uint64_t written_since_ms(const struct arb *a, const struct arbiter *s)
{
	if (a->round.complete_end_ms == 0)
		return a->now_ms;
	return s->read_taken_ms - s->read_ms > pause_ms(a) ? s->read_ms : s->read_taken_ms;
}

uint64_t blocks_age_ms(const struct arb *a, const struct event_io *io, uint8_t i)
{
	const struct round *r = &a->round;
	/* What was remembered, this read only repeats. */
	bool known = (r->newer_mask & slot_bit(i)) != 0 &&
		     slot_same_block(&r->newer[i], blocks_newest(a, io, i));
	uint64_t since_ms = known ? r->newer_since_ms[i] : r->written_since_ms;

	return a->now_ms - since_ms > pause_ms(a) ? a->now_ms - since_ms : 0;
}

void blocks_remember(struct arb *a, const struct event_io *io, uint64_t used, uint64_t since_ms)
{
	struct round *r = &a->round;

	if (!several_arbiters(a))
		return;
	for (uint8_t i = slot_first(used); i < NODES_MAX; i = slot_next(used, i)) {
		const struct slot *s = &io->slots[i].slot;

		if ((io->mask & slot_bit(i)) == 0 || io->slots[i].rc != RC_OK ||
		    ((r->newer_mask & slot_bit(i)) != 0
			     ? !slot_newer(s, &r->newer[i])
			     : a->peer[i].read && !slot_newer(s, &a->peer[i].slot)))
			continue;
		r->newer[i] = *s;
		r->newer_since_ms[i] = since_ms;
		r->newer_mask |= slot_bit(i);
	}
}

/* How long did this node not read? */
static void measure_pause(struct arb *a)
{
	struct round *r = &a->round;

	r->unseen_ms = r->complete_end_ms == 0 ? 0 : a->now_ms - r->complete_end_ms;
	if (r->unseen_ms <= pause_ms(a))
		r->unseen_ms = 0;
	r->complete_end_ms = a->now_ms;
}

static void count_round(struct arb *a)
{
	struct round *r = &a->round;
	/* The time before a look says nothing about the speed of the arbiters. */
	uint64_t took_ms = a->now_ms - max_u64(r->begin_ms, r->check_begin_ms);

	r->open = false;
	measure_pause(a);
	r->owned_ms = round_read_date_ms(a, r->read_ms);
	r->complete_begin_ms = r->begin_ms;
	r->due_ms = r->begin_ms + a->policy.interval_ms;
	r->own.beats++;
	/* The slowest recent round: an old peak fades by an eighth in each round. */
	r->own.beat_ms_max -= r->own.beat_ms_max / 8;
	r->own.beat_ms_max = (uint32_t)max_u64(r->own.beat_ms_max, min_u64(took_ms, UINT32_MAX));
	if (r->own.state == SLOT_STARTING && !a->leaving) {
		r->own.state = SLOT_RUNNING;
		r->again = true;
	}
	if (!several_arbiters(a) || r->claimed)
		return;
	/* No other start can have this number now: from here on the blocks are numbered within
	 * it. */
	r->claimed = true;
	r->own.order.start = r->own.order.claim;
	r->own.order.count = 0;
	r->again = true;
}

/* One complete round.  The order is part of the protocol. */
static void complete(struct step *st, const struct event_io *io, uint64_t used)
{
	struct arb *a = st->a;
	struct round *r = &a->round;

	count_round(a);
	times_complete(a);
	liveness_take_round(st, io, used); /* which nodes are alive */
	register_round(st);		   /* which value is agreed on */
	if (round_shared(a)) {
		grant_run(st); /* as leader: which nodes may vote */
		slots_run(st); /* as leader: which node has which slot */
	}
	self_policy_round(st); /* must this node go? */
	/* cast_round() needs yields as of this round. */
	fitness_run(a);
	cast_round(a); /* may this node vote? */
	cold_round(st);
	/* A node that has just read that its grant is revoked, or that gives way, must not evict
	 * any more. So this comes after the vote. */
	evict_round(st);
	election_run(st); /* does it try to lead? */
	if (a->now_ms < r->hurry_until_ms)
		r->due_ms = min_u64(r->due_ms, a->now_ms + timing_hurry_ms(&a->policy));
	if (r->again)
		r->due_ms = a->now_ms;
	r->again = false;
}

/* An arbiter that does not show what other nodes write there does not count while enough others are
 * left. If too few are left it counts, so that rounds go on, but then nothing is decided. */
static uint32_t counting_arbiters(const struct arb *a)
{
	uint32_t shared = arbiters_that(a, is_shared);

	return is_majority(a, shared) ? a->round.finished & shared : a->round.finished;
}

/* Another arbiter showed a newer map. If not all of its slots were read on an arbiter, that arbiter
 * takes part once more. */
static void read_all_slots(struct arb *a, uint64_t used)
{
	for (uint32_t i = 0; i < a->policy.arbiter_count; i++) {
		if ((used & ~a->arbiter[i].mask) != 0)
			a->round.finished &= ~(1U << i);
	}
}

void round_cycle_done(struct step *st, struct arbiter *s, const struct event_io *io, uint64_t used)
{
	struct arb *a = st->a;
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
	read_all_slots(a, used);
	drop_foreign(a);
	if (!in_round || !majority_verified(a, counting_arbiters(a), used)) {
		blocks_remember(a, io, used, r->written_since_ms);
		return;
	}
	blocks_summarize_round(a, io, used);
	if (a->scan.bal_slot != SLOT_NONE)
		used |= slot_bit(a->scan.bal_slot);
	complete(st, io, used);
	r->newer_mask = 0;
}

bool round_has_own_start(const struct arb *a)
{
	const struct slot *written = &a->round.written;

	return !several_arbiters(a) || (!slot_only_claims(written) && written->order.count != 0);
}
