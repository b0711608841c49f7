/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The difference between two versions of a buffer. A delta is a list of runs. Each run has the
 * number of bytes to skip, the number of bytes that follow (at least 1), and those bytes. Both
 * numbers are unsigned LEB128: 7 bits per byte, lowest first, and the top bit says that more
 * follow. Equal buffers have an empty delta.
 */
#ifndef QARB_WIRE_WITNESS_DELTA_H
#define QARB_WIRE_WITNESS_DELTA_H

#include <stddef.h>
#include <stdint.h>

#define DELTA_SIZE_MAX(size) ((size) + (size) / 64 + 16)

/* in: size, below 256 MiB.
 * out: out, which has room for DELTA_SIZE_MAX(size) bytes.
 * returns: the length of the delta. */
size_t delta_encode(const uint8_t *before, const uint8_t *now, size_t size, uint8_t *out);

/* Find the next run of changed bytes, from *end on.  returns: whether there is one. */
bool delta_next_run(const uint8_t *before, const uint8_t *now, size_t size, size_t *start,
		    size_t *end);

/* Turn `before` into `now`. The delta may come from the network.
 * returns: false, with data unchanged, if the delta is malformed or reaches beyond size. */
bool delta_apply(uint8_t *data, size_t size, const uint8_t *delta, size_t length);

#endif
