/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/ipcwire.h"

#include <string.h>

#include "wire/codec.h"
#include "wire/policywire.h"

static const char magic[] = "QIPC";

_Static_assert((int)IPCWIRE_HEADER_SIZE == (int)CODEC_HEADER_SIZE, "one header");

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

static bool has(const struct codec *l, enum since since)
{
	return l->version >= (uint32_t)since;
}

/* RANK_FITNESS and then RANK_ABLE were inserted after RANK_ONLY. An older reader sees the next step
 * that it knows. */
static void walk_rank(struct codec *l, enum rank_step *step)
{
	uint32_t lacks = has(l, SINCE_ABLE) ? 0 : has(l, SINCE_CHECKS) ? 1 : 2;
	uint32_t v = *step;

	if (v >= RANK_ABLE)
		v = v >= RANK_ABLE + lacks ? v - lacks : RANK_ABLE;
	v = codec_small(l, v, RANK_TIE_BREAKER - lacks);
	if (l->reading)
		*step = (enum rank_step)(v >= RANK_ABLE ? v + lacks : v);
}

/* A value of an enum that has grown with SINCE_ABLE.
 * in: first_new and last, of its values; instead, what an older reader gets for a new one. */
static uint32_t walk_grown(struct codec *l, uint32_t v, uint32_t first_new, uint32_t last,
			   uint32_t instead)
{
	if (has(l, SINCE_ABLE))
		return codec_small(l, v, last);
	return codec_small(l, v >= first_new && v <= last ? instead : v, first_new - 1);
}

static void walk_reason(struct codec *l, enum vote_reason *reason)
{
	uint32_t v = walk_grown(l, *reason, REASON_COLD_START, REASON_COUNT - 1, REASON_STARTING);

	if (l->reading)
		*reason = (enum vote_reason)v;
}

static void walk_gate(struct codec *l, enum evict_gate *gate)
{
	uint32_t v = walk_grown(l, *gate, EVICT_GATE_ANSWERS, EVICT_GATE_COUNT - 1,
				EVICT_GATE_NOT_DUE);

	if (l->reading)
		*gate = (enum evict_gate)v;
}

static void walk_ring(struct codec *l, struct ring_id *r)
{
	codec_u64(l, &r->seq);
	codec_u32(l, &r->node_id);
}

static void walk_members(struct codec *l, struct members *m)
{
	uint32_t count = codec_count(l, &m->count, NODES_MAX);

	for (uint32_t i = 0; i < count; i++)
		codec_u32(l, &m->node_id[i]);
}

static void walk_view(struct codec *l, struct view *v)
{
	walk_ring(l, &v->ring);
	walk_members(l, &v->members);
	codec_u64(l, &v->incarnation);
}

static void walk_number(struct codec *l, struct proposal_id *n)
{
	codec_u64(l, &n->ballot.counter);
	codec_u32(l, &n->ballot.node_id);
	codec_u64(l, &n->k);
}

static void walk_value(struct codec *l, struct agreed_state *v)
{
	struct grant *g = &v->grant;
	uint32_t count;

	walk_number(l, &g->number);
	walk_ring(l, &g->ring);
	walk_members(l, &g->members);
	codec_u64(l, &g->set);
	if (has(l, SINCE_AHEAD))
		CODEC_ENUM(l, enum ahead, g->ahead, AHEAD_WITHDRAWN);
	codec_u64(l, &v->pending);
	for (uint64_t rest = value_named(v); rest != 0; rest &= rest - 1)
		codec_u64(l, &g->host_life[__builtin_ctzll(rest)]);
	count = codec_count(l, &v->map.count, NODES_MAX);
	for (uint32_t i = 0; i < count; i++)
		codec_u32(l, &v->map.node_id[i]);
}

static void walk_publication(struct codec *l, struct publication *p)
{
	codec_u64(l, &p->generation);
	CODEC_ENUM(l, enum answer, p->answer, ANSWER_YES);
	walk_ring(l, &p->ring);
	codec_u64(l, &p->host_life);
	codec_u64(l, &p->until_ms);
	codec_u32(l, &p->poll_ms);
	codec_u32(l, &p->repeat_ms);
	if (has(l, SINCE_AHEAD)) {
		walk_members(l, &p->next);
		codec_u32(l, &p->ahead_ms);
	}
	/* turn_on_ms is only for the voter. */
}

static void walk_peer(struct codec *l, struct peer_status *p)
{
	codec_u32(l, &p->node_id);
	CODEC_ENUM(l, enum slot_state, p->state, SLOT_LEAVING);
	codec_bool(l, &p->live);
	codec_bool(l, &p->at_work);
	codec_bool(l, &p->available);
	codec_bool(l, &p->classified);
	codec_bool(l, &p->same_view);
	codec_u64(l, &p->incarnation);
	codec_u64(l, &p->host_life);
	codec_u64(l, &p->silent_ms);
	codec_u64(l, &p->takeover_ms);
	walk_ring(l, &p->ring);
	codec_u32(l, &p->weight);
	CODEC_ENUM(l, enum cast_kind, p->cast, CAST_UNKNOWN);
	codec_bool(l, &p->watchdog_armed);
	codec_u32(l, &p->watchdog_ms);
	codec_bool(l, &p->registered);
	codec_bool(l, &p->fit);
	if (has(l, SINCE_CHECKS)) {
		codec_u32(l, &p->score);
		codec_u32(l, &p->score_max);
	}
	codec_u64(l, &p->config_hash);
	codec_u32(l, &p->beat_ms_max);
	if (has(l, SINCE_ABLE))
		CODEC_ENUM(l, enum unable, p->unable, UNABLE_COUNT - 1);
}

/* Peers of free slots are left out. */
static void walk_peers(struct codec *l, struct peer_status *peer)
{
	uint64_t used = 0;

	for (uint32_t i = 0; i < NODES_MAX && !l->reading; i++) {
		if (peer[i].node_id != 0)
			used |= slot_bit(i);
	}
	codec_u64(l, &used);
	for (; used != 0; used &= used - 1) {
		struct peer_status *p = &peer[__builtin_ctzll(used)];

		walk_peer(l, p);
		if (p->node_id == 0)
			l->failed = true;
	}
}

/* What was decided. */
static void walk_decision(struct codec *l, struct decision_status *n)
{
	codec_u64(l, &n->at_ms);
	CODEC_ENUM(l, enum decision_kind, n->kind, DECISION_GROWTH);
	walk_rank(l, &n->step);
	walk_ring(l, &n->ring);
	codec_u64(l, &n->set);
	codec_u32(l, &n->by_node_id);
	codec_bool(l, &n->own);
	codec_bool(l, &n->heir_kept);
}

static void walk_decision_view(struct codec *l, struct decision_view *v)
{
	walk_ring(l, &v->ring);
	codec_u64(l, &v->listed);
	codec_u64(l, &v->set);
	codec_u64(l, &v->votes);
	codec_u64(l, &v->weight);
	(void)codec_count(l, &v->member_count, NODES_MAX);
	(void)codec_count(l, &v->active, NODES_MAX);
	codec_u32(l, &v->low);
	codec_u32(l, &v->high);
	codec_bool(l, &v->consistent);
	codec_bool(l, &v->superseded);
	codec_bool(l, &v->contends);
	walk_rank(l, &v->step);
	if (has(l, SINCE_ABLE)) {
		codec_bool(l, &v->serves);
		codec_bool(l, &v->cold);
	} else if (l->reading) {
		v->serves = true;
	}
}

/* The inputs of the decision. */
static void walk_inputs(struct codec *l, struct decision_status *n)
{
	uint64_t used = 0;
	uint32_t count;

	codec_u64(l, &n->asked_ms);
	CODEC_ENUM(l, enum algorithm, n->algorithm, ALGORITHM_FFSPLIT);
	CODEC_ENUM(l, enum tie_breaker, n->tie_breaker, TIE_NODE);
	codec_u32(l, &n->tie_node_id);
	codec_bool(l, &n->workload);
	if (has(l, SINCE_ABLE))
		codec_bool(l, &n->workload_auto);
	codec_u64(l, &n->votes_all);
	codec_u64(l, &n->before);
	codec_u64(l, &n->live);
	codec_u64(l, &n->available);
	if (has(l, SINCE_CHECKS))
		codec_u64(l, &n->fit);
	(void)codec_count(l, &n->winner, NODES_MAX);
	count = codec_count(l, &n->count, NODES_MAX);
	for (uint32_t i = 0; i < count; i++)
		walk_decision_view(l, &n->view[i]);
	for (uint32_t i = 0; i < NODES_MAX && !l->reading; i++) {
		if (n->node_id[i] != 0)
			used |= slot_bit(i);
	}
	codec_u64(l, &used);
	for (; used != 0; used &= used - 1) {
		uint32_t i = (uint32_t)__builtin_ctzll(used);

		codec_u32(l, &n->node_id[i]);
		codec_u32(l, &n->votes[i]);
		codec_u32(l, &n->weight[i]);
		if (has(l, SINCE_ABLE))
			CODEC_ENUM(l, enum unable, n->unable[i], UNABLE_COUNT - 1);
		if (n->node_id[i] == 0)
			l->failed = true;
	}
	if (n->winner > n->count)
		l->failed = true;
}

static void walk_disk_status(struct codec *l, struct disk_status *d)
{
	uint32_t own_slot;

	CODEC_ENUM(l, enum disk_phase, d->phase, DISK_OUT);
	codec_bool(l, &d->shared);
	codec_u64(l, &d->beats);
	codec_u64(l, &d->beat_age_ms);
	codec_u32(l, &d->leader_node_id);
	codec_bool(l, &d->leading);
	walk_value(l, &d->accepted);
	walk_number(l, &d->accepted_bal);
	codec_bool(l, &d->casting);
	codec_u64(l, &d->hold_until_ms);
	if (has(l, SINCE_CHECKS))
		codec_u32(l, &d->hold_ms);
	codec_bool(l, &d->write_outstanding);
	codec_u64(l, &d->write_age_ms);
	own_slot = codec_small(l, d->own_slot, SLOT_NONE);
	if (l->reading)
		d->own_slot = (uint8_t)own_slot;
	walk_peers(l, d->peer);
	CODEC_ENUM(l, enum wait_kind, d->waiting, WAIT_HOLDERS);
	codec_u64(l, &d->waiting_slots);
	codec_u64(l, &d->waiting_until_ms);
	walk_decision(l, &d->decision);
}

/* The inputs of the last decision on one disk. */
static void walk_disk_why(struct codec *l, struct disk_status *d)
{
	CODEC_ENUM(l, enum disk_phase, d->phase, DISK_OUT);
	codec_bool(l, &d->shared);
	codec_u32(l, &d->leader_node_id);
	codec_bool(l, &d->leading);
	walk_value(l, &d->accepted);
	walk_number(l, &d->accepted_bal);
	walk_decision(l, &d->decision);
	walk_inputs(l, &d->decision);
}

static void walk_evict_item(struct codec *l, struct evict_item *i)
{
	codec_u32(l, &i->node_id);
	CODEC_ENUM(l, enum evict_why, i->why, EVICT_WHY_COUNT - 1);
	codec_u64(l, &i->incarnation);
	codec_bool(l, &i->ordered);
	walk_gate(l, &i->gate);
	CODEC_ENUM(l, enum evict_progress, i->progress, EVICT_PROGRESS_COUNT - 1);
	codec_u32(l, &i->attempts);
	codec_u64(l, &i->since_ms);
	codec_text(l, i->text, sizeof(i->text));
}

static void walk_evict(struct codec *l, struct evict_status *s)
{
	uint32_t count;

	codec_bool(l, &s->bridge);
	codec_bool(l, &s->fencer);
	codec_bool(l, &s->known);
	codec_bool(l, &s->fencing_enabled);
	codec_bool(l, &s->maintenance);
	codec_bool(l, &s->poisoned);
	codec_u32(l, &s->watchdog_ms);
	count = codec_count(l, &s->count, EVICT_ORDERS_MAX);
	for (uint32_t i = 0; i < count; i++)
		walk_evict_item(l, &s->item[i]);
	count = codec_count(l, &s->poison_count, POISON_MAX);
	for (uint32_t i = 0; i < count; i++) {
		codec_u32(l, &s->poison[i].node_id);
		codec_bool(l, &s->poison[i].written);
		codec_u64(l, &s->poison[i].incarnation);
	}
}

/* returns: the count of disks. */
static uint32_t walk_arb_status(struct codec *l, struct arb_status *s)
{
	uint32_t count;

	codec_u64(l, &s->now_ms);
	codec_u32(l, &s->node_id);
	codec_u64(l, &s->incarnation);
	codec_u64(l, &s->host_life);
	walk_view(l, &s->view);
	codec_bool(l, &s->registered);
	codec_bool(l, &s->quorate);
	codec_bool(l, &s->leaving);
	if (has(l, SINCE_CHECKS))
		codec_bool(l, &s->outdone);
	walk_publication(l, &s->publication);
	walk_reason(l, &s->reason);
	count = codec_count(l, &s->arbiter_count, ARBITERS_MAX);
	(void)codec_count(l, &s->grants, ARBITERS_MAX);
	policywire_walk(l, &s->policy);
	walk_evict(l, &s->evict);
	for (uint32_t i = 0; i < count; i++)
		walk_disk_status(l, &s->disk[i]);
	return count;
}

static void walk_latency(struct codec *l, struct ipc_latency *t)
{
	codec_u64(l, &t->count);
	codec_u64(l, &t->last_us);
	codec_u64(l, &t->p50_us);
	codec_u64(l, &t->p99_us);
	codec_u64(l, &t->max_us);
}

static void walk_cluster(struct codec *l, struct ipc_status *s)
{
	uint32_t count;

	codec_text(l, s->cluster_name, sizeof(s->cluster_name));
	count = codec_count(l, &s->node_count, NODES_MAX);
	for (uint32_t i = 0; i < count; i++) {
		codec_u32(l, &s->node[i].node_id);
		codec_text(l, s->node[i].name, sizeof(s->node[i].name));
	}
}

static void walk_why(struct codec *l, struct ipc_status *s)
{
	uint32_t count;

	walk_cluster(l, s);
	codec_u64(l, &s->arb.now_ms);
	codec_u32(l, &s->arb.node_id);
	walk_view(l, &s->arb.view);
	codec_bool(l, &s->arb.quorate);
	walk_publication(l, &s->arb.publication);
	walk_reason(l, &s->arb.reason);
	count = codec_count(l, &s->arb.arbiter_count, ARBITERS_MAX);
	for (uint32_t i = 0; i < count; i++) {
		codec_text(l, s->disk[i].name, sizeof(s->disk[i].name));
		walk_disk_why(l, &s->arb.disk[i]);
	}
}

static void walk_fitness(struct codec *l, struct fitness *f)
{
	(void)codec_count(l, &f->count, CHECKS_MAX);
	codec_u32(l, &f->score);
	codec_u32(l, &f->score_max);
	codec_u32(l, &f->min_score);
	codec_bool(l, &f->known);
	codec_bool(l, &f->fit);
	codec_u32(l, &f->spread_ms);
}

static void walk_check(struct codec *l, struct ipc_check *c)
{
	uint32_t code = (uint32_t)c->state.last.code;

	codec_text(l, c->config.name, sizeof(c->config.name));
	codec_text(l, c->config.program, sizeof(c->config.program));
	codec_bool(l, &c->config.shell);
	codec_u32(l, &c->config.score);
	codec_u32(l, &c->config.interval_ms);
	codec_u32(l, &c->config.timeout_ms);
	codec_u32(l, &c->config.tko);
	codec_bool(l, &c->state.passes);
	codec_u32(l, &c->state.row);
	codec_u64(l, &c->state.runs);
	codec_u64(l, &c->state.failures);
	CODEC_ENUM(l, enum check_result, c->state.last.result, CHECK_RESULT_COUNT - 1);
	codec_u32(l, &code);
	c->state.last.code = (int32_t)code;
	codec_u32(l, &c->state.last.took_ms);
	codec_text(l, c->state.last.output, sizeof(c->state.last.output));
	codec_u64(l, &c->age_ms);
}

static void walk_checks(struct codec *l, struct ipc_checks *c)
{
	uint32_t count;

	walk_fitness(l, &c->fitness);
	count = codec_count(l, &c->count, CHECKS_MAX);
	for (uint32_t i = 0; i < count; i++)
		walk_check(l, &c->check[i]);
}

static void walk_status(struct codec *l, struct ipc_status *s)
{
	uint32_t count;

	walk_cluster(l, s);
	codec_text(l, s->other_device, sizeof(s->other_device));
	CODEC_ENUM(l, enum ipc_wait_for_all, s->wait_for_all, IPC_WFA_WAITING);
	if (has(l, SINCE_REFUSED))
		codec_bool(l, &s->config_refused);
	if (has(l, SINCE_CHECKS)) {
		walk_fitness(l, &s->fitness);
		codec_text(l, s->failing, sizeof(s->failing));
	}
	if (has(l, SINCE_ABLE)) {
		codec_u32(l, &s->quorum_votes);
		codec_u32(l, &s->expected_votes);
	}
	count = walk_arb_status(l, &s->arb);
	for (uint32_t i = 0; i < count; i++) {
		struct ipc_disk *d = &s->disk[i];

		codec_text(l, d->name, sizeof(d->name));
		codec_text(l, d->label, sizeof(d->label));
		codec_text(l, d->device, sizeof(d->device));
		codec_raw(l, d->uuid, sizeof(d->uuid));
		CODEC_ENUM(l, enum rc, d->rc, RC_COUNT - 1);
		walk_latency(l, &d->read);
		walk_latency(l, &d->write);
	}
}

static void walk_weights(struct codec *l, struct ipc_weights *w)
{
	uint32_t count;

	codec_u32(l, &w->sum);
	count = codec_count(l, &w->count, WEIGHTS_MAX);
	for (uint32_t i = 0; i < count; i++) {
		codec_text(l, w->weight[i].name, sizeof(w->weight[i].name));
		codec_u32(l, &w->weight[i].value);
		codec_u64(l, &w->weight[i].left_ms);
	}
}

static void walk_request(struct codec *l, struct ipc_request *q)
{
	switch (q->type) {
	case IPC_WEIGHT:
		codec_text(l, q->u.weight.name, sizeof(q->u.weight.name));
		codec_u32(l, &q->u.weight.value);
		codec_u32(l, &q->u.weight.lease_ms);
		return;
	case IPC_WEIGHT_CLEAR:
		codec_text(l, q->u.weight.name, sizeof(q->u.weight.name));
		return;
	case IPC_EVICT:
	case IPC_POISON:
		codec_u32(l, &q->u.evict.node_id);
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
static void status_before(const struct codec *l, struct ipc_status *s)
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

static void walk_response(struct codec *l, struct ipc_response *r)
{
	if (r->type < IPC_STATUS || r->type >= IPC_TYPE_END)
		l->failed = true;
	CODEC_ENUM(l, enum rc, r->rc, RC_COUNT - 1);
	codec_text(l, r->text, sizeof(r->text));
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
static bool begin_write(struct codec *l, uint32_t version, uint32_t type, uint8_t *out, size_t size)
{
	if (version == 0)
		version = IPCWIRE_VERSION;
	codec_begin_write(l, magic, version, type, out, size);
	return version >= IPCWIRE_OLDEST && version <= IPCWIRE_VERSION;
}

static enum rc begin_read(struct codec *l, const uint8_t *data, size_t size, uint32_t *type)
{
	enum rc rc = codec_begin_read(l, magic, IPCWIRE_OLDEST, IPCWIRE_VERSION, data, size, type);

	if (rc == RC_OK && (*type < IPC_STATUS || *type >= IPC_TYPE_END))
		rc = RC_BADVALUE;
	return rc;
}

size_t ipcwire_encode_request(const struct ipc_request *q, uint8_t *out, size_t size)
{
	struct ipc_request copy = *q;
	struct codec l;

	if (!begin_write(&l, q->version, q->type, out, size))
		return 0;
	walk_request(&l, &copy);
	return codec_end_write(&l);
}

enum rc ipcwire_decode_request(const uint8_t *data, size_t size, struct ipc_request *q)
{
	struct codec l;
	uint32_t type = 0;
	enum rc rc = begin_read(&l, data, size, &type);

	memset(q, 0, sizeof(*q));
	q->version = l.version;
	if (rc != RC_OK)
		return rc;
	q->type = (enum ipc_type)type;
	walk_request(&l, q);
	return codec_end_read(&l);
}

size_t ipcwire_encode_response(const struct ipc_response *r, uint8_t *out, size_t size)
{
	struct codec l;
	union {
		const struct ipc_response *in;
		struct ipc_response *walked;
	} u = { r };

	if (!begin_write(&l, r->version, r->type, out, size))
		return 0;
	/* The walk writes back only what it read, and in this direction it reads nothing. */
	walk_response(&l, u.walked);
	return codec_end_write(&l);
}

enum rc ipcwire_decode_response(const uint8_t *data, size_t size, struct ipc_response *r)
{
	struct codec l;
	uint32_t type = 0;
	enum rc rc = begin_read(&l, data, size, &type);

	memset(r, 0, sizeof(*r));
	r->version = l.version;
	if (rc != RC_OK)
		return rc;
	r->type = (enum ipc_type)type;
	walk_response(&l, r);
	return codec_end_read(&l);
}
