/* SPDX-License-Identifier: GPL-2.0-or-later */
/* pairsim: totem, CPG and votequorum, as A4 and A5 of safety.md describe them. */
#include "tests/sim/pair/world.h"

static void enter_ring(struct world *w, uint32_t i, struct ring_id ring, bool together)
{
	struct node *n = &w->node[i];
	struct corosync *c = &n->corosync;
	bool polls = n->runs && (n->is_stock || w->now_ms >= n->daemon.voter_stall_ms);

	world_say(w, i, "is %s in ring %u", together ? "with its peer" : "alone",
		  (unsigned)ring.seq);
	c->ring = ring;
	c->ring_ms = w->now_ms;
	c->together = together;
	c->declared = c->declared && !together;
	c->alone_ms = 0;
	c->syncing = true;
	c->cast_here = false;
	c->awaits_poll = c->alive;
	/* A5: while nobody polls, only one new ring prolongs the old vote. */
	if (c->alive && (polls || !c->prolonged))
		c->timer_ms = w->now_ms + c->sync_timeout_ms;
	c->prolonged = true;
	n->daemon.voter_ms = min_u64(n->daemon.voter_ms, w->now_ms + 1);
	world_stir(w);
}

static void go_alone(struct world *w, uint32_t i)
{
	enter_ring(w, i,
		   (struct ring_id){ .seq = w->node[i].corosync.ring.seq + 4, .node_id = i + 1 },
		   false);
}

static void merge(struct world *w)
{
	struct ring_id ring = {
		.seq = max_u64(w->node[0].corosync.ring.seq, w->node[1].corosync.ring.seq) + 4,
		.node_id = 1,
	};

	w->broken_ms = w->merge_ms = 0;
	w->node[0].voted_ms = w->node[1].voted_ms = 0;
	w->node[0].doomed = w->node[1].doomed = false;
	enter_ring(w, 0, ring, true);
	enter_ring(w, 1, ring, true);
}

static bool shares_ring(const struct world *w)
{
	const struct corosync *a = &w->node[0].corosync, *b = &w->node[1].corosync;

	return !w->split && a->together && b->together && ring_same(&a->ring, &b->ring);
}

void corosync_new_ring(struct world *w, uint32_t i)
{
	if (shares_ring(w))
		merge(w);
	else if (w->node[i].corosync.life != 0 && !w->node[i].corosync.together)
		go_alone(w, i);
}

void corosync_start(struct world *w, uint32_t i)
{
	struct corosync *c = &w->node[i].corosync;

	c->life = ++w->lives;
	c->awaits_peer = w->plan->waits_for_all;
	c->met_peer = false;
	c->timeout_ms = STOCK_TIMEOUT_MS;
	c->sync_timeout_ms = STOCK_SYNC_MS;
	go_alone(w, i);
}

void corosync_end(struct world *w, uint32_t i, bool cleanly)
{
	struct corosync *c = &w->node[i].corosync;

	if (cleanly && shares_ring(w))
		w->node[1 - i].corosync.alone_ms = w->now_ms + rng_range(&w->rng, 20, 300);
	*c = (struct corosync){ .ring = c->ring };
	w->node[i].daemon.voter_ms = w->now_ms;
}

static void run_totem(struct world *w)
{
	uint32_t token_ms = world_token_ms(w->plan);
	bool reach = !w->split && w->node[0].corosync.life != 0 && w->node[1].corosync.life != 0;

	if (!shares_ring(w) && w->broken_ms == 0)
		w->broken_ms = w->now_ms;
	if (shares_ring(w) && w->now_ms < w->broken_ms + token_ms)
		w->broken_ms = w->node[0].corosync.alone_ms = w->node[1].corosync.alone_ms = 0;
	if (!reach || w->broken_ms == 0)
		w->merge_ms = 0;
	else if (w->merge_ms == 0)
		w->merge_ms = w->now_ms + rng_range(&w->rng, 50, 600);
	if (w->merge_ms != 0 && world_due(w, w->merge_ms))
		merge(w);
	for (uint32_t i = 0; i < 2 && w->broken_ms != 0; i++) {
		struct corosync *c = &w->node[i].corosync;

		if (c->together && c->alone_ms == 0)
			c->alone_ms = w->now_ms + c->late_ms +
				      rng_range(&w->rng, token_ms * 2,
						token_ms * TOTEM_DETECTION_TENTHS / 10);
		if (c->together && world_due(w, c->alone_ms))
			go_alone(w, i);
	}
}

static void announce(struct world *w, uint32_t i)
{
	struct corosync *c = &w->node[i].corosync;
	struct announced *last = &w->node[i].announced;
	bool quorate = c->together || (c->cast && !c->awaits_peer);
	bool alone = !c->together;

	if (quorate != c->quorate || alone != last->alone)
		last->at_ms = w->now_ms;
	last->alone = alone;
	if (quorate == c->quorate)
		return;
	c->quorate = quorate;
	c->awaits_peer = w->plan->waits_for_all && !quorate;
	world_say(w, i, quorate ? "has quorum" : "loses quorum");
	if (!quorate && w->node[i].steady)
		world_blame(w, "a node has lost quorum without need");
}

static void run_votequorum(struct world *w, uint32_t i)
{
	struct corosync *c = &w->node[i].corosync;
	bool peer_waits = c->together && (w->broken_ms != 0 || w->node[1 - i].corosync.awaits_poll);

	if (c->alive && world_due(w, c->timer_ms)) {
		world_say(w, i, "has not polled in time");
		c->alive = c->cast = c->cast_here = c->awaits_poll = false;
		world_stir(w);
	}
	c->syncing = c->syncing && (c->awaits_poll || peer_waits);
	if (!c->syncing)
		announce(w, i);
	if (corosync_test(w, i) != RING_TEST_PASSED)
		return;
	for (uint32_t k = 0; k < c->unsent_count; k++) {
		daemon_deliver(w, i, &c->unsent[k]);
		if (c->together)
			daemon_deliver(w, 1 - i, &c->unsent[k]);
	}
	c->unsent_count = 0;
}

void corosync_run(struct world *w)
{
	run_totem(w);
	for (uint32_t i = 0; i < 2; i++) {
		if (w->node[i].corosync.life != 0)
			run_votequorum(w, i);
	}
}

bool corosync_poll(struct world *w, uint32_t i, bool yes, const struct ring_id *ring)
{
	struct corosync *c = &w->node[i].corosync;

	if (c->life == 0 || !c->registered || !ring_same(ring, &c->ring))
		return false;
	if (yes != c->cast || c->awaits_poll) {
		world_say(w, i, "polls %s", yes ? "yes" : "no");
		world_stir(w);
	}
	if (yes && !c->together && !c->cast_here)
		w->node[i].voted_ms = w->now_ms;
	c->cast = c->cast_here = yes;
	c->alive = true;
	c->polled_ms = w->now_ms;
	c->awaits_poll = c->prolonged = false;
	c->timer_ms = w->now_ms + c->timeout_ms;
	(void)world_due(w, c->timer_ms);
	if (yes)
		world_judge_yes(w, i);
	return true;
}

enum ring_test corosync_test(const struct world *w, uint32_t i)
{
	const struct corosync *c = &w->node[i].corosync;

	if (c->syncing)
		return RING_TEST_SYNC;
	return c->together && w->broken_ms != 0 ? RING_TEST_WAIT : RING_TEST_PASSED;
}
