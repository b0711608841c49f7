/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: what each arbiter holds, at the start and at the end.
 *
 * A copy on an arbiter is a reference to what one write submitted.  Blocks pass through the
 * production codec whenever a fault touched them, and otherwise for a sample: encoding and decoding
 * give back what went in, which the sample checks.
 */
#include <stdlib.h>
#include <string.h>

#include "base/check.h"
#include "tests/sim/world/world.h"

/* A slot as disk init writes it. */
static struct blob *initial(struct world *w, uint32_t i, uint8_t copy)
{
	struct blob *b = blob_new(w);

	memset(&b->slot, 0, sizeof(b->slot));
	b->node = w->nodes;
	b->slot_index = (uint8_t)i;
	b->copy = copy;
	if (w->header.node_id[i] == 0) {
		/* A node that was not there yet: all zero. */
		memset(b->bytes, 0, sizeof(b->bytes));
		b->encoded = true;
		return b;
	}
	b->slot.node_id = w->map.node_id[i];
	b->slot.state = SLOT_NEVER;
	b->slot.cast = CAST_UNKNOWN;
	b->slot.value.map = w->header;
	b->slot.value.pending = slot_map_used(&w->header);
	return b;
}

static struct blob *zeros(struct world *w, uint32_t i, uint8_t copy)
{
	struct blob *b = blob_damaged(w, w->nodes, (uint8_t)i, copy);

	memset(&b->slot, 0, sizeof(b->slot));
	memset(b->bytes, 0, sizeof(b->bytes));
	return b;
}

static void fill(struct world *w, struct sim_arbiter *s)
{
	for (uint32_t i = 0; i < w->nodes; i++) {
		for (uint8_t c = 0; c < 2; c++) {
			blob_put(w, s->copy[i][c]);
			s->copy[i][c] = s->blank ? zeros(w, i, c) : initial(w, i, c);
		}
	}
}

static void forget_saved(struct world *w, struct sim_arbiter *s)
{
	for (uint32_t i = 0; i < w->nodes; i++) {
		for (uint32_t c = 0; c < 2; c++) {
			blob_put(w, s->saved[i][c]);
			s->saved[i][c] = nullptr;
		}
	}
}

void arbiter_replace(struct world *w, struct sim_arbiter *s, bool blank)
{
	s->blank = blank;
	s->replaced_at = w->now;
	fill(w, s);
	if (s->witness != nullptr)
		storage_forget(w, s->witness);
	if (blank)
		return;
	s->life++;
	s->uuid[UUID_SIZE - 2]++;
	/* A backup of the old disk is none of the new one. */
	forget_saved(w, s);
	if (s->witness != nullptr)
		witness_header(w, s);
}

/* Private copies of one disk carry one UUID. */
static void open_one(struct world *w, struct sim_arbiter *s, uint32_t arbiter)
{
	for (uint32_t i = 0; i < UUID_SIZE; i++)
		s->uuid[i] = (uint8_t)(0x40 + i);
	s->uuid[UUID_SIZE - 1] += (uint8_t)(0x10 * arbiter);
	s->life = 1;
	fill(w, s);
}

bool arbiter_lone(const struct world *w, uint32_t arbiter)
{
	return w->lone.node != 0 && (w->lone.arbiters & 1u << arbiter) != 0;
}

void arbiters_open(struct world *w)
{
	for (uint32_t m = 0; m < w->media; m++)
		open_one(w, &w->arbiter[m], m % w->arbiters);
	for (uint32_t s = 0; s < w->arbiters; s++) {
		struct sim_arbiter *own;

		if (!arbiter_lone(w, s))
			continue;
		own = &w->arbiter[w->node[w->lone.node - 1].worker[s].disk];
		memcpy(own->uuid, w->arbiter[s].uuid, UUID_SIZE);
		own->uuid[0] ^= w->lone.others ? 0x80 : 0;
	}
	for (uint32_t s = 0; s < w->arbiters; s++)
		if ((w->witnesses & 1u << s) != 0)
			witness_open(w, &w->arbiter[s]);
}

void arbiters_close(struct world *w)
{
	for (uint32_t m = 0; m < w->media; m++) {
		struct sim_arbiter *s = &w->arbiter[m];

		witness_close(w, s);
		forget_saved(w, s);
		for (uint32_t i = 0; i < w->nodes; i++)
			for (uint32_t c = 0; c < 2; c++)
				blob_put(w, s->copy[i][c]);
	}
	free(w->arbiter);
	for (uint32_t i = 0; i < w->nodes * w->arbiters * WRITES_EACH; i++)
		if (w->io.wr[i].state != WR_FREE)
			blob_put(w, w->io.wr[i].blob);
	for (uint32_t i = 0; i < w->nodes * w->arbiters * READS_EACH; i++)
		read_close(w, &w->io.rd[i]);
	while (w->io.blobs != nullptr) {
		struct blob *b = w->io.blobs;

		w->io.blobs = b->next;
		free(b);
	}
}

const char *arbiter_text(const struct world *w, uint32_t arbiter, const char *only)
{
	static const char *const text[ARBITERS_MAX] = { "arbiter 1", "arbiter 2", "arbiter 3",
							"arbiter 4", "arbiter 5", "arbiter 6",
							"arbiter 7" };

	return w->arbiters == 1 ? only : text[arbiter];
}
