/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * core: one arbiter, as the place that keeps blocks (doc/protocol.md sections 1 and 2, S5).  A
 * visit writes the block of the present round, waits for its completion, and then reads all slots
 * in use.
 */
#include <string.h>

#include "core/core.h"

uint64_t arbiter_last_ms(const struct arbiter *s)
{
	return s->cycle_begin_ms != 0 || !RULE(contact_counts_from_the_start) ? s->cycle_begin_ms
									      : s->ready_ms;
}

bool arbiter_lost(const struct arb *a, const struct arbiter *s)
{
	uint64_t since_ms = max_u64(arbiter_last_ms(s), max_u64(s->answered_ms, a->start_ms));

	return !(a->round.open && (a->round.finished & arbiter_bit(a, s)) != 0) &&
	       a->now_ms >= since_ms + a->policy.hold_ms;
}

bool arbiter_sound(const struct arbiter *s)
{
	return s->phase == DISK_BEATING && !s->own_older && !s->read_faulty &&
	       s->rolled_back_reads == 0;
}

bool arbiter_in_set(const struct arb *a, const struct arbiter *s)
{
	return a->set.count == 0 || arbiter_set_has(&a->set, s->facts.uuid);
}

static uint64_t mask_in_use(const struct arb *a)
{
	uint64_t mask = slot_map_used(&a->map);

	if (a->own_slot != SLOT_NONE)
		mask |= slot_bit(a->own_slot);
	return mask;
}

void arbiter_write(struct step *st, struct arbiter *s)
{
	struct arb *a = st->a;
	struct action *action = step_action(st, s, ACTION_WRITE_SLOT);
	uint8_t copy = (uint8_t)(1 - s->copy_complete); /* never the newest known-complete one */

	if (!RULE(a_complete_copy_is_kept))
		copy = s->copy_complete;
	s->sequence++;
	s->landed = false;
	s->round = a->round.number;
	s->io = CYCLE_WRITING;
	s->purpose = READ_ROUND;
	s->write_ms = a->now_ms;
	s->token = ++a->token_last;
	action->token = s->token;
	action->u.write.copy = copy;
	action->u.write.slot_index = a->own_slot;
	st->out->block[action->arbiter_index] = a->round.written;
	st->out->block[action->arbiter_index].sequence = s->sequence;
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

void arbiter_open(struct step *st, struct arbiter *s, const struct disk_facts *facts)
{
	struct arb *a = st->a;

	if (s->phase != DISK_CLOSED)
		return;
	s->facts = *facts;
	if (!a->round.ready && a->set.count == 0) {
		a->facts = *facts;
		a->map = facts->map;
		/* Other arbiters may wait for this header (judge_set). */
		arbiter_hurry_adoption(a);
	}
	s->phase = DISK_ADOPTING;
	s->io = CYCLE_READ_WAIT;
	s->due_ms = a->now_ms;
	step_log_arbiter(st, s, NOTE_DISK_OPENED);
}

void arbiter_out(struct arb *a, struct arbiter *s)
{
	s->phase = DISK_OUT;
	s->landed = false;
	s->purpose = READ_ROUND;
	round_again(a, s, 0);
	if (round_usable(a))
		return;
	register_resign(a);
	cast_stop(a);
}

void arbiter_run(struct step *st, struct arbiter *s)
{
	if ((s->phase != DISK_ADOPTING && s->phase != DISK_BEATING) || st->a->now_ms < s->due_ms)
		return;
	if (s->io == CYCLE_LATE) {
		/* The failed write cannot land any more. Find out whether it did: other nodes may
		 * have seen the block already, and repeating it could tear it. */
		s->purpose = READ_FAILED;
		read_slots(st, s, mask_in_use(st->a));
	} else if (s->io == CYCLE_READ_WAIT) {
		read_slots(st, s, mask_in_use(st->a));
	}
}

void arbiter_write_done(struct step *st, struct arbiter *s, const struct event_io *io)
{
	if (s->io != CYCLE_WRITING || io->token != s->token)
		return;
	switch (io->outcome) {
	case IO_UNKNOWN:
		/* The write has neither completed nor failed: write nothing more while it is
		 * outstanding (S5). */
		step_log_arbiter(st, s, NOTE_WRITE_UNKNOWN, st->a->now_ms - s->write_ms);
		break;
	case IO_FAILED:
		/* The write may still land within the transport's time limit. Read the
		 * arbiter after that. */
		step_log_arbiter(st, s, NOTE_WRITE_FAILED);
		s->io = CYCLE_LATE;
		s->due_ms = st->a->now_ms + st->a->policy.late_ms;
		break;
	case IO_DONE:
		s->landed = true;
		s->copy_complete = (uint8_t)(1 - s->copy_complete);
		read_slots(st, s, mask_in_use(st->a));
		break;
	}
}

/* The first repetition comes soon, because most causes are writes in progress. */
static void read_again(const struct arb *a, struct arbiter *s, bool first)
{
	s->io = CYCLE_READ_WAIT;
	s->due_ms = a->now_ms + (first ? timing_hurry_ms(&a->policy) : a->policy.interval_ms);
}

/* S5: was the disk rolled back, or does it not behave as assumed? Then a slot shows an older block
 * than this arbiter already showed, or a `seen` is above the highest bal. */
static uint8_t rolled_back_slot(const struct arb *a, const struct arbiter *s,
				const struct event_io *io, uint64_t used,
				const struct read_summary *scan)
{
	for (uint8_t i = slot_first(used); i < NODES_MAX; i = slot_next(used, i)) {
		const struct shown *before = &s->shown[i];
		const struct slot *now = &io->slots[i].slot;

		if (!before->read || (now->node_id != before->node_id && now->node_id != 0))
			continue; /* the slot was given to another node */
		if (now->sequence < before->sequence && RULE(a_rollback_is_noticed))
			return i;
	}
	if (number_compare(&scan->seen, &scan->bal) > 0 && RULE(a_rollback_is_noticed))
		return a->own_slot;
	return SLOT_NONE;
}

uint64_t blocks_verified(const struct arb *a, const struct event_io *io, uint64_t used,
			 const struct slot_map *map)
{
	for (uint8_t i = slot_first(used); i < NODES_MAX; i = slot_next(used, i)) {
		const struct slot_read *r = &io->slots[i];

		if (r->rc != RC_OK ||
		    (r->slot.node_id != map->node_id[i] && !blocks_unwritten(a, map, &r->slot, i)))
			used &= ~slot_bit(i);
	}
	return used;
}

void arbiter_log_unverified(struct step *st, struct arbiter *s, const struct event_io *io,
			    uint64_t bad)
{
	if (!s->read_faulty)
		step_log_arbiter(st, s, NOTE_SLOT_UNREADABLE, slot_first(bad),
				 io->slots[slot_first(bad)].rc);
	s->read_faulty = true;
}

/* A slot that cannot be verified could hide a newer value: repeat the read. With several arbiters
 * the others may show that slot.
 * returns: whether to go on without these slots. */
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

const struct slot_map *blocks_map(const struct arb *a, const struct event_io *io,
				  const struct read_summary *scan)
{
	if (scan->bal_slot != SLOT_NONE &&
	    (!several_arbiters(a) || number_compare(&scan->bal, &a->map_bal) > 0))
		return &io->slots[scan->bal_slot].slot.value.map;
	return several_arbiters(a) ? &a->map : &a->facts.map;
}

enum membership { BELONGS, FOREIGN, NOT_KNOWN_YET };

/* An arbiter that is left from an earlier set has a value that names it, perhaps with a higher
 * ballot. So believe a set only if the headers of more than half of the own arbiters are in it. */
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

/* Does this arbiter belong to the set that the highest value names? If not, it is taken out of use.
 * If that is not known yet, it is read again later. */
static bool check_membership(struct step *st, struct arbiter *s, const struct event_io *io,
			     const struct read_summary *scan)
{
	struct arb *a = st->a;
	const struct arbiter_set *set = &a->set;
	enum membership verdict;

	if (scan->bal_slot != SLOT_NONE &&
	    (set->count == 0 || number_compare(&scan->bal, &a->map_bal) > 0))
		set = &io->slots[scan->bal_slot].slot.value.set;
	else if (set->count == 0)
		return true;
	verdict = arbiter_membership(a, s, set);
	if (verdict == NOT_KNOWN_YET) {
		read_again(a, s, false);
	} else if (verdict == FOREIGN) {
		step_log_arbiter(st, s, NOTE_OTHER_SET, set->count, a->policy.arbiter_count);
		arbiter_out(a, s);
	}
	return verdict == BELONGS;
}

static bool shows_newest(const struct arb *a, const struct arbiter *s, const struct slot *shown)
{
	return shown->sequence == s->sequence && shown->incarnation == a->incarnation;
}

/* The first read after a failed write. If the write landed after all, the visit goes on. If not,
 * the write is repeated to the same copy, but only when this read has shown that the slot is still
 * ours. The slot may have been given to another node in the meantime. */
static void resolve_failed_write(const struct arb *a, struct arbiter *s,
				 const struct slot_read *own)
{
	if (own->rc == RC_OK && shows_newest(a, s, &own->slot)) {
		s->landed = true;
		s->copy_complete = own->copy;
		s->purpose = READ_ROUND;
	} else {
		s->purpose = READ_OWNERSHIP;
	}
}

/* Does the own slot show less than it should? A look may follow a write that never landed. */
static bool shows_older(const struct arb *a, const struct arbiter *s, const struct slot *shown)
{
	if (!s->landed && RULE(a_failed_write_is_no_rollback))
		return shown->sequence < s->shown[a->own_slot].sequence;
	return !shows_newest(a, s, shown);
}

/* S6: does the arbiter show what this node wrote? */
static bool check_read_back(struct step *st, struct arbiter *s, const struct slot *shown)
{
	if (s->purpose == READ_OWNERSHIP || !RULE(a_rollback_is_noticed) ||
	    shows_newest(st->a, s, shown))
		return true;
	step_log_arbiter(st, s, NOTE_OWN_NOT_READ_BACK, s->sequence, shown->sequence);
	arbiter_out(st->a, s);
	return false;
}

/* The own slot was given to another node: do not write one more block. */
static void lose_slot(struct step *st, const struct arbiter *s)
{
	step_log_arbiter(st, s, NOTE_NO_SLOT, st->a->node_id);
	round_out(st->a);
}

/* Has another node written the own slot since this daemon took it over? The map may have given the
 * slot back by now, but the state in memory is older than that block. */
static bool written_by_another(const struct arb *a, const struct arbiter *s,
			       const struct slot *shown)
{
	if (shown->node_id == a->node_id || !RULE(a_slot_that_comes_back_is_lost))
		return false;
	return shown->sequence > s->taken_sequence ||
	       (several_arbiters(a) && shown->order.start >= a->round.own.order.claim);
}

/* returns: whether this read belongs to a round, and not to a look before one. */
static bool check_ownership(struct step *st, struct arbiter *s, const struct event_io *io,
			    const struct slot_map *map)
{
	struct arb *a = st->a;
	const struct slot *shown = &io->slots[a->own_slot].slot;
	bool look = s->purpose == READ_OWNERSHIP;

	s->purpose = READ_ROUND;
	if (map->node_id[a->own_slot] != a->node_id || written_by_another(a, s, shown)) {
		lose_slot(st, s);
		return false;
	}
	if (!look)
		return true;
	round_ownership_checked(a, s, io, a->now_ms);
	return false;
}

/* A look may be the first read that shows an agreed value, or slots that were added. */
static void learn_from_check(struct arb *a, const struct event_io *io,
			     const struct read_summary *scan)
{
	if (majority_needs_all(a) || (several_arbiters(a) && RULE(a_look_learns_the_map)))
		blocks_learn(a, io, scan);
}

/* Both copies of the own slot are corrupt. The full state is still in memory, so the slot can be
 * written again. */
static void repair_own_slot(struct step *st, struct arbiter *s, const struct event_io *io,
			    const struct read_summary *scan, const struct slot_map *map)
{
	struct arb *a = st->a;

	/* An older map proves nothing: it may be from the time before this node got the slot. */
	if (map->node_id[a->own_slot] != a->node_id &&
	    number_compare(&scan->bal, &a->round.own.seen) > 0) {
		lose_slot(st, s);
		return;
	}
	/* If the last read showed an older own block, the disk may have been rolled back. Rewriting
	 * our own slot would hide that without repairing the others. */
	if (s->own_older && RULE(a_rollback_is_not_hidden)) {
		read_again(a, s, false);
		return;
	}
	step_log_arbiter(st, s, NOTE_SLOT_UNREADABLE, a->own_slot, io->slots[a->own_slot].rc);
	s->purpose = READ_ROUND;
	s->verified = blocks_verified(a, io, slot_map_used(map), map);
	learn_from_check(a, io, scan);
	round_ownership_checked(a, s, io, a->now_ms + timing_hurry_ms(&a->policy));
}

/* This read has passed all checks that concern one arbiter alone. */
static void visited(struct step *st, struct arbiter *s, const struct event_io *io, uint64_t used,
		    const struct read_summary *scan)
{
	struct event_io good = *io;

	blocks_learn(st->a, io, scan);
	/* The visit that ends a pause began before the pause. Only the next visit shows that the
	 * pause is over. */
	if (s->lost_logged && st->a->now_ms < s->write_ms + st->a->policy.hold_ms) {
		step_log_arbiter(st, s, NOTE_DISK_BACK, st->a->now_ms - arbiter_last_ms(s));
		s->lost_logged = false;
	}
	s->io = CYCLE_IDLE;
	s->cycle_begin_ms = s->write_ms;
	s->cycle_verified = s->verified;
	hello_check_read(st, s, io, used);
	good.mask &= ~(used & ~s->verified);
	round_cycle_done(st, s, &good, used);
	hello_send(st, s);
}

void arbiter_read_done(struct step *st, struct arbiter *s, const struct event_io *io)
{
	struct arb *a = st->a;
	const struct slot_read *own;
	const struct slot_map *map;
	struct read_summary scan;
	uint64_t used, shown;
	uint8_t bad;

	if (s->io != CYCLE_READING || io->token != s->token)
		return;
	if (io->outcome == IO_UNKNOWN)
		return; /* a slow read delays nothing but itself */
	if (io->outcome == IO_FAILED) {
		if (!s->read_faulty)
			step_log_arbiter(st, s, NOTE_READ_FAILED);
		s->read_faulty = true;
		s->io = CYCLE_READ_WAIT;
		s->due_ms = a->now_ms + a->policy.interval_ms;
		return;
	}
	if (s->phase == DISK_ADOPTING)
		s->answered_ms = a->now_ms;
	blocks_summarize(io, io->mask, &scan);
	if (!check_membership(st, s, io, &scan))
		return;
	if (s->phase == DISK_ADOPTING) {
		adopt_read(st, s, io, &scan);
		return;
	}
	if (s->purpose == READ_FAILED)
		resolve_failed_write(a, s, &io->slots[a->own_slot]);
	map = blocks_map(a, io, &scan);
	used = slot_map_used(map);
	if ((used & ~io->mask) != 0) {
		read_slots(st, s, io->mask | used);
		return;
	}
	own = &io->slots[a->own_slot];
	if (own->rc != RC_OK) {
		repair_own_slot(st, s, io, &scan, map);
		return;
	}
	s->own_older = shows_older(a, s, &own->slot);
	shown = blocks_verified(a, io, used, map);
	if (!check_verified(st, s, used & ~shown, io))
		return;
	if (!check_read_back(st, s, &own->slot))
		return;
	bad = rolled_back_slot(a, s, io, shown, &scan);
	if (bad != SLOT_NONE) {
		/* A block may have landed in spite of its error, and its repetition may have torn
		 * it. Its writer repairs that, so read again first. A disk that was really rolled
		 * back never completes a visit. */
		if (s->rolled_back_reads == 1)
			step_log_arbiter(st, s, NOTE_DISK_ROLLED_BACK, bad);
		read_again(a, s, s->rolled_back_reads == 0);
		if (s->rolled_back_reads < 2)
			s->rolled_back_reads++;
		return;
	}
	s->rolled_back_reads = 0;
	s->verified = shown;
	if (shown == used)
		s->read_faulty = false;
	learn_from_check(a, io, &scan);
	if (check_ownership(st, s, io, map))
		visited(st, s, io, used, &scan);
}
