/* SPDX-License-Identifier: GPL-2.0-or-later */
/* An object in a bucket. It holds both copies of the header or of one slot
 * (disk-format.md#in-a-bucket). */
#ifndef QARB_WIRE_BUCKETWIRE_H
#define QARB_WIRE_BUCKETWIRE_H

#include "base/rc.h"
#include "wire/witness/delta.h"

enum {
	BUCKETWIRE_PAIR_SIZE = 8192,
	BUCKETWIRE_NONCE_SIZE = 16,
	BUCKETWIRE_SIZE_MAX = 36 + DELTA_SIZE_MAX(BUCKETWIRE_PAIR_SIZE),
};

struct bucket_object {
	bool bare_etags; /* only in the header: the store needs ETags without their quotes */
	uint8_t nonce[BUCKETWIRE_NONCE_SIZE]; /* random, so that no ETag ever comes back */
	uint8_t pair[BUCKETWIRE_PAIR_SIZE];
};

/* returns: the size. */
size_t bucketwire_encode(const struct bucket_object *o, uint8_t bytes[BUCKETWIRE_SIZE_MAX]);

/* out: o, valid only on RC_OK.
 * returns: RC_OK | RC_BADMAGIC | RC_BADVERSION | RC_BADSUM | RC_BADVALUE. */
enum rc bucketwire_decode(const uint8_t *bytes, size_t size, struct bucket_object *o);

#endif
