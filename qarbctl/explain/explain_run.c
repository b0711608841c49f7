/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdlib.h>
#include <string.h>

#include "core/arb.h"
#include "model/feed.h"
#include "model/timing.h"
#include "qarbctl/explain/explain.h"

enum {
	START_MS = 1000,
	FIRST_RING = 4, /* sequence number of the first ring */
};

/* One node: its decider, its voter, and its requests to the disk. */
struct node {
	struct arb arb;
	struct explain *x;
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

struct world {
	uint64_t now_ms;
	uint32_t count;
	struct slot disk[NODES_MAX];
	uint8_t newest[NODES_MAX];
	struct node node[];
};

struct explain {
	const struct config *c;
	struct policy policy;
	struct actions out;
	struct slot_read read[NODES_MAX];
	size_t size;
	struct world *whole; /* the state with all nodes in one ring */
	struct world *now;
};

static void node_step(void *user, struct event *e)
{
	struct node *n = user;
	struct explain *x = n->x;

	e->now_ms = x->now->now_ms;
	/* The nodes must not all draw the same number. */
	e->entropy = x->now->now_ms * 2654435761u + (uint64_t)(n - x->now->node) * 40503u;
	x->out.count = 0;
	arb_step(&n->arb, e, &x->out);
	for (uint32_t i = 0; i < x->out.count; i++) {
		const struct action *a = &x->out.action[i];

		if (a->type == ACTION_WRITE_SLOT)
			n->block = x->out.block[0];
		if (a->type == ACTION_WRITE_SLOT || a->type == ACTION_READ) {
			n->io_due = true;
			n->io = *a;
			n->submit_ms = x->now->now_ms;
		} else if (a->type == ACTION_PUBLISH) {
			n->pub = a->u.publication;
		} else if (a->type == ACTION_LOG && a->u.log.id == LOG_COLD_START) {
			n->cold = true;
		}
	}
}

/* Every write and every read takes a millisecond. */
static void finish_io(struct explain *x, struct node *n)
{
	struct world *w = x->now;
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
		for (uint8_t k = slot_first(n->io.u.mask); k < NODES_MAX;
		     k = slot_next(n->io.u.mask, k)) {
			x->read[k].rc = RC_OK;
			x->read[k].copy = w->newest[k];
			x->read[k].slot = w->disk[k];
		}
		e.type = EVENT_READ_DONE;
		e.u.io.mask = n->io.u.mask;
		e.u.io.slots = x->read;
	}
	node_step(n, &e);
}

static void poll_vote(struct explain *x, struct node *n)
{
	uint64_t now_ms = x->now->now_ms;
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

static void run_ms(struct explain *x)
{
	struct world *w = x->now;

	for (uint32_t i = 0; i < w->count; i++) {
		struct node *n = &w->node[i];

		if (!n->up)
			continue;
		finish_io(x, n);
		if (w->now_ms >= arb_deadline_ms(&n->arb))
			node_step(n, &(struct event){ .type = EVENT_TICK });
		poll_vote(x, n);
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
static void start_node(struct explain *x, uint32_t i, uint32_t weight, uint32_t boot)
{
	const struct nodelist *list = &x->c->nodes;
	struct node *n = &x->now->node[i];
	struct identity me = { list->node_id[i], 7000 + boot * NODES_MAX + i, x->now->now_ms };
	struct event opened = { .type = EVENT_DISK_OPENED,
				.u.facts = { .slot_count = NODES_MAX,
					     .timings = timing_of(&x->policy),
					     .map.count = list->count } };

	memset(n, 0, sizeof(*n));
	arb_init(&n->arb, &me);
	n->x = x;
	n->feed = (struct feed){ .emit = node_step, .user = n, .node_id = me.node_id };
	n->up = true;
	n->voter.host_life = n->corosync.host_life = 100 + boot * NODES_MAX + i;
	n->voter.registered = n->corosync.registered = true;
	feed_config(&n->feed, &x->policy, list, false, 0);
	feed_start(&n->feed, NULL, &n->corosync, &n->pub);
	feed_weight(&n->feed, weight);
	memcpy(opened.u.facts.map.node_id, list->node_id, sizeof(list->node_id));
	node_step(n, &opened);
}

static bool casts(const struct node *n)
{
	return n->up && n->yes_ms != 0 && n->voter.polled &&
	       ring_same(&n->pub.ring, &n->voter.ring);
}

/* An upper bound for any decision: the takeover time of dead nodes, plus the time for which a new
 * ring may wait. */
static uint64_t patience_ms(const struct policy *p)
{
	struct timings t = timing_of(p);

	return 2 * timing_takeover_ms(&t) + 2 * (uint64_t)p->sync_timeout_ms +
	       20 * (uint64_t)p->interval_ms;
}

static void run_for(struct explain *x, uint64_t ms)
{
	for (uint64_t end_ms = x->now->now_ms + ms; x->now->now_ms < end_ms;)
		run_ms(x);
}

static bool form_ring(struct explain *x, const uint32_t *weight)
{
	struct world *w = x->now;
	struct members all = { 0 };
	uint64_t end_ms;
	uint32_t yes = 0;

	w->now_ms = START_MS;
	w->count = x->c->nodes.count;
	for (uint32_t i = 0; i < w->count; i++) {
		w->disk[i].node_id = x->c->nodes.node_id[i];
		w->disk[i].cast = CAST_UNKNOWN;
		(void)members_add(&all, x->c->nodes.node_id[i]);
	}
	for (uint32_t i = 0; i < w->count; i++)
		start_node(x, i, weight[i], 0);
	for (uint32_t i = 0; i < w->count; i++)
		enter_ring(&w->node[i], FIRST_RING, &all);
	end_ms = w->now_ms + patience_ms(&x->policy);
	while (w->now_ms < end_ms && yes < w->count) {
		run_ms(x);
		yes = 0;
		for (uint32_t i = 0; i < w->count; i++)
			yes += casts(&w->node[i]) ? 1 : 0;
	}
	/* Give every node time to read that all have the vote. */
	run_for(x, 10 * (uint64_t)x->policy.interval_ms);
	return yes == w->count;
}

struct explain *explain_new(const struct config *c, const uint32_t weight[NODES_MAX])
{
	struct explain *x = calloc(1, sizeof(*x));

	if (x == NULL)
		return NULL;
	x->c = c;
	x->policy = c->policy;
	/* Arbiters without faults all decide the same, so one is enough. */
	x->policy.arbiter_count = 1;
	x->size = sizeof(struct world) + c->nodes.count * sizeof(struct node);
	x->whole = calloc(1, x->size);
	x->now = calloc(1, x->size);
	if (x->whole != NULL && x->now != NULL && form_ring(x, weight)) {
		memcpy(x->whole, x->now, x->size);
		return x;
	}
	explain_free(x);
	return NULL;
}

void explain_free(struct explain *x)
{
	free(x->whole);
	free(x->now);
	free(x);
}

/* returns: the index of the part that contains this node, or s->count if there is none. */
static uint32_t part_of(const struct explain_split *s, uint32_t node_id)
{
	for (uint32_t k = 0; k < s->count; k++)
		if (members_contain(&s->part[k], node_id))
			return k;
	return s->count;
}

/* Find the part that has the vote now. returns: whether every node of it has the vote. */
static bool find_winner(const struct explain *x, const struct explain_split *s, uint64_t split_ms,
			struct explain_result *r)
{
	uint32_t yes[NODES_MAX] = { 0 };

	r->winner = s->count;
	r->after_ms = 0;
	for (uint32_t i = 0; i < x->now->count; i++) {
		const struct node *n = &x->now->node[i];
		uint32_t k = part_of(s, x->c->nodes.node_id[i]);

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
static void find_step(const struct explain *x, const struct explain_split *s, uint64_t split_ms,
		      struct explain_result *r)
{
	static struct arb_status status;

	for (uint32_t i = 0; i < x->now->count; i++) {
		if (!x->now->node[i].up || part_of(s, x->c->nodes.node_id[i]) == s->count)
			continue;
		arb_report(&x->now->node[i].arb, x->now->now_ms, &status);
		if (x->now->node[i].cold && r->winner == s->count)
			r->cold = true;
		if (status.disk[0].decision.own && status.disk[0].decision.at_ms >= split_ms &&
		    status.disk[0].decision.step != RANK_NONE)
			r->step = status.disk[0].decision.step;
	}
}

/* Set whether a node is fit and can run resources. */
static void set_state(struct node *n, const struct explain_split *s)
{
	static const struct bridge_record standby = { .facts.unable = UNABLE_STANDBY };
	bool fit = !members_contain(&s->unfit, n->feed.node_id);
	struct fitness fitness = { .known = true, .fit = fit, .score = fit, .score_max = 1 };

	if (s->unfit.count != 0)
		feed_fitness(&n->feed, &fitness);
	if (members_contain(&s->unable, n->feed.node_id))
		feed_bridge(&n->feed, &standby);
}

/* Power off the nodes that are not in `last`, and later the rest. Then boot all nodes. */
static void power_cycle(struct explain *x, const struct members *last)
{
	struct world *w = x->now;

	for (uint32_t i = 0; i < w->count; i++) {
		w->node[i].up = members_contain(last, x->c->nodes.node_id[i]);
		if (w->node[i].up)
			enter_ring(&w->node[i], FIRST_RING + 1, last);
	}
	run_for(x, patience_ms(&x->policy));
	w->now_ms += patience_ms(&x->policy);
	for (uint32_t i = 0; i < w->count; i++)
		start_node(x, i, w->node[i].feed.weight, 1);
}

void explain_run(struct explain *x, const struct explain_split *s, struct explain_result *r)
{
	struct world *w = x->now;
	uint64_t split_ms;
	uint64_t end_ms;

	memset(r, 0, sizeof(*r));
	memcpy(w, x->whole, x->size);
	if (s->last.count != 0)
		power_cycle(x, &s->last);
	for (uint32_t i = 0; i < w->count; i++)
		set_state(&w->node[i], s);
	/* Give every running node time to read the new states. */
	if (s->last.count == 0 && s->unfit.count + s->unable.count != 0)
		run_for(x, 10 * (uint64_t)x->policy.interval_ms);
	for (uint32_t i = 0; i < w->count; i++)
		w->node[i].up &= !members_contain(&s->cut_off, x->c->nodes.node_id[i]);
	if (s->cut_off.count != 0)
		run_for(x, patience_ms(&x->policy));
	split_ms = w->now_ms;
	for (uint32_t i = 0; i < w->count; i++) {
		uint32_t k = part_of(s, x->c->nodes.node_id[i]);

		if (k == s->count)
			w->node[i].up = false;
		else
			enter_ring(&w->node[i], FIRST_RING + 2 + k, &s->part[k]);
	}
	end_ms = split_ms + patience_ms(&x->policy);
	/* The node that ran last may have left an extended lease in its slot. */
	if (s->last.count != 0)
		end_ms += 2 * (uint64_t)x->policy.outage_ms;
	while (w->now_ms < end_ms && !find_winner(x, s, split_ms, r))
		run_ms(x);
	/* Keep running for a while, to check that the decision does not change. */
	if (r->whole)
		run_for(x, x->policy.sync_timeout_ms);
	(void)find_winner(x, s, split_ms, r);
	find_step(x, s, split_ms, r);
}

void explain_adopt(const struct health *h, const struct nodelist *nodes, uint32_t weight[NODES_MAX],
		   struct explain_split *s)
{
	for (uint8_t k = slot_first(h->members); k < NODES_MAX; k = slot_next(h->members, k)) {
		const struct health_node *n = &h->node[k];

		for (uint32_t i = 0; i < nodes->count; i++)
			if (nodes->node_id[i] == n->node_id)
				weight[i] = n->peer->weight;
		if ((h->voters & slot_bit(k)) == 0)
			(void)members_add(&s->cut_off, n->node_id);
		if (n->peer->live && !n->peer->fit)
			(void)members_add(&s->unfit, n->node_id);
		if (n->peer->unable != UNABLE_NO)
			(void)members_add(&s->unable, n->node_id);
	}
}

bool explain_live(const struct health *h, struct explain_split *s, struct explain_result *r)
{
	static struct config c;
	uint32_t weight[NODES_MAX] = { 0 };
	struct explain *x;

	c.policy = h->s->arb.policy;
	c.nodes.count = h->s->node_count;
	for (uint32_t i = 0; i < c.nodes.count; i++) {
		c.nodes.node_id[i] = h->s->node[i].node_id;
		c.nodes.votes[i] = h->s->node[i].votes;
	}
	explain_adopt(h, &c.nodes, weight, s);
	x = explain_new(&c, weight);
	if (x == NULL)
		return false;
	explain_run(x, s, r);
	explain_free(x);
	return true;
}
