/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A value in shared memory with one writing process and any number of readers.
 *
 * There are two copies and a count; copy (count & 1) is valid. If the writer is killed during an
 * update, the valid copy stays intact, and both the readers and the restarted writer can continue.
 * With a plain seqlock they would wait forever.
 */
#ifndef QARBD_SHARED_LATEST_H
#define QARBD_SHARED_LATEST_H

#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>

/* Declares the latest value `name` with its two copies. */
#define LATEST_OF(type, name)                                                                      \
	struct {                                                                                   \
		_Atomic uint64_t count; /* of updates */                                           \
		type copy[2];                                                                      \
	} name

/* p points to a member declared with LATEST_OF, and value points to an object of its type. */
#define LATEST_PUT(p, value) latest_put(&(p)->count, (p)->copy, (value), sizeof((p)->copy[0]))
#define LATEST_GET(p, value) latest_get(&(p)->count, (p)->copy, (value), sizeof((p)->copy[0]))
#define LATEST_COUNT(p) atomic_load_explicit(&(p)->count, memory_order_acquire)
/* Get the value only if its count differs from `seen`, which is then updated.
 * returns: whether a value was copied. */
#define LATEST_TAKE(p, seen, value)                                                                \
	(LATEST_COUNT(p) != (seen) && ((seen) = LATEST_GET(p, value)) != 0)

void latest_put(_Atomic uint64_t *updates, void *copies, const void *value, size_t size);

/* out: value, unchanged if there was no update yet.
 * returns: the count of the value; 0 if there was no update yet, or if the writer interfered with
 * eight attempts in a row (which does not happen at this daemon's rates). */
uint64_t latest_get(const _Atomic uint64_t *updates, const void *copies, void *value, size_t size);

#endif
