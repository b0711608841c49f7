/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The I/O on one arbiter (protocol.md#rounds, S5). A cycle writes the block of the
 * present round, waits for the write to complete, and then reads all slots in use.
 */
#include "core/io/io.h"

/* When the last complete cycle began. If there was none yet, when the slot was taken over. */
static uint64_t arbiter_last_ms(const struct arbiter *s)
{
	return s->cycle_begin_ms != 0 || !RULE(contact_counts_from_the_start) ? s->cycle_begin_ms
									      : s->ready_ms;
}

bool arbiter_lost(const struct arb *a, const struct arbiter *s)
{
	uint64_t since_ms = max_u64(arbiter_last_ms(s), max_u64(s->answered_ms, a->start_ms));

	since_ms = max_u64(since_ms, s->rested_ms);
	return !(a->round.open && (a->round.finished & arbiter_bit(a, s)) != 0) &&
	       a->now_ms >= since_ms + a->policy.hold_ms;
}

void arbiter_log_lost(struct step *st)
{
	struct arb *a = st->a;

	FOR_EACH_ARBITER (s, a) {
		if (s->phase != DISK_BEATING || s->lost_logged || arbiter_last_ms(s) == 0 ||
		    !arbiter_lost(a, s))
			continue;
		s->lost_logged = true;
		step_log_arbiter(st, s, LOG_DISK_LOST,
				 a->now_ms - max_u64(arbiter_last_ms(s), s->rested_ms));
	}
}

static uint64_t mask_in_use(const struct arb *a)
{
	return slot_map_used(&a->map) | (a->own_slot != SLOT_NONE ? slot_bit(a->own_slot) : 0);
}

/* A witness may lose the later blocks of a range, so each change begins a new range. That includes
 * a change in a block that only other arbiters got. A range in which nothing has landed is still
 * new: failed writes must not outrun the skip of the next daemon (adopt.c). */
static void next_sequence(const struct arb *a, struct arbiter *s)
{
	uint64_t used = RULE(failed_writes_use_up_no_range) ? s->landed_sequence : s->sequence;

	s->sequence++;
	if (!arbiter_is_remote(a, s))
		return;
	if (s->changes != a->round.changes && RULE(a_change_begins_a_range) &&
	    (RULE(skipped_changes_count) || s->round + 1 == a->round.number))
		s->sequence = max_u64(s->sequence, sequence_ceiling(used) + 1);
	if (s->sequence == sequence_ceiling(s->sequence))
		s->sequence++;
	s->changes = a->round.changes;
}

/* in: extra_ms, what qarbd has added to votequorum's timeout and sync_timeout. The partners of a
 * shared long lease need not wait for that time, so there it is published as part of that lease
 * (protocol.md#a-slow-line). */
static void add_extra(struct timings *t, uint32_t extra_ms)
{
	if (t->short_ms != 0 && RULE(partners_do_not_wait_for_a_stretch))
		t->hold_ms += extra_ms;
	else if (RULE(a_stretch_is_published))
		t->counted_ms += extra_ms;
}

void arbiter_write(struct step *st, struct arbiter *s)
{
	struct arb *a = st->a;
	struct action *action = step_action(st, s, ACTION_WRITE_SLOT);
	struct slot *block = &st->out->block[action->arbiter_index];
	uint8_t copy = s->copy_complete;

	if (RULE(a_complete_copy_is_kept))
		copy = (uint8_t)(1 - copy);
	next_sequence(a, s);
	s->landed = false;
	s->round = a->round.number;
	s->io = CYCLE_WRITING;
	s->purpose = READ_ROUND;
	s->write_ms = a->now_ms;
	s->token = ++a->token_last;
	action->token = s->token;
	action->u.write.copy = copy;
	action->u.write.slot_index = a->own_slot;
	*block = a->round.written;
	block->sequence = s->sequence;
	add_extra(&block->timings, a->round.extra_ms);
	if (arbiter_is_remote(a, s))
		block->reads |= READS_RANGES;
}

static void read_slots(struct step *st, struct arbiter *s, uint64_t mask)
{
	struct action *action = step_action(st, s, ACTION_READ);

	s->io = CYCLE_READING;
	s->token = ++st->a->token_last;
	s->mask = mask;
	action->token = s->token;
	action->u.mask = mask;
}

void arbiter_check_ownership(struct step *st, struct arbiter *s)
{
	s->purpose = READ_OWNERSHIP;
	read_slots(st, s, mask_in_use(st->a));
}

void arbiter_hurry_adoption(struct arb *a)
{
	FOR_EACH_ARBITER (s, a) {
		if (s->phase == DISK_ADOPTING && s->io == CYCLE_READ_WAIT)
			s->due_ms = a->now_ms;
	}
}

void arbiter_open(struct step *st, struct arbiter *s, const struct disk_facts *facts)
{
	struct arb *a = st->a;

	if (s->phase != DISK_CLOSED)
		return;
	s->facts = *facts;
	if (!a->round.ready && a->set.count == 0) {
		a->facts = *facts;
		a->map = facts->map;
		/* Other arbiters may be waiting for this header: see set_membership(). */
		arbiter_hurry_adoption(a);
	}
	s->phase = DISK_ADOPTING;
	arbiter_read_later(a, s, 0);
	step_log_arbiter(st, s, LOG_DISK_OPENED);
}

void arbiter_out(struct arb *a, struct arbiter *s)
{
	s->phase = DISK_OUT;
	s->landed = false;
	s->purpose = READ_ROUND;
	round_again(a, s, 0);
}

void arbiter_run(struct step *st, struct arbiter *s)
{
	if ((s->phase != DISK_ADOPTING && s->phase != DISK_BEATING) || st->a->now_ms < s->due_ms)
		return;
	/* A failed write can no longer land now. Find out whether it did, because other nodes
	 * may have seen the block already, and a repeated write could tear it. */
	if (s->io == CYCLE_LATE)
		s->purpose = READ_FAILED;
	if (s->io == CYCLE_LATE || s->io == CYCLE_READ_WAIT)
		read_slots(st, s, mask_in_use(st->a));
}

void arbiter_write_done(struct step *st, struct arbiter *s, const struct event_io *io)
{
	if (s->io != CYCLE_WRITING || io->token != s->token)
		return;
	switch (io->outcome) {
	case IO_UNKNOWN:
		/* The write has neither completed nor failed: write nothing more while it is
		 * outstanding (S5). */
		step_log_arbiter(st, s, LOG_WRITE_UNKNOWN, st->a->now_ms - s->write_ms);
		break;
	case IO_FAILED:
		/* The write may still land within the transport's time limit. Read the
		 * arbiter after that. */
		step_log_arbiter(st, s, LOG_WRITE_FAILED);
		s->io = CYCLE_LATE;
		s->due_ms = st->a->now_ms + st->a->policy.late_ms;
		break;
	case IO_DONE:
		s->reconnect_ms = io->reconnect_ms;
		s->landed = true;
		s->landed_sequence = s->sequence;
		s->copy_complete = (uint8_t)(1 - s->copy_complete);
		read_slots(st, s, mask_in_use(st->a));
		break;
	}
}

void arbiter_read_later(const struct arb *a, struct arbiter *s, uint64_t delay_ms)
{
	s->io = CYCLE_READ_WAIT;
	s->due_ms = a->now_ms + delay_ms;
}

/* The first retry comes quickly, because a bad read usually just overlapped with a write. */
static void read_again(const struct arb *a, struct arbiter *s, bool first)
{
	arbiter_read_later(a, s, first ? timing_hurry_ms(&a->policy) : a->policy.interval_ms);
}

/* Detect an arbiter that was rolled back, or does not behave like a disk (S5). The signs are a slot
 * with an older block than before, or a `seen` above the highest bal.
 * returns: the affected slot, or SLOT_NONE. */
static uint8_t rolled_back_slot(const struct arb *a, const struct arbiter *s, const struct read *r,
				uint64_t verified)
{
	if (!RULE(a_rollback_is_noticed))
		return SLOT_NONE;
	FOR_EACH_SLOT (i, verified) {
		const struct shown *before = &s->shown[i];
		const struct slot *now = &r->io.slots[i].slot;

		if (!before->read || (now->node_id != before->node_id && now->node_id != 0))
			continue; /* the slot was given to another node */
		if (now->sequence < before->sequence)
			return i;
	}
	return number_compare(&r->scan.seen, &r->scan.bal) > 0 ? a->own_slot : SLOT_NONE;
}

/* A slot may briefly show an older block, because a repeated write has torn the newest one. Its
 * owner repairs that, so a rollback is logged only at the second bad read. No cycle completes while
 * the arbiter shows a rollback.
 * returns: whether the read shows no rollback. */
static bool check_rollback(struct step *st, struct arbiter *s, const struct read *r,
			   uint64_t verified)
{
	uint8_t bad = rolled_back_slot(st->a, s, r, verified);

	if (bad == SLOT_NONE) {
		s->rolled_back_reads = 0;
		return true;
	}
	if (s->rolled_back_reads == 1)
		step_log_arbiter(st, s, LOG_DISK_ROLLED_BACK, bad);
	read_again(st->a, s, s->rolled_back_reads == 0);
	if (s->rolled_back_reads < 2)
		s->rolled_back_reads++;
	return false;
}

void arbiter_log_unverified(struct step *st, struct arbiter *s, const struct event_io *io,
			    uint64_t bad)
{
	if (!s->read_faulty)
		step_log_arbiter(st, s, LOG_SLOT_UNREADABLE, slot_first(bad),
				 io->slots[slot_first(bad)].rc);
	s->read_faulty = true;
	s->shows_corrupt = true;
}

/* A slot that does not verify could hide a newer value, so repeat the read. With several arbiters
 * repeat it only once, because the other arbiters may show that slot.
 * returns: whether to continue without the `bad` slots. */
static bool check_verified(struct step *st, struct arbiter *s, uint64_t bad,
			   const struct event_io *io)
{
	bool first = !s->read_faulty;

	if (bad == 0)
		return true;
	arbiter_log_unverified(st, s, io, bad);
	if (several_arbiters(st->a) && !first)
		return true;
	read_again(st->a, s, first);
	return false;
}

enum membership { BELONGS, FOREIGN, NOT_KNOWN_YET };

/* An arbiter from an earlier set still holds a value that names that set, perhaps with a higher
 * ballot. So trust a set only if it contains more than half of the configured arbiters. */
static enum membership set_membership(const struct arb *a, const struct arbiter_set *set)
{
	uint32_t count = a->policy.arbiter_count, named = 0, unopened = 0;

	for (uint32_t i = 0; i < count; i++) {
		const struct disk_facts *facts = &a->arbiter[i].facts;

		if (facts->slot_count == 0)
			unopened++;
		else if (arbiter_set_has(set, facts->uuid))
			named++;
	}
	if (2 * named > count)
		return BELONGS;
	return 2 * (named + unopened) > count ? NOT_KNOWN_YET : FOREIGN;
}

static enum membership arbiter_membership(const struct arb *a, const struct arbiter *s,
					  const struct arbiter_set *set)
{
	if (!several_arbiters(a))
		return set->count == 0 ? BELONGS : FOREIGN;
	if (set->count != a->policy.arbiter_count || !arbiter_set_has(set, s->facts.uuid))
		return FOREIGN;
	return set == &a->set ? BELONGS : set_membership(a, set);
}

/* The set of arbiters that the highest known value names. */
static const struct arbiter_set *newest_set(const struct arb *a, const struct read *r)
{
	if (r->scan.bal_slot != SLOT_NONE &&
	    (a->set.count == 0 || number_compare(&r->scan.bal, &a->map_bal) > 0))
		return &r->io.slots[r->scan.bal_slot].slot.value.set;
	return &a->set;
}

static bool shows_newest(const struct arb *a, const struct arbiter *s, const struct slot *shown)
{
	return shown->sequence == s->sequence && shown->incarnation == a->incarnation;
}

/* Evaluate the first read after a failed write. If the write landed after all, the cycle continues.
 * Otherwise the write is repeated to the same copy, but only if this read shows that the slot has
 * not been given to another node. */
static void resolve_failed_write(const struct arb *a, struct arbiter *s,
				 const struct slot_read *own)
{
	if (own->rc == RC_OK && shows_newest(a, s, &own->slot)) {
		s->landed = true;
		s->landed_sequence = s->sequence;
		s->copy_complete = own->copy;
		s->purpose = READ_ROUND;
	} else {
		s->purpose = READ_OWNERSHIP;
	}
}

/* The witness has lost this slot's heartbeats in a crash, and has raised the last block that it
 * saved. It may have acknowledged the present block without writing it, so that no other node can
 * see it. Then the cycle does not count, and the block is written again in the next range. */
static void resume_after_raise(const struct arb *a, struct arbiter *s, const struct slot_read *own)
{
	if (!arbiter_is_remote(a, s) || !slot_raised(&own->slot))
		return;
	if (RULE(a_raised_copy_is_kept))
		s->copy_complete = own->copy;
	if (own->slot.incarnation != a->incarnation || own->slot.sequence < s->sequence ||
	    !RULE(a_raised_slot_is_written_again))
		return;
	s->sequence = own->slot.sequence;
	s->landed = false;
	if (RULE(a_raised_block_completes_no_cycle))
		s->purpose = READ_OWNERSHIP;
}

/* Does this node's slot show an outdated block? After a write that never landed, the previous block
 * is not outdated. */
static bool shows_older(const struct arb *a, const struct arbiter *s, const struct slot *shown)
{
	if (!s->landed && RULE(a_failed_write_is_no_rollback))
		return shown->sequence < s->shown[a->own_slot].sequence;
	return !shows_newest(a, s, shown);
}

/* Has another node written this node's slot since this daemon took it over? The map may have given
 * the slot back by now, but the state in memory is older than that block. */
static bool written_by_another(const struct arb *a, const struct arbiter *s,
			       const struct slot *shown)
{
	if (shown->node_id == a->node_id || !RULE(a_slot_that_comes_back_is_lost))
		return false;
	return shown->sequence > s->taken_sequence ||
	       (several_arbiters(a) && shown->order.start >= a->round.own.order.claim);
}

/* Is this the block of a daemon with this node's id that has started later than this one? */
static bool written_by_twin(const struct arb *a, const struct arbiter *s, const struct slot *shown)
{
	bool other_daemon = shown->incarnation != 0 && shown->incarnation != a->incarnation;

	return other_daemon && shown->node_id == a->node_id && shown->sequence > s->taken_sequence;
}

/* A witness lets this daemon in only while no twin runs. So a twin's newer block is from a life
 * that has ended, as after the return to a snapshot with memory. */
static bool is_outdated(const struct arb *a, const struct arbiter *s, const struct slot *shown)
{
	return arbiter_refuses_twins(a, s) && written_by_twin(a, s, shown) &&
	       shown->sequence > s->sequence && RULE(an_outdated_daemon_starts_again);
}

/* An ownership check may be the first read that shows an agreed value, or slots that were added. */
static void learn_from_check(struct arb *a, const struct read *r)
{
	if (majority_needs_all(a) || (several_arbiters(a) && RULE(a_look_learns_the_map)))
		blocks_learn(a, r);
}

/* Both copies of this node's slot are corrupt. The full state is still in memory, so the slot can
 * be written again. */
static enum read_result repair_own_slot(struct step *st, struct arbiter *s, const struct read *r)
{
	struct arb *a = st->a;

	/* Only a newer map shows that the slot is lost. An older one may predate its assignment. */
	if (r->map->node_id[a->own_slot] != a->node_id &&
	    number_compare(&r->scan.bal, &a->round.own.seen) > 0)
		return READ_SLOT_LOST;
	/* If the last read showed an older block of this node, the arbiter may have been rolled
	 * back. Rewriting this slot would hide that without repairing the other slots. */
	if (s->own_older && RULE(a_rollback_is_not_hidden)) {
		read_again(a, s, false);
		return READ_HANDLED;
	}
	step_log_arbiter(st, s, LOG_SLOT_UNREADABLE, a->own_slot, r->io.slots[a->own_slot].rc);
	s->purpose = READ_ROUND;
	s->verified = blocks_verified(a, &r->io, r->used, r->map);
	learn_from_check(a, r);
	round_ownership_checked(a, s, &r->io, a->now_ms + timing_hurry_ms(&a->policy));
	return READ_HANDLED;
}

static void finish_cycle(struct step *st, struct arbiter *s, struct read *r)
{
	struct arb *a = st->a;

	blocks_learn(a, r);
	/* A cycle that hung throughout the outage does not prove that the arbiter is back. Only a
	 * cycle that completes within one lease does. */
	if (s->lost_logged && a->now_ms < s->write_ms + a->policy.hold_ms) {
		step_log_arbiter(st, s, LOG_DISK_BACK,
				 a->now_ms - max_u64(arbiter_last_ms(s), s->rested_ms));
		s->lost_logged = false;
	}
	s->io = CYCLE_IDLE;
	s->cycle_begin_ms = s->write_ms;
	s->cycle_verified = s->verified;
	r->io.mask &= ~(r->used & ~s->verified);
}

/* All checks of a read that need only this arbiter. This node has taken over its slot here. */
static enum read_result check_read(struct step *st, struct arbiter *s, struct read *r)
{
	struct arb *a = st->a;
	const struct slot_read *own = &r->io.slots[a->own_slot];
	uint64_t verified;
	bool checking;

	if (s->purpose == READ_FAILED)
		resolve_failed_write(a, s, own);
	if ((r->used & ~r->io.mask) != 0) {
		read_slots(st, s, r->io.mask | r->used);
		return READ_HANDLED;
	}
	if (own->rc != RC_OK)
		return repair_own_slot(st, s, r);
	s->has_twin = s->has_twin || written_by_twin(a, s, &own->slot);
	if (is_outdated(a, s, &own->slot)) {
		s->outdated = true;
		step_log_arbiter(st, s, LOG_SLOT_FOREIGN, a->own_slot);
		return READ_BAD_ARBITER;
	}
	resume_after_raise(a, s, own);
	s->own_older = shows_older(a, s, &own->slot);
	verified = blocks_verified(a, &r->io, r->used, r->map);
	if (!check_verified(st, s, r->used & ~verified, &r->io))
		return READ_HANDLED;
	checking = s->purpose == READ_OWNERSHIP;
	/* S6: the arbiter must show what this node has just written. */
	if (!checking && !shows_newest(a, s, &own->slot) && RULE(a_rollback_is_noticed)) {
		s->out_why = FAILURE_OLDER_STATE;
		step_log_arbiter(st, s, LOG_OWN_NOT_READ_BACK, s->sequence, own->slot.sequence);
		return READ_BAD_ARBITER;
	}
	if (!check_rollback(st, s, r, verified))
		return READ_HANDLED;
	s->verified = verified;
	if (verified == r->used)
		s->read_faulty = false;
	learn_from_check(a, r);
	s->purpose = READ_ROUND;
	if (r->map->node_id[a->own_slot] != a->node_id || written_by_another(a, s, &own->slot))
		return READ_SLOT_LOST;
	if (checking) {
		round_ownership_checked(a, s, &r->io, a->now_ms);
		return READ_HANDLED;
	}
	finish_cycle(st, s, r);
	return READ_CYCLE_DONE;
}

enum read_result arbiter_read_done(struct step *st, struct arbiter *s, struct read *r)
{
	struct arb *a = st->a;
	const struct arbiter_set *set;
	enum membership membership = BELONGS;

	if (s->io != CYCLE_READING || r->io.token != s->token || r->io.outcome == IO_UNKNOWN)
		return READ_HANDLED;
	if (r->io.outcome == IO_FAILED) {
		if (!s->read_faulty)
			step_log_arbiter(st, s, LOG_READ_FAILED);
		s->read_faulty = true;
		s->shows_corrupt = false;
		read_again(a, s, false);
		return READ_HANDLED;
	}
	if (s->phase == DISK_ADOPTING)
		s->answered_ms = a->now_ms;
	blocks_summarize(a, r);
	set = newest_set(a, r);
	if (r->scan.bal_slot != SLOT_NONE || a->set.count != 0)
		membership = arbiter_membership(a, s, set);
	if (membership == NOT_KNOWN_YET) {
		read_again(a, s, false);
		return READ_HANDLED;
	}
	if (membership == FOREIGN) {
		s->out_why = FAILURE_OTHER_SET;
		step_log_arbiter(st, s, LOG_OTHER_SET, set->count, a->policy.arbiter_count);
		return READ_BAD_ARBITER;
	}
	return s->phase == DISK_ADOPTING ? READ_FOR_ADOPTION : check_read(st, s, r);
}
