/* SPDX-License-Identifier: GPL-2.0-or-later */
/* pairsim: the processes of qarbd, around the real lib/pair, feed and rules of the voter. */
#include <string.h>

#include "rules/timing.h"
#include "tests/sim/pair/world.h"

enum { BOOTED_MS = 100000, CHECK_TIMEOUT_MS = 15000 };

static const struct nodelist nodes = { 2, { 1, 2 }, { 1, 1 }, 1 };
static const struct heuristics checks = {
	.count = 1,
	.check = { { .score = 1, .split_timeout_ms = CHECK_TIMEOUT_MS } },
};

static uint64_t clock_ms(const struct world *w, uint32_t i)
{
	return BOOTED_MS + w->now_ms * (uint64_t)(1000 + w->node[i].drift) / 1000;
}

/* returns: the time of the world at which the node's clock has reached at_ms. */
static uint64_t world_ms(const struct world *w, uint32_t i, uint64_t at_ms)
{
	uint64_t rate = (uint64_t)(1000 + w->node[i].drift);

	return at_ms == NEVER ? NEVER
			      : ((max_u64(at_ms, BOOTED_MS) - BOOTED_MS) * 1000 + rate - 1) / rate;
}

static struct policy policy_of(const struct plan *plan, enum pair_timeouts timeouts)
{
	struct policy p = {
		.qnetd = true,
		.arbiter_count = 1,
		.algorithm = plan->lms ? ALGORITHM_LMS : ALGORITHM_FFSPLIT,
		.tie_breaker = plan->tie_breaker,
		.tie_node_id = 2,
		.keep_active = !plan->forgets_active,
		.workload = !plan->no_workload,
		.workload_auto = plan->has_data && !plan->no_workload,
		.cold_start = plan->has_data ? COLD_START_LAST : COLD_START_ANY,
		.outage_ms = OUTAGE_MS_DEFAULT,
		.token_ms = world_token_ms(plan),
	};

	p.consensus_ms = p.token_ms * TOTEM_CONSENSUS_TENTHS / 10;
	timing_derive(&p);
	if (plan->check_ms != 0)
		p.sync_timeout_ms += recheck_time_ms(&p, CHECK_TIMEOUT_MS, false);
	if (timeouts == PAIR_TIMEOUTS_SHORT_TIMEOUT)
		p.timeout_ms = p.dead_ms / 2;
	if (timeouts == PAIR_TIMEOUTS_SBD)
		p.sync_timeout_ms = max_u32(p.sync_timeout_ms, QNETD_SBD_SYNC_MS);
	else if (timeouts != PAIR_TIMEOUTS_SHORT_SYNC)
		p.sync_timeout_ms = QNETD_LONG_SYNC_MS;
	return p;
}

/* ---- the decider and the worker ---- */

static void send_order(struct world *w, uint32_t i, const struct qnet_order *o)
{
	struct node *n = &w->node[i];

	if (o->type == QNET_OPEN) {
		n->daemon.number = o->connection;
		net_open(w, i);
	} else if (o->connection == n->daemon.number && o->type == QNET_CLOSE) {
		world_say(w, i, "closes its connection");
		net_close(w, i);
	} else if (o->connection == n->daemon.number && n->connection != nullptr) {
		net_send(w, n->connection, &n->connection->up,
			 (struct packet){ .request = o->request });
	}
}

static void publish(struct world *w, uint32_t i, const struct publication *p)
{
	struct daemon *d = &w->node[i].daemon;

	if (d->publication.generation != p->generation) {
		if (p->answer == ANSWER_YES && d->seen.members == 1)
			world_judge_claim(w, i);
		d->voter_ms = min_u64(d->voter_ms, w->now_ms + rng_below(&w->rng, 12));
	}
	d->publication = *p;
}

static void judge_log(struct world *w, uint32_t i, const struct log_event *e)
{
	bool has_stock = w->plan->stock[0] || w->plan->stock[1] || w->node[1 - i].is_stock;

	world_say(w, i, "logs %s %u %u", log_event_types[e->id].word, (unsigned)e->a,
		  (unsigned)e->b);
	if (e->id == LOG_PEER_STOCK && !has_stock)
		world_blame(w, "a qarbd was taken for a stock client");
}

void daemon_tell(struct world *w, uint32_t i, struct event *e)
{
	static struct actions out;
	struct node *n = &w->node[i];
	struct daemon *d = &n->daemon;

	e->now_ms = clock_ms(w, i);
	if (e->type == EVENT_PAIR_HELLO && e->u.heard.hello.node_id != i + 1 &&
	    d->seen.members == 2 && ring_same(&e->u.heard.hello.ring, &d->feed.voter.ring))
		n->met_sbd = e->u.heard.hello.sbd_covers && d->told_sbd;
	out.count = 0;
	n->release->pair_step(&d->pair, e, &out);
	d->seen = n->release->pair_see(&d->pair);
	if (d->seen.members != 0)
		n->decree = d->seen.decree;
	for (const struct action *a = out.action; a < out.action + out.count; a++) {
		if (a->type == ACTION_PUBLISH) {
			publish(w, i, &a->u.publication);
		} else if (a->type == ACTION_QNETD) {
			send_order(w, i, &a->u.order);
		} else if (a->type == ACTION_PAIR_HELLO) {
			d->hello = a->u.pair_hello;
			d->has_hello = true;
		} else if (a->type == ACTION_LOG) {
			judge_log(w, i, &a->u.log);
		}
	}
	d->decider_ms = world_ms(w, i, d->seen.deadline_ms);
}

void daemon_tell_fenced(struct world *w, uint32_t i)
{
	daemon_tell(w, i,
		    &(struct event){ .type = EVENT_FENCED,
				     .u.fencing = { .node_id = 2 - i,
						    .result = FENCING_DONE,
						    .at_ms = clock_ms(w, i) } });
}

struct emitter {
	struct world *w;
	uint32_t i;
};

static void emit(void *user, struct event *e)
{
	const struct emitter *to = user;

	daemon_tell(to->w, to->i, e);
}

static void tell_news(struct world *w, uint32_t i, enum qnet_news_type type,
		      struct qnet_reply reply)
{
	struct daemon *d = &w->node[i].daemon;
	struct qnet_news news = { .type = type, .connection = d->number, .reply = reply };

	if (type == QNET_CLOSED)
		net_close(w, i);
	daemon_tell(w, i, &(struct event){ .type = EVENT_QNETD, .u.news = news });
}

static void feed_facts(struct world *w, uint32_t i)
{
	struct node *n = &w->node[i];
	struct daemon *d = &n->daemon;
	struct pair_votequorum now = {
		.waits_for_all = w->plan->waits_for_all && !n->corosync.awaits_peer,
		.peer_polls = d->report.peer_polls,
	};

	if (w->plan->has_data) {
		if (memcmp(&d->told_facts, &n->facts, offsetof(struct bridge_facts, node)) != 0)
			daemon_tell(w, i,
				    &(struct event){ .type = EVENT_BRIDGE, .u.bridge = n->facts });
		memcpy(&d->told_facts, &n->facts, offsetof(struct bridge_facts, node));
	} else if (d->seen.fences_first != n->fences_first || d->told_sbd != has_sbd(n)) {
		d->told_sbd = has_sbd(n);
		daemon_tell(w, i,
			    &(struct event){ .type = EVENT_BRIDGE,
					     .u.bridge.fences_first = n->fences_first,
					     .u.bridge.sbd_covers = d->told_sbd });
	}
	if (memcmp(&now, &d->seen.votequorum, sizeof(now)) != 0)
		daemon_tell(w, i, &(struct event){ .type = EVENT_VOTEQUORUM, .u.votequorum = now });
}

static void feed_result(const struct world *w, struct daemon *d, bool fit, uint32_t run_ms)
{
	feed_fitness(&d->feed, &(struct fitness){ .known = true,
						  .fit = fit,
						  .score = fit,
						  .score_max = 1,
						  .holder_stays = w->plan->gateway,
						  .run_ms = run_ms,
						  .answered_ms = d->asked_ms });
}

static void feed_rechecks(struct world *w, uint32_t i)
{
	struct daemon *d = &w->node[i].daemon;
	uint64_t lost_ms = w->broken_ms + d->policy.token_ms + recheck_look_ms(&d->policy);
	bool broken = w->node[i].corosync.together && w->broken_ms > d->noticed_ms;

	if (broken && world_due(w, max_u64(lost_ms, d->service_stall_ms))) {
		d->noticed_ms = w->broken_ms;
		daemon_tell(w, i, &(struct event){ .type = EVENT_TOKEN_LOST });
	}
	if (d->seen.recheck_asked_ms > d->asked_ms) {
		d->asked_ms = d->seen.recheck_asked_ms;
		check_begin(w, i, &d->check);
	}
	if (check_ends(w, &d->check))
		feed_result(w, d, d->check.passes, CHECK_TIMEOUT_MS);
}

static void feed_node(struct world *w, uint32_t i)
{
	struct node *n = &w->node[i];
	struct daemon *d = &n->daemon;
	enum pair_timeouts timeouts = d->seen.timeouts;

	if (timeouts != PAIR_TIMEOUTS_AS_THEY_ARE && timeouts != n->corosync.timeouts) {
		d->policy = policy_of(w->plan, timeouts);
		n->corosync.timeouts = timeouts;
		n->corosync.timeout_ms = d->policy.timeout_ms;
		n->corosync.sync_timeout_ms = d->policy.sync_timeout_ms;
		feed_config(&d->feed, &d->policy, &nodes, false, 0);
	}
	if (w->plan->check_ms != 0)
		feed_rechecks(w, i);
	else if (w->plan->checks && (!d->seen.has_fitness || d->seen.fit != n->fit))
		feed_result(w, d, n->fit, 0);
	feed_weight(&d->feed, n->weight);
	if (d->leaves)
		feed_leave(&d->feed);
}

static void run_decider(struct world *w, uint32_t i)
{
	struct node *n = &w->node[i];
	struct daemon *d = &n->daemon;
	struct emitter to = { w, i };
	struct packet p;

	d->feed.user = &to;
	if (d->reported)
		feed_corosync(&d->feed, &d->report);
	d->reported = false;
	for (uint32_t k = 0; k < d->poll_count; k++)
		daemon_tell(w, i, &(struct event){ .type = EVENT_POLL_DONE, .u.poll = d->poll[k] });
	d->poll_count = 0;
	feed_facts(w, i);
	for (uint32_t k = 0; k < d->heard_count && world_due(w, d->service_stall_ms); k++) {
		n->corosync.met_peer |= d->heard[k].hello.node_id != i + 1;
		daemon_tell(w, i,
			    &(struct event){ .type = EVENT_PAIR_HELLO, .u.heard = d->heard[k] });
	}
	if (w->now_ms >= d->service_stall_ms)
		d->heard_count = 0;
	if (net_opened(w, i))
		tell_news(w, i, n->connection != nullptr ? QNET_OPENED : QNET_CLOSED,
			  (struct qnet_reply){});
	while (n->connection != nullptr && net_receive(w, n->connection, &n->connection->down, &p))
		tell_news(w, i, p.closes ? QNET_CLOSED : QNET_RECEIVED, p.reply);
	feed_node(w, i);
	if (world_due(w, d->decider_ms))
		daemon_tell(w, i, &(struct event){ .type = EVENT_TICK });
	if (world_due(w, d->decider_ms))
		world_blame(w, "a tick has left something due");
	d->feed.user = nullptr;
}

void daemon_remember(struct world *w, uint32_t i)
{
	struct node *n = &w->node[i];

	n->memory = n->release->pair_remember(&n->daemon.pair);
}

void daemon_start_decider(struct world *w, uint32_t i)
{
	struct node *n = &w->node[i];
	struct daemon *d = &n->daemon;
	struct identity me = { i + 1, rng_next(&w->rng) | 1, clock_ms(w, i), PROTOCOL_PAIR };
	struct publication left = d->publication;
	struct emitter to = { w, i };

	CHECK(n->release->pair_size <= sizeof(d->room));
	n->release->pair_init(&d->pair, &me);
	daemon_tell(w, i, &(struct event){ .type = EVENT_PAIR_PAST, .u.pair_past = n->memory });
	daemon_tell(w, i, &(struct event){ .type = EVENT_DECREE, .u.decree = n->decree });
	d->feed = (struct feed){ .emit = emit, .user = &to, .node_id = i + 1 };
	d->decider_stall_ms = 0;
	d->told_sbd = false;
	d->told_facts = (struct bridge_facts){};
	feed_config(&d->feed, &d->policy, &nodes, false, 0);
	feed_facts(w, i);
	feed_start(&d->feed, w->plan->check_ms != 0 ? &checks : nullptr, &d->report, &left);
	d->feed.user = nullptr;
}

/* ---- the voter ---- */

static void follow_corosync(struct world *w, uint32_t i)
{
	struct corosync *c = &w->node[i].corosync;
	struct daemon *d = &w->node[i].daemon;
	struct voter_state *s = &d->voter;
	uint64_t now_ms = clock_ms(w, i);

	if (s->host_life != c->life) {
		*s = (struct voter_state){ .host_life = c->life,
					   .unguided_ms = now_ms + d->policy.hold_ms };
		c->timeout_ms = d->policy.timeout_ms;
		c->sync_timeout_ms = d->policy.sync_timeout_ms;
		d->reported = true;
	}
	if (c->life != 0 && corosync_test(w, i) == RING_TEST_PASSED)
		c->registered = true;
	if (!ring_same(&s->ring, &c->ring) || s->registered != c->registered) {
		s->ring = c->ring;
		s->members = c->together ? (struct members){ 2, { 1, 2 } }
					 : (struct members){ 1, { i + 1 } };
		s->registered = c->registered;
		s->polled = false;
		d->reported = true;
	}
	if (d->reported)
		d->report = (struct voter_report){ .host_life = c->life,
						   .registered = c->registered,
						   .ring = c->ring,
						   .members = s->members };
	d->reported = d->reported || d->report.quorate != c->quorate;
	d->report.quorate = c->quorate;
	if (c->together && w->broken_ms == 0)
		d->report.peer_polls = w->node[1 - i].corosync.alive;
}

static void run_voter(struct world *w, uint32_t i)
{
	struct daemon *d = &w->node[i].daemon;
	const struct publication *p = &d->publication;
	struct voter_state *s = &d->voter;
	uint64_t now_ms = clock_ms(w, i);
	struct voter_order o;

	follow_corosync(w, i);
	if (vote_awaits_test(s) && corosync_test(w, i) == RING_TEST_PASSED)
		vote_confirmed(s);
	o = vote_next_poll(p, s, now_ms);
	if (o.answer == ANSWER_YES && !w->node[i].corosync.cast)
		o = vote_turn_on(p, s, corosync_test(w, i), now_ms);
	else
		s->asks_cover = false;
	/* The report of a yes needs room in the queue. */
	if (o.answer == ANSWER_YES && d->poll_count + 4 > POLLS)
		o.answer = ANSWER_NO;
	if (o.answer != ANSWER_SILENT) {
		s->polled = corosync_poll(w, i, o.answer == ANSWER_YES, &s->ring);
		s->polled_generation = p->generation;
		s->polled_answer = o.answer;
		s->polled_ms = now_ms;
		s->forced_no = o.forced_no;
		if (d->poll_count < POLLS)
			d->poll[d->poll_count++] = (struct event_poll){
				.generation = p->generation,
				.ring = s->ring,
				.answer = o.answer,
				.ok = s->polled,
				.turning_on = vote_turning_on(s),
				.start_ms = now_ms,
				.end_ms = now_ms,
			};
	}
	if (vote_awaits_test(s) || (s->host_life != 0 && !s->registered) ||
	    (p->answer == ANSWER_YES && !w->node[i].corosync.cast))
		o.again_ms = min_u64(o.again_ms, now_ms + 20);
	d->voter_ms = max_u64(world_ms(w, i, o.again_ms), w->now_ms + 1);
}

/* ---- the service ---- */

static bool is_in_group(const struct world *w, uint32_t i)
{
	const struct node *n = &w->node[i];

	return n->runs && !n->is_stock;
}

void daemon_deliver(struct world *w, uint32_t i, const struct pair_hello *hello)
{
	struct daemon *d = &w->node[i].daemon;

	if (!is_in_group(w, i) || d->heard_count == HELLOS)
		return;
	d->heard[d->heard_count++] = (struct pair_heard){
		.hello = *hello,
		.peer_listens = w->node[i].corosync.together &&
				(is_in_group(w, 1 - i) || d->saw_join),
	};
	d->saw_join = false;
}

static void run_service(struct world *w, uint32_t i)
{
	struct corosync *c = &w->node[i].corosync;
	struct daemon *d = &w->node[i].daemon;

	if (w->broken_ms == 0 && d->peer_listens != is_in_group(w, 1 - i)) {
		d->peer_listens = !d->peer_listens;
		d->has_hello = d->hello.node_id != 0;
	}
	if (!d->has_hello || !world_due(w, d->service_stall_ms))
		return;
	d->has_hello = false;
	if (c->life != 0 && !c->syncing && c->unsent_count < HELLOS)
		c->unsent[c->unsent_count++] = d->hello;
	w->next_ms = min_u64(w->next_ms, w->now_ms + 1);
}

void daemon_start(struct world *w, uint32_t i)
{
	struct daemon *d = &w->node[i].daemon;

	memset(d, 0, offsetof(struct daemon, poll));
	d->policy = policy_of(w->plan, w->node[i].corosync.timeouts);
	w->node[1 - i].daemon.saw_join = w->node[i].corosync.together;
	daemon_start_decider(w, i);
}

void daemon_run(struct world *w, uint32_t i)
{
	struct node *n = &w->node[i];
	struct daemon *d = &n->daemon;

	if (world_due(w, max_u64(d->voter_ms, d->voter_stall_ms)))
		run_voter(w, i);
	if (world_due(w, d->decider_stall_ms))
		run_decider(w, i);
	run_service(w, i);
	if (world_due(w, max_u64(d->voter_ms, d->voter_stall_ms)))
		world_stir(w);
	if (!d->seen.left || w->now_ms < d->voter_stall_ms)
		return;
	daemon_remember(w, i);
	n->runs = false;
	net_close(w, i);
	if (corosync_poll(w, i, false, &d->voter.ring) && corosync_test(w, i) != RING_TEST_WAIT)
		n->corosync.registered = n->corosync.alive = false;
}
