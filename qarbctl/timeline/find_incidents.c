/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Cuts the events into incidents, in one pass from the oldest to the newest.
 *
 * An incident is one absence of a node. It opens with the first sign of the node's loss, or with
 * the first request to fence it. It closes when the node has joined again, and no fencing of it is
 * under way. Whatever happens to the node in between belongs to it, and cannot replace its cause.
 */
#include <stdlib.h>

#include "qarbctl/timeline/timeline.h"

enum cut_state { CUT_UNKNOWN = 0, CUT_UP, CUT_DOWN };

/* What the events so far say about one node. */
struct cut_node {
	uint32_t id;
	enum cut_state state;		/* of its Corosync */
	struct timeline_incident *last; /* its last incident, or nullptr */
	bool absent;			/* it was lost or fenced, and has not joined since */
	bool restarted;			/* its Corosync has started since it was last lost */
	bool wanted;			/* a fencing that fails will be tried again */
	bool decided; /* the current run of the scheduler has decided on its fencing */
	const struct timeline_entry *decision;
	const struct timeline_entry *pending; /* a request that has no result yet */
	const struct timeline_entry *well;
	const struct timeline_entry *last_line;
	const struct timeline_entry *ring; /* its own last one */
	const struct timeline_entry *left; /* the one that it had when its absence began */
};

struct cut {
	struct timeline *t;
	struct cut_node node[NODES_MAX + 1]; /* the last one stands for all strangers */
};

static struct cut_node *cut_node(struct cut *c, uint32_t node_id)
{
	return &c->node[node_names_index(c->t, node_id)];
}

static struct timeline_incident *cut_open(struct cut *c, struct cut_node *n,
					  const struct timeline_entry *first)
{
	if (n->last != nullptr)
		n->last->end_ms = min_u64(n->last->end_ms, first->at_ms);
	n->last = &c->t->incident[c->t->incident_count++];
	*n->last = (struct timeline_incident){ .node_id = n->id,
					       .begin_ms = first->at_ms,
					       .end_ms = UINT64_MAX,
					       .first = first,
					       .well = n->well };
	n->absent = n->wanted = false;
	n->pending = nullptr;
	return n->last;
}

/* in: earlier, or nullptr. */
static bool cut_follows(const struct timeline_entry *e, const struct timeline_entry *earlier,
			uint64_t within_ms)
{
	return earlier != nullptr && e->at_ms <= earlier->at_ms + within_ms;
}

/* Is the node's last incident still open at this event? */
static bool cut_is_open(const struct cut_node *n, const struct timeline_entry *e)
{
	const struct timeline_incident *i = n->last;

	if (i == nullptr)
		return false;
	if (n->absent || n->wanted || cut_follows(e, n->pending, TIMELINE_LONGEST_MS))
		return true;
	/* A node that was back before its fencing succeeded is about to leave again. */
	return incident_is_fenced(i) && i->back != nullptr && i->result > i->back &&
	       cut_follows(e, i->result, TIMELINE_REACTION_MS);
}

/* ---- a node leaves, and comes back ---- */

/* returns: the incident to which this sign of the node's absence belongs. */
static struct timeline_incident *cut_leave(struct cut *c, struct cut_node *n,
					   const struct timeline_entry *e)
{
	struct timeline_incident *i = cut_is_open(n, e) ? n->last : cut_open(c, n, e);

	if (!n->absent)
		n->left = incident_same_ring(n->ring, e) ? nullptr : n->ring;
	n->absent = true;
	n->restarted = false;
	i->back = nullptr;
	i->end_ms = UINT64_MAX;
	/* Its own requests may never get a result. */
	for (struct cut_node *other = c->node; other < c->node + c->t->node_count; other++)
		if (other->pending != nullptr && other->pending->node_id == n->id)
			other->pending = nullptr;
	return i;
}

static void cut_return(struct cut_node *n, const struct timeline_entry *e)
{
	if (!n->absent)
		return;
	n->last->back = n->well = e;
	n->last->end_ms = e->at_ms;
	n->absent = n->wanted = false;
	n->decision = nullptr;
}

/* Each member logs a ring. The view of a node that stays is preferred to that of the lost one. */
static void cut_loss(struct cut *c, struct cut_node *n, const struct timeline_entry *ring)
{
	struct timeline_incident *i = n->last;

	if (i == nullptr ||
	    (!incident_same_ring(i->loss, ring) && !incident_same_ring(i->back, ring)))
		i = cut_leave(c, n, ring);
	if (i->loss == nullptr || (i->loss->side != SIDE_STAYS && ring->side == SIDE_STAYS))
		i->loss = ring;
}

/* A split that is unclear is one incident, although all nodes log it. */
static bool cut_is_split(const struct cut *c, const struct timeline_entry *ring)
{
	for (const struct cut_node *n = c->node; n < c->node + c->t->node_count; n++) {
		const struct timeline_incident *i = n->last;

		if (i != nullptr && i->loss != nullptr && i->loss->side == SIDE_UNCLEAR &&
		    (n->absent || incident_same_ring(i->back, ring)))
			return true;
	}
	return false;
}

static void cut_join(struct cut_node *n, const struct timeline_entry *ring)
{
	const struct timeline_entry *loss = n->absent ? n->last->loss : nullptr;

	/* Clocks that differ can put another node's record of an earlier ring after the loss, or
	 * after the boot. */
	if (incident_same_ring(n->left, ring) && cut_follows(ring, n->left, TIMELINE_SKEW_MS))
		return;
	if (!cut_follows(ring, loss, TIMELINE_SKEW_MS) || ring->ring.seq >= loss->ring.seq)
		cut_return(n, ring);
}

static void cut_on_ring(struct cut *c, const struct timeline_entry *e)
{
	if (e->phrase != nullptr)
		cut_node(c, e->node_id)->state = CUT_UP;
	if (e->side == SIDE_STAYS)
		for (uint64_t rest = e->lost; rest != 0; rest &= rest - 1)
			cut_loss(c, &c->node[slot_first(rest)], e);
	else if (e->side == SIDE_LOST || !cut_is_split(c, e))
		cut_loss(c, cut_node(c, e->node_id), e);
	for (uint64_t rest = events_joiners(c->t, e); rest != 0; rest &= rest - 1)
		cut_join(&c->node[slot_first(rest)], e);
	cut_node(c, e->node_id)->ring = e;
}

/* A node that has quorum is back, even if it is alone. The quorum of the ring that it has left is
 * older than its absence, whatever the clocks say. */
static void cut_on_quorum(struct cut *c, const struct timeline_entry *e)
{
	struct cut_node *n = cut_node(c, e->node_id);
	bool is_of_left_ring = n->left != nullptr && n->left == n->ring;

	if (e->yes && !e->undated && !is_of_left_ring)
		cut_return(n, e);
}

/* So is a node that has the vote after its restart. An earlier vote can be logged late. */
static void cut_on_vote(struct cut *c, const struct timeline_entry *e)
{
	struct cut_node *n = cut_node(c, e->node_id);

	if (e->yes && n->restarted && !e->undated)
		cut_return(n, e);
}

static void cut_on_boot(struct cut *c, const struct timeline_entry *e)
{
	struct cut_node *n = cut_node(c, e->node_id);
	struct timeline_incident *i = n->id != 0 && n->state == CUT_UP ? cut_leave(c, n, e)
								       : nullptr;

	if (i != nullptr && i->exit == nullptr && i->boot == nullptr) {
		i->boot = e;
		i->last_line = n->last_line;
	}
	n->state = CUT_DOWN;
}

/* A second Corosync logs its start too, but forms no ring. */
static bool cut_start_succeeds(const struct timeline *t, const struct timeline_entry *start)
{
	for (const struct timeline_entry *e = start;
	     e < TIMELINE_END(t) && cut_follows(e, start, TIMELINE_REACTION_MS); e++)
		if (e->fact == FACT_RING && e->node_id == start->node_id)
			return (e->joined & node_names_bit(t, e->node_id)) != 0;
	return false;
}

/* corosync.log has no boots. There, a start without an end is the only sign of a power cut. */
static void cut_on_start(struct cut *c, const struct timeline_entry *e)
{
	struct cut_node *n = cut_node(c, e->node_id);

	if (n->id != 0 && n->state == CUT_UP && !n->absent &&
	    c->t->node[n - c->node].logs_ms < e->at_ms && cut_start_succeeds(c->t, e))
		cut_on_boot(c, e);
	n->state = CUT_DOWN;
	n->restarted = true;
	n->last_line = e;
}

static void cut_on_end(struct cut *c, const struct timeline_entry *e)
{
	struct cut_node *n = cut_node(c, e->node_id);
	struct timeline_incident *i = n->id != 0 && n->state != CUT_DOWN ? cut_leave(c, n, e)
									 : nullptr;

	if (i != nullptr && i->exit == nullptr && i->boot == nullptr)
		i->exit = e;
	n->state = CUT_DOWN;
}

/* Without lines of Corosync, only Pacemaker shows that a fenced node is back. */
static void cut_on_pacemaker(struct cut *c, const struct timeline_entry *e)
{
	struct cut_node *n = cut_node(c, e->about);
	const struct timeline_incident *i = n->last;

	if (i != nullptr && i->loss == nullptr && i->exit == nullptr && i->boot == nullptr)
		cut_return(n, e);
	if (e->node_id == e->about) {
		n->well = e;
		n->wanted = false;
	}
}

/* ---- fencings ---- */

/* The lost side of a split wants to fence the other side, too. That does not count.
 * returns: the node that is to be fenced, or nullptr. */
static struct cut_node *cut_target(struct cut *c, const struct timeline_entry *e)
{
	struct cut_node *n = cut_node(c, e->about);

	if (n->id == 0 || (e->node_id != e->about && cut_node(c, e->node_id)->absent))
		return nullptr;
	return n;
}

/* The scheduler gives its reasons in each run. Of one run, the earlier row of the table wins. */
static void cut_on_decision(struct cut *c, const struct timeline_entry *e)
{
	struct cut_node *n = cut_target(c, e);
	struct timeline_incident *i = n != nullptr ? n->last : nullptr;

	if (n == nullptr)
		return;
	if (!n->decided || !cut_follows(e, n->decision, TIMELINE_SKEW_MS) ||
	    e->phrase < n->decision->phrase)
		n->decision = e;
	n->decided = true;
	if (i != nullptr && i->order == nullptr && cut_follows(e, i->request, TIMELINE_SKEW_MS))
		i->order = e;
}

static void cut_give_up(struct cut_node *n, const struct timeline_entry *e)
{
	if (n->wanted && !n->absent)
		n->last->end_ms = e->at_ms;
	n->wanted = false;
}

/* A run without a decision takes back the earlier one. */
static void cut_on_scheduled(struct cut *c, const struct timeline_entry *e)
{
	for (struct cut_node *n = c->node; n < c->node + c->t->node_count; n++) {
		if (!n->decided && n->decision != nullptr) {
			n->decision = nullptr;
			cut_give_up(n, e);
		}
		n->decided = false;
	}
}

static void cut_on_withdrawn(struct cut *c, const struct timeline_entry *e)
{
	cut_give_up(cut_node(c, e->about), e);
}

/* Is this fencing a part of the node's last incident?  in: order, its reason, or nullptr. */
static bool cut_is_answer(const struct cut *c, const struct cut_node *n,
			  const struct timeline_entry *e, const struct timeline_entry *order)
{
	const struct timeline_incident *i = n->last;

	if (i == nullptr)
		return false;
	/* A clean shutdown is over, so a fencing that has a reason of its own is news. */
	if (timeline_has(order, WHY_FENCED) && order->fact == FACT_DECISION &&
	    i->request == nullptr && incident_left_cleanly(c->t, i))
		return false;
	if (cut_is_open(n, e))
		return true;
	if (incident_is_fenced(i))
		return cut_follows(e, i->result, 2 * TIMELINE_SKEW_MS) && e->fact == FACT_FENCED;
	/* Pacemaker also fences a node that it has lost, and that was back a moment later. */
	if (!timeline_has(order, WHY_FENCED))
		return i->loss != nullptr && !incident_left_cleanly(c->t, i) &&
		       cut_follows(e, i->back, TIMELINE_REACTION_MS);
	/* An administrator repeats a request that has failed. */
	return i->back == nullptr && cut_follows(e, i->result, TIMELINE_PAUSE_MS);
}

/* returns: the incident of a request or a success. */
static struct timeline_incident *cut_fencing(struct cut *c, struct cut_node *n,
					     const struct timeline_entry *e)
{
	const struct timeline_entry *order = timeline_has(e, WHY_FENCED) ? e : n->decision;
	struct timeline_incident *i = n->last;

	if (!cut_is_answer(c, n, e, order)) {
		i = cut_open(c, n, order != nullptr ? order : e);
		n->wanted = order != nullptr &&
			    (order->fact == FACT_DECISION || timeline_has(order, USE_RETRIES));
	}
	if (i->order == nullptr && i->result == nullptr)
		i->order = order;
	return i;
}

static void cut_on_request(struct cut *c, const struct timeline_entry *e)
{
	struct cut_node *n = cut_target(c, e);
	struct timeline_incident *i;

	if (n == nullptr)
		return;
	i = cut_fencing(c, n, e);
	if (i->request == nullptr)
		i->request = e;
	n->pending = e;
}

/* A request whose origin was lost is logged as failed much later. That is no incident. */
static void cut_on_failure(struct cut_node *n, const struct timeline_entry *e)
{
	struct timeline_incident *i = n->last;

	if (i == nullptr || incident_is_fenced(i) || (n->pending == nullptr && !n->absent))
		return;
	i->result = e;
	i->failures += n->pending != nullptr ? 1 : 0;
	if (!n->absent && !n->wanted && i->back == nullptr)
		i->end_ms = e->at_ms;
}

static void cut_on_success(struct cut *c, struct cut_node *n, const struct timeline_entry *e)
{
	struct timeline_incident *i = cut_fencing(c, n, e);

	if (!incident_is_fenced(i))
		i->result = e;
	if (i->back == nullptr) {
		n->restarted = n->restarted && n->absent;
		n->absent = true;
		i->end_ms = UINT64_MAX;
	}
	n->wanted = false;
	n->decision = nullptr;
}

static void cut_on_result(struct cut *c, const struct timeline_entry *e)
{
	struct cut_node *n = cut_node(c, e->about);

	if (n->id != 0 && e->yes)
		cut_on_success(c, n, e);
	else
		cut_on_failure(n, e);
	n->pending = nullptr;
}

/* ---- the pass ---- */

static void (*const cut_steps[FACT_COUNT])(struct cut *c, const struct timeline_entry *e) = {
	[FACT_BOOT] = cut_on_boot,
	[FACT_START] = cut_on_start,
	[FACT_END] = cut_on_end,
	[FACT_PACEMAKER] = cut_on_pacemaker,
	[FACT_RING] = cut_on_ring,
	[FACT_QUORUM] = cut_on_quorum,
	[FACT_VOTE] = cut_on_vote,
	[FACT_DECISION] = cut_on_decision,
	[FACT_SCHEDULED] = cut_on_scheduled,
	[FACT_WITHDRAWN] = cut_on_withdrawn,
	[FACT_REQUEST] = cut_on_request,
	[FACT_FENCED] = cut_on_result,
};

/* Any line of the cluster shows that it ran on that node. A trace can be older than the logs, which
 * may have lost the shutdown. So can an undated line. */
static void cut_note_life(struct cut *c, const struct timeline_entry *e)
{
	struct cut_node *n = cut_node(c, e->node_id);

	if (e->fact == FACT_BOOT || e->fact == FACT_JOURNAL || e->fact == FACT_START ||
	    (e->phrase == nullptr && e->kind == TIMELINE_FENCING))
		return;
	n->last_line = e;
	if (n->state == CUT_UNKNOWN && e->phrase != nullptr && e->kind != TIMELINE_DAEMON &&
	    !e->undated)
		n->state = CUT_UP;
}

/* A fencing of a member counts while it runs, and once it has a result. */
static void cut_drop_abandoned(struct cut *c)
{
	struct timeline *t = c->t;
	size_t count = 0;

	for (size_t k = 0; k < t->incident_count; k++) {
		const struct timeline_incident *i = &t->incident[k];
		const struct cut_node *n = cut_node(c, i->node_id);

		if (i->loss != nullptr || i->exit != nullptr || i->boot != nullptr ||
		    i->result != nullptr || (n->last == i && n->pending != nullptr))
			t->incident[count++] = *i;
	}
	t->incident_count = count;
}

/* Nodes that went down together were all down when the first of them booted. */
static void cut_align_boots(struct timeline *t)
{
	struct timeline_incident *end = t->incident + t->incident_count;

	for (struct timeline_incident *a = t->incident; a < end; a++)
		for (const struct timeline_incident *b = t->incident; b < a && a->before; b++)
			if (incident_same_event(a, b))
				a->begin_ms = min_u64(a->begin_ms, b->begin_ms);
}

static int cut_compare(const void *a, const void *b)
{
	const struct timeline_incident *x = a;
	const struct timeline_incident *y = b;

	if (x->begin_ms != y->begin_ms)
		return x->begin_ms > y->begin_ms ? -1 : 1;
	return x->node_id < y->node_id ? -1 : 1;
}

/* An event opens at most one incident, or one for each node that it has lost. */
static void cut_make_room(struct timeline *t)
{
	size_t most = 1;

	for (const struct timeline_entry *e = t->entry; e < TIMELINE_END(t); e++)
		if (cut_steps[e->fact] != nullptr)
			most += 1 + (size_t)__builtin_popcountll(e->lost);
	t->incident = calloc(most, sizeof(*t->incident));
	if (t->incident == nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "out of memory");
}

void find_incidents(struct timeline *t)
{
	struct cut c = { .t = t };

	events_settle(t);
	split_decide(t);
	cut_make_room(t);
	for (uint32_t i = 0; i < t->node_count; i++)
		c.node[i].id = t->node[i].id;
	for (const struct timeline_entry *e = t->entry; e < TIMELINE_END(t); e++) {
		cut_note_life(&c, e);
		if (cut_steps[e->fact] != nullptr)
			cut_steps[e->fact](&c, e);
	}
	cut_drop_abandoned(&c);
	if (t->incident_count == 0)
		return;
	for (size_t i = 0; i < t->incident_count; i++)
		cause_explain(t, &t->incident[i]);
	cut_align_boots(t);
	qsort(t->incident, t->incident_count, sizeof(*t->incident), cut_compare);
}
