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
			      .timeout_ms = v->policy.timeout_ms,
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
	uint32_t lease_ms = timing_qnetd_lease_ms(p);

	(void)printf("qarb, with a qnetd\n");
	timing_print_time("dead_ms", p->dead_ms, "without fencing, sync_timeout follows from it");
	timing_print_time(
		"outage_ms", lease_ms,
		"how long a node that already serves alone keeps the vote without the qnetd");
	timing_print_time(
		"takeover (X)", v->advance.takeover_ms,
		"1.5 times the heartbeat that qarbd has asked for: the qnetd has dropped a "
		"silent node");
	(void)printf("if Pacemaker fences first, or sbd covers the pair\n");
	timing_print_cutoff(p);
	timing_print_time("head start", QNETD_HEAD_START_MS,
			  "a node that boots or reconnects alone waits for the other to connect");
	timing_print_time(
		"sbd's cover", (uint64_t)timing_qnetd_sbd_cover_s(p) * 1000,
		"Pacemaker must wait so much longer than sbd's watchdog; the lease is then at "
		"most 11.5 s");
	(void)printf("otherwise\n");
	timing_print_time("lone start", timing_qnetd_wait_ms(p),
			  "that node waits out the other's outage_ms and timeout");
	(void)puts(TIMING_RESULTS);
	timing_print_time("failover", v->advance.failover_ms, "the longer of detection and X");
}
