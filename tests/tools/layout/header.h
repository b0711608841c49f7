/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The offset of each field in a copy of the header. test_diskformat compares disk-format.md
 * with this list. The magic, both versions and the checksum keep their offsets in all later
 * formats.
 */
#ifndef TESTS_TOOLS_LAYOUT_HEADER_H
#define TESTS_TOOLS_LAYOUT_HEADER_H

#include "wire/headwire.h"

enum {
	HEAD_FLAG_LAB = 1,

	HEAD_AT_MAGIC = 0,
	HEAD_AT_VERSION = 8,
	HEAD_AT_OLDEST = 12,
	HEAD_AT_UUID = 16,
	HEAD_AT_COPY = 32,
	HEAD_AT_FLAGS = 36,
	HEAD_AT_CREATED = 40,
	HEAD_AT_SLOT_OFFSET = 48,
	HEAD_AT_BLOCK_SIZE = 56,
	HEAD_AT_SLOT_COUNT = 60,
	HEAD_AT_HOLD = 64,
	HEAD_AT_POLL = 68,
	HEAD_AT_D = 72,
	HEAD_AT_INTERVAL = 76,
	HEAD_AT_LABEL = 80,
	HEAD_AT_CLUSTER = HEAD_AT_LABEL + NAME_SIZE,
	HEAD_AT_MAP = HEAD_AT_CLUSTER + NAME_SIZE,
	HEAD_AT_GENERATION = HEAD_AT_MAP + 8 + 4 * NODES_MAX,
	HEAD_AT_TAIL = HEAD_AT_GENERATION + 8, /* zero up to the sum */
	HEAD_AT_SUM = 4092,
};

static_assert(NODES_MAX < 64 || HEAD_AT_TAIL == 480,
	      "the worst case is what doc/internals/disk-format.md says");
static_assert(HEAD_AT_TAIL <= HEAD_AT_SUM, "the header does not fit its block");
static_assert((int)HEAD_AT_UUID == HEADWIRE_AT_UUID, "the offset that the witness uses");

#endif
