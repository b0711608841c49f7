/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * core: a (re)started daemon takes over its own slot (doc/protocol.md section 5, A restarted
 * daemon). The content of the arbiters binds the daemon: mbal, bal, value, seen and cast are
 * carried over.
 */
#include <string.h>

#include "core/core.h"

/* A predecessor's block may have landed in spite of an error, and its repetition may then have torn
 * it. The next sequence must exceed those of all such blocks, even if several predecessors began
 * from the same block. So the time is added as well, because it grows faster than any sequence. */
static const uint64_t SEQUENCE_SKIP = UINT64_C(1) << 20;
/* More than one start adds to a sequence. So this, times the number of a start, is above all
 * sequences of earlier starts. */
static const uint64_t SEQUENCE_HEALED = UINT64_C(1) << 40;

static void refuse(struct step *st, struct arbiter *s, enum note_id id)
{
	step_log_arbiter(st, s, id, st->a->own_slot);
	node_drop_arbiter(st->a, s);
}

/* in: block, the newest of the own slot; best, the highest value; NULL: there is none. */
static void adopt_block(struct step *st, const struct arbiter *s, const struct slot *block,
			const struct agreed_state *best)
{
	struct arb *a = st->a;
	struct slot *own = &a->round.own;

	cold_adopt(a, block);
	*own = *block;
	if (own->node_id != a->node_id) {
		/* This slot was given to this node. Its last block still binds us, but the casts in
		 * it are not ours. */
		own->node_id = a->node_id;
		own->host_life = 0;
		own->cast = CAST_NONE;
		own->seen = a->scan.bal;
		if (several_arbiters(a)) {
			own->bal = a->scan.bal;
			own->value = *best;
		}
	}
	own->incarnation = a->incarnation;
	own->beats = 0;
	own->beat_ms_max = 0;
	own->state = a->leaving ? SLOT_LEAVING : SLOT_STARTING;
	memset(&own->leading, 0, sizeof(own->leading));
	/* Another host life: the corosync that counted the vote is gone, because a host
	 * runs only one. */
	if (own->host_life != 0 && own->host_life != a->host_life)
		own->cast = CAST_NONE;
	times_adopt(a);
	(void)node_update_block(a);
	own->reads = READS_AHEAD | READS_CUT_OFF;
	if (several_arbiters(a))
		own->order.claim = a->round.claim_seen + 1;
	/* Poison stays until its victim's incarnation changes, even if the sender restarts. */
	if (!RULE(a_restart_keeps_poison))
		without_old_poison(own);
	own->view = a->view;
	vote_adopt(st, s);
	own->host_life = a->host_life;
	a->round.written = *own;
	a->round.ready = true;
	a->round.ready_ms = a->now_ms;
	a->round.due_ms = a->now_ms;
	round_fast_until(a, a->now_ms + a->policy.settle_ms);
}

/* From now on this arbiter takes part.  in: s->sequence, that of the newest block there. */
static void join_rounds(struct step *st, struct arbiter *s)
{
	s->taken_sequence = s->sequence + SEQUENCE_SKIP;
	s->sequence = s->taken_sequence + st->a->now_ms;
	s->phase = DISK_BEATING;
	s->io = CYCLE_IDLE;
	s->due_ms = 0;
	s->ready_ms = st->a->now_ms;
	step_log_arbiter(st, s, NOTE_DISK_READY, st->a->own_slot);
}

/* If a new block of this node appears, another daemon runs under the same node id. A new block of
 * the slot's former owner only begins the watch anew.
 * in: newest, of the own slot on any arbiter.
 * returns: whether to go on watching. */
static bool watch_own_slot(struct step *st, struct arbiter *s, const struct event_io *io,
			   const struct slot *newest)
{
	struct arb *a = st->a;
	const struct slot *shown = &io->slots[a->own_slot].slot;
	bool same = shown->incarnation == s->watched_incarnation &&
		    shown->sequence == s->watched_sequence;

	if (s->watched_since_ms == 0 ||
	    (!same && shown->node_id != a->node_id && RULE(a_former_owner_is_waited_for))) {
		s->watched_since_ms = max_u64(a->now_ms, 1);
		s->watched_ms = 0;
		s->watched_incarnation = shown->incarnation;
		s->watched_sequence = shown->sequence;
		same = true;
	}
	if (!same) {
		refuse(st, s, NOTE_SLOT_FOREIGN);
		return true;
	}
	if (!RULE(an_earlier_life_is_taken_over) && without_adoption(a, newest))
		return true;
	if (newest->state == SLOT_NEVER || newest->host_life == a->host_life ||
	    (newest->state == SLOT_LEAVING && newest->cast == CAST_NONE))
		return false;
	return round_read_date_ms(a, io->start_ms) <
	       s->watched_since_ms + timing_takeover_ms(&newest->timings);
}

/* Does the newest accepted map give the slot to another node, and is it newer than `own`? Only a
 * slot that still holds that value can show this. */
static bool was_given_away(const struct arb *a, const struct event_io *io, const struct slot *own)
{
	uint64_t used = slot_map_used(&a->map);

	for (uint8_t i = slot_first(used); i < NODES_MAX; i = slot_next(used, i)) {
		const struct slot *s = blocks_newest(a, io, i);

		if (number_compare(&s->bal, &own->seen) > 0 &&
		    number_compare(&s->bal, &a->scan.seen) == 0 &&
		    s->value.map.node_id[a->own_slot] != a->node_id)
			return RULE(a_slot_is_given_back_by_agreement);
	}
	return false;
}

/* A slot that this node has never written, or that it gets back, belongs to it once the map that
 * says so is agreed on. */
static bool await_own_slot(struct arb *a, const struct event_io *io, const struct slot *newest)
{
	uint64_t used = slot_map_used(&a->map);
	struct agreed_state agreed;

	if (!blocks_unwritten(a, &a->map, newest, a->own_slot) && !was_given_away(a, io, newest))
		return false;
	return blocks_verified(a, io, used, &a->map) != used || !register_confirm(a, io, &agreed) ||
	       slot_map_find(&agreed.map, a->node_id) != a->own_slot;
}

/* out: owned_ms, the oldest of these reads.
 * returns: the arbiters, by bit, whose own slot was read recently and need no more watching. */
static uint32_t ready_arbiters(const struct arb *a, uint64_t *owned_ms)
{
	uint32_t set = 0;

	*owned_ms = a->now_ms;

	for (uint32_t i = 0; i < a->policy.arbiter_count; i++) {
		const struct arbiter *s = &a->arbiter[i];

		if (s->phase != DISK_ADOPTING || s->watched_ms == 0 || !arbiter_in_set(a, s) ||
		    a->now_ms - s->watched_ms > 2 * (uint64_t)a->policy.interval_ms)
			continue;
		set |= 1U << i;
		*owned_ms = min_u64(*owned_ms, s->owned_ms);
	}
	return set;
}

/* A slot that is corrupt, or that was not read, may hide a newer map. An arbiter that is not ready
 * still counts for the slots that it has shown.
 * in: ready, the arbiters by bit.  in/out: owned_ms, the oldest of the reads that count. */
static bool map_is_known(const struct arb *a, uint32_t ready, uint64_t *owned_ms)
{
	uint64_t used = slot_map_used(&a->map);
	uint32_t read = ready;

	if (!several_arbiters(a) || majority_verified(a, ready, used) ||
	    !RULE(a_start_verifies_all_slots))
		return true;
	for (uint32_t i = 0; i < a->policy.arbiter_count; i++) {
		const struct arbiter *s = &a->arbiter[i];

		if (s->phase != DISK_ADOPTING || s->verified == 0 || !arbiter_in_set(a, s))
			continue;
		read |= 1U << i;
		*owned_ms = min_u64(*owned_ms, s->owned_ms);
	}
	return majority_verified(a, read, used);
}

/* Take over the own slot when enough arbiters were read, because a single one may have missed its
 * newest block. */
static void adopt_if_enough(struct step *st, struct arbiter *s, const struct event_io *io,
			    const struct slot *newest)
{
	struct arb *a = st->a;
	uint64_t owned_ms;
	uint32_t ready = ready_arbiters(a, &owned_ms);

	if ((!is_majority(a, ready) || !map_is_known(a, ready, &owned_ms)) &&
	    RULE(most_arbiters_show_the_own_slot)) {
		arbiter_read_later(a, s, a->policy.interval_ms);
		return;
	}
	adopt_block(st, s, newest, blocks_highest_value(a, io));
	a->round.owned_ms = owned_ms;
	for (uint32_t i = 0; i < a->policy.arbiter_count; i++) {
		/* An arbiter that is being read joins when that read has ended. */
		if ((ready & 1U << i) != 0 &&
		    (&a->arbiter[i] == s || a->arbiter[i].io != CYCLE_READING))
			join_rounds(st, &a->arbiter[i]);
	}
	arbiter_hurry_adoption(a); /* the first round may need the others */
}

/* Both copies of the own slot are corrupt on this arbiter, but other arbiters have its content.
 * Once the content is known it is written here again, with a sequence above any that this arbiter
 * may have shown. */
static void repair_own_slot(struct step *st, struct arbiter *s, const struct event_io *io)
{
	struct arb *a = st->a;

	arbiter_log_unverified(st, s, io, slot_bit(a->own_slot));
	if (!a->round.ready) {
		blocks_remember(a, io, s->verified, a->now_ms);
		arbiter_read_later(a, s, a->policy.interval_ms);
		return;
	}
	s->sequence = a->round.own.order.claim * SEQUENCE_HEALED;
	s->copy_complete = 0;
	join_rounds(st, s);
}

/* The own slot by this map. An arbiter that was away may have shown an older map before. What was
 * read of another slot says nothing about this one. */
static void find_own_slot(struct arb *a, const struct slot_map *map)
{
	uint8_t before = a->own_slot;

	a->map = *map;
	a->own_slot = slot_map_find(map, a->node_id);
	if (a->own_slot == before || !RULE(another_slot_is_read_anew))
		return;
	for (uint32_t i = 0; i < a->policy.arbiter_count; i++)
		a->arbiter[i].watched_since_ms = a->arbiter[i].watched_ms = 0;
}

/* s is the first to show which arbiters belong together. What was read before may come from an
 * arbiter that does not belong to them. */
static void forget_earlier_reads(struct arb *a, const struct arbiter *s)
{
	a->facts = s->facts;
	a->round.newer_mask = 0;
	for (uint32_t i = 0; i < a->policy.arbiter_count; i++)
		a->arbiter[i].watched_ms = a->arbiter[i].verified = 0;
}

/* With several arbiters the newest map counts, even if it has no slot for this node. If it has more
 * slots, the other arbiters must show these as well. */
static void learn_map(struct arb *a, const struct arbiter *s, const struct read *read)
{
	uint64_t before = slot_map_used(&a->map);
	bool first = a->set.count == 0;

	if (!several_arbiters(a) || read->scan.bal_slot == SLOT_NONE)
		return;
	if (first)
		forget_earlier_reads(a, s);
	blocks_learn(a, read);
	if (first || slot_map_used(&a->map) != before)
		arbiter_hurry_adoption(a);
}

void adopt_read(struct step *st, struct arbiter *s, const struct read *read)
{
	struct arb *a = st->a;
	const struct event_io *io = &read->io;
	uint64_t used = read->used;
	uint64_t before = s->verified;
	const struct slot_read *r;
	const struct slot *newest;

	if (!a->round.ready) {
		learn_map(a, s, read);
		find_own_slot(a, read->map);
	}
	if (a->own_slot == SLOT_NONE) {
		if (!s->read_faulty)
			step_log_arbiter(st, s, NOTE_NO_SLOT, a->node_id);
		s->read_faulty = true;
		arbiter_read_later(a, s, a->policy.interval_ms);
		return;
	}
	r = &io->slots[a->own_slot];
	/* An arbiter that joins later needs only the own slot. Its reads go by the map of this
	 * node, which may stay older than that of the arbiter until it has joined. */
	if ((io->mask & slot_bit(a->own_slot)) == 0 ||
	    (!a->round.ready && (used & ~io->mask) != 0)) {
		arbiter_read_later(a, s, 0);
		return;
	}
	s->verified = blocks_verified(a, io, used & io->mask, read->map);
	s->owned_ms = round_read_date_ms(a, io->start_ms);
	if (r->rc != RC_OK && several_arbiters(a)) {
		/* The arbiters that are ready may have waited for these slots. */
		if (s->verified != before)
			arbiter_hurry_adoption(a);
		repair_own_slot(st, s, io);
		return;
	}
	if (r->rc != RC_OK || (r->slot.node_id != a->node_id &&
			       !blocks_unwritten(a, &a->map, &r->slot, a->own_slot))) {
		refuse(st, s, NOTE_SLOT_LOST);
		return;
	}
	s->sequence = r->slot.sequence;
	s->copy_complete = r->copy;
	/* The slot's former owner may have written on while this read hung. */
	if (a->round.ready && r->slot.node_id != a->node_id && io->start_ms < a->round.ready_ms &&
	    RULE(a_former_owner_is_read_again)) {
		arbiter_read_later(a, s, 0);
		return;
	}
	if (a->round.ready) {
		/* The state is already known: this arbiter joins later than the others. */
		s->read_faulty = false;
		join_rounds(st, s);
		return;
	}
	blocks_learn(a, read);
	blocks_summarize_round(a, io, used);
	a->round.claim_seen = max_u64(a->round.claim_seen, r->slot.order.claim);
	newest = blocks_newest(a, io, a->own_slot);
	if (await_own_slot(a, io, newest)) {
		blocks_remember(a, io, used, a->now_ms);
		arbiter_read_later(a, s, a->policy.interval_ms);
		return;
	}
	/* Without the host life nobody knows whether the casts in the slot are still counted:
	 * write nothing. */
	if (a->host_life == 0 || watch_own_slot(st, s, io, newest)) {
		blocks_remember(a, io, used, a->now_ms);
		if (s->phase == DISK_ADOPTING)
			arbiter_read_later(a, s, a->policy.interval_ms);
		return;
	}
	if (several_arbiters(a) && (used & ~s->verified) != 0)
		arbiter_log_unverified(st, s, io, used & ~s->verified);
	else
		s->read_faulty = false;
	s->watched_ms = max_u64(a->now_ms, 1);
	adopt_if_enough(st, s, io, newest);
	blocks_remember(a, io, used, a->now_ms);
}
