/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds the silent members whose controller does not answer. No I/O.
 *
 * A missing answer proves nothing while this node's controller hangs, or while corosync delivers no
 * messages. So time is not counted, but echoes: this node's controller has answered, and then a
 * message has gone round the ring.
 */
#ifndef QARB_FENCE_BRIDGE_EVICT_CONTACT_H
#define QARB_FENCE_BRIDGE_EVICT_CONTACT_H

#include <stdbool.h>
#include <stdint.h>

enum {
	CONTACT_PING_MS = 1000,
	CONTACT_SETTLED_MS = 5000, /* between pings once the result is clear: each one is logged */
	CONTACT_MISSES = 4,
	/* A controller that has outlived its qarbd is more likely to be busy than to hang. */
	CONTACT_MISSES_AFTER_ANSWER = 15,
};

/* One node. It is all zero while the node is not watched. */
struct contact {
	uint32_t node_id;
	uint64_t ping_ms; /* of the last ping */
	bool awaited;	  /* no answer has come since the last ping */
	bool overdue;	  /* nor since the one before, and no echo has counted that yet */
	bool has_answered;
	uint32_t misses;
};

/* in: node_id, 0 to end the watch. */
void contact_watch(struct contact *c, uint32_t node_id);
/* returns: whether to ping the node now. If c->overdue is then set, ask for an echo too. */
bool contact_take_ping(struct contact *c, uint64_t now_ms);
void contact_answered(struct contact *c);
void contact_echoed(struct contact *c);
bool contact_is_lost(const struct contact *c);

#endif
