/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A file as the disk for `qarbctl disk repair`, with mocks of the clock and of corosync's library.
 */
#ifndef QARB_TESTS_FIXTURE_REPAIR_H
#define QARB_TESTS_FIXTURE_REPAIR_H

#include <corosync/cmap.h>

#include "client/peer.h"
#include "fixture_clock.h"
#include "fixture_disk.h"
#include "fixture_tool.h"
#include "qarbctl/disk/disk.h"
#include "sys/clock.h"

static char path[BLKDEV_PATH_SIZE];

/* A mock of corosync's library: the state of node 2 in its cmap. */
static struct {
	bool runs;
	uint32_t own;	    /* 0: not in a ring yet */
	const char *status; /* nullptr: no such key */
	const char *later;  /* after the first question, nullptr: the same */
	const char *cluster;
	const char *outage; /* outage_ms, nullptr: no such key */
	const char *rest;   /* rest_ms, the same */
	int32_t reloaded;   /* outcome of the last reload; 0: there was none */
} ring = { .cluster = "demo", .outage = "0" };

enum rc cmap_connect(uint64_t *handle, unsigned int *error)
{
	*error = CS_OK;
	*handle = 1;
	return ring.runs ? RC_OK : RC_GONE;
}

cs_error_t cmap_get_int32(cmap_handle_t handle, const char *key_name, int32_t *i32)
{
	assert_int_equal(handle, 1);
	assert_string_equal(key_name, "config.reload_status");
	*i32 = ring.reloaded;
	return ring.reloaded != 0 ? CS_OK : CS_ERR_NOT_EXIST;
}

cs_error_t cmap_finalize(cmap_handle_t handle)
{
	assert_int_equal(handle, 1);
	return CS_OK;
}

cs_error_t cmap_get_string(cmap_handle_t handle, const char *key_name, char **value)
{
	assert_int_equal(handle, 1);
	if (strcmp(key_name, "totem.cluster_name") == 0) {
		*value = ring.cluster != nullptr ? strdup(ring.cluster) : nullptr;
		return ring.cluster != nullptr ? CS_OK : CS_ERR_NOT_EXIST;
	}
	if (strcmp(key_name, "quorum.device.qarb.outage_ms") == 0) {
		*value = ring.outage != nullptr ? strdup(ring.outage) : nullptr;
		return ring.outage != nullptr ? CS_OK : CS_ERR_NOT_EXIST;
	}
	if (strcmp(key_name, "quorum.device.qarb.rest_ms") == 0) {
		*value = ring.rest != nullptr ? strdup(ring.rest) : nullptr;
		return ring.rest != nullptr ? CS_OK : CS_ERR_NOT_EXIST;
	}
	assert_string_equal(key_name, "runtime.members.2.status");
	if (ring.status == nullptr)
		return CS_ERR_NOT_EXIST;
	*value = strdup(ring.status);
	if (ring.later != nullptr)
		ring.status = ring.later;
	return CS_OK;
}

cs_error_t cmap_get_uint32(cmap_handle_t handle, const char *key_name, uint32_t *u32)
{
	assert_int_equal(handle, 1);
	assert_string_equal(key_name, "runtime.votequorum.this_node_id");
	*u32 = ring.own;
	return ring.own != 0 ? CS_OK : CS_ERR_NOT_EXIST;
}

static uint8_t image[HEADWIRE_DISK_SIZE];
static uint8_t image_after[HEADWIRE_DISK_SIZE];
static struct disk_header head;

static inline void read_whole(uint8_t *to)
{
	FILE *f = fopen(path, "re");

	assert_non_null(f);
	assert_int_equal(fread(to, 1, HEADWIRE_DISK_SIZE, f), HEADWIRE_DISK_SIZE);
	(void)fclose(f);
}

static inline void make_disk(void)
{
	assert_true(fixture_file("disk", 1024 * 1024, path));
	if (call(disk_main, "disk", "init", "--lab", "--label", "unit", "--config", conf, path,
		 nullptr) != 0)
		fail_msg("%s", err);
	read_whole(image);
	assert_int_equal(headwire_choose(image, &head), RC_OK);
}

static inline void corrupt_copy(uint32_t slot_index, uint32_t copy)
{
	assert_true(fixture_put(path, "rot", 3, headwire_slot_offset(slot_index, copy) + 200));
}

static inline void put_slot(const struct slot *s, uint32_t slot_index)
{
	uint8_t block[SLOTWIRE_SIZE];

	for (uint32_t copy = 0; copy < SLOTWIRE_COPIES; copy++) {
		slotwire_encode(s, head.facts.uuid, slot_index, copy, block);
		assert_true(fixture_put(path, block, sizeof(block),
					headwire_slot_offset(slot_index, copy)));
	}
}

static inline int repair(const char *a, const char *b, const char *c)
{
	return call(disk_main, "disk", "repair", path, "--clear-slot", "2", a, b, c, nullptr);
}

#endif
