/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Nodes, rings and views as corosync names them. Node ids are corosync's 32-bit ids, never
 * 0. A set of nodes is either a sorted list of ids, as corosync reports it, or a uint64_t with one
 * bit per slot, as in the agreed value.
 */
#ifndef QARB_MODEL_NODE_H
#define QARB_MODEL_NODE_H

#include <stdint.h>

#include "model/limits.h"

struct ring_id {
	uint64_t seq;
	uint32_t node_id; /* the ring's representative; both fields are 0 if there is no ring */
	uint32_t unused;
};

struct members {
	uint32_t count;
	uint32_t node_id[NODES_MAX]; /* ascending, unique; entries from count on are 0 */
};

/* What one node's votequorum last reported. */
struct view {
	struct ring_id ring;
	struct members members;
	uint64_t incarnation; /* of the daemon that wrote it; 0: no view */
};

/* Why a node cannot run resources. Slots store these numbers (disk-format.md). */
enum unable {
	UNABLE_NO = 0, /* the node can run resources, or nothing is known */
	UNABLE_STANDBY,
	UNABLE_MAINTENANCE,
	UNABLE_SHUTDOWN,
	UNABLE_STOPPED, /* Pacemaker does not run there */
	UNABLE_UNHEALTHY,
	UNABLE_HALTED, /* Pacemaker has stopped, and the machine is shutting down */
	UNABLE_BANNED, /* the scheduler would start no service there */
	UNABLE_COUNT
};

/* Pacemaker starts nothing on such a node until it has been started again. */
static inline bool unable_ends_pacemaker(enum unable unable)
{
	return unable == UNABLE_SHUTDOWN || unable == UNABLE_STOPPED || unable == UNABLE_HALTED;
}

/* Which slot belongs to which node.  Part of the agreed value. */
struct slot_map {
	uint32_t count;		     /* all slots in use have an index below this */
	uint32_t node_id[NODES_MAX]; /* 0: free */
};

/* The name of a node, a cluster, an arbiter, a check or a weight has 1 to NAME_SIZE - 1 bytes, and
 * no blanks or control characters. */
bool name_is_valid(const char *name);
bool ring_same(const struct ring_id *a, const struct ring_id *b);
bool ring_none(const struct ring_id *r);
bool members_same(const struct members *a, const struct members *b);
bool members_contain(const struct members *m, uint32_t node_id);
/* Insert in order; a duplicate is ignored. returns: false when the list is full. */
bool members_add(struct members *m, uint32_t node_id);
/* Is the count within its limit, and has no node two slots? */
bool slot_map_valid(const struct slot_map *map);
/* returns: slot index of node_id, or SLOT_NONE. */
uint8_t slot_map_find(const struct slot_map *map, uint32_t node_id);
/* returns: one bit for each slot that has a node. */
uint64_t slot_map_used(const struct slot_map *map);

static inline uint64_t slot_bit(uint32_t slot_index)
{
	return (uint64_t)1 << slot_index;
}

/* returns: the lowest slot of a mask, or NODES_MAX if it is empty. */
static inline uint8_t slot_first(uint64_t mask)
{
	return mask == 0 ? (uint8_t)NODES_MAX : (uint8_t)__builtin_ctzll(mask);
}

/* in: slot_index, below NODES_MAX. */
static inline uint8_t slot_next(uint64_t mask, uint32_t slot_index)
{
	return slot_first(mask & (UINT64_MAX << slot_index << 1));
}

/* Iterate over the slots of a mask, lowest first. The mask is evaluated once. Skipping the unused
 * slots matters, because each round has two dozen such loops and most clusters are small. */
#define FOR_EACH_SLOT(i, mask)                                                                     \
	for (uint64_t i##_mask = (mask); i##_mask != 0; i##_mask = 0)                              \
		for (uint8_t(i) = slot_first(i##_mask); (i) < NODES_MAX;                           \
		     (i) = slot_next(i##_mask, i))

#endif
