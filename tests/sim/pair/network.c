/* SPDX-License-Identifier: GPL-2.0-or-later */
/* pairsim: TCP between a node and the server. A cut path holds packets back until it is mended. */
#include "tests/sim/pair/world.h"

enum { CONNECT_TIMEOUT_MS = 8000, SYN_MS = 300 };

static uint64_t arrival_ms(struct world *w, uint32_t i)
{
	return w->now_ms + rng_range(&w->rng, w->node[i].latency_ms / 2, w->node[i].latency_ms);
}

void net_open(struct world *w, uint32_t i)
{
	net_close(w, i);
	w->node[i].opens_ms = arrival_ms(w, i) + 5;
	w->node[i].gives_up_ms = w->now_ms + CONNECT_TIMEOUT_MS;
	world_stir(w);
}

bool net_opened(struct world *w, uint32_t i)
{
	struct node *n = &w->node[i];

	if (n->opens_ms == 0 || !world_due(w, n->opens_ms))
		return false;
	if (n->cut && w->now_ms < n->gives_up_ms) {
		n->opens_ms = w->now_ms + SYN_MS;
		return world_due(w, n->opens_ms);
	}
	n->opens_ms = 0;
	for (uint32_t k = 0; k < CONNECTIONS && !n->cut && w->server.on; k++) {
		struct connection *c = &w->connection[k];

		if (c->at_client || c->at_server)
			continue;
		c->node = i;
		c->dead = false;
		c->at_client = c->at_server = true;
		c->up.count = c->down.count = 0;
		n->connection = c;
		break;
	}
	return true;
}

void net_close(struct world *w, uint32_t i)
{
	struct node *n = &w->node[i];

	if (n->connection != nullptr) {
		if (n->on)
			net_send(w, n->connection, &n->connection->up,
				 (struct packet){ .closes = true });
		n->connection->at_client = false;
	}
	n->connection = nullptr;
	n->opens_ms = 0;
}

void net_send(struct world *w, struct connection *c, struct pipe *pipe, struct packet packet)
{
	if (!(pipe == &c->up ? c->at_server : c->at_client))
		return;
	/* A full window ends the connection, so that there is never a gap. */
	if (pipe->count == PIPE_SIZE) {
		pipe->packet[(pipe->first + PIPE_SIZE - 1) % PIPE_SIZE].closes = true;
		return;
	}
	if (pipe->sent_ms != w->now_ms)
		pipe->arrives_ms = arrival_ms(w, c->node);
	pipe->sent_ms = w->now_ms;
	packet.at_ms = pipe->arrives_ms;
	pipe->packet[(pipe->first + pipe->count++) % PIPE_SIZE] = packet;
	w->next_ms = min_u64(w->next_ms, packet.at_ms);
}

bool net_receive(struct world *w, struct connection *c, struct pipe *pipe, struct packet *packet)
{
	if (pipe->count == 0 || c->dead || w->node[c->node].cut ||
	    !world_due(w, pipe->packet[pipe->first].at_ms))
		return false;
	*packet = pipe->packet[pipe->first];
	pipe->first = (pipe->first + 1) % PIPE_SIZE;
	pipe->count--;
	if (pipe == &c->down && !packet->closes)
		w->node[c->node].announced.answer_ms = w->now_ms;
	return true;
}
