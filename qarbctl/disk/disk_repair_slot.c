/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <string.h>

#include "base/check.h"
#include "base/util.h"
#include "qarbctl/disk/disk.h"

enum {
	/* The corrupt blocks may have had higher numbers than any other slot shows. */
	COUNTER_SKIP = 1 << 20,
	SEQUENCE_SKIP_REPAIR = 1 << 28,
};

static void find_times(struct timings *t, const struct timings *other)
{
	t->hold_ms = max_u32(t->hold_ms, other->hold_ms);
	t->poll_ms = max_u32(t->poll_ms, other->poll_ms);
	t->counted_ms = max_u32(t->counted_ms, other->counted_ms);
	t->interval_ms = max_u32(t->interval_ms, other->interval_ms);
}

static void find_one(struct disk_repair_found *f, const struct slot *s, struct proposal_id *newest)
{
	f->sequence = max_u64(f->sequence, s->sequence);
	f->counter = max_u64(f->counter, s->mbal.counter);
	f->counter = max_u64(f->counter, s->leading.counter);
	f->counter = max_u64(f->counter, s->bal.ballot.counter);
	f->counter = max_u64(f->counter, s->seen.ballot.counter);
	f->counter = max_u64(f->counter, s->cast_number.ballot.counter);
	f->counter = max_u64(f->counter, s->value.grant.number.ballot.counter);
	f->one_of_several = f->one_of_several || s->order.claim != 0;
	find_times(&f->times, &s->timings);
	if (number_compare(&s->bal, newest) > 0) {
		*newest = s->bal;
		f->map = s->value.map;
	}
}

void disk_repair_find(const uint8_t *disk, const struct disk_header *h, struct disk_repair_found *f)
{
	struct proposal_id newest = { 0 };
	struct slot s;

	memset(f, 0, sizeof(*f));
	f->map = h->facts.map;
	f->times = h->facts.timings;
	for (uint32_t n = 0; n < NODES_MAX * SLOTWIRE_COPIES; n++)
		if (disk_content_slot(disk, h, n / 2, n % 2, &s) == RC_OK)
			find_one(f, &s, &newest);
}

/* The new block needs a higher ballot and sequence than the corrupt blocks had, and than any
 * earlier repair wrote. Those values are unknown, so take the larger of two bounds. One is the time
 * of day, scaled to grow faster than any node counts. The other, in case the clock is wrong, is the
 * highest value on the disk plus a large step. */
void disk_repair_make(const struct disk_repair_found *f, uint32_t node_id, uint64_t now_s,
		      struct slot *s)
{
	CHECK(slot_map_find(&f->map, node_id) != SLOT_NONE);
	memset(s, 0, sizeof(*s));
	s->node_id = node_id;
	s->state = SLOT_NEVER;
	s->timings = f->times;
	s->cast = CAST_UNKNOWN;
	s->sequence = max_u64(f->sequence + SEQUENCE_SKIP_REPAIR, now_s << 28);
	s->mbal.counter = max_u64(f->counter + COUNTER_SKIP, now_s << 20);
	s->mbal.node_id = node_id;
	s->bal.ballot = s->mbal;
	s->bal.k = 1;
	s->value.grant.number = s->bal;
	s->value.pending = slot_map_used(&f->map);
	s->value.map = f->map;
}
