/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the properties of Pacemaker with which no safe failover happens. */
#include "qarbctl/health/health.h"

void detect_fencing(struct health *h)
{
	const struct evict_status *e = &h->s->arb.evict;

	if (!e->bridge || !e->known)
		return;
	if (!e->fencing_enabled)
		PROBLEM_RAISE(h, NO_FENCING, 0);
	if (e->maintenance)
		PROBLEM_RAISE(h, MAINTENANCE, 0);
}
