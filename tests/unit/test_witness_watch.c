/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The witness's test of its storage, in this process, with a clock that jumps and writes that fail.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "fixture_witness_disk.h"
#include "base/bytes.h"
#include "wire/witness/windowwire.h"
#include "witness/storage/clusters.h"
#include "witness/storage/watch.h"

enum { HANG = -1, PATIENCE_MS = 60000 };

static atomic_int fault; /* of each write to the journal: 0, an errno or HANG */
static atomic_bool hanging;
static _Atomic uint64_t skipped_ms;
static struct session node;
static struct slot block;

uint64_t __real_clock_now_us(void);
uint64_t __wrap_clock_now_us(void);
uint64_t __wrap_clock_now_us(void)
{
	return __real_clock_now_us() + 1000 * skipped_ms;
}

uint64_t __wrap_clock_now_ms(void);
uint64_t __wrap_clock_now_ms(void)
{
	return __wrap_clock_now_us() / 1000;
}

int __real_statedir_write(int fd, const uint8_t *data, size_t size, uint64_t offset);
int __wrap_statedir_write(int fd, const uint8_t *data, size_t size, uint64_t offset);
int __wrap_statedir_write(int fd, const uint8_t *data, size_t size, uint64_t offset)
{
	int error;

	while ((error = fault) == HANG) {
		hanging = true;
		(void)usleep(1000);
	}
	return error != 0 ? error : __real_statedir_write(fd, data, size, offset);
}

static int send_heartbeat(void)
{
	uint32_t copy = ++block.sequence % 2;
	uint8_t data[SLOTWIRE_SIZE];
	uint8_t uuid[UUID_SIZE];

	memset(uuid, 1, sizeof(uuid));
	slotwire_encode(&block, uuid, 0, copy, data);
	return session_write(&node, data, sizeof(data), SLOT0 + copy * SLOTWIRE_SIZE);
}

/* returns: what a node finds at the end of a reply. */
static int state_in_reply(void)
{
	struct window_range range = { node.step, SLOT0, 2 * SLOTWIRE_SIZE };
	uint8_t reply[1024];

	assert_int_equal(window_read(&node, reply, sizeof(reply), windowwire_offset(range)), 0);
	return reply[sizeof(reply) - 1];
}

/* The node must keep its vote all the time. */
static void beat_until(enum storage_state state)
{
	for (int i = 0; i < PATIENCE_MS / 10 && state_in_reply() != (int)state; i++) {
		assert_int_equal(send_heartbeat(), 0);
		(void)usleep(10000);
	}
	assert_int_equal(state_in_reply(), state);
	assert_int_equal(send_heartbeat(), 0);
}

static int serve(void **state)
{
	int fd;

	assert_int_equal(make_folder(state), 0);
	fixture_path("state", witness_state);
	assert_int_equal(mkdir(witness_state, 0700), 0);
	clusters.dir = open(witness_state, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	clusters.connections_max = 8;
	witness_image(1, disk);
	fd = statedir_create(clusters.dir, "demo", disk);
	assert_true(fd >= 0 && close(fd) == 0);
	assert_int_equal(journal_open(clusters.dir), 0);
	session_init(&node, "local", NODE1);
	assert_true(session_open(&node));
	block = node_block(1, 1000, 0);
	assert_int_equal(send_heartbeat(), 0);
	return storage_watch_start();
}

static int end_serving(void **state)
{
	clusters.stopping = true;
	witness_remove_state();
	return remove_folder(state);
}

static void an_idle_witness_finds_a_failure_and_its_end(void **)
{
	assert_int_equal(state_in_reply(), STORAGE_WORKS);
	fault = EROFS;
	skipped_ms += STORAGE_TEST_MS;
	beat_until(STORAGE_READ_ONLY);
	fault = ENOSPC;
	skipped_ms += STORAGE_RETRY_MS;
	beat_until(STORAGE_FULL);
	fault = 0;
	skipped_ms += STORAGE_RETRY_MS;
	beat_until(STORAGE_WORKS);
}

static void a_lack_of_memory_is_not_blamed_on_the_storage(void **)
{
	char text[256] = "";

	storage_watch_explain(&(struct journal_stats){ .last_error = ENOMEM }, text, sizeof(text));
	assert_non_null(strstr(text, "more memory"));
	assert_null(strstr(text, "storage"));
}

static void a_test_that_hangs_holds_up_no_heartbeat(void **)
{
	fault = HANG;
	skipped_ms += STORAGE_TEST_MS;
	for (int i = 0; i < PATIENCE_MS && !hanging; i++)
		(void)usleep(1000);
	skipped_ms += STORAGE_HANG_MS;
	beat_until(STORAGE_HANGS);
	fault = 0;
	beat_until(STORAGE_WORKS);
}

/* EPERM and EINVAL mean that a block was refused, so a storage error must not look like them. */
static void no_error_of_the_storage_looks_like_a_refusal(void **)
{
	static const int errors[] = { EROFS, EPERM, EACCES, EINVAL, EUCLEAN, ESHUTDOWN, EIO };

	for (size_t i = 0; i < ARRAY_SIZE(errors); i++) {
		fault = errors[i];
		block.sequence += SEQUENCE_RANGE;
		assert_int_equal(send_heartbeat(), EIO);
	}
	fault = EDQUOT;
	assert_int_equal(send_heartbeat(), ENOSPC);
	fault = 0;
	assert_int_equal(send_heartbeat(), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_idle_witness_finds_a_failure_and_its_end),
		cmocka_unit_test(a_lack_of_memory_is_not_blamed_on_the_storage),
		cmocka_unit_test(a_test_that_hangs_holds_up_no_heartbeat),
		cmocka_unit_test(no_error_of_the_storage_looks_like_a_refusal),
	};

	return cmocka_run_group_tests(tests, serve, end_serving);
}
