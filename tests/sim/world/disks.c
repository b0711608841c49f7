/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: the disks that a single witness has had, any of which may come back. */
#include <stdlib.h>
#include <string.h>

#include "base/check.h"
#include "base/mutant.h"
#include "tests/sim/world/world.h"

/* The judges compare numbers across disks, so each disk has its own range of ballots. */
enum { BALLOTS_OF_A_DISK = 100000 };

const char *const disk_fate_name[FATES] = { "lost", "older", "fails", "renewed" };

static struct sim_arbiter *place(const struct world *w)
{
	return &w->arbiter[0];
}

void disks_open(struct world *w)
{
	struct renewals *r = &w->renewals;

	r->disk = calloc(DISKS_MAX, sizeof(*r->disk));
	CHECK(r->disk != nullptr);
	r->lives = r->saved_life = 1;
	memcpy(r->disk[1].id.uuid, place(w)->uuid, UUID_SIZE);
}

void disks_close(struct world *w)
{
	struct renewals *r = &w->renewals;

	for (uint32_t life = 1; life <= r->lives; life++) {
		for (uint32_t i = 0; i < 2 * w->nodes; i++)
			blob_put(w, r->disk[life].copy[i / 2][i % 2]);
		free(r->disk[life].proposals.list);
	}
	for (uint32_t i = 0; i < 2 * w->nodes; i++)
		blob_put(w, r->frozen[i / 2][i % 2]);
	free(r->disk);
}

struct disk_id disks_present(const struct world *w)
{
	if (place(w)->witness->empty)
		return (struct disk_id){};
	return w->renewals.disk[place(w)->life].id;
}

/* ---- the storage ---- */

static bool is_in_memory(const struct world *w)
{
	return w->renewals.saved_life != place(w)->life;
}

static bool depends_on_failed_storage(const struct world *w)
{
	return w->renewals.on && w->now < w->renewals.fails_until && !is_in_memory(w);
}

enum storage_state disks_storage(const struct world *w)
{
	return disks_cannot_save(w) ? STORAGE_FAILS : STORAGE_WORKS;
}

bool disks_cannot_save(const struct world *w)
{
	return depends_on_failed_storage(w) && !MUTANT(witness_goes_on_from_memory);
}

void disks_try_saving(struct world *w)
{
	if (!is_in_memory(w) || w->now < w->renewals.fails_until || !place(w)->witness->up ||
	    !RULE(a_disk_in_memory_is_saved))
		return;
	TRACE(w, "the witness saves its disk");
	w->renewals.saved_life = place(w)->life;
}

static void fail_storage(struct world *w, uint32_t ms)
{
	struct renewals *r = &w->renewals;

	TRACE(w, "the storage of the witness fails for %u ms", ms);
	r->fails_until = w->now + ms * MS;
	for (uint32_t i = 0; i < 2 * w->nodes && MUTANT(witness_goes_on_from_memory); i++) {
		blob_put(w, r->frozen[i / 2][i % 2]);
		r->frozen[i / 2][i % 2] = blob_get(place(w)->copy[i / 2][i % 2]);
	}
}

/* ---- one disk takes the place of another ---- */

static void end_connections(struct witness *x)
{
	if (x->up)
		x->life++;
	memset(x->session, 0, sizeof(x->session));
}

/* The heartbeats in memory are lost. The blocks are encoded while the UUID is still theirs. */
static void put_aside(struct world *w)
{
	struct sim_arbiter *s = place(w);
	struct past_disk *d = &w->renewals.disk[s->life];

	storage_stop(w, s, false);
	for (uint32_t i = 0; i < 2 * w->nodes; i++) {
		(void)blob_bytes(s, s->copy[i / 2][i % 2]);
		d->copy[i / 2][i % 2] = blob_get(s->copy[i / 2][i % 2]);
	}
	memcpy(d->rest, s->witness->rest, sizeof(d->rest));
	d->proposals = w->proposals;
	memset(&w->proposals, 0, sizeof(w->proposals));
	end_connections(s->witness);
}

static void put_in_place(struct world *w, uint32_t life)
{
	struct sim_arbiter *s = place(w);

	s->life = life;
	s->replaced_at = w->now;
	memcpy(s->uuid, w->renewals.disk[life].id.uuid, UUID_SIZE);
	witness_header(w, s);
	s->witness->empty = s->witness->lost = false;
	s->witness->started_at = w->now;
}

static void bring_back(struct world *w, uint32_t life)
{
	struct sim_arbiter *s = place(w);
	struct past_disk *d = &w->renewals.disk[life];

	TRACE(w, "the witness has disk %u again", life);
	w->cover[COVER_DISK_RETURNED]++;
	put_aside(w);
	for (uint32_t i = 0; i < 2 * w->nodes; i++) {
		blob_put(w, s->copy[i / 2][i % 2]);
		s->copy[i / 2][i % 2] = d->copy[i / 2][i % 2];
		d->copy[i / 2][i % 2] = nullptr;
	}
	memcpy(s->witness->rest, d->rest, sizeof(d->rest));
	w->proposals = d->proposals;
	memset(&d->proposals, 0, sizeof(d->proposals));
	put_in_place(w, life);
	w->renewals.saved_life = life;
}

bool disks_renew(struct world *w, uint64_t generation)
{
	struct renewals *r = &w->renewals;
	struct sim_arbiter *s = place(w);
	uint32_t life = r->lives + 1;

	if (life == DISKS_MAX || generation <= disks_present(w).generation)
		return false;
	TRACE(w, "the witness has disk %u, of generation %llu", life,
	      (unsigned long long)generation);
	w->cover[COVER_RENEWED]++;
	w->cover[COVER_RENEWED_IN_MEMORY] += w->now < r->fails_until;
	r->lives = life;
	r->disk[life].id = r->disk[1].id;
	r->disk[life].id.generation = generation;
	r->disk[life].id.uuid[0] = (uint8_t)(0x80 + life);
	put_aside(w);
	arbiter_replace(w, s, false);
	put_in_place(w, life);
	for (uint32_t i = 0; i < 2 * w->nodes; i++)
		s->copy[i / 2][i % 2]->slot.mbal = (struct ballot){
			.counter = (uint64_t)BALLOTS_OF_A_DISK * life, .node_id = w->node[0].id
		};
	if (w->now >= r->fails_until)
		r->saved_life = life;
	return true;
}

void disks_forget_memory(struct world *w)
{
	struct renewals *r = &w->renewals;

	if (r->on && is_in_memory(w))
		bring_back(w, r->saved_life);
	for (uint32_t i = 0; i < 2 * w->nodes && r->frozen[i / 2][i % 2] != nullptr; i++) {
		blob_put(w, place(w)->copy[i / 2][i % 2]);
		place(w)->copy[i / 2][i % 2] = r->frozen[i / 2][i % 2];
		r->frozen[i / 2][i % 2] = nullptr;
	}
}

static void lose(struct world *w)
{
	struct witness *x = place(w)->witness;

	TRACE(w, "the witness loses its disk");
	x->empty = x->lost = true;
	end_connections(x);
}

void disks_fate(struct world *w, uint32_t param)
{
	const struct renewals *r = &w->renewals;
	struct witness *x = place(w)->witness;
	uint32_t number = param / 8;
	uint32_t older = r->lives - number % r->lives;

	CHECK(r->on);
	if (!x->up)
		return;
	switch ((enum disk_fate)(param % 8)) {
	case FATE_LOST:
		lose(w);
		break;
	case FATE_OLDER:
		if (older != place(w)->life)
			bring_back(w, older);
		x->empty = x->lost = false;
		break;
	case FATE_FAILS:
		fail_storage(w, number);
		break;
	case FATE_RENEWED:
		(void)disks_renew(w, disks_present(w).generation + number);
		break;
	case FATES:
		break;
	}
}
