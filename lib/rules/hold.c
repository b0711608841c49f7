/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "rules/hold.h"

#include "base/mutant.h"

enum { HOLD_SILENCE_MS = 30000 }; /* a qarbd that is silent for longer does not just restart */

struct hold hold_begin(uint64_t now_ms, uint32_t awaited, bool qarbd_is_off)
{
	/* Another Pacemaker may start now, and would fence a member that is HOLD_SILENCE_MS late.
	 */
	uint64_t silent_ms = qarbd_is_off ? now_ms : now_ms + HOLD_SILENCE_MS;

	return (struct hold){ .silent_ms = silent_ms, .since_ms = now_ms, .awaited = awaited };
}

static bool is_long_silent(const struct hold *h, const struct hold_facts *f)
{
	return f->now_ms >= h->silent_ms;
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

/* Only this node may know that a missing one has newer data. */
bool hold_is_ready(const struct hold *h, const struct hold_facts *f)
{
	if (f->status == nullptr)
		return is_long_silent(h, f);
	if (f->status->reason == REASON_COLD_START && RULE(a_node_in_doubt_is_not_ready))
		return false;
	return (f->status->quorate && !vote_is_undecided(f)) || !RULE(a_held_node_needs_quorum);
}

/* A primary that stops would hand over before this node has got its data. */
static bool a_pacemaker_goes_on(const struct hold_facts *f)
{
	for (uint32_t i = 0; i < f->running.count; i++) {
		if (!members_contain(&f->stopping, f->running.node_id[i]) ||
		    !RULE(a_stopping_pacemaker_is_not_joined))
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

static enum hold_reason hold_with_quorum(const struct hold *h, const struct hold_facts *f)
{
	const struct arb_status *s = f->status;
	bool is_outdated = s->outdated && RULE(an_outdated_node_is_held);

	if (s->policy.cold_start == COLD_START_ANY || s->alone)
		return HOLD_NONE;
	if (f->running.count != 0 && !a_pacemaker_goes_on(f))
		return is_outdated ? HOLD_NEWER : HOLD_MEMBERS;
	/* That Pacemaker decides anyway, and delays services until this node has joined. */
	if (f->running.count != 0 && RULE(a_running_pacemaker_ends_the_hold))
		return HOLD_NONE;
	/* Release 1.1.0 may have decided ahead for such a ring. */
	if (s->reason == REASON_COLD_START && RULE(a_waiting_ring_is_not_ahead))
		return HOLD_MISSING;
	if (!is_outdated && f->now_ms >= h->since_ms + COLD_WAIT_MS && RULE(the_hold_ends))
		return HOLD_NONE;
	if (vote_is_undecided(f))
		return HOLD_MISSING;
	if (members_are_held(f) || !RULE(a_late_pacemaker_is_awaited))
		return HOLD_NONE;
	return is_outdated ? HOLD_NEWER : HOLD_MEMBERS;
}

/* Only qarbd can tell that a node may start without the others. */
static enum hold_reason hold_without_qarbd(const struct hold *h, const struct hold_facts *f)
{
	if (!is_long_silent(h, f))
		return HOLD_QUORUM;
	if (a_pacemaker_goes_on(f) || f->held.count >= h->awaited)
		return HOLD_NONE;
	return RULE(a_silent_daemon_frees_no_node) ? HOLD_SILENT : HOLD_NONE;
}

enum hold_reason hold_look(struct hold *h, const struct hold_facts *f)
{
	const struct arb_status *s = f->status;

	if (s == nullptr)
		return hold_without_qarbd(h, f);
	h->silent_ms = f->now_ms + HOLD_SILENCE_MS;
	h->awaited = s->policy.cold_start != COLD_START_ANY ? f->node_count : 0;
	if ((!s->quorate || !ring_same(&h->ring, &s->view.ring)) &&
	    RULE(the_hold_counts_from_quorum))
		h->since_ms = f->now_ms;
	/* A new qarbd must first find out again whether this node is outdated. */
	if (h->incarnation != s->incarnation)
		h->since_ms = f->now_ms;
	h->ring = s->view.ring;
	h->incarnation = s->incarnation;
	return s->quorate ? hold_with_quorum(h, f) : HOLD_QUORUM;
}
