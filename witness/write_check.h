/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * witness: decides whether a block may be written. A disk takes every block that reaches it. A
 * witness does not, so a block that was delayed for minutes changes nothing. Pure.
 */
#ifndef QARB_WITNESS_WRITE_CHECK_H
#define QARB_WITNESS_WRITE_CHECK_H

#include <stdbool.h>
#include <stdint.h>

#include "wire/exportname.h"

enum write_verdict {
	WRITE_ACCEPTED = 0,
	WRITE_READ_ONLY,    /* this session may only read */
	WRITE_BAD_RANGE,    /* not whole blocks of the disk */
	WRITE_NO_DISK,	    /* there is no quorum disk yet */
	WRITE_HEADER,	    /* only disk init writes the header */
	WRITE_BAD_SLOT,	    /* the block does not verify as a slot of this disk for this place */
	WRITE_FOREIGN_SLOT, /* the slot belongs to another node than the connected one */
	WRITE_STALE,	    /* its sequence is not above what the slot holds */
	WRITE_NOT_NEW	    /* disk init has not written a new disk */
};

/* Judge all blocks of one request against the disk as it was before the request.
 * in: disk, HEADWIRE_DISK_SIZE bytes; who, the connected client; data, size bytes for offset. */
enum write_verdict write_check(const uint8_t *disk, const struct export_name *client,
			       const uint8_t *data, uint32_t size, uint64_t offset);

/* returns: whether disk init has written a disk as a whole: both copies of the header verify. */
bool write_check_complete(const uint8_t *disk);

/* Is this a new disk, whose slots no node has used, and not the disk that is already there?
 * in: disk, complete; before, the present disk, all zero if there is none. */
enum write_verdict write_check_new_disk(const uint8_t *disk, const uint8_t *before);

/* out: sequence, the highest of each slot; 0 where no copy verifies. */
void write_check_sequences(const uint8_t *disk, uint64_t sequence[NODES_MAX]);

/* returns: whether a slot holds less than this sequence. A slot with a copy that does not verify
 * does not count, because the corrupt block may be the newer one. */
bool write_check_rolled_back(const uint8_t *disk, const uint64_t sequence[NODES_MAX]);

/* returns: why, as the end of a sentence. */
const char *write_check_text(enum write_verdict verdict);

#endif
