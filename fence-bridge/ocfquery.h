/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs actions of ocf:heartbeat agents that change nothing. The children of relay.c share the
 * results, and so do resources with the same agent and parameters. */
#ifndef QARB_FENCE_BRIDGE_OCFQUERY_H
#define QARB_FENCE_BRIDGE_OCFQUERY_H

#include <stdbool.h>
#include <stdint.h>

#define OCFQUERY_ROOT "/usr/lib/ocf"

enum {
	OCFQUERY_TEXT_SIZE = 512,
	/* An agent gets Pacemaker's default timeout in ocfquery_finish(). */
	OCFQUERY_LATE_MS = 20000,
	OCFQUERY_FINISH_S = 2 * OCFQUERY_LATE_MS / 1000,
};

struct ocfquery_result {
	bool known; /* false: there was no answer in time */
	bool passed;
	char text[OCFQUERY_TEXT_SIZE];
};

struct ocfquery {
	const char *type, *action;
	const char *parameters; /* a line "OCF_RESKEY_name=value" for each */
	/* If set, it makes the text of the result from the agent's output. */
	void (*extract)(const char *output, char text[OCFQUERY_TEXT_SIZE]);
};

/* Call this once, before the first fork. */
bool ocfquery_init(void);
/* Begin the queries for one answer. Successes of at most this age are used again. If the older ones
 * take too long, the next answers renew the rest. */
void ocfquery_begin(uint64_t age_ms, uint64_t deadline_ms);
/* If the agent is too slow for the deadline, its last result stands in. */
struct ocfquery_result ocfquery_run(const struct ocfquery *q);
/* Call this when the answer is sent. It runs the queries that were too slow, for the next answer,
 * and takes at most OCFQUERY_FINISH_S. */
void ocfquery_finish(void);

#endif
