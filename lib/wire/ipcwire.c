/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/ipcwire.h"

#include <string.h>

#include "wire/codec.h"

static const char magic[] = "QIPC";

_Static_assert((int)IPCWIRE_HEADER_SIZE == (int)BYTEWALK_HEADER_SIZE, "one header");

/* Fields that later versions added. To add one: if no release has IPCWIRE_VERSION yet, use the
 * newest name here. Otherwise increase IPCWIRE_VERSION and add a name. Walk the field only if has()
 * allows it. If an older sender means another value than 0, set that value in status_before().
 * Older readers need an old value in the place of a new enum value, as walk_rank() shows. */
enum since {
	SINCE_AHEAD = 6,   /* decisions ahead of the ring, outage_ms */
	SINCE_CHECKS = 7,  /* heuristics, the hold in use */
	SINCE_REFUSED = 8, /* a refused configuration */
	SINCE_ABLE = 9,	   /* nodes that cannot run resources, cold_start, evict_cut_off */
};

static bool has(const struct bytewalk *l, enum since since)
{
	return l->version >= (uint32_t)since;
}

/* RANK_FITNESS and then RANK_ABLE were inserted after RANK_ONLY. An older reader sees the next step
 * that it knows. */
static void walk_rank(struct bytewalk *l, enum rank_step *step)
{
	uint32_t lacks = has(l, SINCE_ABLE) ? 0 : has(l, SINCE_CHECKS) ? 1 : 2;
	uint32_t v = *step;

	if (v >= RANK_ABLE)
		v = v >= RANK_ABLE + lacks ? v - lacks : RANK_ABLE;
	v = bytewalk_small(l, v, RANK_TIE_BREAKER - lacks);
	if (l->reading)
		*step = (enum rank_step)(v >= RANK_ABLE ? v + lacks : v);
}

/* A value of an enum that has grown with SINCE_ABLE.
 * in: first_new and last, of its values; instead, what an older reader gets for a new one. */
static uint32_t walk_grown(struct bytewalk *l, uint32_t v, uint32_t first_new, uint32_t last,
			   uint32_t instead)
{
	if (has(l, SINCE_ABLE))
		return bytewalk_small(l, v, last);
	return bytewalk_small(l, v >= first_new && v <= last ? instead : v, first_new - 1);
}

static void walk_reason(struct bytewalk *l, enum vote_reason *reason)
{
	uint32_t v = walk_grown(l, *reason, REASON_COLD_START, REASON_COUNT - 1, REASON_STARTING);

	if (l->reading)
		*reason = (enum vote_reason)v;
}

static void walk_gate(struct bytewalk *l, enum evict_gate *gate)
{
	uint32_t v = walk_grown(l, *gate, EVICT_GATE_ANSWERS, EVICT_GATE_COUNT - 1,
				EVICT_GATE_NOT_DUE);

	if (l->reading)
		*gate = (enum evict_gate)v;
}

static void walk_ring(struct bytewalk *l, struct ring_id *r)
{
	bytewalk_u64(l, &r->seq);
	bytewalk_u32(l, &r->node_id);
}

static void walk_members(struct bytewalk *l, struct members *m)
{
	uint32_t count = bytewalk_count(l, &m->count, NODES_MAX);

	for (uint32_t i = 0; i < count; i++)
		bytewalk_u32(l, &m->node_id[i]);
}

static void walk_view(struct bytewalk *l, struct view *v)
{
	walk_ring(l, &v->ring);
	walk_members(l, &v->members);
	bytewalk_u64(l, &v->incarnation);
}

static void walk_number(struct bytewalk *l, struct number *n)
{
	bytewalk_u64(l, &n->ballot.counter);
	bytewalk_u32(l, &n->ballot.node_id);
	bytewalk_u64(l, &n->k);
}

static void walk_value(struct bytewalk *l, struct value *v)
{
	struct grant *g = &v->grant;
	uint32_t count;

	walk_number(l, &g->number);
	walk_ring(l, &g->ring);
	walk_members(l, &g->members);
	bytewalk_u64(l, &g->set);
	if (has(l, SINCE_AHEAD))
		BYTEWALK_ENUM(l, enum ahead, g->ahead, AHEAD_WITHDRAWN);
	bytewalk_u64(l, &v->pending);
	for (uint64_t rest = value_named(v); rest != 0; rest &= rest - 1)
		bytewalk_u64(l, &g->host_life[__builtin_ctzll(rest)]);
	count = bytewalk_count(l, &v->map.count, NODES_MAX);
	for (uint32_t i = 0; i < count; i++)
		bytewalk_u32(l, &v->map.node_id[i]);
}

static void walk_policy(struct bytewalk *l, struct policy *p)
{
	uint32_t count;

	BYTEWALK_ENUM(l, enum algorithm, p->algorithm, ALGORITHM_FFSPLIT);
	BYTEWALK_ENUM(l, enum tie_breaker, p->tie_breaker, TIE_NODE);
	bytewalk_u32(l, &p->tie_node_id);
	bytewalk_bool(l, &p->workload);
	bytewalk_u32(l, &p->timeout_ms);
	bytewalk_u32(l, &p->sync_timeout_ms);
	bytewalk_u32(l, &p->token_ms);
	bytewalk_u32(l, &p->consensus_ms);
	bytewalk_u32(l, &p->dead_ms);
	bytewalk_u32(l, &p->interval_ms);
	bytewalk_u32(l, &p->hold_ms);
	bytewalk_u32(l, &p->poll_ms);
	bytewalk_u32(l, &p->settle_ms);
	bytewalk_u32(l, &p->late_ms);
	bytewalk_u32(l, &p->up_beats);
	bytewalk_u32(l, &p->margin_ms);
	if (has(l, SINCE_AHEAD)) {
		bytewalk_u32(l, &p->outage_ms);
		bytewalk_bool(l, &p->poll_ahead);
	}
	count = bytewalk_count(l, &p->arbiter_count, ARBITERS_MAX);
	/* One byte for each arbiter is reserved. It is zero. */
	for (uint32_t i = 0; i < count; i++)
		(void)bytewalk_small(l, 0, 0);
	bytewalk_bool(l, &p->evict);
	bytewalk_bool(l, &p->evict_in_maintenance);
	bytewalk_bool(l, &p->evict_on_score);
	BYTEWALK_ENUM(l, enum fence_action, p->evict_action, FENCE_ACTION_COUNT - 1);
	bytewalk_u32(l, &p->evict_after_ms);
	BYTEWALK_ENUM(l, enum self_act, p->on_loss, SELF_ACT_COUNT - 1);
	BYTEWALK_ENUM(l, enum self_act, p->on_poison, SELF_ACT_COUNT - 1);
	bytewalk_u64(l, &p->hash);
	if (!has(l, SINCE_ABLE)) {
		if (l->reading)
			p->evict_cut_off = CUT_OFF_ON;
		return;
	}
	bytewalk_bool(l, &p->workload_auto);
	BYTEWALK_ENUM(l, enum cold_start, p->cold_start, COLD_START_ALL);
	BYTEWALK_ENUM(l, enum cut_off, p->evict_cut_off, CUT_OFF_OFF);
	bytewalk_u32(l, &p->witnesses);
	bytewalk_u32(l, &p->heartbeat_ms);
}

static void walk_publication(struct bytewalk *l, struct publication *p)
{
	bytewalk_u64(l, &p->generation);
	BYTEWALK_ENUM(l, enum answer, p->answer, ANSWER_YES);
	walk_ring(l, &p->ring);
	bytewalk_u64(l, &p->host_life);
	bytewalk_u64(l, &p->until_ms);
	bytewalk_u32(l, &p->poll_ms);
	bytewalk_u32(l, &p->repeat_ms);
	if (has(l, SINCE_AHEAD)) {
		walk_members(l, &p->next);
		bytewalk_u32(l, &p->ahead_ms);
	}
	/* turn_on_ms is only for the voter. */
}

static void walk_peer(struct bytewalk *l, struct peer_status *p)
{
	bytewalk_u32(l, &p->node_id);
	BYTEWALK_ENUM(l, enum slot_state, p->state, SLOT_LEAVING);
	bytewalk_bool(l, &p->live);
	bytewalk_bool(l, &p->at_work);
	bytewalk_bool(l, &p->available);
	bytewalk_bool(l, &p->classified);
	bytewalk_bool(l, &p->same_view);
	bytewalk_u64(l, &p->incarnation);
	bytewalk_u64(l, &p->host_life);
	bytewalk_u64(l, &p->silent_ms);
	bytewalk_u64(l, &p->x_ms);
	walk_ring(l, &p->ring);
	bytewalk_u32(l, &p->weight);
	BYTEWALK_ENUM(l, enum cast_kind, p->cast, CAST_UNKNOWN);
	bytewalk_bool(l, &p->watchdog_armed);
	bytewalk_u32(l, &p->watchdog_ms);
	bytewalk_bool(l, &p->registered);
	bytewalk_bool(l, &p->fit);
	if (has(l, SINCE_CHECKS)) {
		bytewalk_u32(l, &p->score);
		bytewalk_u32(l, &p->score_max);
	}
	bytewalk_u64(l, &p->config_hash);
	bytewalk_u32(l, &p->beat_ms_max);
	if (has(l, SINCE_ABLE))
		BYTEWALK_ENUM(l, enum unable, p->unable, UNABLE_COUNT - 1);
}

/* Peers of free slots are left out. */
static void walk_peers(struct bytewalk *l, struct peer_status *peer)
{
	uint64_t used = 0;

	for (uint32_t i = 0; i < NODES_MAX && !l->reading; i++) {
		if (peer[i].node_id != 0)
			used |= slot_bit(i);
	}
	bytewalk_u64(l, &used);
	for (; used != 0; used &= used - 1) {
		struct peer_status *p = &peer[__builtin_ctzll(used)];

		walk_peer(l, p);
		if (p->node_id == 0)
			l->failed = true;
	}
}

/* What was decided. */
static void walk_decision(struct bytewalk *l, struct decision_status *n)
{
	bytewalk_u64(l, &n->at_ms);
	BYTEWALK_ENUM(l, enum decision_kind, n->kind, DECISION_GROWTH);
	walk_rank(l, &n->step);
	walk_ring(l, &n->ring);
	bytewalk_u64(l, &n->set);
	bytewalk_u32(l, &n->by_node_id);
	bytewalk_bool(l, &n->own);
	bytewalk_bool(l, &n->heir_kept);
}

static void walk_decision_view(struct bytewalk *l, struct decision_view *v)
{
	walk_ring(l, &v->ring);
	bytewalk_u64(l, &v->listed);
	bytewalk_u64(l, &v->set);
	bytewalk_u64(l, &v->votes);
	bytewalk_u64(l, &v->weight);
	(void)bytewalk_count(l, &v->member_count, NODES_MAX);
	(void)bytewalk_count(l, &v->active, NODES_MAX);
	bytewalk_u32(l, &v->low);
	bytewalk_u32(l, &v->high);
	bytewalk_bool(l, &v->consistent);
	bytewalk_bool(l, &v->superseded);
	bytewalk_bool(l, &v->contends);
	walk_rank(l, &v->step);
	if (has(l, SINCE_ABLE)) {
		bytewalk_bool(l, &v->serves);
		bytewalk_bool(l, &v->cold);
	} else if (l->reading) {
		v->serves = true;
	}
}

/* The inputs of the decision. */
static void walk_inputs(struct bytewalk *l, struct decision_status *n)
{
	uint64_t used = 0;
	uint32_t count;

	bytewalk_u64(l, &n->asked_ms);
	BYTEWALK_ENUM(l, enum algorithm, n->algorithm, ALGORITHM_FFSPLIT);
	BYTEWALK_ENUM(l, enum tie_breaker, n->tie_breaker, TIE_NODE);
	bytewalk_u32(l, &n->tie_node_id);
	bytewalk_bool(l, &n->workload);
	if (has(l, SINCE_ABLE))
		bytewalk_bool(l, &n->workload_auto);
	bytewalk_u64(l, &n->votes_all);
	bytewalk_u64(l, &n->before);
	bytewalk_u64(l, &n->live);
	bytewalk_u64(l, &n->available);
	if (has(l, SINCE_CHECKS))
		bytewalk_u64(l, &n->fit);
	(void)bytewalk_count(l, &n->winner, NODES_MAX);
	count = bytewalk_count(l, &n->count, NODES_MAX);
	for (uint32_t i = 0; i < count; i++)
		walk_decision_view(l, &n->view[i]);
	for (uint32_t i = 0; i < NODES_MAX && !l->reading; i++) {
		if (n->node_id[i] != 0)
			used |= slot_bit(i);
	}
	bytewalk_u64(l, &used);
	for (; used != 0; used &= used - 1) {
		uint32_t i = (uint32_t)__builtin_ctzll(used);

		bytewalk_u32(l, &n->node_id[i]);
		bytewalk_u32(l, &n->votes[i]);
		bytewalk_u32(l, &n->weight[i]);
		if (has(l, SINCE_ABLE))
			BYTEWALK_ENUM(l, enum unable, n->unable[i], UNABLE_COUNT - 1);
		if (n->node_id[i] == 0)
			l->failed = true;
	}
	if (n->winner > n->count)
		l->failed = true;
}

static void walk_disk_status(struct bytewalk *l, struct disk_status *d)
{
	uint32_t own_slot;

	BYTEWALK_ENUM(l, enum disk_phase, d->phase, DISK_OUT);
	bytewalk_bool(l, &d->shared);
	bytewalk_u64(l, &d->beats);
	bytewalk_u64(l, &d->beat_age_ms);
	bytewalk_u32(l, &d->leader_node_id);
	bytewalk_bool(l, &d->leading);
	walk_value(l, &d->accepted);
	walk_number(l, &d->accepted_bal);
	bytewalk_bool(l, &d->casting);
	bytewalk_u64(l, &d->hold_until_ms);
	if (has(l, SINCE_CHECKS))
		bytewalk_u32(l, &d->hold_ms);
	bytewalk_bool(l, &d->write_outstanding);
	bytewalk_u64(l, &d->write_age_ms);
	own_slot = bytewalk_small(l, d->own_slot, SLOT_NONE);
	if (l->reading)
		d->own_slot = (uint8_t)own_slot;
	walk_peers(l, d->peer);
	BYTEWALK_ENUM(l, enum wait_kind, d->waiting, WAIT_HOLDERS);
	bytewalk_u64(l, &d->waiting_slots);
	bytewalk_u64(l, &d->waiting_until_ms);
	walk_decision(l, &d->decision);
}

/* The inputs of the last decision on one disk. */
static void walk_disk_why(struct bytewalk *l, struct disk_status *d)
{
	BYTEWALK_ENUM(l, enum disk_phase, d->phase, DISK_OUT);
	bytewalk_bool(l, &d->shared);
	bytewalk_u32(l, &d->leader_node_id);
	bytewalk_bool(l, &d->leading);
	walk_value(l, &d->accepted);
	walk_number(l, &d->accepted_bal);
	walk_decision(l, &d->decision);
	walk_inputs(l, &d->decision);
}

static void walk_evict_item(struct bytewalk *l, struct evict_item *i)
{
	bytewalk_u32(l, &i->node_id);
	BYTEWALK_ENUM(l, enum evict_why, i->why, EVICT_WHY_COUNT - 1);
	bytewalk_u64(l, &i->incarnation);
	bytewalk_bool(l, &i->ordered);
	walk_gate(l, &i->gate);
	BYTEWALK_ENUM(l, enum evict_progress, i->progress, EVICT_PROGRESS_COUNT - 1);
	bytewalk_u32(l, &i->attempts);
	bytewalk_u64(l, &i->since_ms);
	bytewalk_text(l, i->text, sizeof(i->text));
}

static void walk_evict(struct bytewalk *l, struct evict_status *s)
{
	uint32_t count;

	bytewalk_bool(l, &s->bridge);
	bytewalk_bool(l, &s->fencer);
	bytewalk_bool(l, &s->known);
	bytewalk_bool(l, &s->fencing_enabled);
	bytewalk_bool(l, &s->maintenance);
	bytewalk_bool(l, &s->poisoned);
	bytewalk_u32(l, &s->watchdog_ms);
	count = bytewalk_count(l, &s->count, EVICT_ORDERS_MAX);
	for (uint32_t i = 0; i < count; i++)
		walk_evict_item(l, &s->item[i]);
	count = bytewalk_count(l, &s->poison_count, POISON_MAX);
	for (uint32_t i = 0; i < count; i++) {
		bytewalk_u32(l, &s->poison[i].node_id);
		bytewalk_bool(l, &s->poison[i].written);
		bytewalk_u64(l, &s->poison[i].incarnation);
	}
}

/* returns: the count of disks. */
static uint32_t walk_arb_status(struct bytewalk *l, struct arb_status *s)
{
	uint32_t count;

	bytewalk_u64(l, &s->now_ms);
	bytewalk_u32(l, &s->node_id);
	bytewalk_u64(l, &s->incarnation);
	bytewalk_u64(l, &s->host_life);
	walk_view(l, &s->view);
	bytewalk_bool(l, &s->registered);
	bytewalk_bool(l, &s->quorate);
	bytewalk_bool(l, &s->leaving);
	if (has(l, SINCE_CHECKS))
		bytewalk_bool(l, &s->outdone);
	walk_publication(l, &s->publication);
	walk_reason(l, &s->reason);
	count = bytewalk_count(l, &s->arbiter_count, ARBITERS_MAX);
	(void)bytewalk_count(l, &s->grants, ARBITERS_MAX);
	walk_policy(l, &s->policy);
	walk_evict(l, &s->evict);
	for (uint32_t i = 0; i < count; i++)
		walk_disk_status(l, &s->disk[i]);
	return count;
}

static void walk_latency(struct bytewalk *l, struct ipc_latency *t)
{
	bytewalk_u64(l, &t->count);
	bytewalk_u64(l, &t->last_us);
	bytewalk_u64(l, &t->p50_us);
	bytewalk_u64(l, &t->p99_us);
	bytewalk_u64(l, &t->max_us);
}

static void walk_cluster(struct bytewalk *l, struct ipc_status *s)
{
	uint32_t count;

	bytewalk_text(l, s->cluster_name, sizeof(s->cluster_name));
	count = bytewalk_count(l, &s->node_count, NODES_MAX);
	for (uint32_t i = 0; i < count; i++) {
		bytewalk_u32(l, &s->node[i].node_id);
		bytewalk_text(l, s->node[i].name, sizeof(s->node[i].name));
	}
}

static void walk_why(struct bytewalk *l, struct ipc_status *s)
{
	uint32_t count;

	walk_cluster(l, s);
	bytewalk_u64(l, &s->arb.now_ms);
	bytewalk_u32(l, &s->arb.node_id);
	walk_view(l, &s->arb.view);
	bytewalk_bool(l, &s->arb.quorate);
	walk_publication(l, &s->arb.publication);
	walk_reason(l, &s->arb.reason);
	count = bytewalk_count(l, &s->arb.arbiter_count, ARBITERS_MAX);
	for (uint32_t i = 0; i < count; i++) {
		bytewalk_text(l, s->disk[i].name, sizeof(s->disk[i].name));
		walk_disk_why(l, &s->arb.disk[i]);
	}
}

static void walk_fitness(struct bytewalk *l, struct fitness *f)
{
	(void)bytewalk_count(l, &f->count, CHECKS_MAX);
	bytewalk_u32(l, &f->score);
	bytewalk_u32(l, &f->score_max);
	bytewalk_u32(l, &f->min_score);
	bytewalk_bool(l, &f->known);
	bytewalk_bool(l, &f->fit);
	bytewalk_u32(l, &f->spread_ms);
}

static void walk_check(struct bytewalk *l, struct ipc_check *c)
{
	uint32_t code = (uint32_t)c->state.last.code;

	bytewalk_text(l, c->config.name, sizeof(c->config.name));
	bytewalk_text(l, c->config.program, sizeof(c->config.program));
	bytewalk_bool(l, &c->config.shell);
	bytewalk_u32(l, &c->config.score);
	bytewalk_u32(l, &c->config.interval_ms);
	bytewalk_u32(l, &c->config.timeout_ms);
	bytewalk_u32(l, &c->config.tko);
	bytewalk_bool(l, &c->state.passes);
	bytewalk_u32(l, &c->state.row);
	bytewalk_u64(l, &c->state.runs);
	bytewalk_u64(l, &c->state.failures);
	BYTEWALK_ENUM(l, enum check_result, c->state.last.result, CHECK_RESULT_COUNT - 1);
	bytewalk_u32(l, &code);
	c->state.last.code = (int32_t)code;
	bytewalk_u32(l, &c->state.last.took_ms);
	bytewalk_text(l, c->state.last.output, sizeof(c->state.last.output));
	bytewalk_u64(l, &c->age_ms);
}

static void walk_checks(struct bytewalk *l, struct ipc_checks *c)
{
	uint32_t count;

	walk_fitness(l, &c->fitness);
	count = bytewalk_count(l, &c->count, CHECKS_MAX);
	for (uint32_t i = 0; i < count; i++)
		walk_check(l, &c->check[i]);
}

static void walk_status(struct bytewalk *l, struct ipc_status *s)
{
	uint32_t count;

	walk_cluster(l, s);
	bytewalk_text(l, s->other_device, sizeof(s->other_device));
	BYTEWALK_ENUM(l, enum ipc_wait_for_all, s->wait_for_all, IPC_WFA_WAITING);
	if (has(l, SINCE_REFUSED))
		bytewalk_bool(l, &s->config_refused);
	if (has(l, SINCE_CHECKS)) {
		walk_fitness(l, &s->fitness);
		bytewalk_text(l, s->failing, sizeof(s->failing));
	}
	if (has(l, SINCE_ABLE)) {
		bytewalk_u32(l, &s->quorum_votes);
		bytewalk_u32(l, &s->expected_votes);
	}
	count = walk_arb_status(l, &s->arb);
	for (uint32_t i = 0; i < count; i++) {
		struct ipc_disk *d = &s->disk[i];

		bytewalk_text(l, d->name, sizeof(d->name));
		bytewalk_text(l, d->label, sizeof(d->label));
		bytewalk_text(l, d->device, sizeof(d->device));
		bytewalk_raw(l, d->uuid, sizeof(d->uuid));
		BYTEWALK_ENUM(l, enum rc, d->rc, RC_COUNT - 1);
		walk_latency(l, &d->read);
		walk_latency(l, &d->write);
	}
}

static void walk_weights(struct bytewalk *l, struct ipc_weights *w)
{
	uint32_t count;

	bytewalk_u32(l, &w->sum);
	count = bytewalk_count(l, &w->count, LEASES_MAX);
	for (uint32_t i = 0; i < count; i++) {
		bytewalk_text(l, w->weight[i].name, sizeof(w->weight[i].name));
		bytewalk_u32(l, &w->weight[i].value);
		bytewalk_u64(l, &w->weight[i].left_ms);
	}
}

static void walk_request(struct bytewalk *l, struct ipc_request *q)
{
	switch (q->type) {
	case IPC_WEIGHT:
		bytewalk_text(l, q->u.weight.name, sizeof(q->u.weight.name));
		bytewalk_u32(l, &q->u.weight.value);
		bytewalk_u32(l, &q->u.weight.lease_ms);
		return;
	case IPC_WEIGHT_CLEAR:
		bytewalk_text(l, q->u.weight.name, sizeof(q->u.weight.name));
		return;
	case IPC_EVICT:
	case IPC_POISON:
		bytewalk_u32(l, &q->u.evict.node_id);
		return;
	case IPC_STATUS:
	case IPC_WHY:
	case IPC_VERSION:
	case IPC_TRACE:
	case IPC_WEIGHT_LIST:
		return;
	case IPC_HEURISTICS:
		l->failed = !has(l, SINCE_CHECKS);
		return;
	case IPC_TYPE_END:
		break;
	}
	l->failed = true;
}

/* Set fields that the sender's version does not have: without heuristics every node was fit, and a
 * vote lasted for hold_ms. */
static void status_before(const struct bytewalk *l, struct ipc_status *s)
{
	if (has(l, SINCE_CHECKS))
		return;
	s->fitness.known = true;
	s->fitness.fit = true;
	for (uint32_t i = 0; i < s->arb.arbiter_count; i++) {
		s->arb.disk[i].hold_ms = s->arb.policy.hold_ms;
		s->arb.disk[i].decision.fit = UINT64_MAX;
	}
}

static void walk_response(struct bytewalk *l, struct ipc_response *r)
{
	if (r->type < IPC_STATUS || r->type >= IPC_TYPE_END)
		l->failed = true;
	BYTEWALK_ENUM(l, enum rc, r->rc, RC_COUNT - 1);
	bytewalk_text(l, r->text, sizeof(r->text));
	if (r->type == IPC_HEURISTICS && !has(l, SINCE_CHECKS))
		l->failed = true;
	if (r->rc != RC_OK)
		return;
	if (r->type == IPC_STATUS)
		walk_status(l, &r->status);
	if (r->type == IPC_WEIGHT_LIST)
		walk_weights(l, &r->weights);
	if (r->type == IPC_HEURISTICS)
		walk_checks(l, &r->checks);
	if (r->type == IPC_WHY)
		walk_why(l, &r->status);
	if (l->reading && (r->type == IPC_STATUS || r->type == IPC_WHY))
		status_before(l, &r->status);
}

/* returns: whether there are messages of that version. */
static bool begin_write(struct bytewalk *l, uint32_t version, uint32_t type, uint8_t *out,
			size_t size)
{
	if (version == 0)
		version = IPCWIRE_VERSION;
	bytewalk_begin_write(l, magic, version, type, out, size);
	return version >= IPCWIRE_OLDEST && version <= IPCWIRE_VERSION;
}

static enum rc begin_read(struct bytewalk *l, const uint8_t *data, size_t size, uint32_t *type)
{
	enum rc rc = bytewalk_begin_read(l, magic, IPCWIRE_OLDEST, IPCWIRE_VERSION, data, size,
					 type);

	if (rc == RC_OK && (*type < IPC_STATUS || *type >= IPC_TYPE_END))
		rc = RC_BADVALUE;
	return rc;
}

size_t ipcwire_encode_request(const struct ipc_request *q, uint8_t *out, size_t size)
{
	struct ipc_request copy = *q;
	struct bytewalk l;

	if (!begin_write(&l, q->version, q->type, out, size))
		return 0;
	walk_request(&l, &copy);
	return bytewalk_end_write(&l);
}

enum rc ipcwire_decode_request(const uint8_t *data, size_t size, struct ipc_request *q)
{
	struct bytewalk l;
	uint32_t type = 0;
	enum rc rc = begin_read(&l, data, size, &type);

	memset(q, 0, sizeof(*q));
	q->version = l.version;
	if (rc != RC_OK)
		return rc;
	q->type = (enum ipc_type)type;
	walk_request(&l, q);
	return bytewalk_end_read(&l);
}

size_t ipcwire_encode_response(const struct ipc_response *r, uint8_t *out, size_t size)
{
	struct bytewalk l;
	union {
		const struct ipc_response *in;
		struct ipc_response *walked;
	} u = { r };

	if (!begin_write(&l, r->version, r->type, out, size))
		return 0;
	/* The walk writes back only what it read, and in this direction it reads nothing. */
	walk_response(&l, u.walked);
	return bytewalk_end_write(&l);
}

enum rc ipcwire_decode_response(const uint8_t *data, size_t size, struct ipc_response *r)
{
	struct bytewalk l;
	uint32_t type = 0;
	enum rc rc = begin_read(&l, data, size, &type);

	memset(r, 0, sizeof(*r));
	r->version = l.version;
	if (rc != RC_OK)
		return rc;
	r->type = (enum ipc_type)type;
	walk_response(&l, r);
	return bytewalk_end_read(&l);
}
