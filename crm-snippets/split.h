/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * crm-snippets: splits of a cluster into two or more parts; which part the arbiter prefers, and
 * whose fencing by that part Pacemaker's priority-fencing-delay puts off.
 */
#ifndef QARB_CRM_SPLIT_H
#define QARB_CRM_SPLIT_H

#include "crm-snippets/cluster_config.h"

enum { RANKING_NODES_MAX = 16 };

/* What both go by. */
struct ranking {
	size_t count;
	const struct cluster_node *node[RANKING_NODES_MAX];
	long votes[RANKING_NODES_MAX];
	long weight[RANKING_NODES_MAX];	  /* of its agents, and with workload_auto its services */
	long priority[RANKING_NODES_MAX]; /* Pacemaker's sum for what runs there */
	unsigned unable;		  /* a bit for each node that cannot run resources */
};

/* Where things run, or would be started; what may as well run anywhere is where the tie-breaker
 * looks last.  returns: false: the cluster is too large to be tried. */
bool ranking_compute(const struct cluster_config *cfg, struct ranking *r);

/* A part is a set of nodes: a bit for each index of struct ranking. */
struct split {
	size_t count;
	unsigned part[RANKING_NODES_MAX];
};

/* returns: the index of the part that gets the vote, s->count: none does. */
size_t split_winner(const struct cluster_config *cfg, const struct ranking *r,
		    const struct split *s);
/* A split that this part wins, of as few parts as come easily; it is part 0.  returns: false: it
 * wins none. */
bool split_won_by(const struct cluster_config *cfg, const struct ranking *r, unsigned part,
		  struct split *s);

/* The nodes whose fencing by this part Pacemaker delays: all of the highest priority outside of it,
 * unless it has more than half of the nodes, or all nodes have the same priority. */
unsigned split_delayed(const struct ranking *r, unsigned part);
/* Has this part a node of the highest priority, so that its own fencing would be delayed too? */
bool split_favoured(const struct ranking *r, unsigned part);

/* Show each split in which all parts have the same votes to take(), until that returns true.
 * returns: whether it did. */
bool split_each(const struct ranking *r, bool (*take)(const struct split *s, void *data),
		void *data);

#endif
