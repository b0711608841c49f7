/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Tracks whether the voter has seen a new restriction, such as a shorter lease. */
#include "core/vote/vote.h"

void recall_begin(struct arb *a, struct recall *r)
{
	r->open = true;
	r->generation = a->vote.publication.generation + 1;
	r->since_ms = a->now_ms;
	a->vote.republish = true;
}

void recall_heard(struct recall *r, const struct event_poll *p)
{
	if (r->open && p->generation >= r->generation && p->start_ms >= r->since_ms)
		r->open = false;
}
