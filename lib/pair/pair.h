/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The rules by which one node of a pair uses an unmodified corosync-qnetd (qnetd-protocol.md).
 * They take the place of lib/core, and are as pure: time enters only with the inputs, and the state
 * has no pointers.
 *
 * After each step, the caller must save pair_remember() first, and then carry out the actions in
 * order. It must pass on all waiting events before a tick, because only a tick gives up on a silent
 * server or voter.
 */
#ifndef QARB_PAIR_PAIR_H
#define QARB_PAIR_PAIR_H

#include "model/action.h"
#include "pair/state.h"

void pair_init(struct pair *p, const struct identity *me);

/* Process one event and append the resulting actions, whose count must be 0. Events that concern
 * slots or the watchdog are ignored, and each request for an eviction is refused. */
void pair_step(struct pair *p, const struct event *e, struct actions *actions);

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
