/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/shared/queue.h"

#include <string.h>

#include "base/check.h"

void queue_init(struct queue *q, size_t size)
{
	CHECK(size != 0 && (size & (size - 1)) == 0 && size <= UINT32_MAX);
	memset(q, 0, sizeof(*q));
	q->size = (uint32_t)size;
}

static void queue_copy_in(struct queue *q, uint64_t at, const void *bytes, uint32_t size)
{
	unsigned char *data = (unsigned char *)(q + 1);
	uint32_t from = (uint32_t)(at & (q->size - 1));
	uint32_t first = size < q->size - from ? size : q->size - from;

	memcpy(data + from, bytes, first);
	memcpy(data, (const unsigned char *)bytes + first, size - first);
}

static void queue_copy_out(const struct queue *q, uint64_t at, void *bytes, uint32_t size)
{
	const unsigned char *data = (const unsigned char *)(q + 1);
	uint32_t from = (uint32_t)(at & (q->size - 1));
	uint32_t first = size < q->size - from ? size : q->size - from;

	memcpy(bytes, data + from, first);
	memcpy((unsigned char *)bytes + first, data, size - first);
}

bool queue_put(struct queue *q, const void *record, uint32_t size)
{
	uint64_t head = atomic_load_explicit(&q->head, memory_order_relaxed);
	uint64_t tail = atomic_load_explicit(&q->tail, memory_order_acquire);

	if (size == 0 || (uint64_t)size + sizeof(size) > q->size - (head - tail)) {
		atomic_fetch_add_explicit(&q->dropped, 1, memory_order_relaxed);
		return false;
	}
	queue_copy_in(q, head, &size, sizeof(size));
	queue_copy_in(q, head + sizeof(size), record, size);
	atomic_store_explicit(&q->head, head + sizeof(size) + size, memory_order_release);
	return true;
}

uint32_t queue_take(struct queue *q, void *record, uint32_t size)
{
	uint64_t tail = atomic_load_explicit(&q->tail, memory_order_relaxed);
	uint64_t head = atomic_load_explicit(&q->head, memory_order_acquire);
	uint32_t stored;

	if (head == tail)
		return 0;
	queue_copy_out(q, tail, &stored, sizeof(stored));
	queue_copy_out(q, tail + sizeof(stored), record, stored < size ? stored : size);
	atomic_store_explicit(&q->tail, tail + sizeof(stored) + stored, memory_order_release);
	return stored < size ? stored : size;
}

uint64_t queue_waiting(const struct queue *q)
{
	return atomic_load_explicit(&q->head, memory_order_acquire) -
	       atomic_load_explicit(&q->tail, memory_order_acquire);
}
