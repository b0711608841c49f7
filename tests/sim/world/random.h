/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: random numbers.  Every stream follows from the seed of the schedule. */
#ifndef QARB_SIM_RANDOM_H
#define QARB_SIM_RANDOM_H

#include <stdint.h>

struct rng {
	uint64_t state;
};

uint64_t rng_next(struct rng *r);
uint64_t rng_below(struct rng *r, uint64_t n);		     /* 0 .. n-1; n > 0 */
uint64_t rng_range(struct rng *r, uint64_t lo, uint64_t hi); /* both included */
bool rng_chance(struct rng *r, uint32_t percent_hundredths); /* 10000: always */

#endif
