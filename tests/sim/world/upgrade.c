/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: which nodes run the previous release, and until when. This has its own random numbers. */
#include "tests/sim/world/world.h"

/* At least one node has today's release. */
void upgrade_open(struct world *w)
{
	struct rng *r = &w->upgrade_rng;
	uint64_t first, count;

	if (w->previous == nullptr || w->nodes == 1)
		return;
	r->state = w->seed ^ 0xbe51de;
	first = rng_below(r, w->nodes);
	count = rng_range(r, 1, w->nodes - 1);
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
