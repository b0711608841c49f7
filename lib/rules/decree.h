/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The decree of `qarbctl alone`: the device votes on an administrator's word that the missing nodes
 * are off (protocol.md#the-decree). Both deciders use these rules.
 *
 * A decree goes on only in a ring that has all members of the ring before. So it never votes on
 * both sides of a split, and never against a node that has been back.
 */
#ifndef QARB_RULES_DECREE_H
#define QARB_RULES_DECREE_H

#include "model/config.h"
#include "model/decree.h"
#include "model/report/log_event.h"

enum {
	DECREE_REQUEST_MS = 3000, /* a request lapses unless the command repeats it */
	DECREE_RENEW_MS = 1000,
	DECREE_LEASE_MS = 10000, /* only a decider that hangs lets it run out */
	/* A decree outlasts its need by this time. The arbiters may fail again at once, and in a
	 * new ring votequorum would count a "no" before the votes of the node that joins. */
	DECREE_SETTLE_MS = 10000,
};

struct decree {
	struct ring_id requested_ring;
	uint64_t requested_until_ms;
	struct decree_scope reported; /* by a member or the previous decider */

	struct decree_scope scope;
	struct members members;
	uint64_t until_ms;    /* of the present yes; 0: no decree is in force */
	uint64_t needed_ms;   /* when it was last needed or requested */
	uint32_t extra_votes; /* what the members lack even with the device */
};

/* What a decider knows at one moment. */
struct decree_facts {
	uint64_t now_ms;
	uint64_t host_life;
	const struct view *view;
	const struct nodelist *nodes;
	bool granted;	  /* the arbiters answer, and give this node the vote */
	bool rival_lease; /* a missing node may still have a lease, by what the arbiters show */
	bool rival_won;	  /* they give the vote to a node outside this ring, and that node runs */
};

static inline bool decree_votes(const struct decree *d)
{
	return d->until_ms != 0;
}

/* Does decree_run() have nothing to do? Then the facts need not be collected. */
static inline bool decree_is_idle(const struct decree *d, uint64_t now_ms)
{
	return !decree_votes(d) && now_ms >= d->requested_until_ms && d->reported.host_life == 0;
}

/* An administrator declares that the nodes outside this ring are off. */
void decree_request(struct decree *d, const struct ring_id *ring, uint64_t now_ms);
/* A member or the previous decider reports a decree. */
void decree_hear(struct decree *d, const struct decree_scope *scope);
/* Call this after each event.  returns: whether the decree has begun or ended.
 * out: news, the log event for that. */
bool decree_run(struct decree *d, const struct decree_facts *f, enum log_event_id *news);
/* When decree_run() is due at the latest; UINT64_MAX without a decree. */
uint64_t decree_deadline_ms(const struct decree *d);

#endif
