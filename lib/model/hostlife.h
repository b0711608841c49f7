/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The ID of a corosync instance (host_life). Its upper bits are a tag of the machine's boot, and
 * the others are random.
 */
#ifndef QARB_MODEL_HOSTLIFE_H
#define QARB_MODEL_HOSTLIFE_H

#include <stdint.h>

enum { HOSTLIFE_TAG_BITS = 24, HOSTLIFE_RANDOM_BITS = 64 - HOSTLIFE_TAG_BITS };

/* in: boot, a number whose low bits differ from boot to boot, or 0 if there is none.
 * returns: an ID, never 0. */
static inline uint64_t hostlife_make(uint64_t boot, uint64_t random)
{
	return boot << HOSTLIFE_RANDOM_BITS | random >> HOSTLIFE_TAG_BITS | 1;
}

/* Is it known that two instances of one node ran in the same boot? */
static inline bool hostlife_same_boot(uint64_t a, uint64_t b)
{
	uint64_t tag = a >> HOSTLIFE_RANDOM_BITS;

	return a == b || (tag != 0 && tag == b >> HOSTLIFE_RANDOM_BITS);
}

#endif
