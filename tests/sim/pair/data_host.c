/* SPDX-License-Identifier: GPL-2.0-or-later */
/* pairsim: the host of a schedule with data, and the files in which qarbd records who served last.
 */
#include <string.h>

#include "tests/sim/data/host.h"
#include "tests/sim/pair/world.h"

enum { FLUSH_MS = 300 };

struct record {
	struct rng *rng;
	bool on_disk;
	uint64_t flushed_ms; /* when the change that is under way reaches the disk; 0: none is */
};

const bool host_has_qnetd = true;

static struct world world;
static struct plan plan;
static struct host_faults faults;
static struct record last_node[2], old_data[2];
static struct rng old_data_rng; /* these frequent writes change no other draw of a seed */
static struct host_view views[2];

static void apply(enum fault fault, uint32_t i)
{
	world_apply(&world, &(struct fault_step){ .fault = fault, .node_id = i + 1 });
}

void host_open(struct rng *r, uint32_t, const struct release *previous, bool verbose)
{
	plan = (struct plan){ .lms = rng_chance(r, 3000),
			      .needs_fencing = true,
			      .has_data = true,
			      .no_workload = rng_chance(r, 1500),
			      .token_ms = rng_chance(r, 3000) ? 1000 : 3000 };
	plan.tie_breaker = (enum tie_breaker)rng_below(r, 2);
	plan.previous[rng_below(r, 2)] = previous;
	faults = (struct host_faults){};
	last_node[0] = last_node[1] = (struct record){ .rng = &world.rng };
	old_data[0] = old_data[1] = (struct record){ .rng = &old_data_rng };
	old_data_rng = *r;
	memset(views, 0, sizeof(views));
	world_open(&world, &plan, rng_next(r), verbose);
}

void host_close(void)
{
}

static bool runs_today(uint32_t i)
{
	return world.node[i].runs && !is_previous(world.node[i].release);
}

/* A change that has not been flushed is lost with the power. */
static void run_record(uint32_t i, struct record *r, enum record_order order, const char *name)
{
	bool wanted = runs_today(i) ? record_holds(order, r->on_disk) : r->on_disk;

	if (wanted == r->on_disk || (faults.read_only & 1U << i) != 0)
		r->flushed_ms = 0;
	else if (r->flushed_ms == 0)
		r->flushed_ms = world.now_ms + rng_below(r->rng, FLUSH_MS);
	if (r->flushed_ms != 0 && world.now_ms >= r->flushed_ms) {
		world_say(&world, i, "%s the record %s", wanted ? "writes" : "removes", name);
		r->on_disk = wanted;
	}
}

static void show_records(uint32_t i)
{
	world.node[i].facts.recorded_last = last_node[i].on_disk;
	world.node[i].facts.recorded_outdated = old_data[i].on_disk;
}

const char *host_run_until(uint64_t now_ms)
{
	world_run_until(&world, now_ms);
	for (uint32_t i = 0; i < 2; i++) {
		const struct pair_last *l = &world.node[i].daemon.pair.last;

		run_record(i, &last_node[i], l->record, "last-node");
		run_record(i, &old_data[i], l->old_data, "old-data");
		show_records(i);
	}
	return world.violation;
}

void host_act(uint32_t i, enum host_act act)
{
	static const enum fault simple[] = {
		[HOST_POWER_ON] = POWER_ON,  [HOST_POWER_OFF] = POWER_OFF,
		[HOST_DAEMON_START] = START, [HOST_DAEMON_STOP] = STOP,
		[HOST_DAEMON_KILL] = KILL,   [HOST_ALONE] = ALONE,
	};
	const struct node *n = &world.node[i];

	if (act == HOST_CLUSTER_START) {
		apply(COROSYNC_START, i);
		apply(START, i);
	} else if (act != HOST_CLUSTER_STOP) {
		apply(simple[act], i);
	} else if (!n->runs) {
		apply(COROSYNC_STOP, i);
	} else if (!n->daemon.leaves) {
		apply(STOP, i);
	}
}

void host_set_faults(const struct host_faults *f)
{
	bool split = f->isolated == 1 || f->isolated == 2;

	if (split != world.split)
		apply(split ? SPLIT : JOIN, 0);
	if (f->arbiter_is_off == world.server.on)
		apply(f->arbiter_is_off ? SERVER_OFF : SERVER_ON, 0);
	for (uint32_t i = 0; i < 2; i++)
		if (((f->cut & 1U << i) != 0) != world.node[i].cut)
			apply(world.node[i].cut ? MEND : CUT, i);
	faults = *f;
}

struct host_view host_view(uint32_t i)
{
	const struct node *n = &world.node[i];
	struct host_view *v = &views[i];

	if (n->corosync.life == 0)
		*v = (struct host_view){};
	else if (!n->corosync.syncing)
		*v = (struct host_view){ .members = n->corosync.together ? 3 : 1U << i,
					 .quorate = n->corosync.quorate };
	v->corosync = n->corosync.life != 0;
	v->daemon = v->has_started = n->runs;
	v->is_previous = is_previous(n->release);
	return *v;
}

bool host_status(uint32_t i, struct arb_status *status)
{
	if (runs_today(i))
		pair_report(&world.node[i].daemon.pair, 0, status);
	return runs_today(i);
}

void host_report(uint32_t i, const struct bridge_facts *facts)
{
	struct node *n = &world.node[i];

	n->facts = *facts;
	show_records(i);
	n->fences_first = facts->fences_first;
}

void host_report_fenced(uint32_t i, uint32_t)
{
	if (world.node[i].runs)
		daemon_tell_fenced(&world, i);
}
