/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How the commands that change a cluster use ssh. */
#include "fixture_change.h"
#include "qarbctl/change/change.h"

#define NODE(id)                                                                                   \
	" node {\n  ring0_addr: 10.0.0." #id "\n  name: node" #id "\n  nodeid: " #id "\n }\n"

#define setup(...)                                                                                 \
	mock_run(setup_main, (const char *const[]){ "setup", "--yes", __VA_ARGS__, nullptr })
#define said(text) (strstr(mock_output, text) != nullptr)
#define demand(condition)                                                                          \
	do {                                                                                       \
		if (!(condition))                                                                  \
			fail_msg("%s:\n%s%s", #condition, mock->log, mock_output);                 \
	} while (0)

static const char two_node[] = "totem {\n cluster_name: lab\n}\nnodelist {\n" NODE(1)
	NODE(2) "}\n"
		"quorum {\n provider: corosync_votequorum\n two_node: 1\n}\n";

static void begin(void)
{
	mock_reset(two_node);
	for (int n = 0; n < 2; n++)
		mock_put(n, CREDENTIALS_DIR "/w1.psk", "key");
}

static bool ended_with(const char *text)
{
	const char *found = strstr(mock_output, text);

	return found != nullptr && strcmp(strchr(found, '\n'), "\n") == 0;
}

static bool is_done(void)
{
	return mock_votes(0) && mock_votes(1) && ended_with("vote: YES on all nodes");
}

static void a_forced_command_is_never_taken_for_qarbctl(void **)
{
	static const int codes[] = { 0, 1, COMMAND_USAGE, COMMAND_UNSAFE, 127, 142 };

	for (size_t i = 0; i < ARRAY_SIZE(codes); i++) {
		begin();
		mock->forced_output = "Log in as admin, not as root.\n";
		mock->forced_code = codes[i];
		demand(setup("witness:w1") == COMMAND_FAILED && mock->changes == 0);
		demand(said("node2: Log in as admin") && said("but 'qarbctl' does not run"));
		demand(!said("release") && ended_with("nothing was changed"));
		demand(setup("witness:w3") == COMMAND_FAILED && ended_with("w3 has sent no key"));
		demand(said("w3: Log in as admin"));
	}
}

static void a_forced_command_that_speaks_like_qarbctl_is_no_other_release(void **)
{
	begin();
	mock->forced_output = "qarbctl: not allowed for this key\n";
	mock->forced_code = COMMAND_USAGE;
	demand(setup("witness:w1") == COMMAND_FAILED && mock->changes == 0);
	demand(said("node2: not allowed for this key") && !said("release"));
}

static void the_answer_to_another_task_or_from_another_node_does_not_count(void **)
{
	begin();
	mock->forced_output = "qarbctl-step-ends: identify 1 succeeded\n";
	demand(setup("witness:w1") == COMMAND_FAILED && said("does not run"));
	mock->forced_output = "qarbctl-step-ends: identify 2 succeeded\n";
	demand(setup("witness:w1") == COMMAND_FAILED && mock->changes == 0);
}

static void a_chatty_shell_disturbs_nothing(void **)
{
	static const char *const texts[] = { "Welcome: 42\n", "Welcome", "\033]0;Welcome\a" };

	for (size_t i = 0; i < ARRAY_SIZE(texts); i++) {
		begin();
		mock->chatter = texts[i];
		demand(setup("witness:w3") == 0 && is_done() && !said("Welcome"));
		assert_string_equal(mock_text(1, CREDENTIALS_DIR "/w3.psk"),
				    "lab@1:" MOCK_SECRET "\n");
	}
}

/* Each takes five round trips. They are for two checks, the rehearsal, and the node's own key. */
static void a_node_logs_in_four_times_at_each_witness(void **)
{
	begin();
	demand(setup("witness:w1", "witness:w2", "witness:w3") == 0);
	assert_int_equal(mock->node[1].logins, 3 * 4);
}

static void another_user_logs_in_and_uses_sudo(void **)
{
	begin();
	mock->ssh_user = "admin";
	demand(setup("witness:w1") == COMMAND_FAILED &&
	       said("node2: ssh cannot connect, or cannot log in as root"));
	mock->ssh_config_user = "other";
	demand(setup("--ssh-user=admin", "witness:w3") == 0 && is_done() && said("admin@w3"));
	begin();
	mock->ssh_user = mock->ssh_config_user = "admin";
	demand(setup("witness:w3") == 0 && is_done());
	begin();
	mock->ssh_config_user = "admin";
	demand(setup("--ssh-user=root", "witness:w3") == 0 && is_done());
}

static void a_wrong_user_is_refused(void **)
{
	static const char *const options[] = { "--ssh-user=", "--ssh-user=-x", "--ssh-user=a b" };

	begin();
	for (size_t i = 0; i < ARRAY_SIZE(options); i++)
		demand(setup(options[i], "witness:w1") == COMMAND_USAGE && mock->ssh_calls == 0);
}

static void after_a_failed_login_it_waits_only_if_the_other_commands_can_come(void **)
{
	begin();
	mock->ssh_user = "admin";
	demand(setup("witness:w1") == COMMAND_FAILED && mock->digest == 0 && mock->changes == 0);
	demand(said("node2: Permission denied") && ended_with("--no-ssh"));
	mock->terminal = true;
	demand(setup("witness:w1") == 0 && said("make ssh work") && mock->digest != 0);
	begin();
	mock->ssh_user = "admin";
	mock->peer_joins = true;
	demand(setup("witness:w1") == 0 && is_done());
}

static int count_calls(void)
{
	begin();
	demand(setup("witness:w1") == 0);
	return mock->ssh_calls;
}

static void a_member_is_not_given_up_after_one_failed_call(void **)
{
	int calls = count_calls();

	for (int at = 2; at <= calls; at++) {
		begin();
		mock->ssh_fails_from = at;
		mock->ssh_fails_until = at + 2;
		demand(setup("witness:w1") == 0 && is_done() && !said("dropped out"));
	}
}

static void the_last_line_tells_a_dead_node_from_a_failed_login(void **)
{
	int calls = count_calls();

	for (int at = 2; at <= calls; at++) {
		begin();
		mock->ssh_fails_from = at;
		mock->ssh_fails_until = 1000;
		demand(setup("witness:w1") == COMMAND_FAILED);
		if (mock->changes == 0)
			demand(ended_with("node2 has dropped out: nothing was changed"));
		else
			demand(ended_with("unfinished: node2 has dropped out. When ssh reaches"));
	}
	begin();
	mock->fault = FAULT_NODE_LOST;
	mock->fault_at = 12;
	demand(setup("witness:w1") == COMMAND_FAILED && !said("trying again"));
	demand(ended_with("unfinished: node2 has dropped out. When all nodes are members"));
}

static void the_last_line_blames_no_node_for_a_failed_step(void **)
{
	int changes;

	(void)count_calls();
	changes = mock->changes;
	begin();
	mock->fault = FAULT_FAIL;
	mock->fault_at = changes;
	demand(setup("witness:w1") == COMMAND_FAILED);
	demand(ended_with("unfinished: the saved files could not be put away. When the cause"));
}

static void the_last_line_of_an_undo_says_if_the_vote_is_missing(void **)
{
	(void)count_calls();
	mock->no_vote = true;
	demand(setup("witness:w3") == COMMAND_FAILED && said("[undo 1/"));
	demand(ended_with("failed: the settings are as they were before, but not all nodes"));
}

static void nobody_waits_for_a_node_without_qarbctl(void **)
{
	begin();
	mock->terminal = true;
	mock->forced_output = "bash: line 1: qarbctl: command not found\n";
	mock->forced_code = 127;
	demand(setup("witness:w1") == COMMAND_FAILED && mock->digest == 0 && mock->changes == 0);
	demand(said("first install qarb on node2") && !said("every other node now"));
	/* Only the path of ssh's shell lacks it. */
	mock->peer_joins = true;
	demand(setup("witness:w1") == 0 && is_done());
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_forced_command_is_never_taken_for_qarbctl),
		cmocka_unit_test(a_forced_command_that_speaks_like_qarbctl_is_no_other_release),
		cmocka_unit_test(the_answer_to_another_task_or_from_another_node_does_not_count),
		cmocka_unit_test(a_chatty_shell_disturbs_nothing),
		cmocka_unit_test(a_node_logs_in_four_times_at_each_witness),
		cmocka_unit_test(another_user_logs_in_and_uses_sudo),
		cmocka_unit_test(a_wrong_user_is_refused),
		cmocka_unit_test(after_a_failed_login_it_waits_only_if_the_other_commands_can_come),
		cmocka_unit_test(a_member_is_not_given_up_after_one_failed_call),
		cmocka_unit_test(the_last_line_tells_a_dead_node_from_a_failed_login),
		cmocka_unit_test(the_last_line_blames_no_node_for_a_failed_step),
		cmocka_unit_test(the_last_line_of_an_undo_says_if_the_vote_is_missing),
		cmocka_unit_test(nobody_waits_for_a_node_without_qarbctl),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
