/* SPDX-License-Identifier: GPL-2.0-or-later */
/* data: what the fence bridge reports, a little late, as fence-bridge/report/serving.c does. */
#include "model/weight.h"
#include "tests/sim/data/data.h"

enum { GRACE_MS = 10000, DELAY_MAX_MS = 400, LOOK_MS = 1000 };

/* Until it has seen Pacemaker join, a new bridge knows nothing for some time. */
static enum unable find_unable(const struct data *d, const struct machine *m)
{
	if (m->pacemaker == PACEMAKER_STOPPING)
		return UNABLE_SHUTDOWN;
	if (m->pacemaker == PACEMAKER_JOINED)
		return UNABLE_NO;
	if (m->unable == UNABLE_SHUTDOWN)
		return UNABLE_STOPPED;
	if (d->now_ms < m->bridge_ms + GRACE_MS ||
	    (m->pacemaker == PACEMAKER_STARTED && d->now_ms < m->pacemaker_ms + GRACE_MS))
		return m->unable;
	return UNABLE_STOPPED;
}

/* qarbd asks corosync for them, which notices a cut only with its next ring. */
static void look_for_pacemakers(const struct data *d, struct machine *m, uint32_t i)
{
	if (d->now_ms < m->looks_ms)
		return;
	m->looks_ms = d->now_ms + LOOK_MS;
	for (EACH_NODE(k, d))
		if (k != i && machines_can_talk(d, i, k))
			m->others_running = (m->others_running & ~bit_of(k)) |
					    (machines_with(d, PACEMAKER_STARTED) & bit_of(k));
	m->others_running &= m->view.members;
}

void bridge_run(struct data *d, uint32_t i)
{
	struct machine *m = &d->machine[i];
	struct bridge_facts f = { .fences_first = d->fences_first, .has_roles = true };

	if (d->now_ms < m->reports_ms && m->bridge_ms != 0)
		return;
	m->reports_ms = d->now_ms + rng_below(&d->rng, DELAY_MAX_MS);
	if (m->bridge_ms == 0)
		m->unable = UNABLE_NO;
	(void)track(d, &m->bridge_ms, m->view.daemon && !has(d, i, NO_BRIDGE));
	if (m->bridge_ms != 0) {
		m->unable = find_unable(d, m);
		f.connected = true;
		f.known = f.fencer = f.fencing_enabled = m->pacemaker >= PACEMAKER_STARTED;
		f.running = m->role != ROLE_NONE;
		f.weight = m->role == ROLE_PRIMARY ? WEIGHT_PROMOTED + 1 : 0;
		f.unable = m->unable;
	}
	look_for_pacemakers(d, m, i);
	f.others_run = m->others_running != 0;
	host_report(i, &f);
}
