/* SPDX-License-Identifier: GPL-2.0-or-later */
/* data: a cluster begins to serve, things happen to it, and then everything is repaired. */
#include <string.h>

#include "tests/sim/data/data.h"

enum {
	BUSY_TICK_MS = 200,
	IDLE_TICK_MS = 2000,
	BUSY_MS = 12000,
	SETTLE_MS = 20000,
	END_MS = 400000,
	LATE_MS = 2200000, /* after that time, troubles and gaps are short */
};

static void tick(struct data *d)
{
	const char *violation;

	d->now_ms += d->now_ms < d->changed_ms + BUSY_MS ? BUSY_TICK_MS : IDLE_TICK_MS;
	violation = host_run_until(d->now_ms);
	if (violation != nullptr)
		data_blame(d, "%s", violation);
	machines_run(d);
	pacemaker_run(d);
	for (EACH_NODE(i, d))
		bridge_run(d, i);
	commits_run(d);
	waits_run(d);
}

/* in: done, ends the time early; or nullptr. */
static void pass_until(struct data *d, uint64_t ms, bool (*done)(const struct data *))
{
	for (uint64_t end_ms = d->now_ms + ms; d->now_ms < end_ms && d->violation[0] == 0;) {
		tick(d);
		if (done != nullptr && done(d))
			return;
	}
}

bool schedule_all_have_started(const struct data *d)
{
	return machines_with(d, PACEMAKER_STARTED) == machines_all(d);
}

bool schedule_all_have_joined(const struct data *d)
{
	return machines_with(d, PACEMAKER_JOINED) == machines_all(d) &&
	       machines_with(d, PACEMAKER_STOPPING) == 0;
}

bool schedule_has_a_primary(const struct data *d)
{
	return pacemaker_primaries(d) != 0;
}

static bool serves(const struct data *d)
{
	return schedule_all_have_joined(d) && schedule_has_a_primary(d);
}

bool schedule_ring_is_whole(const struct data *d)
{
	return machines_ring(d, 0) == machines_all(d);
}

static bool has_just_changed(const struct data *d)
{
	return d->changed_ms == d->now_ms;
}

static bool no_pacemaker_runs(const struct data *d)
{
	return machines_with(d, PACEMAKER_STARTED) == 0;
}

/* From a moment to well beyond five minutes. */
static uint64_t some_ms(struct data *d)
{
	static const uint32_t most_s[] = { 3, 12, 12, 40, 40, 120, 120, 400, 800 };
	uint64_t ms = rng_below(&d->rng, PICK(d, most_s) * (uint64_t)SECOND_MS);

	return d->now_ms < LATE_MS ? ms : ms % SETTLE_MS;
}

static void begin(struct data *d, uint32_t i, enum trouble_kind kind, uint64_t for_ms)
{
	static const char *const words[TROUBLE_KINDS] = {
		"no power", "no cluster",     "no Pacemaker", "no qarbd",   "no bridge",
		"isolated", "cut off",	      "read-only",    "no ring id", "lagging",
		"late",	    "slow promotion", "no arbiter",   "no fencing",
	};

	data_say(d, i, "FAULT %s for %u ms", words[kind], (unsigned)for_ms);
	for (EACH_NODE(k, d))
		if (k == i || kind >= NO_ARBITER)
			d->machine[k].until_ms[kind] = d->now_ms + for_ms;
	if (kind == NO_DAEMON && d->machine[i].view.daemon)
		host_act(i, rng_chance(&d->rng, 5000) ? HOST_DAEMON_KILL : HOST_DAEMON_STOP);
}

/* ---- what happens ---- */

static void lose_power(struct data *d, uint32_t i)
{
	begin(d, i, NO_POWER, 5000 + some_ms(d));
}

static void lose_arbiter(struct data *d, uint32_t i)
{
	begin(d, i, NO_ARBITER, some_ms(d));
}

static void lose_fencing(struct data *d, uint32_t i)
{
	if (d->fences_first)
		begin(d, i, NO_FENCING, some_ms(d));
}

static void lag(struct data *d, uint32_t)
{
	for (EACH_NODE(k, d))
		if (d->machine[k].role == ROLE_STANDBY)
			begin(d, k, LAGGING, 5000 + some_ms(d));
	pass_until(d, BUSY_TICK_MS, nullptr);
}

/* Some machines have a battery. */
static void cut_all_power(struct data *d, uint32_t i)
{
	bool has_batteries = rng_chance(&d->rng, 3000);

	lag(d, i);
	if (has_batteries)
		lose_fencing(d, i);
	if (rng_chance(&d->rng, 3000))
		lose_arbiter(d, i);
	for (EACH_NODE(k, d)) {
		lose_power(d, (i + k) % d->nodes);
		if (has_batteries)
			pass_until(d, rng_below(&d->rng, 30000), nullptr);
	}
}

static void cut_all_power_twice(struct data *d, uint32_t i)
{
	cut_all_power(d, i);
	pass_until(d, some_ms(d), nullptr);
	pass_until(d, 120000, schedule_ring_is_whole);
	pass_until(d, rng_below(&d->rng, 10000), nullptr);
	for (EACH_NODE(k, d))
		lose_power(d, k);
}

static void stop_cluster(struct data *d, uint32_t i)
{
	begin(d, i, NO_CLUSTER, 10000 + some_ms(d));
}

static void stop_pacemaker(struct data *d, uint32_t i)
{
	begin(d, i, NO_PACEMAKER, 1000 + some_ms(d));
}

/* As pcs does it: first Pacemaker on all nodes, and then the rest. */
static void stop_all(struct data *d, uint32_t i)
{
	lag(d, i);
	for (EACH_NODE(k, d))
		begin(d, k, NO_PACEMAKER, 30000);
	pass_until(d, 20000, no_pacemaker_runs);
	for (EACH_NODE(k, d)) {
		pass_until(d, rng_below(&d->rng, 5000), nullptr);
		stop_cluster(d, (i + k) % d->nodes);
	}
}

static void restart_in_turn(struct data *d, uint32_t i)
{
	begin(d, i, NO_CLUSTER, 20000);
	pass_until(d, 20000, nullptr);
	pass_until(d, 120000, schedule_all_have_joined);
	stop_cluster(d, (i + 1) % d->nodes);
}

static void restart_daemon(struct data *d, uint32_t i)
{
	begin(d, i, NO_DAEMON, rng_range(&d->rng, 400, 8000));
}

static void restart_bridge(struct data *d, uint32_t i)
{
	begin(d, i, NO_BRIDGE, rng_range(&d->rng, 400, 3000));
}

static void isolate(struct data *d, uint32_t i)
{
	begin(d, i, ISOLATED, some_ms(d));
}

static void cut_off(struct data *d, uint32_t i)
{
	begin(d, i, CUT_OFF, some_ms(d));
}

static void unplug(struct data *d, uint32_t i)
{
	uint64_t for_ms = some_ms(d);

	if (rng_chance(&d->rng, 5000))
		lose_fencing(d, i);
	begin(d, i, ISOLATED, for_ms);
	begin(d, i, CUT_OFF, for_ms);
}

/* The switch of the nodes also serves the fence device. */
static void lose_switch(struct data *d, uint32_t i)
{
	lose_fencing(d, i);
	isolate(d, i);
}

static void turn_read_only(struct data *d, uint32_t i)
{
	uint64_t for_ms = some_ms(d);

	begin(d, i, READ_ONLY, for_ms);
	begin(d, i, NO_RING_ID, for_ms);
}

/* The administrator keeps the other nodes off for at least a minute. */
static void declare_alone(struct data *d, uint32_t i)
{
	for (EACH_NODE(k, d))
		if (k != i && d->machine[k].until_ms[NO_POWER] < d->now_ms + 60000)
			return;
	if (!d->machine[i].view.daemon || d->machine[i].view.members != bit_of(i))
		return;
	data_say(d, i, "gets qarbctl alone");
	host_act(i, HOST_ALONE);
	commits_declare(d, i);
}

static void happen(struct data *d)
{
	static void (*const events[])(struct data *, uint32_t) = {
		lose_power,	lose_power,	lose_power, cut_all_power,   cut_all_power_twice,
		stop_cluster,	stop_pacemaker, stop_all,   restart_in_turn, restart_daemon,
		restart_bridge, isolate,	cut_off,    unplug,	     lose_switch,
		lose_arbiter,	lose_fencing,	lag,	    turn_read_only,  declare_alone,
	};

	PICK(d, events)(d, (uint32_t)rng_below(&d->rng, d->nodes));
}

static void repair(struct data *d)
{
	d->calm = true;
	for (EACH_NODE(i, d)) {
		data_say(d, i, "is repaired");
		memset(d->machine[i].until_ms, 0, sizeof(d->machine[i].until_ms));
	}
}

/* Most faults of these rules need an event just after some change. */
static void pass_gap(struct data *d)
{
	if (rng_chance(&d->rng, 5000)) {
		pass_until(d, some_ms(d), nullptr);
		return;
	}
	for (uint64_t changes = rng_range(&d->rng, 1, 12); changes > 0; changes--)
		pass_until(d, 60000, has_just_changed);
	pass_until(d, rng_below(&d->rng, 2000), nullptr);
}

static void play_events(struct data *d)
{
	d->calm = false;
	for (uint64_t left = rng_range(&d->rng, 3, 9); left > 0; left--) {
		happen(d);
		pass_gap(d);
	}
	pass_until(d, some_ms(d), nullptr);
}

static bool is_meant(const struct data *d, const struct data_step *s, uint32_t primary, uint32_t i)
{
	if (s->who == ONE_STANDBY)
		return i == (primary + 1) % d->nodes;
	return (i == primary) == (s->who != STANDBY);
}

static void play_story(struct data *d, const struct data_story *story)
{
	uint32_t primary = d->last_primary;

	d->preferred = bit_of(primary);
	for (const struct data_step *s = story->step; s->for_ms != 0 || s->after_ms != 0; s++) {
		for (EACH_NODE(i, d))
			if (s->for_ms != 0 && is_meant(d, s, primary, i))
				begin(d, i, s->kind, s->for_ms);
		pass_until(d, s->after_ms, s->until);
	}
}

struct outcome schedule_play(const struct data_story *story, uint64_t seed,
			     const struct release *previous, bool verbose)
{
	static const uint32_t sizes[] = { 2, 2, 2, 2, 2, 2, 3, 4 };
	static struct data data;
	struct data *d = &data;

	data = (struct data){ .rng.state = rng_next(&(struct rng){ seed }),
			      .verbose = verbose,
			      .has_previous = previous != nullptr,
			      .calm = true };
	d->nodes = story != nullptr ? story->nodes : host_has_qnetd ? 2 : PICK(d, sizes);
	d->fences_first = story != nullptr || rng_chance(&d->rng, 8500);
	d->preferred = bit_of((uint32_t)rng_below(&d->rng, d->nodes + 1));
	host_open(&d->rng, d->nodes, previous, verbose);
	pass_until(d, END_MS, serves);
	pass_until(d, SETTLE_MS, nullptr);
	if (story != nullptr)
		play_story(d, story);
	else
		play_events(d);
	repair(d);
	pass_until(d, END_MS, serves);
	if (!serves(d))
		data_blame(d, "a node waits needlessly: the repaired cluster does not serve");
	host_close();
	return (struct outcome){ d->violation[0] != 0 ? d->violation : nullptr, d->known_fault };
}
