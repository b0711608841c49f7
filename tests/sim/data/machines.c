/* SPDX-License-Identifier: GPL-2.0-or-later */
/* data: power and the administrator start and stop the programs of each machine. */
#include <stdarg.h>
#include <stdio.h>

#include "tests/sim/data/data.h"

void data_say(struct data *d, uint32_t i, const char *format, ...)
{
	va_list ap;

	d->changed_ms = d->now_ms;
	if (!d->verbose)
		return;
	printf("%7u  node %u DATA ", (unsigned)d->now_ms, i + 1);
	va_start(ap, format);
	(void)vprintf(format, ap);
	va_end(ap);
	printf("\n");
}

void data_blame(struct data *d, const char *format, ...)
{
	va_list ap;

	if (d->violation[0] != 0)
		return;
	va_start(ap, format);
	(void)vsnprintf(d->violation, sizeof(d->violation), format, ap);
	va_end(ap);
}

uint32_t machines_all(const struct data *d)
{
	return bit_of(d->nodes) - 1;
}

uint32_t machines_with(const struct data *d, enum pacemaker least)
{
	uint32_t set = 0;

	for (EACH_NODE(i, d))
		set |= d->machine[i].pacemaker >= least ? bit_of(i) : 0;
	return set;
}

uint32_t machines_ring(const struct data *d, uint32_t i)
{
	uint32_t members = d->machine[i].view.members, set = 0;

	for (EACH_NODE(k, d))
		set |= d->machine[k].view.members == members ? bit_of(k) : 0;
	return set & members;
}

bool machines_can_talk(const struct data *d, uint32_t i, uint32_t k)
{
	return d->machine[i].view.corosync && d->machine[k].view.corosync &&
	       has(d, i, ISOLATED) == has(d, k, ISOLATED);
}

bool machines_reach_arbiter(const struct data *d, uint32_t i)
{
	return d->machine[i].view.daemon && !has(d, i, CUT_OFF) && !has(d, i, NO_ARBITER);
}

bool machines_use_arbiter(const struct data *d, uint32_t i)
{
	return machines_reach_arbiter(d, i) && d->machine[i].view.has_started;
}

static void follow_faults(const struct data *d)
{
	struct host_faults f = { .arbiter_is_off = has(d, 0, NO_ARBITER) };

	for (EACH_NODE(i, d)) {
		f.isolated |= has(d, i, ISOLATED) ? bit_of(i) : 0;
		f.cut |= has(d, i, CUT_OFF) ? bit_of(i) : 0;
		f.read_only |= has(d, i, READ_ONLY) ? bit_of(i) : 0;
	}
	host_set_faults(&f);
}

static void follow_power(struct data *d, uint32_t i)
{
	struct machine *m = &d->machine[i];

	if (m->on != has(d, i, NO_POWER))
		return;
	m->on = m->cluster_is_wanted = !m->on;
	data_say(d, i, m->on ? "boots" : "loses power");
	host_act(i, m->on ? HOST_POWER_ON : HOST_POWER_OFF);
	m->until_ms[NO_CLUSTER] = m->until_ms[NO_PACEMAKER] = m->until_ms[NO_DAEMON] = 0;
	m->pacemaker = PACEMAKER_OFF;
	m->role = ROLE_NONE;
	m->bridge_ms = 0;
}

/* corosync exits if it cannot store the id of a new ring. The node returns with a repaired disk. */
static void follow_ring(struct data *d, uint32_t i, uint32_t members_before)
{
	struct machine *m = &d->machine[i];

	if (m->view.members != 0 && m->view.members != members_before && has(d, i, NO_RING_ID))
		m->until_ms[NO_POWER] = max_u64(m->until_ms[NO_POWER], m->until_ms[NO_RING_ID]);
}

static uint64_t lateness_ms(struct data *d)
{
	static const uint32_t most_s[] = { 3, 3, 3, 3, 3, 20, 20, 90, 90, 500 };

	return rng_below(&d->rng, (d->calm ? 3 : PICK(d, most_s)) * (uint64_t)SECOND_MS);
}

static void follow_administrator(struct data *d, uint32_t i)
{
	struct machine *m = &d->machine[i];
	bool wanted = !has(d, i, NO_CLUSTER) && !has(d, i, NO_PACEMAKER);

	if (!wanted && m->pacemaker != PACEMAKER_OFF && m->pacemaker != PACEMAKER_STOPPING)
		pacemaker_enter(
			d, i, m->pacemaker == PACEMAKER_JOINED ? PACEMAKER_STOPPING : PACEMAKER_OFF,
			rng_range(&d->rng, 1500, 8000));
	if (has(d, i, NO_CLUSTER) && m->cluster_is_wanted && m->pacemaker == PACEMAKER_OFF) {
		data_say(d, i, "stops its cluster");
		m->cluster_is_wanted = false;
	}
	if (!m->cluster_is_wanted && m->view.corosync) {
		host_act(i, HOST_CLUSTER_STOP);
	} else if (!m->cluster_is_wanted && !has(d, i, NO_CLUSTER)) {
		data_say(d, i, "starts its cluster");
		host_act(i, HOST_CLUSTER_START);
		m->cluster_is_wanted = true;
	} else if (m->cluster_is_wanted && m->view.corosync) {
		if (!m->view.daemon && !has(d, i, NO_DAEMON))
			host_act(i, HOST_DAEMON_START);
		if (wanted && m->pacemaker == PACEMAKER_OFF)
			pacemaker_enter(d, i, PACEMAKER_LATE, lateness_ms(d));
	}
}

void machines_run(struct data *d)
{
	follow_faults(d);
	for (EACH_NODE(i, d)) {
		struct machine *m = &d->machine[i];
		struct host_view before = m->view;

		m->view = host_view(i);
		m->quorum = m->view.quorate ? m->view.members : 0;
		follow_ring(d, i, before.members);
		follow_power(d, i);
		m->view = host_view(i);
		if (m->view.members != before.members || m->view.quorate != before.quorate)
			data_say(d, i, "sees the members %x, quorate %d", m->view.members,
				 m->view.quorate);
		if (m->on)
			follow_administrator(d, i);
	}
}
