/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The grace (protocol.md#the-grace). Votequorum forgets a yes after `timeout`, however long the
 * lease is. So while a ring lives on a long lease, the service adds the grace to that timeout. The
 * vote then outlasts a pause of the node, and the death or restart of its daemon.
 *
 * Every block publishes the grace, from before this node asks for it until no timer can run with it
 * any more.
 */
#include "core/vote/vote.h"

/* A new daemon needs a takeover time to find out that the other nodes have stopped. It may be
 * restarted again meanwhile, so it keeps the grace that it has found. */
static bool is_inherited(const struct arb *a)
{
	uint64_t known_ms = a->start_ms + a->wanted.grace_ms + timing_own_takeover_ms(&a->wanted);

	return !a->grace.ring_changed && a->now_ms < known_ms && RULE(a_restart_keeps_the_grace);
}

/* The partners of a shared long lease do not wait for the grace. In a split, a node whose daemon
 * has died would keep its quorum beside them until its synchronisation times out. */
static bool is_safe(const struct arb *a)
{
	return !a->published.shared || a->evictor.facts.fences_first;
}

static uint32_t wanted_ms(const struct arb *a)
{
	if (a->leaving || node_ring_suffices(a) || !RULE(a_long_lease_has_a_grace))
		return 0;
	if (decree_votes(&a->decree))
		return a->wanted.grace_max_ms;
	if (a->published.lease.state == EXTENSION_WANTED)
		return is_safe(a) ? a->wanted.grace_max_ms : 0;
	if (is_inherited(a))
		return min_u32(a->wanted.grace_ms, a->wanted.grace_max_ms);
	return 0;
}

/* Can no timer run with the grace any more? The service may have been about to set it when this
 * node stopped asking. The report of that arrives before another round is complete. */
static bool is_over(const struct arb *a)
{
	const struct grace *g = &a->grace;

	if (g->ended_ms == 0 || a->round.complete_number <= g->ended_round)
		return false;
	if (g->rearmed && RULE(a_poll_ends_the_grace))
		return true;
	return a->now_ms >= g->ended_ms + timing_clocks_ms(times_counted_ms(a)) ||
	       !RULE(a_grace_outlasts_its_timer);
}

static void follow_publication(struct arb *a)
{
	const struct publication *p = &a->vote.publication;

	if (ring_none(&p->ring))
		return;
	if (!ring_same(&p->ring, &a->view.ring))
		a->grace.ring_changed = true;
	if (p->answer != ANSWER_SILENT)
		a->grace.answered = true;
}

void grace_run(struct arb *a)
{
	struct grace *g = &a->grace;
	uint32_t needed_ms;

	follow_publication(a);
	needed_ms = max_u32(wanted_ms(a), a->wanted.grace_ms);
	if (needed_ms > g->ms) {
		g->ms = needed_ms;
		g->after_round = a->round.number;
		round_now(a);
	}
	if (needed_ms != 0 || g->ms == 0) {
		g->ended_ms = 0;
	} else if (g->ended_ms == 0) {
		g->ended_ms = a->now_ms;
		g->ended_round = a->round.number;
		g->rearmed = false;
	} else if (is_over(a)) {
		g->ms = 0;
		round_now(a);
	}
}

void grace_poll_done(struct arb *a, const struct event_poll *p)
{
	if (p->ok && p->start_ms > a->grace.ended_ms)
		a->grace.rearmed = true;
}

uint32_t grace_asked_ms(const struct arb *a)
{
	bool published = a->round.complete_number > a->grace.after_round;

	/* While `qarbctl alone` is in force, there is no other side that would have to wait for the
	 * grace. */
	if (decree_votes(&a->decree))
		return wanted_ms(a);
	return min_u32(wanted_ms(a), published ? a->grace.ms : a->wanted.grace_ms);
}

uint32_t grace_published_ms(const struct arb *a)
{
	return RULE(a_grace_is_published) ? a->grace.ms : 0;
}

/* To votequorum, a daemon that has not polled yet is the same as one that is still dead. */
uint64_t grace_silence_until_ms(const struct arb *a)
{
	if (a->wanted.grace_ms == 0 || a->grace.ring_changed || a->grace.answered ||
	    !RULE(a_new_daemon_uses_the_grace))
		return 0;
	return a->start_ms + a->wanted.grace_ms;
}
