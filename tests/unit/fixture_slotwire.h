/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Slots and blocks for the tests of wire/slotwire.c. */
#ifndef QARB_TESTS_FIXTURE_SLOTWIRE_H
#define QARB_TESTS_FIXTURE_SLOTWIRE_H

#include "base/bytes.h"
#include "base/crc32c.h"
#include "fixture_disk.h"
#include "tests/tools/layout/slot.h"

enum { SLOT = 5 };

static uint8_t uuid[UUID_SIZE];

/* The slot that disk init writes: two nodes, both pending. */
static inline void initial_slot(struct slot *s)
{
	memset(s, 0, sizeof(*s));
	s->node_id = 2;
	s->cast = CAST_UNKNOWN;
	s->value.pending = 3;
	s->value.map.count = 2;
	s->value.map.node_id[0] = 1;
	s->value.map.node_id[1] = 2;
}

static inline void worst_block(uint8_t *block)
{
	struct slot s;

	fixture_slot(&s);
	fixture_uuid(uuid);
	slotwire_encode(&s, uuid, SLOT, 0, block);
}

/* The sum made right again, as a faulty or malicious writer would. */
static inline void seal(uint8_t *block)
{
	bytes_store_u32(block + AT_SUM, crc32c_sum(block, AT_SUM));
}

static inline enum rc decode(const uint8_t *block, struct slot *s)
{
	return slotwire_decode(block, uuid, SLOT, 0, s);
}

static inline void of_three_stores(struct slot *s)
{
	initial_slot(s);
	s->reads = READS_AHEAD;
	s->order.start = 7;
	s->order.count = 1000;
	s->order.claim = 8;
	s->value.set.count = 3;
	for (uint32_t i = 0; i < 3; i++)
		memset(s->value.set.uuid[i], (int)(0xa0 + i), UUID_SIZE);
}

#endif
