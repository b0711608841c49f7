/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The end of a lease in a broken ring (protocol.md#messages-queued-in-votequorum). A "no" would
 * be queued, and take quorum from the winner of the next ring. So would the end of votequorum's
 * timer. If the ring has quorum without the vote, the yes has no effect in it. Then the voter
 * repeats the yes until the ring delivers a message, or until the next ring waits for an answer.
 */
#include "qarbd/voter/voter.h"

#include "base/mutant.h"
#include "rules/timing.h"

/* A "no" for any other reason is awaited by another node, and comes before the lease ends. */
static bool putoff_lease_has_expired(const struct voter *v, uint64_t now_ms)
{
	const struct putoff *p = &v->putoff;

	if (v->pub.host_life != v->state.host_life || !ring_same(&v->pub.ring, &p->ring))
		return false;
	return now_ms >= p->lease_until_ms && now_ms < p->lease_until_ms + STRETCH_MS;
}

static bool putoff_is_allowed(const struct voter *v)
{
	if (!v->has_long_wait || !atomic_load(&v->m->fences_first) ||
	    atomic_load(&v->m->leaving) != 0)
		return false;
	/* A yes that may be queued must be followed by a "no". */
	if (v->state.polled_answer != ANSWER_YES || vote_turning_on(&v->state))
		return false;
	return RULE(a_no_waits_for_the_ring);
}

static bool putoff_vote_is_spare(void)
{
	struct vq_info info;

	return vq_getinfo(0, &info) == RC_OK && info.vote_is_spare;
}

/* The "no" for the old ring was not missed. The decider is about to answer for the new one. */
static bool putoff_awaits_decider(const struct voter *v, uint64_t now_ms)
{
	return v->pub.answer == ANSWER_NO && now_ms < v->putoff.last_ms + v->hold_ms;
}

enum answer putoff_answer(struct voter *v, enum answer ordered, uint64_t now_ms)
{
	const struct voter_state *s = &v->state;
	struct putoff *p = &v->putoff;

	if (v->pub.answer == ANSWER_YES) {
		p->ring = v->pub.ring;
		p->lease_until_ms = v->pub.until_ms;
	}
	if (ordered != ANSWER_NO || !putoff_lease_has_expired(v, now_ms) || !putoff_is_allowed(v))
		return ordered;
	if (!ring_same(&p->ring, &s->ring))
		return putoff_awaits_decider(v, now_ms) ? ANSWER_SILENT : ANSWER_NO;
	if (ringtest_ask(v->node_id) != RING_TEST_WAIT || !putoff_vote_is_spare())
		return ANSWER_NO;
	p->last_ms = now_ms;
	return now_ms >= s->polled_ms + v->pub.repeat_ms ? ANSWER_YES : ANSWER_SILENT;
}
