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

enum judge_verdict {
	JUDGE_TAKEN = 0,
	JUDGE_READER,	/* this session may only read */
	JUDGE_PLACE,	/* not whole blocks of the disk */
	JUDGE_NO_DISK,	/* there is no quorum disk yet */
	JUDGE_HEADER,	/* only disk init writes the header */
	JUDGE_NO_SLOT,	/* the block does not verify as a slot of this disk for this place */
	JUDGE_NOT_OWN,	/* the slot belongs to another node than the connected one */
	JUDGE_OLD,	/* its sequence is not above what the slot holds */
	JUDGE_NOT_FRESH /* disk init has not written a new disk */
};

/* Judge all blocks of one request against the disk as it was before the request.
 * in: disk, HEADWIRE_DISK_SIZE bytes; who, the connected client; data, size bytes for offset. */
enum judge_verdict judge_write(const uint8_t *disk, const struct export_name *who,
			       const uint8_t *data, uint32_t size, uint64_t offset);

/* returns: whether disk init has written a disk as a whole: both copies of the header verify. */
bool judge_complete(const uint8_t *disk);

/* Is this a new disk, whose slots no node has used, and not the disk that is already there?
 * in: disk, complete; before, the present disk, all zero if there is none. */
enum judge_verdict judge_fresh(const uint8_t *disk, const uint8_t *before);

/* out: sequence, the highest of each slot; 0 where no copy verifies. */
void judge_progress(const uint8_t *disk, uint64_t sequence[NODES_MAX]);

/* returns: whether a slot holds less than this sequence. A slot with a copy that does not verify
 * does not count, because the corrupt block may be the newer one. */
bool judge_went_back(const uint8_t *disk, const uint64_t sequence[NODES_MAX]);

/* returns: why, as the end of a sentence. */
const char *judge_text(enum judge_verdict verdict);

#endif
