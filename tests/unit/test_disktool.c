/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl disk`, called like a user calls it: its output, its exit code, and the content
 * of the disk. */
#include <signal.h>
#include <sys/resource.h>
#include <sys/wait.h>

#include "fixture_disk.h"
#include "fixture_tool.h"
#include "base/util.h"
#include "qarbctl/disk/disk.h"
#include "cli/emit.h"

static char path[BLKDEV_PATH_SIZE];

/* Run `qarbctl disk` with these words, ended by nullptr. */
#define disk(...) call(disk_main, "disk", __VA_ARGS__)

static void make_disk(void)
{
	assert_true(fixture_file("disk", 1024 * 1024, path));
	if (disk("init", "--lab", "--label", "unit", "--config", conf, path, nullptr) != 0)
		fail_msg("%s", err);
}

static void wrong_words_are_explained_in_one_line(void **)
{
	assert_true(fixture_file("disk", 1024 * 1024, path));
	refused(disk("frobnicate", nullptr), 2, "unknown command 'frobnicate'");
	refused(disk("init", path, nullptr), 2, "--label NAME is needed");
	refused(disk("init", "--label", "a b", path, nullptr), 2,
		"--label=a b: must be at most 63 letters");
	refused(disk("init", "--label", nullptr), 2, "'--label' needs a value");
	refused(disk("init", "--labels", "x", path, nullptr), 2, "--labels");
	refused(disk("init", "--label", "x", nullptr), 2, "one DEVICE is needed");
	refused(disk("init", "--label", "x", path, "x", nullptr), 2, "unexpected argument 'x'");
	refused(disk("init", "--label", "x", "--config", conf, "--nodes", "1,,2", path, nullptr), 2,
		"--nodes");
	refused(disk("init", "--label", "x", "--config", conf, "--nodes", "1,1", path, nullptr), 2,
		"--nodes");
	refused(disk("init", "--label", "x", "--config", conf, "--nodes", "4294967296", path,
		     nullptr),
		2, "--nodes");
	refused(disk("init", "--label", "x", "--config", conf, "--cluster", "a\nb", path, nullptr),
		2, "must be at most 63 characters without blanks");
	refused(disk("init", "--label", "x", "--config", conf, "--cluster", "my cluster", path,
		     nullptr),
		2, "--cluster=my cluster: must be at most 63 characters");
	refused(disk("init", "--label", "x", "--config", conf, "--cluster", "", path, nullptr), 2,
		"must be at most 63 characters without blanks");
	refused(disk("dump", nullptr), 2, "one DEVICE");
	refused(disk("accept", nullptr), 2, "one DEVICE");
	refused(disk("accept", path, "x", nullptr), 2, "unexpected argument 'x'");
	refused(disk("accept", "--force", path, nullptr), 2, "unknown option '--force'");
	refused(disk("accept", "witness:example.org", nullptr), 2, "found by its address");
	refused(disk("dump", "--output-as=xml", path, nullptr), 2, "must be text or json");
	refused(disk("list", "--output-as", "yaml", nullptr), 2, "must be text or json");
	refused(disk("list", "-x", nullptr), 2, "unknown option '-x'");
	refused(disk("dump", "--output-as", nullptr), 2, "'--output-as' needs a value");
	assert_int_equal(disk(nullptr), 2);
	assert_non_null(strstr(err, "Usage:"));
	assert_int_equal(disk("--help", nullptr), 0);
	assert_non_null(strstr(out, "Exit codes:"));
}

static void devices_that_cannot_hold_a_quorum_disk_are_refused(void **)
{
	refused(disk("init", "--label", "x", "--config", conf, "/dev/nonexistent", nullptr), 1,
		"no such device");
	refused(disk("init", "--label", "x", "--config", conf, "/dev/null", nullptr), 1,
		"not a block device");
	refused(disk("init", "--label", "x", "--lab", "--config", conf, "/proc/self/status",
		     nullptr),
		1, "O_DIRECT");
	assert_true(fixture_file("disk", HEADWIRE_DISK_SIZE - 1, path));
	refused(disk("init", "--label", "x", "--lab", "--config", conf, path, nullptr), 1,
		"too small");
	assert_true(fixture_file("disk", HEADWIRE_DISK_SIZE, path));
	refused(disk("init", "--label", "x", "--config", conf, path, nullptr), 4,
		"a regular file, which no other node can share");
	assert_int_equal(disk("init", "--label", "x", "--lab", "--config", conf, path, nullptr), 0);
}

static void block_devices_that_cannot_be_used_are_refused_even_by_force(void **)
{
	char file[BLKDEV_PATH_SIZE];
	int loop;
	int holder;

	assert_true(fixture_file("disk", 1024 * 1024, file));
	loop = fixture_loop(file, true, 512, path);
	if (loop < 0)
		skip_without("a loop device", errno);
	refused(disk("init", "--force", "--label", "x", "--config", conf, path, nullptr), 1,
		"read-only");
	(void)close(loop);
	loop = fixture_loop(file, false, 1024, path);
	assert_true(loop >= 0);
	refused(disk("init", "--force", "--label", "x", "--config", conf, path, nullptr), 1,
		"logical block size 1024");
	(void)close(loop);
	loop = fixture_loop(file, false, 512, path);
	assert_true(loop >= 0);
	refused(disk("init", "--lab", "--label", "x", "--config", conf, path, nullptr), 2,
		"--lab is for regular files");
	/* Hold the device like a mount does. */
	holder = open(path, O_RDONLY | O_EXCL | O_CLOEXEC);
	assert_true(holder >= 0);
	refused(disk("init", "--force", "--label", "x", "--config", conf, path, nullptr), 4,
		"in use: mounted");
	(void)close(holder);
	assert_int_equal(disk("init", "--label", "x", "--config", conf, path, nullptr), 0);
	assert_non_null(strstr(out, "quorum disk 'x' of cluster 'demo', 2 nodes"));
	(void)close(loop);
}

/* To root nothing is missing but a device that can be written. */
static void a_read_only_device_is_not_reported_to_need_root(void **)
{
	char file[BLKDEV_PATH_SIZE];
	int loop;

	assert_true(fixture_file("disk", 1024 * 1024, file));
	if (geteuid() != 0)
		skip_because("needs root");
	loop = fixture_loop(file, true, 512, path);
	if (loop < 0)
		skip_without("a loop device", errno);
	refused(disk("probe", "--write", "--scratch", "0", path, nullptr), 1,
		"read-only, or not permitted");
	(void)close(loop);
}

/* For errors such as ENOSPC the system's own text is the most helpful. */
static void the_error_of_the_system_is_shown(void **)
{
	struct rlimit before;
	struct rlimit less;
	int exit_code;

	fixture_path("disk", path);
	(void)unlink(path);
	assert_int_equal(symlink(path, path), 0);
	refused(disk("list", path, nullptr), 1, strerror(ELOOP));
	assert_true(fixture_file("disk", 1024 * 1024, path));
	assert_int_equal(getrlimit(RLIMIT_FSIZE, &before), 0);
	less = before;
	less.rlim_cur = 8192;
	(void)signal(SIGXFSZ, SIG_IGN);
	assert_int_equal(setrlimit(RLIMIT_FSIZE, &less), 0);
	exit_code = disk("init", "--lab", "--label", "x", "--config", conf, path, nullptr);
	assert_int_equal(setrlimit(RLIMIT_FSIZE, &before), 0);
	(void)signal(SIGXFSZ, SIG_DFL);
	refused(exit_code, 1, strerror(EFBIG));
}

static bool put_text(const char *path_to, const char *text)
{
	FILE *f = fopen(path_to, "w");

	return f != nullptr && (fputs(text, f) >= 0) + (fclose(f) == 0) == 2;
}

static void a_real_zram_device_is_refused_even_by_force(void **)
{
	char size_path[100];
	char number[16] = "";
	FILE *f = fopen("/sys/class/zram-control/hot_add", "r");
	bool added = f != nullptr && fgets(number, sizeof(number), f) != nullptr;
	int error = errno;
	unsigned int n = 0;
	bool sized;

	if (f != nullptr)
		(void)fclose(f);
	if (!added)
		skip_without("a zram device (/sys/class/zram-control/hot_add)", error);
	assert_int_equal(sscanf(number, "%u", &n), 1);
	(void)snprintf(size_path, sizeof(size_path), "/sys/block/zram%u/disksize", n);
	(void)snprintf(path, sizeof(path), "/dev/zram%u", n);
	sized = put_text(size_path, "4M");
	if (sized && access(path, F_OK) == 0)
		refused(disk("init", "--force", "--label", "x", "--config", conf, path, nullptr), 4,
			"cannot share this node's memory");
	assert_true(put_text("/sys/class/zram-control/hot_remove", number));
	assert_true(sized);
}

static void what_others_keep_on_a_device_is_overwritten_by_force_alone(void **)
{
	/* One partition of type Linux in a table of MS-DOS; a swap area; a filesystem. */
	static const uint8_t entry[16] = { 0x80, 0, 1, 0, 0x83, 0, 2, 0, 1, 0, 0, 0, 100, 0, 0, 0 };
	static const uint8_t swap_head[] = { 1, 0, 0, 0, 9, 0, 0, 0 };
	static const char romfs_head[] = "-rom1fs-\0\0\4\0\xa1\x27\x19\x66"; /* size, checksum */
	static const char *const phrase[] = { "a dos partition table", "a signature (swap)",
					      "a filesystem (romfs)" };
	char what[100];

	for (int kind = 0; kind < 3; kind++) {
		assert_true(fixture_file("disk", 1024 * 1024, path));
		if (kind == 0) {
			assert_true(fixture_put(path, entry, sizeof(entry), 446));
			assert_true(fixture_put(path, "\x55\xaa", 2, 510));
		} else if (kind == 1) {
			assert_true(fixture_put(path, "SWAPSPACE2", 10, 4086));
			assert_true(fixture_put(path, swap_head, sizeof(swap_head), 1024));
		} else {
			assert_true(fixture_put(path, romfs_head, sizeof(romfs_head), 0));
		}
		refused(disk("init", "--lab", "--label", "x", "--config", conf, path, nullptr), 4,
			phrase[kind]);
		assert_int_equal(disk("init", "--force", "--lab", "--label", "x", "--config", conf,
				      path, nullptr),
				 0);
		assert_int_equal(disk_content_signature(path, what, sizeof(what)), RC_OK);
	}
}

/* libblkid knows neither sbd nor what an application keeps on a device without a filesystem. */
static void data_of_no_known_kind_is_overwritten_by_force_alone(void **)
{
	static const struct {
		const char *data;
		uint64_t at;
		const char *phrase;
	} kind[] = {
		{ "SBD_SBD_", 0, "holds an sbd device" },
		{ "x", 511, "holds data of an unknown kind, at byte 511" },
		{ "y", HEADWIRE_DISK_SIZE - 1, "holds data of an unknown kind" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(kind); i++) {
		assert_true(fixture_file("disk", 1024 * 1024, path));
		assert_true(fixture_put(path, kind[i].data, strlen(kind[i].data), kind[i].at));
		refused(disk("init", "--lab", "--label", "x", "--config", conf, path, nullptr), 4,
			kind[i].phrase);
		assert_int_equal(disk("init", "--force", "--lab", "--label", "x", "--config", conf,
				      path, nullptr),
				 0);
	}
	/* Data after the quorum disk is not overwritten, so it is not checked. */
	assert_true(fixture_file("disk", 1024 * 1024, path));
	assert_true(fixture_put(path, "z", 1, HEADWIRE_DISK_SIZE));
	assert_int_equal(disk("init", "--lab", "--label", "x", "--config", conf, path, nullptr), 0);
}

static void another_clusters_disk_is_overwritten_by_force_alone(void **)
{
	make_disk();
	refused(disk("init", "--lab", "--label", "x", "--cluster", "other", "--config", conf, path,
		     nullptr),
		4, "quorum disk 'unit' of another cluster, 'demo'");
	refused(disk("init", "--lab", "--label", "x", "--config", conf, path, nullptr), 4,
		"already quorum disk 'unit' of this cluster");
	assert_true(fixture_put(path, "x", 1, 50));
	assert_true(fixture_put(path, "x", 1, 5050));
	refused(disk("init", "--lab", "--label", "x", "--config", conf, path, nullptr), 4,
		"damaged header");
	assert_true(fixture_put(path, "xxxxxxxx", 8, 0));
	assert_true(fixture_put(path, "xxxxxxxx", 8, 4096));
	refused(disk("init", "--lab", "--label", "x", "--config", conf, path, nullptr), 4,
		"damaged header");
	assert_int_equal(disk("init", "--force", "--lab", "--label", "x", "--cluster", "other",
			      "--config", conf, path, nullptr),
			 0);
	assert_int_equal(disk("list", path, nullptr), 0);
	assert_non_null(strstr(out, "other"));
}

static void beat(struct slot *s, const uint8_t *uuid)
{
	uint8_t block[SLOTWIRE_SIZE];

	s->sequence++;
	slotwire_encode(s, uuid, 1, s->sequence & 1, block);
	(void)fixture_put(path, block, sizeof(block),
			  HEADWIRE_SLOT_OFFSET + (2 + (s->sequence & 1)) * SLOTWIRE_SIZE);
}

/* A node that has written slot 1, and goes on every 20 ms until it is killed. */
static pid_t beating_node(const uint8_t *uuid)
{
	struct slot s = { .node_id = 2,
			  .state = SLOT_RUNNING,
			  .timings = { 450, 90, 1350, 50, 0 } };
	pid_t pid;

	beat(&s, uuid);
	pid = fork();
	if (pid != 0)
		return pid;
	for (;;) {
		(void)usleep(20000);
		beat(&s, uuid);
	}
}

static void a_running_cluster_needs_its_own_flag_even_with_force(void **)
{
	struct disk_header h;
	pid_t node;
	int with_force;
	int with_flag;
	int fd;
	char message[OUTPUT_SIZE];

	make_disk();
	assert_int_equal(blkdev_open(path, &fd), RC_OK);
	assert_int_equal(blkdev_read_header(fd, &h), RC_OK);
	(void)close(fd);
	node = beating_node(h.facts.uuid);
	assert_true(node > 0);
	with_force = disk("init", "--force", "--lab", "--label", "x", "--config", conf, path,
			  nullptr);
	memcpy(message, err, sizeof(message));
	with_flag = disk("init", "--force", "--while-running", "--lab", "--label", "x", "--config",
			 conf, path, nullptr);
	(void)kill(node, SIGKILL);
	(void)waitpid(node, nullptr, 0);
	assert_int_equal(with_force, 4);
	assert_non_null(strstr(message, "slot 1 changed within"));
	assert_non_null(strstr(message, "only --while-running"));
	/* The node goes on writing while the disk is made, and the command may read back the node's
	 * blocks. So the outcome is open, but the command was not refused as unsafe. */
	assert_int_not_equal(with_flag, 4);
}

static void a_second_cluster_of_the_same_name_learns_that_the_disk_is_in_use(void **)
{
	struct disk_header h;
	pid_t node;
	int exit_code;
	int fd;

	make_disk();
	assert_int_equal(disk("list", path, nullptr), 0);
	assert_string_equal(err, "");
	assert_int_equal(blkdev_open(path, &fd), RC_OK);
	assert_int_equal(blkdev_read_header(fd, &h), RC_OK);
	(void)close(fd);
	node = beating_node(h.facts.uuid);
	assert_true(node > 0);
	exit_code = disk("init", "--lab", "--label", "x", "--config", conf, path, nullptr);
	(void)kill(node, SIGKILL);
	(void)waitpid(node, nullptr, 0);
	refused(exit_code, 4,
		"already quorum disk 'unit', and running nodes use it. If they are not this "
		"cluster's nodes, another cluster may have the same name");
	assert_null(strstr(err, "--force"));
	/* The slot still says "running", but it no longer changes. */
	refused(disk("init", "--lab", "--label", "x", "--config", conf, path, nullptr), 4,
		"already quorum disk 'unit' of this cluster, or of another cluster named 'demo'");
}

static void a_disk_without_a_running_cluster_is_made_again_by_force(void **)
{
	struct disk_header first;
	struct disk_header second;
	int fd;

	make_disk();
	assert_int_equal(blkdev_open(path, &fd), RC_OK);
	assert_int_equal(blkdev_read_header(fd, &first), RC_OK);
	assert_int_equal(disk("init", "--force", "--lab", "--label", "unit", "--config", conf, path,
			      nullptr),
			 0);
	assert_int_equal(blkdev_read_header(fd, &second), RC_OK);
	(void)close(fd);
	assert_memory_not_equal(first.facts.uuid, second.facts.uuid, UUID_SIZE);
}

static void every_byte_of_a_new_disk_is_as_the_format_says(void **)
{
	uint8_t *now = blkdev_buffer(1024 * 1024);
	uint8_t *want = blkdev_buffer(1024 * 1024);
	struct disk_header h;
	struct slot s;
	int fd;

	assert_true(now && want);
	make_disk();
	/* Old bytes all over it. */
	memset(now, 0xee, 1024 * 1024);
	assert_true(fixture_put(path, now, 1024 * 1024, 0));
	assert_int_equal(disk("init", "--force", "--lab", "--label", "unit", "--config", conf, path,
			      nullptr),
			 0);
	assert_int_equal(blkdev_open(path, &fd), RC_OK);
	assert_int_equal(blkdev_read(fd, now, 1024 * 1024, 0), RC_OK);
	assert_int_equal(headwire_choose(now, &h), RC_OK);
	(void)close(fd);
	assert_string_equal(h.label, "unit");
	assert_string_equal(h.cluster_name, "demo");
	assert_true(h.lab);
	assert_int_equal(h.facts.timings.hold_ms, 125);
	assert_int_equal(h.facts.timings.poll_ms, 25);
	assert_int_equal(h.facts.timings.counted_ms, 375);
	assert_int_equal(h.facts.timings.interval_ms, 32);

	memset(want, 0xee, 1024 * 1024);
	memset(want, 0, HEADWIRE_DISK_SIZE);
	memset(&s, 0, sizeof(s));
	s.cast = CAST_UNKNOWN;
	s.value.pending = 3;
	s.value.map.count = 2;
	s.value.map.node_id[0] = 1;
	s.value.map.node_id[1] = 2;
	for (uint32_t copy = 0; copy < 2; copy++) {
		headwire_encode(&h, copy, want + (size_t)copy * HEADWIRE_SIZE);
		for (uint32_t n = 0; n < 2; n++) {
			s.node_id = n + 1;
			slotwire_encode(&s, h.facts.uuid, n, copy,
					want + headwire_slot_offset(n, copy));
		}
	}
	assert_memory_equal(now, want, 1024 * 1024);
	free(now);
	free(want);
}

static void list_names_the_disk_and_says_why_another_is_none(void **)
{
	make_disk();
	assert_int_equal(disk("list", path, nullptr), 0);
	assert_non_null(strstr(out, "unit"));
	assert_non_null(strstr(out, path));
	assert_non_null(strstr(out, "(for tests)"));
	assert_true(fixture_file("disk", 1024 * 1024, path));
	refused(disk("list", path, nullptr), 1, "no quorum disk: no qarb block");
}

static void every_command_reports_headers_of_two_disks(void **)
{
	uint8_t block[HEADWIRE_SIZE];
	struct disk_header h;
	int fd;

	make_disk();
	assert_int_equal(blkdev_open_reading(path, &fd), RC_OK);
	assert_int_equal(blkdev_read_header(fd, &h), RC_OK);
	(void)close(fd);
	h.facts.uuid[0] ^= 1;
	headwire_encode(&h, 1, block);
	assert_true(fixture_put(path, block, sizeof(block), HEADWIRE_SIZE));
	refused(disk("dump", path, nullptr), 1,
		"the two copies of the header belong to different disks");
	refused(disk("list", path, nullptr), 1,
		"the two copies of the header belong to different disks");
	/* Headers with values out of range are no disk, and not two disks. */
	h.facts.uuid[0] ^= 1;
	for (uint32_t copy = 0; copy < HEADWIRE_COPIES; copy++) {
		headwire_encode(&h, copy, block);
		bytes_store_u32(block + HEAD_AT_SLOT_COUNT, 0);
		bytes_store_u32(block + HEAD_AT_SUM, crc32c_sum(block, HEAD_AT_SUM));
		assert_true(fixture_put(path, block, sizeof(block), copy * HEADWIRE_SIZE));
	}
	refused(disk("dump", path, nullptr), 1, "value out of range");
	refused(disk("list", path, nullptr), 1, "value out of range");
	refused(disk("repair", path, nullptr), 1, "value out of range");
}

static void list_does_not_show_what_is_cut_off(void **)
{
	make_disk();
	assert_int_equal(truncate(path, 300000), 0);
	refused(disk("list", path, nullptr), 1,
		"truncated: 300000 bytes, a quorum disk has 532480");
}

static void dump_shows_the_fullest_slot_and_a_slot_that_does_not_verify(void **)
{
	uint8_t block[SLOTWIRE_SIZE];
	struct disk_header h;
	struct slot s;
	int fd;

	make_disk();
	assert_int_equal(blkdev_open(path, &fd), RC_OK);
	assert_int_equal(blkdev_read_header(fd, &h), RC_OK);
	(void)close(fd);
	fixture_slot(&s);
	slotwire_encode(&s, h.facts.uuid, 1, 1, block);
	assert_true(fixture_put(path, block, sizeof(block), headwire_slot_offset(1, 1)));
	assert_true(fixture_put(path, "x", 1, headwire_slot_offset(0, 0) + 100));
	assert_true(fixture_put(path, "x", 1, headwire_slot_offset(0, 1) + 100));
	assert_int_equal(disk("dump", path, nullptr), 0);
	assert_non_null(
		strstr(out, "slot 0: no copy verifies (checksum mismatch; checksum mismatch)"));
	assert_non_null(strstr(out, "slot 1, node 4026597377: leaving"));
	assert_non_null(strstr(out, "poisons node"));
	assert_int_equal(disk("dump", "--output-as=json", path, nullptr), 0);
	assert_non_null(strstr(out, "\"incarnation\": \"f002000200020002\""));
	assert_non_null(strstr(out, "\"verified\": false"));
	assert_true(fixture_file("disk", 1024 * 1024, path));
	refused(disk("dump", path, nullptr), 1, "no quorum disk");
	assert_true(fixture_file("disk", 4096, path));
	refused(disk("dump", path, nullptr), 1, "too small");
}

static void json_is_json_whatever_a_name_holds(void **)
{
	static const struct {
		const char *text;
		const char *json;
	} table[] = {
		{ "plain", "\"plain\"" },
		{ "a\"b\\c/", "\"a\\\"b\\\\c/\"" },
		{ "\x01\n\t\x7f", "\"\\u0001\\u000a\\u0009\\u007f\"" },
		{ "\xc3\xa4\xe2\x82\xac\xf0\x9f\x98\x80",
		  "\"\xc3\xa4\xe2\x82\xac\xf0\x9f\x98\x80\"" },
		{ "\xff", "\"\\ufffd\"" },
		{ "\xc3", "\"\\ufffd\"" },
		{ "\xc0\x80", "\"\\ufffd\\ufffd\"" },			    /* overlong */
		{ "\xed\xa0\x80", "\"\\ufffd\\ufffd\\ufffd\"" },	    /* a surrogate */
		{ "\xe2\x82", "\"\\ufffd\\ufffd\"" },			    /* cut short */
		{ "\xf4\x90\x80\x80", "\"\\ufffd\\ufffd\\ufffd\\ufffd\"" }, /* beyond U+10FFFF */
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		char text[200] = "";
		FILE *f = fmemopen(text, sizeof(text), "w");
		struct emit j;

		assert_non_null(f);
		emit_begin(&j, FORM_JSON, f, nullptr);
		emit_text(&j, nullptr, table[i].text);
		(void)fclose(f);
		assert_string_equal(text, table[i].json);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(wrong_words_are_explained_in_one_line),
		cmocka_unit_test(devices_that_cannot_hold_a_quorum_disk_are_refused),
		cmocka_unit_test(block_devices_that_cannot_be_used_are_refused_even_by_force),
		cmocka_unit_test(a_read_only_device_is_not_reported_to_need_root),
		cmocka_unit_test(the_error_of_the_system_is_shown),
		cmocka_unit_test(a_real_zram_device_is_refused_even_by_force),
		cmocka_unit_test(what_others_keep_on_a_device_is_overwritten_by_force_alone),
		cmocka_unit_test(data_of_no_known_kind_is_overwritten_by_force_alone),
		cmocka_unit_test(another_clusters_disk_is_overwritten_by_force_alone),
		cmocka_unit_test(a_running_cluster_needs_its_own_flag_even_with_force),
		cmocka_unit_test(a_second_cluster_of_the_same_name_learns_that_the_disk_is_in_use),
		cmocka_unit_test(a_disk_without_a_running_cluster_is_made_again_by_force),
		cmocka_unit_test(every_byte_of_a_new_disk_is_as_the_format_says),
		cmocka_unit_test(list_names_the_disk_and_says_why_another_is_none),
		cmocka_unit_test(every_command_reports_headers_of_two_disks),
		cmocka_unit_test(list_does_not_show_what_is_cut_off),
		cmocka_unit_test(dump_shows_the_fullest_slot_and_a_slot_that_does_not_verify),
		cmocka_unit_test(json_is_json_whatever_a_name_holds),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
