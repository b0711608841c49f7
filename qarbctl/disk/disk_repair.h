/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Builds the block with which `qarbctl disk repair` replaces a corrupt slot. These functions are
 * pure. */
#ifndef QARBCTL_DISK_DISK_REPAIR_H
#define QARBCTL_DISK_DISK_REPAIR_H

#include "wire/headwire.h"
#include "wire/slotwire.h"

/* A summary of all valid slots. */
struct disk_repair_found {
	struct slot_map map;  /* from the newest value, or else from the header */
	uint64_t counter;     /* the highest counter of any ballot */
	uint64_t sequence;    /* the highest sequence of any slot */
	struct timings times; /* the maximum of each time in the slots and the header */
	bool one_of_several;  /* a node has used the disk together with other arbiters */
};

/* in: disk, HEADWIRE_DISK_SIZE bytes with header h. */
void disk_repair_find(const uint8_t *disk, const struct disk_header *h,
		      struct disk_repair_found *f);

/* in: now_s, seconds since 1970; node_id, which must be in f's map.
 * out: s, with `cast` unknown, an empty grant and all nodes pending, under a ballot higher than any
 * other (doc/protocol.md#the-register). */
void disk_repair_make(const struct disk_repair_found *f, uint32_t node_id, uint64_t now_s,
		      struct slot *s);

#endif
