/* SPDX-License-Identifier: GPL-2.0-or-later */
/* data: what the fence bridge reports, a little late, as fence-bridge/report/serving.c does. */
#include "model/weight.h"
#include "tests/sim/data/data.h"

enum { GRACE_MS = 10000, DELAY_MAX_MS = 400 };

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
	host_report(i, &f);
}
