/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Disk workers as the supervisor starts them, with files as disks: one disk never counts as
 * two arbiters. */
#include <poll.h>
#include <signal.h>
#include <sys/file.h>
#include <sys/wait.h>
#include <time.h>

#include "fixture_tool.h"
#include "qarbd/shared/log.h"
#include "qarbd/worker/worker.h"
#include "qarbctl/disk/disk.h"
#include "sys/clock.h"

enum { ROUNDS = 20 };

static struct shm *shm;
static char path[BLKDEV_PATH_SIZE];
static pid_t child[2];

/* Two arbiters whose paths differ in their text alone. */
static int start(void **)
{
	static struct config config;
	char directory[BLKDEV_PATH_SIZE];

	write_conf(conf_text);
	assert_true(fixture_file("disk", 1024 * 1024, path));
	assert_int_equal(call(disk_main, "disk", "init", "--lab", "--label", "unit", "--config",
			      conf, path, nullptr),
			 0);
	memset(&config, 0, sizeof(config));
	config.policy.arbiter_count = 2;
	config.scheduler = SCHEDULER_OTHER;
	(void)snprintf(config.cluster_name, sizeof(config.cluster_name), "demo");
	fixture_path(".", directory);
	(void)snprintf(config.arbiter[0].name, NAME_SIZE, "a");
	(void)snprintf(config.arbiter[0].device, sizeof(config.arbiter[0].device), "%s", path);
	(void)snprintf(config.arbiter[1].name, NAME_SIZE, "b");
	(void)snprintf(config.arbiter[1].device, sizeof(config.arbiter[1].device), "%.200s/disk",
		       directory);
	shm = shm_create();
	assert_non_null(shm);
	LATEST_PUT(&shm->config, &config);
	return 0;
}

/* The workers' clock runs ten times as fast, so that they retry after 100 ms. */
enum { SPEED = 10 };

uint64_t __wrap_clock_now_ms(void);
int __real_poll(struct pollfd *fds, nfds_t count, int timeout_ms);
int __wrap_poll(struct pollfd *fds, nfds_t count, int timeout_ms);

uint64_t __wrap_clock_now_ms(void)
{
	return clock_now_us() * SPEED / 1000;
}

int __wrap_poll(struct pollfd *fds, nfds_t count, int timeout_ms)
{
	return __real_poll(fds, count, timeout_ms > 0 ? timeout_ms / SPEED : timeout_ms);
}

static void worker_start(uint32_t arbiter_index)
{
	child[arbiter_index] = fork();
	assert_true(child[arbiter_index] >= 0);
	if (child[arbiter_index] != 0)
		return;
	log_init(shm, PROC_DISK0 + arbiter_index);
	worker_run(shm, arbiter_index);
	_exit(0);
}

static void worker_end(uint32_t arbiter_index)
{
	(void)kill(child[arbiter_index], SIGKILL);
	(void)waitpid(child[arbiter_index], nullptr, 0);
}

/* Wait for a worker's first report. */
static void wait_published(uint32_t arbiter_index, struct shm_disk *disk)
{
	for (int i = 0; i < 6000 && LATEST_GET(&shm->diskio[arbiter_index].disk, disk) == 0; i++)
		(void)usleep(10000);
	assert_int_not_equal(LATEST_COUNT(&shm->diskio[arbiter_index].disk), 0);
}

static void expect_logged(uint32_t arbiter_index, const char *phrase)
{
	struct log_record r;

	while (queue_take(&shm->log_lines[PROC_DISK0 + arbiter_index].queue, &r, sizeof(r)) != 0)
		if (strstr(r.text, phrase) != nullptr)
			return;
	fail_msg("arbiter %u did not say '%s'", arbiter_index, phrase);
}

static enum arbiter_failure failure_of(uint32_t arbiter_index)
{
	struct shm_trouble trouble = { .code = FAILURE_NONE };

	(void)LATEST_GET(&shm->diskio[arbiter_index].trouble, &trouble);
	return trouble.code;
}

/* returns: the failure that the first worker reports once it has carried out the request. */
static enum arbiter_failure failure_after(struct shm_io *io, uint64_t offset, uint32_t size)
{
	io->offset = offset;
	io->size = size;
	/* The second request begins only after the first one was reported. */
	for (int request = 0; request < 2; request++) {
		atomic_fetch_add(&io->submitted, 1);
		shm_wake(shm, PROC_DISK0);
		for (int i = 0; i < 6000 && shm_io_pending(io); i++)
			(void)usleep(10000);
	}
	return failure_of(0);
}

static void a_disk_that_opens_but_fails_its_requests_has_a_failure(void **state)
{
	const uint64_t impossible = UINT64_C(1) << 63;
	struct shm_diskio *io;
	struct shm_disk disk;

	(void)start(state);
	io = &shm->diskio[0];
	worker_start(0);
	wait_published(0, &disk);
	assert_int_equal(failure_after(&io->write, impossible, SHM_WRITE_SIZE), FAILURE_IO);
	assert_int_equal(failure_after(&io->read, 0, SHM_PAIR_SIZE), FAILURE_IO);
	assert_int_equal(failure_after(&io->write, disk.slots_offset, SHM_WRITE_SIZE),
			 FAILURE_NONE);
	worker_end(0);
}

static void the_second_arbiter_of_one_disk_does_not_use_it(void **state)
{
	uint64_t start_ms = clock_now_ms();
	struct shm_disk disk;

	for (uint32_t first = 0; first < 2; first++) {
		(void)start(state);
		worker_start(first);
		wait_published(first, &disk);
		assert_true(disk.open);
		/* There is no file of failed writes, so one may just have failed. */
		assert_true(atomic_load(&shm->diskio[first].write_failed_ms) >= start_ms);
		worker_start(1 - first);
		wait_published(1 - first, &disk);
		assert_false(disk.open);
		assert_int_equal(disk.rc, RC_REFUSED);
		assert_int_equal(failure_of(1 - first), FAILURE_SAME_DISK);
		expect_logged(1 - first, first == 0 ? "the same disk as arbiter a; it is not used"
						    : "the same disk as arbiter b; it is not used");
		/* The first one keeps it when its worker dies. */
		worker_end(first);
		worker_start(first);
		(void)usleep(4000000 / SPEED);
		(void)LATEST_GET(&shm->diskio[1 - first].disk, &disk);
		assert_false(disk.open);
		(void)LATEST_GET(&shm->diskio[first].disk, &disk);
		assert_true(disk.open);
		worker_end(0);
		worker_end(1);
	}
}

static void two_that_open_it_at_once_do_not_both_use_it_but_one_does(void **state)
{
	for (int i = 0; i < ROUNDS; i++) {
		struct shm_disk a;
		struct shm_disk b;

		(void)start(state);
		worker_start(0);
		worker_start(1);
		wait_published(0, &a);
		wait_published(1, &b);
		/* Both may have yielded; then they try again. */
		for (int k = 0; k < 6000 && !a.open && !b.open; k++) {
			(void)usleep(10000);
			(void)LATEST_GET(&shm->diskio[0].disk, &a);
			(void)LATEST_GET(&shm->diskio[1].disk, &b);
		}
		assert_true(a.open != b.open);
		worker_end(0);
		worker_end(1);
	}
}

static void a_leftover_worker_holds_up_only_its_disk(void **state)
{
	char lock[BLKDEV_PATH_SIZE], failures[BLKDEV_PATH_SIZE];
	struct shm_disk disk;
	int lock_fd;

	(void)start(state);
	assert_true(fixture_file("lock", 0, lock) && fixture_file("write-failed", 0, failures));
	shm->lock_fd = open(lock, O_RDWR | O_CLOEXEC);
	assert_int_equal(flock(shm->lock_fd, LOCK_EX), 0);
	shm->late_write_fd = late_write_open(failures, 1000);
	worker_start(0);
	wait_published(0, &disk);
	assert_true(disk.open);
	assert_int_equal(kill(child[0], SIGSTOP), 0);
	/* The first daemon ends, and the next one gets the lock. It has the disk at another index.
	 */
	(void)close(shm->lock_fd);
	shm->lock_fd = -1;
	lock_fd = open(lock, O_RDWR | O_CLOEXEC);
	assert_int_equal(flock(lock_fd, LOCK_EX | LOCK_NB), 0);
	atomic_store(&shm->diskio[0].claim, 0);
	worker_start(1);
	wait_published(1, &disk);
	assert_false(disk.open);
	expect_logged(1, "an earlier qarbd still uses this disk");
	assert_int_equal(failure_of(1), FAILURE_BUSY);
	late_write_record(shm->late_write_fd, 777);
	worker_end(0);
	for (int i = 0; i < 6000 && !disk.open; i++) {
		(void)usleep(10000);
		(void)LATEST_GET(&shm->diskio[1].disk, &disk);
	}
	assert_true(disk.open);
	assert_int_equal(atomic_load(&shm->diskio[1].write_failed_ms), 777);
	worker_end(1);
	(void)close(lock_fd);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_disk_that_opens_but_fails_its_requests_has_a_failure),
		cmocka_unit_test(the_second_arbiter_of_one_disk_does_not_use_it),
		cmocka_unit_test(two_that_open_it_at_once_do_not_both_use_it_but_one_does),
		cmocka_unit_test(a_leftover_worker_holds_up_only_its_disk),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
