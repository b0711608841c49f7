/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: a disk that does not keep what was written. Copies become corrupt, a write lands in the
 * place of another one, and a slot or the whole disk goes back to older content. qarb does not
 * guarantee anything then (safety.md, A2). Daemons that run notice it and stop voting. The
 * exception are slots without a valid copy on one of several arbiters: these must do no harm.
 */
#include <string.h>

#include "base/check.h"
#include "tests/sim/world/world.h"

enum { CORRUPTION_CHANCE = 400 }; /* of 10000 wild and directed schedules */

static struct blob *newer(const struct sim_arbiter *s, uint32_t i)
{
	struct blob *a = s->copy[i][0], *b = s->copy[i][1];

	/* A torn copy does not count. */
	return b->whole && (!a->whole || b->slot.sequence > a->slot.sequence) ? b : a;
}

static void put(struct world *w, struct sim_arbiter *s, uint32_t i, uint32_t c, struct blob *b)
{
	blob_put(w, s->copy[i][c]);
	s->copy[i][c] = b;
}

/* From now on the judges excuse what such a fault may cause. */
static void note_corruption(struct world *w)
{
	w->corruption.any = true;
	w->corruption.at = w->now;
}

/* ---- back to what was there ---- */

static void save(struct world *w, struct sim_arbiter *s)
{
	for (uint32_t i = 0; i < w->nodes; i++)
		for (uint32_t c = 0; c < 2; c++) {
			blob_put(w, s->saved[i][c]);
			s->saved[i][c] = blob_get(s->copy[i][c]);
		}
}

static void put_back(struct world *w, struct sim_arbiter *s, uint64_t slots)
{
	for (uint32_t i = 0; i < w->nodes; i++)
		for (uint32_t c = 0; c < 2 && s->saved[i][c] != nullptr; c++) {
			if ((slots & slot_bit(i)) == 0 || s->saved[i][c] == s->copy[i][c])
				continue;
			w->cover[COVER_BACK]++;
			put(w, s, i, c, blob_get(s->saved[i][c]));
			note_corruption(w);
		}
}

/* ---- copies that do not verify ---- */

static void rot_copy(struct world *w, struct sim_arbiter *s, const struct node *n, uint8_t slot,
		     uint8_t c)
{
	struct blob *old = s->copy[slot][c];
	struct blob *b = blob_damaged(w, n->index, slot, c);

	memcpy(b->bytes, blob_bytes(s, old), SLOTWIRE_SIZE);
	b->bytes[SLOTWIRE_SIZE / 2] ^= 1;
	b->slot = old->slot;
	w->cover[COVER_ROTTEN]++;
	put(w, s, slot, c, b);
}

/* Are all other arbiters intact? */
static bool may_be_damaged(const struct world *w, const struct sim_arbiter *s)
{
	for (uint32_t i = 0; i < w->arbiters; i++)
		if (&w->arbiter[i] != s && !arbiter_intact(&w->arbiter[i]))
			return false;
	return w->arbiters > 2;
}

static void rot(struct world *w, const struct worker *k, enum rot which)
{
	const struct node *n = k->node;
	uint8_t slot = n->place.index;
	struct sim_arbiter *s = &w->arbiter[k->disk];
	uint8_t c = newer(s, slot)->copy;

	TRACE(w, "the %sslot of node %u rots%s%s",
	      which == ROT_NEWER   ? "newer copy of the "
	      : which == ROT_OLDER ? "older copy of the "
				   : "",
	      n->id, w->arbiters > 1 ? " on " : "", arbiter_text(w, k->arbiter, ""));
	if (which != ROT_OLDER)
		rot_copy(w, s, n, slot, c);
	if (which != ROT_NEWER)
		rot_copy(w, s, n, slot, 1 - c);
	if (which != ROT_BOTH || !may_be_damaged(w, s)) {
		note_corruption(w);
		return;
	}
	w->cover[COVER_DAMAGED]++;
	s->damaged = true;
}

void corruption_stray(struct world *w, struct blob *written)
{
	struct sim_arbiter *s = &w->arbiter[written->disk];
	uint32_t i = (uint32_t)rng_below(&w->corruption.rng, w->nodes),
		 c = (uint32_t)rng_below(&w->corruption.rng, 2);
	struct blob *b;

	if (i == written->slot_index)
		c = 1 - written->copy;
	TRACE(w, "write %llu of node %u lands in copy %u of slot %u",
	      (unsigned long long)written->slot.sequence, w->node[written->node].id, c, i);
	b = blob_damaged(w, written->node, (uint8_t)i, (uint8_t)c);
	memcpy(b->bytes, blob_bytes(s, written), SLOTWIRE_SIZE);
	b->slot = written->slot;
	w->cover[COVER_STRAY]++;
	put(w, s, i, c, b);
	note_corruption(w);
}

/* ---- the operations ---- */

static void do_one(struct world *w, enum op op, const struct worker *k, uint32_t param)
{
	struct sim_arbiter *s = &w->arbiter[k->arbiter];
	const char *disk = arbiter_text(w, k->arbiter, "the disk");

	switch (op) {
	case OP_DISK_SAVE:
		TRACE(w, "%s is copied", disk);
		save(w, s);
		if (s->witness != nullptr)
			storage_save(w, s);
		break;
	case OP_DISK_BACK:
		TRACE(w, "%s is as it was copied", disk);
		put_back(w, s, all_nodes(w));
		break;
	case OP_SLOT_BACK:
		TRACE(w, "the slot of node %u is as it was copied", k->node->id);
		put_back(w, s, slots_bit(k->node));
		break;
	case OP_ROT:
		/* At the very first start, a node that was added may have no slot yet. */
		if (slots_bit(k->node) != 0)
			rot(w, k, (enum rot)param);
		break;
	default:
		CHECK(false);
	}
}

void corruption_do(struct world *w, enum op op, const struct node *n, uint32_t param,
		   uint32_t arbiters)
{
	for (uint32_t s = 0; s < w->arbiters; s++)
		if (arbiters == 0 || (arbiters & 1u << s) != 0)
			do_one(w, op, &n->worker[s], param);
}

/* ---- random corruption ---- */

static uint64_t some_us(struct world *w, uint64_t most_ms)
{
	return rng_range(&w->corruption.rng, 1, most_ms) * MS;
}

/* Then a daemon starts that has not seen the content which was lost. */
static void forget(struct world *w, uint64_t at)
{
	uint32_t v = (uint32_t)rng_below(&w->corruption.rng, w->nodes);

	if (rng_chance(&w->corruption.rng, 5000)) {
		fault_later(w, at + some_us(w, 2 * w->takeover_ms), OP_KILL, v, PROC_DECIDER);
		return;
	}
	at += some_us(w, w->takeover_ms);
	fault_later(w, at, OP_KILL_ALL, v, 0);
	fault_later(w, at + some_us(w, w->takeover_ms), OP_START, v, 0);
}

static void corruption_once(struct world *w, uint64_t at)
{
	uint32_t arbiters = trouble_draw(w);
	uint32_t v = (uint32_t)rng_below(&w->corruption.rng, w->nodes);
	uint64_t later = at + some_us(w, 3 * w->takeover_ms);

	switch (rng_below(&w->corruption.rng, 6)) {
	case 0:
		fault_later_on(w, at, OP_ROT, v, ROT_OLDER, arbiters);
		break;
	case 1:
		fault_later_on(w, at, OP_ROT, v, ROT_NEWER, arbiters);
		break;
	case 2:
		fault_later_on(w, at, OP_WRITE_FAULT, v, WF_STRAY, arbiters);
		break;
	case 3:
		fault_later_on(w, at, OP_DISK_SAVE, 0, 0, arbiters);
		fault_later_on(w, later, OP_SLOT_BACK, v, 0, arbiters);
		break;
	case 4:
		fault_later_on(w, at, OP_DISK_SAVE, 0, 0, arbiters);
		fault_later_on(w, later, OP_DISK_BACK, 0, 0, arbiters);
		break;
	default: /* the node is off, so no node rewrites its slot */
		fault_later(w, at, OP_POWER_OFF, v, 0);
		fault_later_on(w, at + some_us(w, 2 * w->takeover_ms), OP_ROT, v, ROT_NEWER,
			       arbiters);
		fault_later(w, later + w->takeover_ms * MS, OP_POWER_ON, v, 0);
		break;
	}
	if (rng_chance(&w->corruption.rng, 5000))
		forget(w, later);
}

void corruption_plan(struct world *w)
{
	uint64_t at = w->now;

	w->corruption.rng.state = w->seed ^ 0x5b01ed;
	/* The judges have no right answer if a slot is reassigned while the disk loses data. */
	if (!class_allows_all(w) || w->change.any || w->witnesses != 0 ||
	    !rng_chance(&w->corruption.rng, CORRUPTION_CHANCE))
		return;
	for (uint64_t i = rng_range(&w->corruption.rng, 1, 3); i > 0; i--) {
		at += rng_below(&w->corruption.rng, w->plan.bound_us);
		corruption_once(w, at);
	}
}

/* ---- what is left of it ---- */

/* Must the operator repair or replace this arbiter? No node can complete a round if one slot has no
 * valid copy, or if a node saw more than there is now. The same leases if a node has published a
 * block that is gone, and has no path to write it again. */
static bool beyond_repair(struct world *w, uint32_t arbiter)
{
	static struct slot_read r;
	struct proposal_id seen = {}, bal = {};
	struct sim_arbiter *s = &w->arbiter[arbiter];
	bool lost = s->blank || s->life > 1;

	for (uint32_t i = 0; i < w->nodes && (w->corruption.any || s->damaged); i++) {
		const struct node *n = &w->node[i];

		if (blob_choose(w, s, s->copy[i], i, &r) != RC_OK)
			lost |= r.rc != RC_OK;
		lost |= n->worker[arbiter].lost &&
			r.slot.sequence < n->record[arbiter].done_sequence;
		if (number_compare(&r.slot.seen, &seen) > 0)
			seen = r.slot.seen;
		if (number_compare(&r.slot.bal, &bal) > 0)
			bal = r.slot.bal;
	}
	lost |= number_compare(&seen, &bal) > 0;
	w->cover[COVER_SPOILED] += lost;
	return lost || (s->witness != nullptr && s->witness->lost);
}

bool corruption_final(struct world *w)
{
	uint32_t lost = 0;

	if (w->renewals.on)
		return renewal_is_blocked(w);
	for (uint32_t s = 0; s < w->arbiters; s++)
		lost += beyond_repair(w, s);
	return 2 * lost >= w->arbiters && lost != 0;
}
