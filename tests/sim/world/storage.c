/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: the storage of a witness, which rests while only heartbeats arrive. The arbiter's copies are
 * the witness's memory. Its own code, witness/storage/rest.c, gives the times and raises a lost
 * slot.
 */
#include <string.h>

#include "base/check.h"
#include "base/mutant.h"
#include "tests/sim/world/world.h"
#include "witness/storage/write_check.h"

enum { SETTLE_CHANCE = 7500 }; /* of 10000; otherwise settling has failed, or is late */

static void set(struct world *w, struct blob **place, struct blob *b)
{
	blob_put(w, *place);
	*place = b;
}

static struct blob *newest(struct blob *const copy[2])
{
	bool second = copy[1]->whole &&
		      (!copy[0]->whole || copy[1]->slot.sequence > copy[0]->slot.sequence);

	return copy[second];
}

static struct rest_times times_of(const struct sim_arbiter *s, uint32_t i)
{
	struct rest_times times;

	rest_times(blob_pair(s, s->copy[i]), s->uuid, i, &times);
	return times;
}

static void make_exact(struct world *w, struct resting *r)
{
	for (uint32_t c = 0; c < 2; c++)
		set(w, &r->durable[c], nullptr);
	r->state = SAVED_EXACT;
}

/* Nobody can tell that a slot was settled before its next write, or a crash. So it happens then. */
static void settle_if_silent(struct world *w, const struct sim_arbiter *s, uint32_t i)
{
	struct resting *r = &s->witness->rest[i];

	if (r->state != SAVED_RESTING || w->now < r->written_at + r->settle_ms * MS ||
	    (!w->story && !rng_chance(&w->rng, SETTLE_CHANCE)))
		return;
	w->cover[COVER_SETTLED]++;
	make_exact(w, r);
}

void storage_write(struct world *w, struct sim_arbiter *s, struct blob *b, bool heartbeat)
{
	struct resting *r = &s->witness->rest[b->slot_index];
	struct blob **place = &s->copy[b->slot_index][b->copy];
	struct rest_times times;

	settle_if_silent(w, s, b->slot_index);
	r->written_at = w->now;
	if (*place == newest(s->copy[b->slot_index]) && slot_raised(&(*place)->slot))
		TRACE(w, "node %u overwrites its raised block", b->slot.node_id);
	if (heartbeat && r->state != SAVED_EXACT) {
		w->cover[COVER_IN_MEMORY]++;
		if (r->durable[b->copy] == nullptr)
			r->durable[b->copy] = blob_get(*place);
		set(w, place, blob_get(b));
		r->state = SAVED_RESTING;
		return;
	}
	set(w, &r->durable[b->copy], nullptr);
	set(w, place, blob_get(b));
	times = times_of(s, b->slot_index);
	r->settle_ms = times.settle_ms;
	r->state = times.may_rest ? SAVED_RESTING : SAVED_EXACT;
}

/* A2: a crash may only cost heartbeats. */
static void lose_heartbeats(struct world *w, struct sim_arbiter *s, uint32_t i)
{
	struct resting *r = &s->witness->rest[i];
	struct blob *last = blob_get(newest(s->copy[i]));

	for (uint32_t c = 0; c < 2; c++)
		if (r->durable[c] != nullptr)
			set(w, &s->copy[i][c], blob_get(r->durable[c]));
	if (newest(s->copy[i])->changes != last->changes)
		fail(w, "A2: the witness has lost a change of node %u", last->slot.node_id);
	blob_put(w, last);
}

void storage_stop(struct world *w, struct sim_arbiter *s, bool clean)
{
	for (uint32_t i = 0; i < w->nodes; i++) {
		struct resting *r = &s->witness->rest[i];

		settle_if_silent(w, s, i);
		if (clean && r->state == SAVED_RESTING)
			make_exact(w, r);
		lose_heartbeats(w, s, i);
		if (r->state == SAVED_EXACT) {
			make_exact(w, r);
			continue;
		}
		make_exact(w, r);
		r->state = SAVED_LOST;
		r->wait_ms = times_of(s, i).wait_ms;
	}
}

static void raise_slot(struct world *w, struct sim_arbiter *s, uint32_t i)
{
	static uint8_t pair[2 * SLOTWIRE_SIZE];
	const struct blob *old = newest(s->copy[i]);
	struct blob *b = blob_new(w);

	memcpy(pair, blob_pair(s, s->copy[i]), sizeof(pair));
	rest_raise(pair, s->uuid, i);
	*b = *old;
	b->refs = 1;
	memcpy(b->bytes, pair + (size_t)b->copy * SLOTWIRE_SIZE, SLOTWIRE_SIZE);
	CHECK(slotwire_decode(b->bytes, s->uuid, i, b->copy, &b->slot) == RC_OK);
	TRACE(w, "%s raises the slot of node %u",
	      arbiter_text(w, (uint32_t)(s - w->arbiter), "the witness"), b->slot.node_id);
	w->cover[COVER_RAISED]++;
	set(w, &s->copy[i][b->copy], b);
	s->witness->rest[i].state = SAVED_EXACT;
}

bool storage_readable(struct world *w, struct sim_arbiter *s)
{
	const struct witness *x = s->witness;
	bool readable = true;

	for (uint32_t i = 0; i < w->nodes; i++) {
		if (x->rest[i].state != SAVED_LOST)
			continue;
		/* The witness's clock runs 1 % fast. */
		if (w->now < x->started_at + x->rest[i].wait_ms * 990)
			readable = false;
		else
			raise_slot(w, s, i);
	}
	return readable;
}

void storage_save(struct world *w, struct sim_arbiter *s)
{
	for (uint32_t i = 0; i < w->nodes; i++) {
		struct resting *r = &s->witness->rest[i];

		settle_if_silent(w, s, i);
		for (uint32_t c = 0; c < 2; c++)
			if (r->durable[c] != nullptr)
				set(w, &s->saved[i][c], blob_get(r->durable[c]));
		r->saved_resting = r->state != SAVED_EXACT;
	}
}

bool storage_restore(struct world *w, struct sim_arbiter *s)
{
	bool like_a_crash = true;

	for (uint32_t i = 0; i < w->nodes; i++) {
		struct resting *r = &s->witness->rest[i];
		const struct slot *now = &newest(s->copy[i])->slot;
		const struct slot *then = &newest(s->saved[i])->slot;

		like_a_crash &= r->saved_resting ? now->sequence <= sequence_ceiling(then->sequence)
						 : now->sequence == then->sequence &&
							   r->state == SAVED_EXACT;
		for (uint32_t c = 0; c < 2; c++)
			set(w, &s->copy[i][c], blob_get(s->saved[i][c]));
		r->state = r->saved_resting ? SAVED_LOST : SAVED_EXACT;
		r->wait_ms = times_of(s, i).wait_ms;
	}
	return like_a_crash;
}

void storage_forget(struct world *w, struct witness *x)
{
	for (uint32_t i = 0; i < w->nodes; i++)
		make_exact(w, &x->rest[i]);
}
