/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * With promoted roles, the last step of Pacemaker's start holds it back (pacemaker.md#the-hold).
 *
 * Without quorum, Pacemaker can only stop what it finds. A database that has crashed fails that
 * stop, so its node would fence itself at each boot. And a Pacemaker fences each member whose own
 * Pacemaker is late, and then promotes a standby that may lack that member's commits.
 */
#ifndef QARB_RULES_HOLD_H
#define QARB_RULES_HOLD_H

#include "model/report/status.h"

enum hold_reason {
	HOLD_NONE = 0,
	HOLD_QUORUM,
	HOLD_MISSING, /* a node outside the ring may have newer data */
	HOLD_MEMBERS, /* so may a member whose Pacemaker is not about to start */
	HOLD_NEWER,   /* likewise, and no time ends this wait */
	HOLD_SILENT,  /* qarbd does not answer, so all nodes must be about to start */
};

struct hold_facts {
	uint64_t now_ms;
	const struct arb_status *status; /* nullptr: qarbd does not answer */
	uint32_t node_count;		 /* in the node list */
	struct members held;		 /* the nodes that are at this step, with this one */
	struct members running;		 /* those whose Pacemaker runs */
	struct members stopping;	 /* those whose Pacemaker shuts down */
};

struct hold {
	uint64_t silent_ms; /* from then on, a qarbd that does not answer is not restarting */
	uint64_t since_ms;  /* since when this node has quorum in `ring` */
	struct ring_id ring;
	uint64_t incarnation; /* of that qarbd */
	uint32_t awaited;     /* without qarbd, so many nodes must be held */
};

/* Whether the others may count this node as held. It must be able to start with them. */
bool hold_is_ready(const struct hold *h, const struct hold_facts *f);
/* in: awaited, as the configuration gives it; qarbd_is_off, it has failed or was not started. */
struct hold hold_begin(uint64_t now_ms, uint32_t awaited, bool qarbd_is_off);
enum hold_reason hold_look(struct hold *h, const struct hold_facts *f);

#endif
