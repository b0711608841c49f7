/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "rules/feed.h"

#include <string.h>

#include "base/util.h"
#include "rules/fitness.h"
#include "rules/timing.h"

#define EMIT(f, ...) (f)->emit((f)->user, &(struct event){ .type = __VA_ARGS__ })

/* returns: how long after its last feeding the watchdog fires, or 0 if no watchdog is armed. */
static uint32_t watchdog_fires_ms(const struct policy *policy, uint32_t timeout_ms)
{
	return timeout_ms != 0 ? timing_watchdog_ms(policy, timeout_ms) : 0;
}

void feed_watchdog(struct feed *f, const struct policy *policy, uint32_t timeout_ms)
{
	uint32_t watchdog_ms = watchdog_fires_ms(policy, timeout_ms);

	if (watchdog_ms == f->watchdog_ms)
		return;
	f->watchdog_ms = watchdog_ms;
	EMIT(f, EVENT_WATCHDOG, .u.watchdog_ms = watchdog_ms);
}

void feed_config(struct feed *f, const struct policy *policy, const struct nodelist *nodes,
		 bool short_lease, uint32_t watchdog_timeout_ms)
{
	struct event e = { .type = EVENT_CONFIG, .u.policy = *policy };

	/* With a longer lease the watchdog is fed for longer. The first block that publishes the
	 * new lease must publish the new watchdog time too. */
	if (f->watchdog_ms != 0 && watchdog_fires_ms(policy, watchdog_timeout_ms) > f->watchdog_ms)
		feed_watchdog(f, policy, watchdog_timeout_ms);
	if (short_lease)
		e.u.policy.outage_ms = e.u.policy.grace_max_ms = 0;
	f->emit(f->user, &e);
	EMIT(f, EVENT_NODELIST, .u.nodelist = *nodes);
}

/* A node outside the ring has no device. */
static bool has_device(const struct voter_report *r, uint32_t node_id)
{
	for (uint32_t i = 0; i < r->members.count; i++)
		if (r->members.node_id[i] == node_id)
			return r->peer_registered[i];
	return false;
}

/* Emit an event for each peer in m whose device registration has changed to `registered`. */
static void feed_peers(struct feed *f, const struct voter_report *r, const struct members *m,
		       bool registered)
{
	for (uint32_t i = 0; i < m->count; i++) {
		uint32_t id = m->node_id[i];

		if (id != f->node_id && has_device(r, id) == registered &&
		    has_device(&f->voter, id) != registered)
			EMIT(f, EVENT_PEER_DEVICE, .u.device = { id, registered });
	}
}

void feed_corosync(struct feed *f, const struct voter_report *r)
{
	struct voter_report *known = &f->voter;
	bool new_instance = r->host_life != known->host_life;

	if (new_instance) {
		EMIT(f, EVENT_COROSYNC, .u.host_life = r->host_life);
		memset(known, 0, sizeof(*known));
	}
	if (r->host_life == 0)
		return;
	if (new_instance || r->registered != known->registered)
		EMIT(f, EVENT_DEVICE, .u.device.registered = r->registered);
	if (!ring_none(&r->ring) &&
	    (!ring_same(&r->ring, &known->ring) || !members_same(&r->members, &known->members)))
		EMIT(f, EVENT_VIEW, .u.view = { .ring = r->ring, .members = r->members });
	feed_peers(f, r, &known->members, false);
	feed_peers(f, r, &r->members, true);
	if (new_instance || r->quorate != known->quorate)
		EMIT(f, EVENT_QUORATE, .u.quorate = r->quorate);
	*known = *r;
}

void feed_start(struct feed *f, const struct heuristics *h, const struct voter_report *r,
		const struct publication *left)
{
	/* Until the checks have results, report the node as fit with a score of 0. That score tells
	 * the core that the checks have not passed yet. */
	if (h != nullptr && h->count != 0) {
		struct fitness pending = { .known = true,
					   .fit = true,
					   .run_ms = fitness_run_ms(h) };

		for (uint32_t i = 0; i < h->count; i++)
			pending.score_max += h->check[i].score;
		feed_fitness(f, &pending);
	}
	feed_corosync(f, r);
	/* The core publishes nothing before this event, so it is also sent at the first start. */
	EMIT(f, EVENT_PUBLICATION, .u.publication = *left);
}

void feed_weight(struct feed *f, uint32_t weight)
{
	if (weight == f->weight)
		return;
	f->weight = weight;
	EMIT(f, EVENT_WEIGHT, .u.weight = weight);
}

void feed_fitness(struct feed *f, const struct fitness *fitness)
{
	if (fitness->known)
		EMIT(f, EVENT_FITNESS, .u.fitness = *fitness);
}

void feed_bridge(struct feed *f, const struct bridge_record *r)
{
	const struct bridge_record *known = &f->bridge;

	/* Pass on fencings and Pacemaker's state first, because they can prevent an eviction. The
	 * progress reports come last, because they can start the next eviction. */
	for (uint32_t i = 0; i < min_u32(r->fenced.count, NODES_MAX); i++) {
		for (uint32_t k = 0; k < FENCING_RESULT_COUNT; k++) {
			uint64_t known_ms = i < known->fenced.count ? known->fenced.node[i].at_ms[k]
								    : 0;

			if (r->fenced.node[i].at_ms[k] != known_ms)
				EMIT(f, EVENT_FENCED,
				     .u.fencing = { .node_id = r->fenced.node[i].node_id,
						    .action = FENCE_REBOOT,
						    .result = (enum fencing_result)k,
						    .at_ms = r->fenced.node[i].at_ms[k] });
		}
	}
	if (memcmp(&r->facts, &known->facts, sizeof(r->facts)) != 0)
		EMIT(f, EVENT_BRIDGE, .u.bridge = r->facts);
	for (uint32_t i = 0; i < min_u32(r->report_count, EVICT_ORDERS_MAX); i++)
		if (memcmp(&r->report[i], &known->report[i], sizeof(r->report[i])) != 0)
			EMIT(f, EVENT_EVICT_REPORT, .u.report = r->report[i]);
	memcpy(&f->bridge, r, sizeof(*r));
}

void feed_leave(struct feed *f)
{
	if (f->leaving)
		return;
	f->leaving = true;
	f->emit(f->user, &(struct event){ .type = EVENT_LEAVE });
}
