/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The rules by which one node of a pair uses an unmodified corosync-qnetd (doc/qnetd-protocol.md).
 * They take the place of lib/core, and are as pure: time enters only with the inputs, and the state
 * has no pointers.
 *
 * Each step fills `out`. The caller must save pair_remember() first, then publish,
 * and only then send the orders and the hello. It must pass on all waiting inputs before a tick,
 * because only a tick gives up on a silent server or voter.
 */
#ifndef QARB_PAIR_PAIR_H
#define QARB_PAIR_PAIR_H

#include "pair/state.h"

enum { PAIR_ORDERS_MAX = 8, PAIR_LOGS_MAX = 8 };

struct pair_output {
	bool publishes; /* pair.publication has changed */
	bool greets;	/* send `hello` to both nodes */
	bool left;	/* the shutdown is complete */
	struct pair_hello hello;
	uint32_t order_count;
	uint32_t log_count;
	struct qnet_order order[PAIR_ORDERS_MAX];
	struct log_event log[PAIR_LOGS_MAX];
};

/* in: past, the last pair_remember(). */
void pair_init(struct pair *p, const struct identity *me, const struct pair_past *past);

/* Events that concern slots, evictions or the watchdog are ignored. */
void pair_event(struct pair *p, const struct event *e, struct pair_output *out);
void pair_news(struct pair *p, const struct qnet_news *news, uint64_t now_ms,
	       struct pair_output *out);
void pair_hear(struct pair *p, const struct pair_heard *heard, uint64_t now_ms,
	       struct pair_output *out);
void pair_observe(struct pair *p, const struct pair_votequorum *votequorum, uint64_t now_ms,
		  struct pair_output *out);

/* The latest time for the next EVENT_TICK; UINT64_MAX if nothing is due. */
static inline uint64_t pair_deadline_ms(const struct pair *p)
{
	return p->deadline_ms;
}

/* What the next decider needs in order to keep the vote. */
struct pair_past pair_remember(const struct pair *p);

/* May the daemon exit without a "no", so that the next one keeps a lone vote? */
bool pair_vote_outlasts_daemon(const struct pair *p);

void pair_report(const struct pair *p, uint64_t now_ms, struct arb_status *s);

#endif
