/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "fixture_disk.h"
#include <signal.h>
#include <sys/sysmacros.h>

#include "fixture_sysfs.h"
#include "arbiter/disk/blkdev.h"
#include "base/util.h"

static char path[BLKDEV_PATH_SIZE];
static const struct blkdev_known unknown;
static struct blkdev_known known;

static void what_is_no_device_is_not_opened(void **)
{
	int fd;

	assert_int_equal(blkdev_open("/nonexistent/disk", &fd), RC_NOTFOUND);
	assert_int_equal(blkdev_open("/", &fd), RC_BADVALUE);
	assert_int_equal(blkdev_open("/dev/null", &fd), RC_BADVALUE);
	/* A regular file of a filesystem that takes no direct I/O. */
	assert_int_equal(blkdev_open_reading("/proc/self/status", &fd), RC_BADVALUE);
	assert_int_equal(blkdev_check_unused("/nonexistent/disk"), RC_NOTFOUND);
}

/* statfs(2) names the filesystems: a file is shared on NFS alone, and some have no promise at all.
 */
static void a_file_lies_somewhere(void **)
{
	assert_int_equal(blkdev_home_of(0xef53), BLKDEV_HOME_LOCAL); /* ext4 */
	assert_int_equal(blkdev_home_of(0x6969), BLKDEV_HOME_NFS);
	assert_int_equal(blkdev_home_of(0x01161970), BLKDEV_HOME_SHARED); /* gfs2 */
	/* A signed 32 bit f_type comes with its sign. */
	assert_int_equal(blkdev_home_of(0xffffffffff534d42), BLKDEV_HOME_SHARED); /* cifs */
}

static void nothing_is_read_beyond_the_end(void **)
{
	uint8_t *buffer = blkdev_buffer(8192);
	int fd;

	assert_non_null(buffer);
	assert_true(fixture_file("disk", 4096, path));
	assert_int_equal(blkdev_open(path, &fd), RC_OK);
	assert_int_equal(blkdev_read(fd, buffer, 8192, 0), RC_TOOSMALL);
	assert_int_equal(blkdev_read(fd, buffer, 4096, 4096), RC_TOOSMALL);
	(void)close(fd);
	free(buffer);
}

static void a_buffer_that_is_not_aligned_is_an_error_and_no_crash(void **)
{
	uint8_t *buffer = blkdev_buffer(8192);
	int fd;

	assert_non_null(buffer);
	assert_true(fixture_file("disk", 8192, path));
	assert_int_equal(blkdev_open(path, &fd), RC_OK);
	assert_int_not_equal(blkdev_write(fd, buffer + 1, 4096, 0), RC_OK);
	assert_int_not_equal(blkdev_write(fd, buffer, 100, 0), RC_OK);
	(void)close(fd);
	free(buffer);
}

static void what_was_written_is_read_and_the_rest_is_untouched(void **)
{
	uint8_t *buffer = blkdev_buffer(3 * 4096);
	int fd;

	assert_non_null(buffer);
	assert_true(fixture_file("disk", 3 * 4096, path));
	assert_int_equal(blkdev_open(path, &fd), RC_OK);
	memset(buffer, 0x5a, 4096);
	assert_int_equal(blkdev_write(fd, buffer, 4096, 4096), RC_OK);
	memset(buffer, 0xff, 3 * 4096);
	assert_int_equal(blkdev_read(fd, buffer, 3 * 4096, 0), RC_OK);
	for (size_t i = 0; i < 3 * 4096; i++)
		assert_int_equal(buffer[i], i / 4096 == 1 ? 0x5a : 0);
	(void)close(fd);
	free(buffer);
}

static void a_file_says_what_it_is(void **)
{
	struct blkdev_facts facts;
	int fd;

	assert_true(fixture_file("disk", 12345, path));
	assert_int_equal(blkdev_open_reading(path, &fd), RC_OK);
	assert_int_equal(blkdev_inspect(fd, &facts), RC_OK);
	assert_true(facts.regular);
	assert_false(facts.readonly);
	assert_int_equal(facts.size, 12345);
	(void)close(fd);
	assert_int_equal(blkdev_check_unused(path), RC_OK);
}

static void a_block_device_says_what_it_is(void **)
{
	struct blkdev_facts facts;
	char file[BLKDEV_PATH_SIZE];
	int loop;
	int fd;

	assert_true(fixture_file("disk", 1024 * 1024, file));
	loop = fixture_loop(file, true, 4096, path);
	if (loop < 0)
		skip_without("a loop device", errno);
	assert_int_equal(blkdev_open(path, &fd), RC_REFUSED);
	assert_int_equal(fd, -1);
	assert_int_equal(blkdev_open_reading(path, &fd), RC_OK);
	assert_int_equal(blkdev_inspect(fd, &facts), RC_OK);
	assert_false(facts.regular);
	assert_true(facts.readonly);
	assert_int_equal(facts.size, 1024 * 1024);
	assert_int_equal(facts.block_size, 4096);
	(void)close(fd);
	(void)close(loop);
}

static void a_device_that_somebody_holds_is_in_use(void **)
{
	char file[BLKDEV_PATH_SIZE];
	int loop;
	int holder;

	assert_true(fixture_file("disk", 1024 * 1024, file));
	loop = fixture_loop(file, false, 512, path);
	if (loop < 0)
		skip_without("a loop device", errno);
	assert_int_equal(blkdev_check_unused(path), RC_OK);
	holder = open(path, O_RDONLY | O_EXCL | O_CLOEXEC);
	assert_true(holder >= 0);
	assert_int_equal(blkdev_check_unused(path), RC_BUSY);
	(void)close(holder);
	assert_int_equal(blkdev_check_unused(path), RC_OK);
	(void)close(loop);
}

/* Both copies of a header with this label, on a file of the size of a quorum disk. */
static void write_label(const char *name, const char *label, uint8_t uuid, char *file)
{
	uint8_t copies[2 * HEADWIRE_SIZE];
	struct disk_header h;

	fixture_header(&h);
	memset(h.label, 0, sizeof(h.label));
	(void)snprintf(h.label, sizeof(h.label), "%s", label);
	h.facts.uuid[0] = uuid;
	headwire_encode(&h, 0, copies);
	headwire_encode(&h, 1, copies + HEADWIRE_SIZE);
	assert_true(fixture_file(name, 1024 * 1024, file));
	assert_true(fixture_put(file, copies, sizeof(copies), 0));
}

static void a_header_is_read_from_one_copy_if_need_be(void **)
{
	struct disk_header h;
	int fd;

	write_label("disk", "unit", 1, path);
	assert_int_equal(blkdev_open(path, &fd), RC_OK);
	assert_int_equal(blkdev_read_header(fd, &h), RC_OK);
	assert_string_equal(h.label, "unit");
	assert_true(fixture_put(path, "x", 1, 100));
	assert_int_equal(blkdev_read_header(fd, &h), RC_PARTIAL);
	assert_true(fixture_put(path, "x", 1, 4196));
	assert_int_equal(blkdev_read_header(fd, &h), RC_BADSUM);
	(void)close(fd);
}

static void a_label_is_found_unless_two_disks_have_it(void **)
{
	char label[NAME_SIZE];
	char file[BLKDEV_PATH_SIZE];
	char found[BLKDEV_PATH_SIZE];
	char second[BLKDEV_PATH_SIZE] = "";
	char first[BLKDEV_PATH_SIZE];
	int loop;
	int other;

	(void)snprintf(label, sizeof(label), "unit-%d", (int)getpid());
	assert_int_equal(blkdev_find_label("", label, &unknown, found, second, sizeof(found)),
			 RC_NOTFOUND);
	write_label("disk", label, 1, file);
	loop = fixture_loop(file, false, 512, path);
	if (loop < 0)
		skip_without("a loop device", errno);
	assert_int_equal(blkdev_find_label("", label, &unknown, found, second, sizeof(found)),
			 RC_OK);
	assert_string_equal(found, path);
	(void)snprintf(first, sizeof(first), "%s", path);
	assert_int_equal(blkdev_find_label("", label, &unknown, found, second, 4), RC_NOTFOUND);
	/* A copy of the disk: nothing says that it is another path to the same one. */
	write_label("other", label, 1, file);
	other = fixture_loop(file, false, 512, path);
	assert_true(other >= 0);
	assert_int_equal(blkdev_find_label("", label, &unknown, found, second, sizeof(found)),
			 RC_BUSY);
	(void)close(other);
	write_label("other", label, 2, file);
	other = fixture_loop(file, false, 512, path);
	assert_true(other >= 0);
	assert_int_equal(blkdev_find_label("", label, &unknown, found, second, sizeof(found)),
			 RC_BUSY);
	/* Both are named, in the order of the walk. */
	assert_true((strcmp(found, first) == 0 && strcmp(second, path) == 0) ||
		    (strcmp(found, path) == 0 && strcmp(second, first) == 0));
	(void)close(other);
	(void)close(loop);
}

/* A disk with this label in a /sys and /dev of our own.
 * in: where, the directory below sys/devices, that of a partition in its disk's; wwid, of its SCSI
 * device, nullptr for none; holder, the device that it is a part of, nullptr for none. */
static void put_disk(const char *where, const char *label, uint8_t uuid, const char *wwid,
		     const char *holder)
{
	const char *name = strrchr(where, '/') ? strrchr(where, '/') + 1 : where;
	char what[100];
	char link[100];
	char file[BLKDEV_PATH_SIZE];

	make_directory("dev");
	make_directory("sys/class/block");
	(void)snprintf(what, sizeof(what), "dev/%s", name);
	write_label(what, label, uuid, file);
	(void)snprintf(what, sizeof(what), "sys/devices/%s/holders%s%s", where, holder ? "/" : "",
		       holder ? holder : "");
	make_directory(what);
	(void)snprintf(what, sizeof(what), "sys/devices/%s/size", where);
	text(what, "2048\n");
	if (name != where) {
		(void)snprintf(what, sizeof(what), "sys/devices/%s/partition", where);
		text(what, "1\n");
	}
	if (wwid != nullptr) {
		(void)snprintf(what, sizeof(what), "sys/devices/%s/device", where);
		make_directory(what);
		(void)snprintf(what, sizeof(what), "sys/devices/%s/device/wwid", where);
		text(what, wwid);
	}
	(void)snprintf(what, sizeof(what), "sys/devices/%s", where);
	(void)snprintf(link, sizeof(link), "sys/class/block/%s", name);
	link_to(link, what);
}

static void expect_label(const char *label, enum rc rc, const char *first, const char *other)
{
	char found[BLKDEV_PATH_SIZE] = "";
	char second[BLKDEV_PATH_SIZE] = "";
	char want[BLKDEV_PATH_SIZE] = "";

	assert_int_equal(
		blkdev_find_label(fixture_folder, label, &known, found, second, sizeof(found)), rc);
	if (first[0] != 0)
		in_root(first, want);
	assert_string_equal(found, want);
	if (other != nullptr) {
		in_root(other, want);
		assert_string_equal(second, want);
	}
}

/* Before multipath has taken the paths of one disk, its world wide name identifies them. */
static void only_paths_to_one_device_may_have_one_label(void **)
{
	static const struct {
		const char *label;
		const char *wwid[2];
		uint8_t uuid[2];
		bool one;
	} table[] = {
		{ "legs", { "naa.6001405b\n", "naa.6001405b\n" }, { 1, 1 }, true },
		{ "snapshot", { "naa.6001405b\n", "naa.6001405c\n" }, { 1, 1 }, false },
		{ "nameless", { nullptr, nullptr }, { 1, 1 }, false },
		{ "empty", { "\n", "\n" }, { 1, 1 }, false },
		{ "half", { "naa.6001405b\n", nullptr }, { 1, 1 }, false },
		/* One device cannot have two headers, so one of these devices has a wrong name. */
		{ "liar", { "naa.6001405b\n", "naa.6001405b\n" }, { 1, 2 }, false },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		char name[2][16];
		char dev[2][24];

		for (size_t k = 0; k < 2; k++) {
			(void)snprintf(name[k], sizeof(name[k]), "sd%c%zu", (int)('a' + i), k);
			(void)snprintf(dev[k], sizeof(dev[k]), "dev/%s", name[k]);
			put_disk(name[k], table[i].label, table[i].uuid[k], table[i].wwid[k],
				 nullptr);
		}
		expect_label(table[i].label, table[i].one ? RC_OK : RC_BUSY, dev[0],
			     table[i].one ? nullptr : dev[1]);
	}
	/* A third one is compared, too. */
	put_disk("sdz", "legs", 1, "naa.6001405d\n", nullptr);
	expect_label("legs", RC_BUSY, "dev/sda0", "dev/sdz");
}

/* The same of partitions, which have the name of their disk. */
static void partitions_are_identified_by_their_disks(void **)
{
	put_disk("pa", "whole", 1, "naa.6001405f\n", nullptr);
	put_disk("pb", "whole", 2, "naa.6001405f\n", nullptr);
	put_disk("pa/pa1", "part", 3, nullptr, nullptr);
	put_disk("pb/pb1", "part", 3, nullptr, nullptr);
	expect_label("part", RC_OK, "dev/pa1", nullptr);
	put_disk("pc", "whole", 1, "naa.60014060\n", nullptr);
	put_disk("pc/pc1", "part", 3, nullptr, nullptr);
	expect_label("part", RC_BUSY, "dev/pa1", "dev/pc1");
	/* No more than the partition of one number is the same. */
	put_disk("pa/pa2", "two", 4, nullptr, nullptr);
	put_disk("pb/pb2", "two", 4, nullptr, nullptr);
	text("sys/devices/pa/pa2/partition", "2\n");
	expect_label("two", RC_BUSY, "dev/pa2", "dev/pb2");
}

/* Legs of a multipath device, or members of an array, whatever is on them. */
static void what_another_device_holds_is_no_disk_of_its_own(void **)
{
	put_disk("sdy0", "held", 1, "naa.6001405e\n", "dm-9");
	put_disk("sdy1", "held", 2, nullptr, "dm-9");
	expect_label("held", RC_NOTFOUND, "", nullptr);
	put_disk("dm-9", "held", 1, nullptr, nullptr);
	expect_label("held", RC_OK, "dev/dm-9", nullptr);
	/* The partitions of the single paths still exist in addition to those of the whole. */
	put_disk("sdy0/sdy01", "inside", 1, nullptr, nullptr);
	put_disk("sdy1/sdy11", "inside", 1, nullptr, nullptr);
	put_disk("dm-10", "inside", 1, nullptr, nullptr);
	expect_label("inside", RC_OK, "dev/dm-10", nullptr);
}

/* A guest of this machine writes what it likes to its volume. */
static void the_disk_that_was_used_before_is_known_from_others_of_its_label(void **)
{
	struct disk_header h;

	fixture_header(&h);
	known.used = true;
	memcpy(known.uuid, h.facts.uuid, UUID_SIZE);
	known.uuid[0] = 1;
	put_disk("vga", "arbiter", 2, nullptr, nullptr);
	/* The real one is not there. */
	expect_label("arbiter", RC_BADUUID, "dev/vga", nullptr);
	put_disk("vgb", "arbiter", 3, nullptr, nullptr);
	expect_label("arbiter", RC_BADUUID, "dev/vga", "dev/vgb");
	put_disk("vgc", "arbiter", 1, nullptr, nullptr);
	expect_label("arbiter", RC_OK, "dev/vgc", nullptr);
	/* A copy of it is no better than it. */
	put_disk("vgd", "arbiter", 1, nullptr, nullptr);
	expect_label("arbiter", RC_BUSY, "dev/vgc", "dev/vgd");
	known.used = false;
	expect_label("arbiter", RC_BUSY, "dev/vga", "dev/vgb");
}

/* The administrator has made it on one node, and the others follow. */
static void a_disk_that_another_node_uses_replaces_the_one_before(void **)
{
	struct disk_header h;

	fixture_header(&h);
	put_disk("vha", "follow", 5, nullptr, nullptr);
	put_disk("vhb", "follow", 6, nullptr, nullptr);
	known.used = true;
	memcpy(known.uuid, h.facts.uuid, UUID_SIZE);
	known.uuid[0] = 4;
	expect_label("follow", RC_BADUUID, "dev/vha", "dev/vhb");
	h.facts.uuid[0] = 6;
	known.named = blkdev_short_uuid(h.facts.uuid);
	expect_label("follow", RC_OK, "dev/vhb", nullptr);
	/* At the first use as well. */
	known.used = false;
	expect_label("follow", RC_OK, "dev/vhb", nullptr);
	/* As long as the one before is there it stays in use. */
	known.used = true;
	known.uuid[0] = 5;
	expect_label("follow", RC_OK, "dev/vha", nullptr);
	memset(&known, 0, sizeof(known));
}

static void the_disk_of_a_label_is_noted_for_one_cluster(void **)
{
	char longest[NAME_SIZE];
	uint8_t uuid[UUID_SIZE];

	for (size_t i = 0; i < UUID_SIZE; i++)
		uuid[i] = (uint8_t)(i * 17);
	assert_false(blkdev_recall(fixture_folder, "san1", "demo").used);
	assert_int_equal(blkdev_remember(fixture_folder, "san1", "demo", uuid, "/dev/x"), RC_OK);
	assert_true(blkdev_recall(fixture_folder, "san1", "demo").used);
	known = blkdev_recall(fixture_folder, "san1", "demo");
	assert_memory_equal(known.uuid, uuid, UUID_SIZE);
	assert_string_equal(known.device, "/dev/x");
	assert_false(blkdev_recall(fixture_folder, "san1", "dem").used);
	assert_false(blkdev_recall(fixture_folder, "san1", "").used);
	assert_false(blkdev_recall(fixture_folder, "san2", "demo").used);
	/* The longest names there are, and none. */
	memset(longest, 'x', sizeof(longest) - 1);
	longest[sizeof(longest) - 1] = 0;
	assert_int_equal(blkdev_remember(fixture_folder, longest, longest, uuid, "/dev/x"), RC_OK);
	assert_true(blkdev_recall(fixture_folder, longest, longest).used);
	assert_int_equal(blkdev_remember(fixture_folder, "san3", "", uuid, "/dev/x"), RC_OK);
	assert_true(blkdev_recall(fixture_folder, "san3", "").used);
	/* A file that was cut, or written by hand, is no note. */
	text("disk-san1", "00112233-4455\n");
	assert_false(blkdev_recall(fixture_folder, "san1", "demo").used);
	text("disk-san1", "00112233-4455-6677-8899-aabbccddeef demo\n");
	assert_false(blkdev_recall(fixture_folder, "san1", "demo").used);
	text("disk-san1", "00112233-4455-6677-8899-aabbccddeeff demo");
	assert_false(blkdev_recall(fixture_folder, "san1", "demo").used);
	text("disk-san1", "00112233-4455-6677-8899-aabbccddeeff demo\n");
	assert_true(blkdev_recall(fixture_folder, "san1", "demo").used);
	assert_int_equal(blkdev_remember("/nonexistent/directory", "san1", "demo", uuid, "/dev/x"),
			 RC_IO);
}

/* While this process has a lease on a file, another one hangs in open(). */
static void a_device_that_hangs_is_named_and_holds_up_no_search(void **)
{
	int fd;

	known = unknown;
	put_disk("ha", "foreign", 1, nullptr, nullptr);
	put_disk("hb", "ours", 2, nullptr, nullptr);
	in_root("dev/ha", path);
	(void)signal(SIGIO, SIG_IGN);
	fd = open(path, O_RDWR | O_CLOEXEC);
	if (fcntl(fd, F_SETLEASE, F_WRLCK) != 0)
		skip_without("a file lease", errno);
	expect_label("ours", RC_OK, "dev/hb", "dev/ha");
	(void)close(fd);
}

/* A copy shows whether other devices were read, because it makes the label ambiguous. */
static void the_device_that_was_used_last_is_tried_first(void **)
{
	struct disk_header h;
	int fd;

	put_disk("la", "last", 7, "naa.1\n", nullptr);
	put_disk("lb", "last", 7, "naa.2\n", nullptr);
	put_disk("lc", "moved", 8, "naa.3\n", nullptr);
	make_directory("dev/disk/by-id");
	link_to("dev/disk/by-id/wwn-2", "dev/lb");
	link_to("dev/disk/by-id/wwn-3", "dev/lc");
	known = (struct blkdev_known){ .used = true };
	in_root("dev/lb", known.device);
	assert_int_equal(blkdev_open_reading(known.device, &fd), RC_OK);
	assert_int_equal(blkdev_read_header(fd, &h), RC_OK);
	(void)close(fd);
	memcpy(known.uuid, h.facts.uuid, UUID_SIZE);
	expect_label("last", RC_BUSY, "dev/la", "dev/lb");
	in_root("dev/disk/by-id/wwn-3", known.device);
	expect_label("last", RC_BUSY, "dev/la", "dev/lb");
	in_root("dev/disk/by-id/wwn-2", known.device);
	expect_label("last", RC_OK, "dev/lb", nullptr);
	/* The copy must not stand in while the disk itself pauses. */
	(void)signal(SIGIO, SIG_IGN);
	fd = open(known.device, O_RDWR | O_CLOEXEC);
	if (fcntl(fd, F_SETLEASE, F_WRLCK) != 0)
		skip_without("a file lease", errno);
	expect_label("last", RC_NOTFOUND, "dev/la", "dev/lb");
	(void)close(fd);
}

static void put_map(const char *name, const char *uuid, const char *below)
{
	char what[100], link[100];

	(void)snprintf(what, sizeof(what), "sys/class/block/%s/dm", name);
	make_directory(what);
	(void)snprintf(what, sizeof(what), "sys/class/block/%s/dm/uuid", name);
	text(what, uuid);
	(void)snprintf(what, sizeof(what), "sys/class/block/%s/holders", name);
	make_directory(what);
	(void)snprintf(what, sizeof(what), "sys/class/block/%s", name);
	(void)snprintf(link, sizeof(link), "sys/class/block/%s/holders/%s", below, name);
	link_to(link, what);
}

static void a_path_leads_to_its_multipath_device(void **)
{
	put_disk("ma", "path", 1, nullptr, nullptr);
	put_disk("ma/ma1", "path1", 2, nullptr, nullptr);
	make_directory("sys/dev/block");
	link_to("sys/dev/block/8:0", "sys/devices/ma");
	link_to("sys/dev/block/8:1", "sys/devices/ma/ma1");
	assert_false(blkdev_find_multipath(fixture_folder, makedev(8, 0), path));
	put_map("dm-1", "CRYPT-LUKS2-x\n", "ma");
	assert_false(blkdev_find_multipath(fixture_folder, makedev(8, 0), path));
	put_map("dm-2", "mpath-3600\n", "ma");
	assert_false(blkdev_find_multipath(fixture_folder, makedev(8, 0), path));
	make_directory("dev/disk/by-id/dm-uuid-mpath-3600");
	make_directory("dev/disk/by-id/dm-uuid-part1-mpath-3600");
	make_directory("dev/disk/by-id/dm-uuid-part11-mpath-3600");
	assert_true(blkdev_find_multipath(fixture_folder, makedev(8, 0), path));
	assert_string_equal(strrchr(path, '/'), "/dm-uuid-mpath-3600");
	put_map("dm-3", "part11-mpath-3600\n", "dm-2");
	assert_false(blkdev_find_multipath(fixture_folder, makedev(8, 1), path));
	put_map("dm-4", "part1-mpath-3600\n", "dm-2");
	assert_true(blkdev_find_multipath(fixture_folder, makedev(8, 1), path));
	assert_string_equal(strrchr(path, '/'), "/dm-uuid-part1-mpath-3600");
	link_to("sys/dev/block/253:1", "sys/class/block/dm-1");
	link_to("sys/dev/block/253:2", "sys/class/block/dm-2");
	link_to("sys/dev/block/253:4", "sys/class/block/dm-4");
	assert_false(blkdev_is_multipath(fixture_folder, makedev(8, 0)));
	assert_false(blkdev_is_multipath(fixture_folder, makedev(253, 1)));
	assert_true(blkdev_is_multipath(fixture_folder, makedev(253, 2)));
	assert_true(blkdev_is_multipath(fixture_folder, makedev(253, 4)));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_is_no_device_is_not_opened),
		cmocka_unit_test(a_file_lies_somewhere),
		cmocka_unit_test(nothing_is_read_beyond_the_end),
		cmocka_unit_test(a_buffer_that_is_not_aligned_is_an_error_and_no_crash),
		cmocka_unit_test(a_device_that_somebody_holds_is_in_use),
		cmocka_unit_test(what_was_written_is_read_and_the_rest_is_untouched),
		cmocka_unit_test(a_file_says_what_it_is),
		cmocka_unit_test(a_block_device_says_what_it_is),
		cmocka_unit_test(a_header_is_read_from_one_copy_if_need_be),
		cmocka_unit_test(a_label_is_found_unless_two_disks_have_it),
		cmocka_unit_test(only_paths_to_one_device_may_have_one_label),
		cmocka_unit_test(partitions_are_identified_by_their_disks),
		cmocka_unit_test(what_another_device_holds_is_no_disk_of_its_own),
		cmocka_unit_test(the_disk_that_was_used_before_is_known_from_others_of_its_label),
		cmocka_unit_test(a_disk_that_another_node_uses_replaces_the_one_before),
		cmocka_unit_test(the_disk_of_a_label_is_noted_for_one_cluster),
		cmocka_unit_test(a_device_that_hangs_is_named_and_holds_up_no_search),
		cmocka_unit_test(the_device_that_was_used_last_is_tried_first),
		cmocka_unit_test(a_path_leads_to_its_multipath_device),
	};

	return cmocka_run_group_tests(tests, make_root, remove_root);
}
