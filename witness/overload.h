/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Decides whether the witness has room for one more cluster. This is pure. */
#ifndef QARB_WITNESS_OVERLOAD_H
#define QARB_WITNESS_OVERLOAD_H

#include <stdint.h>

/* Counters of the service at one moment. */
struct overload_sample {
	uint64_t now_us;
	uint64_t cpu_us; /* divided by the number of processors that it may use */
	uint64_t flushes;
	uint64_t flush_us;
};

/* returns: what was overloaded between two samples, or NULL. */
static inline const char *overload_between(const struct overload_sample *a,
					   const struct overload_sample *b)
{
	/* A change may wait for two flushes, and at the default times a round may take 843 ms. */
	const uint64_t slow_flush_us = 400000;
	uint64_t half_us = (b->now_us - a->now_us) / 2;
	uint64_t flush_us = b->flush_us - a->flush_us;

	if (b->cpu_us - a->cpu_us > half_us)
		return "it uses more than half of the processor time";
	if (flush_us > half_us && flush_us > (b->flushes - a->flushes) * slow_flush_us)
		return "its storage is busy, and a flush takes more than 400 ms";
	return NULL;
}

#endif
