/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Both ends of the window, joined without a network. The session behind it is a plain array. */
#include <errno.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "arbiter/witness/mirror.h"
#include "base/bytes.h"
#include "wire/slotwire.h"
#include "witness/storage/clusters.h"
#include "witness/server/session.h"

enum { PAIR = 2 * SLOTWIRE_SIZE };

static uint8_t disk[HEADWIRE_DISK_SIZE];
static uint8_t got[HEADWIRE_DISK_SIZE];
static struct cluster cluster;
static struct mirror mirror;
static struct slot slots[NODES_MAX];
static int session_error;
static uint32_t sent_bytes;
static struct session session;

int __wrap_session_read(struct session *s, uint8_t *out, uint32_t size, uint64_t offset);
int __wrap_session_write(struct session *s, const uint8_t *data, uint32_t size, uint64_t offset);

int __wrap_session_read(struct session *, uint8_t *out, uint32_t size, uint64_t offset)
{
	memcpy(out, disk + offset, size);
	return session_error;
}

int __wrap_session_write(struct session *, const uint8_t *data, uint32_t size, uint64_t offset)
{
	if (session_error == 0)
		memcpy(disk + offset, data, size);
	return session_error;
}

static int connect_again(void **)
{
	statedir_image_free(session.mirror);
	session = (struct session){ .name.role = EXPORT_NODE, .cluster = &cluster };
	memset(&mirror, 0, sizeof(mirror));
	session_error = 0;
	return 0;
}

static int write_block(uint8_t *block, uint64_t offset)
{
	struct transfer t = mirror_write(&mirror,
					 (struct transfer){ block, SLOTWIRE_SIZE, offset });

	sent_bytes += t.size;
	return window_write(&session, t.data, t.size, t.offset);
}

/* returns: the number of round trips that it took to get the right bytes, or 0 for an error. */
static int read_blocks(uint32_t size, uint64_t offset)
{
	struct transfer blocks = { got, size, offset };
	enum rc rc = RC_AGAIN;
	int trips = 0;

	for (; rc == RC_AGAIN; trips++) {
		struct transfer t = mirror_read(&mirror, blocks);

		sent_bytes += t.size;
		if (window_read(&session, t.data, t.size, t.offset) != 0)
			return 0;
		rc = mirror_take(&mirror, blocks, t);
	}
	assert_int_equal(rc, RC_OK);
	assert_int_equal(memcmp(got, disk + offset, size), 0);
	return trips;
}

static void only_nodes_get_the_window(void **)
{
	assert_int_equal(window_export_size(&session), WINDOWWIRE_END);
	assert_int_equal(window_export_size(&(struct session){ .name.role = EXPORT_NODE }),
			 HEADWIRE_DISK_SIZE);
	session.name.role = EXPORT_REPAIR;
	assert_int_equal(window_export_size(&session), HEADWIRE_DISK_SIZE);
}

/* Other releases depend on these numbers. */
static void the_offsets_are_fixed(void **)
{
	assert_int_equal(windowwire_offset((struct window_range){ 0xab, 3 * 4096, 4 * 4096 }),
			 0x01ab00030004);
	assert_int_equal(WINDOWWIRE_END, 0x020000000000);
}

static void change_bytes(uint8_t *block, unsigned int *seed)
{
	for (int n = 1 << rand_r(seed) % 14; n > 0; n--)
		block[rand_r(seed) % SLOTWIRE_SIZE] = (uint8_t)rand_r(seed);
}

static void the_mirrors_stay_equal_through_refusals_and_foreign_writes(void **state)
{
	unsigned int seed = 1;
	int repeated = 0;

	for (int i = 0; i < 1500; i++) {
		uint64_t offset = (uint64_t)(rand_r(&seed) % 6) * SLOTWIRE_SIZE;
		uint32_t size = (uint32_t)(1 + rand_r(&seed) % 4) * SLOTWIRE_SIZE;
		uint8_t block[SLOTWIRE_SIZE];
		int trips;

		session_error = rand_r(&seed) % 5 == 0 ? EIO : 0;
		memcpy(block, disk + offset, sizeof(block));
		change_bytes(block, &seed);
		switch (rand_r(&seed) % 3) {
		case 0:
			memcpy(disk + offset, block, sizeof(block));
			break;
		case 1:
			assert_int_equal(write_block(block, offset), session_error);
			assert_true(session_error != 0 ||
				    memcmp(disk + offset, block, sizeof(block)) == 0);
			break;
		default:
			trips = read_blocks(size, offset);
			assert_in_range(trips, session_error == 0, session_error == 0 ? 2 : 0);
			repeated += trips == 2;
		}
	}
	assert_true(repeated > 0);
	memset(disk, 0xff, sizeof(disk));
	(void)connect_again(state);
	assert_int_equal(read_blocks(HEADWIRE_DISK_SIZE, 0), 2);
}

/* All nodes write their next block, the first one through the window, and that one reads.
 * returns: the round trips. */
static int run_round(uint32_t nodes)
{
	static const uint8_t uuid[UUID_SIZE] = "0123456789abcde";

	sent_bytes = 0;
	for (uint32_t i = 0; i < nodes; i++) {
		uint32_t copy = ++slots[i].sequence % 2;
		uint64_t offset = HEADWIRE_SLOT_OFFSET + i * PAIR + copy * SLOTWIRE_SIZE;
		uint8_t block[SLOTWIRE_SIZE];

		slots[i].beats++;
		slotwire_encode(&slots[i], uuid, i, copy, i == 0 ? block : disk + offset);
		if (i == 0)
			assert_int_equal(write_block(block, offset), 0);
	}
	return read_blocks(nodes * PAIR, HEADWIRE_SLOT_OFFSET);
}

static void set_rings(uint32_t nodes, uint32_t members)
{
	for (uint32_t i = 0; i < nodes; i++) {
		struct slot *s = &slots[i];

		s->node_id = i + 1;
		s->state = SLOT_RUNNING;
		s->incarnation = s->host_life = 0x0123456789abcdef * (i + members);
		s->view = (struct view){ .ring = { .seq = members, .node_id = 1 },
					 .members.count = members,
					 .incarnation = s->incarnation };
		for (uint32_t k = 0; k < members; k++)
			s->view.members.node_id[k] = k + 1;
	}
}

static void idle_rounds_are_small_and_changes_need_no_second_round_trip(void **state)
{
	for (uint32_t nodes = 2; nodes <= NODES_MAX / 2; nodes *= 4) {
		memset(disk, 0, sizeof(disk));
		set_rings(nodes, nodes);
		(void)run_round(nodes);
		(void)run_round(nodes);
		(void)connect_again(state);
		assert_int_equal(read_blocks(nodes * PAIR, HEADWIRE_SLOT_OFFSET), 1);
		for (int i = 0; i < 30; i++)
			assert_int_equal(run_round(nodes), 1);
		assert_in_range(sent_bytes, 1, 100 + 60 * nodes);
		set_rings(nodes, nodes / 2);
		assert_int_equal(run_round(nodes), 1);
		assert_int_equal(run_round(nodes), 1);
	}
}

static void a_missed_request_ends_the_connection(void **)
{
	uint8_t block[SLOTWIRE_SIZE] = { 1 };

	memset(disk, 0, sizeof(disk));
	(void)mirror_write(&mirror, (struct transfer){ block, sizeof(block), 0 });
	block[1] = 2;
	/* The steps agree again after 256 requests, but the mirrors do not. */
	for (int i = 0; i < 300; i++)
		assert_int_equal(write_block(block, 0), ESHUTDOWN);
	assert_true(bytes_all_zero(disk, sizeof(disk)));
}

static void a_malformed_request_ends_the_connection(void **state)
{
	static const struct {
		uint64_t blocks; /* the low 32 bits of the offset */
		uint32_t size;
		uint8_t data[8];
	} wrong[] = {
		{ 0x00000000, 4, { 0 } },			     /* no block */
		{ 0xffff0001, 4, { 0 } },			     /* beyond the disk */
		{ 0x0000ffff, 4, { 0 } },			     /* larger than the disk */
		{ 0x00000001, 3, { 0 } },			     /* no length */
		{ 0x00000001, 6, { 3, 0, 0, 0, 0, 1, 9 } },	     /* shorter than its length */
		{ 0x00000001, 8, { 4, 0, 0, 0, 0x80, 0x20, 1, 9 } }, /* beyond the block */
	};

	memset(disk, 0, sizeof(disk));
	for (size_t i = 0; i < ARRAY_SIZE(wrong); i++) {
		(void)connect_again(state);
		assert_int_equal(window_write(&session, wrong[i].data, wrong[i].size,
					      WINDOWWIRE_START + wrong[i].blocks),
				 ESHUTDOWN);
		mirror.step = session.step;
		assert_int_equal(read_blocks(SLOTWIRE_SIZE, 0), 0);
	}
	assert_true(bytes_all_zero(disk, sizeof(disk)));
}

static void a_malformed_reply_is_not_used(void **)
{
	struct transfer blocks = { got, SLOTWIRE_SIZE, 0 };
	struct transfer t = mirror_read(&mirror, blocks);

	bytes_store_u32(t.data, UINT32_MAX);
	assert_int_equal(mirror_take(&mirror, blocks, t), RC_BADVALUE);
	memcpy(t.data, (const uint8_t[]){ 4, 0, 0, 0, 0x80, 0x20, 1, 9 }, 8);
	assert_int_equal(mirror_take(&mirror, blocks, t), RC_BADVALUE);
}

#define connected(test) cmocka_unit_test_setup(test, connect_again)

int main(void)
{
	const struct CMUnitTest tests[] = {
		connected(only_nodes_get_the_window),
		connected(the_offsets_are_fixed),
		connected(the_mirrors_stay_equal_through_refusals_and_foreign_writes),
		connected(idle_rounds_are_small_and_changes_need_no_second_round_trip),
		connected(a_missed_request_ends_the_connection),
		connected(a_malformed_request_ends_the_connection),
		connected(a_malformed_reply_is_not_used),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
