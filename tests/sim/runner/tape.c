/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: records the faults of a schedule, and replays them. */
#include <stdlib.h>

#include "tests/sim/runner/tape.h"

/* Is this only the end of an earlier fault? */
static bool follows(enum op op, uint32_t param)
{
	return (op == OP_UNFIT && param == 0) || op == OP_ARBITER_BACK;
}

/* The random streams that are used while a schedule runs. A fault that is left out would have used
 * some of them. */
static struct rng *stream(struct world *w, uint32_t i)
{
	struct rng *const all[TAPE_STREAMS] = { &w->rng,	&w->frng,
						&w->evict.rng,	&w->corruption.rng,
						&w->clocks.rng, &w->ring_ids.rng,
						&w->change.rng, &w->trouble.rng,
						&w->last.rng };

	return all[i];
}

static void note(struct world *w, enum how how, enum op op, const struct node *n, uint32_t param,
		 uint32_t arbiters)
{
	struct tape *t = w->tape;

	GROW(t->fault, t->count, t->capacity);
	if (t->numbers == 0 || w->class != CLASS_GENTLE || how != HOW_PLANNED)
		t->numbers++;
	t->fault[t->count++] = (struct fault){
		.at = w->now,
		.op = op,
		.how = how,
		.node = n->index,
		.param = param,
		.arbiters = arbiters,
		.late_v = w->plan.late.v,
		.number = t->numbers,
	};
	for (uint32_t i = 0; i < TAPE_STREAMS; i++)
		t->fault[t->count - 1].stream[i] = stream(w, i)->state;
}

/* This event is the last one of its time, so that it changes the order of no other event. */
static void alarm_at(struct world *w, uint64_t at)
{
	uint64_t order = w->queue.order;

	w->queue.order = ((uint64_t)1 << EV_ORDER_BITS) - 2;
	queue_push(w, at, EV_FAULT, 0, 0, OP_TAPE);
	w->queue.order = order;
}

void tape_start(struct world *w)
{
	struct tape *t = w->tape;
	uint64_t last = NEVER;

	for (uint32_t i = 0; i < t->count && t->play; i++) {
		struct fault *f = &t->fault[i];

		f->done = false;
		if (f->how == HOW_LAST || f->at == last)
			continue;
		alarm_at(w, f->at);
		last = f->at;
	}
	if (t->tell != nullptr)
		t->tell(t, w, nullptr);
}

void tape_free(struct tape *t)
{
	free(t->fault);
	free(t->left_out);
}

/* returns: f is not left out. */
static bool begin(struct world *w, struct fault *f)
{
	f->done = true;
	for (uint32_t i = 0; i < TAPE_STREAMS; i++)
		stream(w, i)->state = f->stream[i];
	if (w->tape->left_out[f->number])
		return false;
	w->tape->now = f;
	w->plan.late.v = f->late_v;
	TRACE(w, "fault %u", f->number);
	return true;
}

/* Faults of this time that were not chosen again, because the random choice was another one. */
void tape_alarm(struct world *w)
{
	struct tape *t = w->tape;

	w->steps--;
	for (uint32_t i = 0; i < t->count && t->fault[i].at <= w->now; i++) {
		struct fault *f = &t->fault[i];
		struct node *n = &w->node[f->node];

		if (f->done || f->how == HOW_LAST)
			continue;
		/* Gentle faults wait for the end of a write, because a write that lands late
		 * renews the takeover time. */
		if (w->class == CLASS_GENTLE && f->how == HOW_CHOSEN && f->op == OP_KILL &&
		    !t->left_out[f->number] && !worker_quiet_most(w, n)) {
			alarm_at(w, w->now + 300);
			return;
		}
		if (begin(w, f))
			fault_cause(w, f->how, f->op, n, f->param, f->arbiters);
	}
}

void tape_phase(struct world *w)
{
	struct tape *t = w->tape;

	if (w->plan.phase == PHASE_FINAL && !t->play) {
		t->final = true;
		t->final_frng = w->frng.state;
	} else if (w->plan.phase == PHASE_FINAL && t->final) {
		w->frng.state = t->final_frng;
	}
	if (t->tell != nullptr)
		t->tell(t, w, nullptr);
}

bool tape_fault(struct world *w, enum how how, enum op op, const struct node *n, uint32_t param,
		uint32_t arbiters)
{
	struct tape *t = w->tape;

	if (follows(op, param) || t->now != nullptr)
		return true;
	if (!t->play) {
		note(w, how, op, n, param, arbiters);
		return true;
	}
	for (uint32_t i = 0; i < t->count && t->fault[i].at <= w->now; i++) {
		struct fault *f = &t->fault[i];

		if (!f->done && f->at == w->now && f->how == how && f->op == op &&
		    f->node == n->index && f->param == param && f->arbiters == arbiters)
			return begin(w, f);
	}
	return false;
}

void tape_done(const struct world *w)
{
	struct tape *t = w->tape;

	if (t->tell != nullptr && t->now != nullptr)
		t->tell(t, w, t->now);
	t->now = nullptr;
}
