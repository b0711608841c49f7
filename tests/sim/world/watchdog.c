/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: the watchdog that each supervisor feeds. */
#include "tests/sim/world/world.h"

/* The supervisor feeds the watchdog until the lease of the last round has passed. */
void watchdog_alive(struct world *w, struct node *n)
{
	uint64_t until_ms = n->release->arb_alive_until_ms(n->decider.arb);

	if (w->evict.dog_ms == 0 || !proc_runs(n, PROC_SUPERVISOR) || w->plan.calm)
		return;
	if (clock_local_ms(w, n) >= until_ms) {
		watchdog_unfed(w, n);
		return;
	}
	if (!n->dog.held) {
		n->dog.held = true;
		decider_wake(w, n);
	}
	n->dog.armed = true;
	n->dog.at = clock_global_us(n, until_ms) + (uint64_t)w->evict.dog_ms * 1000;
	/* With a shorter lease the watchdog fires earlier. */
	if (n->dog.due > w->now && n->dog.due <= n->dog.at)
		return;
	n->dog.due = n->dog.at;
	queue_push(w, n->dog.at, EV_DOG, n->index, n->boot, 0);
}

void watchdog_unfed(struct world *w, struct node *n)
{
	uint64_t last = w->now + (uint64_t)w->evict.dog_ms * 1000;

	if (!n->dog.armed || n->dog.at <= last)
		return;
	n->dog.at = n->dog.due = last;
	queue_push(w, last, EV_DOG, n->index, n->boot, 0);
}

static void dog(struct world *w, struct node *n)
{
	n->dog.due = 0;
	if (!n->dog.armed || w->plan.calm)
		return;
	if (n->dog.at > w->now) {
		n->dog.due = n->dog.at;
		queue_push(w, n->dog.at, EV_DOG, n->index, n->boot, 0);
		return;
	}
	TRACE(w, "node %u: reset by its watchdog", n->id);
	w->cover[COVER_WATCHDOG]++;
	fencing_power_cycle(w, n, rng_range(&w->evict.rng, SEC, 3 * SEC));
}

void watchdog_daemon_gone(struct node *n, bool clean)
{
	n->dog.held = false;
	if (clean)
		n->dog.armed = false;
}

void watchdog_event(struct world *w, const struct ev *e)
{
	struct node *n = &w->node[e->node];

	if (n->boot != e->epoch || !n->power)
		return;
	if (e->kind == EV_DOG)
		dog(w, n);
	else
		eviction_dog(w, n, e->arg);
}
