/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the files of this directory share: the simulated cluster. */
#ifndef QARBCTL_PREDICT_WORLD_H
#define QARBCTL_PREDICT_WORLD_H

#include "protocol/protocol.h"
#include "rules/feed.h"
#include "rules/qnetd_model.h"

/* One node: its decider and its voter. */
struct node {
	struct protocol protocol;
	struct feed feed;
	struct voter_report corosync;
	bool up;
	struct publication pub;
	struct voter_state voter;
	bool cold;	 /* it has logged that cold_start denies it the vote */
	uint64_t yes_ms; /* when it began to poll yes; 0 if its last poll was not a yes */
};

/* A node's slot on the disk, and its request. */
struct disk_client {
	struct slot slot;
	uint8_t newest; /* copy */
	bool io_due;
	struct action io; /* the write or read that is due */
	uint64_t submit_ms;
	struct slot block;
};

enum { QNETD_CLIENT_QUEUE = 32 };

/* A node's messages that are under way. */
struct qnetd_client {
	uint64_t connection;
	uint32_t order_count, news_count;
	struct qnet_order order[QNETD_CLIENT_QUEUE];
	struct qnet_news news[QNETD_CLIENT_QUEUE];
	bool greets;
	struct pair_hello hello;
};

/* The arrays are indexed like the node list. */
struct world {
	struct policy policy;
	struct nodelist nodes;
	uint64_t now_ms;
	struct disk_client disk[NODES_MAX];
	struct qnetd_model server;
	struct qnetd_client client[2];
	/* Only the first nodes.count are ever touched, so the others take no memory. */
	struct node node[NODES_MAX];
};

/* The arbiter of one protocol. Events reach a node through its feed. */
struct world_arbiter {
	uint32_t nodes_max;
	/* Node i has booted. */
	void (*start)(struct world *w, uint32_t i);
	/* Take those of its actions that concern the arbiter. */
	void (*take)(struct world *w, uint32_t i, const struct actions *out);
	/* Deliver what is due in this millisecond. */
	void (*run)(struct world *w);
	/* An upper bound for any decision, except for the lease of a lone node. */
	uint64_t (*patience_ms)(const struct policy *p);
};

extern const struct world_arbiter world_disk, world_qnetd;

static inline void node_emit(struct node *n, struct event *e)
{
	n->feed.emit(n->feed.user, e);
}

#endif
