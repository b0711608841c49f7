/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: a node's disk worker, whose disk is a witness: connections, and one request at a time. A
 * write brings the following read with it.
 */
#include <string.h>

#include "base/check.h"
#include "tests/sim/world/world.h"

/* As in qarbd/worker/witness.c. */
enum {
	REPLY_MS = 50,
	REPLY_MAX_MS = 2000,
	CONNECT_MS = 300,
	PAUSE_MS = 20,
	DOUBLINGS = 7,
};

const char *const link_fault_name[LINK_FAULTS] = {
	"sound", "reply-lost", "late", "broken-here", "lost", "no-room",
};

static uint32_t doubled(uint32_t ms, uint32_t times, uint32_t most)
{
	ms <<= times < DOUBLINGS ? times : DOUBLINGS;
	return ms < most ? ms : most;
}

/* What a slow line adds to the round trip that TCP measures. */
static uint32_t line_ms(const struct world *w, const struct worker *k)
{
	return (uint32_t)((k->slow_us + w->arbiter[k->arbiter].slow_us) / MS);
}

static uint32_t reply_ms(const struct world *w, const struct worker *k)
{
	uint32_t ms = k->node->conf.hold_ms / 4 > REPLY_MS ? k->node->conf.hold_ms / 4 : REPLY_MS;

	return doubled(ms, k->link.silences, REPLY_MAX_MS) + 2 * line_ms(w, k);
}

static void signal_at(struct world *w, const struct worker *k, uint64_t at, enum link_signal news)
{
	queue_push(w, at, EV_LINK, k->node->index, news,
		   (uint64_t)k->arbiter << 32 | k->link.attempt);
}

/* in: ms after which it is given up. */
static void attempt(struct world *w, struct worker *k, enum link_step step, uint32_t ms)
{
	k->link.step = step;
	k->link.attempt = ++w->serial;
	k->link.due = NEWS_NONE;
	signal_at(w, k, w->now + ms * MS, NEWS_TIMEOUT);
}

/* ---- requests ---- */

/* The kernel repeats lost packets while the connection exists. Now and then a packet waits in a
 * buffer and arrives when the node has given it up. */
static bool passes(struct world *w, struct worker *k, const struct request *r, uint64_t at)
{
	if (worker_path(w, k) == PATH_OK)
		return true;
	if (worker_path(w, k) == PATH_ERROR)
		signal_at(w, k, at, NEWS_BROKEN);
	if (!w->story && rng_chance(&w->rng, 3000))
		witness_send(w, r, at + rng_below(&w->rng, 2 * w->takeover_ms * MS));
	return false;
}

static void send(struct world *w, struct worker *k, enum request_kind kind)
{
	struct link *l = &k->link;
	uint64_t lat = latency_io(w, k);
	/* A block may be read long before its writer gets the answer. */
	uint64_t there = w->story ? lat / 2 : rng_below(&w->rng, lat + 1);
	uint64_t at = w->now + there;
	enum link_fault fault = l->fault;
	struct request r = {
		.kind = kind,
		.worker = k,
		.attempt = l->attempt,
		.session = l->session,
		.life = l->life,
		.start = l->start,
		.blob = kind == REQUEST_WRITE ? l->wr->blob : nullptr,
		.disk_life = kind == REQUEST_WRITE && !worker_replaced(w, k) ? l->wr->life : 0,
		.back_us = lat - there,
	};

	l->fault = LINK_OK;
	w->cover[COVER_REPLY_LOST] += fault == LINK_REPLY_LOST;
	w->cover[COVER_BROKEN_ONE_SIDE] += fault == LINK_BROKEN_HERE || fault == LINK_LOST;
	if (fault == LINK_LOST || !passes(w, k, &r, at))
		return;
	if (fault == LINK_BROKEN_HERE)
		signal_at(w, k, at, NEWS_BROKEN);
	if (fault == LINK_BROKEN_HERE || fault == LINK_LATE)
		at += l->fault_ms * MS;
	r.reply_lost = fault == LINK_REPLY_LOST;
	r.no_room = fault == LINK_NO_ROOM;
	witness_send(w, &r, at);
}

static void ask(struct world *w, struct worker *k)
{
	attempt(w, k, LINK_ASK, reply_ms(w, k));
	send(w, k, k->link.wr != nullptr ? REQUEST_WRITE : REQUEST_READ);
}

static void connect_to(struct world *w, struct worker *k)
{
	struct link *l = &k->link;
	uint64_t lat = latency_io(w, k);

	l->session = 0;
	attempt(w, k, LINK_CONNECT,
		doubled(CONNECT_MS, l->failures, CONNECT_MAX_MS) + 2 * line_ms(w, k));
	l->failures++;
	if (worker_path(w, k) == PATH_ERROR ||
	    (worker_path(w, k) == PATH_OK && !witness_of(w, k)->up &&
	     witness_of(w, k)->how != RETURN_CRASH))
		signal_at(w, k, w->now + lat, NEWS_BROKEN);
	else if (worker_path(w, k) == PATH_OK && witness_of(w, k)->up)
		signal_at(w, k, witness_answers_at(w, witness_of(w, k)) + 2 * lat + 5 * MS,
			  NEWS_CONNECTED);
}

/* A new connection reads the header first. */
static void hello(struct world *w, struct worker *k)
{
	w->cover[COVER_CONNECTED]++;
	attempt(w, k, LINK_HELLO, reply_ms(w, k));
	k->link.session = k->link.attempt;
	k->link.life = witness_of(w, k)->up ? witness_of(w, k)->life : 0;
	send(w, k, REQUEST_HELLO);
}

static void pause_for(struct world *w, struct worker *k)
{
	uint32_t ms = doubled(PAUSE_MS, k->link.failures, PAUSE_MAX_MS);

	k->link.session = 0;
	attempt(w, k, LINK_PAUSE,
		w->story ? ms : ms / 2 + (uint32_t)rng_below(&w->rng, ms / 2 + 1));
}

/* ---- one after the other ---- */

static struct wr *next_write(const struct worker *k)
{
	struct wr *wr = k->wr;

	for (uint32_t i = 0; i < WRITES_EACH && k->writes_open > 0; i++)
		if (wr[i].state == WR_ACTIVE)
			return &wr[i];
	return nullptr;
}

static struct rd *next_read(const struct worker *k)
{
	struct rd *rd = k->rd, *first = nullptr;

	for (uint32_t i = 0; i < k->rd_top; i++)
		if (rd[i].used && rd[i].parked &&
		    (first == nullptr || rd[i].serial < first->serial))
			first = &rd[i];
	return first;
}

void link_serve(struct world *w, struct worker *k)
{
	struct link *l = &k->link;

	if (l->step != LINK_IDLE || !worker_runs(k))
		return;
	l->wr = next_write(k);
	l->rd = l->wr == nullptr ? next_read(k) : nullptr;
	if (l->rd != nullptr)
		l->rd->parked = false;
	if (l->wr == nullptr && l->rd == nullptr)
		return;
	l->ahead_epoch = 0;
	if (l->session != 0)
		ask(w, k);
	else
		connect_to(w, k);
}

static void answer(struct world *w, struct worker *k, bool done)
{
	struct link *l = &k->link;
	struct wr *wr = l->wr;
	struct rd *rd = l->rd;

	l->wr = nullptr;
	l->rd = nullptr;
	l->step = LINK_IDLE;
	l->attempt = 0;
	if (wr != nullptr) {
		l->ahead_epoch = done ? wr->depoch : 0;
		l->ahead_ms = wr->start_ms;
		l->ahead_us = wr->start_us;
		worker_answered(w, wr, done ? IO_DONE : IO_FAILED);
	} else {
		rd->failing |= !done || (w->renewals.on && worker_replaced(w, k));
		read_end(w, rd);
	}
	link_serve(w, k);
}

void link_read_ahead(struct world *w, struct worker *k)
{
	for (uint32_t i = 0; i < w->nodes; i++)
		for (uint32_t c = 0; c < 2; c++) {
			blob_put(w, k->link.ahead[i][c]);
			k->link.ahead[i][c] = blob_get(w->arbiter[k->disk].copy[i][c]);
		}
}

bool link_take_read(struct world *w, struct worker *k, struct rd *rd)
{
	struct link *l = &k->link;
	bool there = l->ahead_epoch != 0 && l->ahead_epoch == rd->depoch;

	l->ahead_epoch = 0;
	if (!there || worker_replaced(w, k))
		return false;
	rd->start_ms = l->ahead_ms;
	rd->start_us = l->ahead_us;
	for (uint32_t i = 0; i < w->nodes; i++)
		for (uint32_t c = 0; c < 2; c++) {
			blob_put(w, rd->seen[i][c]);
			rd->seen[i][c] = l->ahead[i][c];
			l->ahead[i][c] = nullptr;
		}
	return true;
}

/* ---- what it hears ---- */

static void heard_hello(struct world *w, struct worker *k, enum link_signal news)
{
	struct link *l = &k->link;

	if (news == NEWS_DONE) {
		l->failures = 0;
		l->known = true;
		ask(w, k);
	} else if (news == NEWS_REFUSED) {
		l->failures = 0;
		l->session = 0;
		answer(w, k, false);
	} else {
		pause_for(w, k);
	}
}

static void heard_answer(struct world *w, struct worker *k, enum link_signal news)
{
	struct link *l = &k->link;

	if (news == NEWS_DONE) {
		l->silences = 0;
		answer(w, k, true);
	} else if (news == NEWS_REFUSED) {
		answer(w, k, false);
	} else {
		l->silences += news == NEWS_TIMEOUT;
		connect_to(w, k);
	}
}

static void heard(struct world *w, struct worker *k, enum link_signal news)
{
	if (news != NEWS_DONE && news != NEWS_CONNECTED && k->link.wr != nullptr)
		worker_unanswered(w, k->link.wr);
	switch (k->link.step) {
	case LINK_IDLE:
		break;
	case LINK_PAUSE:
		connect_to(w, k);
		break;
	case LINK_CONNECT:
		if (news == NEWS_CONNECTED)
			hello(w, k);
		else
			pause_for(w, k);
		break;
	case LINK_HELLO:
		heard_hello(w, k, news);
		break;
	case LINK_ASK:
		heard_answer(w, k, news);
		break;
	}
}

void link_event(struct world *w, const struct ev *e)
{
	struct worker *k = &w->node[e->node].worker[e->arg >> 32];
	struct link *l = &k->link;
	enum link_signal news = (enum link_signal)e->epoch;

	if (l->attempt != (uint32_t)e->arg || l->step == LINK_IDLE)
		return;
	if (worker_runs(k)) {
		heard(w, k, news);
		return;
	}
	/* An answer that has arrived counts before the timeout. */
	if (l->due == NEWS_NONE || l->due == NEWS_TIMEOUT)
		l->due = news;
	if (l->wr != nullptr)
		worker_unanswered(w, l->wr);
}

void link_hear(struct world *w, const struct request *r, enum link_signal news)
{
	const struct worker *k = r->worker;

	if (news != NEWS_NONE && !r->reply_lost && worker_path(w, k) == PATH_OK &&
	    k->link.attempt == r->attempt)
		signal_at(w, k, w->now + r->back_us, news);
}

/* ---- the worker ---- */

void link_continue(struct world *w, struct worker *k)
{
	enum link_signal due = k->link.due;

	k->link.due = NEWS_NONE;
	if (due != NEWS_NONE)
		heard(w, k, due);
	link_serve(w, k);
}

void link_drop(struct world *w, struct worker *k)
{
	struct link *l = &k->link;

	for (uint32_t i = 0; i < w->nodes; i++)
		for (uint32_t c = 0; c < 2; c++) {
			blob_put(w, l->ahead[i][c]);
			l->ahead[i][c] = nullptr;
		}
	l->ahead_epoch = 0;
	l->step = LINK_IDLE;
	l->attempt = l->session = l->failures = l->silences = 0;
	l->wr = nullptr;
	l->rd = nullptr;
	l->due = NEWS_NONE;
}

void link_daemon(struct worker *k)
{
	k->link.start++;
	k->link.known = false;
}

bool link_opens(const struct world *w, const struct worker *k)
{
	const struct witness *x = witness_of(w, k);

	return x == nullptr || k->link.known ||
	       (worker_path(w, k) == PATH_OK && x->up && !x->empty &&
		witness_answers_at(w, x) == w->now);
}

void link_fault(struct world *w, struct worker *k, uint32_t param)
{
	k->link.fault = (enum link_fault)(param % 8);
	k->link.fault_ms = param / 8;
	TRACE(w, "node %u: its next request to the witness: %s %u", k->node->id,
	      link_fault_name[k->link.fault], k->link.fault_ms);
}
