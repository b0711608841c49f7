/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: the phases of a random schedule.  It starts the nodes and lets faults of some randomly
 * chosen kinds happen.  Then it heals everything and demands a decision by a deadline.  Often it
 * ends with a clean split, or with a loss of many nodes at once, which the ranking must decide.
 */
#include <string.h>

#include "base/check.h"
#include "rules/timing.h"
#include "tests/sim/runner/tape.h"

/* returns: how long the cluster may start without faults. */
static uint64_t boot_us(const struct world *w)
{
	if (w->trouble.early)
		return 0;
	return w->class == CLASS_GENTLE ? w->plan.bound_us : w->takeover_ms * 1000 + 2 * SEC;
}

/* One of several witnesses that has crashed shows no slot until the watchdogs must have fired. */
static uint64_t lost_slots_us(const struct world *w)
{
	return w->arbiters > 1 && w->witnesses != 0 ? w->evict.dog_ms * MS : 0;
}

/* How much longer than usual the vote may take when everything is healed. */
static uint64_t recovery_us(const struct world *w)
{
	return w->renewals.on ? (RENEWAL_PAUSE_MS + 5 * RENEWAL_ASK_MS) * MS : lost_slots_us(w);
}

void schedule_plan(struct world *w)
{
	uint64_t scale = timing_detection_ms(&w->policy);

	w->plan.swarm = (uint32_t)rng_next(&w->frng) | 1u << OP_SPLIT | 1u << OP_MERGE;
	if (w->class != CLASS_FREEZE)
		w->plan.swarm &= ~(1u << OP_FREEZE);
	else
		w->plan.swarm |= 1u << OP_FREEZE;
	/* A restarted decider cannot know that the disk is not shared while the other node sends
	 * nothing. */
	if (w->class == CLASS_PRIVATE)
		w->plan.swarm = 1u << OP_STALL_NODE | 1u << OP_STALL_ALL | 1u << OP_WRITE_FAULT;
	w->cover[COVER_PRIVATE] += w->class == CLASS_PRIVATE;
	w->cover[COVER_ALONE] += w->nodes == 1;
	w->cover[COVER_LARGE] += w->nodes >= 16;
	w->plan.gap_us = scale * rng_range(&w->frng, 100, 1500);
	/* If the settle time is shorter than the spread of detection, the faster side wins. */
	w->plan.final = w->class != CLASS_PRIVATE && rng_chance(&w->frng, 5000) &&
			w->policy.settle_ms > w->policy.interval_ms;
	w->plan.standing = w->class == CLASS_GENTLE && w->nodes > 2 &&
			   w->policy.algorithm == ALGORITHM_LMS && rng_chance(&w->frng, 3000);
	if (w->class == CLASS_GENTLE)
		w->plan.end_at += w->plan.bound_us;
	w->plan.heal_at = w->plan.end_at - w->plan.bound_us - SEC;
	if (w->plan.final)
		w->plan.heal_at -= w->plan.bound_us;
	w->plan.end_at += recovery_us(w);
	for (uint32_t i = 0; i < w->nodes; i++) {
		if ((w->unlisted & slot_bit(i)) != 0)
			continue;
		w->node[i].power = true;
		queue_push(w, rng_below(&w->frng, SEC / 5), EV_CS_START, i, 0, 0);
		queue_push(w, rng_below(&w->frng, SEC / 2), EV_DAEMON_START, i, 0, 0);
	}
	if (rng_chance(&w->frng, 5000))
		fault_impair(w);
	queue_push(w, boot_us(w), EV_PHASE, 0, 0, 0);
	changes_plan(w);
}

/* ---- everything is repaired ---- */

static void heal_arbiters(struct world *w)
{
	for (uint32_t s = 0; s < w->arbiters; s++) {
		w->arbiter[s].stall_until = w->now;
		w->arbiter[s].slow_us = 0;
		if (w->arbiter[s].witness != nullptr)
			witness_heal(w, w->arbiter[s].witness);
	}
	fault_do(w, OP_ARBITER_BACK, &w->node[0], 0, 0);
}

/* returns: whether a disk has lost a write of this node. */
static bool heal_workers(struct world *w, struct node *n)
{
	bool lied_to = false;

	for (uint32_t s = 0; s < w->arbiters; s++) {
		struct worker *k = &n->worker[s];

		lied_to |= k->lied_to;
		k->lied_to = false;
		k->stall_until = w->now;
		k->slow_us = 0;
		k->next_write = WF_NONE;
		k->link.fault = LINK_OK;
	}
	return lied_to;
}

static void heal(struct world *w)
{
	TRACE(w, "healed");
	w->plan.calm = true;
	memset(w->net.part, 0, sizeof(w->net.part));
	memset(w->plan.hook, 0, sizeof(w->plan.hook));
	fault_impair(w);
	w->net.install_delay_node = 0;
	changes_heal(w);
	heal_arbiters(w);
	for (uint32_t i = 0; i < w->nodes; i++) {
		struct node *n = &w->node[i];

		n->voter.ipc_hang_until = n->decider.hello_lost_until = w->now;
		n->device.away_until = n->device.away_until > w->now ? w->now
								     : n->device.away_until;
		n->shuts_down = false;
		fault_do(w, OP_UNFIT, n, 0, 0);
		/* The services that were stopped start again. */
		if (n->weight < n->weight_lost)
			fault_do(w, OP_WEIGHT, n, n->weight_lost, 0);
		/* A disk that lost a write stays out of use until its daemon is restarted. */
		if (heal_workers(w, n) || w->corruption.any)
			proc_kill(w, n, PROC_DECIDER);
		if (w->slower)
			config_reload(w, n, 0);
		if (!n->power) {
			proc_power(w, n, true);
			continue;
		}
		for (uint32_t s = 0; s < w->arbiters; s++)
			queue_push(w, w->now, EV_PATH_OK, i, n->boot, s);
		if (n->vq.frozen)
			queue_push(w, w->now, EV_CONT, i, n->boot, 100);
		else
			for (uint32_t p = 0; p < PROCS_MAX; p++)
				proc_cont(w, n, (enum proc_id)p);
		if (!n->vq.up)
			queue_push(w, w->now + 100 * MS, EV_CS_START, i, n->boot, 0);
		/* A daemon that is still leaving cannot be started. So this is tried several
		 * times. */
		for (uint32_t k = 0; k < 4; k++)
			queue_push(w, w->now + (200 + 700 * k) * MS, EV_DAEMON_START, i, n->boot,
				   0);
	}
	totem_topology(w);
}

/* ---- the end of a schedule ---- */

static void split(struct world *w)
{
	TRACE(w, "the last split");
	fault_cause(w, HOW_LAST, OP_SPLIT, &w->node[0], (uint32_t)rng_next(&w->frng), 0);
}

/* All but a few lose power in the same instant; often all but one. */
static void power_loss(struct world *w)
{
	uint64_t keep = slot_bit((uint32_t)rng_below(&w->frng, w->nodes));

	while ((keep & ~w->unlisted) == 0)
		keep = keep >> (w->nodes - 1) | (keep << 1 & all_nodes(w));
	if (rng_chance(&w->frng, 4000))
		keep |= rng_next(&w->frng) & all_nodes(w);
	if (__builtin_popcountll(keep) == 1 && w->nodes > 2)
		w->cover[COVER_LAST_MAN]++;
	for (uint32_t i = 0; i < w->nodes; i++) {
		const struct blob *last = record_last(w, &w->node[i]);

		if ((keep & slot_bit(i)) != 0)
			continue;
		if (last != nullptr && !ballot_none(&last->slot.leading))
			w->cover[COVER_LEADER_LOST]++;
		fault_cause(w, HOW_LAST, OP_POWER_OFF, &w->node[i], 0, 0);
	}
}

static bool path_lost(const struct world *w, const struct node *n)
{
	bool lost = false;

	for (uint32_t s = 0; s < w->arbiters; s++)
		lost |= n->worker[s].lost;
	return lost;
}

/* The first deadline (protocol.md#timing) covers the slowest detection, or the takeover
 * time of the dead nodes, and the round trips. If a node cannot reach the disk, the settle time is
 * added. */
static void soon(struct world *w, uint64_t takeover_ms)
{
	const struct policy *p = &w->policy;
	uint64_t ms = p->token_ms + p->consensus_ms + p->consensus_ms / 50;

	/* With end_consensus, deaths take no longer than with corosync's default times. */
	if (p->end_consensus && takeover_ms != 0)
		ms = (3000 + 650 * (uint64_t)(w->nodes - 2)) * 2224 / 1000;
	ms = (ms > takeover_ms ? ms : takeover_ms) + 300;
	/* Only a split waits for the checks. Their end is published, and read by all. */
	if (takeover_ms == 0 && w->check_ms != 0)
		ms += w->check_ms + 2 * p->interval_ms;
	for (uint32_t i = 0; i < w->nodes; i++) {
		if (path_lost(w, &w->node[i])) {
			ms += p->settle_ms;
			break;
		}
	}
	queue_push(w, w->now + ms * 1000, EV_PHASE, 0, 0, 1);
}

static void final(struct world *w)
{
	w->plan.final_at = w->now;
	for (uint32_t i = 0; i < w->nodes; i++) {
		w->node[i].lasting.was_quorate = w->node[i].vq.quorate;
		w->node[i].lasting.lost_at = 0;
		w->node[i].lasting.may_lose_until = NEVER;
	}
	trouble_last(w);
	if (rng_chance(&w->frng, 6500)) {
		split(w);
		soon(w, 0);
	} else {
		power_loss(w);
		/* The last block may be seen an interval later, by clocks that differ. */
		soon(w, w->takeover_ms + w->takeover_ms / 50 + 2 * w->policy.interval_ms);
	}
	queue_push(w, w->now + w->plan.bound_us, EV_PHASE, 0, 0, 0);
}

static void end(struct world *w)
{
	uint64_t winner = winner_nodes(w);

	check_decided(w, winner, "at the end");
	for (uint32_t i = 0; i < w->nodes; i++)
		if ((winner & slot_bit(i)) != 0 && w->node[i].lasting.lost_at >= w->plan.final_at)
			fail(w, "L2: node %u won at the end and lost its quorum meanwhile",
			     w->node[i].id);
}

/* A split stands while other nodes die. Only the winner of the split keeps its quorum. */
void schedule_stand(struct world *w)
{
	fault_do(w, OP_SPLIT, &w->node[0], (uint32_t)rng_next(&w->frng), 0);
	w->plan.standing_set = winner_nodes(w);
	w->cover[COVER_STANDING]++;
	for (uint32_t i = 0; i < w->nodes; i++)
		if ((w->plan.standing_set & slot_bit(i)) == 0)
			w->node[i].lasting.may_lose_until = NEVER;
}

static void faults(struct world *w)
{
	uint64_t at = w->now;
	bool impaired = false;

	if (w->class == CLASS_GENTLE) {
		check_decided(w, winner_nodes(w), "after the start");
		for (uint32_t i = 0; i < w->nodes; i++) {
			impaired |= w->node[i].impaired;
			if (!winner_can_cast(w, &w->node[i]) || w->node[i].impaired)
				w->node[i].lasting.may_lose_until = NEVER;
		}
		fault_impair(w);
	}
	at += combined_open(w);
	corruption_plan(w);
	ringid_plan(w);
	witness_plan(w);
	witness_slow_line(w);
	pattern_old_yes(w);
	/* Not two things at once, because a write that lands late renews the takeover time.  An
	 * arbiter that is away would show it later still. */
	if (impaired) {
		at += w->plan.bound_us / 2;
		w->trouble.free_at = w->now + w->plan.bound_us / 2;
	}
	trouble_plan(w);
	if (w->plan.standing) {
		fault_later(w, at, OP_STAND, 0, 0);
		at += w->plan.bound_us / 2;
	}
	if (!last_node_plan(w))
		queue_push(w, at, EV_FAULT, 0, 0,
			   w->class == CLASS_DIRECTED ? OP_PATTERN : OP_RANDOM);
	queue_push(w, w->plan.heal_at, EV_PHASE, 0, 0, 0);
}

/* With ffsplit, half of the votes may have no path to the disk. Then a granted ring keeps its
 * grant. */
static void healed(struct world *w)
{
	uint64_t winner = winner_nodes(w);

	/* A node that read its poison order at that time is not back yet. */
	if (winner == 0 || w->evict.reborn || corruption_final(w) || trouble_before_first(w))
		return;
	check_decided(w, winner, "after everything was healed");
	if (w->plan.final)
		final(w);
}

/* The limit impaired-member. A member without its arbiters takes n's report of one lost arbiter for
 * an outage that they share, and lets corosync wait. The story wait-impaired-minority bounds that.
 */
static bool is_held_up(const struct world *w, const struct node *n)
{
	FOR_EACH_SLOT (i, w->net.ring[n->vq.ring].members) {
		if (w->node[i].vq.wait && !winner_can_cast(w, &w->node[i]))
			return winner_arbiters_reached(w, n) < w->arbiters;
	}
	return false;
}

static void check_soon(struct world *w)
{
	uint64_t winner = winner_nodes(w);

	/* If no partition can win, no node gets a "no" before the synchronisation of corosync is
	 * over. */
	if (winner == 0)
		return;
	check_votes(w, winner, "by the first deadline");
	for (uint32_t i = 0; i < w->nodes; i++)
		if ((winner & slot_bit(i)) != 0 && w->node[i].vq.sync &&
		    !is_held_up(w, &w->node[i]))
			fail(w, "L1: node %u won, and corosync still waits at the first deadline",
			     w->node[i].id);
}

void schedule_phase(struct world *w, bool first_deadline)
{
	if (first_deadline) {
		check_soon(w);
		return;
	}
	w->plan.phase++;
	if (w->tape != nullptr)
		tape_phase(w);
	switch ((enum phase)w->plan.phase) {
	case PHASE_FAULTS:
		faults(w);
		break;
	case PHASE_HEALED:
		heal(w);
		queue_push(w, w->now + w->plan.bound_us + recovery_us(w), EV_PHASE, 0, 0, 0);
		break;
	case PHASE_FINAL:
		if (w->class == CLASS_PRIVATE) {
			check_nobody(w, "with private copies");
			break;
		}
		healed(w);
		break;
	case PHASE_END:
		end(w);
		break;
	case PHASE_BOOT:
		break;
	}
}

void schedule_event(struct world *w, const struct ev *e)
{
	enum op op = (enum op)(uint32_t)e->arg;

	if (e->kind == EV_PHASE) {
		schedule_phase(w, e->arg == 1);
		return;
	}
	if (w->plan.calm || w->plan.phase != PHASE_FAULTS)
		return;
	if (op == OP_PATTERN) {
		pattern(w);
	} else if (op == OP_HOOK) {
		pattern_late_hooks(w);
	} else if (op == OP_COMBINED) {
		combined_next(w);
	} else if (op == OP_TROUBLE) {
		trouble_next(w);
	} else if (op == OP_BACK) {
		combined_back(w);
	} else if (op == OP_TAPE) {
		tape_alarm(w);
	} else if (op != OP_RANDOM) {
		fault_cause(w, HOW_PLANNED, op, &w->node[e->node], e->epoch,
			    (uint32_t)(e->arg >> 32));
	} else if (w->class == CLASS_GENTLE) {
		random_gentle(w);
	} else {
		random_fault(w);
		queue_push(w, w->now + rng_below(&w->frng, 2 * w->plan.gap_us), EV_FAULT, 0, 0,
			   OP_RANDOM);
	}
}
