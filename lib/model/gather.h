/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * When to end totem's wait for consensus (doc/protocol.md#ending-the-wait-for-consensus). The vote
 * does not depend on this: a wrong decision only costs a membership change.
 */
#ifndef QARB_MODEL_GATHER_H
#define QARB_MODEL_GATHER_H

#include "model/feed.h"

/* How often totem has entered its states COMMIT and GATHER. Read them in this order. */
struct gather_counts {
	uint64_t commits;
	uint64_t gathers;
};

struct gather_facts {
	uint64_t now_ms;
	struct gather_counts counts;
	struct voter_report voter;
	struct publication publication;
	uint64_t alive_until_ms; /* the end of the lease of the last complete round, or 0 */
};

/* Zero it for each new connection to corosync. */
struct gather {
	struct gather_counts counts;
	uint64_t since_ms;    /* when totem last began to gather; 0: it is not known to gather */
	uint64_t decided_ms;  /* since when there is a decision ahead, or 0 */
	uint64_t in_touch_ms; /* the last alive_until_ms other than 0 */
	uint64_t again_ms;    /* when gather_step() is due, unless a decision comes first */
	bool ended;	      /* this node has ended the present wait */
};

enum gather_end { GATHER_WAIT = 0, GATHER_OTHERS_STOPPED, GATHER_CUT_OFF };

/* returns: why this node must end the wait now, or GATHER_WAIT. */
enum gather_end gather_step(struct gather *g, const struct config *c, const struct gather_facts *f);

#endif
