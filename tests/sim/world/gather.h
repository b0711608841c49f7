/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: totem's wait for consensus, and the service that ends it. Only with end_consensus. */
#ifndef QARB_SIM_GATHER_H
#define QARB_SIM_GATHER_H

#include "rules/gather.h"

struct ev;
struct node;
struct world;

/* Totem on one node, in one corosync instance. Masks are by node index. */
struct totem {
	uint64_t broken_at; /* when its ring broke; 0: the ring works */
	uint64_t token_at;  /* when it will miss the token; 0: it will not */
	bool gathers;
	uint64_t began_at; /* this wait */
	uint64_t answered; /* since it last began to gather */
	uint64_t failed;   /* dropped in this wait */
	struct gather_counts counts;
	uint64_t hears;	     /* since counted_at */
	uint64_t counted_at; /* the packets and joins are counted until then */
	struct totem_link {
		uint64_t packets;
		uint64_t up_at;	  /* when it last came up */
		uint64_t down_at; /* when it failed, not counting moments in which it was back */
	} link[NODES_MAX];
};

/* The service's thread for corosync. */
struct ender {
	struct gather gather;
	uint32_t epoch; /* of the service */
	struct sight sight;
};

/* gather.c */
void gather_topology(struct world *w);			/* connectivity has changed */
void gather_committed(struct world *w, struct node *n); /* n takes part in a new ring */
void gather_count(struct world *w, struct node *n);	/* bring n's counters up to date */
void gather_token_lost(struct world *w, struct node *n, const struct ev *e);
void gather_force(struct world *w, struct node *n); /* runtime.force_gather is written */

/* ender.c */
void ender_start(struct world *w, struct node *n); /* corosync has started */
void ender_step(struct world *w, struct node *n, const struct ev *e);

#endif
