/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A witness keeps heartbeats in memory, so that its storage can rest (doc/protocol.md#witnesses).
 * These functions say which slots may rest, and make up for heartbeats that a crash has lost. They
 * are pure. `pair` is the two copies of a slot.
 */
#ifndef QARB_WITNESS_REST_H
#define QARB_WITNESS_REST_H

#include "model/slot.h"

struct rest_times {
	bool may_rest; /* the heartbeats that follow this block may stay in memory */
	uint32_t node_id;
	uint32_t interval_ms;
	uint64_t settle_ms; /* save the slot as exact when it has been silent for this long */
	uint64_t wait_ms; /* after a crash, wait this long for the owner before raising the slot */
};

/* Decode the newest valid block, usually with a single checksum.
 * returns: its copy, or -1 if neither copy is valid. */
int rest_newest(const uint8_t *pair, const uint8_t uuid[UUID_SIZE], uint32_t slot_index,
		struct slot *s);

/* out: times, for the newest valid block; all 0 if there is none. */
void rest_times(const uint8_t *pair, const uint8_t uuid[UUID_SIZE], uint32_t slot_index,
		struct rest_times *times);

/* Give the newest valid block the last sequence of its range, which is above that of every lost
 * heartbeat. Does nothing if the slot may not rest. */
void rest_raise(uint8_t *pair, const uint8_t uuid[UUID_SIZE], uint32_t slot_index);

#endif
