/* SPDX-License-Identifier: GPL-2.0-or-later */
/* pairsim: the connections of corosync-qnetd. rules/qnetd_model.h makes its decisions. */
#include "tests/sim/pair/world.h"

static void send_reply(void *user, uint32_t i, const struct qnet_reply *r)
{
	struct world *w = user;
	struct connection *c = w->server.connection[i];

	if (r->type == QNET_VOTE)
		world_say(w, i, "is sent %s for ring %u", r->vote == QNET_ACK ? "ACK" : "NACK",
			  (unsigned)r->ring.seq);
	net_send(w, c, &c->down, (struct packet){ .reply = *r });
}

static bool crashes_server(const struct qnetd_session *remaining)
{
	return remaining->logged_in && remaining->algorithm == QNET_FFSPLIT &&
	       !remaining->has_nodes;
}

void qnetd_drop(struct world *w, struct connection *c, bool tell)
{
	struct qnetd_model *m = &w->server.model;
	uint32_t i = c->node;

	if (tell)
		net_send(w, c, &c->down, (struct packet){ .closes = true });
	c->at_server = false;
	if (w->server.connection[i] != c)
		return;
	world_say(w, i, "is dropped by the server");
	if (w->now_ms < qnetd_model_overdue_ms(m, i))
		world_forgets(w, i);
	else if (!w->node[i].fences_first)
		world_drops(w, i);
	w->server.connection[i] = nullptr;
	if (!w->server.on)
		return;
	if (crashes_server(&m->session[1 - i]) && !w->node[1 - i].is_stock)
		world_blame(w, "the server crashes");
	qnetd_model_drop(m, i);
}

void qnetd_start(struct world *w)
{
	w->server.on = true;
	w->server.model.send = send_reply;
	w->server.model.user = w;
}

void qnetd_stop(struct world *w)
{
	w->server.on = false;
	for (uint32_t k = 0; k < CONNECTIONS; k++) {
		if (w->connection[k].at_server)
			qnetd_drop(w, &w->connection[k], true);
	}
	w->server.model = (struct qnetd_model){};
}

static void take_login(struct world *w, struct connection *c, const struct qnet_request *login)
{
	struct qnet_reply r = qnetd_model_login(&w->server.model, c->node, login, w->now_ms);

	if (r.error == QNET_NO_ERROR)
		w->server.connection[c->node] = c;
	net_send(w, c, &c->down, (struct packet){ .reply = r });
}

static void take_packet(struct world *w, struct connection *c, const struct packet *p)
{
	if (p->closes)
		qnetd_drop(w, c, true);
	else if (p->request.type == QNET_INIT)
		take_login(w, c, &p->request);
	else if (w->server.connection[c->node] == c)
		qnetd_model_take(&w->server.model, c->node, &p->request, w->now_ms);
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
		    w->server.connection[c->node] != c)
			c->at_server = false;
	}
	for (uint32_t i = 0; i < 2; i++) {
		struct qnetd_model *m = &w->server.model;

		if (m->session[i].retry_ms != 0 && world_due(w, m->session[i].retry_ms)) {
			qnetd_model_retry(m, i, w->now_ms);
			world_stir(w);
		}
		if (world_due(w, qnetd_model_overdue_ms(m, i)))
			qnetd_drop(w, w->server.connection[i], true);
	}
}
