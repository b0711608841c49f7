/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Deltas from the network or from a journal. A rejected delta changes nothing. The two halves of
 * the input also serve as versions of a buffer, and their delta must turn the first into the
 * second.
 */
#include <stdlib.h>
#include <string.h>

#include "base/bytes.h"
#include "wire/witness/delta.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* The buffers are on the heap and have the exact size, so that the sanitizer sees any overrun. */
static void check_round_trip(const uint8_t *before, const uint8_t *now, size_t size)
{
	uint8_t *delta = malloc(DELTA_SIZE_MAX(size));
	uint8_t *copy = malloc(size);

	if (delta == nullptr || copy == nullptr)
		abort();
	memcpy(copy, before, size);
	if (!delta_apply(copy, size, delta, delta_encode(before, now, size, delta)) ||
	    memcmp(copy, now, size) != 0)
		abort();
	free(copy);
	free(delta);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const uint8_t zeros[4096];
	uint8_t block[sizeof(zeros)] = {};

	if (delta_apply(block, sizeof(block), data, size))
		check_round_trip(zeros, block, sizeof(block));
	else if (!bytes_all_zero(block, sizeof(block)))
		abort();
	if (size >= 2)
		check_round_trip(data, data + size / 2, size / 2);
	return 0;
}
