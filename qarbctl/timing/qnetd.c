/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The times of a pair whose arbiter is a corosync-qnetd, and their text. */
#include <inttypes.h>

#include "qarbctl/timing/timing.h"

/* Nothing is decided ahead. The vote comes with the next ring, or else after the takeover time. */
static struct times_advance qnetd_advance(const struct policy *p)
{
	uint64_t takeover_ms = timing_qnetd_takeover_ms(p), ring_ms = timing_ring_ms(p);

	return (struct times_advance){
		.takeover_ms = takeover_ms,
		.decided_ms = takeover_ms,
		.ring_ms = ring_ms,
		.failover_ms = max_u64(takeover_ms, timing_detection_ms(p)),
		.in_time = takeover_ms <= ring_ms,
		.missing_ms = takeover_ms - min_u64(takeover_ms, ring_ms),
	};
}

void timing_qnetd_complete(struct timing_view *v)
{
	struct policy *s = &v->suggestion.policy;
	uint32_t line_ms = v->suggestion.bound == TIMES_BY_LINE ? s->dead_ms : 0;

	*s = (struct policy){ .qnetd = true,
			      .token_ms = s->token_ms,
			      .consensus_ms = s->consensus_ms,
			      .heartbeat_ms = s->heartbeat_ms,
			      .outage_ms = s->outage_ms,
			      .dead_ms = line_ms };
	timing_derive(s);
	if (line_ms == 0)
		v->suggestion.bound = TIMES_BY_QNETD;
	v->advance = qnetd_advance(&v->policy);
	v->suggested = qnetd_advance(s);
}

void timing_qnetd_print(const struct timing_view *v)
{
	const struct policy *p = &v->policy;
	struct policy lone = *p;

	lone.hold_ms = max_u32(p->outage_ms, p->hold_ms);
	(void)printf("qarb, with a qnetd\n");
	print_time("dead_ms", p->dead_ms, "qarbd derives the times of votequorum from it");
	print_time("interval_ms", p->interval_ms, "dead_ms / 8: time between echoes");
	print_time("hold_ms", p->hold_ms,
		   "dead_ms / 2: how long a node keeps the vote after its last echo");
	print_time("outage_ms", lone.hold_ms,
		   "the same for the last node, once the other is fenced or has left");
	print_time("qnetd drops", (uint64_t)p->qnetd_heartbeat_ms * 3 / 2,
		   "1.5 times the heartbeat that qarbd has asked for: a node that is silent for "
		   "this long");
	print_time("takeover (X)", v->advance.takeover_ms,
		   "the qnetd has dropped a silent node, and that node's vote has ended");
	(void)printf("results\n");
	print_time("failover", v->advance.failover_ms, "the longer of detection and X");
	print_time("lone start", timing_own_takeover_ms(&lone),
		   "a node that boots without the other waits out that node's outage_ms");
}
