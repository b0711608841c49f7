/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the commands that change a cluster refuse, and what their plan warns of. */
#include "fixture_change.h"
#include "base/crc32c.h"
#include "qarbctl/change/change.h"

#define NODE(id)                                                                                   \
	" node {\n  ring0_addr: 10.0.0." #id "\n  name: node" #id "\n  nodeid: " #id "\n }\n"
#define FILE_OF(totem, nodes, quorum)                                                              \
	"totem {\n cluster_name: lab\n" totem "}\nnodelist {\n" nodes                              \
	"}\nquorum {\n provider: corosync_votequorum\n" quorum "}\n"
#define DEVICE_WITH(qarb)                                                                          \
	" device {\n  model: qarb\n  timeout: 1125\n  sync_timeout: 2250\n"                        \
	"  qarb {\n   witness: w1\n" qarb "  }\n }\n"
#define PAIR NODE(1) NODE(2)
#define SBD_FILE "/etc/default/sbd"
#define SBD_PID "/run/sbd.pid"

#define setup(...) mock_run(setup_main, (const char *const[]){ "setup", __VA_ARGS__, nullptr })
#define apply(...)                                                                                 \
	mock_run(timing_main, (const char *const[]){ "timing", "--apply", __VA_ARGS__, nullptr })
#define set(...) mock_run(set_main, (const char *const[]){ "set", "--yes", __VA_ARGS__, nullptr })
#define said(text) (strstr(mock_output, text) != nullptr)
#define demand(condition)                                                                          \
	do {                                                                                       \
		if (!(condition))                                                                  \
			fail_msg("%s:\n%s%s", #condition, mock->log, mock_output);                 \
	} while (0)

static const char usual[] = FILE_OF(" config_version: 7\n", PAIR, DEVICE_WITH(""));

FILE *__real_fopen(const char *path, const char *mode);
FILE *__wrap_fopen(const char *path, const char *mode);

FILE *__wrap_fopen(const char *path, const char *mode)
{
	char *text = mock != nullptr ? mock_text(mock_here, path) : nullptr;

	return text != nullptr ? fmemopen(text, strlen(text), "r") : __real_fopen(path, mode);
}

void __real_local_confirm(const struct change_options *o);
void __wrap_local_confirm(const struct change_options *o);

/* What a colleague does while the question waits. */
static struct colleague {
	int node;
	const char *path, *text;
	bool starts_maintenance;
} colleague;

void __wrap_local_confirm(const struct change_options *o)
{
	if (colleague.path != nullptr)
		mock_put(colleague.node, colleague.path, colleague.text);
	mock->maintenance |= colleague.starts_maintenance;
	__real_local_confirm(o);
}

static void begin(const char *text)
{
	mock_reset(text);
	colleague = (struct colleague){};
	for (int n = 0; n < 2; n++)
		mock_put(n, CREDENTIALS_DIR "/w1.psk", "key");
}

static void start_sbd(int node, const char *settings)
{
	mock_put(node, SBD_FILE, settings);
	mock_put(node, SBD_PID, "7\n");
}

static void times_that_make_sbd_reset_a_node_are_refused(void **)
{
	begin(usual);
	start_sbd(1, "SBD_WATCHDOG_TIMEOUT=5\n");
	demand(apply("--yes", "--token=10000") == COMMAND_UNSAFE);
	demand(said("node2: SBD_WATCHDOG_TIMEOUT = 5 (" SBD_FILE "): must be above 7500 ms"));
	demand(said("first raise Pacemaker's waits") && !said("shorter token"));
	demand(apply("--dry-run", "--profile=cloud") == COMMAND_UNSAFE && mock->changes == 0);
	demand(apply("--yes", "--token=5000") == 0);
	begin(FILE_OF(" token: 10000\n", PAIR, " two_node: 1\n"));
	start_sbd(0, "SBD_PACEMAKER=yes\n");
	demand(setup("--yes", "witness:w1") == COMMAND_UNSAFE && mock->changes == 0);
}

static void the_plan_has_the_warnings_of_each_node(void **)
{
	begin(FILE_OF("", PAIR, DEVICE_WITH("   on_arbiter: /opt/tell\n")));
	mock_put(0, "/opt/tell", "");
	demand(apply("--dry-run", "--token=5000") == 0 && !said("warning: node1"));
	demand(said("warning: node2: quorum.device.qarb.on_arbiter = /opt/tell: cannot be run"));
}

static int replace_the_witness(void)
{
	return mock_run(arbiter_main, (const char *const[]){ "arbiter", "replace", "--yes",
							     "witness", "witness:w3", nullptr });
}

static void an_edit_while_the_question_waits_is_never_overwritten(void **)
{
	static const char three[] = FILE_OF(" config_version: 7\n", PAIR NODE(3), DEVICE_WITH(""));
	static const char later[] = FILE_OF(" config_version: 12\n", PAIR, DEVICE_WITH(""));
	static const struct colleague edits[] = {
		{ .node = 0, .path = CTL_CONFIG, .text = three },
		{ .node = 1, .path = CTL_CONFIG, .text = three },
		{ .node = 1, .path = CTL_CONFIG, .text = later },
		{ .node = 0, .path = MOCK_PVE, .text = three },
	};

	for (size_t i = 0; i < 3 * ARRAY_SIZE(edits); i++) {
		int code;

		begin(usual);
		colleague = edits[i / 3];
		if (i % 3 == 0)
			code = apply("--yes", "--token=5000");
		else if (i % 3 == 1)
			code = setup("--yes", "witness:w3");
		else
			code = replace_the_witness();
		demand(code == COMMAND_UNSAFE && said("was edited meanwhile") &&
		       mock->changes == 0);
	}
	begin(usual);
	colleague = edits[0];
	demand(apply("--yes", "--no-ssh", "--token=5000") == COMMAND_UNSAFE && mock->changes == 0);
}

static void an_undo_overwrites_no_edit(void **)
{
	int changes;

	begin(usual);
	mock->fault = FAULT_KILL;
	mock->fault_at = 10;
	demand(apply("--yes", "--token=5000") == 128 + SIGKILL);
	changes = mock->changes;
	colleague = (struct colleague){ .node = 1,
					.path = CTL_CONFIG,
					.text = FILE_OF("", PAIR NODE(3), DEVICE_WITH("")) };
	demand(setup("--yes", "--undo") == COMMAND_UNSAFE && said("Plan"));
	demand(setup("--yes", "--undo") == COMMAND_UNSAFE && !said("Plan"));
	demand(mock->changes == changes);
}

static void a_maintenance_mode_that_begins_while_the_question_waits_stays(void **)
{
	begin(usual);
	mock->agents = true;
	colleague.starts_maintenance = true;
	demand(replace_the_witness() == COMMAND_UNSAFE && mock->maintenance);
	demand(replace_the_witness() == 0 && mock->maintenance);
}

static void nodes_of_different_releases_are_refused_in_one_line(void **)
{
	const char *text = mock->node[0].loaded;

	begin(usual);
	mock->older_release = true;
	demand(setup("--yes", "witness:w1") == COMMAND_FAILED && mock->changes == 0);
	assert_string_equal(
		mock_output,
		"qarbctl: node2 has another release of qarb than this node (" QARB_VERSION
		"): first install the same release on all nodes\n");
	demand(mock_run(step_main, (const char *const[]){ "step", "forget", "1", "0", nullptr }) ==
	       COMMAND_USAGE);
	demand(mock_run(step_main, (const char *const[]){ "step", "9.9.9", "forget", "1", "0",
							  nullptr }) == COMMAND_USAGE);
	demand(said("this node has " QARB_VERSION) && mock->changes == 0);
	/* Without ssh, the digest covers the release too, and not only the new file. */
	demand(apply("--yes", "--no-ssh", "--token=5000") == 0);
	demand(mock->digest != crc32c_sum(text, strlen(text)));
}

/* Each node asks for a reload, so two nodes hide a single one. */
static void knet_gets_the_timers_of_the_token_even_if_one_node_is_left(void **)
{
	const struct mock_node *n = &mock->node[0];
	int changes;

	begin(usual);
	demand(apply("--yes", "--token=5000") == 0 && strcmp(n->knet, n->loaded) == 0);
	changes = mock->changes;
	for (int at = 1; at <= changes; at++) {
		begin(usual);
		mock->fault = FAULT_NODE_LOST;
		mock->fault_at = at;
		(void)apply("--yes", "--token=5000");
		demand(n->knet[0] == 0 || strcmp(n->knet, n->loaded) == 0);
	}
}

#define PATIENT "--profile=fast-patient"

static void fast_patient_is_refused_unless_every_node_meets_its_conditions(void **)
{
	begin(FILE_OF("", PAIR, " two_node: 1\n"));
	mock->one_path = true;
	demand(setup("--yes", PATIENT, "witness:w1") == COMMAND_UNSAFE && mock->changes == 0);
	demand(said("node2: fast-patient (end_consensus) needs a second path") && said("eth0"));
	begin(usual);
	mock->no_force_gather = true;
	demand(apply("--yes", PATIENT) == COMMAND_UNSAFE && mock->changes == 0);
	demand(said("node2: fast-patient (end_consensus) needs a corosync with the key"));
	mock->no_force_gather = false;
	demand(apply("--yes", PATIENT) == 0 && !said("warning: node"));
	demand(said("needs Pacemaker to fence first, but no CIB can be read"));
	/* Once it is in force, other changes are possible, and so is the way out. */
	mock->one_path = true;
	demand(replace_the_witness() == 0 && said("warning: node2: fast-patient"));
	demand(apply("--yes", "--profile=default") == 0 && !said("warning"));
}

#define META(name, value)                                                                          \
	"<meta_attributes><nvpair name='" name "' value='" value "'/></meta_attributes>"
#define PRIMITIVE(id, ops) "<primitive id='" id "'><operations>" ops "</operations></primitive>"
#define SHORT "<op name='monitor' timeout='10s'/>"

static void the_plan_of_fast_patient_warns_of_short_operations(void **)
{
	/* clang-format off */
	static const char cib[] =
		"<configuration><resources>"
		"<clone>" META("promotable", "True") PRIMITIVE("db", SHORT
			"<op name='start' timeout='1min'/><op name='notify'/>"
			"<op name='promote'>" META("timeout", "5000ms") "</op>"
			"<op name='demote' timeout='1' enabled='false'/>"
			"<op name='methods' timeout='5'/>") "</clone>"
		"<master><primitive id='drbd' template='t'/></master>"
		"<template id='t'><operations>" SHORT "</operations></template>"
		"<master>" PRIMITIVE("patient", "<op name='monitor' timeout='30'/>") "</master>"
		"<clone>" META("promotable", "false") PRIMITIVE("ping", SHORT) "</clone>"
		PRIMITIVE("ip", SHORT)
		"</resources><op_defaults>" META("timeout", "15") "</op_defaults></configuration>";
	/* clang-format on */

	begin(usual);
	mock->cib = cib;
	demand(apply("--dry-run", PATIENT) == 0 && said("warning: resource db: "));
	demand(said("21000 ms") && said(": monitor 10000 ms, notify 15000 ms, promote 5000 ms\n"));
	demand(said("resource drbd") && !said("resource patient"));
	demand(!said("resource ping") && !said("resource ip"));
	demand(apply("--dry-run", "--profile=cloud") == 0 && !said("resource db"));
	mock->cib = "no XML";
	demand(apply("--dry-run", PATIENT) == 0 && !said("warning: resource"));
}

static void fast_patient_is_only_for_pairs(void **)
{
	begin(FILE_OF("", PAIR NODE(3), ""));
	demand(setup("--yes", PATIENT, "witness:w1") == COMMAND_UNSAFE && mock->changes == 0);
	begin(FILE_OF("", PAIR NODE(3), DEVICE_WITH("")));
	demand(apply("--yes", PATIENT) == COMMAND_UNSAFE && mock->changes == 0);
	assert_string_equal(mock_output, "qarbctl: the profile fast-patient is for two nodes, and "
					 "the node list has 3: choose fast or default\n");
}

static void setup_asks_the_running_votequorum(void **)
{
	begin(FILE_OF("", PAIR, ""));
	mock->node[1].started_with.auto_tie_breaker = true;
	demand(setup("--yes", "witness:w1") == COMMAND_UNSAFE && mock->changes == 0);
	demand(said("node2: corosync still runs with auto_tie_breaker"));
	begin(FILE_OF("", PAIR, " two_node: 1\n"));
	demand(setup("--dry-run", "witness:w1") == 0 && !said("keeps wait_for_all"));
	begin(FILE_OF("", PAIR, " two_node: 1\n wait_for_all: 1\n"));
	demand(setup("--dry-run", "witness:w1") == 0 && said("node2: corosync keeps wait_for_all"));
	begin(FILE_OF("", PAIR, ""));
	mock->node[0].started_with.wait_for_all = true;
	demand(setup("--dry-run", "witness:w1") == 0 && said("node1: corosync keeps wait_for_all"));
	demand(!said("node2: corosync keeps"));
}

static void setup_shows_the_errors_of_pacemaker_and_a_slow_line(void **)
{
	begin(FILE_OF("", PAIR, ""));
	mock->ignores_quorum = true;
	mock->node[0].line_us = 400000;
	mock->node[1].line_us = 450000;
	demand(setup("-nv", "witness:w1") == 0 && said("a delay\n  do: remove it"));
	demand(said("warning: Pacemaker (no-quorum-ignore): ignored\n  do: heed it\n"));
	demand(said("\nnote: node1: witness:w1/lab answers in 400.0 ms"));
	demand(said("\nwarning: node2: witness:w1/lab answers in 450.0 ms"));
	demand(said("The times will follow that"));
}

static void setup_takes_an_algorithm(void **)
{
	begin(FILE_OF("", PAIR, " device {\n  model: net\n  net {\n   host: q\n  }\n }\n"));
	demand(setup("--algorithm=all", "witness:w1") == COMMAND_USAGE && said("lms or ffsplit"));
	demand(setup("--algorithm=lms", "--undo") == COMMAND_USAGE);
	demand(setup("--yes", "--algorithm=ffsplit", "witness:w1") == 0 && !said("became lms"));
	demand(strstr(mock->node[1].loaded, "algorithm: ffsplit") != nullptr);
	demand(strstr(mock->node[1].loaded, "votes: 1") != nullptr);
}

static void only_proxmox_gets_a_note_about_blanks(void **)
{
	static const char text[] = FILE_OF(" config_version: 7\n", PAIR,
					   " device {\n  model: net\n  heuristics {\n   mode: on\n "
					   "  exec_a: /bin/a b\n  }\n }\n");

	begin(text);
	demand(setup("--dry-run", "witness:w1") == 0 && !said("Proxmox"));
	mock_put(0, MOCK_PVE, text);
	demand(setup("--dry-run", "witness:w1") == 0 && said("Proxmox"));
}

static void a_change_creates_no_harmful_setting(void **)
{
	begin(usual);
	demand(set("watchdog=/dev/watchdog") == COMMAND_UNSAFE && said("every node is reset"));
	demand(said("qarbctl set accept=watchdog-resets-all"));
	demand(set("on_loss=stop") == COMMAND_UNSAFE && mock->changes == 0);
	demand(set("on_loss=stop", "accept=on-loss-stops-all") == 0);
	demand(set("watchdog=/dev/watchdog") == COMMAND_UNSAFE);
	demand(said("accept=on-loss-stops-all,watchdog-resets-all'"));
	begin(FILE_OF("", PAIR, DEVICE_WITH("   gateway: 10.0.0.9\n   evict_on_score: on\n")));
	demand(apply("--yes", PATIENT) == COMMAND_UNSAFE && said("accept=cut-removes-node"));
	begin(FILE_OF("", PAIR, ""));
	demand(setup("--yes", "witness:node2") == COMMAND_UNSAFE && said("a node of the cluster"));
}

static void a_harmful_setting_in_force_blocks_no_change(void **)
{
	begin(FILE_OF("", PAIR, DEVICE_WITH("   on_loss: stop\n")));
	demand(replace_the_witness() == 0 && said("warning: quorum.device.qarb.on_loss = stop"));
	demand(set("watchdog=/dev/watchdog") == COMMAND_UNSAFE);
	demand(set("on_loss=") == 0 && !said("warning: quorum.device.qarb.on_loss"));
	demand(mock_run(undo_main, (const char *const[]){ "undo", "--yes", nullptr }) == 0);
}

static void the_plan_warns_when_a_first_node_begins_to_fence_slower_ones(void **)
{
	begin(FILE_OF("", PAIR, " two_node: 1\n"));
	demand(setup("--dry-run", "witness:w1") == 0 && said("dc-deadtime"));
	begin(FILE_OF("", PAIR, " two_node: 1\n wait_for_all: 1\n"));
	demand(setup("--yes", "witness:w1") == 0 && !said("dc-deadtime"));
	demand(set("cold_start=last") == 0 && said("dc-deadtime"));
	demand(set("cold_start=any") == 0 && !said("dc-deadtime"));
}

static void an_arbiter_that_is_not_shared_is_named(void **)
{
	static const enum arbiter_failure failures[] = { FAILURE_NOT_INITIALISED,
							 FAILURE_NOT_SHARED, FAILURE_OTHER_CLUSTER,
							 FAILURE_NO_ANSWER };

	for (size_t i = 0; i < ARRAY_SIZE(failures); i++) {
		begin(usual);
		mock->no_vote = true;
		mock->failure = failures[i];
		demand(setup("--yes", "witness:w3") != COMMAND_DONE);
		demand(said("is not shared") == (failures[i] != FAILURE_NO_ANSWER));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_arbiter_that_is_not_shared_is_named),
		cmocka_unit_test(the_plan_warns_when_a_first_node_begins_to_fence_slower_ones),
		cmocka_unit_test(a_harmful_setting_in_force_blocks_no_change),
		cmocka_unit_test(a_change_creates_no_harmful_setting),
		cmocka_unit_test(times_that_make_sbd_reset_a_node_are_refused),
		cmocka_unit_test(the_plan_has_the_warnings_of_each_node),
		cmocka_unit_test(an_edit_while_the_question_waits_is_never_overwritten),
		cmocka_unit_test(an_undo_overwrites_no_edit),
		cmocka_unit_test(a_maintenance_mode_that_begins_while_the_question_waits_stays),
		cmocka_unit_test(nodes_of_different_releases_are_refused_in_one_line),
		cmocka_unit_test(knet_gets_the_timers_of_the_token_even_if_one_node_is_left),
		cmocka_unit_test(fast_patient_is_refused_unless_every_node_meets_its_conditions),
		cmocka_unit_test(the_plan_of_fast_patient_warns_of_short_operations),
		cmocka_unit_test(fast_patient_is_only_for_pairs),
		cmocka_unit_test(setup_asks_the_running_votequorum),
		cmocka_unit_test(setup_shows_the_errors_of_pacemaker_and_a_slow_line),
		cmocka_unit_test(setup_takes_an_algorithm),
		cmocka_unit_test(only_proxmox_gets_a_note_about_blanks),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
