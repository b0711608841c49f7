/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The window of a witness: offsets beyond the disk, at which requests carry only deltas
 * (witness/README.md). Both ends of a connection keep a mirror of the disk, which begins as zeros.
 * The data of a request or reply is a length (u32), a delta against the mirror, and padding.
 * The last byte of a reply's padding is an enum storage_state, or WINDOWWIRE_IN_MEMORY.
 */
#ifndef QARB_WIRE_WITNESS_WINDOWWIRE_H
#define QARB_WIRE_WITNESS_WINDOWWIRE_H

#include "wire/witness/delta.h"
#include "wire/headwire.h"

/* Version n of the format has the offsets from n << 40 on. A later witness announces a larger
 * export, and still serves the earlier versions. */
#define WINDOWWIRE_START (UINT64_C(1) << 40)
#define WINDOWWIRE_END (UINT64_C(2) << 40)

enum {
	WINDOWWIRE_LENGTH_SIZE = 4,
	WINDOWWIRE_IN_MEMORY = 0x80, /* the disk is a renewed one that could not be saved yet */
	WINDOWWIRE_DATA_MAX = WINDOWWIRE_LENGTH_SIZE + DELTA_SIZE_MAX(HEADWIRE_DISK_SIZE),
};

/* What the offset of a request says. */
struct window_range {
	/* Counts the connection's requests in the window, modulo 256. It shows if one end has
	 * missed a request. A checksum would not: all blocks that end with their CRC have the same
	 * CRC. */
	uint8_t step;
	uint64_t offset; /* on the disk */
	uint32_t size;
};

/* returns: whether the range consists of whole blocks of the disk. */
static inline bool windowwire_valid(struct window_range r)
{
	return r.size != 0 && (r.offset | r.size) % HEADWIRE_BLOCK_SIZE == 0 &&
	       r.offset <= HEADWIRE_DISK_SIZE && r.size <= HEADWIRE_DISK_SIZE - r.offset;
}

/* in: size, of a reply; length, of its delta. A delta that does not fit is left out. */
static inline bool windowwire_has_padding(uint32_t size, uint32_t length)
{
	return size > WINDOWWIRE_LENGTH_SIZE && length != size - WINDOWWIRE_LENGTH_SIZE;
}

static inline uint64_t windowwire_offset(struct window_range r)
{
	return WINDOWWIRE_START | (uint64_t)r.step << 32 | r.offset / HEADWIRE_BLOCK_SIZE << 16 |
	       r.size / HEADWIRE_BLOCK_SIZE;
}

static inline struct window_range windowwire_range(uint64_t offset)
{
	return (struct window_range){ .step = (uint8_t)(offset >> 32),
				      .offset = (offset >> 16 & 0xffff) * HEADWIRE_BLOCK_SIZE,
				      .size = (uint32_t)(offset & 0xffff) * HEADWIRE_BLOCK_SIZE };
}

#endif
