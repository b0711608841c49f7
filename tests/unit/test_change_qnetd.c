/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qarbd takes over from corosync-qdevice and gives back, and the model that `setup` chooses. */
#include "fixture_change.h"
#include "fixture_demand.h"
#include "qarbctl/change/change.h"
#include "qarbctl/change/edit/device_model.h"
#include "qarbctl/node/unfinished.h"

#define NODE(id) " node {\n  ring0_addr: 10.0.0." #id "\n  nodeid: " #id "\n }\n"
#define FILE_OF(nodes, quorum)                                                                     \
	"totem {\n cluster_name: lab\n config_version: 7\n}\nnodelist {\n" nodes                   \
	"}\nquorum {\n provider: corosync_votequorum\n" quorum "}\n"
#define NET                                                                                        \
	" device {\n  votes: 1\n  model: net\n  net {\n   host: qnetd\n   algorithm: ffsplit\n  "  \
	"}\n }\n"
#define PAIR_WITH_TIE(tie)                                                                         \
	FILE_OF(NODE(1) NODE(2), " device {\n votes: 1\n model: net\n net {\n host: qnetd\n "      \
				 "algorithm: ffsplit\n tie_breaker: " tie "\n }\n }\n")

#define run(command, ...)                                                                          \
	mock_run(command##_main, (const char *const[]){ #command, __VA_ARGS__, nullptr })
#define loaded(text) (strstr(mock->node[1].loaded, text) != nullptr)

static const char pair[] = FILE_OF(NODE(1) NODE(2), NET);
static const char two_node[] = FILE_OF(NODE(1) NODE(2), " two_node: 1\n");

static const char *wait_reason;

const char *__wrap_boot_wait_reason(void);

const char *__wrap_boot_wait_reason(void)
{
	return wait_reason;
}

static void put_everywhere(const char *path, const char *text)
{
	mock_put(0, path, text);
	mock_put(1, path, text);
}

static void install_package(int node)
{
	mock_put(node, MOCK_PACKAGE, "Wants=qarbd.service");
	mock->node[node].qdevice = false;
	mock->node[node].qarbd = mock->node[node].enabled = true;
}

/* Whether both nodes ask the qnetd with one of the two programs, also after a reboot. */
static bool program_is(bool qarbd)
{
	for (int i = 0; i < 2; i++) {
		const struct mock_node *n = &mock->node[i];

		if (!mock_has_qnetd(i) || n->qarbd != qarbd || n->qdevice == qarbd || n->masked ||
		    n->enabled != qarbd || (strstr(mock_unit(i), "Wants=") != nullptr) != qarbd ||
		    mock_text(i, NODE_SAVED_OLD) != nullptr)
			return false;
	}
	return true;
}

static bool file_is_untouched(void)
{
	return strstr(mock->log, CTL_CONFIG) == nullptr && strstr(mock->log, "cfgtool") == nullptr;
}

static void setup_and_remove_leave_the_file_alone(void **)
{
	mock_reset(pair);
	demand(run(setup, "--yes") == 0 && program_is(true));
	demand(!said("gateway"));
	demand(run(setup, "--yes") == 0 && said("Nothing to do"));
	demand(run(remove, "--yes") == 0 && program_is(false) && !said("cost:"));
	demand(strstr(mock->log, "node2: corosync-cmapctl -d quorum.device.timeout") != nullptr);
	demand(mock_text(0, UNIT_DROPIN) == nullptr && mock_text(1, UNIT_DROPIN) == nullptr);
	demand(run(remove, "--yes") == 0 && said("Nothing to do"));
	demand(run(undo, "--yes") == 0 && program_is(true));
	demand(run(remove, "--yes") == 0 && run(setup, "--yes") == 0);
	demand(run(undo, "--yes") == 0 && program_is(false) && file_is_untouched());
}

static void what_cannot_be_taken_over_is_refused(void **)
{
	mock_reset(FILE_OF(NODE(1) NODE(2) NODE(3), NET));
	demand(run(setup, "--yes") == COMMAND_FAILED && said("'qarbctl setup witness:HOST'"));
	mock_reset(two_node);
	demand(run(setup, "--yes") == COMMAND_USAGE);
	mock_reset(pair);
	demand(run(setup, "--algorithm=lms") == COMMAND_USAGE);
	demand(run(set, "--yes", "workload=auto") == COMMAND_FAILED && said("'qarbctl setup'"));
	demand(run(timing, "--apply", "--yes", "--token=5000") == COMMAND_FAILED);
	mock->no_qnetd = true;
	demand(run(setup, "--yes") == COMMAND_FAILED && said("Connection refused"));
	mock->no_qnetd = false;
	mock->no_certificate = true;
	demand(run(setup, "--yes") == COMMAND_FAILED && said("the certificate is missing"));
	mock->no_certificate = false;
	mock->node[1].started_with.needs_device = true;
	demand(run(setup, "--yes") == COMMAND_UNSAFE && mock->changes == 0);
}

static void without_a_vote_corosync_qdevice_returns(void **)
{
	mock_reset(pair);
	mock->no_vote = true;
	demand(run(setup, "--yes") == COMMAND_FAILED && said("as it was before"));
	demand(program_is(false) && file_is_untouched());
}

static void set_adds_a_section_that_remove_takes_away(void **)
{
	mock_reset(pair);
	demand(run(setup, "--yes") == 0);
	demand(run(set, "--yes", "workload=auto", "gateway=auto") == 0 &&
	       said("nothing is restarted"));
	demand(loaded("workload: auto") && program_is(true));
	demand(run(undo, "--yes") == 0 && !loaded("qarb") && program_is(true));
	demand(run(set, "--yes", "workload=auto") == 0 && run(set, "--yes", "workload=") == 0);
	demand(node_same(mock->node[1].loaded, pair));
	demand(run(timing, "--apply", "--yes") == 0 && !loaded(" timeout") &&
	       !loaded("sync_timeout"));
	demand(loaded("knet_ping_interval: 200") && run(undo, "--yes") == 0);
	demand(run(set, "--yes", "witness=w1") == COMMAND_FAILED && said("setup ARBITER"));
	demand(run(arbiter, "add", "witness:w1") == COMMAND_FAILED && said("setup ARBITER"));
	demand(run(set, "--yes", "workload=auto") == 0 && run(remove, "--yes") == 0);
	demand(node_same(mock->node[1].loaded, pair) && program_is(false));
}

static void the_pair_moves_on_to_a_witness_and_back(void **)
{
	for (int package = 0; package < 2; package++) {
		mock_reset(pair);
		for (int n = 0; n < 2 && package; n++)
			install_package(n);
		demand(run(setup, "--yes") == 0 && run(set, "--yes", "workload=auto") == 0);
		demand(run(setup, "--yes", "witness:w1") == 0 && loaded("witness: w1"));
		demand(!said("could not be emptied"));
		demand(run(undo, "--yes") == 0 && program_is(true) && loaded("workload: auto"));
		demand(run(setup, "--yes", "witness:w1") == 0 && run(remove, "--yes") == 0);
		demand(node_same(mock->node[1].loaded, pair) && program_is(false));
	}
}

static void the_commands_work_beside_the_package(void **)
{
	mock_reset(pair);
	install_package(0);
	demand(run(setup, "--yes") == 0 && program_is(true));
	demand(mock_text(0, UNIT_DROPIN) == nullptr && mock_text(1, UNIT_DROPIN) != nullptr);
	demand(run(remove, "--yes") == 0 && program_is(false));
	demand(run(setup, "--yes") == 0 && program_is(true) &&
	       mock_text(0, UNIT_DROPIN) == nullptr);
	demand(file_is_untouched());
	demand(run(remove, "--yes", "--no-device") == 0 && loaded("two_node: 1") &&
	       !loaded("model"));
}

static void remove_refuses_on_a_node_that_waits(void **)
{
	mock_reset(pair);
	demand(run(setup, "--yes") == 0);
	wait_reason = "Pacemaker waits";
	demand(run(remove, "--yes") == COMMAND_UNSAFE && program_is(true));
	demand(run(remove, "--yes", "--no-device") == COMMAND_UNSAFE && program_is(true));
	wait_reason = nullptr;
}

/* in: back, whether an unfinished change is then taken back instead of finished. */
static void try_faults(bool in, enum mock_fault fault, bool back)
{
	static const char *const argv[] = { "command", "--yes", nullptr };
	int (*command)(int, char **) = in ? setup_main : remove_main;
	static struct mock start;
	int stride = mock_stride(5);
	int changes;

	mock_reset(pair);
	demand(in || run(setup, "--yes") == 0);
	mock->changes = 0;
	start = *mock;
	demand(mock_run(command, argv) == 0);
	changes = mock->changes;
	for (int at = 1 + ((int)fault + back) % stride; at <= changes; at += stride) {
		*mock = start;
		mock->fault = fault;
		mock->fault_at = at;
		(void)mock_run(command, argv);
		mock->lost = false;
		if (back && unfinished_exists())
			demand(run(setup, "--undo", "--yes") == 0 && program_is(!in));
		else
			demand(mock_run(command, argv) == 0 && program_is(in));
		demand(file_is_untouched());
	}
}

static void both_ways_survive_a_fault_at_any_point(void **)
{
	for (enum mock_fault fault = FAULT_FAIL; fault <= FAULT_NODE_LOST; fault++) {
		for (int back = 0; back < 2; back++) {
			try_faults(true, fault, back);
			try_faults(false, fault, back);
		}
	}
}

static void the_model_suits_the_tool(void **)
{
	static const struct {
		const char *file, *program, *hosts;
		const char *host; /* of the section net; nullptr: the model is qarb */
	} cases[] = {
		{ two_node, "/usr/sbin/pcs", "{}", nullptr },
		{ two_node, "/usr/bin/none", nullptr, nullptr },
		{ two_node, "/usr/sbin/crm", "{}", nullptr },
		{ two_node, "/usr/sbin/crm", nullptr, "host: localhost" },
		{ pair, "/usr/sbin/crm", nullptr, "host: localhost" },
		{ pair, "/usr/sbin/pcs", "{ \"qnetd2\": {} }", nullptr },
		{ pair, "/usr/sbin/pcs", "{ \"qnetd\": {} }", "host: qnetd" },
		{ pair, "/usr/bin/none", nullptr, "host: qnetd" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		mock_reset(cases[i].file);
		put_everywhere(cases[i].program, "");
		if (cases[i].hosts != nullptr)
			put_everywhere(MODEL_PCS_HOSTS, cases[i].hosts);
		demand(run(setup, "--yes", "witness:w1") == 0 && loaded("witness: w1"));
		if (cases[i].host == nullptr)
			demand(loaded("model: qarb") && !loaded("net {"));
		else
			demand(loaded("model: net") && loaded(cases[i].host) &&
			       loaded("tie_breaker: qarb") && loaded("\n   algorithm: ffsplit") &&
			       loaded("votes: 1") && mock_text(1, UNIT_WHOLE) != nullptr);
		demand(run(set, "--yes", "algorithm=lms") == 0 && !loaded("ffsplit"));
		demand(run(set, "--yes", "witness=") == COMMAND_UNSAFE || cases[i].host == nullptr);
		demand(run(remove, "--yes") == 0 && node_same(mock->node[1].loaded, cases[i].file));
	}
}

static void a_copy_of_the_unit_is_found_before_any_change(void **)
{
	mock_reset(pair);
	mock_put(1, UNIT_WHOLE, "ExecStart=/usr/sbin/corosync-qdevice -f -d");
	demand(run(setup, "--yes", "witness:w1") == COMMAND_FAILED && said("is in the way"));
	demand(file_is_untouched() && !unfinished_exists());
}

static void a_file_without_ids_stays_without(void **)
{
	/* These addresses give the ids of the mock nodes. */
	static const char file[] =
		"totem {\n cluster_name: lab\n transport: udpu\n}\nnodelist {\n"
		" node {\n  ring0_addr: 0.0.0.1\n }\n node {\n  ring0_addr: 0.0.0.2\n }\n"
		"}\nquorum {\n provider: corosync_votequorum\n" NET "}\n";

	mock_reset(file);
	demand(run(setup, "--yes") == 0 && program_is(true));
	demand(run(setup, "--yes", "witness:w1") == 0 && !loaded("nodeid"));
	demand(run(remove, "--yes") == 0 && node_same(mock->node[1].loaded, file));
}

static void a_new_check_that_cannot_pass_is_refused(void **)
{
	mock_reset(pair);
	demand(run(setup, "--yes") == 0);
	mock->changes = 0;
	demand(run(set, "--dry-run", "heuristics.a.program=/bin/missing") == COMMAND_FAILED);
	demand(said("check a: /bin/missing: cannot be run") && !said("Plan for"));
	mock->node[1].check_ms = 3000;
	demand(run(set, "--yes", "heuristics.a.program=/bin/a") == COMMAND_FAILED);
	demand(said("10.0.0.2: check a does not end within") && mock->changes == 0);
	demand(run(set, "-yv", "heuristics.a.program=/bin/a", "heuristics.a.interval_ms=8000") ==
	       0);
	demand(said("note: 10.0.0.2: check a passes in 3000 ms"));
	demand(run(set, "--yes", "heuristics.a.timeout_ms=2000") == COMMAND_FAILED);
	mock->node[1].check_ms = 9000;
	demand(run(set, "--yes", "workload=off") == 0 && said("check a fails here: timed out"));
}

static void a_shorter_token_is_rehearsed(void **)
{
	mock_reset(pair);
	mock->node[0].router_answers = mock->node[1].router_answers = true;
	mock->node[1].check_ms = 990;
	demand(run(setup, "--yes") == 0 && run(set, "--yes", "gateway=auto") == 0);
	demand(run(timing, "--apply", "--yes", "--token=500") == COMMAND_FAILED);
	demand(said("check gateway does not end within") && !loaded("token"));
}

static void a_check_that_outlasts_a_split_gets_a_warning(void **)
{
	mock_reset(pair);
	mock->node[1].check_ms = 40000;
	demand(run(setup, "--yes") == 0);
	demand(run(set, "-n", "heuristics.a.program=/bin/a", "heuristics.a.interval_ms=100000") ==
	       0);
	demand(said("warning: 10.0.0.2: check a takes 40000 ms, but a split waits only"));
}

static void a_reload_that_would_bring_no_vote_is_refused(void **)
{
	mock_reset(pair);
	demand(run(setup, "--yes") == 0);
	mock->no_qnetd = mock->vote_not_cast = true;
	demand(run(set, "--yes", "workload=off") == COMMAND_FAILED && file_is_untouched());
}

static void remove_needs_no_qnetd_but_keeps_a_vote_that_works(void **)
{
	mock_reset(pair);
	demand(run(setup, "--yes") == 0);
	mock->changes = 0;
	mock->no_certificate = true;
	demand(run(remove, "--yes") == COMMAND_FAILED && said("the certificate is missing"));
	demand(mock->changes == 0);
	mock->no_qnetd = mock->qnetd_refuses = true;
	demand(run(remove, "--yes") == 0 && program_is(false) && said("waits for the qnetd"));
}

static void without_peer_and_qnetd_remove_takes_no_quorum_away(void **)
{
	mock_reset(pair);
	install_package(0);
	install_package(1);
	mock->lost = mock->no_qnetd = mock->qnetd_refuses = true;
	mock->node[0].started_with.needs_device = true;
	demand(run(remove, "--yes") == COMMAND_UNSAFE && said("would lose it"));
	mock->node[0].started_with.needs_device = false;
	mock->vote_not_cast = true;
	demand(run(remove, "--dry-run") == 0 && mock->changes == 0);
	demand(run(remove, "--yes") == 0 && said("runs without a vote") && file_is_untouched());
	demand(mock->node[0].qdevice && !mock->node[0].qarbd && !mock->node[0].enabled);
}

static void the_plan_has_the_gains_and_costs_of_this_cluster(void **)
{
	mock_reset(pair);
	demand(run(setup, "-yv") == 0 && said("gain: a failover begins within about 6.6 s"));
	demand(!said("older data"));
	demand(said("(now up to 12.0 s)") && said("#early-failover") && said("#holder-lease"));
	demand(!said("#witness-state") && !said("#eviction") && !said("quorum needs"));
	demand(run(set, "-nv", "workload=off") == 0 && !said("gain:") && !said("cost:"));
	demand(run(set, "-nv", "evict=on") == 0 && said("#eviction") && !said("#resources"));
	demand(run(setup, "-nv", "witness:w1") == 0 && said("#witness-state") &&
	       !said("(now up to 12"));
	mock_reset("totem {\n token: 10000\n}\n" FILE_OF(NODE(1) NODE(2), NET));
	demand(run(setup, "-nv") == 0 && !said("a failover begins") && said("qarbctl timing"));
	demand(!said("#early-failover"));
}

static void a_chosen_tie_breaker_stands_with_every_arbiter(void **)
{
	static const struct {
		const char *text;
		bool is_chosen;
	} files[] = {
		{ PAIR_WITH_TIE("2"), true },
		{ PAIR_WITH_TIE("highest"), true },
		{ PAIR_WITH_TIE("lowest"), false },
		{ pair, false },
	};

	for (size_t i = 0; i < ARRAY_SIZE(files); i++) {
		mock_reset(files[i].text);
		demand(run(setup, "-n") == 0 && said("tie_breaker decides") == files[i].is_chosen);
		demand(run(setup, "--yes", "witness:w1") == 0);
		demand(said("tie_breaker decides") == files[i].is_chosen);
		demand(loaded("workload: auto") == !files[i].is_chosen);
	}
	mock_reset(files[0].text);
	demand(run(setup, "--yes") == 0 && run(set, "--yes", "workload=auto") == 0);
	demand(run(setup, "--yes", "witness:w1") == 0 && !said("tie_breaker decides"));
	demand(run(setup, "--yes", "witness:w1") == 0 && loaded("workload: auto"));
}

static void a_heuristic_must_fit_into_its_converted_time(void **)
{
	mock_reset(FILE_OF(NODE(1) NODE(2),
			   " device {\n votes: 1\n model: net\n sync_timeout: 2250\n"
			   " net {\n host: qnetd\n }\n"
			   " heuristics {\n mode: sync\n exec_a: /bin/a\n }\n }\n"));
	install_package(0);
	install_package(1);
	mock->node[1].check_ms = 3000;
	demand(run(setup, "--yes", "witness:w1") == COMMAND_FAILED && said("its 1125 ms"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(setup_and_remove_leave_the_file_alone),
		cmocka_unit_test(what_cannot_be_taken_over_is_refused),
		cmocka_unit_test(without_a_vote_corosync_qdevice_returns),
		cmocka_unit_test(set_adds_a_section_that_remove_takes_away),
		cmocka_unit_test(the_pair_moves_on_to_a_witness_and_back),
		cmocka_unit_test(the_commands_work_beside_the_package),
		cmocka_unit_test(remove_refuses_on_a_node_that_waits),
		cmocka_unit_test(both_ways_survive_a_fault_at_any_point),
		cmocka_unit_test(the_model_suits_the_tool),
		cmocka_unit_test(a_copy_of_the_unit_is_found_before_any_change),
		cmocka_unit_test(a_file_without_ids_stays_without),
		cmocka_unit_test(a_new_check_that_cannot_pass_is_refused),
		cmocka_unit_test(a_shorter_token_is_rehearsed),
		cmocka_unit_test(a_check_that_outlasts_a_split_gets_a_warning),
		cmocka_unit_test(a_reload_that_would_bring_no_vote_is_refused),
		cmocka_unit_test(remove_needs_no_qnetd_but_keeps_a_vote_that_works),
		cmocka_unit_test(without_peer_and_qnetd_remove_takes_no_quorum_away),
		cmocka_unit_test(the_plan_has_the_gains_and_costs_of_this_cluster),
		cmocka_unit_test(a_chosen_tie_breaker_stands_with_every_arbiter),
		cmocka_unit_test(a_heuristic_must_fit_into_its_converted_time),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
