/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/evict/bridge.h"

#include <stdio.h>
#include <string.h>

#include "base/mutant.h"

static const char *bridge_name_of(const struct bridge *b, uint32_t node_id)
{
	for (uint32_t i = 0; i < b->answer.node_count; i++)
		if (b->answer.node[i].node_id == node_id)
			return b->answer.node[i].name;
	return "";
}

uint32_t bridge_id_of(const struct bridge *b, const char *name)
{
	for (uint32_t i = 0; i < b->answer.node_count; i++)
		if (strcmp(b->answer.node[i].name, name) == 0)
			return b->answer.node[i].node_id;
	return 0;
}

void bridge_reread_history(struct bridge *b)
{
	b->history_ms = 0;
}

/* in: text, the reason, which may be e->text; nullptr keeps the old reason. */
static void bridge_set_phase(struct bridge_entry *e, enum bridge_phase phase, uint64_t now_ms,
			     const char *text)
{
	if (text != nullptr && text != e->text)
		(void)snprintf(e->text, sizeof(e->text), "%s", text);
	e->phase = phase;
	e->phase_ms = now_ms;
	e->token = 0;
}

/* ---- orders ---- */

static bool bridge_is_for(const struct bridge_entry *e, const struct evict_order *o)
{
	return e->order.node_id == o->node_id && e->order.incarnation == o->incarnation;
}

struct bridge_entry *bridge_find(struct bridge *b, const struct evict_order *o)
{
	for (struct bridge_entry *e = b->entry; e < b->entry + BRIDGE_ENTRIES; e++)
		if (e->phase != BRIDGE_FREE && bridge_is_for(e, o))
			return e;
	return nullptr;
}

/* Does qarbd or hang.c still give the order of this entry? */
static bool bridge_is_ordered(const struct bridge *b, const struct bridge_entry *e)
{
	const struct evict_orders *of_qarbd = &b->answer.orders;

	for (uint32_t k = 0; k < of_qarbd->count; k++)
		if (bridge_is_for(e, &of_qarbd->order[k]))
			return true;
	for (uint32_t i = 0; i < b->answer.node_count; i++)
		if (hang_order_of(b, i) != nullptr && bridge_is_for(e, hang_order_of(b, i)))
			return true;
	return false;
}

/* returns: a free entry, or the oldest one that is neither listed nor waiting for the fencer. */
static struct bridge_entry *bridge_new_entry(struct bridge *b)
{
	struct bridge_entry *oldest = nullptr;

	for (struct bridge_entry *e = b->entry; e < b->entry + BRIDGE_ENTRIES; e++) {
		if (e->phase == BRIDGE_FREE)
			return e;
		if (!e->listed && e->phase != BRIDGE_ASKED &&
		    (oldest == nullptr || e->phase_ms < oldest->phase_ms))
			oldest = e;
	}
	return oldest;
}

/* A fencing that was already requested cannot be cancelled, so wait for its result. Keep a finished
 * entry, so that the same incarnation is not fenced twice. */
static void bridge_withdraw(struct bridge_entry *e, uint64_t now_ms)
{
	if (e->phase == BRIDGE_WAITING || e->phase == BRIDGE_PROBING || e->phase == BRIDGE_CHECKING)
		bridge_set_phase(e, BRIDGE_WITHDRAWN, now_ms, "");
}

/* The order may be older than this process, so derive its start from its deadline. */
static void bridge_begin(struct bridge_entry *e, const struct evict_order *o, uint64_t now_ms)
{
	uint64_t given_ms = o->deadline_ms > EVICT_DEADLINE_MS ? o->deadline_ms - EVICT_DEADLINE_MS
							       : 0;

	e->since_ms = min_u64(given_ms, now_ms);
	e->failed_count = 0;
	e->probed = false;
	e->next_ms = 0;
	/* These targets read their poison, and reboot. The fencer would go on waiting for one that
	 * got its query and died without an answer (probe.h). */
	if ((o->why == EVICT_ADMIN || o->why == EVICT_UNFIT) && RULE(the_fencer_needs_no_hung_node))
		e->next_ms = e->since_ms + BRIDGE_POISON_MS;
	bridge_set_phase(e, BRIDGE_WAITING, now_ms, "");
}

static void bridge_take_order(struct bridge *b, uint64_t now_ms, const struct evict_order *o)
{
	struct bridge_entry *e = bridge_find(b, o);

	if (e == nullptr) {
		e = bridge_new_entry(b);
		if (e == nullptr)
			return; /* more outstanding requests than nodes */
		memset(e, 0, sizeof(*e));
		bridge_begin(e, o, now_ms);
	} else if ((e->phase == BRIDGE_GIVEN_UP && e->order.id != o->id) ||
		   (e->phase == BRIDGE_WITHDRAWN && !o->withdrawn)) {
		bridge_begin(e, o, now_ms);
	}
	e->order = *o;
	e->listed = true;
	if (o->withdrawn)
		bridge_withdraw(e, now_ms);
}

void bridge_take_answer(struct bridge *b, uint64_t now_ms, const struct evict_answer *of_qarbd)
{
	const struct evict_answer *a = &b->answer;

	b->qarbd = true;
	b->answered_ms = now_ms;
	b->answer = *of_qarbd;
	hang_decide(b, now_ms);
	memmove(b->seen, b->seen + b->reported_count,
		(b->seen_count - b->reported_count) * sizeof(b->seen[0]));
	b->seen_count -= b->reported_count;
	b->reported_count = 0;
	for (struct bridge_entry *e = b->entry; e < b->entry + BRIDGE_ENTRIES; e++) {
		if (e->phase == BRIDGE_FREE || bridge_is_ordered(b, e))
			continue;
		e->listed = false;
		bridge_withdraw(e, now_ms);
	}
	b->pending.own_id = a->own_node_id;
	for (uint32_t k = 0; k < a->node_count; k++)
		pending_set_origin_gone(&b->pending, now_ms, a->node[k].node_id, a->node[k].gone);
	for (uint32_t k = 0; k < a->orders.count; k++)
		if (a->orders.order[k].node_id != a->own_node_id)
			bridge_take_order(b, now_ms, &a->orders.order[k]);
	for (uint32_t i = 0; i < a->node_count; i++)
		if (hang_order_of(b, i) != nullptr)
			bridge_take_order(b, now_ms, hang_order_of(b, i));
}

void bridge_lose_qarbd(struct bridge *b)
{
	/* A restarted daemon does not know the earlier reports: send the whole history again. */
	b->qarbd = false;
	memset(b->contact, 0, sizeof(b->contact));
	b->reported_count = 0;
	bridge_reread_history(b);
}

/* If the fencer is gone, a fencing that it started may continue on another node. So read the
 * history from the next fencer. */
void bridge_set_fencer(struct bridge *b, uint64_t now_ms, bool connected)
{
	b->fencer = connected;
	bridge_reread_history(b);
	if (!connected)
		pending_lose_fencer(&b->pending);
	for (struct bridge_entry *e = b->entry; e < b->entry + BRIDGE_ENTRIES && !connected; e++) {
		e->probed = false;
		if (e->phase != BRIDGE_ASKED && e->phase != BRIDGE_PROBING &&
		    e->phase != BRIDGE_CHECKING)
			continue;
		e->pending_elsewhere = false;
		e->next_ms = e->phase == BRIDGE_ASKED ? now_ms + BRIDGE_ORPHAN_MS : 0;
		if (!RULE(a_fencing_is_retried))
			e->next_ms = UINT64_MAX;
		bridge_set_phase(e, e->listed ? BRIDGE_WAITING : BRIDGE_WITHDRAWN, now_ms,
				 "the connection to the fencer was lost");
	}
}

/* ---- results from the fencer ---- */

static void bridge_fail(struct bridge_entry *e, uint64_t now_ms, const char *text)
{
	uint64_t pause_ms = (uint64_t)BRIDGE_PAUSE_MS << min_u32(e->failed_count++, 16);

	e->next_ms = now_ms + min_u64(pause_ms, BRIDGE_PAUSE_MS_MAX);
	bridge_set_phase(e, e->listed && !e->order.withdrawn ? BRIDGE_WAITING : BRIDGE_WITHDRAWN,
			 now_ms, text);
	if (!RULE(a_fencing_is_retried))
		e->next_ms = UINT64_MAX;
}

/* The request follows even if no device has answered. Another node may have one that works. */
static void bridge_end_probe(struct bridge_entry *e, uint64_t now_ms)
{
	e->probed = true;
	bridge_set_phase(e, BRIDGE_WAITING, now_ms, nullptr);
}

void bridge_probing(struct bridge *b, uint64_t now_ms, uint64_t token, uint32_t count)
{
	for (struct bridge_entry *e = b->entry; e < b->entry + BRIDGE_ENTRIES; e++) {
		if (e->phase != BRIDGE_PROBING || e->token != token)
			continue;
		e->probe_count = count;
		if (count == 0)
			bridge_end_probe(e, now_ms);
	}
}

void bridge_probed(struct bridge *b, uint64_t now_ms, uint64_t token, bool ok)
{
	for (const struct bridge_entry *e = b->entry; e < b->entry + BRIDGE_ENTRIES; e++)
		if (e->phase == BRIDGE_PROBING && e->token == token)
			bridge_probing(b, now_ms, token, ok ? 0 : e->probe_count - 1);
}

void bridge_result(struct bridge *b, uint64_t now_ms, uint64_t token, bool ok, const char *text)
{
	for (struct bridge_entry *e = b->entry; e < b->entry + BRIDGE_ENTRIES; e++) {
		if (e->phase != BRIDGE_ASKED || e->token != token)
			continue;
		if (ok)
			bridge_set_phase(e, BRIDGE_DONE, now_ms, "");
		else
			bridge_fail(e, now_ms, text[0] != 0 ? text : "the fencer failed");
	}
}

static uint64_t bridge_answer_ms(const struct bridge *b)
{
	return RULE(the_history_counts) ? (uint64_t)b->cib.stonith_timeout_ms + BRIDGE_ANSWER_MS
					: BRIDGE_PAUSE_MS;
}

/* Queue a fencing for the next sync with the daemon, unless it is a duplicate. */
static void bridge_queue_fencing(struct bridge *b, const struct bridge_seen *s)
{
	for (uint32_t i = 0; i < b->seen_count; i++) {
		const struct fencing_seen *f = &b->seen[i].fencing;
		uint64_t at = f->at_ms, now = s->fencing.at_ms;
		uint64_t apart_ms = at > now ? at - now : now - at;

		if (strcmp(b->seen[i].name, s->name) == 0 && f->action == s->fencing.action &&
		    f->result == s->fencing.result && apart_ms < 1000)
			return;
	}
	if (b->seen_count == BRIDGE_SEEN_MAX) {
		/* Drop the oldest one. */
		memmove(b->seen, b->seen + 1, (BRIDGE_SEEN_MAX - 1) * sizeof(b->seen[0]));
		b->seen_count--;
		if (b->reported_count > 0)
			b->reported_count--;
	}
	b->seen[b->seen_count++] = *s;
}

/* Fencings arrive in the order of their ends, so the last one of a node counts. */
static void bridge_note_result(struct bridge *b, uint32_t node_id, const struct fencing_seen *f)
{
	if (f->action == FENCE_ON || f->result == FENCING_STARTED)
		return;
	for (uint32_t i = 0; i < b->answer.node_count; i++) {
		if (b->answer.node[i].node_id != node_id)
			continue;
		b->failed[i].node_id = f->result == FENCING_FAILED ? node_id : 0;
		b->failed[i].at_ms = f->at_ms;
	}
}

void bridge_take_fencing(struct bridge *b, uint64_t now_ms, const struct bridge_seen *s)
{
	const struct fencing_seen *f = &s->fencing;
	uint32_t node_id = bridge_id_of(b, s->name);

	bridge_note_result(b, node_id, f);
	if (pending_update(&b->pending, now_ms, node_id, bridge_id_of(b, s->origin), f,
			   bridge_answer_ms(b)))
		return;
	bridge_queue_fencing(b, s);
	/* If our own request fails, it ends in bridge_result(). */
	if (f->action == FENCE_ON || f->result == FENCING_FAILED)
		return;
	for (struct bridge_entry *e = b->entry; e < b->entry + BRIDGE_ENTRIES; e++) {
		if (e->phase == BRIDGE_FREE || e->order.node_id != node_id)
			continue;
		e->pending_elsewhere = f->result == FENCING_STARTED;
		/* Ignore a fencing that ended before the order: qarbd knew about it. */
		if (f->result == FENCING_DONE && e->phase != BRIDGE_DONE &&
		    f->at_ms >= e->since_ms && RULE(the_history_counts))
			bridge_set_phase(e, BRIDGE_DONE, now_ms, "");
	}
}

/* If the fencer will never announce the end of a fencing, report that fencing as failed. */
static void bridge_expire_pending(struct bridge *b, uint64_t now_ms)
{
	uint32_t node_id;

	while ((node_id = pending_expire(&b->pending, now_ms, bridge_answer_ms(b))) != 0) {
		struct bridge_seen s = { .fencing = { .action = FENCE_REBOOT,
						      .result = FENCING_FAILED,
						      .at_ms = now_ms } };

		(void)snprintf(s.name, sizeof(s.name), "%s", bridge_name_of(b, node_id));
		bridge_queue_fencing(b, &s);
	}
}

void bridge_history(struct bridge *b, uint64_t now_ms, uint64_t token, bool ok)
{
	for (struct bridge_entry *e = b->entry; e < b->entry + BRIDGE_ENTRIES; e++) {
		if (e->phase != BRIDGE_CHECKING || e->token != token)
			continue;
		if (!ok) {
			bridge_fail(e, now_ms, "the fencer's history cannot be read");
		} else if (e->pending_elsewhere && RULE(the_history_counts)) {
			e->next_ms = now_ms + BRIDGE_PAUSE_MS;
			bridge_set_phase(e, BRIDGE_WAITING, now_ms,
					 "the node is already being fenced");
		} else {
			bridge_set_phase(e, BRIDGE_CHECKING, now_ms, nullptr);
		}
		return;
	}
	/* If the request for the whole history failed, retry it. */
	if (!ok)
		b->history_ms = now_ms + BRIDGE_PAUSE_MS;
}

/* ---- the next action ---- */

/* Does Pacemaker have a node with corosync's name and id? returns: nullptr if so, or else the
 * problem. in: n, Pacemaker's node of that name. */
static const char *bridge_name_problem(const struct cibnode *n, const char *name, uint32_t node_id)
{
	if (name[0] == 0)
		return "the node has no name in corosync's nodelist";
	if (n == nullptr)
		return "Pacemaker has no node with the name in corosync's nodelist";
	if (n->node_id != node_id)
		return "the node has different ids in Pacemaker and in corosync";
	return nullptr;
}

/* in: n and problem, see bridge_name_problem().
 * returns: the reason why no fencing may be requested now, or nullptr. */
static const char *bridge_obstacle(const struct bridge *b, const struct cibnode *n,
				   const char *problem, uint64_t now_ms)
{
	if (!b->qarbd || now_ms - b->answered_ms > BRIDGE_STALE_MS)
		return "qarbd has not confirmed the order recently";
	if ((!b->answer.voting && RULE(the_evictor_has_the_vote)) || !b->answer.evict)
		return "this node does not hold the vote";
	if (!b->cib.known)
		return "the CIB is not readable";
	if (b->cib.disabled != nullptr)
		return b->cib.disabled;
	if (problem != nullptr)
		return problem;
	if (n != nullptr && n->shutting_down && RULE(a_shutdown_forbids_eviction))
		return "the node is shutting down";
	if (n != nullptr && n->controller_left && RULE(a_shutdown_forbids_eviction))
		return "the node's controller has left the cluster";
	if (!b->fencer)
		return "Pacemaker's fencer is not available";
	return nullptr;
}

/* A node that has recovered must not be fenced. So the request follows a missed question at once.
 */
static bool bridge_awaits_miss(const struct bridge *b, const struct bridge_entry *e,
			       uint64_t now_ms)
{
	uint32_t i = bridge_index_of(b, e->order.node_id);

	if (e->order.why != EVICT_HUNG || !e->probed)
		return false;
	return i == b->answer.node_count || !contact_is_fresh(&b->contact[i], now_ms);
}

static void bridge_request(struct bridge *b, struct bridge_entry *e, uint64_t now_ms,
			   struct bridge_action *a)
{
	(void)snprintf(a->name, sizeof(a->name), "%s", bridge_name_of(b, e->order.node_id));
	if (!e->probed) {
		a->type = BRIDGE_ASK_DEVICES;
		a->timeout_s = BRIDGE_PROBE_MS / 1000;
		bridge_set_phase(e, BRIDGE_PROBING, now_ms, nullptr);
	} else if (e->phase == BRIDGE_WAITING) {
		a->type = BRIDGE_ASK_HISTORY;
		e->pending_elsewhere = false;
		bridge_set_phase(e, BRIDGE_CHECKING, now_ms, nullptr);
	} else {
		a->type = BRIDGE_ASK_FENCE;
		a->fence = e->order.action;
		if (b->answer.follow_action)
			a->fence = b->cib.fences_off ? FENCE_OFF : FENCE_REBOOT;
		a->timeout_s = (b->cib.stonith_timeout_ms + 999) / 1000;
		/* Only a fencing after the order counts: qarbd knew about the earlier ones. */
		a->tolerance_s = (uint32_t)((now_ms - e->since_ms) / 1000) + 1;
		e->probed = false;
		e->asked_count++;
		bridge_set_phase(e, BRIDGE_ASKED, now_ms, nullptr);
	}
	a->token = e->token = ++b->token;
}

/* out: a, unchanged if there is nothing to do for this order. */
static void bridge_step(struct bridge *b, struct bridge_entry *e, uint64_t now_ms,
			struct bridge_action *a)
{
	const char *name = bridge_name_of(b, e->order.node_id);
	const struct cibnode *n = cluster_state_find(&b->cib, name);
	const char *problem = bridge_name_problem(n, name, e->order.node_id);
	const char *obstacle = bridge_obstacle(b, n, problem, now_ms);
	bool due;

	if (e->phase == BRIDGE_ASKED && now_ms - e->phase_ms >= bridge_answer_ms(b))
		bridge_fail(e, now_ms, "the fencer does not answer");
	if (e->phase == BRIDGE_PROBING && now_ms - e->phase_ms >= BRIDGE_PROBE_MS)
		bridge_end_probe(e, now_ms);
	if (e->phase != BRIDGE_WAITING && e->phase != BRIDGE_CHECKING)
		return;
	due = e->phase == BRIDGE_WAITING ? now_ms >= e->next_ms : e->token == 0;
	if (b->cib.known && problem != nullptr && now_ms - e->since_ms >= BRIDGE_NAME_MS) {
		bridge_set_phase(e, BRIDGE_GIVEN_UP, now_ms, problem);
	} else if (now_ms >= e->order.deadline_ms) {
		bridge_set_phase(e, BRIDGE_GIVEN_UP, now_ms,
				 e->text[0] != 0 ? e->text : "no answer in time");
	} else if (due && obstacle != nullptr) {
		e->next_ms = now_ms + BRIDGE_PAUSE_MS / 4;
		bridge_set_phase(e, BRIDGE_WAITING, now_ms, obstacle);
	} else if (due && bridge_awaits_miss(b, e, now_ms)) {
		e->next_ms = now_ms + BRIDGE_PAUSE_MS / 4;
		bridge_set_phase(e, BRIDGE_WAITING, now_ms, nullptr);
	} else if (due) {
		bridge_request(b, e, now_ms, a);
	}
}

struct bridge_action bridge_next(struct bridge *b, uint64_t now_ms)
{
	struct bridge_action a = { .type = BRIDGE_NOTHING };

	bridge_expire_pending(b, now_ms);
	if (b->fencer && b->qarbd && now_ms >= b->history_ms) {
		b->history_ms = UINT64_MAX;
		/* The administrator may have cleaned up the history. */
		memset(b->failed, 0, sizeof(b->failed));
		a.type = BRIDGE_ASK_HISTORY;
		a.token = ++b->token;
		return a;
	}
	for (uint32_t i = 0; i < BRIDGE_ENTRIES && a.type == BRIDGE_NOTHING; i++)
		if (b->entry[i].phase != BRIDGE_FREE)
			bridge_step(b, &b->entry[i], now_ms, &a);
	return a;
}

uint64_t bridge_deadline_ms(const struct bridge *b)
{
	uint64_t least = b->fencer && b->qarbd ? b->history_ms : UINT64_MAX;

	least = min_u64(least, pending_deadline_ms(&b->pending, bridge_answer_ms(b)));
	for (const struct bridge_entry *e = b->entry; e < b->entry + BRIDGE_ENTRIES; e++) {
		if (e->phase == BRIDGE_WAITING)
			least = min_u64(least, min_u64(e->next_ms, e->order.deadline_ms));
		else if (e->phase == BRIDGE_CHECKING)
			least = min_u64(least, e->token == 0 ? 0 : e->order.deadline_ms);
		else if (e->phase == BRIDGE_PROBING)
			least = min_u64(least, e->phase_ms + BRIDGE_PROBE_MS);
		else if (e->phase == BRIDGE_ASKED)
			least = min_u64(least, e->phase_ms + bridge_answer_ms(b));
	}
	return least;
}
