/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/plan/expected_times.h"

static bool acts_on_checks(const struct policy *p)
{
	return p->on_loss != SELF_NOTHING || p->evict_on_score;
}

struct expected_times expected_times_of_file(const struct config_items *items,
					     const struct config *c, struct config_problems *lacks)
{
	static struct config_problems sbd;
	bool has_checks = c->heuristics.count != 0 && !c->policy.fitness_only_ranks;
	struct expected_times o = {
		.node_count = c->nodes.count,
		.links = c->links,
		.self_fences = c->watchdog[0] != 0 || c->policy.on_loss != SELF_NOTHING,
		.removes_unfit = has_checks && acts_on_checks(&c->policy),
		.patient = end_consensus_check_file(items, c, lacks),
	};

	sbd.count = 0;
	if (o.patient.paths != PATHS_ELSEWHERE && !sbd_allows(nullptr, &c->policy, &sbd)) {
		o.patient.cannot_end = true;
		config_problem(lacks, "%s", sbd.line[0]);
	}
	return o;
}

struct expected_times expected_times_of_daemon(const struct ipc_status *s,
					       struct config_problems *lacks)
{
	const struct policy *p = &s->arb.policy;
	struct expected_times o = {
		.node_count = s->node_count,
		.links = { s->link_kept_ms, s->link_return_ms },
		.self_fences = s->arb.evict.watchdog_ms != 0 || p->on_loss != SELF_NOTHING,
		.removes_unfit = s->fitness.count != 0 && acts_on_checks(p),
	};

	if (p->end_consensus)
		o.patient = end_consensus_check_running(lacks);
	return o;
}

struct policy expected_times_in_effect(const struct expected_times *o, const struct policy *p)
{
	struct policy effective = *p;

	if (o->patient.cannot_end)
		effective.end_consensus = false;
	return effective;
}

/* Without a second path, or if it cannot hear the other survivors, qarbd ends the wait only when
 * the default times would. */
struct times_advance expected_times_advance(const struct expected_times *o, const struct policy *p,
					    uint64_t takeover_ms)
{
	struct policy effective = expected_times_in_effect(o, p);
	struct times_advance a = times_advance(&effective, takeover_ms, o->beat_ms_max);

	if (a.ended && (o->patient.paths == PATHS_SHARED || o->patient.deaf))
		a.failover_ms = max_u64(a.failover_ms,
					timing_default_detection_ms(p, o->node_count));
	return a;
}

struct times_tolerance expected_times_tolerance(const struct expected_times *o,
						const struct policy *p)
{
	struct policy effective = expected_times_in_effect(o, p);
	struct times_tolerance t = times_tolerance(&effective, o->links, o->self_fences);

	if (effective.end_consensus && (o->patient.paths == PATHS_SHARED || o->patient.no_pair))
		t.link_cut_ms = times_one_path_cut_ms(p, o->links);
	/* A cut may fail a heuristic, such as gateway. The unfit node is then removed after more
	 * than dead_ms. */
	if (o->removes_unfit)
		t.link_cut_ms = min_u64(t.link_cut_ms, p->dead_ms);
	return t;
}
