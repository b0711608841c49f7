/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Asks Pacemaker's scheduler what is lost with each node that qarbd may remove, and whether any
 * service may run on this node. A child process does the work, so the bridge never waits.
 */
#ifndef QARB_FENCE_BRIDGE_REPORT_FORECAST_H
#define QARB_FENCE_BRIDGE_REPORT_FORECAST_H

#include <sys/types.h>

#include "cib/scheduler/loss.h"
#include "cib/cluster_state.h"
#include "wire/evictwire.h"

enum {
	FORECAST_TIMEOUT_MS = 15000,
	FORECAST_RETRY_MS = 10000, /* after a failure */
	/* An answer outlasts its CIB by this time, or a busy cluster would never have one. */
	FORECAST_STALE_MS = 3000,
	FORECAST_PAUSE_MS = 500,
	/* The question about this node waits for this multiple of its last CPU time. */
	FORECAST_REST_FACTOR = 20,
};

struct forecast_item {
	uint32_t node_id;
	bool wanted;
	uint64_t wanted_ms; /* since when, with this question */
	struct cibloss_question question;
	struct cibloss answer;
	uint64_t version;     /* of the CIB that the answer is for; 0: there is no answer */
	uint64_t drbd_digest; /* of DRBD's state; 0: the answer depends only on the CIB */
	uint64_t current_ms;  /* when the answer arrived, or last matched the CIB */
	uint64_t next_ms;     /* it is not asked again before then */
};

/* Initialise it to zero, except for `log` and `cib`. */
struct forecast {
	[[gnu::format(printf, 2, 3)]]
	void (*log)(int level, const char *format, ...);
	const xmlNode *(*cib)(void); /* returns: the root element of the current CIB, or nullptr */
	uint64_t version;	     /* counts the changes of the CIB */
	uint64_t date_ms;	     /* when rules with a date last counted as a change */
	bool borrows_data;	     /* `own` is about a DRBD primary, not about an idle node */
	uint32_t own_node_id;
	struct forecast_item node[NODES_MAX]; /* by index of evict_answer.node */
	struct forecast_item own;	      /* only answer.total is used */
	struct {
		pid_t pid; /* 0: none runs */
		int fd;
		struct forecast_item *item; /* nullptr if the answer is no longer needed */
		uint64_t version;
	} child;
};

/* The CIB has come, changed or gone. */
void forecast_note_change(struct forecast *f);
/* Collect an answer, and start the next question. Call this about twice a second.
 * in: a, qarbd's last answer; hung, the set of its nodes that hang; own, of this node.
 * out: facts, whose nodes are those of `a`: no_successor, successor_unknown and unable. */
void forecast_update(struct forecast *f, uint64_t now_ms, const struct evict_answer *a,
		     uint64_t hung, const struct node_serving *own, struct bridge_facts *facts);

#endif
