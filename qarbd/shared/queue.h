/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A queue of byte records in shared memory, from one process to one other, without locks. A
 * record is either completely there or not at all, because head and tail move only after the bytes
 * are written. So either side may be killed at any moment and replaced.
 */
#ifndef QARBD_SHARED_QUEUE_H
#define QARBD_SHARED_QUEUE_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct queue {
	_Atomic uint64_t head;	  /* bytes ever put */
	_Atomic uint64_t tail;	  /* bytes ever taken */
	_Atomic uint64_t dropped; /* records that did not fit */
	uint32_t size;		  /* of data, a power of two */
	uint32_t offset;	  /* of data from this struct */
};

/* Declares the queue `name` with its data. */
#define QUEUE_OF(bytes, name)                                                                      \
	struct {                                                                                   \
		struct queue queue;                                                                \
		unsigned char data[bytes];                                                         \
	} name

#define QUEUE_INIT(q) queue_init(&(q)->queue, (q)->data, sizeof((q)->data))

/* in: data, behind q in the same mapping; size, a power of two. */
void queue_init(struct queue *q, const unsigned char *data, size_t size);

/* Producer.  returns: false when it did not fit; it is then counted as dropped. */
bool queue_put(struct queue *q, const void *record, uint32_t size);

/* Consumer.  out: record, at most `size` bytes.  returns: bytes of the record, 0 when empty; a
 * longer record is cut. */
uint32_t queue_take(struct queue *q, void *record, uint32_t size);

/* returns: bytes waiting. */
uint64_t queue_waiting(const struct queue *q);

#endif
