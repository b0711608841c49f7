/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A fixed-size histogram of I/O latency. There are four buckets per power of two, so a percentile
 * is at most 25 % too high. One process adds samples and others read. The counters are updated
 * separately, so a reader may see part of a sample.
 */
#ifndef QARBD_WORKER_LATENCY_H
#define QARBD_WORKER_LATENCY_H

#include "wire/ipcwire.h"

enum { LATENCY_BUCKETS = 128 };

struct latency {
	_Atomic uint64_t last_us;
	_Atomic uint64_t max_us;
	_Atomic uint64_t bucket[LATENCY_BUCKETS];
};

void latency_add(struct latency *l, uint64_t us);
struct ipc_latency latency_summarize(const struct latency *l);

#endif
