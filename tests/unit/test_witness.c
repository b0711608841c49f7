/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The witness as its clients see it: the real program, and requests by libnbd. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "fixture_witness_disk.h"
#include "witness/storage/clusters.h"

static void a_name_that_is_none_is_refused(void **)
{
	static const char *const names[] = {
		"", "..", "../demo", "demo/", "demo/node/0/1", ".demo"
	};

	for (size_t i = 0; i < ARRAY_SIZE(names); i++)
		assert_refused(names[i], "refused: ");
	unchanged();
}

static void a_block_that_is_no_slot_for_its_place_changes_nothing(void **)
{
	uint8_t block[SLOTWIRE_SIZE];
	struct nbd_handle *h = connected(NODE1);
	struct nbd_handle *reader = connected("demo");

	memset(block, 0, sizeof(block));
	assert_int_equal(raw_write(h, block, sizeof(block), SLOT0), EINVAL);
	memset(block, 0x51, sizeof(block));
	assert_int_equal(raw_write(h, block, sizeof(block), SLOT0), EINVAL);
	witness_slot(2, 1, 5, 0, block); /* of another disk */
	assert_int_equal(raw_write(h, block, sizeof(block), SLOT0), EINVAL);
	witness_slot(1, 1, 5, 0, block);
	assert_int_equal(raw_write(h, block, sizeof(block), SLOT0 + COPY1), EINVAL);
	assert_int_equal(raw_write(h, block, sizeof(block), SLOT1), EINVAL);
	assert_int_equal(raw_write(h, block, sizeof(block), 0), EPERM);
	assert_int_equal(raw_write(h, block, 512, SLOT0), EINVAL);
	assert_int_equal(raw_write(h, block, sizeof(block), SLOT0 + 512), EINVAL);
	assert_int_equal(raw_write(h, block, sizeof(block), HEADWIRE_DISK_SIZE), EINVAL);
	assert_int_not_equal(raw_write(reader, block, sizeof(block), SLOT0), 0);
	witness_slot(1, 2, 5, 0, block); /* of another node */
	assert_int_equal(raw_write(h, block, sizeof(block), SLOT1), EINVAL);
	(void)nbd_zero(h, SLOTWIRE_SIZE, SLOT0, 0);
	(void)nbd_trim(h, SLOTWIRE_SIZE, SLOT0, 0);
	unchanged();
	nbd_close(h);
	nbd_close(reader);
}

static void an_old_block_is_refused_and_the_same_one_is_taken_again(void **)
{
	uint8_t first[SLOTWIRE_SIZE];
	uint8_t second[SLOTWIRE_SIZE];
	uint8_t third[SLOTWIRE_SIZE];
	struct nbd_handle *h = connected(NODE1);

	witness_slot(1, 1, 5, 0, first);
	witness_slot(1, 1, 6, 1, second);
	witness_slot(1, 1, 7, 0, third);
	assert_int_equal(raw_write(h, first, sizeof(first), SLOT0), 0);
	assert_int_equal(raw_write(h, first, sizeof(first), SLOT0), 0);
	assert_int_equal(raw_write(h, second, sizeof(second), SLOT0 + COPY1), 0);
	/* The reply to the first one was lost: it is there. */
	assert_int_equal(raw_write(h, first, sizeof(first), SLOT0), 0);
	assert_int_equal(raw_write(h, third, sizeof(third), SLOT0), 0);
	/* Now it is one that was on its way for too long. */
	assert_int_equal(raw_write(h, first, sizeof(first), SLOT0), EINVAL);
	witness_slot(1, 1, 7, 1, first);
	assert_int_equal(raw_write(h, first, sizeof(first), SLOT0 + COPY1), EINVAL);
	memcpy(disk + SLOT0, third, sizeof(third));
	memcpy(disk + SLOT0 + COPY1, second, sizeof(second));
	unchanged();
	nbd_close(h);
}

static void a_new_connection_of_a_node_ends_its_older_ones(void **)
{
	uint8_t block[SLOTWIRE_SIZE];
	struct nbd_handle *old = connected(NODE1);
	struct nbd_handle *unused = connected(NODE1);
	struct nbd_handle *other = connected(NODE2);
	struct nbd_handle *next;

	witness_slot(1, 1, 5, 0, block);
	assert_int_equal(raw_write(old, block, sizeof(block), SLOT0), 0);
	assert_int_equal(raw_read(other, now, sizeof(block), SLOT0), 0);
	next = connected(NODE1);
	/* It is the first block that counts, so that several may connect at once. */
	assert_int_equal(raw_read(old, now, sizeof(block), SLOT0), 0);
	assert_int_equal(raw_read(next, now, sizeof(block), SLOT0), 0);
	assert_memory_equal(now, block, sizeof(block));
	witness_slot(1, 1, 6, 1, block);
	assert_int_equal(raw_write(old, block, sizeof(block), SLOT0 + COPY1), ESHUTDOWN);
	assert_int_equal(raw_read(old, now, sizeof(block), SLOT0), ESHUTDOWN);
	assert_int_equal(raw_write(next, block, sizeof(block), SLOT0 + COPY1), 0);
	assert_int_equal(raw_read(other, now, sizeof(block), SLOT0), 0);
	nbd_close(old);
	nbd_close(unused);
	nbd_close(next);
	nbd_close(other);
}

static void reading_the_header_disturbs_nobody(void **)
{
	struct slot s = node_block(1, 10000, 0);
	struct nbd_handle *node = connected(NODE1);
	struct nbd_handle *stray = connected(NODE1_AGAIN);

	assert_int_equal(beat(node, &s), 0);
	assert_int_equal(raw_read(stray, now, SLOT0, 0), 0);
	assert_memory_equal(now, disk, SLOT0);
	assert_int_equal(beat(node, &s), 0);
	nbd_close(stray);
	nbd_close(node);
}

/* returns: 0 while the request waits, 1 if it has succeeded, or the negative error. */
static int outcome(struct nbd_handle *h, int64_t request, int wait_ms)
{
	int done;

	(void)nbd_poll(h, wait_ms);
	done = nbd_aio_command_completed(h, (uint64_t)request);
	return done < 0 ? -nbd_get_errno() : done;
}

static void a_newcomer_does_not_displace_a_node_that_sends(void **)
{
	struct slot s = node_block(1, 10000, 0);
	struct nbd_handle *node = connected(NODE1);
	struct nbd_handle *clone = connected(NODE1_AGAIN);
	int64_t request;
	int result;

	assert_int_equal(beat(node, &s), 0);
	request = nbd_aio_pread(clone, now, SLOTWIRE_SIZE, SLOT0, NBD_NULL_COMPLETION, 0);
	while ((result = outcome(clone, request, 10)) == 0)
		assert_int_equal(beat(node, &s), 0);
	assert_int_equal(result, -ESHUTDOWN);
	assert_int_equal(beat(node, &s), 0);
	nbd_close(clone);
	/* It must not get the slot later either, for example while that node reboots. */
	nbd_close(node);
	assert_refused(NODE1_AGAIN,
		       "refused until restart: node 1 of another cluster, or a clone of this node");
	unchanged();
}

/* A node only reads while it checks whether it still owns its slot. */
static void a_node_that_only_reads_is_alive_too(void **)
{
	struct slot s = node_block(1, 10000, 0);
	struct nbd_handle *node = connected(NODE1);
	struct nbd_handle *clone = connected(NODE1_AGAIN);
	uint8_t block[SLOTWIRE_SIZE];
	int64_t request;
	int result = 0;

	assert_int_equal(beat(node, &s), 0);
	request = nbd_aio_pread(clone, now, SLOTWIRE_SIZE, SLOT0, NBD_NULL_COMPLETION, 0);
	for (int i = 0; i < 500 && (result = outcome(clone, request, 10)) == 0; i++)
		assert_int_equal(raw_read(node, block, sizeof(block), SLOT0), 0);
	assert_int_equal(result, -ESHUTDOWN);
	nbd_close(clone);
	nbd_close(node);
}

static void a_restarted_daemon_follows_when_the_connection_is_closed(void **)
{
	struct slot s = node_block(1, 10000, 0);
	struct nbd_handle *first = connected(NODE1);
	struct nbd_handle *second = connected(NODE1_AGAIN);
	int64_t request;
	int result;

	assert_int_equal(beat(first, &s), 0);
	request = nbd_aio_pread(second, now, SLOTWIRE_SIZE, SLOT0, NBD_NULL_COMPLETION, 0);
	assert_int_equal(outcome(second, request, 100), 0);
	/* The last block of the dead daemon was still on its way. */
	assert_int_equal(beat(first, &s), 0);
	assert_int_equal(outcome(second, request, 100), 0);
	nbd_close(first);
	while ((result = outcome(second, request, 100)) == 0)
		continue;
	assert_int_equal(result, 1);
	assert_memory_equal(now, disk + SLOT0, SLOTWIRE_SIZE);
	nbd_close(second);
}

static void a_silent_node_is_displaced_and_may_come_back(void **)
{
	struct slot s = node_block(1, 10, 0);
	struct nbd_handle *first = connected(NODE1);
	struct nbd_handle *unused = connected(NODE1);
	struct nbd_handle *second = connected(NODE1_AGAIN);

	assert_int_equal(beat(first, &s), 0);
	assert_int_equal(raw_read(second, now, SLOTWIRE_SIZE, SLOT0), 0);
	/* Late blocks, also as the first request of a connection. */
	assert_int_equal(beat(first, &s), ESHUTDOWN);
	assert_int_equal(beat(unused, &s), ESHUTDOWN);
	nbd_close(first);
	/* A new connection proves that the daemon is alive, and the newcomer has only read. */
	first = connected(NODE1);
	assert_int_equal(beat(first, &s), 0);
	assert_int_equal(raw_read(second, now, SLOTWIRE_SIZE, SLOT0), ESHUTDOWN);
	nbd_close(first);
	nbd_close(unused);
	nbd_close(second);
}

static void a_disk_is_made_once_and_replaced_only_by_force(void **)
{
	struct nbd_handle *node = connected(NODE1);
	struct nbd_handle *half = connected("demo/init/force");
	uint8_t block[SLOTWIRE_SIZE];

	assert_int_equal(raw_read(node, now, SLOTWIRE_SIZE, SLOT0), 0);
	assert_int_equal(init("demo/init", 2), EPERM);
	assert_int_equal(init("demo/init/force", 1), EINVAL); /* the same UUID */
	witness_image(1, disk);
	unchanged();
	/* An incomplete disk init changes nothing. */
	witness_image(3, disk);
	assert_int_equal(raw_write(half, disk + SLOT0, sizeof(disk) - SLOT0, SLOT0), 0);
	nbd_close(half);
	witness_image(1, disk);
	unchanged();
	assert_int_equal(init("demo/init/force", 2), 0);
	unchanged();
	/* To the nodes it is another disk. */
	witness_slot(1, 1, 5, 0, block);
	assert_int_equal(raw_write(node, block, sizeof(block), SLOT0), ESHUTDOWN);
	nbd_close(node);
	node = connected(NODE1);
	assert_int_equal(raw_write(node, block, sizeof(block), SLOT0), EINVAL);
	nbd_close(node);
	unchanged();
}

static void a_file_that_is_removed_is_no_disk_any_more(void **)
{
	struct nbd_handle *h = connected(NODE1);
	uint8_t block[SLOTWIRE_SIZE];

	witness_slot(1, 1, 5, 0, block);
	assert_int_equal(raw_write(h, block, sizeof(block), SLOT0), 0);
	assert_int_equal(in_state("rm demo.disk"), 0);
	witness_slot(1, 1, 6, 1, block);
	assert_int_equal(raw_write(h, block, sizeof(block), SLOT0 + COPY1), ESHUTDOWN);
	nbd_close(h);
	memset(disk, 0, sizeof(disk));
	unchanged();
	h = connected(NODE1);
	assert_int_equal(raw_write(h, block, sizeof(block), SLOT0 + COPY1), EINVAL);
	nbd_close(h);
}

/* The idle connection keeps the cluster in memory, and does not notice the removal. */
static void a_disk_that_was_removed_can_be_made_again_at_once(void **)
{
	struct nbd_handle *idle = connected("demo");

	assert_int_equal(in_state("rm demo.disk"), 0);
	assert_int_equal(init("demo/init", 2), 0);
	nbd_close(idle);
	unchanged();
}

static void a_corrupt_block_is_repaired_from_the_other_copy(void **)
{
	struct nbd_handle *h;
	char path[BLKDEV_PATH_SIZE + 32];
	uint8_t block[SLOTWIRE_SIZE];

	witness_kill();
	(void)snprintf(path, sizeof(path), "%s/demo.disk", witness_state);
	memset(block, 0x33, sizeof(block));
	assert_true(fixture_put(path, block, sizeof(block), HEADWIRE_SIZE));
	assert_true(fixture_put(path, block, sizeof(block), SLOT0));
	assert_true(fixture_put(path, block, sizeof(block), SLOT0 + COPY1));
	witness_start();
	h = connected("demo/repair");
	assert_int_equal(raw_write(h, disk, HEADWIRE_SIZE, HEADWIRE_SIZE), EPERM);
	assert_int_equal(raw_write(h, disk + HEADWIRE_SIZE, HEADWIRE_SIZE, HEADWIRE_SIZE), 0);
	/* No copy of the slot verifies, so the witness accepts any block of the node. */
	witness_slot(1, 1, 1, 0, disk + SLOT0);
	witness_slot(1, 1, 1, 1, disk + SLOT0 + COPY1);
	assert_int_equal(raw_write(h, disk + SLOT0, 2 * SLOTWIRE_SIZE, SLOT0), 0);
	nbd_close(h);
	unchanged();
}

static void no_more_clusters_than_allowed(void **)
{
	witness_kill();
	assert_int_equal(witness_start_with("--clusters=1", false), 0);
	assert_refused("other/init", "refused: the witness takes no new cluster, because it has "
				     "reached its limit of 1 ");
	assert_int_equal(init("demo/init/force", 4), 0);
	witness_kill();
	assert_int_not_equal(witness_start_with("--clusters=0", false), 0);
	assert_int_not_equal(witness_start_with("--planted=0", false), 0);
}

static void the_last_connections_are_kept_for_clusters_that_are_served(void **)
{
	enum { FILES = 320, CONNECTIONS = FILES / 4, CROWDED = CONNECTIONS * 3 / 4 };
	struct nbd_handle *h[CONNECTIONS];
	struct slot s = node_block(1, 10000, 0);

	witness_kill();
	witness_files = FILES;
	witness_start();
	witness_files = 0;
	for (int i = 0; i < CROWDED; i++)
		h[i] = connected(NODE1);
	assert_refused("other/init", "refused: the witness is overloaded and takes no new cluster");
	assert_refused("other", "refused: the witness has no room");
	for (int i = CROWDED; i < CONNECTIONS; i++)
		h[i] = connected(NODE1);
	assert_refused(NODE2, "refused: the witness has no room");
	assert_int_equal(beat(h[CONNECTIONS - 1], &s), 0);
	for (int i = 0; i < CONNECTIONS; i++)
		nbd_close(h[i]);
}

static void overload_is_a_busy_processor_or_busy_and_slow_storage(void **)
{
	const struct overload_sample a = { 5000000, 1000000, 10, 70000 };
	const struct {
		uint64_t cpu_ms, flushes, flush_ms;
		const char *word;
	} rows[] = {
		{ 4000, 0, 0, nullptr },    { 6000, 0, 0, "processor" },
		{ 0, 900, 9000, nullptr }, /* busy, but one flush serves any number of clusters */
		{ 0, 2, 2000, nullptr },   /* slow, but seldom needed */
		{ 0, 20, 9000, "storage" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct overload_sample b = { a.now_us + 10000000, a.cpu_us + rows[i].cpu_ms * 1000,
					     a.flushes + rows[i].flushes,
					     a.flush_us + rows[i].flush_ms * 1000 };
		const char *why = overload_between(&a, &b);

		if (rows[i].word == nullptr)
			assert_null(why);
		else
			assert_true(why != nullptr && strstr(why, rows[i].word) != nullptr);
	}
}

static void a_state_directory_has_one_service(void **)
{
	pid_t first = witness_pid;

	assert_int_not_equal(witness_start_with(nullptr, false), 0);
	witness_pid = first;
}

static void a_full_disk_makes_no_quorum_disk(void **)
{
	int status;

	status = witness_start_with(nullptr, true);
	if (status == 77)
		skip_because("needs a mount of its own");
	assert_int_equal(status, 0);
	assert_int_equal(init("demo/init", 1), ENOSPC);
	memset(disk, 0, sizeof(disk));
	unchanged();
}

static void a_silent_connection_does_not_hold_up_the_end(void **)
{
	struct sockaddr_un a = { .sun_family = AF_UNIX };
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	int status = 1;
	char first;
	pid_t ended = 0;

	(void)snprintf(a.sun_path, sizeof(a.sun_path), "%.100s", witness_socket);
	assert_int_equal(connect(fd, (const struct sockaddr *)&a, sizeof(a)), 0);
	/* The witness speaks first, and waits for an answer. */
	assert_int_equal(read(fd, &first, 1), 1);
	assert_int_equal(kill(witness_pid, SIGTERM), 0);
	for (int i = 0; i < 6000 && ended == 0; i++) {
		(void)usleep(10000);
		ended = waitpid(witness_pid, &status, WNOHANG);
	}
	(void)close(fd);
	assert_int_equal(ended, witness_pid);
	witness_pid = 0;
	assert_true(WIFEXITED(status) && WEXITSTATUS(status) == 0);
	witness_start();
	unchanged();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		with_disk(a_name_that_is_none_is_refused),
		with_disk(a_block_that_is_no_slot_for_its_place_changes_nothing),
		with_disk(an_old_block_is_refused_and_the_same_one_is_taken_again),
		with_disk(a_new_connection_of_a_node_ends_its_older_ones),
		with_disk(reading_the_header_disturbs_nobody),
		with_disk(a_newcomer_does_not_displace_a_node_that_sends),
		with_disk(a_node_that_only_reads_is_alive_too),
		with_disk(a_restarted_daemon_follows_when_the_connection_is_closed),
		with_disk(a_silent_node_is_displaced_and_may_come_back),
		with_disk(a_disk_is_made_once_and_replaced_only_by_force),
		with_disk(a_file_that_is_removed_is_no_disk_any_more),
		with_disk(a_disk_that_was_removed_can_be_made_again_at_once),
		with_disk(a_corrupt_block_is_repaired_from_the_other_copy),
		with_disk(no_more_clusters_than_allowed),
		with_disk(the_last_connections_are_kept_for_clusters_that_are_served),
		cmocka_unit_test(overload_is_a_busy_processor_or_busy_and_slow_storage),
		with_disk(a_state_directory_has_one_service),
		with_disk(a_silent_connection_does_not_hold_up_the_end),
		cmocka_unit_test_teardown(a_full_disk_makes_no_quorum_disk, end),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
