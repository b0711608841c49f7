/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The witness as its clients see it: nbdkit with the plugin, and requests by libnbd. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "fixture_witness.h"
#include "base/util.h"
#include "disk/blkdev.h"

#define NODE1 "demo/node/1/0000000000000001"
#define NODE1_AGAIN "demo/node/1/0000000000000002"
#define NODE2 "demo/node/2/0000000000000003"

enum { SLOT0 = HEADWIRE_SLOT_OFFSET, COPY1 = SLOTWIRE_SIZE, SLOT1 = SLOT0 + 2 * SLOTWIRE_SIZE };

static uint8_t disk[HEADWIRE_DISK_SIZE];
static uint8_t now[HEADWIRE_DISK_SIZE];

static void drop(const char *name)
{
	char path[BLKDEV_PATH_SIZE + 64];

	(void)snprintf(path, sizeof(path), "%s/%s", witness_state, name);
	(void)unlink(path);
}

static int end(void **state)
{
	static const char *const names[] = { "demo.disk",  "demo.id",	"copy",
					     "other.disk", "other.id",	"sessions",
					     "demo.new",   "demo.seen", "status.socket" };

	(void)state;
	witness_kill();
	for (size_t i = 0; i < ARRAY_SIZE(names); i++)
		drop(names[i]);
	(void)rmdir(witness_state);
	return 0;
}

static int make_folder(void **state)
{
	(void)state;
	return fixture_folder_make() ? 0 : -1;
}

static int remove_folder(void **state)
{
	static const char *const names[] = { "socket" };

	(void)state;
	fixture_folder_remove(names, 1);
	return 0;
}

static struct nbd_handle *connected(const char *export)
{
	struct nbd_handle *h = raw_connect(export);

	if (!h)
		fail_msg("%s: %s", export, nbd_get_error());
	return h;
}

/* The description of the export begins with this text, and no request is served. */
static void assert_refused(const char *export, const char *text)
{
	struct nbd_handle *h = connected(export);
	char *description = nbd_get_export_description(h);

	if (description == NULL || strncmp(description, text, strlen(text)) != 0)
		fail_msg("%s: \"%s\" instead of \"%s\"", export, description, text);
	free(description);
	assert_int_equal(raw_read(h, now, SLOT0, 0), EINVAL);
	nbd_close(h);
}

/* As qarbctl disk init does it, the header last.  returns: 0 or the error of the last write. */
static int init(const char *export, uint8_t number)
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

static int begin(void **state)
{
	(void)state;
	witness_start();
	return init("demo/init", 1);
}

/* The disk is still what `disk` says. */
static void unchanged(void)
{
	struct nbd_handle *h = connected("demo");

	assert_int_equal(raw_read(h, now, sizeof(now), 0), 0);
	assert_memory_equal(now, disk, sizeof(disk));
	nbd_close(h);
}

static void a_name_that_is_none_is_refused(void **state)
{
	static const char *const names[] = {
		"", "..", "../demo", "demo/", "demo/node/0/1", ".demo"
	};

	(void)state;
	for (size_t i = 0; i < ARRAY_SIZE(names); i++)
		assert_refused(names[i], "refused: ");
	unchanged();
}

static void a_block_that_is_no_slot_for_its_place_changes_nothing(void **state)
{
	uint8_t block[SLOTWIRE_SIZE];
	struct nbd_handle *h = connected(NODE1);
	struct nbd_handle *reader = connected("demo");

	(void)state;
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

static void an_old_block_is_refused_and_the_same_one_is_taken_again(void **state)
{
	uint8_t first[SLOTWIRE_SIZE];
	uint8_t second[SLOTWIRE_SIZE];
	uint8_t third[SLOTWIRE_SIZE];
	struct nbd_handle *h = connected(NODE1);

	(void)state;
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

static void a_new_connection_of_a_node_ends_its_older_ones(void **state)
{
	uint8_t block[SLOTWIRE_SIZE];
	struct nbd_handle *old = connected(NODE1);
	struct nbd_handle *unused = connected(NODE1);
	struct nbd_handle *other = connected(NODE2);
	struct nbd_handle *next;

	(void)state;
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

static void an_earlier_start_of_a_daemon_does_not_come_back(void **state)
{
	struct nbd_handle *first = connected(NODE1);
	struct nbd_handle *second = connected(NODE1_AGAIN);
	struct nbd_handle *late;

	(void)state;
	assert_int_equal(raw_read(first, now, SLOTWIRE_SIZE, SLOT0), 0);
	assert_int_equal(raw_read(second, now, SLOTWIRE_SIZE, SLOT0), 0);
	late = connected(NODE1);
	assert_int_equal(raw_read(late, now, SLOTWIRE_SIZE, SLOT0), ESHUTDOWN);
	assert_int_equal(raw_read(second, now, SLOTWIRE_SIZE, SLOT0), 0);
	nbd_close(first);
	nbd_close(second);
	nbd_close(late);
}

static void a_disk_is_made_once_and_replaced_only_by_force(void **state)
{
	struct nbd_handle *node = connected(NODE1);
	struct nbd_handle *half = connected("demo/init/force");
	uint8_t block[SLOTWIRE_SIZE];

	(void)state;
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

static void what_was_acknowledged_outlives_the_service(void **state)
{
	struct nbd_handle *h = connected(NODE1);
	uint8_t block[SLOTWIRE_SIZE];

	(void)state;
	witness_slot(1, 1, 5, 0, block);
	assert_int_equal(raw_write(h, block, sizeof(block), SLOT0), 0);
	memcpy(disk + SLOT0, block, sizeof(block));
	witness_kill();
	nbd_close(h);
	witness_start();
	unchanged();
}

static void a_copy_of_the_file_is_not_the_disk(void **state)
{
	char command[3 * BLKDEV_PATH_SIZE];

	(void)state;
	witness_kill();
	(void)snprintf(command, sizeof(command),
		       "cd '%s' && cp -a demo.disk copy && mv copy demo.disk", witness_state);
	assert_int_equal(system(command), 0);
	witness_start();
	memset(disk, 0, sizeof(disk));
	unchanged();
	/* It is made again without force. */
	assert_int_equal(init("demo/init", 2), 0);
	unchanged();
}

/* cp, without more, writes into the file that is there: inode and time of birth stay. */
static void older_content_of_the_same_file_is_not_the_disk(void **state)
{
	struct nbd_handle *h = connected(NODE1);
	char command[3 * BLKDEV_PATH_SIZE];
	uint8_t block[SLOTWIRE_SIZE];

	(void)state;
	(void)snprintf(command, sizeof(command), "cd '%s' && cp demo.disk copy", witness_state);
	assert_int_equal(system(command), 0);
	witness_slot(1, 1, 5, 0, block);
	assert_int_equal(raw_write(h, block, sizeof(block), SLOT0), 0);
	witness_kill();
	nbd_close(h);
	(void)snprintf(command, sizeof(command), "cd '%s' && cp copy demo.disk", witness_state);
	assert_int_equal(system(command), 0);
	witness_start();
	memset(disk, 0, sizeof(disk));
	unchanged();
	assert_int_equal(init("demo/init", 2), 0);
	unchanged();
}

static void a_file_that_is_removed_is_no_disk_any_more(void **state)
{
	struct nbd_handle *h = connected(NODE1);
	uint8_t block[SLOTWIRE_SIZE];

	(void)state;
	witness_slot(1, 1, 5, 0, block);
	assert_int_equal(raw_write(h, block, sizeof(block), SLOT0), 0);
	drop("demo.disk");
	witness_slot(1, 1, 6, 1, block);
	assert_int_equal(raw_write(h, block, sizeof(block), SLOT0 + COPY1), ESHUTDOWN);
	nbd_close(h);
	memset(disk, 0, sizeof(disk));
	unchanged();
	h = connected(NODE1);
	assert_int_equal(raw_write(h, block, sizeof(block), SLOT0 + COPY1), EINVAL);
	nbd_close(h);
}

static void a_corrupt_block_is_repaired_from_the_other_copy(void **state)
{
	struct nbd_handle *h;
	char path[BLKDEV_PATH_SIZE + 32];
	uint8_t block[SLOTWIRE_SIZE];

	(void)state;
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

static void no_more_clusters_than_allowed(void **state)
{
	(void)state;
	witness_kill();
	assert_int_equal(witness_start_with("clusters=1", false), 0);
	assert_int_equal(init("other/init", 3), ENOSPC);
	assert_int_equal(init("demo/init/force", 4), 0);
	witness_kill();
	assert_int_not_equal(witness_start_with("clusters=0", false), 0);
	assert_int_not_equal(witness_start_with("planted=0", false), 0);
}

static void a_state_directory_has_one_service(void **state)
{
	pid_t first = witness_pid;

	(void)state;
	assert_int_not_equal(witness_start_with(NULL, false), 0);
	witness_pid = first;
}

static void a_full_disk_makes_no_quorum_disk(void **state)
{
	int status;

	(void)state;
	status = witness_start_with(NULL, true);
	if (status == 77)
		skip_because("needs a mount of its own");
	assert_int_equal(status, 0);
	assert_int_equal(init("demo/init", 1), ENOSPC);
	memset(disk, 0, sizeof(disk));
	unchanged();
}

static void a_silent_connection_does_not_hold_up_the_end(void **state)
{
	struct sockaddr_un a = { .sun_family = AF_UNIX };
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	int status = 1;
	char first;
	pid_t ended = 0;

	(void)state;
	(void)snprintf(a.sun_path, sizeof(a.sun_path), "%.100s", witness_socket);
	assert_int_equal(connect(fd, (const struct sockaddr *)&a, sizeof(a)), 0);
	/* The witness speaks first, and waits for an answer. */
	assert_int_equal(read(fd, &first, 1), 1);
	assert_int_equal(kill(witness_pid, SIGTERM), 0);
	for (int i = 0; i < 200 && ended == 0; i++) {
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

#define with_disk(test) cmocka_unit_test_setup_teardown(test, begin, end)

int main(void)
{
	const struct CMUnitTest tests[] = {
		with_disk(a_name_that_is_none_is_refused),
		with_disk(a_block_that_is_no_slot_for_its_place_changes_nothing),
		with_disk(an_old_block_is_refused_and_the_same_one_is_taken_again),
		with_disk(a_new_connection_of_a_node_ends_its_older_ones),
		with_disk(an_earlier_start_of_a_daemon_does_not_come_back),
		with_disk(a_disk_is_made_once_and_replaced_only_by_force),
		with_disk(what_was_acknowledged_outlives_the_service),
		with_disk(a_copy_of_the_file_is_not_the_disk),
		with_disk(older_content_of_the_same_file_is_not_the_disk),
		with_disk(a_file_that_is_removed_is_no_disk_any_more),
		with_disk(a_corrupt_block_is_repaired_from_the_other_copy),
		with_disk(no_more_clusters_than_allowed),
		with_disk(a_state_directory_has_one_service),
		with_disk(a_silent_connection_does_not_hold_up_the_end),
		cmocka_unit_test_teardown(a_full_disk_makes_no_quorum_disk, end),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
