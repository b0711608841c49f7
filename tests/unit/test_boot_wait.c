/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When qarb-wait.service starts Pacemaker, with a mock qarbd, systemd, corosync and clock. */
#include <corosync/cpg.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "cib/xml.h"
#include "qarbctl/node/node.h"
#include "qarbctl/node/boot_wait.h"

#define CIB(properties, resources)                                                                 \
	"<cib><configuration><crm_config><cluster_property_set id='p'>" properties                 \
	"</cluster_property_set></crm_config><resources>" resources                                \
	"</resources></configuration></cib>"
#define CLONE(promotable)                                                                          \
	"<clone id='c'><meta_attributes id='m'><nvpair id='n' name='promotable' "                  \
	"value='" promotable "'/></meta_attributes></clone>"
#define WAITS_FOR(id) "Group Name\nqarb-wait-" id "\n\t\t103\t3 (192.0.2.3)\nqarb"

enum { NEVER = 100000, UNTOUCHED = -1 };

/* This is node 2 of three, or of a pair. Times are in seconds since the start of the wait. */
static const struct boot {
	const char *cib; /* nullptr: it has a promotable clone */
	bool pacemaker_runs, no_qarbd, any, qnetd, pair;
	bool crashed; /* an earlier process has left its reason */
	uint32_t quorum_s, primary, primary_back_s, ended_s, silent_s, group_ends_s;
	uint32_t ready_s; /* node 1 could start Pacemaker. 0: as soon as it is a member */
	const char *recorded, *group;
	int start_s; /* the expected start of Pacemaker */
} *boot;
static uint64_t now_ms, ready_ms;
static int started_s;
static bool has_reason, has_record, has_left_services;
static const char *corosync_state, *corosync_start_us, *pacemaker_end_us = "9000";
static char record[16], joined[CPG_MAX_NAME_LENGTH];

uint64_t __wrap_clock_now_ms(void);
void __wrap_clock_sleep_ms(uint64_t ms);
bool __wrap_notify_ready(void);
xmlNode *__wrap_cibxml_read(const char *path);
const struct ipc_status *__wrap_local_ask_qarbd(void);
bool __wrap_local_run(const char *const argv[], bool report);
bool __wrap_local_write(const char *path, const char *text, unsigned int mode);
bool __wrap_node_mark(const char *path, bool present);
char *__wrap_node_load(const char *path);
int __wrap_access(const char *path, int mode);
cs_error_t __wrap_cpg_initialize(cpg_handle_t *handle, cpg_callbacks_t *callbacks);
cs_error_t __wrap_cpg_join(cpg_handle_t handle, const struct cpg_name *group);
cs_error_t __wrap_cpg_membership_get(cpg_handle_t handle, struct cpg_name *group,
				     struct cpg_address *list, int *count);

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
	/* A crash at any time must not let Pacemaker start. */
	assert_true(has_reason);
	now_ms += ms;
	assert_false(has_passed(NEVER));
}

bool __wrap_notify_ready(void)
{
	ready_ms = min_u64(ready_ms, now_ms);
	return true;
}

xmlNode *__wrap_cibxml_read(const char *)
{
	return cibxml_parse(boot->cib != nullptr ? boot->cib : CIB("", CLONE("true")));
}

const struct ipc_status *__wrap_local_ask_qarbd(void)
{
	static struct ipc_status s = { .arb.node_id = 2 };

	s.node_count = boot->pair ? 2 : 3;
	s.arb.adopt_at_ms = boot->qnetd ? 0 : 1;
	s.arb.policy.qnetd = boot->qnetd;
	s.arb.policy.cold_start = boot->any || boot->qnetd ? COLD_START_ANY : COLD_START_LAST;
	s.arb.quorate = boot->quorum_s == 0 || has_passed(boot->quorum_s);
	s.arb.last_primary = boot->primary;
	s.arb.view.members = (struct members){};
	(void)members_add(&s.arb.view.members, 2);
	if (has_passed(boot->primary_back_s))
		(void)members_add(&s.arb.view.members, 1);
	return has_passed(boot->silent_s) ? nullptr : &s;
}

bool __wrap_local_run(const char *const argv[], bool)
{
	const char *answer = "";

	if (strcmp(argv[0], "corosync-cpgtool") == 0) {
		answer = "Group Name\nqarb";
		if (boot->group != nullptr && !has_passed(boot->group_ends_s))
			answer = boot->group;
	} else if (strcmp(argv[1], "show") != 0) {
		assert_string_equal(argv[4], "pacemaker");
		assert_false(has_reason);
		started_s = (int)(now_ms / 1000);
	} else if (strcmp(argv[5], "qarbd") == 0) {
		answer = boot->no_qarbd ? "inactive" : "active";
	} else if (strcmp(argv[5], "corosync") == 0) {
		answer = strcmp(argv[4], "ActiveState") == 0 ? corosync_state : corosync_start_us;
	} else if (strcmp(argv[4], "ActiveState") == 0) {
		answer = boot->pacemaker_runs ? "active" : "inactive";
	} else if (strstr(argv[4], "Exit") != nullptr) {
		answer = pacemaker_end_us;
	} else {
		answer = "5000"; /* the start of Pacemaker */
	}
	local_output = text_make("%s", answer);
	return true;
}

bool __wrap_node_mark(const char *path, bool present)
{
	if (strstr(path, "services-left") != nullptr)
		has_left_services = present;
	else
		*(strstr(path, "reason") != nullptr ? &has_reason : &has_record) = present;
	return true;
}

bool __wrap_local_write(const char *path, const char *text, unsigned int)
{
	if (strstr(path, "reason") == nullptr)
		(void)snprintf(record, sizeof(record), "%s", text);
	return __wrap_node_mark(path, true);
}

char *__wrap_node_load(const char *)
{
	return boot->recorded != nullptr ? strdup(boot->recorded) : nullptr;
}

int __wrap_access(const char *path, int)
{
	if (strstr(path, "services-left") != nullptr)
		return has_left_services ? 0 : -1;
	return has_reason && !has_passed(boot->ended_s) ? 0 : -1;
}

cs_error_t __wrap_cpg_initialize(cpg_handle_t *handle, cpg_callbacks_t *)
{
	*handle = 1;
	return CS_OK;
}

cs_error_t __wrap_cpg_join(cpg_handle_t, const struct cpg_name *group)
{
	(void)snprintf(joined, sizeof(joined), "%.*s", (int)group->length, group->value);
	return CS_OK;
}

cs_error_t __wrap_cpg_membership_get(cpg_handle_t, struct cpg_name *, struct cpg_address *list,
				     int *count)
{
	list[0].nodeid = 2;
	list[1].nodeid = 1;
	*count = boot->ready_s == 0 || has_passed(boot->ready_s) ? 2 : 1;
	return CS_OK;
}

static void play(const struct boot *cases, size_t count)
{
	for (boot = cases; boot < cases + count; boot++) {
		now_ms = 0;
		ready_ms = UINT64_MAX;
		started_s = UNTOUCHED;
		has_reason = boot->crashed;
		has_record = boot->recorded != nullptr;
		record[0] = joined[0] = '\0';
		assert_true(boot_wait_run());
		assert_int_equal(started_s, boot->start_s);
		assert_true(ready_ms <= 10000);
		assert_int_equal(has_record, boot->pair);
	}
}

static void other_clusters_and_nodes_that_may_serve_do_not_wait(void **)
{
	static const struct boot cases[] = {
		{ .quorum_s = NEVER, .start_s = UNTOUCHED, .cib = "no XML" },
		{ .quorum_s = NEVER, .start_s = UNTOUCHED, .cib = CIB("", CLONE("false")) },
		{ .quorum_s = NEVER,
		  .start_s = UNTOUCHED,
		  .cib = CIB("<nvpair id='q' name='no-quorum-policy' value='ignore'/>",
			     CLONE("true")) },
		{ .quorum_s = NEVER, .start_s = UNTOUCHED, .no_qarbd = true },
		{ .quorum_s = NEVER, .start_s = UNTOUCHED, .pacemaker_runs = true },
	};

	play(cases, ARRAY_SIZE(cases));
}

static void there_is_no_wait_once_a_pacemaker_may_have_left_services(void **)
{
	static const struct {
		const char *exit_status, *corosync_state, *corosync_start_us;
		int start_s;
	} ends[] = {
		{ "KILL", "active", "900", UNTOUCHED }, { nullptr, "active", "900", UNTOUCHED },
		{ "0", "failed", "900", UNTOUCHED },	{ "0", "inactive", "900", UNTOUCHED },
		{ "0", "active", "7000", UNTOUCHED },	{ "0", "active", "900", 57 },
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
		has_left_services = false;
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
	assert_true(has_left_services);
	assert_true(boot_wait_note_end("0"));
	play(&next, 1);
}

static void only_quorum_a_command_or_the_end_of_qarbd_ends_the_wait_for_quorum(void **)
{
	static const struct boot cases[] = {
		{ .start_s = 0 },
		{ .quorum_s = 57, .start_s = 57, .any = true },
		{ .quorum_s = 57, .start_s = 57, .cib = CIB("", "<master id='m'/>") },
		{ .quorum_s = 57,
		  .start_s = 57,
		  .cib = CIB("", "<bundle id='b'><podman promoted-max='1'/></bundle>") },
		{ .quorum_s = 3600, .start_s = 3600, .group = "Group Name\ncrmd" },
		{ .quorum_s = NEVER, .ended_s = 40, .start_s = 40 },
		{ .quorum_s = NEVER, .silent_s = 40, .start_s = 69 },
		{ .quorum_s = 57, .crashed = true, .no_qarbd = true, .start_s = 57 },
	};

	play(cases, ARRAY_SIZE(cases));
}

static void the_former_primary_is_awaited_for_five_minutes(void **)
{
	static const struct boot cases[] = {
		{ .primary = 1, .quorum_s = 35, .start_s = 300 },
		{ .primary = 1, .primary_back_s = 60, .start_s = 60 },
		{ .primary = 1, .ended_s = 40, .start_s = 40 },
		{ .primary = 1, .any = true, .start_s = 0 },
		{ .primary = 1, .group = "Group Name\ncrmd", .start_s = 0 },
		{ .recorded = "1\n", .start_s = 300 },
		/* The record stays for a second power cut. */
		{ .pair = true, .primary = 1, .primary_back_s = 60, .start_s = 60 },
	};

	play(cases, ARRAY_SIZE(cases));
}

static void a_member_is_awaited_until_it_could_start_pacemaker(void **)
{
	static const struct boot cases[] = {
		{ .pair = true, .primary = 1, .primary_back_s = 1, .ready_s = 45, .start_s = 45 },
		{ .primary_back_s = 1, .quorum_s = 1, .ready_s = 45, .start_s = 45 },
		{ .primary = 1, .primary_back_s = 20, .ready_s = 65, .start_s = 65 },
		{ .qnetd = true,
		  .recorded = "1\n",
		  .primary_back_s = 20,
		  .ready_s = NEVER,
		  .start_s = 300 },
		{ .group = "Group Name\ncrmd",
		  .primary_back_s = 1,
		  .quorum_s = 1,
		  .ready_s = NEVER,
		  .start_s = 1 },
		{ .any = true, .primary_back_s = 1, .quorum_s = 1, .ready_s = NEVER, .start_s = 1 },
	};

	play(cases, ARRAY_SIZE(cases));
}

static void a_later_standby_learns_the_primary_from_one_that_waits(void **)
{
	static const struct boot cases[] = {
		{ .group = WAITS_FOR("2"), .start_s = 0 },
		{ .group = WAITS_FOR("1"), .primary_back_s = 60, .start_s = 60 },
		{ .group = WAITS_FOR("3"), .primary = 1, .primary_back_s = 60, .start_s = 60 },
		/* The other standby reboots. */
		{ .group = WAITS_FOR("1"), .group_ends_s = 40, .start_s = 300 },
	};

	play(cases, ARRAY_SIZE(cases));
	assert_string_equal(record, "1\n");
	assert_string_equal(joined, "qarb-wait-1");
}

static void the_arbiter_knows_better_than_the_record_of_an_earlier_wait(void **)
{
	static const struct boot cases[] = {
		{ .recorded = "1\n", .primary = 3, .primary_back_s = 60, .start_s = 300 },
	};

	play(cases, ARRAY_SIZE(cases));
	assert_string_equal(record, "3\n");
	assert_string_equal(joined, "qarb-wait-3");
}

static void with_a_qnetd_only_the_record_of_qarbd_names_the_awaited_node(void **)
{
	static const struct boot cases[] = {
		{ .qnetd = true, .recorded = "1\n", .quorum_s = 12, .start_s = 300 },
		{ .qnetd = true, .recorded = "1\n", .primary_back_s = 60, .start_s = 60 },
		{ .qnetd = true, .recorded = "1\n", .ended_s = 40, .start_s = 40 },
		{ .qnetd = true, .start_s = 0 },
	};

	play(cases, ARRAY_SIZE(cases));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(other_clusters_and_nodes_that_may_serve_do_not_wait),
		cmocka_unit_test(there_is_no_wait_once_a_pacemaker_may_have_left_services),
		cmocka_unit_test(the_orderly_end_of_a_long_run_brings_the_wait_back),
		cmocka_unit_test(
			only_quorum_a_command_or_the_end_of_qarbd_ends_the_wait_for_quorum),
		cmocka_unit_test(the_former_primary_is_awaited_for_five_minutes),
		cmocka_unit_test(a_member_is_awaited_until_it_could_start_pacemaker),
		cmocka_unit_test(a_later_standby_learns_the_primary_from_one_that_waits),
		cmocka_unit_test(the_arbiter_knows_better_than_the_record_of_an_earlier_wait),
		cmocka_unit_test(with_a_qnetd_only_the_record_of_qarbd_names_the_awaited_node),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
