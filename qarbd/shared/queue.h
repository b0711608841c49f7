/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A queue of byte records in shared memory, from one process to one other, without locks. A
 * record is either completely there or not at all, because head and tail move only after the bytes
 * are written. So either side may be killed at any moment and replaced.
 */
#ifndef QARBD_SHARED_QUEUE_H
#define QARBD_SHARED_QUEUE_H

#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>

struct queue {
	_Atomic uint64_t head;	  /* total bytes written */
	_Atomic uint64_t tail;	  /* total bytes read */
	_Atomic uint64_t dropped; /* records that did not fit */
	uint32_t size;		  /* size of the data area, a power of two */
};

/* Declares the queue `name` with its data. */
#define QUEUE_OF(bytes, name)                                                                      \
	struct {                                                                                   \
		struct queue queue;                                                                \
		unsigned char data[bytes];                                                         \
	} name

#define QUEUE_INIT(q) queue_init(&(q)->queue, sizeof((q)->data))

/* in: size, of the data area that follows q; a power of two. */
void queue_init(struct queue *q, size_t size);

/* returns: false if the record does not fit; it is then counted as dropped. */
bool queue_put(struct queue *q, const void *record, uint32_t size);

/* out: record, truncated to `size` bytes.  returns: the bytes copied; 0 if the queue is empty. */
uint32_t queue_take(struct queue *q, void *record, uint32_t size);

/* returns: the number of bytes in the queue. */
uint64_t queue_waiting(const struct queue *q);

#endif
