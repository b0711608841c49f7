/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: which nodes run the previous release, and until when. This has its own random numbers. */
#include "tests/sim/world/world.h"

/* A pair of two such nodes could have tenure, which the judges do not know. So one node has today's
 * release, and all but one have it if the node list may shrink to a pair. */
void upgrade_open(struct world *w)
{
	struct rng *r = &w->upgrade_rng;
	bool may_become_pair = w->change.any && w->nodes <= 4;
	uint64_t first, count;

	if (w->previous == NULL || w->nodes == 1)
		return;
	r->state = w->seed ^ 0xbe51de;
	first = rng_below(r, w->nodes);
	count = may_become_pair ? 1 : rng_range(r, 1, w->nodes - 1);
	for (uint32_t i = 0; i < count; i++) {
		struct node *n = &w->node[(first + i) % w->nodes];

		TRACE(w, "node %u: has the previous release", n->id);
		n->release = w->previous;
	}
}

void upgrade_at_restart(struct world *w, struct node *n)
{
	bool has_run = n->incarnation != 0;

	if (!is_previous(n->release) || !has_run || !rng_chance(&w->upgrade_rng, 2500))
		return;
	TRACE(w, "node %u: is upgraded", n->id);
	w->cover[COVER_UPGRADED]++;
	n->release = &release_today;
}

void upgrade_limit_policy(const struct node *n, struct policy *p)
{
	struct policy derived = *p;

	n->release->timing_derive_line(&derived);
	if (derived.slow_max_ms == 0)
		p->slow_max_ms = 0;
	if (derived.stretch_max_ms == 0)
		p->stretch_max_ms = 0;
}
