/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Encoding of one copy of a slot, 4096 bytes (disk-format.md).
 *
 * Every field has a fixed place, large enough for 64 nodes. The encoder writes every byte. The
 * decoder accepts only what the encoder could have written, so that decoding and encoding again
 * gives the identical block.
 */
#ifndef QARB_WIRE_SLOTWIRE_H
#define QARB_WIRE_SLOTWIRE_H

#include "model/slot.h"
#include "wire/codec.h"

enum {
	SLOTWIRE_SIZE = 4096,
	SLOTWIRE_VERSION = 2, /* the newest supported format */
	SLOTWIRE_COPIES = 2,
	SLOTWIRE_AT_SEQUENCE = 56,
	SLOTWIRE_AT_TAIL = 2024, /* only zeros follow, up to the checksum */
	SLOTWIRE_AT_SUM = 4092,
};

/* Parts that the header of a disk has too. */
void slotwire_walk_timings(struct codec *l, struct timings *t);
void slotwire_walk_map(struct codec *l, struct slot_map *map);

/* in: s within the limits of model/ (asserted); uuid of the disk; slot_index below NODES_MAX;
 * copy 0 or 1.  out: block, SLOTWIRE_SIZE bytes, all written. */
void slotwire_encode(const struct slot *s, const uint8_t uuid[UUID_SIZE], uint32_t slot_index,
		     uint32_t copy, uint8_t *block);

/* Encode a slot of a new disk. Nothing is granted there, and every node is pending, which means
 * that it may still have an old vote (protocol.md#the-register).
 * in: slot_index, below facts->map.count.  out: copies, two consecutive blocks. */
void slotwire_encode_new(const struct disk_facts *facts, uint32_t slot_index, uint8_t *copies);

/* in: block, SLOTWIRE_SIZE bytes, and the disk, slot and copy that it must belong to.
 * out: s, unchanged on an error. On RC_OK all its bytes are set, even the padding.
 * returns: RC_OK | RC_BADMAGIC | RC_BADVERSION | RC_BADSUM | RC_BADUUID | RC_MISDIRECTED |
 * RC_BADVALUE. */
enum rc slotwire_decode(const uint8_t *block, const uint8_t uuid[UUID_SIZE], uint32_t slot_index,
			uint32_t copy, struct slot *s);

/* Decode the newest valid copy (protocol.md#slots). The core, not this function, compares
 * node_id with the slot map.
 * in: copies, two consecutive blocks.
 * out: out, always written: RC_OK with the copy and the slot, or else the error of copy 0 and a
 * zeroed slot.
 * out: fingerprint, a hash of both copies that misses a change once in 2^32 times. The caller reads
 * again until both copies are valid, or until it gets the same fingerprint twice.
 * returns: RC_OK: both copies are valid | RC_PARTIAL: one is | otherwise out->rc. */
enum rc slotwire_choose(const uint8_t *copies, const uint8_t uuid[UUID_SIZE], uint32_t slot_index,
			struct slot_read *out, uint64_t *fingerprint);

/* Like slotwire_choose(), but also takes the slot map of the header. A blank slot that this map
 * assigns to no node reads as node 0, never started. The result is then RC_OK, or RC_PARTIAL if
 * copy 1 is torn. In an assigned slot, zeros mean that the block was lost; a running owner writes
 * it again. */
enum rc slotwire_read(const uint8_t *copies, const uint8_t uuid[UUID_SIZE],
		      const struct slot_map *header, uint32_t slot_index, struct slot_read *out,
		      uint64_t *fingerprint);

/* returns: whether no write to this slot has ever completed. disk init leaves an unassigned slot
 * all zero. Its first owner writes copy 1 first, and copy 0 only after that write has completed. So
 * if copy 0 is zero, the owner has never acted on a torn copy 1.
 * in: copies, as for slotwire_choose(), with neither copy valid. */
bool slotwire_blank(const uint8_t *copies);

/* One read of several slots. Start with `left` set and all else zero.
 * A copy that does not verify may have been read while its owner was writing it. So the result for
 * a slot is final only when both copies verify, or when two passes have returned the same bytes. */
struct slotread {
	uint64_t left; /* slots that the next pass must read */
	uint8_t passes[NODES_MAX];
	uint64_t fingerprint[NODES_MAX];
};

/* Decode one slot as slotwire_read() does, and remove it from `left` if the result is final. */
void slotread_decode(struct slotread *r, const uint8_t *copies, const struct disk_facts *facts,
		     uint32_t slot_index, struct slot_read *out);

#endif
