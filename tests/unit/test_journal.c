/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The journal of the witness, with writes that fail, are torn, or land although they have failed.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <errno.h>
#include <sys/mman.h>
#include <sys/wait.h>

#include "fixture_witness.h"
#include "base/bytes.h"
#include "base/crc32c.h"
#include "witness/storage/store.h"

enum { SLOTS = 6, RECORD_MAX = 30000, LIVES = 40 };

/* A record is its number, and as many more bytes as follow from that. */
static struct {
	uint32_t acknowledged[SLOTS];
	uint32_t submitted[SLOTS];
} *numbers;

static unsigned int seed;
static bool faulty;
static int next_fate = 23;
static int dir;
static char folder[BLKDEV_PATH_SIZE];

int __real_statedir_write(int fd, const uint8_t *data, size_t size, uint64_t offset);
int __wrap_statedir_write(int fd, const uint8_t *data, size_t size, uint64_t offset);

int __wrap_statedir_write(int fd, const uint8_t *data, size_t size, uint64_t offset)
{
	int fate = faulty ? rand_r(&seed) % 24 : next_fate;

	if (fate == 0 || fate == 1)
		size = (size_t)rand_r(&seed) % size;
	if (fate != 2 && __real_statedir_write(fd, data, size, offset) != 0)
		abort();
	if (fate == 0)
		_exit(0); /* the power is lost */
	return fate <= 3 ? EIO : 0;
}

/* A single thread has no other writers to wait for. */
void __wrap_clock_sleep_ms(uint64_t ms);

void __wrap_clock_sleep_ms(uint64_t)
{
}

static uint32_t size_of(uint32_t number)
{
	return 4 + number * 7919 % (RECORD_MAX - 4);
}

static void submit(struct journal_write *w, uint32_t slot)
{
	static uint8_t data[RECORD_MAX];
	uint32_t number = ++numbers->submitted[slot];

	memset(data, (int)number, sizeof(data));
	bytes_store_u32(data, number);
	journal_submit(w, slot % 2 == 0 ? "a" : "b", slot / 2, data, size_of(number));
}

static bool has_what_was_acknowledged(void)
{
	static uint8_t data[RECORD_MAX];

	for (uint32_t i = 0; i < SLOTS; i++) {
		uint32_t size = journal_get(i % 2 == 0 ? "a" : "b", i / 2, data, sizeof(data));
		uint32_t number = size != 0 ? bytes_load_u32(data) : 0;

		if (number < numbers->acknowledged[i] || number > numbers->submitted[i] ||
		    (size != 0 && size != size_of(number)))
			return false;
		/* Nodes may act on what they read after a crash. */
		numbers->acknowledged[i] = number;
	}
	return true;
}

/* The journal has one instance per process. returns: the exit status of `life`. */
static int in_new_process(int (*life)(void))
{
	pid_t pid = fork();
	int status = -1;

	if (pid == 0)
		_exit(life());
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_true(WIFEXITED(status));
	return WEXITSTATUS(status);
}

static int write_until_the_power_is_lost(void)
{
	if (journal_open(dir) != 0 || !has_what_was_acknowledged())
		return 1;
	for (faulty = true;;) {
		uint32_t first = (uint32_t)rand_r(&seed) % (SLOTS - 1);
		struct journal_write w[2];

		submit(&w[0], first);
		submit(&w[1], first + 1);
		for (uint32_t i = 0; i < 2; i++) {
			if (journal_wait(&w[i]) == 0)
				numbers->acknowledged[first + i] = numbers->submitted[first + i];
		}
		if (!has_what_was_acknowledged())
			return 2;
	}
}

static void nothing_that_was_acknowledged_is_lost(void **)
{
	for (seed = 0; seed < LIVES; seed++)
		assert_int_equal(in_new_process(write_until_the_power_is_lost), 0);
	for (uint32_t i = 0; i < SLOTS; i++)
		assert_true(numbers->acknowledged[i] > LIVES);
}

static int count_flushes(void)
{
	struct journal_write w[SLOTS];
	struct journal_stats stats;

	if (journal_open(dir) != 0)
		return 100;
	for (uint32_t i = 0; i < SLOTS; i++)
		submit(&w[i], i);
	for (uint32_t i = 0; i < SLOTS; i++) {
		if (journal_wait(&w[i]) != 0)
			return 101;
	}
	journal_stats(&stats);
	return (int)stats.flushes;
}

static int open_journal(void)
{
	return journal_open(dir);
}

static int find_record_of_b(void)
{
	static uint8_t data[RECORD_MAX];

	return journal_open(dir) == 0 && journal_get("b", 0, data, sizeof(data)) != 0;
}

static void one_flush_serves_all_that_wait(void **)
{
	assert_int_equal(in_new_process(count_flushes), 1);
}

static void the_records_of_a_removed_disk_are_dropped(void **)
{
	assert_int_equal(in_new_process(count_flushes), 1);
	assert_int_equal(in_new_process(find_record_of_b), true);
	assert_int_equal(unlinkat(dir, "b.disk", 0), 0);
	assert_int_equal(in_new_process(find_record_of_b), false);
}

static struct store store;

/* The journal gets a block for slot `index`, but reports an error. Then a node reads the slot. */
static int fail_and_read(uint32_t index)
{
	uint64_t offset = HEADWIRE_SLOT_OFFSET + (2 * index + 1) * SLOTWIRE_SIZE;
	uint8_t block[SLOTWIRE_SIZE];
	int error;

	witness_slot(1, index + 1, 5, 1, block);
	next_fate = 3;
	error = store_write(&store, WRITE_ACCEPTED, false, block, sizeof(block), offset);
	if (error != EIO || store_recover(&store, slot_bit(index), 0) != EIO)
		return 1;
	next_fate = 23;
	return store_recover(&store, slot_bit(index), 0);
}

static int fail_two_writes(void)
{
	uint8_t *image = statedir_image_make();
	uint8_t block[SLOTWIRE_SIZE];

	store_init(&store, dir, "a");
	witness_image(1, image);
	witness_slot(1, 1, 0, 0, block);
	(void)pthread_mutex_lock(&store.lock);
	/* Slot 2 has never been written. */
	return journal_open(dir) != 0 || store_replace(&store, image) != 0 ||
	       store_write(&store, WRITE_REPEAT, true, block, sizeof(block),
			   HEADWIRE_SLOT_OFFSET) != 0 ||
	       fail_and_read(1) != 0 || fail_and_read(2) != 0;
}

static int find_disk_as_new(void)
{
	static uint8_t image[HEADWIRE_DISK_SIZE];

	store_init(&store, dir, "a");
	witness_image(1, image);
	return journal_open(dir) == 0 && store_load(&store) == 0 && store.unused == nullptr &&
	       memcmp(store.disk.image, image, sizeof(image)) == 0;
}

static void a_failed_block_does_not_appear_once_its_slot_was_read(void **)
{
	assert_int_equal(in_new_process(fail_two_writes), 0);
	assert_int_equal(in_new_process(find_disk_as_new), true);
}

static void a_later_format_is_refused(void **)
{
	uint8_t batch[36] = "QARBJRNL\2";
	char path[BLKDEV_PATH_SIZE];

	bytes_store_u32(batch + 32, crc32c_sum(batch, 32));
	assert_true(fixture_file("journal.0", sizeof(batch), path));
	assert_true(fixture_put(path, batch, sizeof(batch), 0));
	assert_int_equal(in_new_process(open_journal), EPROTONOSUPPORT);
}

static int begin(void **)
{
	char path[BLKDEV_PATH_SIZE];

	numbers = mmap(nullptr, sizeof(*numbers), PROT_READ | PROT_WRITE,
		       MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	if (numbers == MAP_FAILED || !fixture_folder_make() || !fixture_file("a.disk", 0, path) ||
	    !fixture_file("b.disk", 0, path))
		return -1;
	fixture_path(".", folder);
	dir = open(folder, O_RDONLY | O_CLOEXEC);
	return dir < 0 ? -1 : 0;
}

static int end(void **)
{
	(void)fixture_folder_remove();
	return close(dir) | munmap(numbers, sizeof(*numbers));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(nothing_that_was_acknowledged_is_lost, begin, end),
		cmocka_unit_test_setup_teardown(one_flush_serves_all_that_wait, begin, end),
		cmocka_unit_test_setup_teardown(the_records_of_a_removed_disk_are_dropped, begin,
						end),
		cmocka_unit_test_setup_teardown(
			a_failed_block_does_not_appear_once_its_slot_was_read, begin, end),
		cmocka_unit_test_setup_teardown(a_later_format_is_refused, begin, end),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
