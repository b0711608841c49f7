/* SPDX-License-Identifier: GPL-2.0-or-later */
/* With the records that a release has left on a node, `undo` and `remove` write the corosync.conf
 * that this release wrote. tests/golden/stored/README.md says how the records were made. */
#include <glob.h>

#include "fixture_change.h"
#include "fixture_demand.h"
#include "qarbctl/change/change.h"

#define run(command) mock_run(command##_main, (const char *const[]){ #command, "--yes", nullptr })

static const char *directory;

/* returns: the text, valid until the next call. */
static const char *read_stored(const char *name)
{
	static char text[MOCK_TEXT_SIZE];
	FILE *f = fopen(text_make("%s/%s", directory, name), "re");

	assert_non_null(f);
	text[fread(text, 1, sizeof(text) - 1, f)] = 0;
	assert_true(feof(f));
	assert_int_equal(fclose(f), 0);
	return text;
}

static void put_everywhere(const char *path, const char *text)
{
	mock_put(0, path, text);
	mock_put(1, path, text);
}

static void begin(const char *stored)
{
	glob_t records;

	directory = stored;
	mock_reset(read_stored("corosync.conf"));
	put_everywhere(CREDENTIALS_DIR "/ar.psk", "key");
	assert_int_equal(glob(text_make("%s/{change/*,history/*.*,history/*/*}", directory),
			      GLOB_BRACE, nullptr, &records),
			 0);
	for (size_t i = 0; i < records.gl_pathc; i++) {
		const char *name = records.gl_pathv[i] + strlen(directory) + 1;

		put_everywhere(text_make("/var/lib/qarb/%s", name), read_stored(name));
	}
	globfree(&records);
}

/* qarbd runs in the place of corosync-qdevice. */
static void take_over(void)
{
	put_everywhere(UNIT_DROPIN, "Wants=qarbd.service");
	for (int n = 0; n < 2; n++) {
		mock->node[n].qdevice = false;
		mock->node[n].qarbd = true;
	}
}

static void assert_cluster_has(const char *file, enum node_device device)
{
	for (int n = 0; n < 2; n++) {
		assert_string_equal(mock_text(n, CTL_CONFIG), read_stored(file));
		assert_int_equal(mock->node[n].qarbd, device == NODE_QARB);
		assert_int_equal(mock->node[n].qdevice, device == NODE_QDEVICE);
		assert_null(mock_text(n, NODE_SAVED_OLD));
	}
}

static void undo_and_remove(enum node_device original)
{
	demand(run(undo) == 0);
	assert_cluster_has("after-undo.conf", NODE_QARB);
	demand(run(remove) == 0);
	assert_cluster_has("after-remove.conf", original);
}

static void a_pair_with_a_witness_returns_to_two_node(void **)
{
	begin("tests/golden/stored/0.4.0/from-two-node");
	put_everywhere(UNIT_WHOLE, "Wants=qarbd.service");
	undo_and_remove(NODE_NO_DEVICE);
}

static void a_pair_with_a_witness_returns_to_its_qnetd(void **)
{
	begin("tests/golden/stored/0.4.0/from-qnetd");
	take_over();
	undo_and_remove(NODE_QDEVICE);
}

static void a_pair_that_kept_its_qnetd_returns_to_corosync_qdevice(void **)
{
	begin("tests/golden/stored/0.4.0/with-qnetd");
	take_over();
	undo_and_remove(NODE_QDEVICE);
}

static void an_unfinished_setup_is_undone(void **)
{
	begin("tests/golden/stored/0.4.0/unfinished");
	demand(run(undo) == 0);
	assert_cluster_has("after-undo.conf", NODE_NO_DEVICE);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_pair_with_a_witness_returns_to_two_node),
		cmocka_unit_test(a_pair_with_a_witness_returns_to_its_qnetd),
		cmocka_unit_test(a_pair_that_kept_its_qnetd_returns_to_corosync_qdevice),
		cmocka_unit_test(an_unfinished_setup_is_undone),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
