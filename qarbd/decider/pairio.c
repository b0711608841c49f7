/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/decider/pairio.h"

#include <string.h>

#include "qarbd/decider/runfile.h"
#include "qarbd/shared/log.h"
#include "sys/clock.h"

/* Increase the first number if the meaning of struct pair_memory changes. */
#define PAIRIO_LAYOUT ((uint64_t)1 << 32 | sizeof(struct pair_memory))

struct pairio_file {
	uint64_t layout;
	LATEST_OF(struct pair_memory, memory);
	_Atomic uint64_t silent_until_ms; /* the file of release 0.4.0 ends before it */
};

void pairio_open(struct pairio *io, const char *path)
{
	io->file = runfile_map(path, sizeof(*io->file), PAIRIO_LAYOUT);
}

void pairio_start(struct pairio *io, struct shm *m, const struct identity *me)
{
	struct pair_past past = { .peer_is_older = atomic_load(&m->peer_is_older) };

	io->m = m;
	if (io->file != NULL) {
		(void)LATEST_GET(&io->file->memory, &past.memory);
		past.silent_until_ms = atomic_load(&io->file->silent_until_ms);
	}
	pair_init(&io->pair, me, &past);
}

static void pairio_send_orders(struct pairio *io)
{
	for (uint32_t i = 0; i < io->out.order_count; i++) {
		const struct qnet_order *order = &io->out.order[i];

		if (order->connection != io->broken &&
		    !queue_put(&io->m->qnet_orders.queue, order, sizeof(*order)))
			io->broken = order->connection;
	}
	if (io->out.order_count != 0)
		shm_wake(io->m, PROC_DISK0);
}

static void pairio_log(struct pairio *io)
{
	for (uint32_t i = 0; i < io->out.log_count; i++) {
		struct log_event_record r = { .now_ms = io->pair.now_ms,
					      .log = io->out.log[i],
					      .ring = io->pair.view.ring };

		queue_put(&io->m->log_events.queue, &r, sizeof(r));
		shm_wake(io->m, PROC_SERVICE);
	}
}

/* A restarted decider keeps the times of its predecessor until it knows the peer. */
static void pairio_publish_needs(struct pairio *io)
{
	enum pair_timeouts timeouts = io->pair.timeouts;
	bool older = io->pair.peer_is_older;

	atomic_store(&io->m->vote_ends_with_daemon, !pair_vote_outlasts_daemon(&io->pair));
	if (timeouts != PAIR_TIMEOUTS_AS_THEY_ARE &&
	    atomic_exchange(&io->m->pair_timeouts, timeouts) != timeouts)
		shm_wake(io->m, PROC_CLUSTER);
	if (atomic_exchange(&io->m->peer_is_older, older) != older)
		shm_wake(io->m, PROC_CLUSTER);
}

/* Carry out a step, in the order that pair.h demands. */
static void pairio_apply(struct pairio *io)
{
	struct pair_past past = pair_remember(&io->pair);

	if (io->file != NULL) {
		atomic_store(&io->file->silent_until_ms, past.silent_until_ms);
		LATEST_PUT(&io->file->memory, &past.memory);
	}
	if (io->out.publishes)
		shm_publish(io->m, &io->pair.publication);
	pairio_send_orders(io);
	if (io->out.greets) {
		LATEST_PUT(&io->m->pair_hello, &io->out.hello);
		shm_wake(io->m, PROC_CLUSTER);
	}
	pairio_publish_needs(io);
	pairio_log(io);
	if (io->out.left) {
		atomic_store(&io->m->left, 1);
		shm_wake(io->m, PROC_SUPERVISOR);
	}
}

void pairio_step(struct pairio *io, const struct event *e)
{
	if (e->type == EVENT_ASK) {
		struct evict_verdict no = { .number = e->u.ask.number, .gate = EVICT_GATE_OFF };

		queue_put(&io->m->verdicts.queue, &no, sizeof(no));
		shm_wake(io->m, PROC_SERVICE);
	}
	pair_event(&io->pair, e, &io->out);
	pairio_apply(io);
}

static bool pairio_next_news(struct pairio *io, struct qnet_news *news)
{
	/* The server must never see a gap, so an order that did not fit ends its connection. */
	if (io->broken != io->reported_broken) {
		*news = (struct qnet_news){ .type = QNET_CLOSED, .connection = io->broken };
		io->reported_broken = io->broken;
		return true;
	}
	return queue_take(&io->m->qnet_news.queue, news, sizeof(*news)) == sizeof(*news);
}

static void pairio_feed_votequorum(struct pairio *io, const struct voter_report *voter)
{
	struct pair_votequorum now = {
		.waits_for_all = atomic_load(&io->m->wait_for_all) == IPC_WFA_ON,
		.peer_polls = voter->peer_polls,
		.peer_votes = voter->peer_votes,
	};

	if (memcmp(&now, &io->pair.votequorum, sizeof(now)) == 0)
		return;
	pair_observe(&io->pair, &now, clock_now_ms(), &io->out);
	pairio_apply(io);
}

void pairio_feed(struct pairio *io, const struct voter_report *voter)
{
	struct qnet_news news;
	struct pair_heard heard;

	pairio_feed_votequorum(io, voter);
	while (queue_take(&io->m->pair_hellos.queue, &heard, sizeof(heard)) == sizeof(heard)) {
		pair_hear(&io->pair, &heard, clock_now_ms(), &io->out);
		pairio_apply(io);
	}
	while (pairio_next_news(io, &news)) {
		pair_news(&io->pair, &news, clock_now_ms(), &io->out);
		pairio_apply(io);
	}
}
