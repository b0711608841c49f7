/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim and pairsim: the margins and the times of corosync that several judges use. */
#ifndef QARB_SIM_MARGINS_H
#define QARB_SIM_MARGINS_H

#include <stdint.h>

/* These factors turn ms on a node's clock into microseconds of the world. */
enum {
	/* A clock is up to 1 % fast or slow. */
	FAST_CLOCK_US_PER_MS = 990,
	SLOW_CLOCK_US_PER_MS = 1010,
	/* A lease may last 2 % longer. The other nodes still wait for it, because their takeover
	 * time allows 2.1 % for the drift of two clocks. */
	LONGEST_LEASE_US_PER_MS = 1020,
	/* Most of a takeover time, but so much less that it has not ended on any node's clock. */
	NEAR_TAKEOVER_US_PER_MS = 900,
};

/* Corosync's defaults. The token grows with each node beyond two. */
enum {
	TOTEM_TOKEN_MS = 3000,
	TOTEM_TOKEN_COEFFICIENT_MS = 650,
	TOTEM_CONSENSUS_TENTHS = 12, /* of the token */
	/* From a cut to the new ring: the token and consensus. */
	TOTEM_DETECTION_TENTHS = 10 + TOTEM_CONSENSUS_TENTHS,
};

/* How long a timer of so many ms runs on a clock that is 1 % slow. */
static inline uint64_t margins_slow_timer_ms(uint64_t ms)
{
	return ms + ms / 99;
}

#endif
