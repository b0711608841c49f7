/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: reads of an arbiter. Each copy is read at an instant of its own. The production codec
 * decodes it.
 */
#include <stdlib.h>
#include <string.h>

#include "base/check.h"
#include "tests/sim/world/world.h"

enum { CODEC_SAMPLE = 257, ALL_COPIES = 0xffff };

static uint64_t rd_arg(const struct world *w, const struct rd *rd)
{
	return (uint64_t)rd->serial << 32 | (uint64_t)(rd - w->io.rd);
}

static void rd_push(struct world *w, const struct rd *rd, uint64_t at, enum ev_kind kind,
		    uint32_t which)
{
	queue_push(w, at, kind, rd->worker->node->index, which, rd_arg(w, rd));
}

static struct rd *rd_of(struct world *w, const struct ev *e)
{
	struct rd *rd = &w->io.rd[(uint32_t)e->arg & 0xffff];

	return rd->used && rd->serial == (uint32_t)(e->arg >> 32) ? rd : nullptr;
}

static void sample_copy(struct world *w, struct rd *rd, uint32_t i, uint32_t c)
{
	blob_put(w, rd->seen[i][c]);
	rd->seen[i][c] = blob_get(w->arbiter[rd->worker->disk].copy[i][c]);
}

/* in: which, 2 * slot + copy, or ALL_COPIES. */
static void rd_sample(struct world *w, struct rd *rd, uint32_t which)
{
	/* The disk was replaced while the read waited. */
	rd->failing |= worker_replaced(w, rd->worker);
	if (which != ALL_COPIES) {
		sample_copy(w, rd, which >> 1, which & 1);
		return;
	}
	for (uint8_t i = slot_first(rd->progress.left); i < NODES_MAX;
	     i = slot_next(rd->progress.left, i)) {
		sample_copy(w, rd, i, 0);
		sample_copy(w, rd, i, 1);
	}
}

/* Only the last attempt counts. The blocks of another disk do not verify, even if the node's own
 * disk is back when they arrive. */
void read_all(struct world *w, struct rd *rd)
{
	rd->failing = false;
	rd_sample(w, rd, ALL_COPIES);
}

void read_pass(struct world *w, struct rd *rd)
{
	struct worker *k = rd->worker;
	uint64_t lat, end;

	rd->samples_left = 0;
	if (link_take_read(w, k, rd)) {
		read_end(w, rd);
		return;
	}
	if (witness_of(w, k) != nullptr) {
		rd->parked = true;
		link_serve(w, k);
		return;
	}
	lat = latency_io(w, k);
	end = w->now + lat;
	if (worker_path(w, k) == PATH_HANG) {
		rd->parked = true;
		return;
	}
	rd->failing = worker_path(w, k) == PATH_ERROR;
	if (rd->failing) {
		rd_push(w, rd, end, EV_READ_END, 0);
		return;
	}
	/* Usually all copies are read at the same instant. */
	if (w->story || rng_chance(&w->rng, 5000)) {
		rd_sample(w, rd, ALL_COPIES);
	} else if (!rng_chance(&w->rng, w->nodes > 8 ? 200 : 2500)) {
		rd->samples_left = 1;
		rd_push(w, rd, end - rng_below(&w->rng, lat + 1), EV_READ_SAMPLE, ALL_COPIES);
	} else {
		for (uint32_t i = 0; i < w->nodes; i++)
			for (uint32_t c = 0; c < 2 && (rd->progress.left & slot_bit(i)) != 0; c++) {
				rd->samples_left++;
				rd_push(w, rd, end - rng_below(&w->rng, lat + 1), EV_READ_SAMPLE,
					i << 1 | c);
			}
	}
	rd_push(w, rd, end, EV_READ_END, 0);
}

void read_submit(struct world *w, struct node *n, const struct action *a)
{
	struct worker *k = &n->worker[a->arbiter_index];
	struct rd *rd = nullptr;

	/* Not the entry of the last one: the event of that read may still point into it. */
	for (uint32_t i = 0; i < READS_EACH && rd == nullptr; i++)
		if (i != k->rd_last && !k->rd[i].used)
			rd = &k->rd[i];
	CHECK(rd != nullptr);
	k->rd_last = (uint32_t)(rd - k->rd);
	if (k->rd_top <= k->rd_last)
		k->rd_top = k->rd_last + 1;
	rd->used = true;
	rd->parked = rd->queued = rd->end_due = rd->failing = false;
	rd->serial = ++w->serial;
	rd->worker = k;
	rd->depoch = n->proc[PROC_DECIDER].epoch;
	rd->token = a->token;
	rd->mask = a->u.mask & all_nodes(w);
	rd->progress = (struct slotread){ .left = rd->mask };
	rd->start_us = w->now;
	rd->start_ms = clock_local_ms(w, n);
	memset(rd->seen, 0, sizeof(rd->seen[0]) * w->nodes);
	if (rd->slots == nullptr)
		rd->slots = calloc(w->nodes, sizeof(*rd->slots));
	CHECK(rd->slots != nullptr);
	if (!worker_runs(k)) {
		rd->queued = true;
		return;
	}
	read_pass(w, rd);
}

void read_free(struct world *w, struct rd *rd)
{
	for (uint32_t i = 0; i < w->nodes; i++)
		for (uint32_t c = 0; c < 2; c++)
			blob_put(w, rd->seen[i][c]);
	rd->used = false;
}

void read_close(struct world *w, struct rd *rd)
{
	if (rd->used)
		read_free(w, rd);
	for (uint32_t i = 0; i < w->nodes; i++)
		blob_put(w, rd->newer[i]);
	free(rd->slots);
}

static void rd_report(struct world *w, struct rd *rd, enum io_outcome outcome)
{
	struct node *n = rd->worker->node;
	struct event e;

	if (rd->depoch == n->proc[PROC_DECIDER].epoch && n->proc[PROC_DECIDER].alive) {
		e.type = EVENT_READ_DONE;
		e.arbiter_index = rd->worker->arbiter;
		e.u.io.token = rd->token;
		e.u.io.outcome = outcome;
		e.u.io.reconnect_ms = 0;
		e.u.io.start_ms = rd->start_ms;
		e.u.io.end_ms = clock_local_ms(w, n);
		e.u.io.mask = rd->mask;
		e.u.io.slots = rd->slots;
		decider_post(w, n, &e, CHANNEL_READ);
	}
	read_free(w, rd);
}

/* Two whole copies need no decoding. Now and then they pass through the codec nevertheless. */
static void rd_decode(struct world *w, struct rd *rd, uint32_t i)
{
	const struct sim_arbiter *s = &w->arbiter[rd->worker->disk];
	struct blob *a = rd->seen[i][0], *b = rd->seen[i][1];

	blob_put(w, rd->newer[i]);
	rd->newer[i] = nullptr;
	if (!a->whole || !b->whole) {
		struct disk_facts facts = { .map = w->header };

		memcpy(facts.uuid, s->uuid, UUID_SIZE);
		slotread_decode(&rd->progress, blob_pair(s, rd->seen[i]), &facts, i, &rd->slots[i]);
		w->cover[COVER_TORN_SEEN] += (rd->progress.left & slot_bit(i)) != 0;
		return;
	}
	rd->progress.left &= ~slot_bit(i);
	rd->newer[i] = blob_get(b->slot.sequence > a->slot.sequence ? b : a);
	/* What was read before the arbiter was replaced has the old UUID. */
	if (rd->start_us > s->replaced_at && ++w->io.codec_tick % CODEC_SAMPLE == 0) {
		static struct slot_read real;
		enum rc rc = blob_choose(w, s, rd->seen[i], i, &real);

		w->cover[COVER_CODEC]++;
		if ((rc != RC_OK && w->header.node_id[i] != 0) || real.copy != rd->newer[i]->copy ||
		    memcmp(&real.slot, &rd->newer[i]->slot, sizeof(real.slot)) != 0)
			fail(w, "codec: slot %u of node %u changed in encoding and decoding", i,
			     w->map.node_id[i]);
	}
}

/* After a blank slot the decider reads the header (diskio.c). An emptied arbiter has none. That
 * read takes no time of its own here. */
static void check_header(struct world *w, struct rd *rd)
{
	if (!w->arbiter[rd->worker->disk].blank)
		return;
	for (uint8_t i = slot_first(rd->mask); i < NODES_MAX; i = slot_next(rd->mask, i)) {
		const struct blob *b = rd->newer[i];
		struct slot_read *r = &rd->slots[i];

		if (b != nullptr ? b->slot.node_id != 0 : r->rc != RC_OK || r->slot.node_id != 0)
			continue;
		blob_put(w, rd->newer[i]);
		rd->newer[i] = nullptr;
		*r = (struct slot_read){ .rc = RC_BADMAGIC };
		w->cover[COVER_EMPTIED_BLANK] = 1;
	}
}

void read_end(struct world *w, struct rd *rd)
{
	struct worker *k = rd->worker;

	if (!worker_runs(k)) {
		rd->end_due = true;
		if (k->dying)
			worker_kill(w, k);
		return;
	}
	if (rd->failing) {
		rd_report(w, rd, IO_FAILED);
		return;
	}
	for (uint32_t i = 0; i < w->nodes; i++)
		if ((rd->progress.left & slot_bit(i)) != 0)
			rd_decode(w, rd, i);
	if (rd->progress.left != 0) {
		read_pass(w, rd);
		return;
	}
	check_header(w, rd);
	rd_report(w, rd, IO_DONE);
}

/* Copying blocks is much of the work.  The arbiters of a node usually show the same blocks but for
 * their sequences and READS_RANGES, so all its reads share one place. */
static void show(struct decider *d, const struct rd *rd, uint32_t i)
{
	const struct blob *b = rd->newer[i];
	struct slot_read *out = &d->shown[i];

	if (b == nullptr) {
		*out = rd->slots[i];
		d->content[i] = 0;
		return;
	}
	if (b->content == 0 || b->content != d->content[i])
		out->slot = b->slot;
	d->content[i] = b->content;
	out->rc = RC_OK;
	out->copy = b->copy;
	out->slot.sequence = b->slot.sequence;
	out->slot.reads = b->slot.reads;
}

void read_deliver(const struct world *w, struct node *n, struct event *e)
{
	const struct worker *k = &n->worker[e->arbiter_index];
	const struct rd *rd = k->rd;
	uint64_t mask = e->u.io.outcome == IO_DONE ? e->u.io.mask : 0;

	while (rd < k->rd + k->rd_top && rd->slots != e->u.io.slots)
		rd++;
	CHECK(rd < k->rd + k->rd_top);
	for (uint32_t i = 0; i < w->nodes; i++) {
		if ((mask & slot_bit(i)) != 0)
			show(&n->decider, rd, i);
		else
			n->decider.shown[i].rc = RC_IO; /* it is of another read */
	}
	e->u.io.slots = n->decider.shown;
}

void read_event(struct world *w, const struct ev *e)
{
	struct rd *rd = rd_of(w, e);

	if (rd != nullptr && e->kind == EV_READ_SAMPLE) {
		rd->samples_left--;
		rd_sample(w, rd, e->epoch);
	} else if (rd != nullptr && rd->samples_left == 0) {
		read_end(w, rd);
	} else if (rd != nullptr) {
		/* A sample at this very instant comes first. */
		rd_push(w, rd, w->now, EV_READ_END, 0);
	}
}
