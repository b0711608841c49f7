/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/worker/latency.h"

#include "base/util.h"
#include "rules/timing.h"

/* Each value below 4 has its own bucket. For larger values, the two bits after the highest set bit
 * choose one of four buckets. */
static size_t latency_bucket(uint64_t us)
{
	unsigned int high;
	size_t index;

	if (us < 4)
		return (size_t)us;
	high = 63U - (unsigned int)__builtin_clzll(us);
	index = 4 * (size_t)(high - 1) + (size_t)((us >> (high - 2)) & 3);
	return index < LATENCY_BUCKETS ? index : LATENCY_BUCKETS - 1;
}

/* The highest value of a bucket. */
static uint64_t latency_top(size_t index)
{
	return index < 4 ? index : ((uint64_t)(4 + index % 4 + 1) << (index / 4 - 1)) - 1;
}

void latency_add(struct latency *l, uint64_t us)
{
	l->bucket[latency_bucket(us)]++;
	for (size_t i = LATENCY_RECENT - 1; i > 0; i--)
		l->recent_us[i] = l->recent_us[i - 1];
	l->recent_us[0] = us;
	l->max_us = max_u64(l->max_us, us);
}

uint64_t latency_typical_us(const struct latency *l)
{
	uint64_t a = l->recent_us[0], b = l->recent_us[1], c = l->recent_us[2];

	return max_u64(min_u64(a, b), min_u64(max_u64(a, b), c));
}

uint32_t latency_hold_ms(const struct latency *l, const struct policy *configured)
{
	uint64_t round_ms = min_u64(latency_typical_us(l) / 1000, configured->slow_max_ms);

	return timing_lengthened(configured, (uint32_t)round_ms).hold_ms;
}

struct ipc_latency latency_summarize(const struct latency *l)
{
	struct ipc_latency s = { .last_us = l->recent_us[0], .max_us = l->max_us };
	uint64_t below = 0;

	for (size_t i = 0; i < LATENCY_BUCKETS; i++)
		s.count += l->bucket[i];
	for (size_t i = 0; i < LATENCY_BUCKETS; i++) {
		uint64_t here = l->bucket[i];
		uint64_t top = min_u64(latency_top(i), s.max_us);

		if (below * 2 < s.count && (below + here) * 2 >= s.count)
			s.p50_us = top;
		if (below * 100 < s.count * 99 && (below + here) * 100 >= s.count * 99)
			s.p99_us = top;
		below += here;
	}
	return s;
}
