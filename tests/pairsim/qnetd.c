/* SPDX-License-Identifier: GPL-2.0-or-later */
/* pairsim: corosync-qnetd, for two nodes. tests/unit/test_qnetd.c checks the real one. */
#include "tests/pairsim/world.h"

static bool is_in(const struct world *w, uint32_t i)
{
	return w->server.session[i].connection != NULL;
}

static void send_reply(struct world *w, struct connection *c, struct qnet_reply reply)
{
	net_send(w, c, &c->down, (struct packet){ .reply = reply });
}

static void send_vote(struct world *w, uint32_t i, enum qnet_vote vote)
{
	struct session *s = &w->server.session[i];

	world_say(w, i, "is sent %s for ring %u", vote == QNET_ACK ? "ACK" : "NACK",
		  (unsigned)s->ring.seq);
	send_reply(
		w, s->connection,
		(struct qnet_reply){
			.type = QNET_VOTE, .number = ++s->number, .ring = s->ring, .vote = vote });
}

static int score(const struct session *s)
{
	return (s->heuristics == QNET_PASS) - (s->heuristics == QNET_FAIL);
}

/* Which of two nodes in different rings wins? */
static uint32_t better_node(const struct server *v, bool keeps_active)
{
	if (score(&v->session[0]) != score(&v->session[1]))
		return score(&v->session[1]) > score(&v->session[0]);
	if (keeps_active && v->active[0] != v->active[1])
		return v->active[1];
	return v->session[0].login.tie_breaker != TIE_LOWEST;
}

/* ---- ffsplit ---- */

static bool send_due_votes(struct world *w, enum qnet_vote vote)
{
	bool sent = false;

	w->server.sending = vote;
	for (uint32_t i = 0; i < 2; i++) {
		if (is_in(w, i) && w->server.session[i].due == vote) {
			send_vote(w, i, vote);
			sent = true;
		}
	}
	return sent;
}

static void ffsplit_decide(struct world *w)
{
	struct server *v = &w->server;
	struct session *s = v->session;
	bool both = is_in(w, 0) && is_in(w, 1);
	uint32_t best = is_in(w, 1);

	v->sending = QNET_WAIT;
	if ((is_in(w, 0) && !s[0].has_members) || (is_in(w, 1) && !s[1].has_members) ||
	    (both && (s[0].together || s[1].together) && !ring_same(&s[0].ring, &s[1].ring)))
		return;
	if (both)
		best = better_node(v, s[0].login.keep_active && s[1].login.keep_active);
	for (uint32_t i = 0; i < 2; i++) {
		v->active[i] = is_in(w, best) && (i == best || s[best].together);
		s[i].due = v->active[i] ? QNET_ACK : QNET_NACK;
	}
	if (!send_due_votes(w, QNET_NACK))
		(void)send_due_votes(w, QNET_ACK);
}

/* A late confirmation of an earlier vote cancels the vote that is due. */
static void ffsplit_confirm(struct world *w, uint32_t i, uint32_t number)
{
	struct session *s = w->server.session;

	if (number != s[i].number)
		return;
	s[i].due = QNET_NO_CHANGE;
	if (w->server.sending == QNET_NACK && !(is_in(w, 1 - i) && s[1 - i].due == QNET_NACK))
		(void)send_due_votes(w, QNET_ACK);
}

/* ---- lms: it answers only the node that asks, and ranks the lists that it has stored ---- */

static enum qnet_vote lms_decide(struct world *w, uint32_t i, const struct ring_id *ring)
{
	struct session *s = &w->server.session[i];
	const struct session *other = &w->server.session[1 - i];

	s->again_ms = 0;
	if (!is_in(w, 1 - i))
		return s->due = QNET_ACK;
	if ((s->together || other->together) && !ring_same(ring, &other->ring)) {
		s->again_ms = w->now_ms + s->login.heartbeat_ms / 4;
		return s->due = QNET_WAIT;
	}
	if (ring_same(&s->ring, &other->ring))
		return s->due = QNET_ACK;
	if (s->due == 0 && other->due == QNET_ACK && !ring_same(ring, &other->ring))
		return QNET_NACK;
	return s->due = ring_same(&w->server.session[better_node(&w->server, false)].ring, ring)
				? QNET_ACK
				: QNET_NACK;
}

/* ---- sessions ---- */

void qnetd_drop(struct world *w, struct connection *c, bool tell)
{
	struct session *s = &w->server.session[c->node];

	if (tell)
		net_send(w, c, &c->down, (struct packet){ .closes = true });
	c->at_server = false;
	if (s->connection != c)
		return;
	world_say(w, c->node, "is dropped by the server");
	if (w->now_ms < s->heard_ms + s->login.heartbeat_ms * 3 / 2 ||
	    !w->node[c->node].fences_first)
		world_forgets(w, c->node);
	s->connection = NULL;
	if (!w->server.on || s->login.algorithm != QNET_FFSPLIT)
		return;
	if (is_in(w, 1 - c->node) && !w->server.session[1 - c->node].has_nodes &&
	    !w->node[1 - c->node].is_stock)
		world_blame(w, "the server crashes");
	ffsplit_decide(w);
}

void qnetd_stop(struct world *w)
{
	w->server.on = w->server.active[0] = w->server.active[1] = false;
	for (uint32_t k = 0; k < CONNECTIONS; k++) {
		if (w->connection[k].at_server)
			qnetd_drop(w, &w->connection[k], true);
	}
}

static void take_login(struct world *w, struct connection *c, const struct packet *p)
{
	struct qnet_reply r = { .type = QNET_INIT_REPLY, .knows_keep_active_partition = true };

	if (is_in(w, c->node))
		r.error = QNET_ERROR_SAME_NODE_ID;
	else if (is_in(w, 1 - c->node) &&
		 w->server.session[1 - c->node].login.algorithm != p->login.algorithm)
		r.error = QNET_ERROR_OTHER_ALGORITHM;
	else
		w->server.session[c->node] = (struct session){
			.connection = c, .login = p->login, .ring = p->ring, .heard_ms = w->now_ms
		};
	send_reply(w, c, r);
}

static void take_list(struct world *w, uint32_t i, const struct packet *p)
{
	struct session *s = &w->server.session[i];
	struct qnet_reply r = { .type = QNET_NODE_LIST_REPLY,
				.number = p->number,
				.list = p->list,
				.ring = p->ring,
				.vote = QNET_NO_CHANGE };

	s->has_nodes = true;
	if (p->list == QNET_MEMBERS) {
		if (s->login.algorithm == QNET_LMS)
			r.vote = lms_decide(w, i, &p->ring);
		s->has_members = true;
		s->ring = p->ring;
		s->together = p->together;
		s->heuristics = p->heuristics;
		if (s->login.algorithm == QNET_FFSPLIT)
			ffsplit_decide(w);
	}
	send_reply(w, s->connection, r);
}

static void set_options(struct session *s, const struct pair_login *login)
{
	s->login.heartbeat_ms = login->heartbeat_ms;
	s->login.keep_active = login->keep_active;
}

static void take_packet(struct world *w, struct connection *c, const struct packet *p)
{
	struct session *s = &w->server.session[c->node];

	if (p->closes)
		qnetd_drop(w, c, true);
	else if (p->type == QNET_INIT)
		take_login(w, c, p);
	if (s->connection != c)
		return;
	s->heard_ms = w->now_ms;
	if (p->type == QNET_SET_OPTION)
		set_options(s, &p->login);
	else if (p->type == QNET_ECHO)
		send_reply(w, c,
			   (struct qnet_reply){ .type = QNET_ECHO_REPLY, .number = p->number });
	else if (p->type == QNET_NODE_LIST)
		take_list(w, c->node, p);
	else if (p->type == QNET_VOTE_SEEN && s->login.algorithm == QNET_FFSPLIT)
		ffsplit_confirm(w, c->node, p->number);
}

void qnetd_run(struct world *w)
{
	struct packet p;

	for (uint32_t k = 0; k < CONNECTIONS; k++) {
		struct connection *c = &w->connection[k];

		while (c->at_server && net_receive(w, c, &c->up, &p))
			take_packet(w, c, &p);
		/* Its node has lost power before the login. */
		if (c->at_server && !c->at_client && (c->up.count == 0 || c->dead) &&
		    w->server.session[c->node].connection != c)
			c->at_server = false;
	}
	for (uint32_t i = 0; i < 2; i++) {
		struct session *s = &w->server.session[i];

		if (is_in(w, i) && s->again_ms != 0 && world_due(w, s->again_ms)) {
			enum qnet_vote vote = lms_decide(w, i, &s->ring);

			if (vote != QNET_WAIT)
				send_vote(w, i, vote);
			world_stir(w);
		}
		if (is_in(w, i) && world_due(w, s->heard_ms + s->login.heartbeat_ms * 3 / 2))
			qnetd_drop(w, s->connection, true);
	}
}
