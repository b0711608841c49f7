/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: the process of each node that reads and writes one arbiter: writes, paths, restarts.
 */
#include <string.h>

#include "base/check.h"
#include "tests/sim/world/world.h"

/* ---- writes ---- */

static void wr_free(struct world *w, struct wr *wr)
{
	blob_put(w, wr->blob);
	wr->blob = nullptr;
	wr->state = WR_FREE;
	wr->serial = 0;
	wr->worker->writes_open--;
}

/* A write is over when it has landed or never will, and its outcome was reported or no process
 * waits for it. */
static void wr_done(struct world *w, struct wr *wr)
{
	struct worker *k = wr->worker;

	if (wr->settled && wr->state == WR_GHOST) {
		wr_free(w, wr);
		decider_try_open(w, k);
	}
}

static uint64_t wr_arg(const struct world *w, const struct wr *wr)
{
	return (uint64_t)wr->serial << 32 | (uint64_t)(wr - w->io.wr);
}

static struct wr *wr_of(struct world *w, const struct ev *e)
{
	struct wr *wr = &w->io.wr[(uint32_t)e->arg];

	return wr->state != WR_FREE && wr->serial == (uint32_t)(e->arg >> 32) ? wr : nullptr;
}

static void wr_push(struct world *w, const struct wr *wr, uint64_t at, enum ev_kind kind)
{
	queue_push(w, at, kind, wr->worker->node->index, 0, wr_arg(w, wr));
}

static void land_never(struct wr *wr)
{
	wr->land_at = NEVER;
	wr->settled = true;
}

static void land_at(struct world *w, struct wr *wr, uint64_t at)
{
	wr->land_at = at;
	/* Now and then a reader finds the copy half written. */
	if (rng_below(&w->rng, 64) == 0 && !wr->torn && !w->story)
		wr_push(w, wr, at - (at > w->now ? rng_below(&w->rng, at - w->now) / 2 : 0),
			EV_WRITE_HALF);
	wr_push(w, wr, at, EV_WRITE_LAND);
}

static uint64_t late_at(struct world *w)
{
	/* The clock of the writer may run fast, and its late_ms must be long enough all the same.
	 */
	uint64_t bound = (uint64_t)w->policy.late_ms * 980;

	if (w->story)
		return w->now + bound / 2;
	return w->now + (rng_chance(&w->rng, 5000) ? rng_below(&w->rng, bound)
						   : rng_below(&w->rng, bound / 8 + 1));
}

static void wr_fail(struct world *w, struct wr *wr, uint64_t report_at, bool may_land, bool torn)
{
	uint64_t saved = w->now;

	wr->outcome = IO_FAILED;
	wr->torn = torn;
	if (torn) {
		land_at(w, wr, report_at);
	} else if (may_land) {
		w->now = report_at;
		report_at = late_at(w);
		w->now = saved;
		land_at(w, wr, report_at);
		return;
	} else {
		land_never(wr);
	}
}

/* The write is reported as done, but never reaches its place. */
static void write_lost(struct world *w, struct worker *k)
{
	TRACE(w, "node %u: %s loses a write", k->node->id, arbiter_text(w, k->arbiter, "the disk"));
	w->cover[COVER_WRITE_LOST]++;
	k->lied_to = true;
}

static void wr_fate(struct world *w, struct wr *wr)
{
	struct worker *k = wr->worker;
	uint64_t lat = latency_io(w, k);
	uint64_t half_hold = (uint64_t)w->policy.hold_ms * 500;
	enum write_fault f = k->next_write;
	uint64_t end = w->now + lat;

	k->next_write = WF_NONE;
	wr->outcome = IO_DONE;
	if (f == WF_NONE && worker_path(w, k) == PATH_ERROR)
		f = rng_chance(&w->rng, 3000)	? WF_FAIL_LATE
		    : rng_chance(&w->rng, 1500) ? WF_TORN
						: WF_FAIL;
	if (f == WF_NONE && w->now < k->read_only_until)
		f = WF_FAIL;
	switch (f) {
	case WF_NONE:
		land_at(w, wr, w->now + lat - (w->story ? 1 : rng_below(&w->rng, lat / 2 + 1)));
		break;
	case WF_FAIL:
		wr_fail(w, wr, end, false, false);
		break;
	case WF_FAIL_LATE:
		wr_fail(w, wr, end, true, false);
		break;
	case WF_TORN:
		wr_fail(w, wr, end, true, true);
		break;
	case WF_UNKNOWN_LANDS:
		end += half_hold + rng_below(&w->rng, 4 * half_hold);
		land_at(w, wr, w->now + rng_below(&w->rng, end - w->now));
		break;
	case WF_LOST:
		land_never(wr);
		write_lost(w, k);
		break;
	case WF_STRAY:
		wr->stray = true;
		wr_push(w, wr, w->now + lat / 2, EV_WRITE_LAND);
		write_lost(w, k);
		break;
	case WF_UNKNOWN_FAILS:
		end += half_hold + rng_below(&w->rng, 4 * half_hold);
		wr_fail(w, wr, end, rng_chance(&w->rng, 5000), false);
		break;
	}
	if (end >= wr->unknown_at)
		wr_push(w, wr, wr->unknown_at, EV_WRITE_UNKNOWN);
	wr_push(w, wr, end, EV_WRITE_END);
}

static void wr_start(struct world *w, struct wr *wr)
{
	struct worker *k = wr->worker;

	wr->state = WR_ACTIVE;
	wr->start_us = w->now;
	wr->start_ms = clock_local_ms(w, k->node);
	/* The outcome of a write is unknown after half of hold_ms. */
	wr->unknown_at = clock_global_us(k->node, wr->start_ms + w->policy.hold_ms / 2);
	if (witness_of(w, k) != nullptr) {
		wr->land_at = NEVER;
		link_serve(w, k);
		return;
	}
	if (worker_path(w, k) == PATH_HANG) {
		wr_push(w, wr, wr->unknown_at, EV_WRITE_UNKNOWN);
		wr->parked = true;
		wr->land_at = NEVER;
		return;
	}
	wr_fate(w, wr);
}

static bool poll_blocks(const struct world *w, const struct node *n)
{
	return n->voter.poll_marked &&
	       clock_local_us(n, w->now) - clock_local_us(n, n->voter.poll_mark_us) >
		       (uint64_t)w->policy.poll_ms * 1000;
}

bool worker_runs(const struct worker *k)
{
	return k->proc->alive && !k->proc->stopped && !k->dying;
}

bool worker_replaced(const struct world *w, const struct worker *k)
{
	return k->life != 0 && (w->arbiter[k->arbiter].life != k->life || renewal_has_left(w, k));
}

enum path worker_path(const struct world *w, const struct worker *k)
{
	const struct sim_arbiter *s = &w->arbiter[k->arbiter];

	/* With renewals, each request fails by itself, so that it does not stay open for ever. */
	if (worker_replaced(w, k) && !w->renewals.on)
		return PATH_ERROR;
	return k->path != PATH_OK ? k->path : s->path;
}

void worker_write(struct world *w, struct node *n, const struct action *a, const struct slot *s)
{
	struct worker *k = &n->worker[a->arbiter_index];
	struct blob *b = blob_new(w);
	struct wr *wr = nullptr;

	b->slot = *s;
	b->number = ++w->io.submitted;
	b->content = b->number;
	b->node = n->index;
	b->disk = k->disk;
	b->boot = n->boot;
	b->slot_index = a->u.write.slot_index;
	b->copy = a->u.write.copy;
	check_submit(w, n, a, b);
	for (uint32_t i = 0; i < WRITES_EACH && wr == nullptr; i++)
		if (k->wr[i].state == WR_FREE)
			wr = &k->wr[i];
	CHECK(wr != nullptr);
	memset(wr, 0, sizeof(*wr));
	wr->serial = ++w->serial;
	wr->worker = k;
	wr->life = k->life;
	wr->depoch = n->proc[PROC_DECIDER].epoch;
	wr->token = a->token;
	wr->land_at = NEVER;
	wr->blob = b;
	wr->state = WR_QUEUED;
	k->writes_open++;
	if (poll_blocks(w, n)) {
		w->cover[COVER_WRITE_HELD]++;
		wr->state = WR_POLL_HELD;
	} else if (worker_runs(k)) {
		wr_start(w, wr);
	}
}

static void wr_report(struct world *w, struct wr *wr, enum io_outcome outcome)
{
	struct node *n = wr->worker->node;
	struct event e;

	if (wr->depoch != n->proc[PROC_DECIDER].epoch)
		return;
	e.type = EVENT_WRITE_DONE;
	e.arbiter_index = wr->worker->arbiter;
	memset(&e.u.io, 0, sizeof(e.u.io));
	e.u.io.token = wr->token;
	e.u.io.outcome = outcome;
	e.u.io.start_ms = wr->start_ms;
	e.u.io.end_ms = clock_local_ms(w, n);
	if (outcome == IO_DONE)
		n->record[wr->worker->arbiter].done_sequence = wr->blob->slot.sequence;
	decider_post(w, n, &e, CHANNEL_WRITE);
}

static void wr_end(struct world *w, struct wr *wr)
{
	struct worker *k = wr->worker;

	if (!worker_runs(k)) {
		if (w->now < wr->unknown_at)
			wr_push(w, wr, wr->unknown_at, EV_WRITE_UNKNOWN);
		wr->end_due = true;
		if (k->dying)
			worker_kill(w, k);
		return;
	}
	wr_report(w, wr, wr->outcome);
	wr->state = WR_GHOST;
	wr_done(w, wr);
}

void worker_answered(struct world *w, struct wr *wr, enum io_outcome outcome)
{
	wr->outcome = outcome;
	wr->settled = true;
	wr_end(w, wr);
}

void worker_unanswered(struct world *w, struct wr *wr)
{
	if (!wr->parked)
		wr_push(w, wr, wr->unknown_at, EV_WRITE_UNKNOWN);
	wr->parked = true;
}

static void put_copy(struct world *w, const struct wr *wr, struct blob *b)
{
	struct blob **place = &w->arbiter[wr->blob->disk]
				       .copy[wr->blob->slot_index][wr->blob->copy];

	blob_put(w, *place);
	*place = b;
}

static void wr_land(struct world *w, struct wr *wr)
{
	struct worker *k = wr->worker;

	if (w->verbose && (wr->torn || wr->outcome != IO_DONE || wr->unknown))
		TRACE(w, "node %u:   write %llu of copy %u %s", k->node->id,
		      (unsigned long long)wr->blob->slot.sequence, wr->blob->copy,
		      wr->torn ? "tears" : "lands in spite of its outcome");
	if (w->arbiter[k->arbiter].life != wr->life) {
		/* The disk that it was for is not there any more. */
	} else if (wr->stray) {
		corruption_stray(w, wr->blob);
	} else if (wr->torn) {
		put_copy(w, wr, blob_torn(w, wr->blob));
	} else {
		put_copy(w, wr, blob_get(wr->blob));
		if (wr->unknown)
			w->cover[COVER_UNKNOWN_LANDED]++;
		if (wr->state == WR_GHOST)
			w->cover[COVER_LATE_LANDED]++;
		check_landed(w, k, wr->blob);
	}
	wr->settled = true;
	wr_done(w, wr);
}

/* ---- what happens to processes and paths ---- */

bool worker_quiet(const struct worker *k)
{
	return k->writes_open == 0;
}

bool worker_quiet_all(const struct world *w, const struct node *n)
{
	bool quiet = true;

	for (uint32_t s = 0; s < w->arbiters; s++)
		quiet &= worker_quiet(&n->worker[s]);
	return quiet;
}

bool worker_quiet_most(const struct world *w, const struct node *n)
{
	uint32_t quiet = 0;

	for (uint32_t s = 0; s < w->arbiters; s++)
		quiet += worker_quiet(&n->worker[s]);
	return 2 * quiet > w->arbiters;
}

/* The poll returned, or the worker runs again: start what waited. */
void worker_release_held(struct world *w, struct worker *k)
{
	for (uint32_t i = 0; i < WRITES_EACH && k->writes_open > 0; i++) {
		struct wr *wr = &k->wr[i];

		if (wr->state == WR_POLL_HELD && !poll_blocks(w, k->node))
			wr->state = WR_QUEUED;
		if (wr->state == WR_QUEUED && worker_runs(k))
			wr_start(w, wr);
	}
}

/* Writes that the decider still held end with it. The worker goes on with the others. */
void worker_decider_gone(struct world *w, struct worker *k)
{
	k->open_due = false;
	for (uint32_t i = 0; i < WRITES_EACH; i++) {
		struct wr *wr = &k->wr[i];

		if (wr->state == WR_POLL_HELD) {
			wr->settled = true;
			wr->state = WR_GHOST;
			wr_done(w, wr);
		}
	}
	for (uint32_t i = 0; i < READS_EACH; i++)
		if (k->rd[i].used && k->rd[i].queued)
			read_free(w, &k->rd[i]);
}

/* A worker that uses a witness ends at once. Its successor repeats the requests. */
static void let_go(struct world *w, struct worker *k)
{
	for (uint32_t i = 0; i < WRITES_EACH; i++) {
		struct wr *wr = &k->wr[i];

		if (wr->state != WR_ACTIVE)
			continue;
		wr->state = WR_QUEUED;
		wr->parked &= wr->unknown;
	}
	for (uint32_t i = 0; i < READS_EACH; i++) {
		struct rd *rd = &k->rd[i];

		rd->queued = rd->used;
		rd->parked = false;
	}
	link_drop(w, k);
}

/* A killed worker ends when its I/O has ended. */
void worker_kill(struct world *w, struct worker *k)
{
	bool busy = false;

	if (!k->proc->alive)
		return;
	if (witness_of(w, k) != nullptr) {
		witness_closed(w, k);
		let_go(w, k);
	}
	for (uint32_t i = 0; i < WRITES_EACH; i++)
		busy |= k->wr[i].state == WR_ACTIVE && !k->wr[i].end_due;
	for (uint32_t i = 0; i < READS_EACH; i++)
		busy |= k->rd[i].used && !k->rd[i].queued && !k->rd[i].end_due;
	k->dying = busy;
	if (busy)
		return;
	k->proc->alive = false;
	k->proc->epoch++;
	proc_worker_died(w, k->node);
}

/* A new worker does not repeat the requests of a dead decider. */
static void drop_orphans(struct world *w, struct worker *k)
{
	for (uint32_t i = 0; i < WRITES_EACH; i++) {
		struct wr *wr = &k->wr[i];

		if (wr->state != WR_QUEUED || wr->depoch == k->node->proc[PROC_DECIDER].epoch)
			continue;
		wr->settled = true;
		wr->state = WR_GHOST;
		wr_done(w, wr);
	}
}

/* A new worker reports the unfinished I/O of the old one as failed. A worker that was stopped
 * reports what has happened. */
void worker_run(struct world *w, struct worker *k)
{
	bool fresh = k->fresh;

	k->fresh = false;
	if (witness_of(w, k) != nullptr && fresh)
		drop_orphans(w, k);
	for (uint32_t i = 0; i < WRITES_EACH; i++) {
		struct wr *wr = &k->wr[i];

		if (wr->state != WR_ACTIVE || !wr->end_due)
			continue;
		wr->end_due = false;
		if (fresh)
			wr->outcome = IO_FAILED;
		wr_end(w, wr);
	}
	for (uint32_t i = 0; i < READS_EACH; i++) {
		struct rd *rd = &k->rd[i];

		if (!rd->used)
			continue;
		if (rd->queued) {
			rd->queued = false;
			rd->start_ms = clock_local_ms(w, k->node);
			read_pass(w, rd);
		} else if (rd->end_due) {
			rd->end_due = false;
			rd->failing |= fresh;
			read_end(w, rd);
		}
	}
	worker_release_held(w, k);
	if (witness_of(w, k) != nullptr)
		link_continue(w, k);
}

/* Each unfinished write lands soon, is torn, or is lost. */
void worker_power_lost(struct world *w, struct worker *k)
{
	link_drop(w, k);
	for (uint32_t i = 0; i < WRITES_EACH; i++) {
		struct wr *wr = &k->wr[i];
		uint64_t fate = rng_below(&w->rng, 3);

		if (wr->state == WR_FREE)
			continue;
		wr->serial = ++w->serial; /* its pending events are void */
		/* At the end of a schedule no write lands that hung for long, because it would
		 * renew the takeover time. */
		if (wr->state == WR_POLL_HELD || wr->state == WR_QUEUED || wr->settled ||
		    witness_of(w, k) != nullptr || fate == 0 || (w->plan.calm && k->lost)) {
			wr->settled = true;
			wr_free(w, wr);
			continue;
		}
		wr->state = WR_GHOST;
		wr->parked = false;
		wr->torn |= fate == 1;
		wr->land_at = w->now + rng_below(&w->rng, 50 * MS);
		wr_push(w, wr, wr->land_at, EV_WRITE_LAND);
	}
	for (uint32_t i = 0; i < READS_EACH; i++)
		if (k->rd[i].used)
			read_free(w, &k->rd[i]);
	k->dying = k->open_due = k->hello_due = false;
	k->stall_until = 0;
	k->next_write = WF_NONE;
}

/* The node's clock decides when the outcome of a write is unknown. */
void worker_paused(struct world *w, struct worker *k, uint64_t us)
{
	for (uint32_t i = 0; i < WRITES_EACH; i++) {
		struct wr *wr = &k->wr[i];

		if (wr->state != WR_ACTIVE || wr->unknown)
			continue;
		wr->unknown_at += us;
		wr_push(w, wr, wr->unknown_at, EV_WRITE_UNKNOWN);
	}
}

/* The path works again. Requests that hung there go on. */
static void resume(struct world *w, struct worker *k)
{
	for (uint32_t i = 0; i < WRITES_EACH; i++) {
		struct wr *wr = &k->wr[i];
		uint64_t end = w->now + latency_io(w, k);

		if (wr->state != WR_ACTIVE || !wr->parked)
			continue;
		wr->parked = false;
		wr->outcome = IO_DONE;
		if (rng_chance(&w->rng, 6000)) {
			land_at(w, wr, w->now + rng_below(&w->rng, end - w->now));
		} else {
			bool torn = rng_chance(&w->rng, 2000);

			wr_fail(w, wr, end, rng_chance(&w->rng, 5000), torn);
		}
		wr_push(w, wr, end, EV_WRITE_END);
	}
	for (uint32_t i = 0; i < READS_EACH; i++) {
		struct rd *rd = &k->rd[i];

		if (rd->used && rd->parked) {
			rd->parked = false;
			read_pass(w, rd);
		}
	}
}

void worker_path_ok(struct world *w, struct worker *k)
{
	if (witness_of(w, k) == nullptr)
		resume(w, k);
	decider_try_open(w, k);
}

void worker_event(struct world *w, const struct ev *e)
{
	struct wr *wr;

	if (e->kind == EV_READ_SAMPLE || e->kind == EV_READ_END) {
		read_event(w, e);
		return;
	}
	wr = wr_of(w, e);
	if (wr == nullptr)
		return;
	if (e->kind == EV_WRITE_LAND) {
		wr_land(w, wr);
	} else if (e->kind == EV_WRITE_HALF) {
		if (w->arbiter[wr->worker->arbiter].life == wr->life)
			put_copy(w, wr, blob_torn(w, wr->blob));
	} else if (e->kind == EV_WRITE_END && wr->state == WR_ACTIVE) {
		wr_end(w, wr);
	} else if (e->kind == EV_WRITE_UNKNOWN && wr->state == WR_ACTIVE &&
		   w->now >= wr->unknown_at && !clock_paused(wr->worker->node)) {
		wr->unknown = true;
		wr_report(w, wr, IO_UNKNOWN);
	}
}
