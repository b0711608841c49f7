/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarb-witness export` and `import`. The old place is $T/old, and the new one $S. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <time.h>

#include <cmocka.h>

#include "fixture_witness_command.h"
#include "fixture_witness_disk.h"
#include "arbiter/renewal_record.h"
#include "base/bytes.h"
#include "rules/renewal.h"
#include "witness/commands/export_file.h"

#define old_witness(words) run("\"$W\" --state=\"$T/old\" " words " 2>&1")
#define EXPORT "export \"$T/file\""
#define IMPORT "import \"$T/file\""

static struct slot block;

static void shell(const char *command)
{
	char line[1024];

	(void)snprintf(line, sizeof(line), "{ cd \"$T\" && %s; } 2>&1", command);
	if (run(line) != 0)
		fail_msg("%s: %s", command, out);
}

/* A node has sent heartbeats, and the witness is still running. */
static int begin_in_use(void **state)
{
	struct nbd_handle *h;

	assert_int_equal(begin(state) | commands_prepare(), 0);
	h = connected(NODE1);
	block = node_block(1, 10000, 0);
	for (int i = 0; i < 4; i++)
		assert_int_equal(beat(h, &block), 0);
	nbd_close(h);
	return 0;
}

/* Renaming the directory keeps its files what they are. */
static void make_it_the_old_place(void)
{
	assert_int_equal(witness("add demo"), 0);
	shell("mv state old && mkdir state && cp -r old/tls keys");
}

static int begin_stopped(void **state)
{
	(void)begin_in_use(state);
	stop();
	make_it_the_old_place();
	return 0;
}

static int end_all(void **state)
{
	shell("rm -rf old keys file*");
	return end(state);
}

static void assert_moved(void)
{
	struct nbd_handle *h;

	shell("diff -r keys state/tls && test ! -e file");
	witness_start();
	unchanged();
	h = connected(NODE1);
	assert_int_equal(beat(h, &block), 0);
	nbd_close(h);
	assert_int_equal(witness("status"), 0);
}

static void a_witness_moves_and_the_old_place_serves_no_more(void **)
{
	assert_int_equal(old_witness(EXPORT), 0);
	assert_printed("disks of 1 clusters and 2 key files");
	shell("test $(stat -c %a file) = 600 && test \"$(find old -type f)\" = old/blocked");
	assert_int_equal(old_witness("-f --listen=none"), 4);
	assert_printed("this witness was exported");
	assert_int_equal(old_witness("status"), 1);
	assert_printed("error: this witness was exported");
	assert_int_equal(old_witness("export \"$T/file2\""), 4);
	shell("ln file file-link && mkdir state/tls && echo qarb:00112233 >state/tls/keys.psk");
	assert_int_equal(witness(IMPORT), 0);
	assert_int_equal(old_witness("import \"$T/file-link\""), 4);
	assert_printed("already imported");
	assert_moved();
}

static void an_export_is_undone_in_the_same_place(void **)
{
	assert_int_equal(old_witness(EXPORT), 0);
	assert_int_equal(old_witness(IMPORT), 0);
	shell("rmdir state && mv old state");
	assert_moved();
}

/* The new place must know that heartbeats were lost. */
static void a_crashed_witness_moves_with_its_journal(void **)
{
	struct nbd_handle *h;
	struct slot_read read;
	uint8_t uuid[UUID_SIZE];
	uint64_t unused;

	witness_kill();
	make_it_the_old_place();
	assert_int_equal(old_witness(EXPORT) | witness(IMPORT), 0);
	witness_start();
	h = connected(NODE2);
	assert_int_equal(raw_read(h, now, 2 * SLOTWIRE_SIZE, SLOT0), 0);
	nbd_close(h);
	memset(uuid, 1, sizeof(uuid));
	assert_int_equal(slotwire_choose(now, uuid, 0, &read, &unused), RC_OK);
	assert_int_equal(read.slot.sequence, sequence_ceiling(block.sequence));
}

static void a_running_witness_is_neither_exported_nor_replaced(void **)
{
	assert_int_equal(witness("--force " EXPORT), 4);
	assert_printed("stop the service first");
	assert_int_equal(witness("--force " IMPORT), 4);
	shell("test ! -e file");
	unchanged();
}

static void an_export_that_fails_changes_nothing(void **)
{
	shell("echo precious >file");
	assert_int_equal(old_witness(EXPORT), 1);
	shell("grep -q precious file && rm file && ln -s ../../keys old/tls/link");
	assert_int_equal(old_witness(EXPORT), 1);
	assert_printed("/tls/link: must be a regular file");
	shell("rm old/tls/link");
	assert_int_equal(old_witness("export \"$T/old/tls/file\""), 2);
	/* The filesystem is full. */
	assert_int_equal(
		run("trap '' XFSZ; ulimit -f 100; \"$W\" --state=\"$T/old\" " EXPORT " 2>&1"), 1);
	shell("test ! -e file && rmdir state && mv old state");
	assert_moved();
}

static void a_copy_does_not_become_usable_by_moving(void **)
{
	shell("cp old/demo.disk old/copy.disk && cp old/demo.id old/copy.id");
	assert_int_equal(old_witness(EXPORT), 4);
	assert_printed("the disk of cluster copy is not used: it is a copy");
	assert_int_equal(old_witness("--force " EXPORT) | witness(IMPORT), 0);
	shell("test ! -e state/copy.disk");
	assert_moved();
}

static void a_damaged_file_changes_nothing(void **)
{
	static const char *const damage[] = {
		": >file2",
		"head -c 600000 file >file2",
		"head -c -22 file >file2",
		"cp file file2 && printf x | dd of=file2 bs=1 seek=300000 conv=notrunc",
		"cp file file2 && printf - | dd of=file2 bs=1 seek=7 conv=notrunc",
		"cp file file2 && printf 2 | dd of=file2 bs=1 seek=7 conv=notrunc",
	};

	assert_int_equal(old_witness(EXPORT), 0);
	for (size_t i = 0; i < ARRAY_SIZE(damage); i++) {
		shell(damage[i]);
		assert_int_equal(witness("import \"$T/file2\""), 1);
		shell("test -z \"$(ls state)\"");
	}
}

/* Write $T/file with one item, as of this many seconds ago. */
static void make_parcel(enum export_file_kind kind, const char *name, uint64_t age_s)
{
	static char path[BLKDEV_PATH_SIZE];
	struct export_file p;
	uint8_t then[8];

	fixture_path("file", path);
	(void)unlink(path);
	bytes_store_u64(then, (uint64_t)time(nullptr) - age_s);
	export_file_create(&p, path);
	export_file_add(&p, kind, name, then, sizeof(then));
	export_file_add(&p, PARCEL_END, "", then, sizeof(then));
	export_file_seal(&p);
	assert_int_equal(close(p.fd), 0);
	free(p.buffer);
}

static void an_item_must_suit_its_kind(void **)
{
	static const char *const names[] = { "../outside", "..", "demo", "demo.id", "any" };
	static const int kinds[] = { PARCEL_KEY, PARCEL_KEY, PARCEL_DISK, PARCEL_JOURNAL, 9 };

	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		make_parcel((enum export_file_kind)kinds[i], names[i], 0);
		assert_int_equal(witness(IMPORT), 1);
		assert_printed("damaged");
	}
}

static void an_old_file_needs_force(void **)
{
	make_parcel(PARCEL_KEY, "keys.psk", 25 * 3600);
	assert_int_equal(witness(IMPORT), 4);
	assert_printed("more than a day ago");
	assert_int_equal(witness("--force " IMPORT), 0);
}

static void import_keeps_the_disks_and_keys_of_another_witness(void **)
{
	assert_int_equal(old_witness(EXPORT), 0);
	shell("touch state/other.disk");
	assert_int_equal(witness("--force " IMPORT), 4);
	assert_printed("has a disk of cluster other");
	shell("rm state/other.disk");
	assert_int_equal(witness("add other"), 0);
	assert_int_equal(witness(IMPORT), 4);
	assert_printed("cluster-other.psk would be deleted");
	assert_int_equal(witness("--keys=\"$T/keys\" " IMPORT), 1);
	assert_int_equal(witness("--force " IMPORT), 0);
	assert_moved();
}

static void an_import_that_fails_serves_nothing_and_can_be_repeated(void **)
{
	assert_int_equal(old_witness(EXPORT), 0);
	/* The filesystem is full. */
	assert_int_equal(run("trap '' XFSZ; ulimit -f 100; \"$W\" --state=\"$S\" " IMPORT " 2>&1"),
			 1);
	assert_int_equal(witness("-f --listen=none"), 4);
	assert_printed("an import has not finished");
	assert_int_equal(witness(IMPORT), 0);
	assert_moved();
}

static void keys_from_outside_stay_where_they_are(void **)
{
	assert_int_equal(old_witness("--keys=\"$T/old/tls\" " EXPORT), 0);
	assert_printed("are not exported");
	shell("diff -r keys old/tls && cp -r keys state/tls");
	assert_int_equal(witness(IMPORT), 0);
	assert_moved();
}

static void root_imports_for_the_user_of_the_service(void **)
{
	if (geteuid() != 0 || chown(witness_state, 64123, 64123) != 0)
		skip_because("needs root");
	assert_int_equal(old_witness(EXPORT) | witness(IMPORT), 0);
	shell("test -z \"$(find state ! -user 64123 -o ! -group 64123)\"");
	assert_moved();
}

/* tests/golden/stored/README.md says how these files were made. The export's age needs --force. */
static void an_export_of_release_0_4_0_is_imported_and_served(void **)
{
	char served[BLKDEV_PATH_SIZE];
	struct nbd_handle *h;

	shell("mkdir files");
	assert_int_equal(run("tar -xozf tests/golden/stored/0.4.0/witness.tar.gz -C \"$T/files\""),
			 0);
	assert_int_equal(witness("--force import \"$T/files/export\""), 0);
	shell("diff -r files/tls state/tls");
	witness_start();
	h = connected("lab");
	assert_int_equal(raw_read(h, now, sizeof(now), 0), 0);
	nbd_close(h);
	assert_true(fixture_file("file", 0, served) && fixture_put(served, now, sizeof(now), 0));
	shell("cmp files/served file");
}

static void a_renewed_disk_of_release_0_7_0_is_served_and_suits_the_record_of_its_node(void **)
{
	struct renewal_record record;
	struct disk_header header;
	struct disk_id recorded, found;
	struct nbd_handle *h;

	assert_int_equal(run("tar -xozf tests/golden/stored/0.7.0/renewed.tar.gz -C \"$T\""), 0);
	assert_int_equal(witness("--force import \"$T/export\""), 0);
	witness_start();
	h = connected("lab");
	assert_int_equal(raw_read(h, now, sizeof(now), 0), 0);
	nbd_close(h);
	assert_int_equal(headwire_choose(now, &header), RC_OK);
	assert_true(header.facts.renewed);
	for (uint32_t i = 0; i < 2; i++) {
		struct slot_read r;
		uint64_t fingerprint;

		assert_int_equal(slotwire_choose(now + headwire_slot_offset(i, 0),
						 header.facts.uuid, i, &r, &fingerprint),
				 RC_OK);
		assert_int_equal(r.slot.node_id, i + 1);
		assert_int_equal(r.slot.state, SLOT_RUNNING);
	}
	renewal_record_read(fixture_folder, &record);
	recorded = renewal_record_disk(&record, header.cluster_name);
	found.generation = header.generation;
	memcpy(found.uuid, header.facts.uuid, UUID_SIZE);
	assert_int_equal(found.generation, 1);
	assert_int_equal(renewal_judge(&recorded, &found), DISK_MAY_BE_USED);
}

int main(void)
{
#define STOPPED(name) cmocka_unit_test_setup_teardown(name, begin_stopped, end_all)
#define IN_USE(name) cmocka_unit_test_setup_teardown(name, begin_in_use, end_all)
	const struct CMUnitTest tests[] = {
		STOPPED(a_witness_moves_and_the_old_place_serves_no_more),
		STOPPED(an_export_is_undone_in_the_same_place),
		IN_USE(a_crashed_witness_moves_with_its_journal),
		IN_USE(a_running_witness_is_neither_exported_nor_replaced),
		STOPPED(an_export_that_fails_changes_nothing),
		STOPPED(a_copy_does_not_become_usable_by_moving),
		STOPPED(a_damaged_file_changes_nothing),
		STOPPED(an_item_must_suit_its_kind),
		STOPPED(an_old_file_needs_force),
		STOPPED(import_keeps_the_disks_and_keys_of_another_witness),
		STOPPED(an_import_that_fails_serves_nothing_and_can_be_repeated),
		STOPPED(keys_from_outside_stay_where_they_are),
		STOPPED(root_imports_for_the_user_of_the_service),
		STOPPED(an_export_of_release_0_4_0_is_imported_and_served),
		STOPPED(a_renewed_disk_of_release_0_7_0_is_served_and_suits_the_record_of_its_node),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
