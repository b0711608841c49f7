/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/sim/world/world.h"

/* Only in a story may the declaration be false. */
void alone_declare(struct world *w, struct node *n)
{
	for (uint32_t i = 0; i < w->nodes && !w->story; i++) {
		if (i != n->index && w->node[i].power)
			return;
	}
	if (!proc_runs(n, PROC_DECIDER))
		return;
	TRACE(w, "node %u: qarbctl alone", n->id);
	w->cover[COVER_DECLARED]++;
	n->alone.asked_until_ms = clock_local_ms(w, n) + DECREE_REQUEST_MS;
	decider_step(w, n, &(struct event){ .type = EVENT_ALONE });
}

void alone_recall(struct world *w, struct node *n)
{
	if (!ring_none(&n->alone.file.ring))
		decider_step(w, n,
			     &(struct event){ .type = EVENT_DECREE, .u.decree = n->alone.file });
}

bool alone_remember(struct world *w, struct node *n)
{
	const struct decree *d = n->release->arb_decree(n->decider.arb);
	bool was_in_force = !ring_none(&n->alone.file.ring);

	if (!decree_votes(d) && !ring_none(&d->reported.ring))
		return false;
	n->alone.file = d->scope;
	if (decree_votes(d) != was_in_force)
		TRACE(w, "node %u: its decree %s", n->id, was_in_force ? "ends" : "begins");
	if (!decree_votes(d) || d->until_ms == n->alone.last_until_ms)
		return false;
	if (w->cover[COVER_DECLARED] == 0)
		fail(w, "S2: node %u has a decree that nobody has asked for", n->id);
	if (!was_in_force)
		n->alone.first_until_ms = d->until_ms;
	n->alone.last_until_ms = d->until_ms;
	return true;
}

bool alone_may_vote(const struct world *w, const struct node *n)
{
	return n->vq.up && (n->alone.file.host_life == n->vq.life ||
			    clock_local_ms(w, n) < n->alone.asked_until_ms);
}
