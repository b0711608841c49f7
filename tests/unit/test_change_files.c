/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The files that `qarbctl arbiter` and `timing --apply` hand to the engine, on a mock node. */
#include "fixture_alone.h"
#include "model/config_key.h"
#include "qarbctl/shared/ctl.h"

#define arbiter(...) call(arbiter_main, "arbiter", __VA_ARGS__, nullptr)
#define apply(...) call(timing_main, "timing", "--apply", __VA_ARGS__, nullptr)

/* Run the command twice. The second run must compute the same file. */
#define TWICE(command)                                                                             \
	do {                                                                                       \
		assert_int_equal(command, COMMAND_DONE);                                           \
		memcpy(node.loaded, node.file, TEXT_SIZE);                                         \
		assert_int_equal(command, COMMAND_DONE);                                           \
		assert_string_equal(node.file, node.loaded);                                       \
	} while (0)

bool __wrap_past_changes_had_arbiter(const char *word);
bool __wrap_past_changes_had_arbiter(const char *word)
{
	return strcmp(word, "w2") == 0;
}

static void arbiters_are_added_replaced_and_removed(void **)
{
	TWICE(arbiter("add", "witness:w2.example.org", "/dev/x"));
	assert_true(has(node.file, QARB "arbiter_w2", "witness:w2.example.org"));
	TWICE(arbiter("replace", "w2", "witness:w4"));
	assert_true(strstr(node.file, "w2") == nullptr && strstr(node.file, "w4") != nullptr);
	assert_false(node.initialised);
	refused(arbiter("replace", "w9", "witness:w4"), COMMAND_FAILED, "the order is OLD NEW");
	assert_int_equal(arbiter("replace", "w9", "witness:w5"), COMMAND_FAILED);
	assert_non_null(strstr(err, "w9 is not an arbiter"));
	TWICE(arbiter("remove", "witness:w4", "/dev/x"));
	assert_string_equal(node.file, usual);
	refused(arbiter("remove", "witness:w1"), COMMAND_UNSAFE, "no arbiter would be left");
	refused(arbiter("replace", "w1"), COMMAND_USAGE, "replace OLD NEW");
}

static void the_list_has_the_table_and_the_addresses(void **)
{
	struct ipc_status *s = &node.answer.status;

	s->node_count = 1;
	s->node[0].node_id = 2;
	(void)snprintf(s->disk[0].name, sizeof(s->disk[0].name), "w1");
	(void)snprintf(s->disk[0].device, sizeof(s->disk[0].device), "witness:a/lab");
	assert_int_equal(arbiter("list"), COMMAND_DONE);
	assert_true(strstr(out, "MEMBER") != nullptr &&
		    strstr(out, "w1 is witness:a/lab\n") != nullptr);
}

static void an_arbiter_replaces_itself_only_if_it_does_not_work(void **)
{
	assert_int_equal(arbiter("replace", "witness", "witness:w1/lab"), COMMAND_DONE);
	assert_true(node.initialised);
	arb->disk[0].phase = DISK_BEATING;
	assert_int_equal(arbiter("replace", "witness", "witness:w1/lab"), COMMAND_DONE);
	assert_false(node.initialised);
	node.answer.status.disk[0].failure_code = FAILURE_HEADER_LOST;
	assert_int_equal(arbiter("replace", "witness", "witness:w1/lab"), COMMAND_DONE);
	assert_true(node.initialised);
}

/* With three nodes, corosync adds 650 ms to the token. */
static void the_token_and_its_times_are_written_together(void **)
{
	TWICE(apply("--token=3000"));
	assert_true(has(node.file, "totem.consensus", "3000"));
	assert_int_equal(call(timing_main, "timing", "--suggest", "--token=9350", nullptr),
			 COMMAND_DONE);
	assert_true(strstr(out, "token: 9350\n") != nullptr &&
		    strstr(out, "dead_ms: 7500\n") != nullptr);
	TWICE(apply("--token=9350"));
	assert_true(has(node.file, "totem.token", "9350") &&
		    has(node.file, QARB "dead_ms", "7500") &&
		    has(node.file, DEVICE "timeout", "3750") &&
		    has(node.file, DEVICE "sync_timeout", "7500"));
	assert_null(strstr(node.file, "consensus"));
	refused(apply("--token=10"), COMMAND_USAGE, "300");
	refused(apply("--token=1000", "--round-trip=300"), COMMAND_UNSAFE, "needs --token=");
	refused(apply("--config=/x"), COMMAND_USAGE, "--config");
	refused(call(timing_main, "timing", "--token=5000", "--yes", nullptr), COMMAND_USAGE,
		"--apply");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(arbiters_are_added_replaced_and_removed, start),
		cmocka_unit_test_setup(the_list_has_the_table_and_the_addresses, start),
		cmocka_unit_test_setup(an_arbiter_replaces_itself_only_if_it_does_not_work, start),
		cmocka_unit_test_setup(the_token_and_its_times_are_written_together, start),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
