/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl disk init`: what it takes from a configuration, and for how long it watches a disk. */
#include <signal.h>
#include <sys/wait.h>

#include "fixture_disk.h"
#include "fixture_tool.h"
#include "base/util.h"
#include "qarbctl/disk/disk.h"
#include "rules/timing.h"

static char path[BLKDEV_PATH_SIZE];

/* Run `qarbctl disk` with these words, ended by nullptr. */
#define disk(...) call(disk_main, "disk", __VA_ARGS__)

static int good_conf(void **)
{
	write_conf(conf_text);
	return 0;
}

static void make_disk(void)
{
	assert_true(fixture_file("disk", 1024 * 1024, path));
	if (disk("init", "--lab", "--label", "unit", "--config", conf, path, nullptr) != 0)
		fail_msg("%s", err);
}

static void faults_of_corosync_conf_are_explained_in_one_line(void **)
{
	static const struct {
		const char *text;
		const char *phrase;
	} table[] = {
		{ "totem {\n", "line 1" },
		{ "totem {\n}\n", "no nodelist: give --nodes" },
		{ "totem {\n cluster_name: my cluster\n}\n",
		  "totem.cluster_name = my cluster: must be at most 63 characters without "
		  "blanks" },
		{ "nodelist {\n node {\n  ring0_addr: x\n }\n}\n", "every node needs its own id" },
		{ "nodelist {\n node {\n  nodeid: x\n }\n}\n",
		  "nodeid = x: must be a whole number" },
		{ "nodelist {\n node {\n  nodeid: 1\n }\n node {\n  name: b\n }\n node {\n"
		  "  nodeid: 3\n }\n}\n",
		  "nodelist.node.1.nodeid = (not given): must be a whole number from 1" },
		{ "nodelist {\n node {\n  nodeid: 1\n }\n node {\n  nodeid: 1\n }\n}\n",
		  "nodeid = 1: must be an id that no other node has" },
		{ "quorum {\n device {\n  qarb {\n   dead_ms: 10\n  }\n }\n}\n",
		  "dead_ms = 10: must be a whole number from 250 to 120000" },
		{ "quorum {\n device {\n  timeout: -1\n }\n}\n",
		  "timeout = -1: must be a whole number from 1 to 3600000" },
		/* Times that check and the daemon refuse. */
		{ "quorum {\n device {\n  timeout: 4294967295\n }\n}\n",
		  "quorum.device.timeout = 4294967295: must be a whole number from "
		  "1 to "
		  "3600000" },
		{ "quorum {\n device {\n  qarb {\n   interval_ms: 1000000\n  }\n }\n}\n",
		  "quorum.device.qarb.interval_ms = 1000000: must be 10 to 750 (dead_ms / 3)" },
		{ "quorum {\n device {\n  qarb {\n   interval_ms: 4294967295\n  }\n }\n}\n",
		  "interval_ms = 4294967295: must be a whole number from 1 to "
		  "3600000" },
		{ "quorum {\n device {\n  timeout: 100\n  qarb {\n   hold_ms: 0\n  }\n }\n}\n",
		  "hold_ms = 0: must be a whole number from 1 to 3600000" },
		{ "quorum {\n device {\n  timeout: 50\n  sync_timeout: 900\n }\n}\n",
		  "quorum.device.timeout = 50: must be at least 80" },
	};

	assert_true(fixture_file("disk", 1024 * 1024, path));
	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		write_conf(table[i].text);
		refused(disk("init", "--lab", "--label", "x", "--config", conf, path, nullptr), 1,
			table[i].phrase);
	}
	refused(disk("init", "--label", "x", "--config", "/nonexistent", path, nullptr), 1,
		"/nonexistent");
}

static void what_destroys_is_written_out(void **)
{
	make_disk();
	refused(disk("init", "--lab", "--label", "x", "--f", "--config", conf, path, nullptr), 2,
		"--f: --force must not be abbreviated");
	refused(disk("init", "--lab", "--label", "x", "--while", "--config", conf, path, nullptr),
		2, "--while: --while-running must not be abbreviated");
	refused(disk("repair", "--clear-slot", "2", "--con", path, nullptr), 2,
		"--con: --confirm must not be abbreviated");
	refused(disk("repair", "--clear-slot", "2", "--confirm", "--all", path, nullptr), 2,
		"--all: --all-nodes-stopped must not be abbreviated");
	/* The others may be shortened. */
	assert_int_equal(disk("init", "--lab", "--lab", "--label", "x", "--force", "--conf", conf,
			      path, nullptr),
			 0);
}

/* To the daemon a section without keys is none either. */
static void an_empty_section_ends_no_node_list(void **)
{
	assert_true(fixture_file("disk", 1024 * 1024, path));
	write_conf(
		"nodelist {\n node {\n  nodeid: 1\n }\n node {\n }\n node {\n  nodeid: 3\n }\n}\n");
	assert_int_equal(disk("init", "--lab", "--label", "x", "--config", conf, path, nullptr), 0);
	assert_non_null(strstr(out, ", 2 nodes,"));
}

static void times_that_nobody_gave_are_warned_of(void **)
{
	make_disk();
	assert_string_equal(err, "");
	assert_true(fixture_file("disk", 1024 * 1024, path));
	write_conf("nodelist {\n node {\n  nodeid: 1\n }\n node {\n  nodeid: 2\n }\n}\n");
	assert_int_equal(disk("init", "--lab", "--label", "unit", "--config", conf, path, nullptr),
			 0);
	/* 1.021 * (1125 + 225 + 40000) + 282 ms */
	assert_non_null(strstr(err, "a node that starts first waits 42.5 s for the others"));
}

/* in: interval_ms, of slot 1 on a disk that is made by this. */
static void make_slow_disk(uint32_t interval_ms)
{
	uint8_t block[SLOTWIRE_SIZE];
	struct disk_header h;
	struct slot s;
	int fd;

	make_disk();
	assert_int_equal(blkdev_open_reading(path, &fd), RC_OK);
	assert_int_equal(blkdev_read_header(fd, &h), RC_OK);
	(void)close(fd);
	memset(&s, 0, sizeof(s));
	s.node_id = 2;
	s.timings = (struct timings){ 450, 90, 1350, interval_ms, 0 };
	for (uint32_t copy = 0; copy < SLOTWIRE_COPIES; copy++) {
		slotwire_encode(&s, h.facts.uuid, 1, copy, block);
		assert_true(fixture_put(path, block, sizeof(block), headwire_slot_offset(1, copy)));
	}
}

static void a_disk_that_is_overwritten_in_any_case_is_not_watched(void **)
{
	make_slow_disk(40000);
	(void)alarm(30);
	assert_int_equal(disk("init", "--force", "--while-running", "--lab", "--label", "x",
			      "--config", conf, path, nullptr),
			 0);
	(void)alarm(0);
	assert_null(strstr(err, "watching"));
}

/* No daemon writes more rarely, so a longer interval in a slot is limited. */
static void a_disk_is_watched_for_two_minutes_at_the_longest(void **)
{
	char err_path[BLKDEV_PATH_SIZE];
	char text[OUTPUT_SIZE] = "";
	pid_t child;

	make_slow_disk(4294967295);
	assert_true(fixture_file("err", 0, err_path));
	child = fork();
	if (child == 0) {
		int fd = open(err_path, O_WRONLY | O_CLOEXEC);
		char *words[] = { strdup("disk"),
				  strdup("init"),
				  strdup("--force"),
				  strdup("--lab"),
				  strdup("--label"),
				  strdup("x"),
				  strdup("--config"),
				  conf,
				  path,
				  nullptr };

		(void)dup2(fd, 2);
		_exit(disk_main(9, words));
	}
	assert_true(child > 0);
	for (int i = 0; i < 1000 && strchr(text, '\n') == nullptr; i++) {
		FILE *f = fopen(err_path, "re");

		assert_non_null(f);
		text[fread(text, 1, sizeof(text) - 1, f)] = 0;
		(void)fclose(f);
		(void)usleep(10000);
	}
	(void)kill(child, SIGKILL);
	(void)waitpid(child, nullptr, 0);
	if (strstr(text, "watching its slots for 120150 ms") == nullptr)
		fail_msg("%s", text);
}

/* returns: how many of two that begin at once say that they are done; a whole disk is there then.
 */
static int done_of_two(const char *device, bool lab)
{
	static uint8_t image[HEADWIRE_DISK_SIZE];
	struct disk_header h;
	pid_t child[2];
	int done = 0;
	FILE *f;

	for (int i = 0; i < 2; i++) {
		child[i] = fork();
		assert_true(child[i] >= 0);
		if (child[i] == 0) {
			char *words[] = { strdup("disk"),
					  strdup("init"),
					  strdup("--label"),
					  strdup(i == 0 ? "one" : "two"),
					  strdup("--config"),
					  conf,
					  strdup(device),
					  lab ? strdup("--lab") : nullptr,
					  nullptr };
			int null = open("/dev/null", O_WRONLY | O_CLOEXEC);

			(void)dup2(null, 1);
			(void)dup2(null, 2);
			_exit(disk_main(lab ? 8 : 7, words));
		}
	}
	for (int i = 0; i < 2; i++) {
		int status = 0;

		(void)waitpid(child[i], &status, 0);
		assert_true(WIFEXITED(status) &&
			    (WEXITSTATUS(status) == 0 || WEXITSTATUS(status) == 4));
		done += WEXITSTATUS(status) == 0;
	}
	f = fopen(device, "re");
	assert_non_null(f);
	assert_int_equal(fread(image, 1, sizeof(image), f), sizeof(image));
	(void)fclose(f);
	assert_int_equal(headwire_choose(image, &h), RC_OK);
	return done;
}

static void of_two_at_once_only_one_is_done(void **)
{
	for (int i = 0; i < 20; i++) {
		assert_true(fixture_file("disk", 1024 * 1024, path));
		assert_int_equal(done_of_two(path, true), 1);
	}
}

static void of_two_at_once_only_one_is_done_on_a_block_device(void **)
{
	char file[BLKDEV_PATH_SIZE];

	for (int i = 0; i < 5; i++) {
		int loop;

		assert_true(fixture_file("disk", 1024 * 1024, file));
		loop = fixture_loop(file, false, 512, path);
		if (loop < 0)
			skip_without("a loop device", errno);
		assert_int_equal(done_of_two(path, false), 1);
		(void)close(loop);
	}
}

static int prepare_main(int, char **argv)
{
	static struct config c = { .cluster_name = "demo",
				   .policy = { .arbiter_count = 1, .dead_ms = 250 },
				   .nodes = { .count = 2, .node_id = { 1, 2 } } };

	timing_derive(&c.policy);
	memcpy(c.arbiter[0].device, path, sizeof(path));
	disk_prepare(&c, 0, (enum disk_purpose)argv[0][0] - 'a');
	return 0;
}

#define prepare(purpose) call(prepare_main, (const char[]){ 'a' + (purpose), 0 }, nullptr)

int __wrap_ctl_ask_running(const struct ipc_request *q, struct ipc_response *r);
int __wrap_ctl_ask_running(const struct ipc_request *q, struct ipc_response *r)
{
	(void)q, (void)r;
	return COMMAND_NOT_RUNNING;
}

static void a_disk_is_recognised_under_another_name(void **)
{
	static struct config old = { .cluster_name = "demo", .policy.arbiter_count = 1 }, new;
	char *other = new.arbiter[0].device;

	make_disk();
	memcpy(old.arbiter[0].device, path, sizeof(path));
	new = old;
	fixture_path("alias", other);
	assert_false(disk_is_among(&old, 0, &new));
	assert_int_equal(symlink(path, other), 0);
	assert_true(disk_is_among(&old, 0, &new));
	assert_true(fixture_file("namesake", 1024 * 1024, other));
	assert_int_equal(disk("init", "--lab", "--label=unit", "--config", conf, other, nullptr),
			 0);
	assert_false(disk_is_among(&old, 0, &new));
}

enum rc __real_statefile_read(const char *dir, const char *name, char *line, size_t size);
enum rc __wrap_statefile_read(const char *dir, const char *name, char *line, size_t size);
enum rc __wrap_statefile_read(const char *, const char *name, char *line, size_t size)
{
	return __real_statefile_read(fixture_folder, name, line, size);
}

enum rc __real_statefile_write(const char *dir, const char *name, const char *line);
enum rc __wrap_statefile_write(const char *dir, const char *name, const char *line);
enum rc __wrap_statefile_write(const char *, const char *name, const char *line)
{
	return __real_statefile_write(fixture_folder, name, line);
}

static void a_disk_that_this_node_has_used_is_its_own_without_qarbd(void **)
{
	static struct disk_device dev;
	static uint8_t block[SLOTWIRE_SIZE];
	struct slot used = { .node_id = 1, .state = SLOT_LEAVING };
	const struct disk_facts *facts = &dev.seen.h.facts;

	make_disk();
	assert_int_equal(disk_load(disk_begin(&dev), path), 0);
	used.value.map = facts->map;
	slotwire_encode(&used, facts->uuid, 0, 0, block);
	assert_true(fixture_put(path, block, sizeof(block), HEADWIRE_SLOT_OFFSET));
	assert_int_equal(blkdev_note_use(1, "demo", (uint8_t[UUID_SIZE]){ 1 }), RC_OK);
	refused(prepare(DISK_CHECK_NEW), 4, "another cluster named 'demo'");
	assert_int_equal(blkdev_note_use(1, "demo", facts->uuid), RC_OK);
	assert_int_equal(prepare(DISK_CHECK_NEW), 0);
}

static void setup_takes_only_a_disk_that_is_known_to_be_this_clusters(void **)
{
	static struct disk_device dev;
	static uint8_t block[SLOTWIRE_SIZE];
	struct slot used = { .node_id = 1, .state = SLOT_LEAVING };
	struct disk_header h;

	make_disk();
	assert_int_equal(prepare(DISK_CHECK_NEW), 0);
	assert_int_equal(disk_load(disk_begin(&dev), path), 0);
	h = dev.seen.h;
	used.value.map = h.facts.map;
	slotwire_encode(&used, h.facts.uuid, 0, 0, block);
	assert_true(fixture_put(path, block, sizeof(block), HEADWIRE_SLOT_OFFSET));
	refused(prepare(DISK_CHECK_NEW), 4,
		"or of another cluster named 'demo' ('qarbctl disk init");
	assert_int_equal(prepare(DISK_CHECK_OWN), 0);
	assert_int_equal(disk_load(disk_begin(&dev), path), 0);
	assert_memory_equal(h.facts.uuid, dev.seen.h.facts.uuid, UUID_SIZE);

	assert_int_equal(prepare(DISK_RESET_OWN), 0);
	assert_int_equal(disk_load(disk_begin(&dev), path), 0);
	assert_memory_not_equal(h.facts.uuid, dev.seen.h.facts.uuid, UUID_SIZE);
	assert_string_equal(dev.seen.h.label, "unit");
	assert_int_equal(prepare(DISK_CHECK_NEW), 0);

	/* The superblock of some formats lies behind the header. */
	assert_true(fixture_put(path, "\1\0\0\0\xff", 5, 1024));
	assert_true(fixture_put(path, "SWAPSPACE2", 10, 65536 - 10));
	refused(prepare(DISK_RESET_OWN), 4, "holds a signature (swap)");

	assert_int_equal(disk("init", "--lab", "--force", "--label=x", "--cluster=other",
			      "--config", conf, path, nullptr),
			 0);
	refused(prepare(DISK_RESET_OWN), 4, "of another cluster, 'other'");
	refused(prepare(DISK_RESET_OWN), 4,
		text_make("('qarbctl disk init --force --lab --label x %s' overwrites it)", path));
	assert_string_equal(disk_init_command("w", "witness:[::1]/$a?tls=off", false),
			    "qarbctl disk init --force --label w \"witness:[::1]/\\$a?tls=off\"");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(a_disk_is_recognised_under_another_name, good_conf),
		cmocka_unit_test_setup(a_disk_that_this_node_has_used_is_its_own_without_qarbd,
				       good_conf),
		cmocka_unit_test_setup(setup_takes_only_a_disk_that_is_known_to_be_this_clusters,
				       good_conf),
		cmocka_unit_test_setup(faults_of_corosync_conf_are_explained_in_one_line,
				       good_conf),
		cmocka_unit_test_setup(an_empty_section_ends_no_node_list, good_conf),
		cmocka_unit_test_setup(what_destroys_is_written_out, good_conf),
		cmocka_unit_test_setup(times_that_nobody_gave_are_warned_of, good_conf),
		cmocka_unit_test_setup(a_disk_that_is_overwritten_in_any_case_is_not_watched,
				       good_conf),
		cmocka_unit_test_setup(a_disk_is_watched_for_two_minutes_at_the_longest, good_conf),
		cmocka_unit_test_setup(of_two_at_once_only_one_is_done, good_conf),
		cmocka_unit_test_setup(of_two_at_once_only_one_is_done_on_a_block_device,
				       good_conf),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
