/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Latencies of `qarbctl disk probe`, and what they mean for dead_ms. No I/O is done here. */
#ifndef QARBCTL_DISK_DISK_LATENCY_H
#define QARBCTL_DISK_DISK_LATENCY_H

#include <stddef.h>
#include <stdint.h>

#include "model/timing.h"

enum {
	DISK_LATENCY_FIRST_US = 125,
	DISK_LATENCY_BUCKETS = 20, /* the last one has no upper bound */
};

struct disk_latency {
	uint64_t count;
	uint64_t sum_us;
	uint64_t best_us, worst_us;
	uint64_t bucket[DISK_LATENCY_BUCKETS];
};

void disk_latency_add(struct disk_latency *s, uint64_t us);
/* returns: the upper bound of the bucket, exclusive. */
uint64_t disk_latency_bucket_us(uint32_t bucket);
/* returns: an upper bound for the given percentile, in thousandths; never more than the worst
 * value. */
uint64_t disk_latency_within_us(const struct disk_latency *s, uint32_t per_mille);

/* in: beat_us, the duration of the slowest heartbeat.
 * returns: the smallest dead_ms that tolerates such a heartbeat, and the recommended dead_ms. Both
 * may be above DEAD_MS_MAX. */
uint64_t disk_latency_least_dead_ms(uint64_t beat_us);
uint64_t disk_latency_advised_dead_ms(uint64_t beat_us);
/* out: text, one line with both values. A value above the maximum is never suggested. */
void disk_latency_advise(uint64_t beat_us, char *text, size_t size);

/* in: the latencies of a witness; written is empty without --write.
 * out: round_trip_ms, for `qarbctl timing`; the times for it allow the slowest heartbeat.
 * returns: the slowest heartbeat to expect, in microseconds. */
uint64_t disk_latency_of_witness(const struct disk_latency *read,
				 const struct disk_latency *written, uint64_t *round_trip_ms);

#endif
