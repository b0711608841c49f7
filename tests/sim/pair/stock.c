/* SPDX-License-Identifier: GPL-2.0-or-later */
/* pairsim: corosync-qdevice with its default times, and without wait_for_all. */
#include "tests/sim/pair/world.h"

enum { HEARTBEAT_MS = 8000, POLL_MS = 5000 };

static void send_request(struct world *w, uint32_t i, struct qnet_request r)
{
	struct connection *c = w->node[i].connection;

	r.init.node_id = i + 1;
	r.init.algorithm = w->plan->lms ? QNET_LMS : QNET_FFSPLIT;
	r.init.heartbeat_ms = HEARTBEAT_MS;
	r.init.tie_breaker = w->plan->tie_breaker;
	r.init.tie_node_id = 2;
	r.init.ring = r.list.ring = w->node[i].stock.ring;
	r.keep_active_partition = !w->plan->forgets_active;
	net_send(w, c, &c->up, (struct packet){ .request = r });
}

static void send_members(struct world *w, uint32_t i)
{
	struct node *n = &w->node[i];
	struct qnet_request r = { .type = QNET_NODE_LIST, .list.kind = QNET_MEMBERS };

	if (n->stock.check.ends_ms != 0)
		return;
	n->stock.fit = w->plan->check_ms != 0 ? n->stock.check.passes : n->fit;
	r.list.nodes.count = n->corosync.together ? 2 : 1;
	if (w->plan->checks)
		r.list.heuristics = n->stock.fit ? QNET_PASS : QNET_FAIL;
	send_request(w, i, r);
}

static void check_and_send(struct world *w, uint32_t i)
{
	if (w->plan->check_ms != 0)
		check_begin(w, i, &w->node[i].stock.check);
	send_members(w, i);
}

static void cast(struct world *w, uint32_t i, enum answer answer)
{
	struct stock *s = &w->node[i].stock;

	s->answer = answer;
	s->poll_ms = w->now_ms + POLL_MS;
	if (answer != ANSWER_SILENT)
		(void)corosync_poll(w, i, answer == ANSWER_YES, &s->ring);
}

static void disconnect(struct world *w, uint32_t i)
{
	struct stock *s = &w->node[i].stock;

	net_close(w, i);
	s->logged_in = s->awaits_echo = false;
	s->connect_ms = w->now_ms + rng_range(&w->rng, 100, 2000);
	cast(w, i, ANSWER_NO);
}

static void take_reply(struct world *w, uint32_t i, const struct qnet_reply *r)
{
	struct stock *s = &w->node[i].stock;

	if (r->type == QNET_INIT_REPLY) {
		s->logged_in = true;
		s->echo_ms = w->now_ms + HEARTBEAT_MS;
		send_request(w, i, (struct qnet_request){ .type = QNET_SET_OPTION });
		check_and_send(w, i);
		/* It also reports the quorum after each login, and so asks for the vote again. */
		s->syncing = true;
	}
	s->awaits_echo = s->awaits_echo && r->type != QNET_ECHO_REPLY;
	if ((r->vote == QNET_ACK || r->vote == QNET_NACK) && ring_same(&r->ring, &s->ring))
		cast(w, i, r->vote == QNET_ACK ? ANSWER_YES : ANSWER_NO);
	if (r->type == QNET_VOTE)
		send_request(w, i,
			     (struct qnet_request){ .type = QNET_VOTE_SEEN, .number = r->number });
}

void stock_start(struct world *w, uint32_t i)
{
	struct corosync *c = &w->node[i].corosync;

	w->node[i].stock = (struct stock){ .ring = c->ring };
	c->registered = true;
	c->timeout_ms = STOCK_TIMEOUT_MS;
	c->sync_timeout_ms = STOCK_SYNC_MS;
}

void stock_run(struct world *w, uint32_t i)
{
	struct node *n = &w->node[i];
	struct stock *s = &n->stock;
	bool reports_changes = w->plan->checks && w->plan->check_ms == 0 && !w->plan->lms;
	struct packet p;

	if (!ring_same(&s->ring, &n->corosync.ring)) {
		s->ring = n->corosync.ring;
		cast(w, i, s->logged_in ? ANSWER_SILENT : s->answer);
		if (s->logged_in)
			check_and_send(w, i);
	}
	if (s->logged_in && s->fit != n->fit && reports_changes)
		send_members(w, i);
	/* It reports the quorum after each new ring, and lms then decides again. After a login,
	 * that report follows the list of members, which waits for the heuristics. */
	if (s->logged_in && s->syncing && !n->corosync.syncing && w->plan->lms)
		send_members(w, i);
	s->syncing = n->corosync.syncing || (s->syncing && s->check.ends_ms != 0);
	if (net_opened(w, i)) {
		if (n->connection != nullptr)
			send_request(w, i, (struct qnet_request){ .type = QNET_INIT });
		else
			disconnect(w, i);
		s->echo_ms = w->now_ms + HEARTBEAT_MS;
	}
	while (n->connection != nullptr &&
	       net_receive(w, n->connection, &n->connection->down, &p)) {
		if (p.closes || p.reply.error != QNET_NO_ERROR)
			disconnect(w, i);
		else
			take_reply(w, i, &p.reply);
	}
	if (check_ends(w, &s->check) && s->logged_in)
		send_members(w, i);
	if (n->connection != nullptr && world_due(w, s->echo_ms)) {
		if (s->awaits_echo || !s->logged_in) {
			disconnect(w, i);
		} else {
			send_request(w, i, (struct qnet_request){ .type = QNET_ECHO });
			s->awaits_echo = true;
			s->echo_ms = w->now_ms + HEARTBEAT_MS;
		}
		world_stir(w);
	}
	if (n->connection == nullptr && n->opens_ms == 0 && world_due(w, s->connect_ms))
		net_open(w, i);
	if (world_due(w, s->poll_ms))
		cast(w, i, s->answer);
	(void)world_due(w, s->poll_ms);
}
