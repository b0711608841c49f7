/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which renewed disks a witness takes, and what it does while it cannot save one. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "fixture_witness_command.h"
#include "fixture_witness_disk.h"

/* The new file cannot be created while a directory has its name. */
#define BLOCK_SAVING "mkdir demo.new"
#define ALLOW_SAVING "rmdir demo.new"

/* in: number, of the UUID.  returns: 0, and `disk` is the new one; or the witness's error. */
static int offer(uint8_t number, uint64_t generation, bool renewed)
{
	static uint8_t image[HEADWIRE_DISK_SIZE];
	struct nbd_handle *h = connected("demo/renew");
	struct disk_header header;
	int error;

	witness_image(number, image);
	assert_int_equal(headwire_choose(image, &header), RC_OK);
	headwire_set_generation(&header, generation, renewed);
	for (uint32_t copy = 0; copy < HEADWIRE_COPIES; copy++)
		headwire_encode(&header, copy, image + (size_t)copy * HEADWIRE_SIZE);
	assert_int_equal(raw_write(h, image + SLOT0, sizeof(image) - SLOT0, SLOT0), 0);
	error = raw_write(h, image, SLOT0, 0);
	nbd_close(h);
	if (error == 0)
		memcpy(disk, image, sizeof(disk));
	return error;
}

static void crash(void)
{
	witness_kill();
	witness_start();
}

static void only_a_newer_renewed_disk_is_taken(void **)
{
	assert_int_not_equal(offer(2, 0, false), 0);
	assert_int_not_equal(offer(2, 5, false), 0);
	assert_int_not_equal(offer(1, 5, true), 0);
	unchanged();
	assert_int_equal(offer(2, 5, true), 0);
	assert_int_not_equal(offer(3, 5, true), 0);
	assert_int_not_equal(offer(3, 4, true), 0);
	unchanged();
	crash();
	unchanged();
	assert_int_not_equal(offer(3, 5, true), 0);
}

static void a_renewal_ends_the_sessions_of_the_old_disk(void **)
{
	struct slot s = node_block(1, 100, 0);
	struct nbd_handle *h = connected(NODE1);

	assert_int_equal(beat(h, &s), 0);
	assert_int_equal(offer(2, 1, true), 0);
	assert_int_not_equal(beat(h, &s), 0);
	nbd_close(h);
	unchanged();
	crash();
	unchanged();
}

static void a_lost_disk_and_a_copy_are_renewed(void **)
{
	stop();
	assert_int_equal(in_state("cp -a demo.disk copy && mv copy demo.disk"), 0);
	witness_start();
	assert_refused(NODE1, "refused: the file demo.disk is not used");
	assert_int_equal(offer(2, 1, true), 0);
	unchanged();
	stop();
	assert_int_equal(in_state("rm -f demo.* journal.*"), 0);
	witness_start();
	assert_int_equal(offer(3, 2, true), 0);
	unchanged();
}

/* The nodes have recorded the newer generation, so they do not use what comes back. */
static void a_disk_in_memory_is_reported_and_ends_with_the_service(void **)
{
	assert_int_equal(commands_prepare(), 0);
	assert_int_equal(in_state(BLOCK_SAVING), 0);
	assert_int_equal(offer(2, 1, true), 0);
	unchanged();
	assert_int_equal(witness("status"), 1);
	assert_printed("the disk of cluster demo is only in memory");
	crash();
	witness_image(1, disk);
	unchanged();
}

static void a_disk_in_memory_is_saved_with_its_blocks_when_that_is_possible(void **)
{
	uint8_t *block = disk + SLOT0;
	struct nbd_handle *h;

	assert_int_equal(commands_prepare(), 0);
	assert_int_equal(in_state(BLOCK_SAVING), 0);
	assert_int_equal(offer(2, 1, true), 0);
	h = connected(NODE1);
	witness_slot(2, 1, 2, 0, block);
	assert_int_equal(raw_write(h, block, SLOTWIRE_SIZE, SLOT0), 0);
	assert_int_equal(in_state(ALLOW_SAVING), 0);
	await_printed("\"$W\" --state=\"$S\" list", " w2 ");
	witness_slot(2, 1, 3, 1, block + COPY1);
	assert_int_equal(raw_write(h, block + COPY1, SLOTWIRE_SIZE, SLOT0 + COPY1), 0);
	nbd_close(h);
	crash();
	unchanged();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		with_disk(only_a_newer_renewed_disk_is_taken),
		with_disk(a_renewal_ends_the_sessions_of_the_old_disk),
		with_disk(a_lost_disk_and_a_copy_are_renewed),
		with_disk(a_disk_in_memory_is_reported_and_ends_with_the_service),
		with_disk(a_disk_in_memory_is_saved_with_its_blocks_when_that_is_possible),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
