/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds the winner of a split by running the cluster's own protocol. Each node's decider and voter
 * run in virtual time, with a fault-free disk or qnetd in memory.
 */
#ifndef QARBCTL_PREDICT_PREDICT_H
#define QARBCTL_PREDICT_PREDICT_H

#include "model/report/status.h"

struct predict_split {
	uint32_t count;
	struct members part[NODES_MAX]; /* a node that is in no part has lost its power */
	struct members unfit;		/* nodes that were already unfit before the split */
	struct members unable;		/* nodes that could not run resources before the split */
	struct members cut_off;		/* nodes that cannot get the vote */
	/* For a cold start: the nodes that ran last before the whole cluster went down. */
	struct members last;
	bool fences_first; /* of Pacemaker; it only shortens waits with a qnetd */
};

struct predict_result {
	uint32_t winner;     /* index of the part, or the number of parts if none has the vote */
	bool whole;	     /* every node of the winner has the vote */
	bool doubled;	     /* two parts have the vote: a bug */
	bool cold;	     /* no part has the vote, because of cold_start */
	enum rank_step step; /* the criterion of the ranking that decided */
	uint64_t after_ms;   /* time from the split until the last node of the winner polls yes */
};

/* Start all nodes in one ring. in: weight, indexed like the list.
 * returns: whether all of them got the vote. */
bool predict_begin(const struct policy *p, const struct nodelist *list, const uint32_t *weight);
/* Simulate one split. Every call begins with the ring of predict_begin(). */
void predict_run(const struct predict_split *s, struct predict_result *r);

#endif
