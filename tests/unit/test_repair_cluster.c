/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A cluster goes on from what `qarbctl disk repair` has written. */
#include "fixture_arb.h"
#include "fixture_repair.h"
#include "qarbctl/disk/disk.h"

static const uint32_t both[] = { 1, 2 };
static const uint32_t first[] = { 1 };

/* The disk of l, whose second slot is corrupt, is repaired. */
static void clear_second(struct lab *l)
{
	struct slot_read r;
	uint64_t ignored;

	make_disk();
	for (uint32_t i = 0; i < 2; i++)
		put_slot(&l->disk[i], i);
	corrupt_copy(1, 0);
	corrupt_copy(1, 1);
	assert_int_equal(repair("--confirm", "--all-nodes-stopped", nullptr), 0);
	read_whole(image_after);
	assert_int_equal(slotwire_choose(image_after + headwire_slot_offset(1, 0), head.facts.uuid,
					 1, &r, &ignored),
			 RC_OK);
	l->disk[1] = r.slot;
	l->corrupt = 0;
}

/* Node 2 starts after a boot, is in the ring again, and both have the vote. */
static void second_comes_back(struct lab *l)
{
	memset(&l->node[1], 0, sizeof(l->node[1]));
	lab_start(l, 1, 202);
	lab_view(l, 0, 7, both, 2);
	lab_view(l, 1, 7, both, 2);
	lab_run(l, 8000);
	assert_int_equal(l->node[0].last_poll, ANSWER_YES);
	assert_int_equal(l->node[1].last_poll, ANSWER_YES);
}

/* Node 2 dies. Its corrupt slot is cleared. Node 1, restarted or running on, gets the vote. */
static void a_cluster_goes_on_from_a_cleared_slot(void **)
{
	for (int restart = 0; restart < 2; restart++) {
		struct lab *l = lab_ring_of_two();

		l->node[1].up = false;
		lab_run(l, 2200);
		clear_second(l);
		if (restart) {
			memset(&l->node[0], 0, sizeof(l->node[0]));
			lab_start(l, 0, 201);
		}
		lab_view(l, 0, 6, first, 1);
		lab_run(l, 8000);
		assert_int_equal(l->node[0].last_poll, ANSWER_YES);
		assert_false(lab_logged(&l->node[0], LOG_DISK_ROLLED_BACK));
		/* And the owner comes back to its slot. */
		second_comes_back(l);
		free(l);
	}
}

/* The slot of node 2 becomes corrupt while its daemon does not run. The daemon that starts next
 * does not know what was written. It writes nothing, and no node has the vote, until the slot is
 * cleared while node 2 is no member. */
static void a_daemon_that_starts_with_a_corrupt_slot_waits_for_repair(void **)
{
	struct lab *l = lab_ring_of_two();
	struct slot before;

	/* A daemon that runs repairs it. */
	l->corrupt = 2;
	lab_run(l, 1000);
	assert_int_equal(l->corrupt, 0);
	assert_int_equal(l->node[0].last_poll, ANSWER_YES);
	assert_false(lab_logged(&l->node[1], LOG_SLOT_LOST));

	l->corrupt = 2;
	before = l->disk[1];
	lab_start(l, 1, 102);
	lab_view(l, 1, 5, both, 2);
	lab_run(l, 8000);
	assert_true(lab_logged(&l->node[1], LOG_SLOT_LOST));
	assert_int_equal(lab_failure(l, 1), FAILURE_SLOT_CORRUPT);
	assert_int_equal(lab_failure(l, 0), FAILURE_SLOT_CORRUPT);
	assert_memory_equal(&before, &l->disk[1], sizeof(before));
	assert_int_equal(l->corrupt, 2);
	assert_int_equal(l->node[0].last_poll, ANSWER_NO);
	assert_int_equal(l->node[1].last_poll, ANSWER_NO);

	l->node[1].up = false;
	lab_view(l, 0, 6, first, 1);
	lab_run(l, 4000);
	assert_int_equal(l->node[0].last_poll, ANSWER_NO);
	clear_second(l);
	lab_run(l, 8000);
	assert_int_equal(l->node[0].last_poll, ANSWER_YES);
	second_comes_back(l);
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_cluster_goes_on_from_a_cleared_slot),
		cmocka_unit_test(a_daemon_that_starts_with_a_corrupt_slot_waits_for_repair),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
