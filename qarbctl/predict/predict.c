/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <string.h>

#include "qarbctl/predict/predict.h"
#include "qarbctl/predict/world.h"
#include "rules/timing.h"

enum {
	START_MS = 1000,
	SETTLE_LEAST_MS = 1100, /* two rounds of the hellos of lib/pair */
	FIRST_RING = 4,		/* sequence number of the first ring */
};

static const struct world_arbiter *const arbiters[] = {
	[PROTOCOL_SLOTS] = &world_disk,
	[PROTOCOL_PAIR] = &world_qnetd,
};

static struct world world, *const w = &world;
static struct world whole; /* a copy with all nodes in one ring */
static size_t world_size;  /* up to the last node in use */
static const struct world_arbiter *arbiter;
static struct actions out;

static void node_step(void *user, struct event *e)
{
	struct node *n = user;

	e->now_ms = w->now_ms;
	/* The nodes must not all draw the same number. */
	e->entropy = w->now_ms * 2654435761u + (uint64_t)(n - w->node) * 40503u;
	protocol_step(&n->protocol, e, &out);
	arbiter->take(w, (uint32_t)(n - w->node), &out);
	for (const struct action *a = out.action; a < out.action + out.count; a++) {
		if (a->type == ACTION_PUBLISH)
			n->pub = a->u.publication;
		else if (a->type == ACTION_LOG && a->u.log.id == LOG_COLD_START)
			n->cold = true;
	}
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
	arbiter->run(w);
	for (uint32_t i = 0; i < w->nodes.count; i++) {
		struct node *n = &w->node[i];

		if (!n->up)
			continue;
		if (w->now_ms >= protocol_deadline_ms(&n->protocol))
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
	struct identity me = { w->nodes.node_id[i], 7000 + boot * NODES_MAX + i, w->now_ms,
			       protocol_for(&w->policy) };

	memset(n, 0, sizeof(*n));
	protocol_init(&n->protocol, &me);
	n->feed = (struct feed){ .emit = node_step, .user = n, .node_id = me.node_id };
	n->up = true;
	n->voter.host_life = n->corosync.host_life = 100 + boot * NODES_MAX + i;
	n->voter.registered = n->corosync.registered = true;
	feed_config(&n->feed, &w->policy, &w->nodes, false, 0);
	feed_start(&n->feed, nullptr, &n->corosync, &n->pub);
	feed_weight(&n->feed, weight);
	arbiter->start(w, i);
}

static bool casts(const struct node *n)
{
	return n->up && n->yes_ms != 0 && n->voter.polled &&
	       ring_same(&n->pub.ring, &n->voter.ring);
}

/* After this time, every node knows the state of the others. */
static uint64_t settle_ms(void)
{
	return max_u64(10 * (uint64_t)w->policy.interval_ms, SETTLE_LEAST_MS);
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
	uint32_t yes[NODES_MAX] = {};

	r->winner = s->count;
	r->after_ms = 0;
	for (uint32_t i = 0; i < w->nodes.count; i++) {
		const struct node *n = &w->node[i];
		uint32_t k = part_of(s, w->nodes.node_id[i]);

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

/* The leader has made the decision. A qnetd has no leader, so the winner is asked. */
static bool knows_step(const struct node *n, const struct decision_status *d)
{
	return n->protocol.kind == PROTOCOL_PAIR ? casts(n) : d->own;
}

/* Find the criterion of the ranking that decided. */
static void find_step(const struct predict_split *s, uint64_t split_ms, struct predict_result *r)
{
	static struct arb_status status;
	const struct decision_status *d = &status.disk[0].decision;

	for (struct node *n = w->node; n < w->node + w->nodes.count; n++) {
		if (!n->up)
			continue;
		protocol_report(&n->protocol, w->now_ms, &status);
		r->cold = r->cold || (n->cold && r->winner == s->count);
		if (knows_step(n, d) && d->at_ms >= split_ms && d->step != RANK_NONE)
			r->step = d->step;
	}
}

/* Run until all nodes of a part have the vote, or until end_ms. */
static void await_winner(const struct predict_split *s, uint64_t end_ms, struct predict_result *r)
{
	for (uint64_t split_ms = w->now_ms; w->now_ms < end_ms && !find_winner(s, split_ms, r);)
		run_ms();
}

bool predict_begin(const struct policy *p, const struct nodelist *list, const uint32_t *weight)
{
	struct predict_split all = { .count = 1 };
	struct predict_result r = {};

	arbiter = arbiters[protocol_for(p)];
	if (list->count > arbiter->nodes_max)
		return false;
	world_size = offsetof(struct world, node) + list->count * sizeof(struct node);
	memset(w, 0, world_size);
	w->policy = *p;
	/* Arbiters without faults all decide the same, so one is enough. */
	w->policy.arbiter_count = 1;
	/* The policy may come from a status, and no server accepts a shorter heartbeat. */
	w->policy.qnetd_heartbeat_ms = max_u32(p->qnetd_heartbeat_ms, QNETD_HEARTBEAT_TUNED_MS);
	w->nodes = *list;
	w->now_ms = START_MS;
	for (uint32_t i = 0; i < w->nodes.count; i++) {
		(void)members_add(&all.part[0], w->nodes.node_id[i]);
		start_node(i, weight[i], 0);
	}
	for (uint32_t i = 0; i < w->nodes.count; i++)
		enter_ring(&w->node[i], FIRST_RING, &all.part[0]);
	await_winner(&all, w->now_ms + arbiter->patience_ms(&w->policy), &r);
	/* Give every node time to read that all have the vote. */
	run_for(settle_ms());
	memcpy(&whole, w, world_size);
	return r.whole;
}

/* Set whether a node is fit, can run resources and reaches the arbiter. */
static void set_state(struct node *n, const struct predict_split *s)
{
	struct bridge_record bridge = {};
	bool fit = !members_contain(&s->unfit, n->feed.node_id);
	struct fitness fitness = { .known = true, .fit = fit, .score = fit, .score_max = 1 };

	if (s->unfit.count != 0)
		feed_fitness(&n->feed, &fitness);
	if (members_contain(&s->unable, n->feed.node_id))
		bridge.facts.unable = UNABLE_STANDBY;
	/* In the core, the fact changes how long a node waits, but not which one wins. */
	bridge.facts.fences_first = s->fences_first && n->protocol.kind == PROTOCOL_PAIR;
	feed_bridge(&n->feed, &bridge);
	n->up = !members_contain(&s->cut_off, n->feed.node_id);
}

/* Power off the nodes that are not in `last`, and later the rest. Then boot all nodes. */
static void power_cycle(const struct members *last)
{
	for (uint32_t i = 0; i < w->nodes.count; i++) {
		w->node[i].up = members_contain(last, w->nodes.node_id[i]);
		if (w->node[i].up)
			enter_ring(&w->node[i], FIRST_RING + 1, last);
	}
	run_for(arbiter->patience_ms(&w->policy));
	w->now_ms += arbiter->patience_ms(&w->policy);
	for (uint32_t i = 0; i < w->nodes.count; i++)
		start_node(i, w->node[i].feed.weight, 1);
}

void predict_run(const struct predict_split *s, struct predict_result *r)
{
	uint64_t split_ms, end_ms;

	memset(r, 0, sizeof(*r));
	memcpy(w, &whole, world_size);
	if (s->last.count != 0)
		power_cycle(&s->last);
	for (uint32_t i = 0; i < w->nodes.count; i++)
		set_state(&w->node[i], s);
	/* Give every running node time to read the new states. */
	if (s->last.count == 0 && s->unfit.count + s->unable.count != 0)
		run_for(settle_ms());
	if (s->cut_off.count != 0)
		run_for(arbiter->patience_ms(&w->policy));
	split_ms = w->now_ms;
	for (uint32_t i = 0; i < w->nodes.count; i++) {
		uint32_t k = part_of(s, w->nodes.node_id[i]);

		if (k == s->count)
			w->node[i].up = false;
		else
			enter_ring(&w->node[i], FIRST_RING + 2 + k, &s->part[k]);
	}
	end_ms = split_ms + arbiter->patience_ms(&w->policy);
	/* The node that ran last may have left a long lease. */
	if (s->last.count != 0)
		end_ms += 2 * (uint64_t)w->policy.outage_ms;
	await_winner(s, end_ms, r);
	/* Keep running for a while, to check that the decision does not change. */
	if (r->whole)
		run_for(w->policy.sync_timeout_ms);
	(void)find_winner(s, split_ms, r);
	find_step(s, split_ms, r);
}
