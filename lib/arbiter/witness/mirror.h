/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The node's end of a witness's window (wire/witness/windowwire.h). */
#ifndef QARB_ARBITER_WITNESS_MIRROR_H
#define QARB_ARBITER_WITNESS_MIRROR_H

#include "arbiter/transfer.h"
#include "base/rc.h"
#include "wire/witness/windowwire.h"

/* All zero for a new connection. It is large, but only the parts for slots in use are touched. */
struct mirror {
	uint8_t step;
	uint32_t expected; /* bytes of delta to make room for, after recent changes */
	uint32_t written;  /* length of the last delta that was sent */
	bool seen[HEADWIRE_DISK_SIZE / HEADWIRE_BLOCK_SIZE];
	uint8_t disk[HEADWIRE_DISK_SIZE];
	uint8_t out[WINDOWWIRE_DATA_MAX];
	uint8_t in[WINDOWWIRE_DATA_MAX];
};

/* Translate a transfer of whole blocks into one in the window, which must then be sent. */
struct transfer mirror_write(struct mirror *m, struct transfer blocks);
struct transfer mirror_read(struct mirror *m, struct transfer blocks);

/* Fill the blocks from the reply to `sent`, the result of mirror_read().
 * returns: RC_OK | RC_AGAIN: the delta did not fit, so read again | RC_BADVALUE: the reply is
 * malformed, and the connection must be closed. */
enum rc mirror_take(struct mirror *m, struct transfer blocks, struct transfer sent);

#endif
