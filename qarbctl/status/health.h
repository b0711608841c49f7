/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The health of the whole cluster, as the status of one node shows it. */
#ifndef QARBCTL_STATUS_HEALTH_H
#define QARBCTL_STATUS_HEALTH_H

#include "qarbctl/status/statustext.h"

enum health_verdict { HEALTH_HEALTHY = 0, HEALTH_AT_RISK, HEALTH_UNPROTECTED, HEALTH_NO_QUORUM };

extern const char *const health_words[HEALTH_NO_QUORUM + 1];  /* for programs */
extern const char *const health_titles[HEALTH_NO_QUORUM + 1]; /* for people */

struct health_node {
	uint32_t node_id;
	char name[NAME_SIZE];
	const struct peer_status *peer; /* never NULL */
	const char *note;		/* what is wrong with the node itself, or empty */
	enum answer vote;		/* ANSWER_SILENT: not known */
	uint32_t reached, lost;		/* one bit for each arbiter */
	bool cut_off;			/* its qarbd runs and knows that it has lost an arbiter */
	uint64_t lost_ms[ARBITERS_MAX]; /* for how long; UINT64_MAX: not known */
};

/* Sets of nodes have one bit for each index of node[], which is that of the node list. */
struct health {
	const struct ipc_response *r;
	const struct ipc_status *s;
	enum health_verdict verdict;
	char problem[STATUS_TEXT_SIZE], advice[STATUS_TEXT_SIZE];
	char next[STATUS_TEXT_SIZE]; /* what is about to happen, or empty */
	struct health_node node[NODES_MAX];
	uint64_t self, members;
	uint64_t voters;      /* members that have the vote, or have only yielded it */
	uint64_t able;	      /* members that can run resources */
	uint64_t fatal_nodes; /* the cluster would not survive the loss of one of these */
	uint32_t reached, lost, fatal_arbiters; /* reached, lost: by any member */
	uint32_t without_storage;		/* witnesses that cannot record a change */
	bool survives_split;			/* certainly, however it splits in two */
};

/* returns: the health, which points into r and is valid until the next call. */
const struct health *health_judge(const struct ipc_response *r);
/* Let health_judge() report a problem that qarbd's status does not show, if there is no other one.
 * in: texts that last until the next call; NULL for no problem. */
void health_note(const char *problem, const char *advice);
/* returns: a text as status_text(). in: last, the word between the last two names. */
const char *health_names(const struct health *h, uint64_t set, bool arbiters, const char *last);
/* in: rows, how many nodes to show at most. */
void health_print(const struct health *h, uint32_t rows);
void health_print_table(const struct health *h, uint32_t rows);

#endif
