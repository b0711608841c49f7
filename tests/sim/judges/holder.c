/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: the holder of a tenure, judged by its blocks, notes, log and publications. Its yes needs no
 * lease, but votes.c still checks that no other ring counts the vote.
 */
#include "tests/sim/world/world.h"

/* doc/protocol.md#tenure */
enum { TERM_MS = 35000, RENEWAL_MS = 5000 };

static bool shows_mark(const struct world *w, const struct node *n)
{
	uint32_t marks = 0;

	for (uint32_t s = 0; s < w->arbiters; s++) {
		const struct blob *b = record_shown(&n->record[s]);

		if (b != NULL && slot_is_marked(&b->slot) && b->slot.host_life == n->holder.life)
			marks++;
	}
	return 2 * marks > w->arbiters;
}

bool holder_needs_no_lease(const struct world *w, const struct node *n, uint64_t until_ms)
{
	const struct holder *h = &n->holder;

	if (h->declared_until_ms != 0 && until_ms == h->declared_until_ms)
		return true;
	if (h->since_at == 0 || h->fencing_ms == 0 || until_ms > h->fencing_ms + TERM_MS)
		return false;
	return h->heir || h->reverted || h->unmarked || shows_mark(w, n);
}

static void note_is_sent(struct world *w, struct node *n, const struct tenure_note *note)
{
	if (note->kind == NOTE_PLEDGE && n->tenure.heir_id != note->to_node_id)
		fail(w, "S1: node %u sends a pledge that is not stored", n->id);
	if (note->kind == NOTE_TAKEN) {
		w->cover[COVER_TENURE_BY_PLEDGE] += !n->holder.heir;
		n->holder.heir = true;
	}
	if (note->kind == NOTE_FREE) {
		n->holder.heir = false;
		n->holder.since_at = 0;
	}
}

/* The two nodes have met, so what happened to them before excuses nothing. */
void holder_note_arrives(struct world *w, struct node *n, const struct tenure_note *note)
{
	if (note->kind != NOTE_FREE)
		return;
	w->cover[COVER_FREED] += n->tenure.wanted.heir_id != 0;
	n->holder.met_life = note->host_life;
	n->holder.met_seq = note->ring.seq;
	n->holder.pledge_lost = n->holder.downgraded = false;
}

void holder_downgraded(struct world *w, struct node *n)
{
	w->cover[COVER_DOWNGRADED]++;
	n->holder.downgraded = true;
}

static void event_is_logged(struct world *w, struct node *n, enum log_event_id id)
{
	struct holder *h = &n->holder;

	if (id == LOG_TENURE_BEGINS) {
		TRACE(w, "node %u: its tenure begins", n->id);
		w->cover[COVER_TENURE]++;
		h->must_keep = true;
		h->since_seq = n->decider.feed.voter.ring.seq;
		if (h->since_at == 0)
			h->since_at = w->now;
	} else if (id == LOG_TENURE_ENDS) {
		TRACE(w, "node %u: its tenure ends", n->id);
		if (n->decider.feed.voter.members.count > 1)
			h->must_keep = false;
	} else if (id == LOG_BOUND || id == LOG_UNBOUND) {
		TRACE(w, "node %u: is %s", n->id, id == LOG_BOUND ? "bound" : "free");
		w->cover[COVER_BOUND] += id == LOG_BOUND;
	}
}

static bool may_give_up(const struct world *w, const struct node *n)
{
	if (n->decider.feed.leaving || n->history.poisoned != 0 || n->dog.held || n->unfit)
		return true;
	if (n->holder.unmarked && n->decider.feed.voter.ring.seq != n->holder.since_seq)
		return true;
	if (!n->fence.bridge.facts.fences_first || __builtin_popcountll(n->conf.listed) != 2 ||
	    (n->conf.listed & slot_bit(n->index)) == 0)
		return true;
	for (uint32_t i = 0; i < w->nodes; i++) {
		if ((n->conf.listed & slot_bit(i)) != 0 && !tenureio_is_known(w, &w->node[i]))
			return true;
		if (i != n->index && holder_outside(w, n, &w->node[i]) != GUARANTEED)
			return true;
	}
	return clock_local_ms(w, n) >= n->holder.fencing_ms + TERM_MS - RENEWAL_MS;
}

/* L2: whatever happens to the arbiters and to the other node, a lone holder votes. */
static void check_keeps_vote(struct world *w, const struct node *n, const struct publication *p)
{
	const struct voter_report *known = &n->decider.feed.voter;

	if (!n->holder.must_keep || p->host_life != n->holder.life || known->members.count != 1 ||
	    !ring_same(&p->ring, &known->ring))
		return;
	w->cover[COVER_JUDGED_HOLDER]++;
	if (p->answer != ANSWER_YES)
		fail(w, "L2: node %u has logged its tenure, and gives up its vote", n->id);
}

void holder_step(struct world *w, struct node *n, const struct actions *out)
{
	const struct feed *f = &n->decider.feed;
	struct holder *h = &n->holder;

	if (f->voter.host_life != 0 && f->voter.host_life != h->life) {
		*h = (struct holder){ .life = f->voter.host_life,
				      .pledge_lost = h->pledge_lost,
				      .downgraded = h->downgraded };
	}
	if (n->tenure.memory.until_ms != 0)
		h->unmarked = n->tenure.memory.unmarked;
	if (h->must_keep && may_give_up(w, n))
		h->must_keep = false;
	if (f->bridge.facts.fences_first || n->fence.bridge.facts.fences_first)
		h->fencing_ms = clock_local_ms(w, n);
	for (uint32_t i = 0; i < out->count; i++) {
		const struct action *a = &out->action[i];

		if (a->type == ACTION_TENURE_NOTE)
			note_is_sent(w, n, &a->u.note);
		else if (a->type == ACTION_LOG)
			event_is_logged(w, n, a->u.log.id);
		else if (a->type == ACTION_PUBLISH)
			check_keeps_vote(w, n, &a->u.publication);
	}
}

enum outside holder_outside(const struct world *w, const struct node *n, const struct node *other)
{
	const struct holder *h = &n->holder;
	bool mark_lost = w->corruption.any && w->corruption.at >= h->since_at;
	bool rings_went_back = h->life != other->holder.met_life &&
			       h->since_seq <= other->holder.met_seq;

	if (h->downgraded || other->holder.downgraded)
		return OUTSIDE_DOWNGRADED;
	if (h->unmarked && h->misled_seq == h->since_seq)
		return OUTSIDE_FALSE_REPORT;
	if (h->reverted || (h->heir ? other->holder.pledge_lost : mark_lost || rings_went_back))
		return OUTSIDE_RESTORED;
	return GUARANTEED;
}
