/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl arbiter` on a mock cluster whose node2 is off, with a fault before each change. */
#include "fixture_change_absent.h"
#include "fixture_demand.h"
#include "qarbctl/change/change.h"
#include "qarbctl/change/tasks/past_changes.h"
#include "qarbctl/change/tasks/task.h"
#include "qarbctl/node/outdated.h"
#include "qarbctl/node/unfinished.h"

#define FILE_WITH(arbiters) FILE_OF("", "", arbiters)
#define FILE_OF(nodes, device, arbiters)                                                           \
	"totem {\n cluster_name: lab\n config_version: 7\n}\n"                                     \
	"nodelist {\n node {\n  name: node1\n  nodeid: 1\n }\n"                                    \
	" node {\n  name: node2\n  nodeid: 2\n }\n" nodes "}\n"                                    \
	"quorum {\n provider: corosync_votequorum\n device {\n  model: qarb\n  timeout: 1125\n"    \
	"  sync_timeout: 2250\n" device "  qarb {\n" arbiters "  }\n }\n}\n"

#define arbiter(...)                                                                               \
	mock_run(arbiter_main, (const char *const[]){ "arbiter", "--yes", __VA_ARGS__, nullptr })
#define replace() arbiter("replace", "--others-are-off", "witness:w1", "witness:w3")
#define undo() mock_run(setup_main, (const char *const[]){ "setup", "--yes", "--undo", nullptr })

static const char one_witness[] = FILE_WITH("   witness: w1\n");
static const char three_witnesses[] = FILE_WITH(
	"   arbiter_w1: witness:w1\n   arbiter_w2: witness:w2\n   arbiter_w4: witness:w4\n");

#define TWO_MORE                                                                                   \
	" node {\n  name: node3\n  nodeid: 3\n }\n node {\n  name: node4\n  nodeid: 4\n }\n"
static const char four_lms[] = FILE_OF(TWO_MORE, "", "   witness: w1\n");
static const char four_ffsplit[] = FILE_OF(TWO_MORE, "  votes: 1\n",
					   "   algorithm: ffsplit\n   witness: w1\n");

static bool lists_node2(const char *path)
{
	return mock_text(0, path) != nullptr && strcmp(mock_text(0, path), "2\n") == 0;
}

static bool has_usual_votes(void)
{
	return strstr(mock->node[0].loaded, "votes") == nullptr &&
	       mock_text(0, PARKMARK) == nullptr &&
	       strcmp(mock->node[0].loaded, mock_text(0, CTL_CONFIG)) == 0;
}

static bool is_done(void)
{
	return mock_votes(0) && strstr(mock->node[0].loaded, "w3") != nullptr &&
	       has_usual_votes() && !unfinished_exists() && lists_node2(OUTDATED) &&
	       mock->retired == (2U & ~dead) && strcmp(mock_text(1, CTL_CONFIG), one_witness) == 0;
}

static bool is_as_before(void)
{
	return mock_votes(0) && strcmp(mock->node[0].loaded, one_witness) == 0 &&
	       has_usual_votes() && mock->retired == 0;
}

/* What must hold wherever a command ends. */
static void judge(void)
{
	demand(mock_votes(0) || (mock_runs(0) && mock->node[0].decree));
	demand(strstr(mock_text(0, CTL_CONFIG), "votes") == nullptr);
	if (mock_votes(0) && strstr(mock->node[0].loaded, "w3") != nullptr)
		demand(mock->retired == 2);
}

static void wake_node2(void)
{
	node2_writes = true;
}

static void let_node2_join(void)
{
	mock->lost = false;
}

static void it_refuses_unless_the_node_is_declared_off_and_silent(void **)
{
	begin(one_witness);
	demand(arbiter("replace", "witness:w1", "witness:w3") == COMMAND_UNSAFE);
	demand(said("give --others-are-off"));
	demand(arbiter("replace", "--others", "witness:w1", "witness:w3") == COMMAND_USAGE);
	meanwhile = wake_node2;
	demand(replace() == COMMAND_UNSAFE && said("node2 is not off: it writes to arbiter"));
	meanwhile = let_node2_join;
	demand(replace() == COMMAND_UNSAFE && said("node2 has joined"));
	demand(mock->changes == 0);
}

static void try_each_change(enum mock_fault fault, bool go_back)
{
	int changes;

	begin(one_witness);
	demand(replace() == COMMAND_DONE && is_done() && !said("cannot be reached"));
	changes = mock->changes;
	for (int at = 1; at <= changes; at++) {
		int code;

		begin(one_witness);
		mock->fault = fault;
		mock->fault_at = at;
		code = replace();
		judge();
		if (said("the cluster is as it was before"))
			demand(code == COMMAND_FAILED && is_as_before());
		else if (go_back && unfinished_exists())
			demand(undo() == COMMAND_DONE && is_as_before());
		else
			demand(replace() == COMMAND_DONE && is_done());
	}
}

static void a_second_dead_node_need_not_be_waited_for(void **)
{
	begin(one_witness);
	mock->lost = false;
	mock->node[1].qarbd = true;
	mock->fault = FAULT_NODE_LOST;
	mock->fault_at = 8;
	demand(replace() == COMMAND_FAILED &&
	       said("a member or certainly powered off, run the same"));
	mock->fault_at = 0;
	mock->node[1].qarbd = false;
	demand(replace() == COMMAND_DONE);
}

static void a_failure_or_a_signal_brings_the_old_arbiter_back(void **)
{
	try_each_change(FAULT_FAIL, false);
	try_each_change(FAULT_SIGNAL, false);
}

static void a_killed_change_keeps_quorum_and_can_be_finished_or_undone(void **)
{
	try_each_change(FAULT_KILL, false);
	try_each_change(FAULT_KILL, true);
}

static void a_decree_implies_that_the_others_are_off_and_outlasts_a_failure(void **)
{
	begin(one_witness);
	mock->node[0].decree = true;
	mock->no_vote = true;
	demand(arbiter("replace", "witness:w1", "witness:w3") == COMMAND_FAILED);
	demand(mock->node[0].decree);
	mock->no_vote = false;
	demand(arbiter("replace", "witness:w1", "witness:w3") == COMMAND_DONE && is_done());
}

static void kill_the_witness(void)
{
	dead = 2;
}

static void an_arbiter_that_cannot_be_written_is_refused_before_the_first_step(void **)
{
	begin(one_witness);
	mock->storage = STORAGE_READ_ONLY;
	demand(replace() == COMMAND_UNSAFE && said("switch it off") && mock->changes == 0);
	kill_the_witness();
	demand(replace() == COMMAND_DONE && is_done() && said("cannot be reached"));
}

static void the_plan_warns_if_the_old_arbiters_could_still_vote(void **)
{
	begin(one_witness);
	meanwhile = kill_the_witness;
	demand(replace() == COMMAND_FAILED && said("the plan does not hold") && is_as_before());
	kill_the_witness();
	demand(replace() == COMMAND_DONE && is_done() && lists_node2(OUTDATED_UNRETIRED));
	demand(said("cannot be reached") &&
	       strstr(mock_output, "cannot be reached") < strstr(mock_output, "[1/"));
	/* The warning outlasts the next change. */
	demand(arbiter("add", "--others-are-off", "witness:w2", "witness:w4") == COMMAND_DONE);
	demand(lists_node2(OUTDATED_UNRETIRED));

	begin(three_witnesses);
	dead = 1U << 2;
	demand(arbiter("remove", "--others-are-off", "w2", "w4") == COMMAND_DONE);
	demand(!said("cannot be reached") && mock->retired == 1U << 4);
	begin(three_witnesses);
	dead = 1U << 2 | 1U << 4;
	demand(arbiter("remove", "--others-are-off", "w2", "w4") == COMMAND_DONE);
	demand(said("cannot be reached") && said("cost all nodes the vote"));
}

static void proxmox_gets_the_file_when_the_votes_are_returned(void **)
{
	begin(one_witness);
	mock_put(0, MOCK_PVE, one_witness);
	demand(replace() == COMMAND_DONE && has_usual_votes());
	demand(strcmp(mock_text(0, MOCK_PVE), mock->node[0].loaded) == 0);
	demand(strstr(mock->log, MOCK_PVE) > strstr(mock->log, "remove " PARKMARK));
}

static void sync_brings_the_node_up_to_date_and_never_spreads_the_old_file(void **)
{
	begin(one_witness);
	demand(replace() == COMMAND_DONE);
	demand(arbiter("sync") == COMMAND_FAILED && said("ssh fails") && is_done());
	mock->lost = false;
	mock_here = 1;
	demand(arbiter("sync") == COMMAND_DONE && said("Nothing to do"));
	mock_here = 0;
	/* It may have a list from an earlier change. */
	mock_put(1, OUTDATED, "1\n");
	mock_here = 1;
	demand(arbiter("sync") == COMMAND_FAILED && said("node2 has missed a change"));
	mock_here = 0;
	mock_put(1, OUTDATED, "");
	demand(is_done());
	demand(arbiter("sync") == COMMAND_DONE && said("node2 is up to date, and has the vote"));
	demand(strcmp(mock->node[1].loaded, mock->node[0].loaded) == 0 && mock_votes(1));
	demand(mock_text(1, CREDENTIALS_DIR "/w3.psk") != nullptr && !lists_node2(OUTDATED));
	demand(arbiter("sync") == COMMAND_DONE && said("Nothing to do"));
}

/* Plant a fault at the first change of `replace` with this text.  in: prepare, sets the scene. */
static void plant(enum mock_fault fault, void (*prepare)(void), const char *change)
{
	const char *found;
	int at = 1;

	prepare();
	demand(replace() == COMMAND_DONE);
	found = strstr(mock->log, change);
	assert_non_null(found);
	for (const char *c = mock->log; c < found; c++)
		at += *c == '\n';
	prepare();
	mock->fault = fault;
	mock->fault_at = at;
}

static void kill_after(void (*prepare)(void), const char *change)
{
	plant(FAULT_KILL, prepare, change);
	demand(replace() != COMMAND_DONE);
	mock->fault_at = 0;
}

static void begin_with_both(void)
{
	begin(one_witness);
	mock->lost = false;
	mock->node[1].qarbd = true;
}

static void a_node_that_has_dropped_out_closes_the_way_back(void **)
{
	kill_after(begin_with_both, "node2: systemctl unmask");
	mock->lost = true;
	mock->node[1].qarbd = false;
	mock->no_vote = true;
	for (int run = 0; run < 2; run++) {
		demand(replace() == COMMAND_FAILED && !said("as it was before"));
		demand(strstr(mock->node[0].loaded, "w3") != nullptr && mock->retired == 2);
		demand(undo() == COMMAND_UNSAFE);
	}
	mock->no_vote = false;
	demand(replace() == COMMAND_DONE && lists_node2(OUTDATED));
}

static void a_node_that_returns_cannot_undo_what_the_others_have_finished(void **)
{
	int changes, code;

	kill_after(begin_with_both, "node2: systemctl unmask");
	mock->lost = true;
	mock->node[1].qarbd = false;
	demand(replace() == COMMAND_DONE);
	mock->lost = false;
	changes = mock->changes;
	mock_here = 1;
	code = undo();
	mock_here = 0;
	demand(code == COMMAND_UNSAFE && said("run 'qarbctl arbiter sync' on node1"));
	demand(mock->changes == changes && arbiter("sync") == COMMAND_DONE);
}

static void it_warns_of_missing_nodes_that_have_quorum_by_themselves(void **)
{
	begin(four_lms);
	demand(replace() == COMMAND_DONE && !said("quorum by themselves"));
	begin(four_ffsplit);
	demand(replace() == COMMAND_DONE && !said("vote: YES"));
	demand(mock->node[0].decree);
	demand(said("Keep node2 off until") && said("is in force on a missing node"));
	demand(said("quorum by themselves") &&
	       strstr(mock_output, "quorum by themselves") < strstr(mock_output, "[1/"));
}

static void begin_with_dead_witness(void)
{
	begin(one_witness);
	kill_the_witness();
}

static void the_plan_of_an_undo_warns_of_a_dead_arbiter(void **)
{
	kill_after(begin_with_dead_witness, "remove " PARKMARK);
	demand(undo() == COMMAND_DONE && said("Left out: node2") && said("can lose quorum"));
}

static void revive_the_witness(void)
{
	dead = 0;
}

static void begin_with_two_of_four_and_a_dead_witness(void)
{
	begin(four_lms);
	kill_the_witness();
	mock->lost = false;
	mock->node[1].qarbd = true;
}

static void begin_with_a_node_that_will_die(void)
{
	plant(FAULT_NODE_LOST, begin_with_two_of_four_and_a_dead_witness,
	      "node1: systemctl restart");
	mock->no_vote = mock->no_quorum = true;
}

static void without_quorum_the_way_back_does_not_wait_for_a_dead_arbiter(void **)
{
	begin_with_a_node_that_will_die();
	demand(replace() == COMMAND_FAILED && said("node2 has dropped out"));
	demand(said("[undo 3/") && mock->slept_ms < TASK_SPARE_MS);
	demand(said("no vote: the old arbiter") && mock->node[0].qarbd && has_usual_votes());
	mock->no_vote = false;
	demand(replace() == COMMAND_DONE && mock_votes(0));
}

static void the_way_back_waits_if_that_can_save_the_services(void **)
{
	begin_with_a_node_that_will_die();
	meanwhile = revive_the_witness;
	demand(replace() == COMMAND_FAILED && mock->slept_ms >= TASK_SPARE_MS);
	begin_with_a_node_that_will_die();
	mock->no_quorum = false;
	demand(replace() == COMMAND_FAILED && mock->slept_ms >= TASK_SPARE_MS);
}

static void an_undo_that_brings_no_vote_back_has_failed(void **)
{
	kill_after(begin_with_both, "systemctl start qarbd");
	mock->no_vote = true;
	demand(undo() == COMMAND_FAILED && said("not all nodes have the vote"));
	demand(!unfinished_exists());
}

static void begin_with_two_of_four(void)
{
	begin_with_two_of_four_and_a_dead_witness();
	revive_the_witness();
}

static void each_member_has_the_decree_while_it_is_parked_and_none_afterwards(void **)
{
	kill_after(begin_with_two_of_four, "corosync-cfgtool");
	for (int n = 0; n < 2; n++)
		demand(mock->node[n].qarbd && mock->node[n].parked && mock->node[n].decree);
	demand(replace() == COMMAND_DONE && mock->retired == 2 && !said("maintenance"));
	for (int n = 0; n < 2; n++)
		demand(mock_votes(n) && !mock->node[n].decree);
}

static void a_node_without_quorum_gets_it_only_from_the_new_arbiter(void **)
{
	plant(FAULT_KILL, begin_with_dead_witness, "corosync-cfgtool");
	mock->no_quorum = true;
	demand(replace() != COMMAND_DONE && mock->node[0].parked && !mock->node[0].decree);
	mock->fault_at = 0;
	demand(replace() == COMMAND_DONE && is_done() &&
	       said("no quorum until the change is done"));
}

static void maintenance_mode_covers_what_the_decree_cannot(void **)
{
	begin(FILE_WITH("   outage_ms: 0\n   witness: w1\n"));
	demand(replace() == COMMAND_DONE && said("can lose quorum") && said("maintenance mode on"));
	begin(FILE_OF(TWO_MORE, "", "   evict_cut_off: on\n   witness: w1\n"));
	mock->lost = false;
	mock->node[1].qarbd = true;
	demand(replace() == COMMAND_DONE && said("maintenance mode on") && !mock->maintenance);
}

static void a_change_of_all_nodes_empties_the_list(void **)
{
	begin_with_both();
	mock_put(0, OUTDATED, "2\n");
	demand(arbiter("replace", "witness:w1", "witness:w3") == COMMAND_DONE);
	demand(!lists_node2(OUTDATED));
}

static void a_silent_arbiter_delays_no_check_and_the_plan_says_when_the_vote_ends(void **)
{
	begin(one_witness);
	demand(replace() == COMMAND_DONE && said("services keep running") && !said("runs out"));
	begin_with_dead_witness();
	mock->silent = true;
	demand(replace() == COMMAND_DONE && is_done() && said("cannot be reached"));
	demand(said("the vote runs out in 25 s") && !said("services keep running"));
	demand(!mock->node[0].failed);
	begin(one_witness);
	mock->node[0].decree = true;
	mock->silent = true;
	demand(replace() == COMMAND_DONE && said("services keep running") && !said("runs out"));
	/* It may answer again before qarbd has noticed that. */
	demand(mock->retired == 2);
}

static void swapped_arbiters_are_an_error_and_a_second_run_is_not(void **)
{
	begin_with_both();
	demand(arbiter("replace", "witness:w3", "witness:w1") == COMMAND_FAILED);
	demand(said("the order is OLD NEW") && mock->changes == 0);
	for (int run = 0; run < 2; run++)
		demand(arbiter("replace", "witness:w1", "witness:w3") == COMMAND_DONE);
}

static void a_node_that_is_off_but_still_in_the_ring_is_no_fault_of_the_login(void **)
{
	begin(one_witness);
	mock->leaves_after = 10;
	demand(replace() == COMMAND_FAILED && said("node2 has just left") && mock->changes == 0);
	demand(!said("make ssh work") && replace() == COMMAND_DONE);
}

static void the_last_line_is_true_if_corosync_hangs(void **)
{
	begin_with_both();
	mock->corosync_hangs = true;
	demand(replace() == COMMAND_FAILED && said("nothing was changed") && mock->changes == 0);
	mock->fault_at = 1;
	demand(replace() == COMMAND_FAILED && said("may be unfinished") && unfinished_exists());
	demand(!said("nothing was changed"));
}

/* corosync.conf stays the same. */
static void a_node_misses_the_key_of_a_reinstalled_witness(void **)
{
	begin(one_witness);
	mock->node[0].qarbd = false;
	demand(arbiter("replace", "--others-are-off", "witness:w1", "witness:w1") == COMMAND_DONE);
	demand(lists_node2(OUTDATED) && said("run 'qarbctl arbiter sync' here"));
	mock->lost = false;
	demand(arbiter("sync") == COMMAND_DONE && said("node2 is up to date"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_decree_implies_that_the_others_are_off_and_outlasts_a_failure),
		cmocka_unit_test(it_refuses_unless_the_node_is_declared_off_and_silent),
		cmocka_unit_test(a_second_dead_node_need_not_be_waited_for),
		cmocka_unit_test(a_failure_or_a_signal_brings_the_old_arbiter_back),
		cmocka_unit_test(a_killed_change_keeps_quorum_and_can_be_finished_or_undone),
		cmocka_unit_test(
			an_arbiter_that_cannot_be_written_is_refused_before_the_first_step),
		cmocka_unit_test(the_plan_warns_if_the_old_arbiters_could_still_vote),
		cmocka_unit_test(proxmox_gets_the_file_when_the_votes_are_returned),
		cmocka_unit_test(sync_brings_the_node_up_to_date_and_never_spreads_the_old_file),
		cmocka_unit_test(a_node_that_has_dropped_out_closes_the_way_back),
		cmocka_unit_test(a_node_that_returns_cannot_undo_what_the_others_have_finished),
		cmocka_unit_test(it_warns_of_missing_nodes_that_have_quorum_by_themselves),
		cmocka_unit_test(the_plan_of_an_undo_warns_of_a_dead_arbiter),
		cmocka_unit_test(without_quorum_the_way_back_does_not_wait_for_a_dead_arbiter),
		cmocka_unit_test(the_way_back_waits_if_that_can_save_the_services),
		cmocka_unit_test(an_undo_that_brings_no_vote_back_has_failed),
		cmocka_unit_test(each_member_has_the_decree_while_it_is_parked_and_none_afterwards),
		cmocka_unit_test(a_node_without_quorum_gets_it_only_from_the_new_arbiter),
		cmocka_unit_test(maintenance_mode_covers_what_the_decree_cannot),
		cmocka_unit_test(a_change_of_all_nodes_empties_the_list),
		cmocka_unit_test(
			a_silent_arbiter_delays_no_check_and_the_plan_says_when_the_vote_ends),
		cmocka_unit_test(swapped_arbiters_are_an_error_and_a_second_run_is_not),
		cmocka_unit_test(a_node_that_is_off_but_still_in_the_ring_is_no_fault_of_the_login),
		cmocka_unit_test(the_last_line_is_true_if_corosync_hangs),
		cmocka_unit_test(a_node_misses_the_key_of_a_reinstalled_witness),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
