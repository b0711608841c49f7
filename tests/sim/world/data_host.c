/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: the host of a schedule with data. It has one witness or disk, and the times of a story. */
#include <string.h>

#include "rules/timing.h"
#include "tests/sim/data/host.h"
#include "tests/sim/world/world.h"

const bool host_has_qnetd = false;

static struct world world;
static struct host_faults faults;
static struct host_view views[NODES_MAX];
static struct {
	bool outdated, primary;
} recorded[NODES_MAX];

void host_open(struct rng *r, uint32_t nodes, const struct release *previous, bool verbose)
{
	struct world *w = &world;
	struct policy *p = &w->policy;

	memset(w, 0, sizeof(*w));
	memset(views, 0, sizeof(views));
	memset(recorded, 0, sizeof(recorded));
	faults = (struct host_faults){};
	w->class = CLASS_STORY;
	w->story = w->plain = w->has_data = true;
	w->timing = OWN_TIMINGS + PROFILE_DEFAULT;
	w->trace = verbose ? stdout : nullptr;
	w->previous = previous;
	w->arbiters = 1;
	w->witnesses = rng_chance(r, 7000);
	world_open(w, rng_next(r), nodes);
	w->plain = false;
	w->plan.phase = PHASE_FAULTS;
	p->algorithm = nodes == 4 ? ALGORITHM_FFSPLIT : ALGORITHM_LMS;
	config_votes(w);
	p->tie_breaker = (enum tie_breaker)rng_below(r, 2);
	p->workload = p->workload_auto = rng_chance(r, 8500);
	p->cold_start = COLD_START_LAST;
	p->poll_ahead = true;
	p->outage_ms = OUTAGE_MS_DEFAULT;
	p->grace_max_ms = timing_grace_ms(p->outage_ms);
	p->wait_max_ms = STRETCH_MS;
	p->rest_ms = w->witnesses != 0 ? 10000 : 0;
	timing_derive_line(p);
}

void host_close(void)
{
	world_close(&world);
}

static bool runs_today(const struct node *n)
{
	return n->proc[PROC_DECIDER].alive && !is_previous(n->release);
}

/* The disk follows within a tick, so a power cut can lose the last order. */
static void run_record(uint32_t i)
{
	const struct node *n = &world.node[i];

	if (!runs_today(n))
		return;
	recorded[i].outdated = record_holds(arb_outdated_record(n->decider.arb),
					    recorded[i].outdated);
	recorded[i].primary = record_holds(arb_primary_record(n->decider.arb), recorded[i].primary);
}

const char *host_run_until(uint64_t now_ms)
{
	queue_run(&world, now_ms * MS);
	for (uint32_t i = 0; i < world.nodes; i++)
		run_record(i);
	return world.violation.found ? world.violation.why : nullptr;
}

void host_act(uint32_t i, enum host_act act)
{
	struct world *w = &world;
	struct node *n = &w->node[i];

	switch (act) {
	case HOST_POWER_ON:
	case HOST_POWER_OFF:
		proc_power(w, n, act == HOST_POWER_ON);
		break;
	case HOST_CLUSTER_START:
		queue_push(w, w->now + MS, EV_CS_START, i, n->boot, 0);
		break;
	case HOST_CLUSTER_STOP:
		if (n->proc[PROC_SUPERVISOR].alive) {
			fault_do(w, OP_CLUSTER_STOP, n, 0, 0);
		} else {
			vq_stop(w, n, true);
			voter_notify(w, n);
		}
		break;
	case HOST_DAEMON_START:
		proc_start_daemon(w, n);
		break;
	case HOST_DAEMON_STOP:
		proc_leave(w, n);
		break;
	case HOST_DAEMON_KILL:
		proc_kill_all(w, n);
		break;
	case HOST_ALONE:
		alone_declare(w, n);
		break;
	}
}

/* A boot repairs a node's path, so the cuts are set anew each time. */
void host_set_faults(const struct host_faults *f)
{
	struct world *w = &world;
	uint32_t part[PEERS] = {};

	for (uint32_t i = 0; i < w->nodes; i++) {
		struct worker *k = &w->node[i].worker[0];
		bool is_cut = f->arbiter_is_off || (f->cut & 1U << i) != 0;

		part[i] = (f->isolated & 1U << i) != 0;
		if (!w->node[i].power || is_cut == (k->path != PATH_OK))
			continue;
		TRACE(w, "node %u: its path %s", i + 1, is_cut ? "hangs" : "is back");
		k->path = is_cut ? PATH_HANG : PATH_OK;
		if (!is_cut)
			worker_path_ok(w, k);
	}
	if (f->isolated != faults.isolated)
		fault_split(w, part);
	faults = *f;
}

static bool has_had_a_round(uint32_t i)
{
	static struct arb_status status;

	return host_status(i, &status) && status.round_age_ms != 0;
}

struct host_view host_view(uint32_t i)
{
	const struct node *n = &world.node[i];
	struct host_view *v = &views[i];
	bool had_started = v->has_started;

	if (!n->vq.up)
		*v = (struct host_view){};
	else if (!n->vq.sync && n->vq.ring >= 0)
		*v = (struct host_view){ .members = (uint32_t)world.net.ring[n->vq.ring].members,
					 .quorate = n->vq.notified };
	v->corosync = n->vq.up;
	v->daemon = n->proc[PROC_SUPERVISOR].alive;
	v->is_previous = is_previous(n->release);
	v->has_vote = n->vq.up && n->vq.cast;
	v->has_started = runs_today(n) ? had_started || has_had_a_round(i)
				       : v->daemon && v->is_previous;
	return *v;
}

bool host_status(uint32_t i, struct arb_status *status)
{
	struct node *n = &world.node[i];

	if (!runs_today(n))
		return false;
	arb_report(n->decider.arb, clock_local_ms(&world, n), status);
	return true;
}

void host_report(uint32_t i, const struct bridge_facts *facts)
{
	struct node *n = &world.node[i];
	struct bridge_facts f = *facts;

	f.recorded_outdated = recorded[i].outdated;
	f.recorded_primary = recorded[i].primary;
	if (memcmp(&n->fence.bridge.facts, &f, offsetof(struct bridge_facts, node)) == 0)
		return;
	n->fence.bridge.facts = f;
	decider_wake(&world, n);
}

void host_report_fenced(uint32_t, uint32_t target)
{
	fencing_announce(&world, &world.node[target]);
}
