/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The service's side of the fence bridge (fence-bridge/README.md). It puts the bridge's reports
 * into shared memory and answers with the orders in force.
 */
#include "qarbd/service/ipc/server.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "rules/timing.h"
#include "sys/clock.h"
#include "wire/evictwire.h"

struct bridge {
	struct shm *m;
	qb_loop_t *loop;
	qb_ipcs_connection_t *c; /* nullptr: none is connected */
	qb_loop_timer_handle timer;
	bool timed; /* the timer runs */
	/* the content of the previous answer */
	uint64_t orders_count;
	bool voting;
	bool sync_requested;	     /* the event was sent, and no sync has followed yet */
	struct bridge_record record; /* as last published to the decider */
	bool members_changed;	     /* since the previous answer */
	uint32_t seen_count;
	struct bridge_member {
		uint32_t node_id;
		bool absent;
		struct evict_loss loss;
	} seen[NODES_MAX]; /* each node that has been a member */
};

static struct bridge *bridge;

static void ipc_bridge_publish(void)
{
	LATEST_PUT(&bridge->m->bridge, &bridge->record);
	shm_wake(bridge->m, PROC_DECIDER);
}

static void ipc_bridge_disconnected(void)
{
	static const struct pacemaker_report nothing;
	static const struct hang_reports no_hangs;

	bridge->c = nullptr;
	LATEST_PUT(&bridge->m->pacemaker, &nothing);
	ipc_hang_record(bridge->m, &no_hangs);
	memset(&bridge->record.facts, 0, sizeof(bridge->record.facts));
	ipc_bridge_publish();
}

/* The bridge may fence only while the published vote is an unexpired yes. So a decider that hangs
 * also stops the fencing. */
static bool ipc_bridge_voting(void)
{
	struct voter_report voter;
	struct publication p;

	return LATEST_GET(&bridge->m->publication, &p) != 0 && p.answer == ANSWER_YES &&
	       p.until_ms > clock_now_ms() && LATEST_GET(&bridge->m->voter, &voter) != 0 &&
	       voter.quorate;
}

/* returns: nullptr if the node has never been a member. */
static struct bridge_member *ipc_bridge_find_member(uint32_t node_id)
{
	for (uint32_t i = 0; i < bridge->seen_count; i++)
		if (bridge->seen[i].node_id == node_id)
			return &bridge->seen[i];
	return nullptr;
}

/* The bridge may be away or busy when a ring forms, so the times of a loss are taken here. */
static void ipc_bridge_follow_ring(void)
{
	struct voter_report voter;
	bool voted;

	if (LATEST_GET(&bridge->m->voter, &voter) == 0 || voter.members.count == 0)
		return;
	voted = shm_says_yes(bridge->m, &voter.ring);
	for (uint32_t i = 0; i < voter.members.count && bridge->seen_count < NODES_MAX; i++)
		if (ipc_bridge_find_member(voter.members.node_id[i]) == nullptr)
			bridge->seen[bridge->seen_count++].node_id = voter.members.node_id[i];
	for (struct bridge_member *n = bridge->seen; n < bridge->seen + bridge->seen_count; n++) {
		bool absent = !members_contain(&voter.members, n->node_id);

		if (absent && !n->absent)
			n->loss = (struct evict_loss){ .ring_seq = voter.ring.seq,
						       .left_ms = clock_now_ms() };
		if (absent && voted && n->loss.voted_ms == 0)
			n->loss.voted_ms = clock_now_ms();
		bridge->members_changed |= absent != n->absent;
		n->absent = absent;
	}
}

static void ipc_bridge_fill_losses(const struct policy *p, struct evict_answer *a)
{
	ipc_bridge_follow_ring();
	bridge->members_changed = false;
	a->detection_ms = (uint32_t)timing_detection_ms(p);
	for (struct evict_node *n = a->node; n < a->node + a->node_count; n++) {
		const struct bridge_member *seen = ipc_bridge_find_member(n->node_id);

		if (seen != nullptr)
			n->loss = seen->loss;
	}
}

static void ipc_bridge_on_silence(void *)
{
	bridge->timed = false;
	if (bridge->c != nullptr)
		ipc_bridge_disconnected();
}

/* libqb spins through the last millisecond of a timer. So this one expires only if the bridge has
 * fallen silent. */
static void ipc_bridge_restart_timer(void)
{
	if (bridge->timed)
		(void)qb_loop_timer_del(bridge->loop, bridge->timer);
	bridge->timed = qb_loop_timer_add(bridge->loop, QB_LOOP_MED,
					  (uint64_t)EVICTWIRE_LOST_MS * QB_TIME_NS_IN_MSEC, nullptr,
					  ipc_bridge_on_silence, &bridge->timer) == 0;
}

enum rc ipc_bridge_open(struct shm *m, qb_loop_t *loop)
{
	bridge = calloc(1, sizeof(*bridge));
	if (bridge == nullptr)
		return RC_AGAIN;
	bridge->m = m;
	bridge->loop = loop;
	/* A restarted service keeps the fencings that were reported before the restart. */
	(void)LATEST_GET(&m->bridge, &bridge->record);
	ipc_bridge_disconnected();
	return RC_OK;
}

static void ipc_bridge_record_sync(const struct evict_sync *s)
{
	struct bridge_record *r = &bridge->record;

	/* A new bridge learns only from the first answer which node is its own. */
	if (s->facts.count != 0) {
		r->facts = s->facts;
		r->facts.connected = true;
	}
	r->report_count = s->report_count;
	memset(r->report, 0, sizeof(r->report));
	memcpy(r->report, s->report, s->report_count * sizeof(s->report[0]));
	for (uint32_t i = 0; i < s->fencing_count; i++)
		(void)fencings_add(&r->fenced, &s->fencing[i]);
	LATEST_PUT(&bridge->m->pacemaker, &s->pacemaker);
	ipc_hang_record(bridge->m, &s->hangs);
	atomic_store(&bridge->m->fences_off, s->pacemaker.fences_off);
	ipc_bridge_publish();
}

static bool ipc_bridge_is_unfit(const struct arb_status *report, uint32_t node_id)
{
	if (report->policy.fitness_only_ranks || !members_contain(&report->view.members, node_id))
		return false;
	for (uint32_t k = 0; k < report->arbiter_count; k++) {
		const struct peer_status *p = disk_status_peer(&report->disk[k], node_id);

		if (p != nullptr && p->live && !p->fit)
			return true;
	}
	return false;
}

bool ipc_bridge_is_fresh(const struct arb_status *report)
{
	return report->now_ms + 2 * (uint64_t)EVICTWIRE_SYNC_MS > clock_now_ms();
}

/* Mark the nodes that are down or suspect in the decider's last report. */
static void ipc_bridge_mark_nodes(struct evict_answer *a)
{
	struct arb_status report;
	bool known = LATEST_GET(&bridge->m->report, &report) != 0;
	bool fresh = known && ipc_bridge_is_fresh(&report);

	for (uint32_t i = 0; i < a->node_count; i++) {
		struct evict_node *n = &a->node[i];

		n->gone = fresh && arb_status_gone(&report, n->node_id);
		n->silent = known && members_contain(&report.suspects.silent, n->node_id);
		n->candidate = known && members_contain(&report.suspects.candidates, n->node_id);
		n->unfit = known && ipc_bridge_is_unfit(&report, n->node_id);
	}
}

static void ipc_bridge_fill(struct evict_answer *a)
{
	struct config c;

	if (LATEST_GET(&bridge->m->config, &c) == 0) {
		a->rc = RC_AGAIN;
		(void)snprintf(a->text, sizeof(a->text), "no configuration is in force yet");
		return;
	}
	a->evict = c.policy.evict;
	a->follow_action = !c.evict_action_is_set;
	a->own_node_id = c.own_node_id;
	a->node_count = c.nodes.count;
	for (uint32_t i = 0; i < c.nodes.count; i++) {
		a->node[i].node_id = c.nodes.node_id[i];
		memcpy(a->node[i].name, c.node_name[i], NAME_SIZE);
	}
	/* A qnetd does not show whether a node is down. */
	if (policy_has_slots(&c.policy))
		ipc_bridge_mark_nodes(a);
	ipc_hang_fill(bridge->m, &c, a);
	ipc_bridge_fill_losses(&c.policy, a);
	/* The next answer needs a new report. */
	if (policy_has_slots(&c.policy) || c.policy.evict) {
		atomic_fetch_add(&bridge->m->report_wanted, 1);
		shm_wake(bridge->m, PROC_DECIDER);
	}
	a->voting = bridge->voting = ipc_bridge_voting();
	bridge->orders_count = LATEST_GET(&bridge->m->orders, &a->orders);
}

void ipc_bridge_sync(qb_ipcs_connection_t *connection, const uint8_t *data, size_t size,
		     bool may_order)
{
	struct evict_sync sync;
	struct evict_answer answer = { .rc = evictwire_decode_sync(data, size, &sync) };
	uint8_t body[EVICTWIRE_SIZE];

	if (answer.rc != RC_OK) {
		(void)snprintf(answer.text, sizeof(answer.text), "%s", rc_text(answer.rc));
	} else if (!may_order) {
		answer.rc = RC_REFUSED;
		(void)snprintf(answer.text, sizeof(answer.text),
			       "only root and hacluster may connect a fence bridge");
	} else if (bridge->c != nullptr && bridge->c != connection) {
		answer.rc = RC_BUSY;
		(void)snprintf(answer.text, sizeof(answer.text),
			       "another fence bridge is connected");
	} else {
		bridge->c = connection;
		bridge->sync_requested = false;
		ipc_bridge_restart_timer();
		ipc_bridge_record_sync(&sync);
		ipc_bridge_fill(&answer);
		answer.has_losses = sync.wants_losses;
	}
	ipc_server_reply(connection, EVICTWIRE_SYNC_ID, body,
			 evictwire_encode_answer(&answer, body, sizeof(body)));
}

void ipc_bridge_closed(const qb_ipcs_connection_t *connection)
{
	if (bridge->c != nullptr && bridge->c == connection)
		ipc_bridge_disconnected();
}

void ipc_bridge_wake(void)
{
	struct qb_ipc_response_header event = { .id = EVICTWIRE_CHANGED_ID, .size = sizeof(event) };

	if (bridge == nullptr)
		return;
	ipc_bridge_follow_ring();
	if (bridge->c == nullptr || bridge->sync_requested)
		return;
	if (LATEST_COUNT(&bridge->m->orders) == bridge->orders_count &&
	    bridge->voting == ipc_bridge_voting() && !bridge->members_changed)
		return;
	bridge->sync_requested = qb_ipcs_event_send(bridge->c, &event, sizeof(event)) >= 0;
}
