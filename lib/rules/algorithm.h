/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which partitions an algorithm admits (protocol.md#whom-to-grant). */
#ifndef QARB_RULES_ALGORITHM_H
#define QARB_RULES_ALGORITHM_H

#include "model/config.h"

/* May nodes with so many votes get the vote?  in: all, the votes of all nodes. */
static inline bool algorithm_admits(enum algorithm algorithm, uint64_t votes, uint64_t all)
{
	return algorithm != ALGORITHM_FFSPLIT || 2 * votes >= all;
}

/* The votes that the device must have.  in: all, the votes of all nodes, at least 1. */
static inline uint32_t algorithm_device_votes(enum algorithm algorithm, uint32_t all)
{
	return algorithm == ALGORITHM_LMS ? all - 1 : 1;
}

#endif
