/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: the fence bridges with a fencer that fails now and then, and nodes that reboot themselves.
 */
#include <string.h>

#include "base/check.h"
#include "rules/timing.h"
#include "tests/sim/world/world.h"

enum { PLACE_BITS = 8 };

/* Evictions have their own random numbers, so the rest of a schedule is the same with and without
 * them. */
void fencing_policy(struct world *w)
{
	struct policy *p = &w->policy;
	struct rng r = { w->seed ^ 0xe71c7u };
	uint64_t k = rng_below(&r, 3);

	/* The faults of gentle schedules give no reason for an eviction. */
	if (w->story || w->class == CLASS_GENTLE || rng_chance(&r, 2000))
		return;
	p->evict = true;
	p->on_poison = rng_chance(&r, 7000) ? SELF_REBOOT : SELF_STOP;
	p->evict_after_ms = (uint32_t)w->takeover_ms;
	if (k == 1)
		p->evict_after_ms += (uint32_t)timing_detection_ms(p);
	if (k == 2)
		p->evict_after_ms = 10 * p->dead_ms > w->takeover_ms ? 10 * p->dead_ms
								     : (uint32_t)w->takeover_ms;
	p->evict_on_score = rng_chance(&r, 5000);
	w->evict.maintenance = rng_chance(&r, 700);
	w->evict.fabric = rng_chance(&r, 2000);
	/* A daemon that was restarted cannot know that a disk is not shared. */
	if (w->class != CLASS_PRIVATE && rng_chance(&r, w->last.favoured ? 500 : 3000))
		w->evict.dog_ms = (uint32_t)rng_range(&r, p->dead_ms, 3 * w->takeover_ms);
	p->evict_cut_off = (enum cut_off)rng_below(&r, CUT_OFF_OFF + 1);
	w->evict.rng = r;
	for (uint32_t i = 0; i < w->nodes; i++)
		w->evict.managed |= rng_chance(&r, 3000) ? slot_bit(i) : 0;
}

struct node *fencing_node(struct world *w, uint32_t id)
{
	for (uint32_t i = 0; i < w->nodes; i++)
		if (w->node[i].id == id)
			return &w->node[i];
	return nullptr;
}

/* The bridge of n reports that t was fenced at that time. */
static void post_fenced(struct world *w, struct node *n, const struct node *t, uint64_t at)
{
	struct fencing_seen seen = { .node_id = t->id,
				     .result = FENCING_DONE,
				     .at_ms = clock_local_us(n, at) / 1000 };

	(void)fencings_add(&n->fence.bridge.fenced, &seen);
	decider_wake(w, n);
}

/* The nodes need not agree on this fact. returns: whether it has changed. */
static bool draw_fences_first(struct world *w, struct node *n)
{
	bool *fact = &n->fence.bridge.facts.fences_first;
	bool before = *fact;

	if (w->has_data)
		return false;
	*fact = !w->evict.disabled && !n->fence.denies_first &&
		rng_chance(&w->evict.first_rng, w->evict.first_chance);
	return *fact != before;
}

void fencing_set_first(struct world *w, struct node *n, bool first)
{
	TRACE(w, "node %u: Pacemaker %s first", n->id, first ? "may fence" : "does not fence");
	n->fence.denies_first = !first;
	if (draw_fences_first(w, n))
		decider_wake(w, n);
}

void fencing_announce(struct world *w, const struct node *t)
{
	TRACE(w, "node %u: is reported as fenced", t->id);
	for (uint32_t i = 0; i < w->nodes; i++)
		if (i != t->index && w->node[i].power)
			post_fenced(w, &w->node[i], t, w->now);
}

/* Pacemaker fences the nodes that left the ring. It may use a fabric that cuts other paths than
 * ours, or an administrator confirms it by hand. Then the node lives on, and its votes count. */
void fencing_ring(struct world *w, struct node *n, uint64_t members)
{
	if (draw_fences_first(w, n))
		decider_wake(w, n);
	if (!w->evict.fabric || w->plan.calm)
		return;
	for (uint32_t i = 0; i < w->nodes; i++) {
		if ((members & slot_bit(i)) != 0 || rng_chance(&w->evict.rng, 3000))
			continue;
		w->cover[COVER_FABRIC]++;
		post_fenced(w, n, &w->node[i], w->now);
	}
}

static void post_bridge(struct world *w, struct node *n)
{
	struct bridge_facts *facts = &n->fence.bridge.facts;

	facts->connected = facts->fencer = facts->known = true;
	facts->fencing_enabled = !w->evict.disabled;
	facts->unable = n->standby ? UNABLE_STANDBY : UNABLE_NO;
	(void)draw_fences_first(w, n);
	facts->maintenance = w->evict.maintenance;
	facts->has_roles = w->evict.has_roles;
	facts->count = w->nodes;
	for (uint32_t i = 0; i < w->nodes; i++) {
		facts->node[i].node_id = w->node[i].id;
		facts->node[i].lost = (w->evict.managed & slot_bit(i)) == 0;
	}
	decider_wake(w, n);
}

void fencing_set_managed(struct world *w, const struct node *t, bool managed)
{
	TRACE(w, "node %u: its controller %s", t->id, managed ? "answers" : "hangs");
	w->evict.managed &= ~slot_bit(t->index);
	if (managed)
		w->evict.managed |= slot_bit(t->index);
	for (uint32_t i = 0; i < w->nodes; i++)
		post_bridge(w, &w->node[i]);
}

void fencing_allowed(struct world *w, bool maintenance, bool fencing)
{
	TRACE(w, "Pacemaker: %smaintenance mode, fencing %s", maintenance ? "" : "no ",
	      fencing ? "enabled" : "disabled");
	w->evict.maintenance = maintenance;
	w->evict.disabled = !fencing;
	for (uint32_t i = 0; i < w->nodes; i++)
		post_bridge(w, &w->node[i]);
}

void fencing_report(struct world *w, struct node *n, uint32_t weight, enum unable unable)
{
	TRACE(w, "node %u: the bridge reports weight %u, unable %u", n->id, weight, unable);
	post_bridge(w, n);
	n->fence.bridge.facts.weight = weight;
	n->fence.bridge.facts.unable = unable;
}

void fencing_bridge_gone(struct world *w, struct node *n)
{
	TRACE(w, "node %u: the bridge is gone", n->id);
	memset(&n->fence.bridge.facts, 0, sizeof(n->fence.bridge.facts));
	decider_wake(w, n);
}

/* A new decider gets what the bridge knows about Pacemaker and about earlier fencings. */
void fencing_start(struct world *w, struct node *n)
{
	n->history.poison_at = 0;
	n->history.poisoned = 0;
	n->history.started_at = w->now;
	memset(n->fence.order, 0, sizeof(n->fence.order));
	if (w->has_data)
		return;
	memset(&n->fence.bridge, 0, sizeof(n->fence.bridge));
	(void)draw_fences_first(w, n);
	for (uint32_t i = 0; i < w->nodes && w->policy.evict; i++)
		if (w->node[i].fence.at != 0)
			post_fenced(w, n, &w->node[i], w->node[i].fence.at);
	if (w->policy.evict || n->standby)
		post_bridge(w, n);
	if (n->dog.held)
		decider_wake(w, n);
}

/* ---- the bridge and its fencer ---- */

static void try_later(struct world *w, const struct node *n, uint32_t place, uint64_t us)
{
	queue_push(w, w->now + us, EV_FENCE, n->index, n->proc[PROC_DECIDER].epoch,
		   n->fence.order[place].id << PLACE_BITS | place);
}

void fencing_order(struct world *w, struct node *n, const struct action *a)
{
	uint32_t place = a->u.evict.place;
	const struct evict_order *o = &a->u.evict.order;

	if (n->fence.order[place].id != o->id)
		n->fence.order_at[place] = w->now;
	n->fence.order[place] = *o;
	if (o->id == 0)
		return;
	if (o->withdrawn) {
		TRACE(w, "node %u: eviction of node %u withdrawn", n->id, o->node_id);
		w->cover[COVER_EVICT_WITHDRAWN]++;
		return;
	}
	TRACE(w, "node %u: evicts node %u (%s)", n->id, o->node_id, evict_why_text(o->why));
	eviction_ordered(w, n, o);
	try_later(w, n, place, rng_range(&w->evict.rng, 5 * MS, 1500 * MS));
}

static void report(struct world *w, struct node *n, uint32_t place, enum evict_progress progress)
{
	const struct evict_order *o = &n->fence.order[place];
	struct evict_report *r = &n->fence.bridge.report[place];

	n->fence.bridge.report_count = EVICT_ORDERS_MAX;
	r->attempts = r->id == o->id ? r->attempts + 1 : 1;
	r->id = o->id;
	r->node_id = o->node_id;
	r->incarnation = o->incarnation;
	r->progress = progress;
	decider_wake(w, n);
}

void fencing_power_cycle(struct world *w, struct node *t, uint64_t us)
{
	w->evict.reborn |= w->plan.calm;
	proc_power(w, t, false);
	queue_push(w, w->now + us, EV_POWER_ON, t->index, t->boot, 0);
}

static void fence(struct world *w, struct node *n, uint32_t place)
{
	const struct evict_order *o = &n->fence.order[place];
	struct node *t = fencing_node(w, o->node_id);

	TRACE(w, "node %u: fenced for node %u", t->id, n->id);
	w->cover[COVER_EVICTED]++;
	w->cover[COVER_FENCE_LATE] += w->now > n->fence.order_at[place] + w->takeover_ms * MS;
	t->fence.at = w->now;
	t->fence.count++;
	if (t->power)
		fencing_power_cycle(w, t, rng_range(&w->evict.rng, SEC, 4 * SEC));
	for (uint32_t i = 0; i < w->nodes; i++)
		if (w->node[i].power)
			post_fenced(w, &w->node[i], t, w->now);
	report(w, n, place, EVICT_DONE);
}

static void attempt(struct world *w, struct node *n, const struct ev *e)
{
	uint32_t place = e->arg & ((1u << PLACE_BITS) - 1);
	const struct evict_order *o = &n->fence.order[place];
	bool voting = n->voter.page.answer == ANSWER_YES &&
		      n->voter.page.until_ms > clock_local_ms(w, n) && n->voter.known.quorate;

	if (w->plan.calm || !n->power || n->proc[PROC_DECIDER].epoch != e->epoch ||
	    o->id != e->arg >> PLACE_BITS)
		return;
	if (o->withdrawn) {
		report(w, n, place, EVICT_WITHDRAWN);
	} else if (!voting || rng_chance(&w->evict.rng, 2500)) {
		if (voting) {
			w->cover[COVER_FENCE_FAILED]++;
			report(w, n, place, EVICT_FAILED);
		}
		try_later(w, n, place, rng_range(&w->evict.rng, 200 * MS, SEC));
	} else {
		fence(w, n, place);
	}
}

void fencing_self(struct world *w, struct node *n, enum self_act act)
{
	if (act == SELF_LEAVE)
		act = w->policy.on_poison;
	TRACE(w, "node %u: %ss itself", n->id, self_act_text(act));
	w->cover[COVER_POISONED]++;
	queue_push(w, w->now + rng_range(&w->evict.rng, 20 * MS, act == SELF_STOP ? SEC : 200 * MS),
		   EV_SELF, n->index, n->boot, 0);
}

void fencing_event(struct world *w, const struct ev *e)
{
	struct node *n = &w->node[e->node];

	if (e->kind == EV_FENCE) {
		attempt(w, n, e);
		return;
	}
	if (n->boot != e->epoch)
		return;
	if (e->kind == EV_POWER_ON) {
		proc_power(w, n, true);
	} else if (e->kind == EV_SELF) {
		if (n->power)
			fencing_power_cycle(w, n, rng_range(&w->evict.rng, SEC / 2, SEC));
	}
}
