/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The conditions that every eviction must meet (protocol.md#eviction). The core asks here about a
 * node that is silent, unfit or disobedient, and the fence bridge about one that hangs.
 */
#ifndef QARB_RULES_EVICTGATE_H
#define QARB_RULES_EVICTGATE_H

#include "model/evict.h"

struct evict_case {
	const struct bridge_facts *facts;
	uint32_t node_id; /* of the target */
	enum evict_why why;
	bool in_maintenance; /* evict_in_maintenance */
	bool member;	     /* the target is in this node's ring */
	bool needed;	     /* the other members would lose quorum without it */
	bool last_able;	     /* the slots show no other member that can run resources */
};

/* Each returns the first condition that forbids the eviction, or EVICT_GATE_OPEN. */

/* Does Pacemaker's state allow a fencing now? */
enum evict_gate evictgate_pacemaker(const struct evict_case *c);
/* Could the fencing stop a service for good, or make it run twice? */
enum evict_gate evictgate_services(const struct evict_case *c);
/* Both. */
enum evict_gate evictgate_check(const struct evict_case *c);

#endif
