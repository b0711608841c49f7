/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wire: one copy of a slot, 4096 bytes (doc/disk-format.md has the bytes).
 *
 * Every field has a fixed place, large enough for 64 nodes. The encoder writes every byte. The
 * decoder accepts only what the encoder could have written, so that decoding and encoding again
 * gives the identical block.
 */
#ifndef QARB_WIRE_SLOTWIRE_H
#define QARB_WIRE_SLOTWIRE_H

#include "model/slot.h"

enum {
	SLOTWIRE_SIZE = 4096,
	SLOTWIRE_VERSION = 2, /* the newest that is read */
	SLOTWIRE_COPIES = 2,
};

/* in: s within the limits of model/ (asserted); uuid of the disk; slot_index below NODES_MAX;
 * copy 0 or 1.  out: block, SLOTWIRE_SIZE bytes, all written. */
void slotwire_encode(const struct slot *s, const uint8_t uuid[UUID_SIZE], uint32_t slot_index,
		     uint32_t copy, uint8_t *block);

/* in: block, SLOTWIRE_SIZE bytes, borrowed for the call, and what it must belong to.
 * out: s, written only on RC_OK, padding included.
 * returns: RC_OK | RC_BADMAGIC | RC_BADVERSION | RC_BADSUM | RC_BADUUID | RC_MISDIRECTED |
 * RC_BADVALUE. */
RC_MUST_CHECK enum rc slotwire_decode(const uint8_t *block, const uint8_t uuid[UUID_SIZE],
				      uint32_t slot_index, uint32_t copy, struct slot *s);

/* Take the newest copy that verifies (doc/protocol.md section 3).
 * in: copies, two consecutive blocks.
 * out: out, all of it: rc RC_OK with copy and slot; otherwise why copy 0 did not verify, with a
 * zero slot.
 * out: fingerprint, which changes with any byte of either copy, except for one chance in 2^32. The
 * caller reads again until both copies verify, or until the same pair was seen twice.
 * returns: RC_OK: both verify | RC_PARTIAL: one does | else out->rc.
 * The core judges whether node_id is that of the slot map. */
RC_MUST_CHECK enum rc slotwire_choose(const uint8_t *copies, const uint8_t uuid[UUID_SIZE],
				      uint32_t slot_index, struct slot_read *out,
				      uint64_t *fingerprint);

/* The same for a quorum disk whose header has this map. If the map gives the slot to no node and
 * the slot is blank, it reads as node 0, never started. That is RC_OK, or RC_PARTIAL if copy 1 is
 * torn. If disk init wrote a block there, zeros mean that the block was lost; a running owner
 * writes it again. */
RC_MUST_CHECK enum rc slotwire_read(const uint8_t *copies, const uint8_t uuid[UUID_SIZE],
				    const struct slot_map *header, uint32_t slot_index,
				    struct slot_read *out, uint64_t *fingerprint);

/* Has no write of this slot ever been completed? disk init leaves a slot without a node all zero.
 * The first owner writes copy 1 first, and copy 0 only when that write is complete. So a torn copy
 * 1 next to a zero copy 0 contains nothing that binds the owner.
 * in: copies, as slotwire_choose(), of which none verifies. */
bool slotwire_blank(const uint8_t *copies);

#endif
