/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * One interface for the two protocols that decide the vote: lib/core for arbiters with slots, and
 * lib/pair for a qnetd. The daemon, its flight recorder, `qarbctl replay` and qarbctl's predictions
 * all step the rules through it.
 *
 * Both protocols take events and return actions. Their state has no pointers, so a copy is a
 * snapshot. Carry out the actions in order, and pass on all waiting events before a tick.
 */
#ifndef QARB_PROTOCOL_PROTOCOL_H
#define QARB_PROTOCOL_PROTOCOL_H

#include "core/arb.h"
#include "pair/pair.h"

struct protocol {
	enum protocol_kind kind;
	uint32_t node_id;
	/* For the questions that only one of them can answer. */
	union {
		struct arb arb;	  /* PROTOCOL_SLOTS */
		struct pair pair; /* PROTOCOL_PAIR */
	};
};

enum protocol_kind protocol_for(const struct policy *policy);

void protocol_init(struct protocol *p, const struct identity *me);

/* Process one event, and replace the actions in out. This cannot fail, and takes bounded time. */
void protocol_step(struct protocol *p, const struct event *e, struct actions *out);

/* The latest time for the next EVENT_TICK; UINT64_MAX if nothing is due. */
uint64_t protocol_deadline_ms(const struct protocol *p);

/* The last request to run all checks again (rules/recheck.h), or 0. */
uint64_t protocol_recheck_asked_ms(const struct protocol *p);

const struct decree *protocol_decree(const struct protocol *p);

/* Fill in the ring and the slot map for a log event of the last step. */
void protocol_log_names(const struct protocol *p, struct log_event_record *r);

/* Fill s with the state at now_ms. */
void protocol_report(const struct protocol *p, uint64_t now_ms, struct arb_status *s);

#endif
