/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * data: Pacemaker with one promotable resource. It fences each node that it has not seen stop, even
 * a member. Among the nodes that have joined, it promotes the one with the newest copy.
 */
#include "base/mutant.h"
#include "cib/paf_scores.h"
#include "tests/sim/data/data.h"

enum { DC_DEADTIME_MS = 20000, JOIN_MS = 1000, STOP_MS = 1000, PREFERENCE = 50 };

void pacemaker_enter(struct data *d, uint32_t i, enum pacemaker state, uint64_t for_ms)
{
	static const char *const words[] = { "is off",	    "is late",	  "is held",
					     "has started", "has joined", "shuts down" };
	struct machine *m = &d->machine[i];

	data_say(d, i, "Pacemaker %s", words[state]);
	m->pacemaker = state;
	m->pacemaker_ms = d->now_ms;
	m->due_ms = d->now_ms + for_ms;
	m->action_ms = 0;
}

static void set_role(struct data *d, uint32_t i, enum role role)
{
	static const char *const words[] = { "stopped", "a standby", "the primary" };
	struct machine *m = &d->machine[i];

	if (m->role == role)
		return;
	data_say(d, i, "is %s", words[role]);
	m->role = role;
	m->role_ms = d->now_ms;
}

/* returns: the members that node i hears from, and itself. */
static uint32_t partition_of(const struct data *d, uint32_t i)
{
	uint32_t set = bit_of(i);

	for (EACH_NODE(k, d))
		set |= machines_can_talk(d, i, k) ? bit_of(k) & machines_ring(d, i) : 0;
	return set;
}

/* The previous release waits for the primary and the members, from the start of its own wait. */
static bool previous_is_held(const struct data *d, uint32_t i)
{
	const struct machine *m = &d->machine[i];
	uint32_t partition = partition_of(d, i);
	uint32_t awaited = m->view.members | bit_of(d->last_primary);

	if (!m->view.quorate)
		return true;
	return (awaited & ~(m->view.members & machines_with(d, PACEMAKER_HELD))) != 0 &&
	       (partition & machines_with(d, PACEMAKER_STARTED)) == 0 &&
	       d->now_ms < m->pacemaker_ms + COLD_WAIT_MS;
}

static bool is_ready(const struct data *d, uint32_t i)
{
	static struct arb_status status;
	struct hold_facts f = { .now_ms = d->now_ms, .node_count = d->nodes };

	if (d->machine[i].pacemaker != PACEMAKER_HELD)
		return false;
	if (d->machine[i].view.is_previous)
		return d->machine[i].view.quorate;
	if (host_status(i, &status))
		f.status = &status;
	return hold_is_ready(&d->machine[i].hold, &f);
}

static bool is_held(struct data *d, uint32_t i)
{
	static struct arb_status status;
	uint32_t partition = partition_of(d, i);
	struct hold_facts f = { .now_ms = d->now_ms, .node_count = d->nodes };

	if (d->machine[i].view.is_previous)
		return previous_is_held(d, i);
	/* Pacemaker's unit follows that of qarbd, so the hold has not begun. */
	if (!d->machine[i].view.daemon && !has(d, i, NO_DAEMON))
		return true;
	if (host_status(i, &status))
		f.status = &status;
	for (EACH_NODE(k, d)) {
		if ((partition & bit_of(k)) == 0)
			continue;
		if (k == i || is_ready(d, k))
			(void)members_add(&f.held, k + 1);
		if (d->machine[k].pacemaker >= PACEMAKER_STARTED)
			(void)members_add(&f.running, k + 1);
		if (d->machine[k].unable == UNABLE_SHUTDOWN && d->machine[k].bridge_ms != 0 &&
		    !d->machine[k].view.is_previous)
			(void)members_add(&f.stopping, k + 1);
	}
	return hold_look(&d->machine[i].hold, &f) != HOLD_NONE;
}

static void end_cleanly(struct data *d, uint32_t i)
{
	for (EACH_NODE(k, d))
		if ((partition_of(d, i) & bit_of(k)) != 0)
			d->machine[k].may_run &= ~bit_of(i);
	pacemaker_enter(d, i, PACEMAKER_OFF, 0);
}

static void run_state(struct data *d, uint32_t i)
{
	struct machine *m = &d->machine[i];
	bool has_peer = (partition_of(d, i) & ~bit_of(i) & machines_with(d, PACEMAKER_STARTED)) !=
			0;
	bool is_due = d->now_ms >= m->due_ms;

	if (m->pacemaker == PACEMAKER_LATE && (is_due || d->calm) && !has(d, i, LATE)) {
		m->hold = hold_begin(d->now_ms, d->nodes, false);
		pacemaker_enter(d, i, PACEMAKER_HELD, 0);
	} else if (m->pacemaker == PACEMAKER_HELD && !is_held(d, i)) {
		m->has_met = 0;
		m->has_followed = has_peer;
		m->may_run = machines_all(d) & ~bit_of(i);
		pacemaker_enter(d, i, PACEMAKER_STARTED, DC_DEADTIME_MS);
	} else if (m->pacemaker == PACEMAKER_STARTED &&
		   (is_due || (has_peer && d->now_ms >= m->pacemaker_ms + JOIN_MS))) {
		pacemaker_enter(d, i, PACEMAKER_JOINED, 0);
	} else if (m->pacemaker == PACEMAKER_STOPPING && is_due && m->role == ROLE_NONE) {
		end_cleanly(d, i);
	}
	m->has_met |= machines_ring(d, i) & machines_with(d, PACEMAKER_HELD);
}

/* Nodes that have joined share their knowledge. */
static void share_state(struct data *d, uint32_t joined)
{
	uint32_t may_run = machines_all(d);

	for (EACH_NODE(k, d))
		may_run &= (joined & bit_of(k)) != 0 ? d->machine[k].may_run : UINT32_MAX;
	for (EACH_NODE(k, d))
		if ((joined & bit_of(k)) != 0)
			d->machine[k].may_run = may_run | joined;
}

static uint32_t to_fence(const struct data *d, uint32_t i)
{
	return d->machine[i].may_run & ~(partition_of(d, i) & machines_with(d, PACEMAKER_STARTED));
}

/* Nothing is decided while the ring is broken, or while a member joins. */
static bool may_act(const struct data *d, uint32_t i)
{
	const struct machine *m = &d->machine[i];
	uint32_t joining = machines_with(d, PACEMAKER_STARTED) &
			   ~machines_with(d, PACEMAKER_JOINED);

	return m->pacemaker >= PACEMAKER_JOINED && m->view.quorate &&
	       partition_of(d, i) == m->view.members && (m->view.members & joining) == 0;
}

bool pacemaker_may_promote(const struct data *d, uint32_t i)
{
	return may_act(d, i) && to_fence(d, i) == 0;
}

uint32_t pacemaker_primaries(const struct data *d)
{
	uint32_t set = 0;

	for (EACH_NODE(i, d))
		set |= d->machine[i].role == ROLE_PRIMARY ? bit_of(i) : 0;
	return set;
}

static bool action_ends(struct data *d, uint32_t dc, uint32_t least_ms, uint32_t most_ms)
{
	uint64_t *end_ms = &d->machine[dc].action_ms;

	if (*end_ms == 0)
		*end_ms = d->now_ms + rng_range(&d->rng, least_ms, most_ms);
	if (d->now_ms < *end_ms)
		return false;
	*end_ms = 0;
	return true;
}

static void fence(struct data *d, uint32_t dc, uint32_t target)
{
	struct machine *t = &d->machine[target];

	data_say(d, dc, "fences node %u", target + 1);
	for (EACH_NODE(k, d)) {
		if ((partition_of(d, dc) & bit_of(k)) == 0 || k == target)
			continue;
		d->machine[k].may_run &= ~bit_of(target);
		host_report_fenced(k, target);
	}
	if (t->on)
		t->until_ms[NO_POWER] = d->now_ms + rng_range(&d->rng, 8000, 60000);
	machines_run(d);
}

static void try_to_fence(struct data *d, uint32_t dc)
{
	bool has_ended = d->fences_first ? action_ends(d, dc, 300, 5000)
					 : action_ends(d, dc, 10000, 30000);

	if (has_ended && !has(d, 0, NO_FENCING))
		fence(d, dc, (uint32_t)__builtin_ctz(to_fence(d, dc)));
}

/* PAF compares the copies of standbys. A former primary that has not been prepared competes by
 * its score, which the bridge has lowered. */
static uint32_t choose(const struct data *d, uint32_t able)
{
	int score = MUTANT(former_primary_keeps_995) ? 995 : FORMER_PRIMARY_SCORE;

	for (EACH_NODE(k, d))
		if ((able & d->preferred & bit_of(k)) != 0 && d->machine[k].was_replaced &&
		    score + PREFERENCE > PAF_PRIMARY_SCORE)
			return k;
	return commits_newest(d, able);
}

static void run_dc(struct data *d, uint32_t dc, uint32_t joined)
{
	uint32_t able = joined & ~machines_with(d, PACEMAKER_STOPPING);
	uint32_t best;

	if (!may_act(d, dc)) {
		d->machine[dc].action_ms = 0;
		return;
	}
	if (to_fence(d, dc) != 0) {
		try_to_fence(d, dc);
		return;
	}
	for (EACH_NODE(k, d))
		if ((able & bit_of(k)) != 0 && d->machine[k].role == ROLE_NONE)
			set_role(d, k, ROLE_STANDBY);
	if (able == 0 || (pacemaker_primaries(d) & joined) != 0 || has(d, dc, SLOW_PROMOTION) ||
	    !action_ends(d, dc, 300, !d->calm && rng_chance(&d->rng, 2500) ? 30000 : 3000))
		return;
	best = choose(d, able);
	for (EACH_NODE(k, d))
		d->machine[k].was_replaced |= k == d->last_primary && (joined & bit_of(k)) == 0;
	d->machine[best].was_replaced = false;
	d->last_primary = best;
	set_role(d, best, ROLE_PRIMARY);
	commits_promote(d, best);
}

void pacemaker_run(struct data *d)
{
	for (EACH_NODE(i, d))
		run_state(d, i);
	for (EACH_NODE(i, d)) {
		const struct machine *m = &d->machine[i];
		uint32_t joined = partition_of(d, i) & machines_with(d, PACEMAKER_JOINED);
		bool stops = m->pacemaker == PACEMAKER_STOPPING &&
			     d->now_ms >= m->pacemaker_ms + STOP_MS;

		if (!m->view.quorate || stops)
			set_role(d, i, ROLE_NONE);
		if (joined == 0 || i != (uint32_t)__builtin_ctz(joined))
			continue;
		share_state(d, joined);
		run_dc(d, i, joined);
	}
}
