/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Changes of this node that involve several layers. */
#include "core/core.h"

bool node_update_block(struct arb *a)
{
	struct slot *own = &a->round.own;
	uint32_t watchdog_ms = times_watchdog_ms(a, own);
	uint32_t weight = standing_weight(a);
	uint32_t hints = (uint32_t)a->standing.unable | cold_hint(a);
	bool registered = self_policy_registered(a);
	bool changed = own->registered != registered || own->fit != a->fit ||
		       own->score != a->score || own->score_max != a->score_max ||
		       own->weight != weight || own->watchdog_ms != watchdog_ms ||
		       own->hints != hints;

	own->registered = registered;
	own->fit = a->fit;
	own->score = a->score;
	own->score_max = a->score_max;
	own->weight = weight;
	own->hints = hints;
	own->watchdog_armed = watchdog_ms != 0;
	own->watchdog_ms = watchdog_ms;
	return changed;
}

void node_step_down(struct arb *a)
{
	register_resign(a);
	cast_stop(a);
}

void node_drop_arbiter(struct arb *a, struct arbiter *s)
{
	arbiter_out(a, s);
	if (!majority_is(a, ARBITER_USABLE))
		node_step_down(a);
}

void node_leave(struct arb *a)
{
	if (a->leaving)
		return;
	a->leaving = true;
	a->leave_until_ms = a->now_ms + 2 * (uint64_t)a->policy.dead_ms;
	if (!a->round.ready)
		return;
	node_step_down(a);
	a->round.own.state = SLOT_LEAVING;
	if (a->round.own.value.grant.ahead != AHEAD_NONE)
		round_fast_until(a, a->leave_until_ms);
	round_now(a);
}

/* A clean shutdown is complete when this node's vote is no longer counted, and the arbiters show
 * that. */
void node_leave_run(struct step *st)
{
	struct arb *a = st->a;
	const struct slot *written = &a->round.written;

	if (!a->leaving || a->left || a->vote.counting)
		return;
	if (majority_is(a, ARBITER_USABLE) &&
	    (!majority_is(a, ARBITER_UP_TO_DATE) || !round_has_own_start(a) ||
	     written->state != SLOT_LEAVING || written->cast != CAST_NONE ||
	     !ballot_none(&written->leading) || (!ahead_clear(a) && a->now_ms < a->leave_until_ms)))
		return;
	a->left = true;
	step_log(st, LOG_LEFT);
	(void)step_action(st, NULL, ACTION_LEFT);
}
