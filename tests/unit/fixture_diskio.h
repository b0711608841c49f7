/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The decider's side of one disk. The test plays the worker. */
#ifndef QARB_TESTS_FIXTURE_DISKIO_H
#define QARB_TESTS_FIXTURE_DISKIO_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "qarbd/decider/decider.h"

enum { T0 = 100000, HOLD = 450, POLL = 90, LATE = 60000, OFFSET = 8192 };

static struct shm *shm;
static struct diskio diskio;
static struct event event;
static struct slot slot;
static const uint8_t uuid[UUID_SIZE] = { 1, 2, 3 };

static inline void worker_opens(void)
{
	struct shm_disk disk;

	memset(&disk, 0, sizeof(disk));
	disk.open = true;
	disk.slots_offset = OFFSET;
	disk.facts.slot_count = NODES_MAX;
	disk.facts.map.count = 10;
	disk.facts.map.node_id[9] = 5;
	memcpy(disk.facts.uuid, uuid, sizeof(uuid));
	LATEST_PUT(&shm->diskio[0].disk, &disk);
}

static inline void worker_ends(struct shm_io *io, enum rc rc, uint64_t start_ms, uint64_t end_ms)
{
	io->rc = rc;
	io->start_ms = start_ms;
	io->end_ms = end_ms;
	atomic_store(&io->ended, atomic_load(&io->submitted));
}

static inline bool outstanding(struct shm_io *io)
{
	return atomic_load(&io->submitted) != atomic_load(&io->ended);
}

static inline bool next(uint64_t now_ms)
{
	memset(&event, 0, sizeof(event));
	return diskio_next(&diskio, now_ms, &event);
}

/* A new decider, and a worker that has existed for a while. */
static inline int start(void **)
{
	struct policy policy = { .hold_ms = HOLD, .poll_ms = POLL, .late_ms = LATE };

	if (shm == nullptr)
		shm = shm_create();
	assert_non_null(shm);
	memset(&shm->diskio[0], 0, sizeof(shm->diskio[0]));
	atomic_store(&shm->poll_started_ms, 0);
	diskio_init(&diskio, shm, 0, &policy);
	memset(&slot, 0, sizeof(slot));
	slot.node_id = 5;
	slot.sequence = 77;
	return 0;
}

static inline void open_disk(void)
{
	worker_opens();
	assert_true(next(T0));
	assert_int_equal(event.type, EVENT_DISK_OPENED);
	assert_false(next(T0));
}

#endif
