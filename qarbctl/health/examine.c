/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Judges a cluster: surveys who reaches which arbiter, and runs the detectors. */
#include "qarbctl/health/health.h"

#include "qarbctl/health/files.h"
#include "qarbctl/health/inquiry.h"
#include "rules/timing.h"
#include "sys/clock.h"

/*
 * These read only qarbd's status. Their order is not that of the output, which problem_sort()
 * makes. But a detector keeps silent about what an earlier one has explained, so causes come before
 * their effects: first nodes and arbiters, then what a change has left, then Pacemaker, and last
 * the waits and warnings that any of these can cause.
 */
static void (*const detectors[])(struct health *) = {
	detect_strangers,  detect_nodes,    detect_arbiters,	    detect_unfinished_change,
	detect_nodes_off,  detect_fencing,  detect_pacemaker,	    detect_hangs,
	detect_vote_waits, detect_settings, detect_status_warnings, detect_slow_line,
	detect_rest,	   detect_network,
};
/*
 * These ask other programs, and find h->verdict as the first table has left it. Facts come before
 * predictions, because a prediction may run out of time, and a fact can make it needless.
 */
static void (*const slow_detectors[])(struct health *) = {
	/* The other nodes work on this question while the detectors run. */
	inquiry_ask,
	/* What crm_mon shows, whatever the verdict is. The second needs the list of the first. */
	detect_stopped_services,
	detect_failed_actions,
	/* The other facts, of this node and of Pacemaker. Some are left out in an emergency. */
	detect_this_node,
	detect_taker,
	detect_paths,
	detect_votequorum,
	detect_cib,
	detect_unmanaged,
	/* The prediction. It skips each node whose loss is known to be fatal. */
	detect_failover,
	/* Another node's report counts only if this node lacks that problem, so it comes last. */
	detect_links,
	detect_pauses,
	detect_other_nodes,
};

static struct health health, *const h = &health;
static bool keeps_answers;

void health_keep_answers(void)
{
	keeps_answers = true;
}

/* No answer expires during an examination, or a slow node would do its work several times. */
static void begin(const struct ipc_response *r)
{
	uint64_t asked_ms = keeps_answers ? h->asked_ms : clock_now_ms();

	keeps_answers = false;
	health_file_forget();
	*h = (struct health){ .r = r, .s = &r->status, .asked_ms = asked_ms };
}

static void survey_arbiter(struct health_node *n, uint32_t k)
{
	const struct disk_status *d = &h->s->arb.disk[k];
	const struct peer_status *p = disk_status_peer(d, n->node_id);
	bool usable = status_usable(h->s, k);
	enum reach reach = REACH_UNKNOWN;

	n->lost_ms[k] = UINT64_MAX;
	if (n->node_id == h->s->arb.node_id) {
		if (status_failure(h->s, k) != FAILURE_NONE)
			reach = REACH_CUT_OFF;
		else if (d->phase != DISK_ADOPTING)
			reach = usable || d->idle ? REACH_OK : REACH_CUT_OFF;
		n->lost_ms[k] = d->shared ? d->beat_age_ms : UINT64_MAX;
	} else if (p != nullptr) {
		reach = p->reach;
		n->lost_ms[k] = p->changed_ms != 0 ? h->s->arb.now_ms - p->changed_ms : UINT64_MAX;
	}
	if (p != nullptr && (usable || k == 0))
		n->peer = p;
	n->reached |= (uint32_t)(reach == REACH_OK) << k;
	n->lost |= (uint32_t)(reach > REACH_OK) << k;
	n->elsewhere |= (uint32_t)(p != nullptr && p->unshared) << k;
	n->cut_off |= reach == REACH_CUT_OFF;
}

/* May a node that has lost the arbiters still have the vote? It is no voter for all that: a shared
 * long lease ends with its ring, so the node could not take over from another one. */
static bool may_have_long_lease(const struct health_node *n)
{
	const struct peer_status *p = n->peer;
	uint32_t lease_ms = timing_long_lease_ms(&h->s->arb.policy);

	/* The lease that carries this node through an outage may carry that one, too. */
	if (!status_current(h->s))
		return status_has_vote(h->s);
	return members_contain(&h->s->arb.view.members, n->node_id) && p->cast == CAST_GRANT &&
	       p->state == SLOT_RUNNING && p->takeover_ms > lease_ms && p->silent_ms < lease_ms;
}

static void survey_node(struct health_node *n, uint32_t i)
{
	static const struct peer_status without_slot = { .fit = true, .silent_ms = UINT64_MAX };
	const struct arb_status *a = &h->s->arb;
	uint32_t all = (1U << a->arbiter_count) - 1;

	*n = (struct health_node){ .node_id = h->s->node[i].node_id, .peer = &without_slot };
	(void)snprintf(n->name, NAME_SIZE, "%s", status_node_called(h->s, n->node_id));
	for (uint32_t k = 0; k < a->arbiter_count; k++)
		survey_arbiter(n, k);
	if ((h->s->strange_nodes & slot_bit(i)) != 0) {
		n->elsewhere = all;
		n->reached = n->lost = 0;
	}
	if (n->node_id == a->node_id) {
		h->self = slot_bit(i);
		h->this_node = n;
		n->vote = status_has_vote(h->s) && a->registered ? ANSWER_YES : ANSWER_NO;
	} else if (!arbiters_are_majority(all & ~n->elsewhere, a->arbiter_count)) {
		n->vote = ANSWER_SILENT;
	} else if (!arbiters_are_majority(all & ~n->lost, a->arbiter_count)) {
		n->vote = may_have_long_lease(n) ? ANSWER_SILENT : ANSWER_NO;
	} else if (status_current(h->s)) {
		n->vote = n->peer->available && n->peer->cast == CAST_GRANT ? ANSWER_YES
									    : ANSWER_NO;
	}
	if (!members_contain(&a->view.members, n->node_id)) {
		h->missing |= slot_bit(i);
		return;
	}
	h->members |= slot_bit(i);
	h->reached |= n->reached;
	h->lost |= n->cut_off ? n->lost : 0;
	if (n->peer->unable == UNABLE_NO || n->peer->unable == UNABLE_BANNED)
		h->able |= slot_bit(i);
	if (arbiters_are_majority(n->reached, a->arbiter_count) &&
	    (n->vote != ANSWER_NO || (n->peer->available && health_may_yield(h, n))))
		h->voters |= slot_bit(i);
}

static bool explains_lost_quorum(void)
{
	for (uint32_t i = 0; i < h->problem_count; i++)
		if (h->problems[i]->id < PROBLEM_NO_QUORUM)
			return true;
	return false;
}

static const struct health *judge(const struct ipc_response *r, bool may_accept)
{
	begin(r);
	h->may_accept = may_accept && h->s->arb.quorate;
	for (uint32_t k = 0; k < h->s->arb.arbiter_count; k++)
		if (h->s->disk[k].storage != STORAGE_WORKS && !h->s->arb.disk[k].idle)
			h->without_storage |= 1U << k;
	for (uint32_t i = 0; i < h->s->node_count; i++)
		survey_node(&h->node[i], i);
	health_mark_outdated(h);
	health_mark_change(h);
	verdict_count_survivals(h);
	for (size_t i = 0; i < ARRAY_SIZE(detectors); i++)
		detectors[i](h);
	if (!h->s->arb.quorate && !explains_lost_quorum())
		PROBLEM_RAISE(h, NO_QUORUM, 0);
	return verdict_conclude(h);
}

const struct health *health_judge(const struct ipc_response *r)
{
	return judge(r, false);
}

const struct health *health_examine(const struct ipc_response *r)
{
	(void)judge(r, true);
	for (size_t i = 0; i < ARRAY_SIZE(slow_detectors); i++)
		slow_detectors[i](h);
	return verdict_conclude(h);
}

const struct health *health_examine_node(const struct ipc_response *r)
{
	(void)judge(r, true);
	detect_this_node(h);
	detect_votequorum(h);
	detect_links(h);
	detect_pauses(h);
	return verdict_conclude(h);
}

const struct health *health_glance(const struct ipc_response *r)
{
	(void)judge(r, true);
	PROBLEM_RAISE(h, UNEXAMINED, 0);
	return verdict_conclude(h);
}

static const struct health *judge_without_status(const struct ctl_reply *reply, bool examine)
{
	static struct ipc_response nothing;

	begin(&nothing);
	detect_no_status(h, reply);
	if (examine)
		detect_stopped_services(h);
	return verdict_conclude_without_status(h);
}

const struct health *health_without_status(const struct ctl_reply *reply)
{
	return judge_without_status(reply, false);
}

const struct health *health_examine_without_status(const struct ctl_reply *reply)
{
	return judge_without_status(reply, true);
}
