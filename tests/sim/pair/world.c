/* SPDX-License-Identifier: GPL-2.0-or-later */
/* pairsim: the course of a run, its faults, and the judge of safety. */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "tests/sim/pair/world.h"

enum {
	LEASE_AND_TIMEOUT_MS = 42000,
	STALL_LEAST_MS = 200, /* a shorter stall excuses nothing */
};

void world_say(const struct world *w, uint32_t i, const char *format, ...)
{
	va_list ap;

	if (!w->verbose)
		return;
	printf("%7u  node %u ", (unsigned)w->now_ms, i + 1);
	va_start(ap, format);
	(void)vprintf(format, ap);
	va_end(ap);
	printf("\n");
}

void world_blame(struct world *w, const char *violation)
{
	if (w->violation == nullptr)
		w->violation = violation;
}

uint32_t world_voters(const struct world *w)
{
	return (w->node[0].corosync.cast_here ? 1U : 0) | (w->node[1].corosync.cast_here ? 2U : 0);
}

static bool runs_qarbd(const struct node *n)
{
	return n->runs && !n->is_stock;
}

/* A fault that only two qarbds are safe against matters until the lease that it has met is over. */
static bool is_disturbed(const struct world *w)
{
	return w->disturbed_ms != 0 && w->now_ms < w->disturbed_ms + LEASE_AND_TIMEOUT_MS;
}

/* A stock client neither waits nor stops in time. But a qarbd whose only trouble is the network
 * must have stopped when the server gives a stock client the vote. */
bool world_stock_excuses(const struct world *w, uint32_t gainer)
{
	const struct node *holder = &w->node[1 - gainer];

	if (holder->is_stock)
		return true;
	return (w->plan->stock[0] || w->plan->stock[1] || w->node[gainer].is_stock) &&
	       (is_disturbed(w) || !w->node[gainer].is_stock);
}

void world_forgets(struct world *w, uint32_t i)
{
	world_drops(w, i);
	w->node[i].lost_until_ms = w->node[i].forgotten_until_ms;
}

void world_drops(struct world *w, uint32_t i)
{
	/* A decider that hangs may have missed the common ring. */
	if (!w->node[i].corosync.together || w->node[i].daemon.seen.members == 1)
		w->node[i].forgotten_until_ms = w->now_ms + LEASE_AND_TIMEOUT_MS;
}

/* May this node take the vote although the other one may still have it? */
static bool leaves_it_to_fencing(const struct world *w, uint32_t gainer)
{
	const struct node *n = &w->node[gainer], *holder = &w->node[1 - gainer];
	bool fences_first = n->is_stock ? holder->fences_first : n->fences_first;

	return w->plan->needs_fencing && fences_first && w->now_ms < holder->forgotten_until_ms;
}

void world_judge_claim(struct world *w, uint32_t i)
{
	if (leaves_it_to_fencing(w, i))
		w->node[1 - i].doomed = true;
	if (may_rely_on_sbd(&w->node[i]) && w->now_ms < w->node[1 - i].lost_until_ms)
		w->node[1 - i].sbd_until_ms = w->now_ms + SBD_OVERLAP_MS;
}

/* votequorum announces quorum for a lone ring only after a yes in that ring. */
static bool is_quorate_alone(const struct corosync *c)
{
	return !c->together && c->cast_here && !c->awaits_peer;
}

void world_judge_yes(struct world *w, uint32_t i)
{
	const struct node *n = &w->node[i], *other = &w->node[1 - i];
	uint32_t gainer = n->voted_ms >= other->voted_ms ? i : 1 - i;

	if (n->is_stock && !n->corosync.together && n->voted_ms == w->now_ms)
		world_judge_claim(w, i);
	if (!is_quorate_alone(&n->corosync) || !is_quorate_alone(&other->corosync))
		return;
	if (world_stock_excuses(w, gainer))
		return;
	/* The limit `any-device`: a node that was declared off has not stayed off. */
	if (w->plan->has_data && w->node[1 - gainer].corosync.declared)
		return;
	if (n->doomed || other->doomed || is_left_to_sbd(w, n) || is_left_to_sbd(w, other))
		w->left_to_fencing = true;
	else
		world_blame(w, "two nodes have the vote in different rings");
}

static void kill_client(struct world *w, uint32_t i)
{
	struct node *n = &w->node[i];

	if (runs_qarbd(n))
		daemon_remember(w, i);
	n->runs = false;
	world_forgets(w, i);
	net_close(w, i);
}

static void upgrade_at_restart(struct world *w, uint32_t i)
{
	struct node *n = &w->node[i];
	bool has_run = n->daemon.feed.node_id != 0;

	if (!is_previous(n->release) || !has_run || !rng_chance(&w->rng, 2500))
		return;
	world_say(w, i, "is upgraded");
	n->release = &release_today;
	n->upgraded = true;
}

static void start_client(struct world *w, uint32_t i)
{
	struct node *n = &w->node[i];

	if (!n->on || n->runs || (n->next_is_stock && n->corosync.life == 0))
		return;
	upgrade_at_restart(w, i);
	n->runs = true;
	n->is_stock = n->next_is_stock;
	if (n->is_stock)
		stock_start(w, i);
	else
		daemon_start(w, i);
}

/* A qarbd that holds the vote alone exits without a "no", as its supervisor does. */
static void stop_client(struct world *w, uint32_t i)
{
	struct node *n = &w->node[i];

	if (n->runs && n->is_stock) {
		kill_client(w, i);
		n->corosync.registered = n->corosync.alive = n->corosync.cast = false;
		n->corosync.awaits_poll = false;
	} else if (n->runs && !n->corosync.together && n->corosync.cast &&
		   n->release->pair_vote_outlasts_daemon(&n->daemon.pair)) {
		kill_client(w, i);
	} else {
		n->daemon.leaves = true;
	}
}

static void power(struct world *w, uint32_t i, bool on)
{
	struct node *n = &w->node[i];

	if (n->on == on)
		return;
	n->on = on;
	if (on) {
		corosync_start(w, i);
		start_client(w, i);
		return;
	}
	kill_client(w, i);
	corosync_end(w, i, false);
	n->memory = (struct pair_past){ .sbd_pact = n->memory.sbd_pact };
	n->decree = (struct decree_scope){};
	n->forgotten_until_ms = n->lost_until_ms = 0;
	n->voted_ms = 0;
	n->doomed = false;
	n->sbd_until_ms = 0;
}

static void fence(struct world *w, uint32_t i, bool by_power)
{
	const struct node *by = &w->node[1 - i];

	if (by->corosync.together || !by->corosync.cast_here)
		return;
	if (by_power)
		power(w, i, false);
	if (runs_qarbd(by) && w->now_ms >= by->daemon.decider_stall_ms)
		daemon_tell_fenced(w, 1 - i);
}

/* returns: when this fault ends, or 0 if a qarbd is safe against it beside a stock client too. */
static uint64_t disturbs_until_ms(const struct world *w, const struct fault_step *s)
{
	if (s->fault == STALL_DECIDER || s->fault == STALL_VOTER)
		return s->value >= STALL_LEAST_MS ? w->now_ms + s->value : 0;
	if (s->fault == RESET || s->fault == FLOW_DIES || s->fault == SERVER_OFF ||
	    s->fault == KILL || s->fault == KILL_DECIDER)
		return w->now_ms;
	return 0;
}

void world_apply(struct world *w, const struct fault_step *s)
{
	static const char *const words[] = { FAULTS(ROW_WORD) };
	uint32_t i = s->node_id == 2;
	struct node *n = &w->node[i];

	world_say(w, i, "FAULT %s %u", words[s->fault], s->value);
	w->disturbed_ms = max_u64(w->disturbed_ms, disturbs_until_ms(w, s));
	switch (s->fault) {
	case SPLIT:
	case JOIN:
		w->split = s->fault == SPLIT;
		break;
	case SHATTER:
		w->split = true;
		w->node[0].corosync.alone_ms = w->node[1].corosync.alone_ms = w->now_ms;
		break;
	case CUT:
	case MEND:
		n->cut = s->fault == CUT;
		break;
	case SLOW:
		n->latency_ms = s->value;
		break;
	case RESET:
		if (w->server.connection[i] != nullptr)
			qnetd_drop(w, w->server.connection[i], false);
		break;
	case FLOW_DIES:
		if (n->connection != nullptr)
			n->connection->dead = true;
		break;
	case SERVER_OFF:
		qnetd_stop(w);
		break;
	case SERVER_ON:
		qnetd_start(w);
		break;
	case POWER_OFF:
	case POWER_ON:
		power(w, i, s->fault == POWER_ON);
		break;
	case FENCE:
	case FENCE_STORAGE:
		fence(w, i, s->fault == FENCE);
		break;
	case KILL:
		kill_client(w, i);
		break;
	case STOP:
		stop_client(w, i);
		break;
	case START:
		start_client(w, i);
		break;
	case KILL_DECIDER:
		if (!runs_qarbd(n))
			break;
		daemon_remember(w, i);
		daemon_start_decider(w, i);
		break;
	case STALL_DECIDER:
		n->daemon.decider_stall_ms = w->now_ms + s->value;
		break;
	case STALL_VOTER:
		n->daemon.voter_stall_ms = w->now_ms + s->value;
		if (s->value >= STALL_LEAST_MS)
			world_forgets(w, i);
		break;
	case STALL_SERVICE:
		n->daemon.service_stall_ms = w->now_ms + s->value;
		break;
	case COROSYNC_STOP:
		if (n->is_stock)
			kill_client(w, i);
		corosync_end(w, i, true);
		break;
	case COROSYNC_START:
		if (n->on && n->corosync.life == 0)
			corosync_start(w, i);
		break;
	case LATE_RING:
		n->corosync.late_ms = s->value;
		break;
	case NEW_RING:
		corosync_new_ring(w, i);
		break;
	case SWAP:
		n->next_is_stock = !n->next_is_stock;
		break;
	case WEIGHT:
		n->weight = s->value;
		break;
	case FIT:
		n->fit = s->value != 0;
		break;
	case FENCES:
		if (n->fences_first != (s->value != 0))
			world_forgets(w, i);
		n->fences_first = s->value != 0;
		break;
	case SBD:
		n->sbd = s->value != 0;
		break;
	case ALONE:
		n->corosync.declared = true;
		daemon_tell(w, i, &(struct event){ .type = EVENT_ALONE });
		break;
	case CABLES:
		daemon_tell(w, i,
			    &(struct event){ .type = EVENT_FITNESS,
					     .u.fitness.known = w->plan->gateway,
					     .u.fitness.fit = !w->plan->gateway || n->fit,
					     .u.fitness.score_max = w->plan->gateway,
					     .u.fitness.holder_stays = w->plan->gateway,
					     .u.fitness.links_down = s->value != PLUGGED,
					     .u.fitness.clients_down = s->value == UNPLUGGED });
		break;
	case STANDBY:
		daemon_tell(w, i,
			    &(struct event){ .type = EVENT_BRIDGE,
					     .u.bridge.unable = UNABLE_STANDBY });
		break;
	case NO_QUORUM:
		if (n->corosync.quorate)
			world_blame(w, "a node has kept quorum for too long");
		break;
	case NO_VOTE:
		if (n->voted_ms != 0)
			world_blame(w, "a node has taken the vote too soon");
		break;
	case STEADY:
		n->steady = true;
		if (!n->corosync.quorate)
			world_blame(w, "a node has no quorum to keep");
		break;
	case END:
	case FAULT_COUNT:
		break;
	}
}

void world_open(struct world *w, const struct plan *plan, uint64_t seed, bool verbose)
{
	memset(w, 0, sizeof(*w));
	w->plan = plan;
	w->rng.state = seed;
	w->verbose = verbose;
	w->now_ms = 1;
	qnetd_start(w);
	for (uint32_t i = 0; i < 2; i++) {
		struct node *n = &w->node[i];

		n->release = &release_today;
		if (plan->previous[i] != nullptr) {
			world_say(w, i, "has the previous release");
			n->release = plan->previous[i];
		}
		n->fit = true;
		n->fences_first = plan->fences[i];
		n->sbd = plan->sbd[i];
		n->next_is_stock = plan->stock[i];
		n->latency_ms = (uint32_t)rng_range(&w->rng, 1, 20);
		n->drift = 10 * ((int32_t)rng_below(&w->rng, 3) - 1);
		power(w, i, !plan->has_data);
	}
}

void world_run_until(struct world *w, uint64_t until_ms)
{
	while (w->violation == nullptr && w->now_ms < until_ms) {
		w->next_ms = until_ms;
		corosync_run(w);
		qnetd_run(w);
		for (uint32_t i = 0; i < 2; i++) {
			if (w->node[i].runs)
				(w->node[i].is_stock ? stock_run : daemon_run)(w, i);
		}
		if (w->next_ms > w->now_ms) {
			w->now_ms = w->next_ms;
			announced_judge(w);
		}
	}
}

const char *world_run(struct world *w, const struct plan *plan, uint64_t seed, bool verbose)
{
	world_open(w, plan, seed, verbose);
	for (const struct fault_step *step = plan->step;; step++) {
		world_run_until(w, step->at_ms);
		if (w->violation != nullptr || step->fault == END)
			return w->violation;
		world_apply(w, step);
	}
}
