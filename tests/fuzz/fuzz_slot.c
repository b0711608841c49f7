/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * If the decoder accepts a slot, the encoder writes it again byte by byte. The fuzzer corrects the
 * checksum, because otherwise nothing else would ever be checked. It takes the place of the block
 * from the block itself.
 */
#include <stdlib.h>
#include <string.h>

#include "base/bytes.h"
#include "base/crc32c.h"
#include "wire/slotwire.h"
#include "tests/tools/layout/slot.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* The numbers of other arbiters, which format 1 may have, say nothing and are not written again. */
static void forget_numbers(uint8_t *block)
{
	memset(block + AT_ARBITERS, 0, AT_READS - AT_ARBITERS);
	memset(block + AT_ARBITER_COUNT, 0, AT_VIEW_INCARNATION - AT_ARBITER_COUNT);
	bytes_store_u32(block + AT_SUM, crc32c_sum(block, AT_SUM));
}

static void check(const uint8_t *read)
{
	uint8_t block[SLOTWIRE_SIZE];
	uint8_t again[SLOTWIRE_SIZE];
	uint32_t slot_index = read[AT_SLOT];
	uint32_t copy = read[AT_COPY];
	struct slot s;

	memcpy(block, read, sizeof(block));
	if (slotwire_decode(block, block + AT_UUID, slot_index, copy, &s) != RC_OK ||
	    slot_index >= NODES_MAX || copy >= SLOTWIRE_COPIES)
		return;
	if (bytes_load_u32(block + AT_VERSION) == 1)
		forget_numbers(block);
	slotwire_encode(&s, block + AT_UUID, slot_index, copy, again);
	if (memcmp(block, again, sizeof(again)) != 0)
		abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	uint8_t copies[2 * SLOTWIRE_SIZE] = {};
	uint8_t uuid[UUID_SIZE];
	struct slot_read chosen;
	uint64_t fingerprint;
	enum rc rc;

	memcpy(copies, data, size < sizeof(copies) ? size : sizeof(copies));
	check(copies);
	for (uint32_t copy = 0; copy < SLOTWIRE_COPIES; copy++) {
		uint8_t *block = copies + (size_t)copy * SLOTWIRE_SIZE;
		uint32_t version = SLOTWIRE_VERSION;

		memcpy(block, "QARBSLOT", 8);
		if (block[AT_AHEAD] == 0 && bytes_load_u64(block + AT_CLAIM) == 0)
			version = 1;
		bytes_store_u32(block + AT_VERSION, version);
		bytes_store_u32(block + AT_SUM, crc32c_sum(block, AT_SUM));
		check(block);
	}
	memcpy(uuid, copies + AT_UUID, sizeof(uuid));
	rc = slotwire_choose(copies, uuid, copies[AT_SLOT], &chosen, &fingerprint);
	if ((rc == RC_OK || rc == RC_PARTIAL) != (chosen.rc == RC_OK))
		abort();
	return 0;
}
