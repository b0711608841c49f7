/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A change never takes a file that it cannot read, or a question without an answer, for a "no". */
#include "fixture_change_pair.h"
#include "qarbctl/change/tasks/past_changes.h"
#include "qarbctl/node/outdated.h"

#define KEY CREDENTIALS_DIR "/w3.psk"
#define move() run(setup, "--yes", "witness:w3")

static bool has_earlier_key(void)
{
	return mock_text(1, KEY) != nullptr && strcmp(mock_text(1, KEY), "wrong") == 0;
}

static void a_key_that_cannot_be_copied_stays(void **)
{
	begin(two_node);
	mock->no_vote = true;
	mock_put(1, KEY, "wrong");
	mock->node[1].unreadable = KEY;
	demand(move() == COMMAND_FAILED && has_earlier_key());
	demand(said(KEY ": Input/output error") && said("as it was before"));
}

static void a_copy_that_cannot_be_read_is_kept_for_the_next_undo(void **)
{
	begin(two_node);
	mock->no_vote = true;
	mock_put(1, KEY, "wrong");
	mock->node[1].unreadable = NODE_SAVED "/key0";
	demand(move() == COMMAND_FAILED && said("unfinished"));
	mock->node[1].unreadable = nullptr;
	demand(run(undo, "--yes") == COMMAND_DONE && has_earlier_key());
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_key_that_cannot_be_copied_stays),
		cmocka_unit_test(a_copy_that_cannot_be_read_is_kept_for_the_next_undo),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
