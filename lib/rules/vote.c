/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "rules/vote.h"

#include "base/mutant.h"
#include "base/util.h"

/* How long the voter sleeps when nothing at all is due. */
enum { VOTE_IDLE_MS = 1000 };

/* Totem gives a new ring the highest sequence that its members know, plus this step. */
enum { VOTE_RING_STEP = 4 };

/* A "no" after a yes that may still be queued needs two ring tests (enum ring_test). The first
 * shows that the yes was delivered. The "no" is then polled again, and the second test confirms
 * it. */
enum { VOTE_CONFIRMATIONS = 2 };

static struct voter_order order_poll(enum answer answer, bool forced_no,
				     const struct publication *p, const struct voter_state *s,
				     uint64_t now_ms)
{
	struct voter_order o = { ANSWER_SILENT, forced_no, now_ms + VOTE_IDLE_MS };
	uint64_t repeat_ms = p->repeat_ms != 0 ? p->repeat_ms : VOTE_IDLE_MS;
	bool fresh = s->polled && s->polled_generation == p->generation &&
		     s->polled_answer == answer && s->forced_no == forced_no;

	if (!fresh || now_ms >= s->polled_ms + repeat_ms) {
		o.answer = answer;
		o.again_ms = now_ms + repeat_ms;
	} else {
		o.again_ms = s->polled_ms + repeat_ms;
	}
	if (!forced_no && answer == ANSWER_YES && o.again_ms > p->until_ms)
		o.again_ms = p->until_ms;
	return o;
}

/* Is the publication a "no" for an earlier ring, although the last poll was a yes? Then the voter
 * was stalled, and each new ring may have prolonged that yes. */
static bool no_was_missed(const struct publication *p, const struct voter_state *s)
{
	return p->answer == ANSWER_NO && p->host_life == s->host_life && !ring_none(&p->ring) &&
	       s->polled_answer == ANSWER_YES && RULE(a_missed_no_is_polled);
}

/* Was the decision made before this ring formed, and for exactly these members? */
static bool decided_ahead(const struct publication *p, const struct voter_state *s)
{
	return p->answer == ANSWER_YES && p->next.count != 0 && s->ring.seq > p->ring.seq &&
	       members_same(&p->next, &s->members);
}

/* Has the decider failed to publish anything for this corosync instance in time? It may have been
 * stopped before it learned of this instance, while votequorum counts the yes of a dead daemon. */
static bool is_unguided(const struct voter_state *s, uint64_t now_ms)
{
	return now_ms >= s->unguided_ms && RULE(an_unguided_voter_says_no);
}

uint64_t vote_unguided_ms(uint64_t start_ms, uint32_t hold_ms, uint64_t now_ms, uint32_t poll_ms)
{
	return max_u64(start_ms + hold_ms, now_ms + poll_ms);
}

struct voter_order vote_next_poll(const struct publication *p, const struct voter_state *s,
				  uint64_t now_ms)
{
	struct voter_order o = { ANSWER_SILENT, false, now_ms + VOTE_IDLE_MS };

	if (s->host_life == 0 || !s->registered || ring_none(&s->ring))
		return o;
	/* A publication for another corosync instance or another ring does not apply. The decider
	 * learns of the new ring as the voter does, and will publish for it. Until then the voter
	 * stays silent, at most until the lease of the last publication ends. */
	if (p->host_life != s->host_life || !ring_same(&p->ring, &s->ring)) {
		if (no_was_missed(p, s) || (p->host_life != s->host_life && is_unguided(s, now_ms)))
			return order_poll(ANSWER_NO, true, p, s, now_ms);
		if (p->host_life != s->host_life && now_ms < s->unguided_ms)
			o.again_ms = s->unguided_ms;
		if (p->host_life == s->host_life && decided_ahead(p, s) && now_ms < p->until_ms)
			return order_poll(ANSWER_YES, false, p, s, now_ms);
		if (p->answer == ANSWER_NO || p->until_ms == 0)
			return o;
	} else if (p->answer == ANSWER_NO || (p->answer == ANSWER_YES && now_ms < p->until_ms)) {
		return order_poll(p->answer, false, p, s, now_ms);
	}
	if (now_ms >= p->until_ms)
		return order_poll(ANSWER_NO, true, p, s, now_ms);
	o.again_ms = p->until_ms;
	return o;
}

/* If this yes stayed queued and this node fell silent, would the other nodes wait long enough? */
static bool yes_is_covered(const struct publication *p, uint64_t now_ms)
{
	return now_ms + p->turn_on_ms <= p->until_ms;
}

bool vote_needs_test(const struct publication *p, const struct voter_state *s, uint64_t now_ms)
{
	return !s->asks_cover || yes_is_covered(p, now_ms);
}

struct voter_order vote_turn_on(const struct publication *p, struct voter_state *s,
				enum ring_test test, uint64_t now_ms)
{
	struct voter_order o;

	/* Poll the yes at once, without a ring test: corosync's synchronisation waits for the first
	 * poll, and messages keep their order meanwhile, so the yes cannot replace a later "no".
	 * But if there was a poll in this ring already, corosync no longer waits. The
	 * synchronisation may then end before this yes arrives, and the yes can be queued. */
	if (test == RING_TEST_SYNC && !s->polled && !s->asks_cover)
		return order_poll(ANSWER_YES, false, p, s, now_ms);
	if (test == RING_TEST_SYNC || test == RING_TEST_PASSED || !RULE(a_yes_waits_for_the_ring)) {
		if (yes_is_covered(p, now_ms)) {
			s->unconfirmed = VOTE_CONFIRMATIONS;
			s->asks_cover = s->polled = false;
			return order_poll(ANSWER_YES, false, p, s, now_ms);
		}
		s->polled = s->polled && s->asks_cover;
		s->asks_cover = true;
	}
	/* Keep polling. Otherwise the device counts as dead, and the next ring does not wait for
	 * it. */
	o = order_poll(ANSWER_NO, true, p, s, now_ms);
	if (o.again_ms > p->until_ms)
		o.again_ms = p->until_ms;
	return o;
}

/* If votequorum's timer expired during this poll, the yes has turned the vote on again and must be
 * confirmed. The timer runs for 3 * repeat_ms after the previous poll. If there was no previous
 * poll, assume that the timer expired if this poll took longer than poll_ms. */
void vote_yes_returned(const struct publication *p, struct voter_state *s, uint64_t start_ms,
		       uint64_t end_ms)
{
	if (s->polled ? end_ms >= s->polled_ms + 3 * (uint64_t)p->repeat_ms
		      : end_ms > start_ms + p->poll_ms)
		s->unconfirmed = VOTE_CONFIRMATIONS;
}

bool vote_awaits_test(const struct voter_state *s)
{
	return s->unconfirmed != 0 && s->polled;
}

void vote_confirmed(struct voter_state *s)
{
	s->unconfirmed = s->polled_answer == ANSWER_YES ? 0 : s->unconfirmed - 1;
	s->polled = false;
}

bool vote_turning_on(const struct voter_state *s)
{
	return s->asks_cover || s->unconfirmed != 0;
}

bool vote_ahead(const struct publication *p, const struct voter_state *s, uint64_t now_ms,
		struct ring_id *ring)
{
	if (s->host_life == 0 || !s->registered || p->host_life != s->host_life ||
	    !ring_same(&p->ring, &s->ring) || p->answer != ANSWER_YES || now_ms >= p->until_ms ||
	    (p->next.count != 1 && !(p->next.count != 0 && !RULE(one_node_polls_ahead))))
		return false;
	*ring = (struct ring_id){ .seq = p->ring.seq + VOTE_RING_STEP,
				  .node_id = p->next.node_id[0] };
	return true;
}

/* A yes that may still be queued starts no timer when it comes back. */
bool vote_may_be_left(const struct publication *p, const struct voter_state *s)
{
	return p->answer != ANSWER_NO && ring_same(&p->ring, &s->ring) && s->unconfirmed == 0 &&
	       RULE(a_crash_leaves_the_yes);
}

bool vote_overran(const struct publication *p, uint64_t end_ms)
{
	return p->answer != ANSWER_YES || end_ms >= p->until_ms;
}
