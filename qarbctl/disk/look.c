/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a change must know about an arbiter that may be dead. Nothing here ends the program. */
#include <string.h>

#include "qarbctl/disk/disk.h"
#include "rules/timing.h"
#include "sys/clock.h"

enum { LOOK_INTERVALS = 3, LOOK_SPARE_MS = 150 };

/* What the last disk_look() has read. */
static alignas(BLKDEV_ALIGN) uint8_t image[HEADWIRE_DISK_SIZE];
static struct disk_header header;

static bool look_read(const struct config *c, uint32_t arbiter)
{
	char path[BLKDEV_PATH_SIZE];
	enum rc rc;
	struct access io;

	if (disk_locate(c, arbiter, path) != RC_OK || access_open(&io, path, ACCESS_READ) != RC_OK)
		return false;
	rc = access_read(&io, image, HEADWIRE_DISK_SIZE, 0);
	access_close(&io);
	return rc == RC_OK;
}

enum disk_service disk_look(const struct config *c, uint32_t arbiter)
{
	enum rc rc;

	if (!look_read(c, arbiter))
		return DISK_UNREACHABLE;
	rc = headwire_choose(image, &header);
	if (rc != RC_OK && rc != RC_PARTIAL)
		return DISK_EMPTY;
	if (headwire_is_retired(&header, c->cluster_name))
		return DISK_RETIRED;
	return strcmp(header.cluster_name, c->cluster_name) == 0 ? DISK_IN_SERVICE : DISK_OF_OTHERS;
}

bool disk_is_among(const struct config *c, uint32_t arbiter, const struct config *others)
{
	uint8_t uuid[UUID_SIZE];

	if (!policy_has_slots(&others->policy) || disk_look(c, arbiter) != DISK_IN_SERVICE)
		return false;
	memcpy(uuid, header.facts.uuid, UUID_SIZE);
	for (uint32_t i = 0; i < others->policy.arbiter_count; i++)
		if (disk_look(others, i) == DISK_IN_SERVICE &&
		    memcmp(header.facts.uuid, uuid, UUID_SIZE) == 0)
			return true;
	return false;
}

/* returns: the newest block of a slot, valid until the next call; nullptr unless it is the block of
 * one of these nodes. */
static const struct slot *look_at_slot(uint32_t index, const struct members *nodes)
{
	static struct slot_read newest;
	uint64_t fingerprint;

	if (slotwire_choose(image + headwire_slot_offset(index, 0), header.facts.uuid, index,
			    &newest, &fingerprint) != RC_OK)
		return nullptr;
	return members_contain(nodes, newest.slot.node_id) ? &newest.slot : nullptr;
}

/* No daemon rests for longer, whatever the slot claims. */
uint32_t disk_rest_ms(const struct slot *s)
{
	return s->state == SLOT_RUNNING ? min_u32(slot_rest_ms(s), REST_MS_MAX) : 0;
}

uint32_t disk_find_writer(const struct config *c, uint32_t arbiter, const struct members *nodes)
{
	uint32_t interval_ms = c->policy.interval_ms, rest_ms = 0;
	uint64_t sequence[NODES_MAX] = {};
	const struct slot *s;

	if (disk_look(c, arbiter) != DISK_IN_SERVICE)
		return 0;
	for (uint32_t n = 0; n < NODES_MAX; n++) {
		s = look_at_slot(n, nodes);
		if (s == nullptr)
			continue;
		sequence[n] = s->sequence;
		interval_ms = max_u32(interval_ms, s->timings.interval_ms);
		rest_ms = max_u32(rest_ms, disk_rest_ms(s));
	}
	/* No daemon uses a longer interval, whatever the slot claims. */
	interval_ms = min_u32(interval_ms, DEAD_MS_MAX / 3);
	clock_sleep_ms(rest_ms + LOOK_INTERVALS * interval_ms + LOOK_SPARE_MS);
	if (disk_look(c, arbiter) != DISK_IN_SERVICE)
		return 0;
	for (uint32_t n = 0; n < NODES_MAX; n++) {
		s = look_at_slot(n, nodes);
		if (s != nullptr && s->sequence != sequence[n])
			return s->node_id;
	}
	return 0;
}
