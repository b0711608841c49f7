/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <string.h>

#include "core/arb.h"
#include "qarbctl/predict/predict.h"
#include "rules/feed.h"
#include "rules/timing.h"

enum {
	START_MS = 1000,
	FIRST_RING = 4, /* sequence number of the first ring */
};

/* One node: its decider, its voter, and its requests to the disk. */
struct node {
	struct arb arb;
	struct feed feed;
	struct voter_report corosync;
	bool up;
	bool io_due;
	struct action io; /* the write or read that is due */
	uint64_t submit_ms;
	struct slot block;
	struct publication pub;
	struct voter_state voter;
	bool cold;	 /* it has logged that cold_start denies it the vote */
	uint64_t yes_ms; /* when it began to poll yes; 0 if its last poll was not a yes */
};

/* Only the first nodes.count nodes are ever touched, so the others take no memory. */
static struct world {
	uint64_t now_ms;
	struct slot disk[NODES_MAX];
	uint8_t newest[NODES_MAX];
	struct node node[NODES_MAX];
} world, whole, *const w = &world; /* whole: a copy with all nodes in one ring */

static size_t world_size; /* up to the last node in use */
static struct policy policy;
static struct nodelist nodes;
static struct actions out;
static struct slot_read slots[NODES_MAX];

static void node_step(void *user, struct event *e)
{
	struct node *n = user;

	e->now_ms = w->now_ms;
	/* The nodes must not all draw the same number. */
	e->entropy = w->now_ms * 2654435761u + (uint64_t)(n - w->node) * 40503u;
	out.count = 0;
	arb_step(&n->arb, e, &out);
	for (uint32_t i = 0; i < out.count; i++) {
		const struct action *a = &out.action[i];

		if (a->type == ACTION_WRITE_SLOT)
			n->block = out.block[0];
		if (a->type == ACTION_WRITE_SLOT || a->type == ACTION_READ) {
			n->io_due = true;
			n->io = *a;
			n->submit_ms = w->now_ms;
		} else if (a->type == ACTION_PUBLISH) {
			n->pub = a->u.publication;
		} else if (a->type == ACTION_LOG && a->u.log.id == LOG_COLD_START) {
			n->cold = true;
		}
	}
}

/* Every write and every read takes a millisecond. */
static void finish_io(struct node *n)
{
	struct event e = {
		.u.io = { .token = n->io.token, .start_ms = n->submit_ms, .end_ms = w->now_ms }
	};

	if (!n->io_due || n->submit_ms == w->now_ms)
		return;
	n->io_due = false;
	if (n->io.type == ACTION_WRITE_SLOT) {
		w->disk[n->io.u.write.slot_index] = n->block;
		w->newest[n->io.u.write.slot_index] = n->io.u.write.copy;
		e.type = EVENT_WRITE_DONE;
	} else {
		FOR_EACH_SLOT (k, n->io.u.mask) {
			slots[k].rc = RC_OK;
			slots[k].copy = w->newest[k];
			slots[k].slot = w->disk[k];
		}
		e.type = EVENT_READ_DONE;
		e.u.io.mask = n->io.u.mask;
		e.u.io.slots = slots;
	}
	node_step(n, &e);
}

static void poll_vote(struct node *n)
{
	uint64_t now_ms = w->now_ms;
	struct voter_order o = vote_next_poll(&n->pub, &n->voter, now_ms);

	if (o.answer == ANSWER_SILENT)
		return;
	n->voter.polled = true;
	n->voter.polled_generation = n->pub.generation;
	n->voter.polled_answer = o.answer;
	n->voter.forced_no = o.forced_no;
	n->voter.polled_ms = now_ms;
	if (o.answer != ANSWER_YES)
		n->yes_ms = 0;
	else if (n->yes_ms == 0)
		n->yes_ms = now_ms;
	node_step(n, &(struct event){ .type = EVENT_POLL_DONE,
				      .u.poll = { .generation = n->pub.generation,
						  .ring = n->voter.ring,
						  .answer = o.answer,
						  .ok = true,
						  .start_ms = now_ms,
						  .end_ms = now_ms } });
	/* Report quorum, because cold_start no longer applies to a node that has had quorum. */
	n->corosync.quorate = o.answer == ANSWER_YES;
	feed_corosync(&n->feed, &n->corosync);
}

static void run_ms(void)
{
	for (uint32_t i = 0; i < nodes.count; i++) {
		struct node *n = &w->node[i];

		if (!n->up)
			continue;
		finish_io(n);
		if (w->now_ms >= arb_deadline_ms(&n->arb))
			node_step(n, &(struct event){ .type = EVENT_TICK });
		poll_vote(n);
	}
	w->now_ms++;
}

static void enter_ring(struct node *n, uint64_t seq, const struct members *m)
{
	n->voter.ring = n->corosync.ring = (struct ring_id){ .seq = seq, .node_id = m->node_id[0] };
	n->corosync.members = *m;
	/* An earlier poll does not count for the new ring. */
	n->voter.polled = false;
	n->yes_ms = 0;
	feed_corosync(&n->feed, &n->corosync);
}

/* in: boot, how often the node has started before. */
static void start_node(uint32_t i, uint32_t weight, uint32_t boot)
{
	struct node *n = &w->node[i];
	struct identity me = { nodes.node_id[i], 7000 + boot * NODES_MAX + i, w->now_ms,
			       PROTOCOL_SLOTS };
	struct event opened = { .type = EVENT_DISK_OPENED,
				.u.facts = { .slot_count = NODES_MAX,
					     .timings = timing_of(&policy),
					     .map.count = nodes.count } };

	memset(n, 0, sizeof(*n));
	arb_init(&n->arb, &me);
	n->feed = (struct feed){ .emit = node_step, .user = n, .node_id = me.node_id };
	n->up = true;
	n->voter.host_life = n->corosync.host_life = 100 + boot * NODES_MAX + i;
	n->voter.registered = n->corosync.registered = true;
	feed_config(&n->feed, &policy, &nodes, false, 0);
	feed_start(&n->feed, NULL, &n->corosync, &n->pub);
	feed_weight(&n->feed, weight);
	memcpy(opened.u.facts.map.node_id, nodes.node_id, sizeof(nodes.node_id));
	node_step(n, &opened);
}

static bool casts(const struct node *n)
{
	return n->up && n->yes_ms != 0 && n->voter.polled &&
	       ring_same(&n->pub.ring, &n->voter.ring);
}

/* An upper bound for any decision: the takeover time of dead nodes, plus the time for which a new
 * ring may wait. */
static uint64_t patience_ms(void)
{
	return 2 * timing_own_takeover_ms(&policy) + 2 * (uint64_t)policy.sync_timeout_ms +
	       20 * (uint64_t)policy.interval_ms;
}

static void run_for(uint64_t ms)
{
	for (uint64_t end_ms = w->now_ms + ms; w->now_ms < end_ms;)
		run_ms();
}

/* returns: the index of the part that contains this node, or s->count if there is none. */
static uint32_t part_of(const struct predict_split *s, uint32_t node_id)
{
	for (uint32_t k = 0; k < s->count; k++)
		if (members_contain(&s->part[k], node_id))
			return k;
	return s->count;
}

/* Find the part that has the vote now. returns: whether every node of it has the vote. */
static bool find_winner(const struct predict_split *s, uint64_t split_ms, struct predict_result *r)
{
	uint32_t yes[NODES_MAX] = { 0 };

	r->winner = s->count;
	r->after_ms = 0;
	for (uint32_t i = 0; i < nodes.count; i++) {
		const struct node *n = &w->node[i];
		uint32_t k = part_of(s, nodes.node_id[i]);

		if (k == s->count || !casts(n))
			continue;
		yes[k]++;
		r->doubled = r->doubled || (r->winner != s->count && r->winner != k);
		r->winner = k;
		r->after_ms = max_u64(r->after_ms, n->yes_ms - split_ms);
	}
	r->whole = r->winner != s->count && yes[r->winner] == s->part[r->winner].count;
	return r->whole;
}

/* Ask the leader of the winning part which criterion of the ranking decided. */
static void find_step(const struct predict_split *s, uint64_t split_ms, struct predict_result *r)
{
	static struct arb_status status;
	const struct decision_status *d = &status.disk[0].decision;

	for (struct node *n = w->node; n < w->node + nodes.count; n++) {
		if (!n->up)
			continue;
		arb_report(&n->arb, w->now_ms, &status);
		r->cold = r->cold || (n->cold && r->winner == s->count);
		if (d->own && d->at_ms >= split_ms && d->step != RANK_NONE)
			r->step = d->step;
	}
}

/* Run until all nodes of a part have the vote, or until end_ms. */
static void await_winner(const struct predict_split *s, uint64_t end_ms, struct predict_result *r)
{
	for (uint64_t split_ms = w->now_ms; w->now_ms < end_ms && !find_winner(s, split_ms, r);)
		run_ms();
}

/* A qnetd ranks as the core does, but it counts nodes, not votes. qarbd only keeps the vote from a
 * node that would have no quorum with it. */
static void level_votes(struct nodelist *list)
{
	for (uint32_t i = 0; i < list->count; i++)
		if (!nodelist_votes_suffice(list, list->votes[i]))
			return;
	for (uint32_t i = 0; i < list->count; i++)
		list->votes[i] = 1;
}

bool predict_begin(const struct policy *p, const struct nodelist *list, const uint32_t *weight)
{
	struct predict_split all = { .count = 1 };
	struct predict_result r = { 0 };

	policy = *p;
	/* Arbiters without faults all decide the same, so one is enough. */
	policy.arbiter_count = 1;
	nodes = *list;
	if (policy.qnetd)
		level_votes(&nodes);
	world_size = offsetof(struct world, node) + nodes.count * sizeof(struct node);
	memset(w, 0, world_size);
	w->now_ms = START_MS;
	for (uint32_t i = 0; i < nodes.count; i++) {
		w->disk[i] = (struct slot){ .node_id = nodes.node_id[i], .cast = CAST_UNKNOWN };
		(void)members_add(&all.part[0], nodes.node_id[i]);
		start_node(i, weight[i], 0);
	}
	for (uint32_t i = 0; i < nodes.count; i++)
		enter_ring(&w->node[i], FIRST_RING, &all.part[0]);
	await_winner(&all, w->now_ms + patience_ms(), &r);
	/* Give every node time to read that all have the vote. */
	run_for(10 * (uint64_t)policy.interval_ms);
	memcpy(&whole, w, world_size);
	return r.whole;
}

/* Set whether a node is fit, can run resources and reaches the arbiter. */
static void set_state(struct node *n, const struct predict_split *s)
{
	static const struct bridge_record standby = { .facts.unable = UNABLE_STANDBY };
	bool fit = !members_contain(&s->unfit, n->feed.node_id);
	struct fitness fitness = { .known = true, .fit = fit, .score = fit, .score_max = 1 };

	if (s->unfit.count != 0)
		feed_fitness(&n->feed, &fitness);
	if (members_contain(&s->unable, n->feed.node_id) && (!policy.qnetd || policy.workload_auto))
		feed_bridge(&n->feed, &standby);
	n->up = !members_contain(&s->cut_off, n->feed.node_id);
}

/* Power off the nodes that are not in `last`, and later the rest. Then boot all nodes. */
static void power_cycle(const struct members *last)
{
	for (uint32_t i = 0; i < nodes.count; i++) {
		w->node[i].up = members_contain(last, nodes.node_id[i]);
		if (w->node[i].up)
			enter_ring(&w->node[i], FIRST_RING + 1, last);
	}
	run_for(patience_ms());
	w->now_ms += patience_ms();
	for (uint32_t i = 0; i < nodes.count; i++)
		start_node(i, w->node[i].feed.weight, 1);
}

void predict_run(const struct predict_split *s, struct predict_result *r)
{
	uint64_t split_ms, end_ms;

	memset(r, 0, sizeof(*r));
	memcpy(w, &whole, world_size);
	if (s->last.count != 0)
		power_cycle(&s->last);
	for (uint32_t i = 0; i < nodes.count; i++)
		set_state(&w->node[i], s);
	/* Give every running node time to read the new states. */
	if (s->last.count == 0 && s->unfit.count + s->unable.count != 0)
		run_for(10 * (uint64_t)policy.interval_ms);
	if (s->cut_off.count != 0)
		run_for(patience_ms());
	split_ms = w->now_ms;
	for (uint32_t i = 0; i < nodes.count; i++) {
		uint32_t k = part_of(s, nodes.node_id[i]);

		if (k == s->count)
			w->node[i].up = false;
		else
			enter_ring(&w->node[i], FIRST_RING + 2 + k, &s->part[k]);
	}
	end_ms = split_ms + patience_ms();
	/* The node that ran last may have left an extended lease in its slot. */
	if (s->last.count != 0)
		end_ms += 2 * (uint64_t)policy.outage_ms;
	await_winner(s, end_ms, r);
	/* Keep running for a while, to check that the decision does not change. */
	if (r->whole)
		run_for(policy.sync_timeout_ms);
	(void)find_winner(s, split_ms, r);
	find_step(s, split_ms, r);
}
