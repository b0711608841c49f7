/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A witness with the disk of the cluster "demo". Include this after cmocka.h. */
#ifndef QARB_TESTS_FIXTURE_WITNESS_DISK_H
#define QARB_TESTS_FIXTURE_WITNESS_DISK_H

#include "fixture_witness.h"

#define NODE1 "demo/node/1/0000000000000001"
#define NODE1_AGAIN "demo/node/1/0000000000000002"
#define NODE2 "demo/node/2/0000000000000003"

enum { SLOT0 = HEADWIRE_SLOT_OFFSET, COPY1 = SLOTWIRE_SIZE, SLOT1 = SLOT0 + 2 * SLOTWIRE_SIZE };

static uint8_t disk[HEADWIRE_DISK_SIZE];
static uint8_t now[HEADWIRE_DISK_SIZE];

/* Run a shell command in the state directory. */
static inline int in_state(const char *command)
{
	char line[BLKDEV_PATH_SIZE + 512];

	(void)snprintf(line, sizeof(line), "cd '%s' && %s", witness_state, command);
	return system(line);
}

/* Stop the witness as a service manager does. */
static inline void stop(void)
{
	int status = -1;

	assert_int_equal(kill(witness_pid, SIGTERM), 0);
	assert_int_equal(waitpid(witness_pid, &status, 0), witness_pid);
	witness_pid = 0;
	assert_int_equal(status, 0);
}

static inline int end(void **)
{
	witness_kill();
	return in_state("cd .. && rm -r state");
}

static inline int make_folder(void **)
{
	return fixture_folder_make() ? 0 : -1;
}

static inline int remove_folder(void **)
{
	(void)fixture_folder_remove();
	return 0;
}

static inline struct nbd_handle *connected(const char *export)
{
	struct nbd_handle *h = raw_connect(export);

	if (!h)
		fail_msg("%s: %s", export, nbd_get_error());
	return h;
}

/* The description of the export begins with this text, and no request is served. */
static inline void assert_refused(const char *export, const char *text)
{
	struct nbd_handle *h = connected(export);
	char *description = nbd_get_export_description(h);

	if (description == nullptr || strncmp(description, text, strlen(text)) != 0)
		fail_msg("%s: \"%s\" instead of \"%s\"", export, description, text);
	free(description);
	assert_int_equal(raw_read(h, now, SLOT0, 0), EINVAL);
	nbd_close(h);
}

/* As qarbctl disk init does it, the header last.  returns: 0 or the error of the last write. */
static inline int init(const char *export, uint8_t number)
{
	struct nbd_handle *h = connected(export);
	int error;

	witness_image(number, disk);
	memset(now, 0, SLOT0);
	assert_int_equal(raw_write(h, now, SLOT0, 0), 0);
	assert_int_equal(raw_write(h, disk + SLOT0, sizeof(disk) - SLOT0, SLOT0), 0);
	error = raw_write(h, disk, SLOT0, 0);
	if (error == 0) {
		assert_int_equal(raw_read(h, now, sizeof(now), 0), 0);
		assert_memory_equal(now, disk, sizeof(disk));
	}
	nbd_close(h);
	return error;
}

static inline int begin(void **)
{
	witness_start();
	return init("demo/init", 1);
}

/* The disk is still what `disk` says. */
static inline void unchanged(void)
{
	struct nbd_handle *h = connected("demo");

	assert_int_equal(raw_read(h, now, sizeof(now), 0), 0);
	assert_memory_equal(now, disk, sizeof(disk));
	nbd_close(h);
}

/* A block of this release's qarbd. in: claim, not 0 if the cluster has several arbiters. */
static inline struct slot node_block(uint32_t node_id, uint32_t interval_ms, uint64_t claim)
{
	struct slot s;

	memset(&s, 0, sizeof(s));
	s.node_id = node_id;
	s.state = SLOT_RUNNING;
	s.sequence = SEQUENCE_RANGE;
	s.reads = READS_RANGES;
	s.timings = (struct timings){ 3 * interval_ms, 1, 1, interval_ms, 0 };
	s.order.start = s.order.claim = claim;
	return s;
}

/* Write the next heartbeat, and enter it in `disk`. returns: as raw_write(). */
static inline int beat(struct nbd_handle *h, struct slot *s)
{
	uint32_t copy = ++s->sequence % 2;
	size_t offset = SLOT0 + (size_t)(2 * (s->node_id - 1) + copy) * SLOTWIRE_SIZE;
	uint8_t block[SLOTWIRE_SIZE];
	uint8_t uuid[UUID_SIZE];
	int error;

	memset(uuid, 1, sizeof(uuid));
	s->beats++;
	slotwire_encode(s, uuid, s->node_id - 1, copy, block);
	error = raw_write(h, block, sizeof(block), offset);
	if (error == 0)
		memcpy(disk + offset, block, sizeof(block));
	return error;
}

#define with_disk(test) cmocka_unit_test_setup_teardown(test, begin, end)

#endif
