/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: what a slot says, and what its node makes of a read. A node keeps to the times that its
 * slot publishes (T1). After a silence it looks at its slot before it writes (S4). It reads back
 * what it wrote (S6).
 */
#include "model/timing.h"
#include "tests/sim/world/world.h"

uint64_t contents_late_ms(const struct world *w, const struct node *n)
{
	uint64_t late_ms[ARBITERS_MAX] = { 0 }, most_ms;

	for (uint32_t s = 0; s < w->stores; s++) {
		const struct record *r = &n->record[s];

		if (r->has_landed && r->landed->slot.timings.hold_ms != 0)
			late_ms[s] = (uint64_t)r->landed->slot.timings.hold_ms +
				     r->landed->slot.timings.poll_ms;
	}
	most_ms = record_most(w, late_ms);
	return most_ms != 0 ? most_ms : (uint64_t)w->policy.hold_ms + w->policy.poll_ms;
}

static const struct blob *newest(const struct record *r)
{
	return r->has_submitted ? r->submitted : r->has_landed ? r->landed : NULL;
}

/* Of all stores, the newest block says which times the others go by.  A
 * store that was away may have an old one. */
static const struct blob *newest_of_all(const struct world *w, const struct node *n,
					const struct record *r)
{
	const struct blob *last = newest(r);

	for (uint32_t s = 0; s < w->stores; s++) {
		const struct blob *b = newest(&n->record[s]);

		if (b != NULL && (last == NULL || b->number > last->number))
			last = b;
	}
	return last;
}

static void check_shorter(struct world *w, const struct node *n, const struct shorter *since,
			  const struct blob *b, const char *what)
{
	w->cover[COVER_SHORTER_TOLD]++;
	if (b->submit_ms < since->at_ms + since->takeover_ms)
		fail(w, "T1: node %u tells of a shorter %s %llu ms after it changed, X is %llu",
		     n->id, what, (unsigned long long)(b->submit_ms - since->at_ms),
		     (unsigned long long)since->takeover_ms);
}

/* Until when the voter may poll a yes by the present publication, or by a poll that is under way.
 */
static uint64_t yes_until_ms(const struct node *n)
{
	uint64_t until_ms = 0;

	if (n->voter.page.answer == ANSWER_YES && n->voter.page.host_life == n->vq.life)
		until_ms = n->voter.page.until_ms;
	if (n->voter.poll.active && n->voter.poll.answer == ANSWER_YES &&
	    n->voter.poll.until_ms > until_ms)
		until_ms = n->voter.poll.until_ms;
	return until_ms;
}

/* Nothing that is polled from now on rests on a longer hold than the slot publishes on most stores.
 */
static void check_hold(struct world *w, const struct node *n, const struct record *r,
		       const struct blob *b)
{
	uint64_t end_ms[ARBITERS_MAX] = { 0 };

	for (uint32_t s = 0; s < w->stores; s++) {
		const struct blob *last = &n->record[s] == r ? b : newest(&n->record[s]);

		if (last != NULL)
			end_ms[s] = last->submit_ms + last->slot.timings.hold_ms;
	}
	w->cover[COVER_SHORTER_TOLD]++;
	if (yes_until_ms(n) > record_most(w, end_ms))
		fail(w, "T1: node %u publishes a hold of %u ms, yes may be polled for %llu ms",
		     n->id, b->slot.timings.hold_ms,
		     (unsigned long long)(yes_until_ms(n) - b->submit_ms));
}

/* A restarted daemon goes on from what most stores show. */
static struct timings timings_on_most(const struct world *w, const struct node *n)
{
	uint64_t counted_ms[ARBITERS_MAX] = { 0 }, poll_ms[ARBITERS_MAX] = { 0 };
	uint64_t interval_ms[ARBITERS_MAX] = { 0 };

	for (uint32_t s = 0; s < w->stores; s++) {
		const struct blob *b = record_shown(&n->record[s]);

		if (b == NULL)
			continue;
		counted_ms[s] = b->slot.timings.counted_ms;
		poll_ms[s] = b->slot.timings.poll_ms;
		interval_ms[s] = b->slot.timings.interval_ms;
	}
	return (struct timings){ .counted_ms = (uint32_t)record_most(w, counted_ms),
				 .poll_ms = (uint32_t)record_most(w, poll_ms),
				 .interval_ms = (uint32_t)record_most(w, interval_ms) };
}

/* Can a restarted daemon go on from a block whose vote does not count? */
static bool may_restart_without_cast(const struct world *w, const struct node *n)
{
	for (uint32_t s = 0; s < w->stores; s++) {
		const struct blob *b = record_shown(&n->record[s]);

		if (b != NULL && record_may_go_on_from(w, n, b) &&
		    (b->slot.cast == CAST_NONE || b->slot.host_life != n->vq.life))
			return true;
	}
	return false;
}

/* A shorter time is published when the takeover time of the longer one is over.  At a restart, a
 * slot that casts nothing, or cast before the node was rebooted, may go over to it at once.  A hold
 * that is longer than configured may be given back as soon as no yes rests on it (section 15). */
static void check_times(struct world *w, const struct node *n, struct record *r,
			const struct blob *b)
{
	const struct blob *last = r->has_submitted ? r->submitted : record_last(w, n);
	const struct timings *t = &b->slot.timings;
	struct timings published;

	if (last == NULL ||
	    (!r->has_submitted && (may_restart_without_cast(w, n) || w->corruption.any)))
		return;
	/* A store that was away may get a time that the others have had for long. */
	published = r->has_submitted ? newest_of_all(w, n, r)->slot.timings : timings_on_most(w, n);
	if (t->counted_ms < published.counted_ms &&
	    t->counted_ms < r->shorter[SHORTER_D].counted_ms)
		check_shorter(w, n, &r->shorter[SHORTER_D], b, "D");
	if (t->poll_ms < published.poll_ms)
		check_shorter(w, n, &r->shorter[SHORTER_HOLD], b, "P");
	if (t->hold_ms < last->slot.timings.hold_ms)
		check_hold(w, n, r, b);
	if (t->interval_ms < published.interval_ms)
		check_shorter(w, n, &r->shorter[SHORTER_INTERVAL], b, "interval");
	/* A time that is shorter already does not belong to the takeover time of what changed
	 * since. */
	for (uint32_t i = 0; i < SHORTER_COUNT; i++)
		if (r->shorter[i].takeover_ms > timing_takeover_ms(t))
			r->shorter[i].takeover_ms = timing_takeover_ms(t);
}

static void shorter_on(const struct world *w, const struct node *n, struct record *r,
		       enum shorter_kind kind)
{
	const struct blob *last = newest_of_all(w, n, r);
	uint64_t now_ms = clock_local_ms(w, n);
	uint64_t left_ms = yes_until_ms(n) > now_ms ? yes_until_ms(n) - now_ms : 0;
	struct timings t = { 0 };

	/* A decider that stood still all the while does not know of the longer time, and has not
	 * published it. */
	if (last != NULL && last->submit_ms < n->history.longer_ms && !proc_runs(n, PROC_DECIDER))
		return;
	if (last != NULL)
		t = last->slot.timings;
	/* Of a long hold, only the part counts that is in use. */
	if (left_ms < n->conf.hold_ms)
		left_ms = n->conf.hold_ms;
	if (!w->plain && t.hold_ms > left_ms)
		t.hold_ms = (uint32_t)left_ms;
	/* Of the counted time, only the part counts that is configured. */
	r->shorter[kind].counted_ms = n->conf.timeout_ms + n->conf.sync_timeout_ms;
	if (t.counted_ms > r->shorter[kind].counted_ms)
		t.counted_ms = r->shorter[kind].counted_ms;
	r->shorter[kind].at_ms = now_ms;
	r->shorter[kind].takeover_ms = last != NULL ? timing_takeover_ms(&t) : 0;
}

void contents_shorter(const struct world *w, struct node *n, enum shorter_kind kind)
{
	for (uint32_t s = 0; s < w->stores; s++)
		shorter_on(w, n, &n->record[s], kind);
}

void contents_submit(struct world *w, struct node *n, uint32_t store, struct blob *b)
{
	struct record *r = &n->record[store];
	uint64_t takeover_ms = timing_takeover_ms(&b->slot.timings), read_ms;

	b->submit_ms = clock_local_ms(w, n);
	w->cover[COVER_LONG_HOLD] += w->policy.outage_ms != 0 &&
				     b->slot.timings.hold_ms >= w->policy.outage_ms;
	if (n->vq.blind[store] == BLIND)
		n->vq.blind[store] = BLIND_WROTE;
	check_times(w, n, r, b);
	/* The longer counted time is over. It may grow for a while again, to cover a yes. */
	for (uint32_t s = 0; s < w->stores; s++)
		if (b->slot.timings.counted_ms < n->record[s].shorter[SHORTER_D].counted_ms)
			n->record[s].shorter[SHORTER_D].counted_ms = 0;
	if (r->denied)
		fail(w, "S6: node %u writes on, and the disk did not show its last block", n->id);
	/* Any store shows whose slot it is, as of the start of a read. */
	read_ms = RECORD_MOST(w, n, look_ms);
	if (r->read_ms != 0 && b->submit_ms > read_ms + takeover_ms)
		fail(w, "S4: node %u writes after %llu ms of silence without a look at its slot",
		     n->id, (unsigned long long)(b->submit_ms - read_ms));
	r->wrote = true;
}

/* Nodes that are due for eviction, and must not be evicted because of this read. */
static void count_due(struct world *w, const struct node *n, uint32_t store, bool late)
{
	uint64_t after_us = (uint64_t)w->policy.evict_after_ms * 1000;

	for (uint32_t i = 0; i < w->nodes; i++) {
		const struct node *t = &w->node[i];
		bool dead = t->record[store].has_landed && w->now > t->history.landed_at + after_us;
		bool unfit = w->policy.evict_on_score && t->unfit && t->history.fit_at == 0;

		if (t == n || t->vq.ring != n->vq.ring || (!dead && !unfit))
			continue;
		w->cover[COVER_EVICT_LATE] += late;
		w->cover[COVER_UNSEEN] += dead && t->history.landed_at < n->history.started_at;
		w->cover[COVER_INQUORATE] += !n->voter.known.quorate;
	}
}

/* Does the disk show what this node wrote last? */
static void read_back(struct world *w, struct node *n, uint32_t store, const struct event_io *io)
{
	struct record *r = &n->record[store];
	const struct slot_read *own = &io->slots[n->place.index];
	const struct slot *last = &r->submitted->slot;

	if (r->read_ms != 0 && !r->wrote &&
	    io->start_ms > r->read_ms + timing_takeover_ms(&last->timings))
		w->cover[COVER_LOOKED]++;
	if (w->policy.evict && r->wrote && n->voter.page.answer == ANSWER_YES)
		count_due(w, n, store,
			  clock_local_ms(w, n) > r->submit_ms + 2 * (uint64_t)w->interval_ms);
	if (r->done && r->done_sequence == last->sequence && own->rc == RC_OK &&
	    (own->slot.sequence != last->sequence || own->slot.incarnation != last->incarnation)) {
		w->cover[COVER_WRITE_LOST] += !r->denied;
		r->denied = true;
	} else if (w->corruption.any && own->rc == RC_OK) {
		r->denied = false; /* it is there again */
	}
}

void contents_read(struct world *w, struct node *n, uint32_t store, const struct event_io *io)
{
	struct record *r = &n->record[store];

	if (io->outcome != IO_DONE)
		return;
	if (r->read_ms == 0 ||
	    (w->corruption.any && clock_local_ms(w, n) > r->read_ms + w->policy.dead_ms))
		r->corrupted_at = w->corruption.at;
	if (n->vq.blind[store] >= BLIND_WROTE && io->start_ms >= r->submit_ms)
		outside_sighted(w, n, store);
	if (r->has_submitted && (slots_bit(n) & io->mask) != 0)
		read_back(w, n, store, io);
	r->read_ms = clock_local_ms(w, n);
	r->before_at = r->read_at;
	r->read_at = clock_global_us(n, io->start_ms);
	r->look_ms = io->start_ms;
	r->wrote = false;
}

/* The last completed round wrote the newest block that landed, or an older one. */
void contents_publish(struct world *w, struct node *n, const struct publication *p)
{
	const struct blob *last = record_last(w, n);
	uint64_t until_ms[ARBITERS_MAX] = { 0 }, poll_ms[ARBITERS_MAX] = { 0 };
	uint32_t sound = 0;

	n->history.published_by = n->incarnation;
	if (p->answer != ANSWER_YES)
		return;
	if (last == NULL) {
		fail(w, "T1: node %u publishes yes and never wrote", n->id);
		return;
	}
	for (uint32_t s = 0; s < w->stores; s++) {
		const struct record *r = &n->record[s];
		const struct blob *b = record_shown(r);

		sound += !r->denied;
		if (b == NULL)
			continue;
		until_ms[s] = b->submit_ms + b->slot.timings.hold_ms;
		poll_ms[s] = b->slot.timings.poll_ms;
	}
	w->cover[COVER_LONGER_UNTOLD] += last->slot.timings.hold_ms < n->conf.hold_ms;
	w->cover[COVER_LONG_HOLD_USED] += p->until_ms >
					  last->submit_ms + 2 * (uint64_t)n->conf.hold_ms;
	/* The hold of an earlier round may run out. */
	if (2 * sound <= w->stores &&
	    (n->voter.page.answer != ANSWER_YES || p->until_ms > n->voter.page.until_ms))
		fail(w, "S6: node %u publishes yes, and the disk did not show its last block",
		     n->id);
	if (p->until_ms > record_most(w, until_ms) || p->poll_ms > record_most(w, poll_ms))
		fail(w,
		     "T1: node %u publishes yes for %llu ms after its newest block, P %u, which "
		     "tells of H %u, P %u",
		     n->id, (unsigned long long)(p->until_ms - last->submit_ms), p->poll_ms,
		     last->slot.timings.hold_ms, last->slot.timings.poll_ms);
}

void contents_lost(struct world *w, struct worker *k)
{
	TRACE(w, "node %u: %s loses a write", k->node->id, store_text(w, k->store, "the disk"));
	k->lied_to = true;
}
