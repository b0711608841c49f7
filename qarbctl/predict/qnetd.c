/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Connects two nodes to the model of corosync-qnetd, and carries their hellos. */
#include "base/check.h"
#include "qarbctl/predict/world.h"
#include "rules/timing.h"

static struct qnet_news *add_news(struct qnetd_client *c, enum qnet_news_type type)
{
	CHECK(c->news_count < QNETD_CLIENT_QUEUE);
	c->news[c->news_count] = (struct qnet_news){ .type = type, .connection = c->connection };
	return &c->news[c->news_count++];
}

static void send_reply(void *user, uint32_t i, const struct qnet_reply *reply)
{
	struct world *w = user;

	add_news(&w->client[i], QNET_RECEIVED)->reply = *reply;
}

/* The nodes boot together, long after the server has dropped them. */
static void qnetd_start(struct world *w, uint32_t i)
{
	w->server = (struct qnetd_model){ .send = send_reply, .user = w };
	w->client[i] = (struct qnetd_client){};
}

static void qnetd_take(struct world *w, uint32_t i, const struct actions *out)
{
	struct qnetd_client *c = &w->client[i];

	for (const struct action *a = out->action; a < out->action + out->count; a++) {
		if (a->type == ACTION_QNETD && w->node[i].up) {
			CHECK(c->order_count < QNETD_CLIENT_QUEUE);
			c->order[c->order_count++] = a->u.order;
		} else if (a->type == ACTION_PAIR_HELLO) {
			c->hello = a->u.pair_hello;
			c->greets = true;
		}
	}
}

static void carry_order(struct world *w, uint32_t i, const struct qnet_order *order)
{
	if (order->type == QNET_CLOSE) {
		qnetd_model_drop(&w->server, i);
	} else if (order->type == QNET_OPEN) {
		w->client[i].connection = order->connection;
		(void)add_news(&w->client[i], QNET_OPENED);
	} else if (order->request.type == QNET_INIT) {
		struct qnet_reply reply = qnetd_model_login(&w->server, i, &order->request,
							    w->now_ms);

		send_reply(w, i, &reply);
	} else if (w->server.session[i].logged_in) {
		qnetd_model_take(&w->server, i, &order->request, w->now_ms);
	}
}

/* The nodes take turns, so that neither wins by being first. */
static void carry_orders(struct world *w)
{
	struct qnetd_client *c = w->client;

	for (uint32_t k = 0; k < max_u32(c[0].order_count, c[1].order_count); k++)
		for (uint32_t i = 0; i < 2; i++)
			if (k < c[i].order_count)
				carry_order(w, i, &c[i].order[k]);
	c[0].order_count = c[1].order_count = 0;
}

static void carry_news(struct world *w, uint32_t i)
{
	struct qnetd_client *c = &w->client[i];

	for (uint32_t k = 0; k < c->news_count && w->node[i].up; k++)
		node_emit(&w->node[i],
			  &(struct event){ .type = EVENT_QNETD, .u.news = c->news[k] });
	c->news_count = 0;
}

/* A node ignores the hellos of another ring. */
static void carry_hello(struct world *w, struct qnetd_client *from)
{
	struct event e = { .type = EVENT_PAIR_HELLO,
			   .u.heard = { .hello = from->hello, .peer_listens = true } };

	from->greets = false;
	for (uint32_t i = 0; i < w->nodes.count; i++)
		if (w->node[i].up)
			node_emit(&w->node[i], &e);
}

static void qnetd_run(struct world *w)
{
	carry_orders(w);
	for (uint32_t i = 0; i < w->nodes.count; i++) {
		/* The worst case: a node dies just after a message to the server. */
		if (w->node[i].up)
			w->server.session[i].heard_ms = w->now_ms;
		else if (w->now_ms >= qnetd_model_overdue_ms(&w->server, i))
			qnetd_model_drop(&w->server, i);
		carry_news(w, i);
		if (w->client[i].greets)
			carry_hello(w, &w->client[i]);
	}
}

static uint64_t qnetd_patience_ms(const struct policy *p)
{
	return 2 * (timing_qnetd_takeover_ms(p) + timing_qnetd_counted_ms(p) + p->hold_ms);
}

const struct world_arbiter world_qnetd = {
	.nodes_max = 2,
	.start = qnetd_start,
	.take = qnetd_take,
	.run = qnetd_run,
	.patience_ms = qnetd_patience_ms,
};
