/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "protocol/protocol.h"

#include <string.h>

enum protocol_kind protocol_for(const struct policy *policy)
{
	return policy_has_slots(policy) ? PROTOCOL_SLOTS : PROTOCOL_PAIR;
}

void protocol_init(struct protocol *p, const struct identity *me)
{
	memset(p, 0, sizeof(*p));
	p->kind = me->protocol;
	p->node_id = me->node_id;
	if (p->kind == PROTOCOL_PAIR)
		pair_init(&p->pair, me);
	else
		arb_init(&p->arb, me);
}

void protocol_step(struct protocol *p, const struct event *e, struct actions *out)
{
	out->count = 0;
	out->log_events_dropped = 0;
	if (p->kind == PROTOCOL_PAIR)
		pair_step(&p->pair, e, out);
	else
		arb_step(&p->arb, e, out);
}

uint64_t protocol_deadline_ms(const struct protocol *p)
{
	if (p->kind == PROTOCOL_PAIR)
		return pair_deadline_ms(&p->pair);
	return arb_deadline_ms(&p->arb);
}

uint64_t protocol_recheck_asked_ms(const struct protocol *p)
{
	if (p->kind == PROTOCOL_PAIR)
		return p->pair.recheck.asked_ms;
	return arb_recheck_asked_ms(&p->arb);
}

const struct decree *protocol_decree(const struct protocol *p)
{
	return p->kind == PROTOCOL_PAIR ? &p->pair.decree : &p->arb.decree;
}

void protocol_log_names(const struct protocol *p, struct log_event_record *r)
{
	if (p->kind == PROTOCOL_PAIR)
		r->ring = p->pair.view.ring;
	else
		arb_log_names(&p->arb, r);
}

void protocol_report(const struct protocol *p, uint64_t now_ms, struct arb_status *s)
{
	if (p->kind == PROTOCOL_PAIR)
		pair_report(&p->pair, now_ms, s);
	else
		arb_report(&p->arb, now_ms, s);
}
