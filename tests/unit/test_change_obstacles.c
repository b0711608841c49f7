/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What is in the way of a change: edits that corosync has not loaded, files that cannot be written,
 * and a device that something starts again. */
#include "fixture_change.h"
#include "fixture_demand.h"
#include "qarbctl/change/change.h"

#define run(command, ...)                                                                          \
	mock_run(command##_main, (const char *const[]){ #command, __VA_ARGS__, nullptr })
#define move() run(setup, "--yes", "witness:w1")
#define SECOND "nodelist.node.1."

static const char pair[] =
	"totem {\n cluster_name: lab\n token: 3000\n}\nnodelist {\n"
	" node {\n  ring0_addr: 10.0.0.1\n  ring1_addr: fd00::1\n  nodeid: 1\n }\n"
	" node {\n  ring0_addr: 10.0.0.2\n  ring1_addr: fd00::2\n  nodeid: 2\n }\n"
	"}\nquorum {\n provider: corosync_votequorum\n"
	" device {\n  votes: 1\n  model: net\n"
	"  net {\n   host: qnetd\n   algorithm: ffsplit\n  }\n }\n}\n";

/* On both nodes, without a reload.  in: value, nullptr to remove the key. */
static void edit(const char *key, const char *value)
{
	static struct conf f;

	for (int n = 0; n < 2; n++) {
		conf_begin(&f, mock_text(n, CTL_CONFIG));
		if (value != nullptr)
			conf_set(&f, key, value);
		else
			conf_remove(&f, key);
		mock_put(n, CTL_CONFIG, f.text);
	}
}

static bool qdevice_is_back(void)
{
	for (int i = 0; i < 2; i++) {
		const struct mock_node *n = &mock->node[i];

		if (!n->qdevice || n->qarbd || n->masked)
			return false;
		if (!mock_has_qnetd(i) || mock_text(i, NODE_SAVED_OLD) != nullptr)
			return false;
	}
	return true;
}

static bool move_is_refused(const char *why)
{
	return move() != 0 && said(why) && mock->changes == 0;
}

static void an_edit_that_a_reload_rejects_is_refused(void **)
{
	mock_reset(pair);
	edit(SECOND "ring1_addr", "fd00::9");
	demand(move_is_refused("ring1_addr of node 2"));
	demand(run(setup, "--yes") == 0 && said("ring1_addr. This change does not reload"));
	mock_reset(pair);
	edit("totem.interface.1.knet_transport", "sctp");
	demand(move_is_refused("knet_transport of link 1"));
	mock->cmap = "totem.interface.1.knet_transport (str) = sctp\n";
	demand(move() == 0 && !said("not loaded"));
	mock_reset(pair);
	edit(SECOND "ring0_addr", "localhost");
	mock->cmap = SECOND "ring0_addr (str) = localhost\n";
	demand(move_is_refused("corosync uses 10.0.0.2"));
}

static void an_edit_that_cuts_a_member_off_is_refused(void **)
{
	mock_reset(pair);
	edit(SECOND "ring1_addr", nullptr);
	edit(SECOND "ring0_addr", nullptr);
	edit(SECOND "ring2_addr", "10.0.2.2");
	demand(move_is_refused("would cut node 2 off"));
}

static void the_plan_names_other_edits(void **)
{
	mock_reset(pair);
	mock->cmap = "quorum.device.timeout (u32) = 1000\nquorum.cancel_wait_for_all (u8) = 0\n";
	demand(run(setup, "--yes") == 0 && !said("not loaded"));
	edit("totem.token", nullptr);
	edit(SECOND "ring1_addr", "fd00:0::2");
	demand(move() == 0 && said(SECOND "ring1_addr, totem.token. The reload"));
	mock->cmap = DEVICE "sync_timeout (u32) = 30000\n" DEVICE "timeout (u32) = 9000\n";
	edit("totem.join", "60");
	demand(run(remove, "--yes") == 0 && said("totem.join. The reload"));
}

static void a_takeover_goes_by_what_corosync_has_loaded(void **)
{
	mock_reset(pair);
	edit("totem.token", "9000");
	demand(run(setup, "--yes") == 0 && said("totem.token"));
	mock_reset(pair);
	edit(DEVICE "net.host", "other");
	demand(run(setup, "--yes") == COMMAND_FAILED && said("cfgtool -R") && mock->changes == 0);
}

static void a_rejected_reload_does_not_keep_the_old_device_off(void **)
{
	mock_reset(pair);
	mock->node[0].fails = "corosync-cfgtool -R";
	demand(move() == COMMAND_FAILED && said("as it was before") && qdevice_is_back());
	/* As if the rejected reload had deleted these keys. */
	edit(DEVICE "heuristics.mode", "on");
	edit(DEVICE "heuristics.exec_a", "/bin/a");
	demand(move() == COMMAND_FAILED && qdevice_is_back());
	demand(strstr(mock->log, "-s " DEVICE "heuristics.mode str on") != nullptr);
	mock->cmap = "quorum.device.qarb.witness (str) = w1\n";
	demand(move() == COMMAND_FAILED && said("is unfinished") && !mock->node[0].qdevice);
}

/* in: command, fails on node2 in the change, and in its undo. */
static void strand_at(const char *command)
{
	mock_reset(pair);
	demand(run(setup, "--yes") == 0 && run(remove, "--yes") == 0);
	mock->node[1].fails = command;
	demand(move() == COMMAND_FAILED && said("is unfinished"));
	mock->node[1].fails = nullptr;
}

static void undo_finds_an_unfinished_change_after_an_edit(void **)
{
	static const char *const commands[] = { "systemctl unmask", "systemctl enable qarbd" };

	for (size_t i = 0; i < ARRAY_SIZE(commands); i++) {
		strand_at(commands[i]);
		edit("totem.join", "60");
		demand((i == 0 ? run(undo, "--yes") : run(setup, "--undo", "--yes")) == 0);
		demand(qdevice_is_back() && strstr(mock->node[1].loaded, "join: 60") != nullptr);
	}
	strand_at("systemctl enable qarbd");
	edit(QARB "witness", "w2");
	demand(run(undo, "--yes") == COMMAND_UNSAFE && said(NODE_SAVED_OLD));
}

static void each_write_is_tried_first(void **)
{
	static const char *const paths[] = { CTL_CONFIG,  "/etc/systemd", UNIT_DROPIN,
					     "/etc/qarb", NODE_SAVED,	  "/var/lib/qarb/history" };

	for (size_t i = 0; i < ARRAY_SIZE(paths); i++) {
		mock_reset(pair);
		mock->node[1].frozen = paths[i];
		demand(move_is_refused(paths[i]));
	}
	mock->node[1].frozen = CTL_CONFIG;
	demand(run(setup, "--yes") == 0);
}

static void the_undo_skips_a_file_that_was_never_written(void **)
{
	for (int i = 0; i < 4; i++) {
		mock_reset(pair);
		mock_put(i % 2, CREDENTIALS_DIR "/w1.psk", "wrong");
		mock->node[i % 2].frozen = i < 2 ? CTL_CONFIG : CREDENTIALS_DIR;
		mock->node[i % 2].freezes_late = true;
		demand(move() == COMMAND_FAILED && said("as it was before") && qdevice_is_back());
	}
}

static void the_undo_starts_the_old_device_wherever_it_can(void **)
{
	mock_reset(pair);
	mock->node[0].fails = "systemctl unmask";
	demand(move() == COMMAND_FAILED && said("is unfinished") && mock->node[1].qdevice);
}

static void a_device_that_is_started_again_ends_a_move(void **)
{
	for (int late = 0; late < 2; late++) {
		mock_reset(pair);
		mock->node[1].revives_at = late ? "corosync-cfgtool -R" : "systemctl mask";
		demand(move() == COMMAND_FAILED && said("has started corosync-qdevice again"));
		demand(qdevice_is_back());
	}
}

static void with_a_qnetd_such_a_device_is_stopped_again(void **)
{
	static const char *const commands[] = { "systemctl mask", "remove " UNIT_DROPIN };

	for (size_t i = 0; i < ARRAY_SIZE(commands); i++) {
		mock_reset(pair);
		mock->node[1].revives_at = commands[i];
		demand(run(setup, "--yes") == 0 && mock_votes(1));
		demand(run(remove, "--yes") == 0 && qdevice_is_back());
	}
}

static void the_last_line_asks_for_the_old_vote(void **)
{
	mock_reset(pair);
	mock->no_vote = mock->qnetd_refuses = true;
	demand(run(setup, "--yes") == COMMAND_FAILED && !said("as it was before"));
	demand(said("corosync-qdevice does not vote on all nodes"));
}

static void each_line_names_what_is_done(void **)
{
	mock_reset(pair);
	mock_put(1, UNIT_WHOLE, "");
	demand(move_is_refused("is in the way") && !said("gateway"));
	mock_reset(pair);
	mock->node[1].fails = "systemctl start qarbd";
	demand(run(setup, "--yes") == COMMAND_FAILED && said("[undo 3/4] Stop qarbd"));
	demand(said("failed: one line; another line\n"));
	mock->node[1].fails = nullptr;
	demand(run(setup, "--yes") == 0);
	mock->no_qnetd = mock->qnetd_refuses = true;
	demand(run(remove, "--yes") == 0 && !said("wait for its vote") && !said("keys"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_edit_that_a_reload_rejects_is_refused),
		cmocka_unit_test(an_edit_that_cuts_a_member_off_is_refused),
		cmocka_unit_test(the_plan_names_other_edits),
		cmocka_unit_test(a_takeover_goes_by_what_corosync_has_loaded),
		cmocka_unit_test(a_rejected_reload_does_not_keep_the_old_device_off),
		cmocka_unit_test(undo_finds_an_unfinished_change_after_an_edit),
		cmocka_unit_test(each_write_is_tried_first),
		cmocka_unit_test(the_undo_skips_a_file_that_was_never_written),
		cmocka_unit_test(the_undo_starts_the_old_device_wherever_it_can),
		cmocka_unit_test(a_device_that_is_started_again_ends_a_move),
		cmocka_unit_test(with_a_qnetd_such_a_device_is_stopped_again),
		cmocka_unit_test(the_last_line_asks_for_the_old_vote),
		cmocka_unit_test(each_line_names_what_is_done),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
