/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The line `next:` of `qarbctl health`: what is about to happen, and when. */
#include "qarbctl/health/health.h"

#define NO_FENCING UINT64_MAX

/* What is decided only when the eviction is due. */
static const char *condition_of(const struct health *h, const struct health_node *n)
{
	if (n->peer->watchdog_armed)
		return "";
	if (n == h->this_node && (n->lost & ~policy_remote(&h->s->arb.policy)) == 0)
		return ", unless only its credentials are wrong";
	return "";
}

/* The core reports the time (core/evict/countdown.c). */
static uint64_t eviction_in_ms(const struct health *h, const struct health_node *n)
{
	/* A core without arbiters cannot see whether any node is left to evict its own. */
	bool lacks_evictor = n == h->this_node && (h->voters & h->able) == 0;

	if (n->peer->evict_at_ms == 0 || lacks_evictor)
		return NO_FENCING;
	return status_left(h->s, n->peer->evict_at_ms);
}

static uint64_t watchdog_in_ms(const struct health_node *n)
{
	const struct peer_status *p = n->peer;
	/* After a boot, or if the node uses other arbiters, its block here proves nothing. */
	bool outdated = p->rejoined || (n->lost & ~n->elsewhere) == 0;

	if (!p->watchdog_armed || p->state != SLOT_RUNNING || outdated)
		return NO_FENCING;
	return p->watchdog_ms - min_u64(p->silent_ms, p->watchdog_ms);
}

/* A node with a slow arbiter still writes, so it does not fall silent. */
static bool is_only_slow(const struct health *h, const struct health_node *n)
{
	return n == h->this_node && n->lost != 0 &&
	       status_failure(h->s, slot_first(n->lost)) == FAILURE_SLOW;
}

/* When is a member fenced that has lost the arbiters? */
static const char *foresee_fencing(const struct health *h, const struct health_node *n)
{
	uint64_t in_ms = min_u64(eviction_in_ms(h, n), watchdog_in_ms(n));

	if (in_ms == NO_FENCING || is_only_slow(h, n))
		return "";
	if (in_ms != 0)
		return text_make("%s will be fenced in %s%s%s", n->name, text_time(in_ms),
				 condition_of(h, n),
				 n->peer->watchdog_armed ? "" : STATUS_STOP_COUNTDOWN);
	return text_make("%s is due to be fenced%s: see 'qarbctl status' on a node with the vote",
			 n->name, condition_of(h, n));
}

static const char *foresee_hang(const struct health *h)
{
	const struct evict_status *e = &h->s->arb.evict;

	for (const struct evict_item *t = e->item; t < e->item + e->count; t++)
		if (t->hangs && health_has(h, PROBLEM_CONTROLLER_HANGS))
			return text_make("%s %s", status_node_called(h->s, t->node_id),
					 status_hang_text(h->s, t));
	return "";
}

static bool lacks_successor(const struct health *h, uint32_t node_id)
{
	FOR_EACH_SLOT (i, h->members)
		if (h->node[i].node_id == node_id)
			return h->node[i].peer->no_successor;
	return false;
}

static const char *foresee_sparing(const struct health *h)
{
	const struct evict_status *e = &h->s->arb.evict;

	for (const struct evict_item *t = e->item; t < e->item + e->count; t++)
		if (!t->ordered && t->gate == EVICT_GATE_LAST_ABLE)
			return text_make("%s is not fenced while no other node %s",
					 status_node_called(h->s, t->node_id),
					 lacks_successor(h, t->node_id)
						 ? "may take over its services"
						 : "can run resources");
	return "";
}

/* These gates stay closed, and no problem of `health` explains them. */
static const char *foresee_blocked_eviction(const struct health *h)
{
	static const bool lasts[EVICT_GATE_COUNT] = {
		[EVICT_GATE_NOT_SHARED] = true,	  [EVICT_GATE_NOT_SEEN] = true,
		[EVICT_GATE_OUTWEIGHED] = true,	  [EVICT_GATE_NEEDED] = true,
		[EVICT_GATE_LEFT_RUNNING] = true,
	};
	const struct evict_status *e = &h->s->arb.evict;

	for (const struct evict_item *t = e->item; t < e->item + e->count; t++)
		if (!t->ordered && lasts[t->gate])
			return text_make("this node does not evict %s: %s",
					 status_node_called(h->s, t->node_id),
					 evict_gate_text(t->gate));
	return "";
}

/* Whether too many arbiters have failed. One that is only being opened has not. */
static bool lacks_arbiters(const struct health *h)
{
	uint32_t count = h->s->arb.arbiter_count, hopeful = 0;

	for (uint32_t k = 0; k < count; k++)
		hopeful |= (uint32_t)(status_failure(h->s, k) == FAILURE_NONE) << k;
	return !arbiters_are_majority(hopeful, count);
}

/* The problem of a wait is often not the first one, so its countdown is repeated here. */
static const char *foresee_decision(const struct health *h)
{
	/* These waits have no end, and outlast all others. */
	if (health_has(h, PROBLEM_COLD_START) || health_has(h, PROBLEM_WAIT_FOR_ALL) ||
	    lacks_arbiters(h))
		return "";
	for (uint32_t i = 0; i < h->problem_count; i++) {
		const struct problem *p = h->problems[i];

		if (p->id == PROBLEM_WAIT_HOLDERS)
			return text_make("the vote will be granted in %s", text_time(p->left_ms));
		if (p->left_ms != 0 && p->arbiters == 0)
			return text_make("qarbd will go on in %s", text_time(p->left_ms));
	}
	return "";
}

/* In a ring that needs the vote, a member without it has no quorum. As DC it fences nobody. */
static const char *condition_of_recovery(const struct health *h)
{
	uint64_t doubtful = h->members & ~h->voters;
	uint32_t votes = 0;

	FOR_EACH_SLOT (i, h->members) {
		votes += h->s->node[i].votes;
		/* The slot of a slow node shows a vote that the node may not have. */
		if (health_is_slow(h, &h->node[i]))
			doubtful |= slot_bit(i);
	}
	if ((doubtful & ~h->self) == 0 || votes >= h->s->quorum_votes)
		return "";
	return ", if its DC has the vote";
}

/* Each answer over a slow line renews a long lease. */
static bool lease_is_renewed(const struct health *h)
{
	const struct arb_status *a = &h->s->arb;
	bool slow = health_has(h, PROBLEM_WITNESS_SLOW) || health_has(h, PROBLEM_BUCKET_SLOW) ||
		    health_has(h, PROBLEM_QNETD_SLOW);

	return slow && status_left(h->s, a->publication.until_ms) > a->policy.hold_ms;
}

const char *next_event_describe(const struct health *h)
{
	const struct arb_status *a = &h->s->arb;
	bool lease_runs_out = !status_current(h->s) && !lease_is_renewed(h);
	bool votes_by_lease = status_has_vote(h->s) && !a->alone;
	bool corosync_waits = a->publication.answer == ANSWER_SILENT && a->quorate;
	bool loses_quorum = h->members == h->self && !health_has(h, PROBLEM_ALONE);
	const char *next;

	if (a->evict.watchdog_ms != 0 && lease_runs_out)
		return "the watchdog will reset this node, unless the arbiters answer soon";
	if (a->alone && health_unfenced(h) == 0)
		return "'qarbctl alone' keeps the vote until it is no longer needed, or a member "
		       "leaves or reboots";
	if (votes_by_lease && lease_runs_out)
		return text_make("this node will lose the vote%s in %s",
				 loses_quorum ? " and quorum" : "",
				 text_time(status_left(h->s, a->publication.until_ms)));
	if (corosync_waits && !status_current(h->s))
		return text_make("corosync and Pacemaker wait for the arbiter, and without it "
				 "this node will lose the vote%s in %s",
				 loses_quorum ? " and quorum" : "",
				 text_time(status_left(h->s, a->publication.until_ms)));
	if (health_unfenced(h) != 0 && !health_has(h, PROBLEM_FENCING_FAILS))
		return text_make("Pacemaker will fence %s, and only then recover the services%s",
				 health_names(h, health_unfenced(h), false, "and"),
				 condition_of_recovery(h));
	next = foresee_decision(h);
	for (uint64_t rest = h->members & ~h->voters; rest != 0 && next[0] == 0; rest &= rest - 1)
		next = foresee_fencing(h, &h->node[slot_first(rest)]);
	if (next[0] == 0)
		next = foresee_hang(h);
	if (next[0] == 0)
		next = foresee_sparing(h);
	return next[0] != 0 ? next : foresee_blocked_eviction(h);
}
