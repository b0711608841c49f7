/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: the outcomes of eviction (V). A healthy node is never evicted, a poisoned node stops voting,
 * and an armed watchdog resets its node. Stories check that a dead node is evicted.
 */
#include "tests/sim/judges/margins.h"
#include "tests/sim/world/world.h"

enum {
	/* A node writes once in each interval, so a gap of two is a break in its heartbeats. */
	BREAK_INTERVALS = 2,
	/* A change is written within one interval, read in the next, and acted on in the third. */
	NOTICE_INTERVALS = 3,
	/* An order is written in the round after the read on which it is based. */
	ORDER_INTERVALS = 2,
	/* Nodes count whole ms, so a lease can end a moment later than its length says. */
	LEASE_SLACK_MS = 5,
};

/* A disk with older content shows old poison orders and incarnations to a daemon that starts. */
static bool judged(const struct world *w)
{
	return !w->corruption.any;
}

static bool has_poison(const struct slot *s, uint32_t node_id, uint64_t incarnation)
{
	for (uint32_t i = 0; i < s->poison_count; i++)
		if (s->poison[i].node_id == node_id && s->poison[i].incarnation == incarnation)
			return true;
	return false;
}

/* A live node that casts nothing, or only what its predecessor cast, may be evicted only if it has
 * been unfit for long. */
static void check_healthy(struct world *w, const struct node *n, const struct node *t)
{
	/* That read may not show yet that t writes again. */
	if (w->now > t->history.landed_at + w->interval_ms * MS * BREAK_INTERVALS ||
	    t->history.steady_at > clock_global_us(n, RECORD_MOST(w, n, submit_ms)))
		return;
	w->cover[COVER_UNFIT] += t->history.fit_at == 0;
	if (t->history.fit_at != 0 &&
	    (w->now > t->history.cast_at + w->interval_ms * MS * NOTICE_INTERVALS ||
	     w->now < t->history.started_at + w->takeover_ms * NEAR_TAKEOVER_US_PER_MS) &&
	    w->now > t->history.fit_at + w->interval_ms * MS * NOTICE_INTERVALS)
		fail(w, "V: node %u evicts node %u, which is running and fit", n->id, t->id);
}

/* returns: whether t is another node, and no setting or private disk forbids its eviction. */
static bool check_allowed(struct world *w, const struct node *n, const struct node *t)
{
	w->cover[COVER_JUDGED_V]++;
	if (t == nullptr || t == n)
		fail(w, "V: node %u evicts itself or an unknown node", n->id);
	else if (w->evict.maintenance)
		fail(w, "V: node %u evicts node %u in maintenance mode", n->id, t->id);
	else if (w->evict.disabled)
		fail(w, "V: node %u evicts node %u although fencing is disabled", n->id, t->id);
	else if (w->class == CLASS_PRIVATE)
		fail(w, "V: node %u evicts node %u with a private copy", n->id, t->id);
	return !w->violation.found;
}

/* Did n write this order before, to any arbiter? */
static bool wrote_poison(const struct world *w, const struct node *n, const struct poison *p)
{
	for (uint32_t s = 0; s < w->arbiters; s++) {
		const struct record *r = &n->record[s];

		if ((r->has_submitted &&
		     has_poison(&r->submitted->slot, p->node_id, p->incarnation)) ||
		    (r->has_landed && has_poison(&r->landed->slot, p->node_id, p->incarnation)))
			return true;
	}
	return false;
}

/* A node that takes a slot over leaves the poison that stands there, on any arbiter. */
static bool stood_there(const struct world *w, const struct node *n, uint32_t arbiter,
			const struct poison *p)
{
	const struct record *r = &n->record[arbiter];
	uint8_t slot = n->place.index;
	bool stood = false;

	if (slot == SLOT_NONE || r->has_submitted || r->has_landed)
		return false;
	for (uint32_t s = 0; s < w->arbiters; s++) {
		struct blob *const *copy = w->arbiter[n->worker[s].disk].copy[slot];

		for (uint32_t c = 0; c < 2; c++)
			stood |= has_poison(&copy[c]->slot, p->node_id, p->incarnation);
	}
	return stood;
}

/* The target obeys a poison order as soon as it reads the order. So the order is judged when it is
 * written, before the fence bridge receives it. */
void eviction_submit(struct world *w, struct node *n, uint32_t arbiter, const struct slot *s)
{
	if (!judged(w))
		return;
	for (uint32_t i = 0; i < s->poison_count; i++) {
		const struct poison *p = &s->poison[i];
		struct node *t = fencing_node(w, p->node_id);

		if (wrote_poison(w, n, p) || stood_there(w, n, arbiter, p))
			continue;
		TRACE(w, "node %u: poisons node %u", n->id, p->node_id);
		/* The round that decided this began with the last block of n. */
		if (clock_local_ms(w, n) >
		    RECORD_MOST(w, n, submit_ms) + ORDER_INTERVALS * (uint64_t)w->interval_ms)
			fail(w, "V: node %u evicts node %u after an outdated read", n->id,
			     p->node_id);
		if (check_allowed(w, n, t))
			check_healthy(w, n, t);
	}
}

static bool is_managed(const struct world *w, const struct node *t)
{
	return (w->evict.managed & slot_bit(t->index)) != 0;
}

/* A node that Pacemaker still manages is evicted only for a lost arbiter, and one at a time. */
static void check_managed(struct world *w, const struct node *n, const struct node *t)
{
	if (t->fence.cut_off_at == 0 || w->now > t->fence.cut_off_at + EVICT_TAKEOVER_MS * MS)
		fail(w, "V: node %u evicts node %u, where only qarbd is silent", n->id, t->id);
	for (uint32_t i = 0; i < EVICT_ORDERS_MAX; i++) {
		const struct evict_order *o = &n->fence.order[i];
		const struct node *other = fencing_node(w, o->node_id);

		if (o->id == 0 || o->withdrawn || o->why != EVICT_DEAD)
			continue;
		if (other != nullptr && other != t && is_managed(w, other))
			fail(w, "V: node %u evicts nodes %u and %u together", n->id, other->id,
			     t->id);
	}
}

/* A node that keeps writing must not be evicted as dead. */
void eviction_ordered(struct world *w, struct node *n, const struct evict_order *o)
{
	const struct node *t = fencing_node(w, o->node_id);
	uint64_t silent_us;

	if (!judged(w) || !check_allowed(w, n, t) || o->why != EVICT_DEAD)
		return;
	if (is_managed(w, t))
		check_managed(w, n, t);
	silent_us = w->now - t->history.landed_at;
	/* The read that confirms the poison order may be the first one that shows t's block. */
	if (silent_us < (uint64_t)w->policy.evict_after_ms * FAST_CLOCK_US_PER_MS &&
	    silent_us > w->interval_ms * MS * NOTICE_INTERVALS &&
	    t->history.shown_at < RECORD_MOST(w, n, before_at))
		fail(w, "V: node %u evicts node %u, which wrote %llu ms ago", n->id, t->id,
		     (unsigned long long)silent_us / 1000);
}

static void poisoned(struct world *w, const struct worker *by, const struct poison *p)
{
	struct node *t = fencing_node(w, p->node_id);
	struct history *h;

	if (t == nullptr || t->incarnation != p->incarnation ||
	    t->worker[by->arbiter].disk != by->disk)
		return;
	h = &t->history;
	h->poisoned |= 1u << by->arbiter;
	if (h->poison_at == 0 && 2 * (uint32_t)__builtin_popcount(h->poisoned) > w->arbiters)
		h->poison_at = w->now;
}

void eviction_landed(struct world *w, const struct worker *k, const struct blob *b)
{
	struct node *n = k->node;
	struct history *h = &n->history;
	const struct slot *s = &b->slot;
	uint64_t fresh_at;

	if (w->now > h->landed_at + w->interval_ms * MS * BREAK_INTERVALS)
		h->steady_at = w->now;
	fresh_at = RECORD_MOST(w, n, fresh_at);
	if (fresh_at != h->landed_at)
		h->shown_at = w->now;
	note_silence(w, n, h->landed_at);
	h->landed_at = fresh_at;
	if (s->cast != CAST_NONE)
		h->cast_at = w->now;
	if (!s->fit)
		h->fit_at = 0;
	else if (h->fit_at == 0)
		h->fit_at = w->now;
	for (uint32_t i = 0; i < s->poison_count; i++)
		poisoned(w, k, &s->poison[i]);
	/* Counted by the fastest clock of another node, from the moment when it could see this
	 * block. If the block lands after a reset, the watchdog has fired already. */
	if (s->watchdog_armed && s->state != SLOT_LEAVING)
		queue_push(w, w->now + (uint64_t)s->watchdog_ms * FAST_CLOCK_US_PER_MS,
			   EV_DOG_CHECK, n->index, b->boot, b->number);
}

void eviction_poll(struct world *w, struct node *n, uint64_t start_us)
{
	uint64_t limit_us = record_late_ms(w, n) * LONGEST_LEASE_US_PER_MS + LEASE_SLACK_MS * MS;
	uint64_t at = n->history.poison_at;

	if (votes_by_declaration(n, n->voter.poll.until_ms))
		return;
	/* If its clock stood still, its lease goes on. */
	if (at != 0 && n->clock.paused_until > at)
		at = n->clock.paused_until;
	/* A disk may have lost the order since. */
	if (at != 0 && n->history.poison_at > w->corruption.at && start_us > at + limit_us)
		fail(w, "V: node %u polls yes %llu ms after its poison was written", n->id,
		     (unsigned long long)(start_us - n->history.poison_at) / 1000);
}

void eviction_expect(struct world *w, uint64_t mask, const char *when)
{
	for (uint32_t i = 0; i < w->nodes; i++) {
		const struct node *n = &w->node[i];
		uint32_t wanted = (mask & slot_bit(i)) != 0;

		if (n->fence.count != wanted)
			fail(w, "V: node %u was fenced %u times %s, not %u", n->id, n->fence.count,
			     when, wanted);
	}
}

/* The watchdog that this block publishes should have fired, if no newer block has landed since. The
 * block may be one that a disk lost.  A node whose clock stood still feeds its watchdog for what
 * was left of its lease. */
void eviction_dog(struct world *w, const struct node *n, uint64_t number)
{
	const struct blob *last = record_last(w, n);
	bool lied_to = false;

	for (uint32_t s = 0; s < w->arbiters; s++)
		lied_to |= n->worker[s].lied_to;
	if (!w->plan.calm && !lied_to && last != nullptr && last->number == number &&
	    n->clock.paused_until < n->history.landed_at)
		fail(w, "V: node %u still runs, although its armed watchdog should have reset it",
		     n->id);
}
