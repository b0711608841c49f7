/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The facts and the files of the hold, with a mock qarbd, systemd, corosync and clock. */
#include <corosync/cpg.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "cib/xml.h"
#include "fixture_flowprobe.h"
#include "qarbctl/node/node.h"
#include "qarbctl/node/boot_wait.h"
#include "qarbctl/node/unit.h"

#define CIB(properties, resources)                                                                 \
	"<cib><configuration><crm_config><cluster_property_set id='p'>" properties                 \
	"</cluster_property_set></crm_config><resources>" resources                                \
	"</resources></configuration></cib>"
#define CLONE(promotable)                                                                          \
	"<clone id='c'><meta_attributes id='m'><nvpair id='n' name='promotable' "                  \
	"value='" promotable "'/></meta_attributes></clone>"
#define GROUP(name) { sizeof(name) - 1, name }
#define NODE(id) "node {\nnodeid: " #id "\nring0_addr: 192.0.2." #id "\n}\n"
#define PAIR NODE(1) NODE(2)
#define CONF(nodes, quorum) "nodelist {\n" nodes "}\nquorum {\n" quorum "}\n"
#define QNETD(keys) "device {\nmodel: net\nnet {\nhost: q\n}\nqarb {\n" keys "}\n}\n"
#define WITNESS(keys) "device {\nmodel: qarb\nqarb {\nwitness: w\n" keys "}\n}\n"

enum { NEVER = 100000 };

/* This is node 2 of a pair. Times are in seconds since the start of the hold. */
static const struct boot {
	const char *cib;   /* nullptr: it has a promotable clone */
	const char *conf;  /* nullptr: a pair with a qnetd */
	const char *qarbd; /* the state of its unit, if it never answers */
	bool masked, no_standin, qdevice_runs;
	bool lacks_vote; /* and a third node is missing */
	uint32_t quorum_s, ended_s, silent_s, corosync_restarts_s;
	struct cpg_name group; /* node 1 is in it. Empty: that of the held nodes */
	uint32_t group_s;
	uint32_t sync_s, sync_end_s;
	uint32_t start_s; /* the expected start of Pacemaker */
} *boot;
static uint64_t now_ms, joined_ms;
static const char *corosync_state, *corosync_start_us, *pacemaker_end_us = "9000";
static char commands[256];
static bool is_listed;

enum { REASON, SERVICES_LEFT, ASKED, SKIP, FILES };
static bool exists[FILES];

uint64_t __wrap_clock_now_ms(void);
void __wrap_clock_sleep_ms(uint64_t ms);
xmlNode *__wrap_cibxml_read(const char *path);
const struct ipc_status *__wrap_local_ask_qarbd(void);
char *__wrap_node_load_conf(const char *path);
enum unit_answer __wrap_unit_ask_standin(void);
bool __wrap_unit_runs(const char *name);
bool __wrap_local_run(const char *const argv[], bool report);
bool __wrap_local_write(const char *path, const char *text, unsigned int mode);
bool __wrap_node_mark(const char *path, bool present);
int __wrap_access(const char *path, int mode);
int __wrap_mkdir(const char *path, mode_t mode);
cs_error_t __wrap_cpg_initialize(cpg_handle_t *handle, cpg_callbacks_t *callbacks);
cs_error_t __wrap_cpg_join(cpg_handle_t handle, const struct cpg_name *group);
cs_error_t __wrap_cpg_iteration_initialize(cpg_handle_t handle, cpg_iteration_type_t type,
					   const struct cpg_name *group,
					   cpg_iteration_handle_t *all);
cs_error_t __wrap_cpg_iteration_next(cpg_iteration_handle_t all,
				     struct cpg_iteration_description_t *member);

static bool has_passed(uint32_t s)
{
	return s != 0 && now_ms >= s * UINT64_C(1000);
}

uint64_t __wrap_clock_now_ms(void)
{
	return now_ms;
}

void __wrap_clock_sleep_ms(uint64_t ms)
{
	/* Whoever asks during the hold gets its reason. */
	assert_true(exists[REASON]);
	now_ms += ms;
	synchronises = has_passed(boot->sync_s) && !has_passed(boot->sync_end_s);
	assert_false(has_passed(NEVER));
}

xmlNode *__wrap_cibxml_read(const char *)
{
	return cibxml_parse(boot->cib != nullptr ? boot->cib : CIB("", CLONE("true")));
}

const struct ipc_status *__wrap_local_ask_qarbd(void)
{
	static struct ipc_status s = { .arb.node_id = 2 };

	s.node_count = boot->lacks_vote ? 3 : 2;
	s.arb.policy.cold_start = COLD_START_LAST;
	s.arb.quorate = boot->quorum_s == 0 || has_passed(boot->quorum_s);
	s.arb.view.members = (struct members){ 2, { 1, 2 } };
	s.arb.disk[0].peer[0] = (struct peer_status){ .node_id = 1, .ring.seq = 4 };
	return boot->qarbd != nullptr || has_passed(boot->silent_s) ? nullptr : &s;
}

char *__wrap_node_load_conf(const char *)
{
	return strdup(boot->conf != nullptr ? boot->conf : CONF(PAIR, QNETD("")));
}

enum unit_answer __wrap_unit_ask_standin(void)
{
	return boot->no_standin ? UNIT_NO : UNIT_YES;
}

bool __wrap_unit_runs(const char *name)
{
	return boot->qdevice_runs && strcmp(name, UNIT_ORIGINAL) == 0;
}

static const char *property(const char *unit, const char *name)
{
	if (strcmp(unit, "qarbd") == 0)
		return boot->qarbd != nullptr ? boot->qarbd : "active";
	if (strcmp(unit, "qarb-wait") == 0)
		return boot->masked ? "masked" : "loaded";
	if (strcmp(unit, "corosync") == 0)
		return strcmp(name, "ActiveState") == 0 ? corosync_state : corosync_start_us;
	if (strcmp(name, "Job") == 0)
		return has_passed(boot->start_s) ? "" : "17";
	if (strcmp(name, "UnitFileState") == 0)
		return "enabled";
	return strstr(name, "Exit") != nullptr ? pacemaker_end_us : "5000";
}

bool __wrap_local_run(const char *const argv[], bool)
{
	size_t last = 0, used = strlen(commands);

	while (argv[last + 1] != nullptr)
		last++;
	if (strcmp(argv[1], "show") == 0)
		local_output = text_make("%s", property(argv[last], argv[last - 1]));
	else
		(void)snprintf(commands + used, sizeof(commands) - used, "%s%s ", argv[last - 1],
			       exists[SKIP] ? "(skipped)" : "");
	return true;
}

static bool *file(const char *path)
{
	static const char *const names[FILES] = { "reason", "services-left", "asked", "skip" };
	size_t i = 0;

	while (strstr(path, names[i]) == nullptr)
		i++;
	return &exists[i];
}

bool __wrap_node_mark(const char *path, bool present)
{
	*file(path) = present;
	return true;
}

bool __wrap_local_write(const char *path, const char *, unsigned int)
{
	return __wrap_node_mark(path, true);
}

int __wrap_access(const char *path, int)
{
	return *file(path) && !has_passed(boot->ended_s) ? 0 : -1;
}

int __wrap_mkdir(const char *, mode_t)
{
	return 0;
}

cs_error_t __wrap_cpg_initialize(cpg_handle_t *handle, cpg_callbacks_t *)
{
	*handle = 1;
	return CS_OK;
}

cs_error_t __wrap_cpg_join(cpg_handle_t, const struct cpg_name *group)
{
	assert_false(synchronises);
	/* Release 1.1.0 waits in this group too. */
	assert_string_equal(group->value, "qarb-ready");
	joined_ms = now_ms;
	return CS_OK;
}

cs_error_t __wrap_cpg_iteration_initialize(cpg_handle_t, cpg_iteration_type_t,
					   const struct cpg_name *, cpg_iteration_handle_t *)
{
	assert_false(synchronises);
	is_listed = false;
	if (has_passed(boot->corosync_restarts_s) && joined_ms == 0)
		return CS_ERR_LIBRARY;
	return CS_OK;
}

cs_error_t __wrap_cpg_iteration_next(cpg_iteration_handle_t,
				     struct cpg_iteration_description_t *member)
{
	static const struct cpg_name held = GROUP("qarb-ready");

	if (is_listed || (boot->group_s != 0 && !has_passed(boot->group_s)))
		return CS_ERR_NO_SECTIONS;
	is_listed = true;
	member->group = boot->group.length != 0 ? boot->group : held;
	member->nodeid = 1;
	return CS_OK;
}

static void play(const struct boot *cases, size_t count)
{
	for (boot = cases; boot < cases + count; boot++) {
		now_ms = 0;
		assert_true(boot_wait_run());
		assert_int_equal(now_ms / 1000, boot->start_s);
		assert_false(exists[REASON]);
	}
}

static void other_clusters_are_not_held(void **)
{
	static const struct boot cases[] = {
		{ .quorum_s = NEVER, .cib = "no XML" },
		{ .quorum_s = NEVER, .cib = CIB("", CLONE("false")) },
		{ .quorum_s = NEVER,
		  .cib = CIB("<nvpair id='q' name='no-quorum-policy' value='ignore'/>",
			     CLONE("true")) },
		{ .quorum_s = NEVER, .masked = true },
		{ .qarbd = "failed", .masked = true },
		{ .qarbd = "inactive", .conf = "" },
		{ .qarbd = "inactive", .conf = CONF(PAIR, "two_node: 1\n") },
		{ .qarbd = "inactive", .no_standin = true },
		{ .qarbd = "inactive", .qdevice_runs = true },
		{ .qarbd = "inactive", .conf = CONF(PAIR NODE(3), QNETD("")) },
		{ .qarbd = "failed", .conf = CONF(PAIR, QNETD("cold_start: any\n")) },
		{ .qarbd = "failed", .conf = CONF(PAIR, WITNESS("cold_start: any\n")) },
		{ .qarbd = "failed", .conf = CONF(PAIR, WITNESS("")) },
	};

	play(cases, ARRAY_SIZE(cases));
}

/* The mock lists only one node in a group. */
static void without_qarbd_the_configuration_decides(void **)
{
	static const struct boot cases[] = {
		{ .qarbd = "failed", .ended_s = 900, .start_s = 900 },
		{ .qarbd = "inactive", .ended_s = 900, .start_s = 900 },
		{ .qarbd = "activating", .ended_s = 900, .start_s = 900 },
		{ .qarbd = "failed", .group = GROUP("crmd"), .start_s = 0 },
		{ .qarbd = "failed", .group = GROUP("crmd"), .group_s = 45, .start_s = 45 },
		{ .qarbd = "failed",
		  .conf = CONF(NODE(1), WITNESS("cold_start: last\n")),
		  .start_s = 0 },
		{ .qarbd = "failed",
		  .conf = CONF(PAIR NODE(3), WITNESS("cold_start: last\n")),
		  .no_standin = true,
		  .ended_s = 900,
		  .start_s = 900 },
		{ .qarbd = "activating",
		  .conf = CONF(PAIR, WITNESS("cold_start: lats\n")),
		  .ended_s = 900,
		  .start_s = 900 },
		{ .qarbd = "activating", .no_standin = true, .start_s = 30 },
	};

	play(cases, ARRAY_SIZE(cases));
}

static void there_is_no_wait_once_a_pacemaker_may_have_left_services(void **)
{
	static const struct {
		const char *exit_status, *corosync_state, *corosync_start_us;
		uint32_t start_s;
	} ends[] = {
		{ "KILL", "active", "900", 0 }, { "0", "failed", "900", 0 },
		{ "0", "inactive", "900", 0 },	{ "0", "active", "7000", 0 },
		{ "0", "active", "900", 57 },	{ nullptr, "active", "900", 57 },
	};

	for (size_t i = 0; i < ARRAY_SIZE(ends); i++) {
		const struct boot next = { .quorum_s = 57, .start_s = ends[i].start_s };

		boot = &next;
		corosync_state = ends[i].corosync_state;
		corosync_start_us = ends[i].corosync_start_us;
		assert_true(boot_wait_note_end(ends[i].exit_status));
		/* The next Pacemaker is stopped before it has joined. */
		corosync_state = "active";
		corosync_start_us = "900";
		assert_true(boot_wait_note_end("0"));
		play(&next, 1);
		exists[SERVICES_LEFT] = false;
	}
}

static void the_orderly_end_of_a_long_run_brings_the_wait_back(void **)
{
	static const struct boot next = { .quorum_s = 57, .start_s = 57 };

	boot = &next;
	corosync_state = "active";
	corosync_start_us = "900";
	pacemaker_end_us = "400000000";
	assert_true(boot_wait_note_end("KILL"));
	assert_true(exists[SERVICES_LEFT]);
	assert_true(boot_wait_note_end("0"));
	play(&next, 1);
}

static void no_time_ends_the_wait_for_quorum(void **)
{
	static const struct boot cases[] = {
		{ .start_s = 0 },
		{ .quorum_s = 57, .start_s = 57, .cib = CIB("", "<master id='m'/>") },
		{ .quorum_s = 57,
		  .start_s = 57,
		  .cib = CIB("", "<bundle id='b'><podman promoted-max='1'/></bundle>") },
		{ .quorum_s = NEVER, .ended_s = 40, .start_s = 40 },
		{ .quorum_s = NEVER, .silent_s = 40, .ended_s = 900, .start_s = 900 },
		{ .quorum_s = NEVER, .silent_s = 40, .group = GROUP("crmd"), .start_s = 69 },
	};

	play(cases, ARRAY_SIZE(cases));
}

static void only_two_groups_show_that_a_member_is_ready(void **)
{
	static const struct boot cases[] = {
		{ .group_s = 45, .start_s = 45 },
		{ .group = GROUP("crmd\0"), .group_s = 45, .start_s = 45 },
		{ .group = GROUP("crmd"), .start_s = 0 },
		{ .group = GROUP("my-crmd"), .start_s = 300 },
		{ .group = GROUP("crmd2"), .start_s = 300 },
		{ .group = GROUP("qarb"), .start_s = 300 },
	};

	play(cases, ARRAY_SIZE(cases));
}

static void the_group_is_joined_only_with_quorum(void **)
{
	static const struct boot next = { .quorum_s = 57, .start_s = 57 };

	play(&next, 1);
	assert_int_equal(joined_ms, 57000);
}

static void a_member_that_is_not_ready_follows_a_running_pacemaker(void **)
{
	static const struct boot next = {
		.lacks_vote = true, .group = GROUP("crmd"), .group_s = 45, .start_s = 45
	};

	joined_ms = 0;
	play(&next, 1);
	assert_int_equal(joined_ms, 0);
}

static void the_group_is_joined_again_after_a_restart_of_corosync(void **)
{
	static const struct boot next = { .corosync_restarts_s = 20, .group_s = 45, .start_s = 45 };

	play(&next, 1);
	assert_in_range(joined_ms, 20000, 21000);
}

static void no_request_is_made_during_a_synchronisation(void **)
{
	static const struct boot cases[] = {
		{ .sync_s = 10, .sync_end_s = 30, .group_s = 20, .start_s = 30 },
		{ .sync_s = 10, .sync_end_s = 30, .quorum_s = 20, .start_s = 30 },
	};

	play(cases, ARRAY_SIZE(cases));
}

/* returns: the verbs that systemctl got for Pacemaker, whose job ends after start_s. */
static const char *ask_for_start(bool booting, uint32_t start_s)
{
	static struct boot held;

	held.start_s = start_s;
	boot = &held;
	now_ms = 0;
	commands[0] = '\0';
	exists[REASON] = true;
	assert_true(boot_wait_free_command(booting));
	assert_false(exists[SKIP]);
	return commands;
}

static void a_command_returns_after_ten_seconds_but_the_boot_waits(void **)
{
	static const char freed[] = "restart(skipped) reset-failed(skipped) start ";

	assert_string_equal(ask_for_start(true, 60), "");
	/* A boot that is held does not end, so this one is a command. */
	assert_string_equal(ask_for_start(true, 60), freed);
	assert_in_range(now_ms, 10000, 12000);
	assert_string_equal(ask_for_start(false, 9), "");
	exists[SKIP] = true;
	assert_string_equal(ask_for_start(false, 60), "reset-failed(skipped) start ");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(other_clusters_are_not_held),
		cmocka_unit_test(without_qarbd_the_configuration_decides),
		cmocka_unit_test(there_is_no_wait_once_a_pacemaker_may_have_left_services),
		cmocka_unit_test(the_orderly_end_of_a_long_run_brings_the_wait_back),
		cmocka_unit_test(no_time_ends_the_wait_for_quorum),
		cmocka_unit_test(only_two_groups_show_that_a_member_is_ready),
		cmocka_unit_test(the_group_is_joined_only_with_quorum),
		cmocka_unit_test(a_member_that_is_not_ready_follows_a_running_pacemaker),
		cmocka_unit_test(the_group_is_joined_again_after_a_restart_of_corosync),
		cmocka_unit_test(no_request_is_made_during_a_synchronisation),
		cmocka_unit_test(a_command_returns_after_ten_seconds_but_the_boot_waits),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
