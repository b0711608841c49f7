/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The leader's decision to keep, grow, revoke or give the grant (protocol.md#grants). */
#include "core/grant/grant.h"

/* For status: why the leader cannot decide yet. */
static void report_wait(struct arb *a, enum wait_kind kind, uint64_t slots, uint64_t until_ms)
{
	a->leader.waiting = kind;
	a->leader.waiting_slots = slots;
	a->leader.waiting_until_ms = until_ms;
}

/* Is the leader's value a revocation in favour of w? */
static bool revoked_for(const struct arb *a, const struct contender *w)
{
	const struct grant *g = &a->round.own.value.grant;

	return g->set == 0 && grant_is_for(g, &w->view.ring, &w->view.members);
}

/* The slots of w that the current grant names. */
static uint64_t holders_in(const struct arb *a, const struct contender *w)
{
	uint64_t set = 0;

	FOR_EACH_SLOT (i, w->set) {
		const struct slot *s = &a->peer[i].slot;

		if (grant_names(&a->round.own.value.grant, i, &s->view, s->host_life))
			set |= slot_bit(i);
	}
	return set;
}

/* Does a live member of the granted ring report another ring that is not superseded? */
static bool ring_has_split(const struct arb *a, const struct choice *c, const struct contender *own)
{
	for (uint32_t k = 0; k < c->count; k++) {
		const struct contender *o = &c->contender[k];

		if (o == own || o->superseded)
			continue;
		FOR_EACH_SLOT (i, peers_that(a, peer_live)) {
			if (ring_same(&a->peer[i].slot.view.ring, &o->view.ring) &&
			    members_contain(&own->view.members, a->peer[i].slot.node_id))
				return true;
		}
	}
	return false;
}

/* A restarting daemon keeps its vote (protocol.md#a-restarted-daemon). Its node is briefly
 * neither live nor available, so leave its grant alone for up to dead_ms. */
static bool holder_restarts(const struct arb *a)
{
	const struct grant *g = &a->round.own.value.grant;

	FOR_EACH_SLOT (i, g->set) {
		const struct peer *p = &a->peer[i];

		if (p->read && p->alive && p->starting_ms != 0 &&
		    a->now_ms - p->starting_ms < a->policy.dead_ms && p->slot.cast == CAST_GRANT &&
		    p->slot.host_life == g->host_life[i])
			return true;
	}
	return false;
}

/* The deadline for a wait that began at since_ms. All members of the newest ring must get the
 * decision before corosync's sync timeout. Some of them may have seen the ring one interval before
 * this node, so the deadline is one interval earlier, unless the wait began after that time.
 * returns: UINT64_MAX if it is already too late for the sync timeout. */
static uint64_t sync_end_ms(const struct arb *a, uint64_t since_ms)
{
	const struct policy *p = &a->policy;
	uint64_t settled_ms = a->view_ms + p->settle_ms;
	uint64_t last_poll_ms = a->view_ms + timing_sync_ms(p) - p->margin_ms;
	uint64_t end_ms = last_poll_ms - min_u64(last_poll_ms, p->interval_ms);
	uint64_t early_ms = max_u64(settled_ms + p->interval_ms, end_ms) - p->interval_ms;

	if (since_ms < early_ms && RULE(late_rings_have_an_interval))
		return early_ms;
	return since_ms < end_ms ? end_ms : UINT64_MAX;
}

/* Wait until each node is known to be live or dead. A returning node must not delay the newest ring
 * past corosync's sync timeout, because it may only be back to read its poison and exit.
 * returns: the slots that are still awaited. */
static uint64_t await_classification(struct arb *a)
{
	uint64_t set = 0;

	FOR_EACH_SLOT (i, slot_map_used(&a->map)) {
		const struct peer *p = &a->peer[i];
		uint64_t end_ms = UINT64_MAX;

		if (i == a->own_slot || !peer_unclassified(a, i))
			continue;
		if (p->read && p->returns && RULE(returning_nodes_delay_nothing))
			end_ms = sync_end_ms(a, p->watch_ms);
		if (a->now_ms >= end_ms)
			continue;
		round_wake_at(a, end_ms);
		set |= slot_bit(i);
	}
	return set;
}

/* Decide nothing until end_ms. returns: whether that time is still to come. */
static bool await_time(struct arb *a, uint64_t end_ms)
{
	if (a->now_ms >= end_ms)
		return false;
	round_wake_at(a, end_ms);
	report_wait(a, WAIT_SETTLE, 0, end_ms);
	return true;
}

/* Wait for settle_ms after since_ms, but not past corosync's sync timeout. */
static bool await_settling(struct arb *a, uint64_t since_ms)
{
	uint64_t end_ms = since_ms + a->policy.settle_ms;

	return await_time(a, min_u64(end_ms, sync_end_ms(a, since_ms)));
}

/* The winner may have no node of the last grant, for example because it has just booted, while live
 * nodes of that grant still report their broken ring. In that case, give totem time to form the
 * survivors' new ring. The wait ends token + consensus + settle_ms after the last change. */
static bool await_survivors(struct arb *a, const struct choice *c, const struct contender *w)
{
	const struct policy *p = &a->policy;
	uint64_t before = peer_not_restarted(a, &a->reg.accepted.grant,
					     value_named(&a->reg.accepted));
	uint64_t end_ms = a->leader.unsettled_ms;
	bool awaited = false;

	if ((w->set & before) != 0 ||
	    (!RULE(survivors_are_awaited_after_a_revocation) && a->round.own.value.grant.set == 0))
		return false;
	/* The leader that revoked in favour of w has already waited for the survivors. */
	if (revoked_for(a, w) && RULE(an_heir_waits_once))
		return false;
	/* Wait for all members of the old ring, because its grant may have named only the node that
	 * reported the ring first, and that node may have died. */
	if (RULE(survivors_are_of_the_ring))
		before |= node_slots(a, &a->reg.accepted.grant.members);
	before &= ~w->set;
	FOR_EACH_SLOT (i, before) {
		const struct peer *of = &a->peer[i];
		const struct contender *in;

		/* Each death breaks the ring again and prolongs the wait. Count only one death per
		 * node, because a daemon may restart and die forever. */
		if (!of->alive && of->back_ms <= a->leader.unsettled_ms)
			end_ms = max_u64(end_ms, of->first_end_ms);
		if (!peer_available(a, i))
			continue;
		in = choice_find(c, &of->slot.view.ring, &of->slot.view.members);
		awaited = awaited || (in != nullptr && !in->consistent);
	}
	end_ms += timing_detection_ms(p) + p->settle_ms;
	if (!awaited || !RULE(survivors_are_awaited) || !await_time(a, end_ms))
		return false;
	/* This wait has a fixed end, so the leader is not stuck. A new leader would only begin the
	 * wait again. */
	a->leader.stuck_since_ms = 0;
	round_fast_until(a, end_ms);
	return true;
}

/* If w gets the vote in a partial cut, a larger side loses its services, and w does not leave. So
 * wait until it is clear that the ring of w does not keep forming. */
static uint64_t late_ring_due_ms(const struct arb *a, const struct contender *w, uint64_t late)
{
	uint64_t due_ms = a->leader.unsettled_ms + timing_split_ms(&a->policy, a->nodes.count);
	int without_ring = 0;

	if (__builtin_popcountll(late) <= __builtin_popcountll(w->set))
		return due_ms;
	/* A single node that hangs must not prolong the wait. */
	FOR_EACH_SLOT (i, late)
		without_ring += members_contain(&a->peer[i].slot.view.members, w->low);
	if (without_ring > 1)
		due_ms = a->leader.unsettled_ms + node_loop_gap_ms(a);
	FOR_EACH_SLOT (i, w->set)
		due_ms = max_u64(due_ms, node_loops_until_ms(a, i));
	return due_ms;
}

/* Totem begins its wait for consensus again whenever a lost node is heard. So after a flapping link
 * or a partial cut, one side may have its ring long before the other. If the late side would win,
 * give totem time to form its ring. */
static bool await_stronger(struct arb *a, const struct choice *c, const struct contender *w)
{
	uint64_t late = choice_late_winners(a, c, w);

	if (late == 0 || revoked_for(a, w) || !RULE(a_stronger_side_is_awaited))
		return false;
	if (!await_time(a, late_ring_due_ms(a, w, late) + a->policy.settle_ms))
		return false;
	/* Another leader would wait too, so this one is not stuck. */
	a->leader.stuck_since_ms = 0;
	return true;
}

/* Wait for members that do not report the winning ring yet, up to settle_ms after its first report.
 * The general wait is not enough, because the earlier ring of a booting node may have used it
 * up. */
static bool await_members(struct arb *a, const struct contender *w)
{
	uint64_t since_ms = UINT64_MAX;

	if (w->consistent || revoked_for(a, w) || !RULE(late_members_are_awaited))
		return false;
	FOR_EACH_SLOT (i, w->set)
		since_ms = min_u64(since_ms, a->peer[i].view_ms);
	if (since_ms == UINT64_MAX || !await_settling(a, since_ms))
		return false;
	round_fast_until(a, since_ms + a->policy.settle_ms);
	return true;
}

/* After an outage of the arbiters, wait for the nodes that might win against w. */
static bool await_return(struct step *st, const struct choice *c, const struct contender *w)
{
	struct arb *a = st->a;
	struct outage *o = &a->outage;
	uint64_t awaited = outage_awaited(a, c, w);

	if (awaited == 0 || !await_time(a, o->until_ms))
		return false;
	report_wait(a, WAIT_CLASSIFY, awaited, o->until_ms);
	if (o->logged_ms != o->until_ms)
		step_log(st, LOG_AWAITS_RETURN, awaited, o->until_ms - a->now_ms);
	o->logged_ms = o->until_ms;
	/* This wait has a fixed end, so the leader is not stuck. */
	a->leader.stuck_since_ms = 0;
	return true;
}

/* When a switch is back, the nodes reach the arbiters before totem has merged their rings. While
 * corosync still waits, give it that time. Otherwise the winner would fence healthy nodes. */
static bool await_merge(struct arb *a, const struct contender *w)
{
	const struct policy *p = &a->policy;
	uint64_t losers = peers_that(a, peer_live) & ~node_slots(a, &w->view.members);
	uint64_t end_ms = a->outage.back_ms + timing_default_detection_ms(p, a->nodes.count);

	if (a->now_ms + p->dead_ms >= a->wait.until_ms || a->outage.back_ms <= a->wait.since_ms)
		return false;
	if (losers == 0 || revoked_for(a, w) || !RULE(rings_may_merge_after_an_outage) ||
	    !await_time(a, min_u64(end_ms, a->wait.until_ms - p->dead_ms)))
		return false;
	/* This wait has a fixed end, so the leader is not stuck. */
	a->leader.stuck_since_ms = 0;
	return true;
}

/* The nodes outside w that may get the vote, now or when their ring has formed. */
static uint64_t rivals_of(const struct arb *a, const struct choice *c, const struct contender *w)
{
	uint64_t rivals = 0;

	for (uint32_t k = 0; k < c->count; k++) {
		const struct contender *other = &c->contender[k];

		if (!other->consistent || choice_contends(a, other))
			rivals |= other->set;
	}
	return rivals & ~node_slots(a, &w->view.members);
}

/* Live sides are ranked by checks that began after their split. */
static bool await_checks(struct step *st, const struct choice *c, const struct contender *w)
{
	struct arb *a = st->a;
	uint64_t rivals = rivals_of(a, c, w);
	uint64_t awaited = fitness_awaited(a, w->set | rivals);
	uint64_t end_ms = a->checks.recheck.until_ms;

	if (rivals == 0 && RULE(a_death_waits_for_no_check))
		return false;
	if (awaited == 0 || revoked_for(a, w) || !RULE(a_split_waits_for_checks))
		return false;
	FOR_EACH_SLOT (i, awaited)
		end_ms = max_u64(end_ms, a->peer[i].view_ms + a->checks.fitness.run_ms);
	report_wait(a, WAIT_CHECKS, awaited, end_ms);
	if (!ring_same(&a->leader.checks_logged, &a->view.ring))
		step_log(st, LOG_AWAITS_CHECKS, awaited);
	a->leader.checks_logged = a->view.ring;
	/* Each node ends this wait in time, so the leader is not stuck. */
	a->leader.stuck_since_ms = 0;
	return true;
}

/* Before a ring's first grant, wait for hellos from the members with a registered device (S6). */
static bool await_hellos(struct arb *a, const struct contender *w)
{
	if (!ring_same(&w->view.ring, &a->view.ring))
		return false;
	/* Wait until the arbiters show the block that a hello named, or count as not shared. */
	if (hello_pending(a))
		return true;
	if (hello_ring_matched(a))
		return false;
	if (!ring_same(&a->leader.first_ring, &w->view.ring)) {
		a->leader.first_ring = w->view.ring;
		a->leader.first_ring_ms = a->now_ms;
	}
	return await_settling(a, a->leader.first_ring_ms);
}

/* The successor that a revocation names stays the winner, unless its ring has dissolved, none of
 * its nodes can use the grant any more, or another ring has led the ranking for settle_ms. */
static const struct contender *choose_successor(struct arb *a, const struct choice *c,
						const struct contender *best)
{
	const struct grant *g = &a->round.own.value.grant;
	const struct contender *successor = choice_find(c, &g->ring, &g->members);

	if (g->set != 0 || ring_none(&g->ring) || successor == nullptr || successor == best ||
	    successor->set == 0 || successor->superseded || !successor->consistent) {
		a->leader.rival_since_ms = 0;
		return best;
	}
	if (a->leader.rival_since_ms == 0 || !ring_same(&a->leader.rival, &best->view.ring)) {
		a->leader.rival = best->view.ring;
		a->leader.rival_since_ms = a->now_ms;
	}
	if (a->now_ms - a->leader.rival_since_ms >= a->policy.settle_ms)
		return best;
	return successor;
}

/* Every wait of a leader has a limit. But a bug, or a disk that shows different content to each
 * node, may keep a leader from deciding. The leader then resigns, so that another node can try. */
static void resign_if_stuck(struct arb *a)
{
	const struct policy *p = &a->policy;
	uint64_t patience_ms = max_u64(3 * (uint64_t)p->settle_ms,
				       timing_takeover_ms(&a->round.own.timings) + p->dead_ms +
					       p->settle_ms);

	if (a->leader.stuck_since_ms == 0)
		a->leader.stuck_since_ms = a->now_ms;
	if (a->now_ms - a->leader.stuck_since_ms < patience_ms)
		return;
	if ((peers_that(a, peer_live) & ~slot_bit(a->own_slot)) != 0)
		register_resign(a);
	else
		a->leader.stuck_since_ms = a->now_ms;
}

static void move_grant(struct step *st, const struct choice *c, const struct contender *w,
		       const struct contender *best)
{
	struct arb *a = st->a;
	uint64_t set = RULE(only_reporting_nodes_are_granted) ? w->set : without_reports(a, w);
	uint64_t others = value_named(&a->round.own.value) & ~set;
	uint64_t left, wait_until_ms;
	/* Wait for the hellos and for the takeover time in parallel. In sequence they would take
	 * longer than corosync's sync timeout. */
	bool hellos = await_hellos(a, w);

	if (!RULE(old_holders_are_awaited))
		others = 0;
	if (others != 0 && !revoked_for(a, w)) {
		why_propose(a, c, w, best, DECISION_NONE);
		propose_revocation(a, w);
		return;
	}
	/* An earlier grant may have left out a node whose shared long lease still runs. */
	FOR_EACH_SLOT (i, slot_map_used(&a->map) & ~set) {
		if (peer_shares_elsewhere(a, i, set) && RULE(each_grant_heeds_shared_leases))
			others |= slot_bit(i);
	}
	left = propose_still_casting(a, others, set, &wait_until_ms);
	if (left == 0) {
		if (hellos)
			report_wait(a, WAIT_HELLO, 0, a->leader.waiting_until_ms);
		else
			propose_grant(st, c, w, best, set);
		return;
	}
	report_wait(a, WAIT_HOLDERS, left, wait_until_ms);
	if (wait_until_ms != 0 && a->leader.wait_until_ms == 0)
		step_log(st, LOG_WAITING, left, wait_until_ms - min_u64(wait_until_ms, a->now_ms));
	a->leader.wait_until_ms = wait_until_ms;
	round_wake_at(a, max_u64(wait_until_ms, a->now_ms + 1));
	resign_if_stuck(a);
}

/* A ring keeps its grant while one of its granted nodes is live and available in it, unless the
 * ring has split or must yield to a fitter one.
 * returns: whether the grant is kept. */
static bool keep_grant(struct step *st, const struct choice *c)
{
	struct arb *a = st->a;
	const struct grant *g = &a->round.own.value.grant;
	const struct contender *own = choice_find(c, &g->ring, &g->members);

	if (own == nullptr || holders_in(a, own) == 0 || own->superseded)
		return false;
	if (fitness_ring_yields(a, c, own) || ring_has_split(a, c, own))
		return false;
	a->leader.unsettled_ms = 0;
	if (ahead_run(st, own) || await_classification(a) != 0)
		return true;
	a->leader.stuck_since_ms = 0;
	if (holders_in(a, own) != own->set)
		propose_growth(st, c, own);
	return true;
}

void grant_run(struct step *st)
{
	struct arb *a = st->a;
	const struct contender *w;
	struct choice c;
	uint64_t open;
	int best;

	if (a->leader.phase != LEAD_STEADY)
		return;
	report_wait(a, WAIT_NONE, 0, 0);
	choice_collect(a, &a->reg.accepted, &c);
	if (ahead_grant_new_ring(st, &c) || keep_grant(st, &c))
		return;
	if (holder_restarts(a)) {
		report_wait(a, WAIT_RESTART, 0, 0);
		resign_if_stuck(a);
		return;
	}
	if (!c.settled && a->leader.unsettled_ms == 0)
		round_fast_until(a, a->now_ms + a->policy.settle_ms);
	track_since(&a->leader.unsettled_ms, !c.settled, a->now_ms);
	open = await_classification(a);
	if (open != 0) {
		report_wait(a, WAIT_CLASSIFY, open, 0);
		resign_if_stuck(a);
		return;
	}
	if (!c.settled && await_settling(a, a->leader.unsettled_ms))
		return;
	best = choice_best(a, &c);
	if (best < 0) {
		report_wait(a, WAIT_CONTENDER, 0, 0);
		resign_if_stuck(a);
		return;
	}
	w = choose_successor(a, &c, &c.contender[best]);
	if (await_survivors(a, &c, w) || await_stronger(a, &c, w) || await_members(a, w) ||
	    await_return(st, &c, w) || await_merge(a, w))
		return;
	if (await_checks(st, &c, w))
		return;
	move_grant(st, &c, w, &c.contender[best]);
}

/* Revoking at once saves one round. It is safe without a new read, because a revocation gives the
 * vote to no node. The grant that follows still waits for a new read. */
void grant_view_changed(struct step *st)
{
	struct arb *a = st->a;

	/* Do this only while no round is in progress. */
	if (!majority_is(a, ARBITER_USABLE) || a->round.open || !majority_is(a, ARBITER_SHARED) ||
	    a->leader.phase != LEAD_STEADY || a->round.own.state != SLOT_RUNNING ||
	    ring_none(&a->view.ring))
		return;
	a->peer[a->own_slot].slot.view = a->view;
	a->peer[a->own_slot].view_ms = a->now_ms;
	if (fitness_is_rechecked(a))
		a->peer[a->own_slot].slot.reads |= READS_CHECKING;
	st->early = true;
	grant_run(st);
	st->early = false;
}
