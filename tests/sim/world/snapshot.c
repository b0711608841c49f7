/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: a virtual machine goes back to a snapshot with memory. Its clock goes back too. */
#include <stdlib.h>

#include "base/check.h"
#include "tests/sim/world/world.h"

struct snapshot {
	struct node node;
	struct arb arb;
	uint64_t at;
};

void snapshot_take(struct world *w, struct node *n)
{
	struct snapshot *s = realloc(n->snapshot, sizeof(*s));

	CHECK(s != nullptr);
	TRACE(w, "node %u: snapshot", n->id);
	if (!proc_runs(n, PROC_DECIDER) || n->decider.arb->round.open || n->voter.poll.active)
		fail(w, "a snapshot needs a daemon that is idle: move its time");
	n->snapshot = s;
	s->node = *n;
	s->arb = *n->decider.arb;
	s->at = w->now;
}

static void revert_corosync(struct world *w, struct node *n, const struct node *then)
{
	uint32_t epoch = n->vq.epoch;

	n->conf = then->conf;
	n->vq = then->vq;
	n->vq.epoch = epoch + 1;
	n->vq.timer_at = n->vq.timer_event = 0;
	totem_topology(w);
}

static void revert_daemon(struct world *w, struct node *n, const struct snapshot *s)
{
	for (uint32_t p = 0; p < PROCS_MAX; p++)
		n->proc[p].alive = s->node.proc[p].alive;
	for (uint32_t i = 0; i < w->arbiters; i++)
		link_daemon(&n->worker[i]);
	n->incarnation = s->node.incarnation;
	n->voter = s->node.voter;
	n->fence.bridge = s->node.fence.bridge;
	*n->decider.arb = s->arb;
	n->decider.feed = s->node.decider.feed;
	n->decider.timer_at = n->decider.deadline_ms = 0;
	decider_tick(w, n);
	voter_wake(w, n);
}

void snapshot_revert(struct world *w, struct node *n)
{
	const struct snapshot *s = n->snapshot;

	if (s == nullptr) {
		fail(w, "node %u has no snapshot", n->id);
		return;
	}
	proc_power(w, n, false);
	TRACE(w, "node %u: is back at its snapshot", n->id);
	n->power = true;
	n->clock.offset_us = s->node.clock.offset_us - (int64_t)(w->now - s->at);
	n->reverted = true;
	n->announced = s->node.announced;
	for (uint32_t i = 0; i < w->arbiters; i++)
		n->announced.answer_at[i] += w->now - s->at;
	revert_corosync(w, n, &s->node);
	revert_daemon(w, n, s);
}
