/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/shared/latest.h"

#include <string.h>

void latest_put(_Atomic uint64_t *updates, void *copies, const void *value, size_t size)
{
	uint64_t next = atomic_load_explicit(updates, memory_order_relaxed) + 1;

	/* The previous update directed readers to the other copy. They must see that update before
	 * this copy is overwritten. */
	atomic_thread_fence(memory_order_seq_cst);
	memcpy((unsigned char *)copies + (next & 1) * size, value, size);
	atomic_store_explicit(updates, next, memory_order_release);
}

uint64_t latest_get(const _Atomic uint64_t *updates, const void *copies, void *value, size_t size)
{
	for (int attempt = 0; attempt < 8; attempt++) {
		uint64_t count = atomic_load_explicit(updates, memory_order_acquire);

		if (count == 0)
			return 0;
		memcpy(value, (const unsigned char *)copies + (count & 1) * size, size);
		atomic_thread_fence(memory_order_acquire);
		if (atomic_load_explicit(updates, memory_order_relaxed) == count)
			return count;
	}
	return 0;
}
