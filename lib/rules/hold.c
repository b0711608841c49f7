/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "rules/hold.h"

#include "base/mutant.h"

enum { HOLD_SILENCE_MS = 30000 }; /* a qarbd that is silent for longer does not just restart */

struct hold hold_begin(uint64_t now_ms)
{
	return (struct hold){ .answered_ms = now_ms, .since_ms = now_ms };
}

bool hold_is_ready(const struct arb_status *s)
{
	return s->quorate || !RULE(a_held_node_needs_quorum);
}

/* Does a member's Pacemaker shut down? That of a third member may not have started. */
static bool others_shut_down(const struct arb_status *s)
{
	const struct members *members = &s->view.members;

	for (uint32_t i = 0; i < members->count; i++) {
		uint32_t id = members->node_id[i];
		const struct peer_status *p = disk_status_peer(&s->disk[0], id);

		if (id != s->node_id && p != nullptr && p->unable == UNABLE_SHUTDOWN &&
		    ring_same(&p->ring, &s->view.ring))
			return true;
	}
	return false;
}

static bool members_are_held(const struct hold_facts *f)
{
	const struct members *members = &f->status->view.members;

	for (uint32_t i = 0; i < members->count; i++) {
		uint32_t id = members->node_id[i];

		if (id != f->status->node_id && !members_contain(&f->held, id))
			return false;
	}
	return true;
}

/* Three of four nodes have quorum before qarbd has judged their ring. */
static bool vote_is_undecided(const struct hold_facts *f)
{
	const struct arb_status *s = f->status;

	if (s->view.members.count >= f->node_count)
		return false;
	return s->publication.answer != ANSWER_YES ||
	       !ring_same(&s->publication.ring, &s->view.ring);
}

static enum hold_reason hold_with_quorum(const struct hold *h, const struct hold_facts *f)
{
	const struct arb_status *s = f->status;
	bool is_outdated = h->is_outdated && RULE(an_outdated_node_is_held);

	if (s->policy.cold_start == COLD_START_ANY || s->alone)
		return HOLD_NONE;
	/* A primary that stops would hand over before this node has got its data. */
	if (f->pacemaker_runs && others_shut_down(s) && RULE(a_stopping_pacemaker_is_not_joined))
		return is_outdated ? HOLD_NEWER : HOLD_MEMBERS;
	/* That Pacemaker decides anyway, and delays services until this node has joined. */
	if (f->pacemaker_runs && RULE(a_running_pacemaker_ends_the_hold))
		return HOLD_NONE;
	/* Release 1.1.0 may have decided ahead for such a ring. */
	if (s->reason == REASON_COLD_START && RULE(a_waiting_ring_is_not_ahead))
		return HOLD_MISSING;
	if (!is_outdated && f->now_ms >= h->since_ms + COLD_WAIT_MS && RULE(the_hold_ends))
		return HOLD_NONE;
	if (vote_is_undecided(f) && RULE(an_undecided_ring_is_held))
		return HOLD_MISSING;
	if (members_are_held(f) || !RULE(a_late_pacemaker_is_awaited))
		return HOLD_NONE;
	return is_outdated ? HOLD_NEWER : HOLD_MEMBERS;
}

enum hold_reason hold_look(struct hold *h, const struct hold_facts *f)
{
	const struct arb_status *s = f->status;

	if (s == nullptr)
		return f->now_ms < h->answered_ms + HOLD_SILENCE_MS ? HOLD_QUORUM : HOLD_NONE;
	h->answered_ms = f->now_ms;
	if ((!s->quorate || !ring_same(&h->ring, &s->view.ring)) &&
	    RULE(the_hold_counts_from_quorum))
		h->since_ms = f->now_ms;
	h->ring = s->view.ring;
	h->is_outdated = s->outdated || (h->is_outdated && RULE(the_hold_remembers_old_data));
	return s->quorate ? hold_with_quorum(h, f) : HOLD_QUORUM;
}
