/* SPDX-License-Identifier: GPL-2.0-or-later */
/* pairsim: corosync-qdevice with its default times, and without wait_for_all. */
#include "tests/pairsim/world.h"

enum { HEARTBEAT_MS = 8000, POLL_MS = 5000 };

static void send_packet(struct world *w, uint32_t i, struct packet p)
{
	struct connection *c = w->node[i].connection;

	p.login = (struct pair_login){
		.algorithm = w->plan->lms ? QNET_LMS : QNET_FFSPLIT,
		.heartbeat_ms = HEARTBEAT_MS,
		.tie_breaker = w->plan->tie_breaker,
		.keep_active = !w->plan->forgets_active,
	};
	p.ring = w->node[i].stock.ring;
	net_send(w, c, &c->up, p);
}

static void send_members(struct world *w, uint32_t i)
{
	struct node *n = &w->node[i];

	if (n->stock.check.ends_ms != 0)
		return;
	n->stock.fit = w->plan->check_ms != 0 ? n->stock.check.passes : n->fit;
	send_packet(w, i,
		    (struct packet){ .type = QNET_NODE_LIST,
				     .list = QNET_MEMBERS,
				     .together = n->corosync.together,
				     .heuristics = !w->plan->checks ? QNET_NO_HEURISTICS
						   : n->stock.fit   ? QNET_PASS
								    : QNET_FAIL });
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
		send_packet(w, i, (struct packet){ .type = QNET_SET_OPTION });
		check_and_send(w, i);
	}
	s->awaits_echo = s->awaits_echo && r->type != QNET_ECHO_REPLY;
	if ((r->vote == QNET_ACK || r->vote == QNET_NACK) && ring_same(&r->ring, &s->ring))
		cast(w, i, r->vote == QNET_ACK ? ANSWER_YES : ANSWER_NO);
	if (r->type == QNET_VOTE)
		send_packet(w, i, (struct packet){ .type = QNET_VOTE_SEEN, .number = r->number });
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
	/* It reports the quorum after each new ring, and lms then decides again. */
	if (s->logged_in && s->syncing && !n->corosync.syncing && w->plan->lms)
		send_members(w, i);
	s->syncing = n->corosync.syncing;
	if (net_opened(w, i)) {
		if (n->connection != NULL)
			send_packet(w, i, (struct packet){ .type = QNET_INIT });
		else
			disconnect(w, i);
		s->echo_ms = w->now_ms + HEARTBEAT_MS;
	}
	while (n->connection != NULL && net_receive(w, n->connection, &n->connection->down, &p)) {
		if (p.closes || p.reply.error != QNET_NO_ERROR)
			disconnect(w, i);
		else
			take_reply(w, i, &p.reply);
	}
	if (check_ends(w, &s->check) && s->logged_in)
		send_members(w, i);
	if (n->connection != NULL && world_due(w, s->echo_ms)) {
		if (s->awaits_echo || !s->logged_in) {
			disconnect(w, i);
		} else {
			send_packet(w, i, (struct packet){ .type = QNET_ECHO });
			s->awaits_echo = true;
			s->echo_ms = w->now_ms + HEARTBEAT_MS;
		}
		world_stir(w);
	}
	if (n->connection == NULL && n->opens_ms == 0 && world_due(w, s->connect_ms))
		net_open(w, i);
	if (world_due(w, s->poll_ms))
		cast(w, i, s->answer);
	(void)world_due(w, s->poll_ms);
}
