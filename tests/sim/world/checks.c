/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "base/util.h"
#include "rules/timing.h"
#include "tests/sim/world/world.h"

enum { CHECKS_STEP_MS = 20 };

/* Without a check time, only a run that ends with totem's wait can be relied on. */
void checks_draw(struct world *w)
{
	struct rng r = { w->seed ^ 0xc4ec5 };
	struct policy *p = &w->policy;

	p->wait_max_ms = STRETCH_MS;
	/* It would rightly evict the nodes without clients from a lasting split. */
	p->evict_on_score = false;
	w->check_ms = (uint32_t)rng_range(&r, 10, 5000);
	if (recheck_time_ms(p, w->check_ms, false) == 0)
		w->check_ms = min_u32(w->check_ms, p->token_ms / 2);
	for (uint32_t i = 0; i < w->nodes; i++)
		w->node[i].checks.clientless = rng_chance(&r, 4000);
}

void checks_start(struct world *w, struct node *n)
{
	n->checks.asked_ms = n->checks.answered_ms = 0;
	if (w->check_ms != 0)
		queue_push(w, w->now + MS, EV_CHECKS_STEP, n->index, n->vq.epoch, 0);
}

const char *const cables_name[CABLES_COUNT] = { "plugged", "links-down", "unplugged" };

void checks_set_cables(struct world *w, struct node *n, enum cables cables)
{
	TRACE(w, "node %u: its cables are %s", n->id, cables_name[cables]);
	n->checks.cables = cables;
	n->decider.fitness_changed = true;
	decider_wake(w, n);
}

struct fitness checks_fitness(const struct world *w, const struct node *n)
{
	struct fitness f = { .known = true, .fit = !n->unfit, .score = !n->unfit, .score_max = 1 };

	if (n->checks.none)
		return f;
	f.links_down = n->checks.cables != CABLES_PLUGGED;
	f.clients_down = n->checks.cables == CABLES_UNPLUGGED;
	f.holder_stays = w->gateway;
	f.run_ms = w->check_ms;
	f.answered_ms = n->checks.answered_ms;
	f.reversed = f.fit && n->checks.failed;
	return f;
}

/* The service notices totem's wait as late as it can. */
static bool is_seen_to_gather(const struct world *w, const struct node *n)
{
	uint64_t lead_us = (w->policy.consensus_ms - recheck_look_ms(&w->policy)) * MS;

	if (w->policy.end_consensus)
		return gather_waits(&n->ender.gather);
	for (uint32_t i = 0; i < FORMS; i++) {
		const struct form *f = &w->net.form[i];

		if (f->used && (f->mask & slot_bit(n->index)) != 0 && w->now + lead_us >= f->at)
			return true;
	}
	return false;
}

static bool network_is_split(const struct world *w)
{
	for (uint32_t i = 1; i < w->nodes; i++)
		if (w->net.part[i] != w->net.part[0])
			return true;
	return false;
}

static void watch_totem(struct world *w, struct node *n)
{
	bool gathered = n->checks.gathers;

	n->checks.gathers = is_seen_to_gather(w, n);
	if (n->checks.gathers && !gathered)
		decider_post(w, n, &(struct event){ .type = EVENT_TOKEN_LOST }, CHANNEL_STATE);
}

static void run_checks(struct world *w, struct node *n)
{
	struct node_checks *c = &n->checks;
	uint64_t asked_ms = n->release->arb_recheck_asked_ms(n->decider.arb);

	if (asked_ms > c->asked_ms) {
		c->asked_ms = asked_ms;
		c->ends_at = w->now + w->check_ms * MS;
		c->will_fail = c->clientless && network_is_split(w);
	}
	if (c->answered_ms == c->asked_ms || w->now < c->ends_at || c->hang)
		return;
	TRACE(w, "node %u: its checks have %s", n->id, c->will_fail ? "failed" : "passed");
	w->cover[c->will_fail ? COVER_CHECKS_FAILED : COVER_CHECKS_PASSED]++;
	c->answered_ms = c->asked_ms;
	c->failed = c->will_fail;
	n->decider.fitness_changed = true;
	decider_wake(w, n);
}

void checks_step(struct world *w, struct node *n, const struct ev *e)
{
	if (n->vq.epoch != e->epoch || !n->vq.up)
		return;
	if (proc_runs(n, PROC_SERVICE))
		watch_totem(w, n);
	if (proc_runs(n, PROC_DECIDER))
		run_checks(w, n);
	queue_push(w, w->now + CHECKS_STEP_MS * MS, EV_CHECKS_STEP, n->index, e->epoch, 0);
}
