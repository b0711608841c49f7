/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: what no schedule may do. No protected node is evicted, and no life of a node twice. No node
 * votes after it was poisoned, or lives on when its watchdog should have fired.
 */
#include "base/check.h"
#include "tests/sim/world/world.h"

/* ---- what forbids an eviction ---- */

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

/* Until when may a message sent at that time be on its way? A decider that was stopped takes the
 * waiting messages in any order. */
static uint64_t heard_by(const struct world *w, const struct node *n, uint64_t at)
{
	if (at < n->decider.on_at)
		at = n->decider.on_at;
	return at + (uint64_t)w->policy.poll_ms * 1500;
}

static bool lately(const struct world *w, const struct node *n, uint64_t at)
{
	return w->now <= heard_by(w, n, at);
}

static void check_weights(struct world *w, const struct node *n, const struct ring *r)
{
	uint64_t live = 0;
	uint64_t dead = 0;

	for (uint32_t i = 0; i < w->nodes; i++) {
		const struct node *x = &w->node[i];
		uint64_t at = x->history.written_at; /* a late block looks like life */

		if ((r->members & n->conf.listed & slot_bit(i)) == 0 || record_last(w, x) == NULL ||
		    slots_bit(x) == 0)
			continue;
		/* A node that was paused does not know how long the others have been silent. */
		if (at < n->clock.paused_until)
			at = n->clock.paused_until;
		if (w->now <= at + (uint64_t)w->policy.evict_after_ms * 1010)
			live += x->votes;
		else if (record_on_most(w, x))
			dead += x->votes;
	}
	/* The order may be older than this ring. */
	if (dead > live && !lately(w, n, n->vq.ring_at))
		fail(w, "V: node %u evicts, and the dead of its ring outweigh the living", n->id);
}

/* n learns of the new life of t by a ring that was formed with t. From then on t has the time to
 * start. */
static bool unseen(const struct world *w, const struct node *n, const struct node *t)
{
	return t->history.written_at < n->history.started_at ||
	       (t->history.written_at < t->vq.life_at && n->vq.ring_at > t->vq.life_at &&
		n->voter.known.ring == n->vq.ring && w->now > n->vq.ring_at + 100 * MS &&
		w->now < n->vq.ring_at + (uint64_t)w->policy.evict_after_ms * 990);
}

/* Only one node asks for an eviction: the lowest one that has been able to for long. */
static void check_elected(struct world *w, const struct node *n, const struct node *t)
{
	uint64_t long_us = 2 * (uint64_t)w->policy.evict_after_ms * 1000;

	/* At the end of a schedule no order is carried out any more, so the next node takes over.
	 */
	if (w->plan.calm)
		return;
	for (uint32_t i = 0; i < w->nodes; i++) {
		const struct node *x = &w->node[i];

		if (x != t && x->id < n->id && proc_runs(x, PROC_DECIDER) &&
		    !x->decider.feed.leaving && x->vq.ring == n->vq.ring && x->vq.cast &&
		    x->vq.yes_ring == x->vq.ring &&
		    w->now > x->vq.cast_at + (uint64_t)w->interval_ms * 3000 && !x->vq.frozen &&
		    x->worker[0].disk == n->worker[0].disk && w->now > x->vq.ring_at + long_us &&
		    w->now > x->history.steady_at + long_us &&
		    w->now > x->history.started_at + long_us && x->history.fit_at != 0 &&
		    w->now > x->history.fit_at + long_us &&
		    w->now < x->history.landed_at + (uint64_t)w->interval_ms * 2000)
			fail(w, "V: node %u evicts node %u, node %u should", n->id, t->id, x->id);
	}
}

/* n judges by a read that ends now. The round of this read began with the last block of n. */
static void check_fresh(struct world *w, const struct node *n, uint32_t node_id)
{
	uint64_t age_ms = clock_local_ms(w, n) - RECORD_MOST(w, n, submit_ms);

	if (age_ms > 2 * (uint64_t)w->interval_ms)
		fail(w, "V: node %u evicts node %u, its own last beat is %llu ms old", n->id,
		     node_id, (unsigned long long)age_ms);
}

/* A live node that casts nothing, or only what its predecessor cast, may be evicted only if it has
 * been unfit for long. */
static void check_unfit(struct world *w, const struct node *n, const struct node *t)
{
	/* That read may not show yet that t writes again. */
	if (w->now > t->history.landed_at + (uint64_t)w->interval_ms * 2000 ||
	    t->history.steady_at > clock_global_us(n, RECORD_MOST(w, n, submit_ms)))
		return;
	w->cover[COVER_UNFIT] += t->history.fit_at == 0;
	if (t->history.fit_at != 0 &&
	    (w->now > t->history.cast_at + (uint64_t)w->interval_ms * 3000 ||
	     w->now < t->history.started_at + (uint64_t)w->takeover_ms * 900) &&
	    w->now > t->history.fit_at + (uint64_t)w->interval_ms * 3000)
		fail(w, "V: node %u evicts node %u, which lives and is fit", n->id, t->id);
}

/* The node that had t fenced is gone. The network flaps, and totem has not formed a ring since
 * then. */
static bool untold(const struct world *w, const struct node *n, const struct node *t)
{
	return !w->node[t->fence.by].proc[PROC_DECIDER].alive && n->vq.ring_at < t->fence.at;
}

/* Do more than half of the stores show this life of t, and that it runs? */
static bool shown_running(const struct world *w, const struct node *t, uint64_t incarnation)
{
	uint32_t count = 0;

	for (uint32_t s = 0; s < w->stores; s++) {
		const struct blob *b = record_seen(t, s);

		count += b != NULL && b->slot.incarnation == incarnation &&
			 b->slot.state == SLOT_RUNNING;
	}
	return 2 * count > w->stores;
}

/* Judged by the blocks on the stores and by what the corosync of n reported. A device that goes
 * after ordered_at withdraws nothing (protocol.md, section 8). */
static void check_target(struct world *w, struct node *n, struct node *t, uint64_t incarnation,
			 uint64_t ordered_at)
{
	uint64_t after_us = (uint64_t)w->policy.evict_after_ms * 990;
	const struct ring *r = n->voter.known.ring >= 0 ? &w->net.ring[n->voter.known.ring] : NULL;

	w->cover[COVER_JUDGED_V]++;
	if (t == NULL || t == n) {
		fail(w, "V: node %u evicts itself or nobody", n->id);
		return;
	}
	/* Actions of one batch have no order: the vote is judged when all are done. */
	n->history.evicts = t->id;
	if (!n->voter.known.quorate && !lately(w, n, n->history.quorate_at))
		fail(w, "V: node %u evicts node %u and is not quorate", n->id, t->id);
	if (w->evict.maintenance)
		fail(w, "V: node %u evicts node %u in maintenance mode", n->id, t->id);
	if (w->evict.disabled)
		fail(w, "V: node %u evicts node %u, fencing is disabled", n->id, t->id);
	if (w->class == CLASS_PRIVATE)
		fail(w, "V: node %u evicts node %u with a private copy", n->id, t->id);
	if (t->fence.incarnation == incarnation && w->now > t->fence.at + 100 * MS &&
	    !untold(w, n, t))
		fail(w, "V: node %u evicts one life of node %u twice", n->id, t->id);
	if (record_last(w, t) == NULL) {
		fail(w, "V: node %u evicts node %u, which never wrote", n->id, t->id);
		return;
	}
	/* n may have lost its corosync just now, and may not have read the newest block yet. */
	if (r == NULL || w->now < t->history.landed_at + after_us)
		return;
	/* Nor a block that has just landed on one of several stores. */
	if (!shown_running(w, t, incarnation) &&
	    w->now > t->history.written_at + (uint64_t)w->interval_ms * 2000)
		fail(w, "V: node %u evicts node %u, which is starting, leaving or another life",
		     n->id, t->id);
	if (unseen(w, n, t))
		fail(w, "V: node %u evicts node %u, which it never saw running", n->id, t->id);
	if ((r->members & slot_bit(t->index)) != 0 &&
	    (n->voter.known.peers_registered & slot_bit(t->index)) == 0 &&
	    ordered_at > heard_by(w, n, n->history.peers_at))
		fail(w, "V: node %u evicts node %u, which has no device", n->id, t->id);
	check_weights(w, n, r);
	check_elected(w, n, t);
}

/* A poison order stays in the slot until its target has a new incarnation or another slot, also
 * when the daemon of n restarts. */
static void check_poison_kept(struct world *w, const struct node *n, uint32_t store,
			      const struct slot *s)
{
	const struct record *r = &n->record[store];

	for (uint32_t i = 0; r->has_landed && i < r->landed->slot.poison_count; i++) {
		const struct poison *p = &r->landed->slot.poison[i];
		const struct node *t = fencing_node(w, p->node_id);

		if (t != NULL && slots_bit(t) != 0 && record_incarnation(w, t) == p->incarnation &&
		    !has_poison(s, p->node_id, p->incarnation))
			fail(w, "V: node %u takes its poison for node %u back", n->id, t->id);
	}
}

/* Did n write this order before, to any store? */
static bool wrote_poison(const struct world *w, const struct node *n, const struct poison *p)
{
	for (uint32_t s = 0; s < w->stores; s++) {
		const struct record *r = &n->record[s];

		if ((r->has_submitted &&
		     has_poison(&r->submitted->slot, p->node_id, p->incarnation)) ||
		    (r->has_landed && has_poison(&r->landed->slot, p->node_id, p->incarnation)))
			return true;
	}
	return false;
}

/* A node that takes a slot over leaves the poison that stands there, on any store. */
static bool stood_there(const struct world *w, const struct node *n, uint32_t store,
			const struct poison *p)
{
	const struct record *r = &n->record[store];
	uint8_t slot = n->place.index;
	bool stood = false;

	if (slot == SLOT_NONE || r->has_submitted || r->has_landed)
		return false;
	for (uint32_t s = 0; s < w->stores; s++) {
		struct blob *const *copy = w->store[n->worker[s].disk].copy[slot];

		for (uint32_t c = 0; c < 2; c++)
			stood |= has_poison(&copy[c]->slot, p->node_id, p->incarnation);
	}
	return stood;
}

/* The target obeys a poison order as soon as it reads the order. So the order is judged when it is
 * written, before the fence bridge receives it. */
void eviction_submit(struct world *w, struct node *n, uint32_t store, const struct slot *s)
{
	if (!judged(w))
		return;
	check_poison_kept(w, n, store, s);
	for (uint32_t i = 0; i < s->poison_count; i++) {
		const struct poison *p = &s->poison[i];
		struct node *t = fencing_node(w, p->node_id);

		if (wrote_poison(w, n, p) || stood_there(w, n, store, p))
			continue;
		TRACE(w, "node %u: poisons node %u", n->id, p->node_id);
		check_fresh(w, n, p->node_id);
		check_target(w, n, t, p->incarnation, w->now);
		if (!w->violation.found)
			check_unfit(w, n, t);
	}
}

/* Do more than half of the stores hold this poison of n? */
static bool poison_landed(const struct world *w, const struct node *n, const struct evict_order *o)
{
	uint32_t count = 0;

	for (uint32_t s = 0; s < w->stores; s++)
		count += n->record[s].has_landed &&
			 has_poison(&n->record[s].landed->slot, o->node_id, o->incarnation);
	return 2 * count > w->stores;
}

void eviction_ordered(struct world *w, struct node *n, const struct evict_order *o)
{
	struct node *t = fencing_node(w, o->node_id);
	const struct ring *r = n->voter.known.ring >= 0 ? &w->net.ring[n->voter.known.ring] : NULL;

	if (!judged(w))
		return;
	check_target(w, n, t, o->incarnation,
		     clock_global_us(n, o->deadline_ms - EVICT_DEADLINE_MS));
	if (w->violation.found)
		return;
	if (!poison_landed(w, n, o))
		fail(w, "V: node %u evicts node %u before its poison is on the disk", n->id, t->id);
	if (o->why != EVICT_DEAD)
		return;
	if (w->now < t->history.landed_at + (uint64_t)w->policy.evict_after_ms * 990) {
		/* The read that shows the poison order may be the first one that shows this block.
		 */
		if (w->now > t->history.landed_at + (uint64_t)w->interval_ms * 3000 &&
		    t->history.shown_at < RECORD_MOST(w, n, before_at))
			fail(w, "V: node %u evicts node %u, which wrote %llu ms ago", n->id, t->id,
			     (unsigned long long)(w->now - t->history.landed_at) / 1000);
		return;
	}
	if (r != NULL && (r->members & slot_bit(t->index)) == 0 && !lately(w, n, n->vq.ring_at))
		fail(w, "V: node %u evicts node %u, which is not in its ring", n->id, t->id);
}

static void poisoned(struct world *w, const struct worker *by, const struct poison *p)
{
	struct node *t = fencing_node(w, p->node_id);
	struct history *h;

	if (t == NULL || t->incarnation != p->incarnation || t->worker[by->store].disk != by->disk)
		return;
	h = &t->history;
	h->poisoned |= 1u << by->store;
	if (h->poison_at == 0 && 2 * (uint32_t)__builtin_popcount(h->poisoned) > w->stores)
		h->poison_at = w->now;
}

void eviction_landed(struct world *w, const struct worker *k, const struct blob *b)
{
	struct node *n = k->node;
	struct history *h = &n->history;
	const struct slot *s = &b->slot;
	uint64_t fresh_at;

	if (w->now > h->landed_at + (uint64_t)w->interval_ms * 2000)
		h->steady_at = w->now;
	h->written_at = w->now;
	fresh_at = RECORD_MOST(w, n, fresh_at);
	if (fresh_at != h->landed_at)
		h->shown_at = w->now;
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
		queue_push(w, w->now + (uint64_t)s->watchdog_ms * 985, EV_DOG_CHECK, n->index,
			   b->boot, b->number);
}

void eviction_poll(struct world *w, struct node *n, uint64_t start_us)
{
	uint64_t limit_us = contents_late_ms(w, n) * 1020 + 5 * MS;
	uint64_t at = n->history.poison_at;

	/* If its clock stood still, its hold goes on. */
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

/* Actions of one batch have no order, so the vote is judged when all of them are done. */
void eviction_step(struct world *w, struct node *n)
{
	if (n->history.evicts != 0 &&
	    (n->voter.page.answer != ANSWER_YES || n->voter.page.until_ms <= clock_local_ms(w, n)))
		fail(w, "V: node %u evicts node %u without the vote", n->id, n->history.evicts);
	n->history.evicts = 0;
}

/* The watchdog that this block publishes should have fired, if no newer block has landed since. The
 * block may be one that a disk lost.  A node whose clock stood still feeds its watchdog for what
 * was left of its hold. */
void eviction_dog(struct world *w, const struct node *n, uint64_t number)
{
	const struct blob *last = record_last(w, n);
	bool lied_to = false;

	for (uint32_t s = 0; s < w->stores; s++)
		lied_to |= n->worker[s].lied_to;
	if (!w->plan.calm && !lied_to && last != NULL && last->number == number &&
	    n->clock.paused_until < n->history.landed_at)
		fail(w, "V: node %u lives, its armed watchdog should have reset it", n->id);
}
