/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Decides which slots must be read again. A copy that does not verify may have been read
 * while its owner was writing it. So the result for a slot is final only when both copies verify,
 * or when two passes have returned the same bytes. qarbd and the simulator both use this.
 */
#ifndef QARB_WIRE_SLOTREAD_H
#define QARB_WIRE_SLOTREAD_H

#include "wire/slotwire.h"

/* One read of several slots. Start with `left` set and all else zero. */
struct slotread {
	uint64_t left; /* slots that the next pass must read */
	uint8_t passes[NODES_MAX];
	uint64_t fingerprint[NODES_MAX];
};

/* Decode one slot as slotwire_read() does, and remove it from `left` if the result is final. */
void slotread_decode(struct slotread *r, const uint8_t *copies, const struct disk_facts *facts,
		     uint32_t slot_index, struct slot_read *out);

#endif
