/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <string.h>

#include "core/core.h"

/* Log events are dropped first: the last places of a batch are reserved for other actions. */
enum { ACTIONS_RESERVED = 32 };

struct action *step_action(struct step *st, const struct arbiter *s, enum action_type type)
{
	struct action *action;

	CHECK(st->out->count < ACTIONS_MAX);
	action = &st->out->action[st->out->count++];
	memset(action, 0, sizeof(*action));
	action->type = type;
	if (s != NULL)
		action->arbiter_index = arbiter_index(st->a, s);
	else if (several_arbiters(st->a))
		action->arbiter_index = ARBITERS_MAX;
	return action;
}

void step_log_event(struct step *st, const struct arbiter *s, const struct note *event)
{
	if (st->out->count >= ACTIONS_MAX - ACTIONS_RESERVED)
		st->out->notes_dropped++;
	else
		step_action(st, s, ACTION_NOTE)->u.note = *event;
}

void arb_init(struct arb *a, const struct identity *me)
{
	memset(a, 0, sizeof(*a));
	a->node_id = me->node_id;
	a->incarnation = me->incarnation;
	a->start_ms = me->now_ms;
	a->now_ms = me->now_ms;
	a->fit = true;
	/* Nobody knows what a predecessor polled. Until a publication, a slot or the counted time
	 * says otherwise, votequorum may be counting its yes. */
	a->vote.counting = true;
	a->vote.poll_end_ms = me->now_ms;
	a->own_slot = SLOT_NONE;
}

static void take_view(struct step *st, const struct event *e)
{
	struct arb *a = st->a;

	for (uint32_t i = 0; i < e->u.view.members.count; i++) {
		if (!members_contain(&a->view.members, e->u.view.members.node_id[i]))
			evict_joined(a, e->u.view.members.node_id[i]);
	}
	a->view.ring = e->u.view.ring;
	a->view.members = e->u.view.members;
	a->view.incarnation = a->incarnation;
	a->view_ms = a->now_ms;
	vote_view_changed(a);
	cast_view_changed(a);
	grant_view_changed(st);
	if (vote_granted(a))
		a->vote.entered = a->view.ring;
}

static void take_peer_device(struct arb *a, uint32_t node_id, bool registered)
{
	struct members *m = &a->registered_peers;
	struct members kept = { 0 };

	for (uint32_t i = 0; i < m->count; i++) {
		if (m->node_id[i] != node_id)
			(void)members_add(&kept, m->node_id[i]);
	}
	if (registered)
		(void)members_add(&kept, node_id);
	/* Send a hello at once to a node that has just registered its device, so that it knows what
	 * to look for (S6). */
	if (kept.count > m->count) {
		hello_again(a);
		round_now(a);
		evict_joined(a, node_id);
	}
	*m = kept;
}

/* The weights that agents report, and that of the resources which the fence bridge has found. */
static uint32_t own_weight(const struct arb *a)
{
	uint64_t found = a->policy.workload_auto ? a->evictor.facts.weight : 0;

	return (uint32_t)min_u64(a->weight + found, UINT32_MAX);
}

bool own_state_update(struct arb *a)
{
	struct slot *own = &a->round.own;
	uint32_t watchdog_ms = times_watchdog_ms(a, own);
	uint32_t weight = own_weight(a);
	uint32_t hints = (uint32_t)a->evictor.facts.unable | cold_hint(a);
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

static void take_leave(struct arb *a)
{
	if (a->leaving)
		return;
	a->leaving = true;
	a->leave_until_ms = a->now_ms + 2 * (uint64_t)a->policy.dead_ms;
	if (!a->round.ready)
		return;
	register_resign(a);
	cast_stop(a);
	a->round.own.state = SLOT_LEAVING;
	if (a->round.own.value.grant.ahead != AHEAD_NONE)
		round_fast_until(a, a->leave_until_ms);
	round_now(a);
}

static void take_arbiter_event(struct step *st, const struct event *e)
{
	struct arbiter *s;

	if (e->arbiter_index >= st->a->policy.arbiter_count)
		return;
	s = &st->a->arbiter[e->arbiter_index];
	if (e->type == EVENT_DISK_OPENED)
		arbiter_open(st, s, &e->u.facts);
	else if (e->type == EVENT_WRITE_DONE)
		arbiter_write_done(st, s, &e->u.io);
	else if (e->type == EVENT_READ_DONE)
		arbiter_read_done(st, s, &e->u.io);
	else if (e->type == EVENT_HELLO)
		hello_take(st->a, s, &e->u.hello);
}

static void take_event(struct step *st, const struct event *e)
{
	struct arb *a = st->a;

	switch (e->type) {
	case EVENT_TICK:
	case EVENT_DISK_CLOSED: /* only for the trace: the arbiter was not open before either */
		break;
	case EVENT_CONFIG:
		times_config(a, &e->u.policy);
		break;
	case EVENT_NODELIST:
		a->nodes = e->u.nodelist;
		break;
	case EVENT_COROSYNC:
		vote_corosync(st, e->u.host_life);
		break;
	case EVENT_VIEW:
		take_view(st, e);
		break;
	case EVENT_DEVICE:
		a->registered = e->u.device.registered;
		break;
	case EVENT_PEER_DEVICE:
		take_peer_device(a, e->u.device.node_id, e->u.device.registered);
		break;
	case EVENT_QUORATE:
		a->quorate = e->u.quorate;
		a->warm = a->warm || a->quorate;
		break;
	case EVENT_FITNESS:
		a->score = e->u.fitness.score;
		a->score_max = e->u.fitness.score_max;
		a->fit = e->u.fitness.fit;
		a->spread_ms = e->u.fitness.spread_ms;
		a->was_fit = a->was_fit || fitness_proven(a->fit, a->score, a->score_max);
		break;
	case EVENT_WEIGHT:
		a->weight = e->u.weight;
		break;
	case EVENT_DISK_OPENED:
	case EVENT_WRITE_DONE:
	case EVENT_READ_DONE:
		take_arbiter_event(st, e);
		break;
	case EVENT_POLL_DONE:
		vote_poll_done(st, &e->u.poll);
		break;
	case EVENT_PUBLICATION:
		vote_publication(a, &e->u.publication);
		break;
	case EVENT_HELLO:
		vote_hello(st, e->arbiter_index, &e->u.hello);
		take_arbiter_event(st, e);
		break;
	case EVENT_LEAVE:
		take_leave(a);
		break;
	case EVENT_BRIDGE:
		evict_bridge(st, &e->u.bridge);
		break;
	case EVENT_EVICT_REPORT:
		evict_report(st, &e->u.report);
		break;
	case EVENT_FENCED:
		evict_fenced(st, &e->u.fencing);
		break;
	case EVENT_ASK:
		evict_ask(st, &e->u.ask);
		break;
	case EVENT_WATCHDOG:
		a->evictor.watchdog_ms = e->u.watchdog_ms;
		break;
	case EVENT_TYPE_COUNT:
		CHECK(false);
		break;
	}
}

/* A clean shutdown is complete when no vote of ours is counted and the arbiters show that. */
static void leave_run(struct step *st)
{
	struct arb *a = st->a;
	const struct slot *written = &a->round.written;

	if (!a->leaving || a->left || a->vote.counting)
		return;
	if (round_usable(a) &&
	    (!round_landed(a) || !round_has_own_start(a) || written->state != SLOT_LEAVING ||
	     written->cast != CAST_NONE || !ballot_none(&written->leading) ||
	     (!ahead_clear(a) && a->now_ms < a->leave_until_ms)))
		return;
	a->left = true;
	step_log(st, NOTE_LEFT);
	(void)step_action(st, NULL, ACTION_LEFT);
}

void arb_step(struct arb *a, const struct event *e, struct actions *out)
{
	struct step st = { a, out, e->entropy, false, false };
	uint64_t now_ms;

	/* Events come from several sources. If their time goes back, the clock stands
	 * still instead. */
	now_ms = max_u64(e->now_ms, a->now_ms);
	/* Section 5: if the loop slept for longer than two intervals, a full round must complete
	 * before a hold is extended or voting begins. */
	if (a->configured && now_ms - a->now_ms > 2 * (uint64_t)a->policy.interval_ms)
		a->gap_ms = now_ms;
	a->now_ms = now_ms;
	st.voting = a->vote.publication.answer == ANSWER_YES;
	take_event(&st, e);
	if (!a->configured)
		return;
	/* cast_clear() needs to know from vote_run() whether a yes is counted. heartbeat_run()
	 * follows all that changes the own slot, because it may begin to write it. */
	times_run(a);
	lease_run(a);
	fitness_run(a);
	if (own_state_update(a))
		round_now(a);
	vote_run(&st);
	self_policy_run(&st);
	evict_run(&st);
	hello_run(&st);
	cast_clear(a);
	heartbeat_run(&st);
	leave_run(&st);
#ifdef QARB_INVARIANTS
	invariants_check(a, out);
#endif
}

uint64_t arb_deadline_ms(const struct arb *a)
{
	if (!a->configured)
		return UINT64_MAX;
	/* If the loop slept for more than two intervals, every wake-up would look like a stop. */
	return min_u64(min_u64(a->now_ms + a->policy.interval_ms, heartbeat_deadline_ms(a)),
		       min_u64(vote_deadline_ms(a), hello_deadline_ms(a)));
}
