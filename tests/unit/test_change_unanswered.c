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

static bool is_refused(int code, const char *why)
{
	return code == COMMAND_FAILED && said(why) && mock->changes == 0;
}

static void saved_files_that_cannot_be_read_are_not_replaced(void **)
{
	begin(qdevice);
	put_everywhere(NODE_SAVED_OLD, qdevice);
	put_everywhere(NODE_SAVED_NEW, one_witness);
	mock->node[0].unreadable = NODE_SAVED_NEW;
	demand(is_refused(move(), NODE_SAVED_NEW ": Input/output error"));
}

static void remove_does_not_drop_a_device_that_its_history_may_have(void **)
{
	begin(qdevice);
	demand(move() == COMMAND_DONE);
	mock->changes = 0;
	mock->node[0].unreadable = mock->node[1].unreadable = HISTORY;
	demand(is_refused(run(remove, "--yes"), "Input/output error"));
}

static void the_file_of_proxmox_is_not_passed_over(void **)
{
	begin(two_node);
	put_everywhere(MOCK_PVE, two_node);
	mock->node[0].unreadable = MOCK_PVE;
	demand(is_refused(move(), MOCK_PVE ": Input/output error"));
}

static void a_list_of_outdated_nodes_is_not_taken_for_empty(void **)
{
	begin(one_witness);
	mock_put(1, OUTDATED, "1\n");
	mock->node[1].unreadable = OUTDATED;
	demand(move() == COMMAND_FAILED && said(OUTDATED ": Input/output error"));
}

static void a_device_is_not_left_running_because_systemd_was_silent(void **)
{
	begin(qdevice);
	mock->node[1].silent = "systemctl cat";
	demand(move() == COMMAND_FAILED && said("systemd does not answer"));
	demand(mock->node[1].qdevice && !mock->node[1].qarbd);
}

static void a_silent_systemd_does_not_mean_that_qarbd_is_stopped(void **)
{
	begin(one_witness);
	mock->node[1].silent = "systemctl is-active";
	demand(is_refused(run(set, "--yes", "cold_start=all"), "systemd does not answer"));
}

static void a_device_may_have_started_again_while_systemd_was_silent(void **)
{
	begin(qdevice);
	mock->node[1].revives_at = "systemctl mask";
	mock->node[1].silent = "systemctl show --value --property MainPID";
	demand(move() == COMMAND_FAILED && said("systemd does not answer"));
	demand(!mock->node[0].qarbd && !mock->node[1].qarbd);
}

static void qarbd_does_not_stop_under_agents_that_pacemaker_may_have(void **)
{
	static const char *const questions[] = {
		"cibadmin --query --xpath",
		"crm_attribute --query --name",
		"crm_attribute --query --quiet --default=off",
	};

	for (size_t i = 0; i < ARRAY_SIZE(questions); i++) {
		begin(one_witness);
		mock->agents = true;
		mock->node[0].silent = questions[i];
		demand(is_refused(move(), "Pacemaker does not answer"));
	}
}

static void end_consensus_needs_an_answer_about_fencing_by_a_timeout(void **)
{
	begin(one_witness);
	mock->node[1].silent = "crm_attribute --query --quiet --default=0";
	demand(is_refused(run(timing, "--apply", "--yes", "--profile=fast-patient"),
			  "Pacemaker does not answer"));
}

static void edits_are_not_reloaded_unseen_because_corosync_was_silent(void **)
{
	begin(two_node);
	mock->node[1].silent = "corosync-cmapctl totem.";
	demand(is_refused(move(), "corosync-cmapctl"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_key_that_cannot_be_copied_stays),
		cmocka_unit_test(a_copy_that_cannot_be_read_is_kept_for_the_next_undo),
		cmocka_unit_test(saved_files_that_cannot_be_read_are_not_replaced),
		cmocka_unit_test(remove_does_not_drop_a_device_that_its_history_may_have),
		cmocka_unit_test(the_file_of_proxmox_is_not_passed_over),
		cmocka_unit_test(a_list_of_outdated_nodes_is_not_taken_for_empty),
		cmocka_unit_test(a_device_is_not_left_running_because_systemd_was_silent),
		cmocka_unit_test(a_silent_systemd_does_not_mean_that_qarbd_is_stopped),
		cmocka_unit_test(a_device_may_have_started_again_while_systemd_was_silent),
		cmocka_unit_test(qarbd_does_not_stop_under_agents_that_pacemaker_may_have),
		cmocka_unit_test(end_consensus_needs_an_answer_about_fencing_by_a_timeout),
		cmocka_unit_test(edits_are_not_reloaded_unseen_because_corosync_was_silent),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
