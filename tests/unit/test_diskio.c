/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How the decider opens a disk and writes to it. */
#include "fixture_diskio.h"
#include "qarbd/decider/decider.h"

static void a_disk_is_used_only_when_nothing_of_a_predecessor_is_outstanding(void **)
{
	worker_opens();
	atomic_store(&shm->diskio[0].write.submitted, 9);
	assert_false(next(T0));
	worker_ends(&shm->diskio[0].write, RC_OK, T0, T0);
	atomic_store(&shm->diskio[0].read.submitted, 3);
	assert_false(next(T0));
	worker_ends(&shm->diskio[0].read, RC_OK, T0, T0);
	assert_true(next(T0));
	assert_int_equal(event.type, EVENT_DISK_OPENED);
	assert_memory_equal(event.u.facts.uuid, uuid, UUID_SIZE);
}

/* The predecessor may have been killed between its request and the wake-up. Then the worker sleeps,
 * and the request would stay outstanding until the worker looks again after a minute. */
static void a_predecessor_s_request_is_woken_for(void **)
{
	const struct policy policy = { .hold_ms = HOLD, .poll_ms = POLL, .late_ms = LATE };
	uint64_t woken = 0;
	ssize_t n;

	shm_drain(shm->wake_fd[PROC_DISK0]);
	atomic_store(&shm->diskio[0].write.submitted, 9);
	diskio_init(&diskio, shm, 0, &policy);
	n = read(shm->wake_fd[PROC_DISK0], &woken, sizeof(woken));
	assert_int_equal(n, sizeof(woken));
}

static void a_disk_is_used_only_when_a_failed_write_cannot_land_any_more(void **)
{
	worker_opens();
	atomic_store(&shm->diskio[0].write_failed_ms, T0);
	assert_false(next(T0 + LATE - 1));
	assert_int_equal(diskio_deadline_ms(&diskio), T0 + LATE);
	assert_true(next(T0 + LATE));
	assert_int_equal(event.type, EVENT_DISK_OPENED);
}

/* A fresh decider, an old error and a disk that is gone: it would spin, at real-time priority. */
static void nothing_is_due_of_a_disk_that_is_not_there(void **)
{
	struct shm_disk disk;

	atomic_store(&shm->diskio[0].write_failed_ms, 1);
	assert_false(next(T0));
	assert_true(diskio_deadline_ms(&diskio) == UINT64_MAX);
	memset(&disk, 0, sizeof(disk));
	disk.rc = RC_NOTFOUND;
	LATEST_PUT(&shm->diskio[0].disk, &disk);
	assert_true(next(T0));
	assert_false(next(T0));
	assert_true(diskio_deadline_ms(&diskio) == UINT64_MAX);
}

static void an_absent_device_is_reported_once_for_each_reason(void **)
{
	struct shm_disk disk;

	memset(&disk, 0, sizeof(disk));
	disk.rc = RC_NOTFOUND;
	LATEST_PUT(&shm->diskio[0].disk, &disk);
	assert_true(next(T0));
	assert_int_equal(event.type, EVENT_DISK_CLOSED);
	assert_int_equal(event.u.rc, RC_NOTFOUND);
	assert_false(next(T0));
	disk.rc = RC_REFUSED;
	LATEST_PUT(&shm->diskio[0].disk, &disk);
	assert_true(next(T0));
	assert_int_equal(event.u.rc, RC_REFUSED);
	assert_false(next(T0));
}

static void a_write_goes_to_its_copy_and_is_reported_when_done(void **)
{
	struct slot back;

	open_disk();
	diskio_write(&diskio, 11, 3, 1, &slot, T0);
	assert_true(outstanding(&shm->diskio[0].write));
	assert_int_equal(shm->diskio[0].write.offset, OFFSET + 3 * 8192 + 4096);
	assert_int_equal(shm->diskio[0].write.size, 4096);
	assert_int_equal(slotwire_decode(shm->buffer[0], uuid, 3, 1, &back), RC_OK);
	assert_int_equal(back.sequence, 77);
	assert_false(next(T0 + 1));
	worker_ends(&shm->diskio[0].write, RC_OK, T0 + 1, T0 + 2);
	assert_true(next(T0 + 2));
	assert_int_equal(event.type, EVENT_WRITE_DONE);
	assert_int_equal(event.u.io.token, 11);
	assert_int_equal(event.u.io.outcome, IO_DONE);
	assert_int_equal(event.u.io.start_ms, T0 + 1);
	assert_int_equal(event.u.io.end_ms, T0 + 2);
	assert_false(next(T0 + 2));
}

static void an_unanswered_write_is_unknown_once_and_its_outcome_comes_later(void **)
{
	open_disk();
	diskio_write(&diskio, 12, 0, 0, &slot, T0);
	assert_int_equal(diskio_deadline_ms(&diskio), T0 + HOLD / 2);
	assert_false(next(T0 + HOLD / 2 - 1));
	assert_true(next(T0 + HOLD / 2));
	assert_int_equal(event.type, EVENT_WRITE_DONE);
	assert_int_equal(event.u.io.outcome, IO_UNKNOWN);
	assert_int_equal(event.u.io.token, 12);
	assert_false(next(T0 + 10 * HOLD));
	worker_ends(&shm->diskio[0].write, RC_IO, T0, T0 + 20 * HOLD);
	assert_true(next(T0 + 20 * HOLD));
	assert_int_equal(event.u.io.outcome, IO_FAILED);
	assert_int_equal(event.u.io.token, 12);
}

static void no_block_is_written_while_a_poll_hangs(void **)
{
	open_disk();
	atomic_store(&shm->poll_started_ms, T0 - POLL - 1);
	diskio_write(&diskio, 13, 0, 0, &slot, T0);
	assert_false(outstanding(&shm->diskio[0].write));
	assert_false(next(T0 + 50));
	assert_false(outstanding(&shm->diskio[0].write));
	/* In the meantime the write is reported as unknown. It is submitted when the poll
	 * has returned. */
	assert_true(next(T0 + HOLD));
	assert_int_equal(event.u.io.outcome, IO_UNKNOWN);
	atomic_store(&shm->poll_started_ms, 0);
	assert_false(next(T0 + HOLD));
	assert_true(outstanding(&shm->diskio[0].write));
	worker_ends(&shm->diskio[0].write, RC_OK, T0 + HOLD, T0 + HOLD + 1);
	assert_true(next(T0 + HOLD + 1));
	assert_int_equal(event.u.io.outcome, IO_DONE);
	assert_int_equal(event.u.io.start_ms, T0 + HOLD);
}

static void a_poll_within_its_time_holds_nothing_up(void **)
{
	open_disk();
	atomic_store(&shm->poll_started_ms, T0 - POLL);
	diskio_write(&diskio, 14, 0, 0, &slot, T0);
	assert_true(outstanding(&shm->diskio[0].write));
}

static void the_block_of_a_dead_worker_is_written_again_and_counts_from_the_first(void **)
{
	uint8_t block[SLOTWIRE_SIZE];

	open_disk();
	diskio_write(&diskio, 15, 2, 1, &slot, T0);
	memcpy(block, shm->buffer[0], sizeof(block));
	memset(shm->buffer[0], 0xee, SLOTWIRE_SIZE);
	worker_ends(&shm->diskio[0].write, RC_GONE, 0, T0 + 30);
	assert_false(next(T0 + 30));
	assert_true(outstanding(&shm->diskio[0].write));
	assert_memory_equal(block, shm->buffer[0], sizeof(block));
	worker_ends(&shm->diskio[0].write, RC_OK, T0 + 40, T0 + 41);
	assert_true(next(T0 + 41));
	assert_int_equal(event.u.io.outcome, IO_DONE);
	assert_int_equal(event.u.io.start_ms, T0);
	assert_int_equal(event.u.io.end_ms, T0 + 41);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(
			a_disk_is_used_only_when_nothing_of_a_predecessor_is_outstanding, start),
		cmocka_unit_test_setup(a_predecessor_s_request_is_woken_for, start),
		cmocka_unit_test_setup(a_disk_is_used_only_when_a_failed_write_cannot_land_any_more,
				       start),
		cmocka_unit_test_setup(nothing_is_due_of_a_disk_that_is_not_there, start),
		cmocka_unit_test_setup(an_absent_device_is_reported_once_for_each_reason, start),
		cmocka_unit_test_setup(a_write_goes_to_its_copy_and_is_reported_when_done, start),
		cmocka_unit_test_setup(
			an_unanswered_write_is_unknown_once_and_its_outcome_comes_later, start),
		cmocka_unit_test_setup(no_block_is_written_while_a_poll_hangs, start),
		cmocka_unit_test_setup(a_poll_within_its_time_holds_nothing_up, start),
		cmocka_unit_test_setup(
			the_block_of_a_dead_worker_is_written_again_and_counts_from_the_first,
			start),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
