/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A slot rests if the witness keeps its heartbeats only in memory, so that idle nodes cause no
 * writes to the storage (protocol.md#heartbeats-in-memory). A crash loses those heartbeats. So the
 * witness then raises the saved block: it gives the block a sequence above all that were lost.
 */
#include "witness/storage/write_check.h"

#include <string.h>

#include "base/bytes.h"
#include "base/mutant.h"
#include "base/util.h"
#include "rules/timing.h"
#include "wire/slotwire.h"

enum { SETTLE_INTERVALS = 4, SETTLE_MS_MIN = 1000 };

int rest_newest(const uint8_t *pair, const uint8_t uuid[UUID_SIZE], uint32_t slot_index,
		struct slot *s)
{
	uint32_t copy = bytes_load_u64(pair + SLOTWIRE_SIZE + SLOTWIRE_AT_SEQUENCE) >
			bytes_load_u64(pair + SLOTWIRE_AT_SEQUENCE);

	for (uint32_t i = 0; i < SLOTWIRE_COPIES; i++, copy = 1 - copy) {
		if (slotwire_decode(pair + (size_t)copy * SLOTWIRE_SIZE, uuid, slot_index, copy,
				    s) == RC_OK)
			return (int)copy;
	}
	return -1;
}

static bool may_rest(const struct slot *s)
{
	return slot_reads(s, READS_RANGES) && !slot_raised(s);
}

static bool ring_has_all_nodes(const struct slot *s)
{
	const struct slot_map *map = &s->value.map;

	FOR_EACH_SLOT (i, slot_map_used(map)) {
		if (!members_contain(&s->view.members, map->node_id[i]))
			return false;
	}
	return map->count != 0;
}

/* The longest silence of this slot on which another node relies. The partners of a shared
 * long lease wait only for the short one. */
static uint64_t awaited_silence_ms(const struct slot *s)
{
	if (ring_has_all_nodes(s))
		return timing_short_takeover_ms(&s->timings);
	return timing_takeover_ms(&s->timings);
}

void rest_times(const uint8_t *pair, const uint8_t uuid[UUID_SIZE], uint32_t slot_index,
		struct rest_times *times)
{
	struct slot s;

	memset(times, 0, sizeof(*times));
	if (rest_newest(pair, uuid, slot_index, &s) < 0)
		return;
	times->may_rest = may_rest(&s);
	times->interval_ms = s.timings.interval_ms;
	times->rest_ms = slot_rest_ms(&s);
	/* Nodes that write only every rest_ms must not cost two flushes for each heartbeat. */
	times->settle_ms = max_u64((uint64_t)SETTLE_INTERVALS * s.timings.interval_ms,
				   SETTLE_MS_MIN) +
			   2 * (uint64_t)times->rest_ms;
	times->failover_ms = max_u64(2 * timing_takeover_ms(&s.timings), times->settle_ms);
	/* With several arbiters, the others may renew the lease. */
	if (s.order.claim == 0 && s.timings.hold_ms != 0)
		times->lapse_ms = timing_takeover_ms(&s.timings);
	/* With several arbiters, nodes tell blocks apart by their order, so a raised block restarts
	 * no silence. Whatever the lost heartbeats allowed their writer must have ended first. */
	if (s.order.claim != 0 && RULE(a_witness_waits_for_lost_slots))
		times->wait_ms = max_u64(awaited_silence_ms(&s), s.watchdog_ms);
}

/* The survivors need several flushes to take over. On slow storage, one that first has to wait for
 * this save comes too late for the lease. */
uint64_t rest_due_ms(const struct rest_times *times, uint64_t written_ms, uint64_t newest_ms)
{
	bool outlived = newest_ms > written_ms + times->settle_ms / 2;

	return written_ms + (outlived ? times->failover_ms : times->settle_ms);
}

void rest_raise(uint8_t *pair, const uint8_t uuid[UUID_SIZE], uint32_t slot_index)
{
	struct slot s;
	int copy = rest_newest(pair, uuid, slot_index, &s);

	if (copy < 0 || !may_rest(&s) || !RULE(a_witness_raises_lost_slots))
		return;
	s.sequence = sequence_ceiling(s.sequence);
	slotwire_encode(&s, uuid, slot_index, (uint32_t)copy, pair + (size_t)copy * SLOTWIRE_SIZE);
}
