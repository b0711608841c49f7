/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: totem's state GATHER, as in corosync 3.1.
 *
 * A node that misses the token begins to gather, and so does every node that hears it. All repeat
 * a join message. A write of runtime.force_gather drops the members that have not answered since
 * the node last began, and makes all begin again. A ring forms when every member that is not
 * dropped answers. Totem's own timer is in totem.c.
 */
#include "tests/sim/world/world.h"

#define JOIN_US (50 * MS)
/* Knet needs two answers to its pings before it uses a link again. */
#define LINK_UP_US (600 * MS)

void gather_count(struct world *w, struct node *n)
{
	struct totem *t = &n->vq.totem;
	uint64_t joins = w->now / JOIN_US - t->counted_at / JOIN_US;

	t->counted_at = w->now;
	if (joins == 0 || t->hears == 0)
		return;
	for (uint32_t i = 0; i < w->nodes; i++) {
		struct totem_link *l = &t->link[i];

		if ((t->hears & slot_bit(i)) == 0)
			continue;
		l->packets += joins;
		if (w->now >= l->up_at + LINK_UP_US)
			l->down_at = 0;
	}
	if (t->gathers) {
		t->counts.joins += joins;
		t->answered |= t->hears;
	}
}

static void begin(struct world *w, struct node *n)
{
	struct totem *t = &n->vq.totem;

	gather_count(w, n);
	if (!t->gathers) {
		TRACE(w, "node %u: gathers", n->id);
		t->began_at = w->now;
	}
	if (t->broken_at == 0)
		t->broken_at = w->now;
	t->gathers = true;
	t->token_at = 0;
	t->answered = slot_bit(n->index);
	t->counts.gathers++;
	t->counts.joins++;
}

static void follow_links(struct world *w, struct node *n)
{
	struct totem *t = &n->vq.totem;
	uint64_t hears = totem_reachable(w, n->index) ? totem_component(w, n) : 0;

	gather_count(w, n);
	for (uint32_t i = 0; i < w->nodes; i++) {
		bool before = (t->hears & slot_bit(i)) != 0, now = (hears & slot_bit(i)) != 0;

		if (now && !before)
			t->link[i].up_at = w->now;
		if (before && !now && t->link[i].down_at == 0)
			t->link[i].down_at = w->now;
	}
	t->hears = hears;
}

/* An idle ring passes its token every 0.19 token, so the timer may already be that old. */
static void follow_token(struct world *w, struct node *n)
{
	struct totem *t = &n->vq.totem;
	uint64_t token_us = w->policy.token_ms * MS;

	if (n->vq.ring < 0 || t->gathers)
		return;
	if (totem_ring_intact(w, n->vq.ring)) {
		t->broken_at = t->token_at = 0;
		return;
	}
	if (t->broken_at == 0)
		t->broken_at = w->now;
	if (t->token_at != 0 || !totem_reachable(w, n->index))
		return;
	t->token_at = w->now + token_us - (w->story ? 0 : rng_below(&w->rng, token_us * 19 / 100));
	queue_push(w, t->token_at, EV_TOKEN_LOST, n->index, n->vq.epoch, t->token_at);
}

void gather_topology(struct world *w)
{
	for (uint32_t i = 0; i < w->nodes && w->policy.end_consensus; i++) {
		follow_links(w, &w->node[i]);
		follow_token(w, &w->node[i]);
	}
}

void gather_token_lost(struct world *w, struct node *n, const struct ev *e)
{
	if (n->vq.epoch != e->epoch || n->vq.totem.token_at != e->arg)
		return;
	n->vq.totem.token_at = 0;
	if (!totem_reachable(w, n->index))
		return;
	if (totem_ring_intact(w, n->vq.ring)) {
		n->vq.totem.broken_at = 0;
		return;
	}
	for (uint32_t i = 0; i < w->nodes; i++) {
		struct node *k = &w->node[i];

		if ((totem_component(w, n) & slot_bit(i)) != 0 && k->vq.ring == n->vq.ring &&
		    !k->vq.totem.gathers)
			begin(w, k);
	}
	totem_topology(w);
}

void gather_committed(struct world *w, struct node *n)
{
	struct totem *t = &n->vq.totem;

	gather_count(w, n);
	t->gathers = false;
	t->failed = t->broken_at = t->token_at = 0;
	t->counts.commits++;
	/* The links over which a ring has formed are up, however briefly. */
	for (uint32_t i = 0; i < w->nodes; i++) {
		if ((t->hears & slot_bit(i)) != 0)
			t->link[i].down_at = 0;
	}
}

void gather_force(struct world *w, struct node *n)
{
	struct totem *t = &n->vq.totem;
	uint64_t members = w->net.ring[n->vq.ring].members;
	uint64_t component = totem_component(w, n);
	uint64_t dropped = t->gathers ? members & ~t->answered & ~t->failed : 0;
	uint64_t failed = t->failed | dropped;
	uint64_t awaited = 0;

	TRACE(w, "node %u: ends the wait, and drops %llx", n->id, (unsigned long long)dropped);
	check_dropped(w, n, dropped);
	for (uint32_t i = 0; i < w->nodes; i++) {
		struct node *k = &w->node[i];

		if ((component & ~failed & slot_bit(i)) == 0 || k->vq.ring < 0)
			continue;
		begin(w, k);
		k->vq.totem.failed |= failed;
		awaited |= w->net.ring[k->vq.ring].members & ~k->vq.totem.failed & ~component;
	}
	if (awaited != 0)
		totem_form_in(w, component, w->policy.consensus_ms * MS);
	else
		totem_form_in(w, component & ~failed, 2 * totem_rotation_us(w));
}
