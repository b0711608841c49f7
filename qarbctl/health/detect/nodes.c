/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the nodes that are missing, do not run qarbd, have no vote, or cannot run resources. */
#include <string.h>

#include "qarbctl/health/health.h"
#include "qarbctl/node/boot_wait.h"
#include "rules/timing.h"

/* For the links of a corosync that starts. Totem can then need a whole change of the ring. */
enum { LINKS_UP_MS = 5000 };

/* The last column of the table of nodes. */
static const char *const notes[PROBLEM_COUNT + 1] = {
	[PROBLEM_HANDS_OVER] = "is shutting down",
	[PROBLEM_QARBD_STOPPED] = "does not run qarbd",
	[PROBLEM_NODE_SILENT] = "is silent",
	[PROBLEM_SPLIT] = "runs, but is split from this node",
	[PROBLEM_NODE_JOINING] = "has not joined this node yet",
	[PROBLEM_PEER_WITHOUT_COROSYNC] = "does not run corosync",
	[PROBLEM_NODE_LEFT] = "has left the cluster",
	[PROBLEM_NODE_DOWN] = "is down or cut off",
	[PROBLEM_NODE_FENCED] = "was fenced, and is not back",
	[PROBLEM_NODE_ABSENT] = "is not a member",
	[PROBLEM_QDEVICE_WITHOUT_VOTE] = "has no vote",
	[PROBLEM_NO_VOTE] = "has no vote",
	[PROBLEM_PACEMAKER_STOPPED] = "cannot run resources",
	[PROBLEM_NODE_STANDBY] = "cannot run resources",
	[PROBLEM_NODE_MAINTENANCE] = "cannot run resources",
	[PROBLEM_NODE_UNHEALTHY] = "cannot run resources",
	[PROBLEM_WOULD_WAIT] = "would not take over",
	[PROBLEM_NONE] = "",
};

/* A corosync that starts has a ring of its own at first. That is no split, unless it lasts. */
static enum problem_id problem_of_apart(const struct health *h, const struct peer_status *p)
{
	uint64_t until_ms = p->unmet_since_ms + LINKS_UP_MS +
			    timing_detection_ms(&h->s->arb.policy);

	return p->unmet_since_ms != 0 && h->s->arb.now_ms < until_ms ? PROBLEM_NODE_JOINING
								     : PROBLEM_SPLIT;
}

static enum problem_id problem_of_missing(const struct health *h, const struct health_node *n)
{
	const struct peer_status *p = n->peer;
	const struct policy *policy = &h->s->arb.policy;

	/* A qarbd that has not met its peer logs in with ffsplit, but corosync-qdevice with lms. */
	if (!policy_has_slots(policy) && policy->algorithm == ALGORITHM_LMS &&
	    status_failure(h->s, 0) == FAILURE_SETTINGS_DIFFER)
		return problem_of_apart(h, p);
	if (!status_current(h->s) || !p->classified)
		return PROBLEM_NODE_ABSENT;
	if (p->live)
		return problem_of_apart(h, p);
	/* A change stops qarbd on nodes that go on running. */
	if (p->state == SLOT_LEAVING)
		return h->change_unfinished ? PROBLEM_NODE_ABSENT : PROBLEM_NODE_LEFT;
	/* A qnetd shows the other node only by giving it the vote. */
	if (!policy_has_slots(policy) && h->s->arb.reason == REASON_NOT_GRANTED)
		return problem_of_apart(h, p);
	if (!policy_has_slots(policy))
		return p->fenced ? PROBLEM_NODE_FENCED : PROBLEM_NODE_ABSENT;
	if (p->at_work && ring_none(&p->ring))
		return PROBLEM_PEER_WITHOUT_COROSYNC;
	return PROBLEM_NODE_DOWN;
}

/* returns: nullptr if nothing more is known. */
static const char *detail_of_split(const struct health *h, const struct health_node *n)
{
	const struct arb_status *a = &h->s->arb;

	if (!policy_has_slots(&a->policy) && a->reason == REASON_NOT_GRANTED)
		return "the qnetd gives it the vote, but would do so until its lease ends if it "
		       "has just died";
	/* Until the split is decided, the other side shows the vote of the old membership. */
	if (n->vote == ANSWER_YES && a->reason != REASON_UNDECIDED)
		return "that side has the vote, and may fence this node";
	return nullptr;
}

static enum problem_id problem_of_unable(enum unable unable)
{
	switch (unable) {
	case UNABLE_STANDBY:
		return PROBLEM_NODE_STANDBY;
	case UNABLE_MAINTENANCE:
		return PROBLEM_NODE_MAINTENANCE;
	case UNABLE_UNHEALTHY:
		return PROBLEM_NODE_UNHEALTHY;
	case UNABLE_SHUTDOWN:
	case UNABLE_STOPPED:
	case UNABLE_HALTED:
		/* The bridge reports this only where Pacemaker has been configured. */
		return PROBLEM_PACEMAKER_STOPPED;
	case UNABLE_BANNED: /* that may be intended; detect_failover() finds what it costs */
	case UNABLE_NO:
	case UNABLE_COUNT:
		break;
	}
	return PROBLEM_NONE;
}

/* A wait of Pacemaker is then a problem of its own. */
static bool has_quorum_without_some(const struct health *h)
{
	return h->s->arb.quorate && h->missing != 0;
}

static const char *detail_of_unable(const struct health *h, const struct health_node *n,
				    enum unable unable)
{
	bool names_wait = n == h->this_node && !has_quorum_without_some(h);
	const char *wait = names_wait ? boot_wait_reason() : nullptr;

	return wait != nullptr ? wait : status_unable(unable);
}

void health_raise_unable(struct health *h, uint32_t i, enum unable unable)
{
	const struct problem_facts facts = { .node = &h->node[i],
					     .detail = detail_of_unable(h, &h->node[i], unable) };
	enum problem_id id = problem_of_unable(unable);

	h->node[i].note = notes[id];
	problem_raise(h, id, &facts);
	verdict_count_without(h, slot_bit(i));
}

/* Over a quick line, the hand-over of another node is over before it can be shown. */
static bool hands_over(const struct health *h, const struct health_node *n)
{
	const struct arb_status *a = &h->s->arb;

	if (n == h->this_node)
		return a->leave_until_ms > a->now_ms;
	return a->slow_round_ms != 0 && n->peer->state == SLOT_LEAVING && status_current(h->s) &&
	       n->peer->silent_ms < a->policy.dead_ms;
}

/* Of a larger cluster, the other nodes remain. */
static bool would_not_take_over(const struct health *h, const struct peer_status *p)
{
	return p->would_wait && h->s->node_count == 2 && h->missing == 0;
}

static bool shows_old_slot(const struct health *h, const struct health_node *n)
{
	return n != h->this_node && policy_has_slots(&h->s->arb.policy) && !status_current(h->s);
}

static enum problem_id problem_of_member(const struct health *h, const struct health_node *n)
{
	const struct peer_status *p = n->peer;

	if (h->s->arb.peer_client == CLIENT_STOCK && n != h->this_node)
		return n->vote == ANSWER_NO ? PROBLEM_QDEVICE_WITHOUT_VOTE : PROBLEM_NONE;
	if (hands_over(h, n))
		return PROBLEM_HANDS_OVER;
	if (health_writes_nowhere(h, n))
		return p->state == SLOT_RUNNING ? PROBLEM_NODE_SILENT : PROBLEM_QARBD_STOPPED;
	if (n->vote == ANSWER_NO && !health_may_yield(h, n) && n->lost == 0)
		return PROBLEM_NO_VOTE;
	if (shows_old_slot(h, n))
		return PROBLEM_NONE;
	if (problem_of_unable(p->unable) == PROBLEM_NONE && would_not_take_over(h, p))
		return PROBLEM_WOULD_WAIT;
	return problem_of_unable(p->unable);
}

/* Only this node's watchdog suggests that fence_qarb is in use, and it would refuse. */
static bool cannot_be_fenced(const struct health *h, const struct peer_status *p)
{
	return h->s->arb.evict.watchdog_ms != 0 && !p->watchdog_armed && p->unable != UNABLE_HALTED;
}

/* Pacemaker has fenced such a node, or has seen it leave. */
static bool is_offline_in_pacemaker(const struct health *h, const struct health_node *n)
{
	uint64_t expected = h->s->pacemaker.expected;

	if (!health_sees_pacemaker(h) || !h->s->arb.evict.fencing_enabled)
		return false;
	return (expected & h->self) != 0 && (expected & slot_bit((uint8_t)(n - h->node))) == 0;
}

static void raise_for_node(struct health *h, const struct health_node *n, enum problem_id id)
{
	struct problem_facts f = { .node = n, .what = n->note, .value = health_cluster_unit(h) };
	bool off = id == PROBLEM_NODE_LEFT || id == PROBLEM_NODE_DOWN;

	/* Without the arbiters, the silence of a node may be only theirs. */
	if (id != PROBLEM_NODE_ABSENT && n->reached == 0 && n->lost_ms[0] != UINT64_MAX)
		f.age_ms = n->peer->silent_ms;
	if (id == PROBLEM_NODE_ABSENT)
		f.value = is_offline_in_pacemaker(h, n) ? ", and Pacemaker counts it as offline"
							: ", but may be running";
	else if (id == PROBLEM_SPLIT)
		f.detail = detail_of_split(h, n);
	else if (id == PROBLEM_NO_VOTE && n == h->this_node)
		f.detail = status_vote_reason(h->s);
	else if (id == problem_of_unable(n->peer->unable))
		f.detail = detail_of_unable(h, n, n->peer->unable);
	if (off && cannot_be_fenced(h, n->peer))
		id = PROBLEM_NODE_UNFENCEABLE;
	else if (off && n->peer->unable == UNABLE_HALTED)
		id = PROBLEM_NODE_DOWN;
	problem_raise(h, id, &f);
	if (id == PROBLEM_WOULD_WAIT)
		verdict_count_without(h, slot_bit((uint8_t)(n - h->node)));
}

/* These problems come from a slot, which cannot show a fencing. */
static bool is_outdated_by_fencing(enum problem_id id)
{
	return id == PROBLEM_NODE_LEFT || id == PROBLEM_PEER_WITHOUT_COROSYNC ||
	       id == PROBLEM_NODE_DOWN;
}

void health_note_fenced(struct health *h, struct health_node *n, uint64_t ago_ms)
{
	const struct problem_facts facts = { .node = n, .what = notes[PROBLEM_NODE_FENCED] };

	if (n->peer->silent_ms == UINT64_MAX || n->peer->silent_ms < ago_ms)
		return;
	for (struct problem **p = h->problems; p < h->problems + h->problem_count; p++) {
		if ((*p)->node != n || !is_outdated_by_fencing((*p)->id))
			continue;
		n->note = facts.what;
		problem_replace(h, *p, PROBLEM_NODE_FENCED, &facts);
	}
}

/* Then the missing nodes are the problem, and not the missing vote. */
static bool has_lost_to_missing(const struct health *h)
{
	enum vote_reason reason = h->s->arb.reason;

	return h->missing != 0 && (reason == REASON_COLD_START || reason == REASON_NOT_GRANTED);
}

static bool uses_other_arbiters(const struct health *h, const struct health_node *n)
{
	return arbiters_are_majority(n->elsewhere, h->s->arb.arbiter_count);
}

/* The check that the key `gateway` adds has that name. */
static bool gateway_fails(const struct health *h)
{
	return strstr(text_make(", %s,", h->s->failing), ", gateway,") != nullptr;
}

/* The fenced loser of a split boots into a cold start, although the cluster was not down. That
 * matters only if the winner has lost the vote since. */
static void raise_cold_start(struct health *h)
{
	bool split = health_has(h, PROBLEM_SPLIT) || health_has(h, PROBLEM_NODE_JOINING);

	FOR_EACH_SLOT (i, h->missing) {
		if (split && h->node[i].vote != ANSWER_NO)
			return;
	}
	PROBLEM_RAISE(
		h, COLD_START, .nodes = h->missing,
		.what = text_make("this node may have older data, and cold_start waits for %s",
				  health_names(h, h->missing, false, "and")));
}

/* A start of Pacemaker does nothing on a node that waits for the other members, so their advice
 * comes first. If this node does not wait, the others may wait for it. */
static uint32_t first_node(const struct health *h)
{
	uint32_t self;

	if (!h->s->arb.quorate || h->missing != 0 || h->this_node == nullptr)
		return 0;
	self = (uint32_t)(h->this_node - h->node);
	if (boot_wait_reason() != nullptr)
		return self + 1;
	return h->this_node->peer->unable == UNABLE_STOPPED ? self : 0;
}

void detect_nodes(struct health *h)
{
	const struct arb_status *a = &h->s->arb;
	uint32_t first = first_node(h);

	if (h->r->text[0] != 0)
		PROBLEM_RAISE(h, DECIDER_HANGS, .what = h->r->text);
	if (a->evict.poisoned)
		PROBLEM_RAISE(h, POISONED, .node = h->this_node);
	if ((h->missing != 0 || h->lost != 0) && gateway_fails(h))
		PROBLEM_RAISE(h, GATEWAY_LOST, .node = h->this_node);
	for (uint32_t k = 0; k < h->s->node_count; k++) {
		uint32_t i = (first + k) % h->s->node_count;
		struct health_node *n = &h->node[i];
		bool member = (h->members & slot_bit(i)) != 0;
		enum problem_id id = member ? problem_of_member(h, n) : problem_of_missing(h, n);

		n->note = notes[id];
		/* Its slots here say nothing about such a node, and it has its own problem. */
		if (uses_other_arbiters(h, n)) {
			n->note = n->outdated ? "has the old corosync.conf"
					      : "uses another arbiter";
			id = member ? PROBLEM_NONE : PROBLEM_NODE_ABSENT;
		}
		if (id == PROBLEM_NO_VOTE && (has_lost_to_missing(h) || h->s->withholds_vote))
			continue;
		/* Without corosync this node knows nothing about the membership. */
		if (id != PROBLEM_NONE && status_has_corosync(h->s))
			raise_for_node(h, n, id);
	}
	if (a->reason == REASON_COLD_START)
		raise_cold_start(h);
	else if (has_quorum_without_some(h) && boot_wait_reason() != nullptr)
		PROBLEM_RAISE(h, COLD_START, .nodes = h->missing, .what = boot_wait_reason());
}
