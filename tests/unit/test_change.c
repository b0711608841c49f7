/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl setup` and its engine, on a mock cluster, with a fault before each change. */
#include <sys/stat.h>

#include "fixture_change_setup.h"
#include "qarbctl/change/change.h"

/* in: stride, 1 for a fault at every change, 3 for one at every third. */
static void try_each_change(const char *text, enum mock_fault fault, int stride)
{
	int changes, undone = 0;

	begin(text);
	demand(setup("--yes", "witness:w3") == 0 && is_done());
	changes = mock->changes;
	for (int at = 1 + (int)fault % stride; at <= changes; at += stride) {
		int code;

		begin(text);
		mock->fault = fault;
		mock->fault_at = at;
		code = setup("--yes", "witness:w3");
		if (said("the cluster is as it was before")) {
			demand(code == 1 && is_as_before(text));
			undone++;
			continue;
		}
		/* Only the steps after the vote are not undone. */
		demand(fault == FAULT_KILL || fault == FAULT_NODE_LOST || said("Let qarbd start"));
		if (code != 0 && fault == FAULT_NODE_LOST)
			demand(!mock->node[0].masked && !mock->maintenance &&
			       (mock_votes(0) || strcmp(mock->node[0].loaded, text) == 0));
		mock->lost = false;
		demand((code == 0 || setup("--yes", "witness:w3") == 0) && is_done());
		demand(!mock->maintenance);
	}
	assert_true(undone > 0 || fault == FAULT_KILL || fault == FAULT_NODE_LOST);
}

/* All combinations take too long for every run. */
static void try_fault(const char *usual_text, enum mock_fault fault)
{
	const char *const texts[] = { two_node, qdevice, one_witness };
	int stride = mock_stride(3);

	for (size_t i = 0; i < ARRAY_SIZE(texts); i++)
		if (stride == 1 || texts[i] == usual_text)
			try_each_change(texts[i], fault, stride);
}

static void a_failed_step_is_undone(void **)
{
	try_fault(two_node, FAULT_FAIL);
}

static void a_signal_undoes_the_change(void **)
{
	try_fault(qdevice, FAULT_SIGNAL);
}

static void the_same_command_finishes_after_a_kill(void **)
{
	try_fault(one_witness, FAULT_KILL);
}

static void a_lost_node_never_leaves_two_quorums(void **)
{
	try_fault(two_node, FAULT_NODE_LOST);
}

static void a_second_run_changes_nothing(void **)
{
	begin(two_node);
	put_everywhere("/var/lib/pcsd/known-hosts", "");
	demand(setup("-yv", "witness:w3") == 0 && is_done() && said("cold_start: last"));
	demand(strstr(mock->log, "node1: timeout 10 pcs cluster sync corosync") != nullptr);
	demand(strstr(mock->log, "maintenance") == nullptr);
	demand(mock_text(1, "/etc/systemd/system/corosync-qdevice.service") != nullptr);
	demand(strstr(mock->node[1].loaded, "name: node2") != nullptr);
	demand(strstr(mock->node[1].loaded, "# it's $(text) `only`; \"here\"\n") != nullptr);
	mock->changes = 0;
	demand(setup("--yes", "witness:w3") == 0 && said("Nothing to do") && mock->changes == 0);
}

static void the_standin_is_installed_wherever_pcs_is(void **)
{
	begin(two_node);
	mock_put(1, "/usr/sbin/pcs", "");
	demand(setup("--yes", "witness:w3") == 0 && is_done());
	assert_null(mock_text(0, "/etc/systemd/system/corosync-qdevice.service"));
	assert_non_null(mock_text(1, "/etc/systemd/system/corosync-qdevice.service"));
}

static void refusals_change_nothing(void **)
{
	begin(two_node);
	demand(setup("-nv", "witness:w3") == 0 && said("  1. Save") && !said("[1/"));
	demand(setup("--yes") == COMMAND_USAGE);
	demand(setup("--undo") == 0 && said("Nothing to do"));
	mock->no_witness_ssh = true;
	demand(setup("--yes", "witness:w3") == 1 && said("to /etc/qarb/tls/w3.psk on this node"));
	mock->lost = true;
	demand(setup("--yes", "witness:w1") == COMMAND_UNSAFE && said("node2 is not a member"));
	mock->lost = false;
	mock_put(1, CTL_CONFIG, qdevice);
	demand(setup("--yes", "witness:w1") == COMMAND_UNSAFE && said("node2: " CTL_CONFIG));
	put_everywhere(CTL_CONFIG, FILE_WITH(" auto_tie_breaker: 1\n"));
	demand(setup("--yes", "witness:w1") == COMMAND_UNSAFE && said("auto_tie_breaker"));
	demand(mock->changes == 0);
}

static void a_key_on_one_node_reaches_the_others(void **)
{
	begin(two_node);
	mock->no_witness_ssh = true;
	mock_put(0, CREDENTIALS_DIR "/w3.psk", "as it was copied");
	demand(setup("--yes", "witness:w3") == 0 && is_done());
	assert_string_equal(mock_text(0, CREDENTIALS_DIR "/w3.psk"), "as it was copied");
}

static void a_replaced_key_comes_back_with_the_undo(void **)
{
	begin(two_node);
	mock->no_vote = true;
	mock_put(1, CREDENTIALS_DIR "/w3.psk", "wrong");
	demand(setup("--yes", "witness:w3") == 1 && said("[7/8]") && said("as it was before"));
	assert_null(mock_text(0, CREDENTIALS_DIR "/w3.psk"));
	assert_string_equal(mock_text(1, CREDENTIALS_DIR "/w3.psk"), "wrong");
}

static void the_administrators_maintenance_mode_stays(void **)
{
	begin(one_witness);
	mock->maintenance = true;
	demand(setup("--yes", "witness:w3") == 0 && is_done() && mock->maintenance);
}

static void proxmox_gets_a_higher_version_also_for_the_undo(void **)
{
	begin(two_node);
	put_everywhere(MOCK_PVE, two_node);
	mock->no_vote = true;
	demand(setup("--yes", "witness:w3") == 1 && said("no vote") && said("as it was before"));
	demand(mock_version(mock->node[1].loaded) == 9 && strstr(mock->node[1].loaded, "two_node"));
	mock->no_vote = false;
	demand(setup("--yes", "witness:w3") == 0 && is_done());
	demand(strstr(mock->log, ": " CTL_CONFIG) == nullptr);
}

static void an_unfinished_change_can_be_taken_back_on_another_node(void **)
{
	begin(two_node);
	mock->fault = FAULT_KILL;
	mock->fault_at = 25;
	demand(setup("--yes", "witness:w3") == 128 + SIGKILL && said("] Stop the quorum"));
	mock_here = 1;
	demand(setup("--yes", "witness:w1") == COMMAND_UNSAFE && said("unfinished"));
	demand(setup("--yes", "--undo") == 0 && is_as_before(two_node));
	mock_here = 0;
}

static void a_change_is_unfinished_only_while_its_saved_files_fit(void **)
{
	begin(two_node);
	assert_false(unfinished_exists());
	mock->fault = FAULT_KILL;
	mock->fault_at = 25;
	demand(setup("--yes", "witness:w3") == 128 + SIGKILL && unfinished_exists());
	assert_false(unfinished_keeps_the_arbiters());
	mock_put(0, CTL_CONFIG, qdevice);
	assert_false(unfinished_exists());
	mock_put(0, CTL_CONFIG, "totem {\n");
	assert_false(unfinished_exists());
	mock_put(0, CTL_CONFIG, two_node);
	assert_true(unfinished_exists());
	mock_put(0, NODE_SAVED_NEW, "}\n");
	assert_false(unfinished_exists());
}

/* The other two would wait for it after their initialisation. */
static void there_is_no_way_back_to_an_arbiter_that_is_gone(void **)
{
	begin(QARB_WITH("   arbiter_w0: witness:w0\n   arbiter_w1: witness:w1\n"
			"   arbiter_w2: witness:w2\n"));
	put_everywhere(CREDENTIALS_DIR "/w2.psk", "key");
	mock->fault = FAULT_SIGNAL;
	mock->fault_at = 22;
	demand(setup("--yes", "w1", "w2", "witness:w3") == 0 && said("no way back") && is_done());
}

/* crm writes two_node when a node joins. */
static void a_file_with_two_node_and_qarb_is_never_reloaded(void **)
{
	begin(FILE_WITH(
		" two_node: 1\n device {\n  model: qarb\n  qarb {\n   witness: w1\n  }\n }\n"));
	for (int n = 0; n < 2; n++)
		memcpy(mock->node[n].loaded, one_witness, sizeof(one_witness));
	mock->no_vote = true;
	demand(setup("--yes", "witness:w1") == 1 && said("no way back") && !said("[undo"));
	demand(setup("--yes", "--undo") == 1 &&
	       strstr(mock->node[0].loaded, "two_node") == nullptr);
	mock->no_vote = false;
	demand(setup("--yes", "witness:w1") == 0);
}

/* Run a whole change. returns: the number of its first change that has this text. */
static int find_change(const char *what)
{
	const char *end;
	int number = 1;

	demand(setup("--yes", "witness:w3") == 0);
	end = strstr(mock->log, what);
	assert_non_null(end);
	for (const char *c = mock->log; c < end; c++)
		number += *c == '\n';
	return number;
}

static void kill_at(int change)
{
	mock->fault = FAULT_KILL;
	mock->fault_at = change;
	demand(setup("--yes", "witness:w3") == 128 + SIGKILL);
}

static void an_undo_stops_qarbd_only_in_maintenance_mode(void **)
{
	int at;

	begin(one_witness);
	at = find_change("node2: remove");
	begin(one_witness);
	kill_at(at);
	demand(!mock->maintenance);
	demand(setup("--yes", "--undo") == 0 && is_as_before(one_witness));
}

static void a_late_undo_brings_corosync_qdevice_back(void **)
{
	int at;

	begin(qdevice);
	put_everywhere("/var/lib/pcsd/known-hosts", "");
	at = find_change("node2: systemctl enable corosync-qdevice");
	begin(qdevice);
	put_everywhere("/var/lib/pcsd/known-hosts", "");
	kill_at(at);
	demand(setup("--yes", "--undo") == 0 && is_as_before(qdevice));
	assert_null(mock_text(0, "/etc/systemd/system/corosync-qdevice.service"));
	assert_null(mock_text(1, "/etc/systemd/system/corosync-qdevice.service"));
}

static void a_second_run_also_goes_back_when_a_node_is_lost(void **)
{
	int at;

	begin(two_node);
	at = find_change("node1: " CTL_CONFIG);
	begin(two_node);
	kill_at(at);
	/* The second run installs no keys. */
	mock->fault = FAULT_NODE_LOST;
	mock->fault_at = mock->changes + at - 6;
	demand(setup("--yes", "witness:w3") == 1 && said("[3/") && !said("[6/"));
	demand(!mock->node[0].masked && strcmp(mock->node[0].loaded, two_node) == 0);
}

/* The last message before a split may reach only one side, which is then a meeting ahead. */
static void without_ssh_the_sides_of_a_split_never_go_opposite_ways(void **)
{
	for (int failing = 0; failing < 2; failing++) {
		int last = 0, seen = 0;

		for (int at = 1;; at++) {
			int way;

			begin(one_witness);
			mock->agents = false;
			mock->no_vote = failing;
			mock->split_at = at;
			(void)setup("--yes", "--no-ssh", "witness:w3");
			if (!mock->lost)
				break;
			way = !mock_votes(0) ? 0 : strstr(mock->node[0].loaded, "w3") ? 1 : 2;
			demand((way | last) != 3);
			seen |= last = way;
		}
		assert_int_equal(seen, 3);
	}
}

static void a_key_does_not_inherit_the_mode_of_a_readable_file(void **)
{
	char path[] = "/tmp/qarb-key-XXXXXX";
	int fd = mkstemp(path);
	struct stat st;
	bool good = fchmod(fd, 0644) == 0 && __real_local_write(path, "key", 0600) &&
		    stat(path, &st) == 0 && (st.st_mode & 0777) == 0600;

	(void)close(fd);
	(void)unlink(path);
	assert_true(good);
}

static void the_plan_names_what_a_dropout_would_cost(void **)
{
	begin(one_witness);
	demand(setup("--dry-run", "witness:w3") == 0 && said("A split meanwhile is won by"));
	demand(!said("/etc/pve"));
	put_everywhere(MOCK_PVE, one_witness);
	demand(setup("--dry-run", "--no-ssh", "witness:w3") == 0 &&
	       !said("A split meanwhile is won by"));
	demand(said("/etc/pve can be read-only"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_failed_step_is_undone),
		cmocka_unit_test(a_signal_undoes_the_change),
		cmocka_unit_test(the_same_command_finishes_after_a_kill),
		cmocka_unit_test(a_lost_node_never_leaves_two_quorums),
		cmocka_unit_test(a_second_run_changes_nothing),
		cmocka_unit_test(the_standin_is_installed_wherever_pcs_is),
		cmocka_unit_test(refusals_change_nothing),
		cmocka_unit_test(a_key_on_one_node_reaches_the_others),
		cmocka_unit_test(a_replaced_key_comes_back_with_the_undo),
		cmocka_unit_test(the_administrators_maintenance_mode_stays),
		cmocka_unit_test(proxmox_gets_a_higher_version_also_for_the_undo),
		cmocka_unit_test(an_unfinished_change_can_be_taken_back_on_another_node),
		cmocka_unit_test(a_change_is_unfinished_only_while_its_saved_files_fit),
		cmocka_unit_test(there_is_no_way_back_to_an_arbiter_that_is_gone),
		cmocka_unit_test(a_file_with_two_node_and_qarb_is_never_reloaded),
		cmocka_unit_test(an_undo_stops_qarbd_only_in_maintenance_mode),
		cmocka_unit_test(a_late_undo_brings_corosync_qdevice_back),
		cmocka_unit_test(a_second_run_also_goes_back_when_a_node_is_lost),
		cmocka_unit_test(without_ssh_the_sides_of_a_split_never_go_opposite_ways),
		cmocka_unit_test(a_key_does_not_inherit_the_mode_of_a_readable_file),
		cmocka_unit_test(the_plan_names_what_a_dropout_would_cost),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
