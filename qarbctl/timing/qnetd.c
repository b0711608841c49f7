/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The times of a pair whose arbiter is a corosync-qnetd. */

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
			      .timeout_ms = v->policy.timeout_ms,
			      .dead_ms = line_ms };
	timing_derive(s);
	if (line_ms == 0)
		v->suggestion.bound = TIMES_BY_QNETD;
	v->advance = qnetd_advance(&v->policy);
	v->suggested = qnetd_advance(s);
}
