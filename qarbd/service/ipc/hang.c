/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qarbd's part in the eviction of a member that hangs. The fence bridge decides it. */
#include "qarbd/service/ipc/server.h"

#include <string.h>

#include "rules/timing.h"
#include "sys/clock.h"

/* A long lease keeps the vote while the arbiter is away, but a new ring would not get it. The vote
 * of `qarbctl alone` ends when a member leaves. */
static uint32_t ipc_hang_spare_votes(const struct shm *m, const struct voter_report *voter,
				     uint32_t member_votes)
{
	struct arb_status report;
	uint32_t votes = member_votes;

	if (LATEST_GET(&m->report, &report) == 0 || !ipc_bridge_is_fresh(&report))
		return 0;
	if (report.alone || voter->quorum_votes == 0)
		return 0;
	if (arb_status_current(&report))
		votes += voter->device_votes;
	return votes - min_u32(voter->quorum_votes, votes);
}

static bool ipc_hang_is_registered(const struct voter_report *voter, uint32_t node_id)
{
	for (uint32_t i = 0; i < voter->members.count; i++)
		if (voter->members.node_id[i] == node_id)
			return voter->peer_registered[i];
	return false;
}

void ipc_hang_fill(const struct shm *m, const struct config *c, struct evict_answer *a)
{
	struct voter_report voter;
	uint32_t votes = 0;

	a->in_maintenance = c->policy.evict_in_maintenance;
	a->action = c->policy.evict_action;
	a->hang_ms = timing_hang_ms(&c->policy);
	if (LATEST_GET(&m->voter, &voter) == 0)
		return;
	for (uint32_t i = 0; i < a->node_count; i++) {
		a->node[i].member = members_contain(&voter.members, a->node[i].node_id);
		a->node[i].registered = ipc_hang_is_registered(&voter, a->node[i].node_id);
		a->node[i].votes = c->nodes.votes[i];
		if (a->node[i].member)
			votes += a->node[i].votes;
	}
	a->spare_votes = ipc_hang_spare_votes(m, &voter, votes);
}

/* Did the last report have this order, while its node still hung or its fencing was under way? The
 * bridge goes on reporting a finished order, and leaves it out during a later hang. So its return
 * to the report must not count as a new fencing. */
static bool ipc_hang_was_open(const struct hang_reports *before, const struct evict_report *order)
{
	for (const struct hang_report *h = before->item; h < before->item + before->count; h++) {
		if (h->node_id != order->node_id || h->order.incarnation != order->incarnation)
			continue;
		if (h->order.progress == EVICT_DONE)
			return false;
		return h->lasts || h->order.progress == EVICT_REQUESTED;
	}
	return false;
}

/* Pacemaker recovers the services of a node whose fencing is reported as done. If that node is
 * still a member, the device has hit the wrong plug. Even a Pacemaker that has recovered then ends
 * without stopping its services. But qarbd may still obey a poison. */
static void ipc_hang_poison(struct shm *m, uint32_t node_id)
{
	struct voter_report voter;

	if (LATEST_GET(&m->voter, &voter) == 0 || !members_contain(&voter.members, node_id))
		return;
	atomic_store(&m->poison_id, node_id);
	shm_wake(m, PROC_CLUSTER);
}

void ipc_hang_record(struct shm *m, const struct hang_reports *hangs)
{
	struct hang_reports before = {};

	(void)LATEST_GET(&m->hangs, &before);
	LATEST_PUT(&m->hangs, hangs);
	for (const struct hang_report *h = hangs->item; h < hangs->item + hangs->count; h++) {
		/* A node that rests would notice the loss of its arbiter late. */
		if (h->lasts)
			atomic_store(&m->wake_wanted, true);
		if (h->order.progress == EVICT_DONE && ipc_hang_was_open(&before, &h->order))
			ipc_hang_poison(m, h->node_id);
	}
}

/* The core's line about a node that is only silent gives way. returns: nullptr if the list is
 * full. */
static struct evict_item *ipc_hang_place(struct evict_status *e, const struct hang_report *h)
{
	for (struct evict_item *t = e->item; t < e->item + e->count && h->lasts; t++)
		if (t->node_id == h->node_id && !t->ordered)
			return t;
	return e->count < EVICT_ORDERS_MAX ? &e->item[e->count++] : nullptr;
}

void ipc_hang_status(const struct shm *m, struct evict_status *e)
{
	struct hang_reports hangs = {};

	(void)LATEST_GET(&m->hangs, &hangs);
	for (const struct hang_report *h = hangs.item; h < hangs.item + hangs.count; h++) {
		struct evict_item *t = ipc_hang_place(e, h);

		if (t == nullptr)
			return;
		*t = (struct evict_item){ .node_id = h->node_id,
					  .why = EVICT_HUNG,
					  .ordered = h->order.id != 0,
					  .progress = h->order.progress,
					  .gate = h->gate,
					  .attempts = h->order.attempts,
					  .since_ms = clock_now_ms() - h->since_ms,
					  .until_ms = h->gate == EVICT_GATE_NOT_DUE ? h->due_ms : 0,
					  .hangs = h->lasts };
		memcpy(t->text, h->order.text, sizeof(t->text));
	}
}
