/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Splits of a cluster into partitions ("parts"): which one the arbiter prefers, and whose fencing
 * Pacemaker delays because of priority-fencing-delay. */
#ifndef QARB_CRM_SPLIT_H
#define QARB_CRM_SPLIT_H

#include "crm-snippets/cluster_config.h"

enum { RANKING_NODES_MAX = 16 };

/* The properties of each node that the arbiter and priority-fencing-delay take into account. */
struct ranking {
	size_t count;
	const struct cluster_node *node[RANKING_NODES_MAX];
	long votes[RANKING_NODES_MAX];
	long weight[RANKING_NODES_MAX];	  /* from agents and from "workload: auto" */
	long priority[RANKING_NODES_MAX]; /* the sum of its resources' priorities */
	unsigned unable;		  /* a bit for each node that cannot run resources */
};

/* Count each resource on the node where it runs or would start. A resource without a preference
 * counts on the node that tie_breaker ranks last. returns: false if the cluster is too large. */
bool ranking_compute(const struct cluster_config *cfg, struct ranking *r);

/* A partition is a bit mask of the indexes in struct ranking. */
struct split {
	size_t count;
	unsigned part[RANKING_NODES_MAX];
};

/* returns: the index of the partition that gets the vote; s->count if none does. */
size_t split_winner(const struct cluster_config *cfg, const struct ranking *r,
		    const struct split *s);
/* Find a split into few partitions that `part` wins. out: s, with `part` at index 0.
 * returns: false if there is none. */
bool split_won_by(const struct cluster_config *cfg, const struct ranking *r, unsigned part,
		  struct split *s);

/* The nodes that this partition fences with a delay: those outside it with the highest priority.
 * There is no delay if it has more than half of the nodes, or if all priorities are equal. */
unsigned split_delayed(const struct ranking *r, unsigned part);
/* Does this partition have a node with the highest priority? */
bool split_favoured(const struct ranking *r, unsigned part);

/* Call take() for each split into partitions with equal votes, until it returns true.
 * returns: whether it did. */
bool split_each(const struct ranking *r, bool (*take)(const struct split *s, void *data),
		void *data);

#endif
