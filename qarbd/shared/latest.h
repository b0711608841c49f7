/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The latest value of something in shared memory, with one writing process and any number of
 * readers.
 *
 * There are two copies and a count: copy (count & 1) is valid. A writer that is killed in the
 * middle leaves the copy that readers use untouched. So its successor and all readers go on,
 * whereas a plain seqlock would leave them waiting.
 */
#ifndef QARBD_SHARED_LATEST_H
#define QARBD_SHARED_LATEST_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct latest {
	_Atomic uint64_t count; /* of values put; 0: none yet */
};

/* Declares the latest value `name` with its two copies. */
#define LATEST_OF(type, name)                                                                      \
	struct {                                                                                   \
		struct latest latest;                                                              \
		type copy[2];                                                                      \
	} name

/* Use with the name of a LATEST_OF and a pointer to its type. */
#define LATEST_PUT(p, value) latest_put(&(p)->latest, (p)->copy, (value), sizeof((p)->copy[0]))
#define LATEST_GET(p, value) latest_get(&(p)->latest, (p)->copy, (value), sizeof((p)->copy[0]))
#define LATEST_COUNT(p) atomic_load_explicit(&(p)->latest.count, memory_order_acquire)

void latest_put(struct latest *p, void *copies, const void *value, size_t size);

/* out: value, untouched when nothing was ever put.  returns: the count of the value read; 0 when
 * none was put, or when a writer was faster than eight attempts (never at the rates of this
 * daemon). */
uint64_t latest_get(const struct latest *p, const void *copies, void *value, size_t size);

#endif
