/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Evaluation of the slots that were read. With several arbiters, each may show a different block of
 * one slot. The newest block counts, whichever arbiter showed it (protocol.md#arbiters).
 */
#include <string.h>

#include "core/io/io.h"

static void scan_begin(struct read_summary *scan, uint64_t start_ms)
{
	memset(scan, 0, sizeof(*scan));
	scan->mbal_slot = SLOT_NONE;
	scan->bal_slot = SLOT_NONE;
	scan->start_ms = start_ms;
}

static void scan_slot(struct read_summary *scan, const struct slot *s, uint8_t i)
{
	if (ballot_compare(&s->mbal, &scan->mbal) > 0) {
		scan->mbal = s->mbal;
		scan->mbal_slot = i;
	}
	if (number_compare(&s->bal, &scan->bal) > 0) {
		scan->bal = s->bal;
		scan->bal_slot = i;
	}
	if (number_compare(&s->seen, &scan->seen) > 0)
		scan->seen = s->seen;
}

void blocks_summarize(const struct arb *a, struct read *r)
{
	const struct event_io *io = &r->io;

	scan_begin(&r->scan, io->start_ms);
	FOR_EACH_SLOT (i, io->mask) {
		if (io->slots[i].rc == RC_OK)
			scan_slot(&r->scan, &io->slots[i].slot, i);
	}
	if (r->scan.bal_slot != SLOT_NONE &&
	    (!several_arbiters(a) || number_compare(&r->scan.bal, &a->map_bal) > 0))
		r->map = &io->slots[r->scan.bal_slot].slot.value.map;
	else
		r->map = several_arbiters(a) ? &a->map : &a->facts.map;
	r->used = slot_map_used(r->map);
}

void blocks_summarize_round(struct arb *a, const struct event_io *io, uint64_t used)
{
	scan_begin(&a->scan, a->round.read_ms);
	FOR_EACH_SLOT (i, io->mask | used)
		scan_slot(&a->scan, blocks_newest(a, io, i), i);
}

void blocks_learn(struct arb *a, const struct read *r)
{
	const struct read_summary *scan = &r->scan;
	const struct agreed_state *v;

	a->agreed = a->agreed || !number_none(&scan->seen);
	if (scan->bal_slot == SLOT_NONE || number_compare(&scan->bal, &a->map_bal) <= 0)
		return;
	v = &r->io.slots[scan->bal_slot].slot.value;
	a->map_bal = scan->bal;
	a->map = v->map;
	a->set = v->set;
}

const struct agreed_state *blocks_highest_value(const struct arb *a, const struct event_io *io)
{
	return a->scan.bal_slot == SLOT_NONE ? nullptr
					     : &blocks_newest(a, io, a->scan.bal_slot)->value;
}

/* A slot that its owner has never written is blank, or has the last block of its former owner. A
 * slot that disk init assigned to a node is never blank. */
bool blocks_unwritten(const struct arb *a, const struct slot_map *map, const struct slot *s,
		      uint8_t i)
{
	if (s->node_id == map->node_id[i])
		return false;
	if (s->node_id == 0)
		return s->sequence == 0 && a->facts.map.node_id[i] == 0;
	/* While this arbiter was unreachable, the former owner may have been given another slot. */
	if (several_arbiters(a) && s->value.map.node_id[i] == s->node_id &&
	    RULE(an_old_block_of_a_slot_is_read))
		return true;
	return slot_map_find(map, s->node_id) == SLOT_NONE;
}

uint64_t blocks_verified(const struct arb *a, const struct event_io *io, uint64_t used,
			 const struct slot_map *map)
{
	FOR_EACH_SLOT (i, used) {
		const struct slot_read *r = &io->slots[i];

		if (r->rc != RC_OK ||
		    (r->slot.node_id != map->node_id[i] && !blocks_unwritten(a, map, &r->slot, i)))
			used &= ~slot_bit(i);
	}
	return used;
}

const struct slot *blocks_newest(const struct arb *a, const struct event_io *io, uint8_t i)
{
	const struct round *r = &a->round;
	const struct slot *s = &a->peer[i].slot;

	if ((r->newer_mask & slot_bit(i)) != 0 && (!a->peer[i].read || slot_newer(&r->newer[i], s)))
		s = &r->newer[i];
	if ((io->mask & slot_bit(i)) == 0 || io->slots[i].rc != RC_OK)
		return s;
	/* Blocks of two daemon starts may have the same order. Keep the known block in that case.
	 * Otherwise the slot would seem to change whenever a different arbiter completes a
	 * round. */
	return s->order.claim == 0 || slot_newer(&io->slots[i].slot, s) ? &io->slots[i].slot : s;
}

uint64_t blocks_age_ms(const struct arb *a, const struct event_io *io, uint8_t i)
{
	const struct round *r = &a->round;
	/* If an earlier read returned this block, keep that read's time. */
	bool known = (r->newer_mask & slot_bit(i)) != 0 &&
		     slot_same_block(&r->newer[i], blocks_newest(a, io, i));
	uint64_t since_ms = known ? r->newer_since_ms[i] : r->written_since_ms;

	return a->now_ms - since_ms > round_pause_ms(a) ? a->now_ms - since_ms : 0;
}

void blocks_know(const struct arb *a, struct peer *p, uint64_t incarnation, uint64_t number)
{
	struct known_block *k = &p->known;

	if (k->since_ms == 0 || k->incarnation != incarnation || k->number != number)
		*k = (struct known_block){ incarnation, number, max_u64(a->now_ms, 1), 0 };
}

void blocks_remember(struct arb *a, const struct event_io *io, uint64_t used, uint64_t since_ms)
{
	struct round *r = &a->round;

	if (!several_arbiters(a))
		return;
	FOR_EACH_SLOT (i, used) {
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
