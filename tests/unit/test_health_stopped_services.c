/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl health` with the real crm_simulate: why a service does not run. */
#include "fixture_examine.h"
#include "qarbctl/health/health.h"

#define HISTORY(rsc) "//node_state[@id='1']//lrm_resource[@id='" rsc "']"
#define DID(rsc, operation, status, rc)                                                            \
	HISTORY(rsc)                                                                               \
	"/*", "", HISTORY(rsc),                                                                    \
		"<lrm_rsc_op id='" rsc "_last_0' operation='" operation                            \
		"' call-id='90' op-status='" status "' rc-code='" rc "' interval='0' "             \
		"transition-key='1:1:0:00000000-0000-0000-0000-000000000000'/>"
#define DONE(rsc, operation) DID(rsc, operation, "0", "0")
#define PENDING(rsc, operation) DID(rsc, operation, "-1", "193")

static void a_service_that_is_not_up_yet_is_not_healthy(void **)
{
	static const struct {
		const char *problem, *edit[10];
	} cases[] = {
		{ "Pacemaker has not yet promoted db", { THEN, DONE("db", "demote") } },
		{ "Pacemaker has not yet promoted db", { THEN, PENDING("db", "promote") } },
		{ "Pacemaker has not yet started app", { THEN, PENDING("app", "start") } },
		{ "", { THEN, DONE("app", "stop"), SET("app", "target-role", "Stopped") } },
		{ "", { THEN, SET("app", "target-role", "Stopped") } },
		{ "Pacemaker has not yet started app", { THEN, DONE("app", "stop") } },
		/* After a cold start, the agent has yet to set the scores. */
		{ "Pacemaker has not yet promoted db (also down: app)",
		  { THEN, "//lrm", "", UNSCORED("1"), UNSCORED("2") } },
		{ "app is enabled, but is started on no node: Pacemaker does not manage it, and "
		  "would miss a start by hand",
		  { THEN, DONE("app", "stop"), PROPERTY("maintenance-mode", "true") } },
	};
	struct lab *l = begin_with_pair();

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		cluster_cib = scheduler_text(scheduler_cib(2, cases[i].edit));
		assert_string_equal(examine()->problem, cases[i].problem);
	}
	free(l);
}

#define NO_CAUSE ": the cause is not known"
#define OFF(rsc) SET(rsc, "target-role", "Stopped")
#define UNMANAGED(rsc) SET(rsc, "is-managed", "false")
#define TICKET(rsc) CONSTRAINT("<rsc_ticket id='t' rsc='" rsc "' ticket='other-site'/>")
#define PING RESOURCES("<clone id='pings'>" DUMMY("ping") "</clone>")
#define GROUP RESOURCES("<group id='site'>" DUMMY("fs") DUMMY("web") "</group>")

static void what_runs_nowhere_is_a_problem_unless_it_is_switched_off(void **)
{
	static const struct {
		const char *problem, *edit[14];
	} cases[] = {
		{ "app is enabled, but is started on no node" NO_CAUSE, { TICKET("app") } },
		{ "app is enabled, but is started on no node" NO_CAUSE,
		  { TICKET("app"), WEB, OFF("web") } },
		{ "db is enabled, but is promoted on no node (also down: app)" NO_CAUSE,
		  { TICKET("db-clone") } },
		{ "ping is enabled, but is started on no node" NO_CAUSE,
		  { PING, TICKET("pings") } },
		{ "Pacemaker has not yet started ping", { THEN, PING } },
		{ "app is enabled, but is started on no node: the cause is the attribute "
		  "is-managed of app",
		  { THEN, UNMANAGED("app"), DONE("app", "stop") } },
		{ "app is enabled, but is started on no node: the cause is the attribute "
		  "maintenance of app",
		  { THEN, SET("app", "maintenance", "true"), DONE("app", "stop") } },
		{ "db is enabled, but is promoted on no node: the cause is the attribute "
		  "is-managed of db-clone",
		  { OFF("app"), THEN, UNMANAGED("db-clone"), DONE("db", "demote") } },
		{ "", { UNMANAGED("app"), OFF("app") } },
		{ "", { UNMANAGED("app"), SET("app", "target-role", "stopped") } },
		{ "", { PING, THEN, UNMANAGED("pings"), DONE("ping", "stop") } },
		{ "", { TICKET("app"), OFF("app") } },
		{ "", { OFF("db-clone"), UNSCORED("1"), UNSCORED("2") } },
		{ "", { SET("db-clone", "target-role", "Slave") } },
		{ "", { SET("db-clone", "promoted-max", "0") } },
		{ "", { PING, SET("pings", "clone-max", "0") } },
		{ "", { GROUP, OFF("fs"), WORN_OUT("1", "fs"), WORN_OUT("2", "fs") } },
		{ "",
		  { WEB, OFF("web"), CONSTRAINT("<rsc_order id='o' first='web' then='app'/>") } },
	};
	struct lab *l = begin_with_pair();

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		cluster_cib = scheduler_text(scheduler_cib(2, cases[i].edit));
		if (strcmp(examine()->problem, cases[i].problem) != 0)
			fail_msg("case %zu: '%s'", i, examine()->problem);
	}
	free(l);
}

#define LOST(node, expected)                                                                       \
	"//node_state[@id='" node "']", "in_ccm=false", "//node_state[@id='" node "']",            \
		"crmd=offline", "//node_state[@id='" node "']", "join=down",                       \
		"//node_state[@id='" node "']", "expected=" expected

static void an_outage_comes_first_while_a_node_is_away(void **)
{
	static const struct {
		uint32_t down;
		const char *first, *edit[18];
	} cases[] = {
		{ 0, "problem: node2 is down", { THEN, LOST("2", "down") } },
		{ 1,
		  "problem: web is enabled, but is started on no node: the cause is a move or ban "
		  "of web, which 'crm_resource --clear --resource web' removes",
		  { RESOURCES(DUMMY("web")), BAN("cli-ban-web", "web", "1"), THEN,
		    LOST("2", "down") } },
		{ 2,
		  "problem: fs is enabled, but is started on no node (also down: web): the cause",
		  { GROUP, BAN("no", "site", "1"), THEN, LOST("2", "down") } },
		{ 1,
		  "problem: Pacemaker has not yet started web",
		  { RESOURCES(DUMMY("web")), CONSTRAINT(LOCATION("at", "web", "2", "score='9'")),
		    THEN, LOST("2", "member") } },
	};
	struct lab *l = begin_without(1);

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		cluster_cib = scheduler_text(scheduler_cib(2, cases[i].edit));
		assert_int_equal(call(show_examined, "health", nullptr), 0);
		assert_printed(text_make("UNPROTECTED, but has quorum\n%s", cases[i].first));
		/* The remedy for the node is still shown. */
		assert_printed("do:      boot node2");
		assert_true(examine()->services_checked);
		assert_int_equal(examine()->down_count, cases[i].down);
	}
	shown.status.arb.quorate = false;
	assert_false(examine()->services_checked);
	free(l);
}

static void a_failed_fencing_comes_before_what_the_scheduler_says(void **)
{
	struct lab *l = begin_with_pair();

	shown.status.pacemaker = (struct pacemaker_report){ .expected = 3,
							    .failed_count = 1,
							    .failed = { { 2, l->now_ms } } };
	cluster_cib = scheduler_text(scheduler_cib(2, (const char *const[]){ BY_DRBD, nullptr }));
	assert_true(health_has(examine(), PROBLEM_REPLICA_OUTDATED));
	assert_string_equal(examine()->problem, "the last fencing of node2 has failed");
	power_off(l, 0);
	lab_run(l, 14000);
	cluster_ask(l, 1, 0);
	shown.status.pacemaker = (struct pacemaker_report){ .expected = 3,
							    .failed_count = 1,
							    .failed = { { 1, l->now_ms } } };
	cluster_cib = scheduler_text(
		scheduler_cib(2, (const char *const[]){ THEN, LOST("1", "member"), nullptr }));
	assert_int_equal(call(show_examined, "health", nullptr), 0);
	assert_printed("quorum\nproblem: Pacemaker cannot fence node1");
	assert_printed("\nalso:    Pacemaker has not yet promoted db");
	free(l);
}

#define NOT_PROMOTED(id, node)                                                                     \
	CONSTRAINT(LOCATION(id, "db-clone", node, "role='Master' score='-INFINITY'"))
#define PROMOTION_FAILED                                                                           \
	HISTORY("db"), "<lrm_rsc_op id='db_last_failure_0' on_node='node1' operation='promote' "   \
		       "last-rc-change='1766000000' "                                              \
		       "operation_key='db_promote_0' call-id='80' op-status='0' interval='0' "     \
		       "rc-code='1' "                                                              \
		       "transition-key='1:1:0:00000000-0000-0000-0000-000000000000'/>"

void __real_detect_failed_actions(struct health *h);

/* The fixture leaves that detector out. */
static int show_with_failures(int, char **)
{
	struct health *h = (struct health *)(uintptr_t)examine();

	__real_detect_failed_actions(h);
	problem_sort(h);
	health_print(h, NODES_MAX);
	return 0;
}

/* PAF refuses a promotion while another copy has newer data. No cleanup changes that. */
static void a_ban_comes_before_a_failed_promotion(void **)
{
	static const char *const banned[] = { NOT_PROMOTED("cli-ban-db-clone-on-node2", "2"), THEN,
					      DONE("db", "start"), PROMOTION_FAILED, nullptr };
	struct lab *l = begin_with_pair();

	cluster_cib = scheduler_text(scheduler_cib(2, banned));
	assert_int_equal(call(show_with_failures, "health", nullptr), 0);
	assert_printed("problem: a move or ban keeps db-clone from all nodes but node1\n"
		       "do:      when the work is done, run 'crm_resource --clear --resource "
		       "db-clone'\nalso:    db has failed to promote on node1");
	cluster_cib = scheduler_text(scheduler_cib(2, banned + 2));
	assert_int_equal(call(show_with_failures, "health", nullptr), 0);
	assert_printed("problem: db has failed to promote on node1");
	free(l);
}

#define MAINTENANCE_MODE PROPERTY("maintenance-mode", "true")

/* The cluster is stopped on node1, which has both services. */
static void an_unmanaged_service_runs_on_a_node_that_has_left(void **)
{
	static const struct {
		bool checked;
		uint32_t down;
		const char *edit[18];
	} cases[] = {
		{ true, 0, { THEN, MAINTENANCE_MODE, LOST("1", "down") } },
		{ true, 0, { THEN, MAINTENANCE_MODE, LOST("1", "member") } },
		{ true, 0, { THEN, UNMANAGED("db-clone"), UNMANAGED("app"), LOST("1", "down") } },
		{ true,
		  0,
		  { THEN, "//node[@id='1']",
		    "<instance_attributes id='n'>" PAIR("maintenance",
							"true") "</instance_attributes>",
		    LOST("1", "down") } },
		/* Pacemaker has been restarted on all nodes, and knows nothing about node1. */
		{ false, 0, { THEN, MAINTENANCE_MODE, "//node_state[@id='1']", "" } },
		/* crm_mon shows them as started on an unclean node. */
		{ true, 2, { THEN, LOST("1", "member") } },
	};
	struct lab *l = begin_without(0);

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		const struct health *h;

		cluster_cib = scheduler_text(scheduler_cib(2, cases[i].edit));
		h = examine();
		if (h->services_checked != cases[i].checked || h->down_count != cases[i].down ||
		    problem_is_outage(h->problems[0]->id) != (cases[i].down != 0))
			fail_msg("case %zu: %u down; %s", i, h->down_count, h->problem);
	}
	free(l);
}

static void a_service_without_a_known_obstacle_is_not_blamed(void **)
{
	struct lab *l;

	skip_without_scheduler();
	l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });
	cluster_bridge(l, 1, UNABLE_STOPPED);
	lab_run(l, 1000);
	cluster_ask(l, 0, 0);
	cluster_cib = scheduler_text(
		scheduler_cib(2, (const char *const[]){ TICKET("app"), nullptr }));
	assert_non_null(strstr(examine()->problem, "until node2 has joined, or has stopped its"));
	assert_non_null(strstr(examine()->advice, "journalctl -u pacemaker"));
	free(l);
}

static void an_outage_needs_neither_the_scheduler_nor_the_bridge(void **)
{
	const struct health *h;
	struct lab *l = begin_with_pair();

	cluster_cib = scheduler_text(
		scheduler_cib(2, (const char *const[]){ TICKET("db-clone"), WEB, nullptr }));
	scheduler_replace("exit 78");
	h = examine();
	scheduler_replace(nullptr);
	assert_int_equal(h->problems[0]->id, PROBLEM_RESOURCE_STOPPED);
	assert_true(health_has(h, PROBLEM_CIB_UNCHECKED));
	assert_int_equal(h->down_count, 2);
	assert_string_equal(h->down[0], "db");
	assert_string_equal(h->down[1], "app");
	shown.status.arb.evict.bridge = false;
	assert_false(examine()->services_checked);
	fencer_runs = true;
	assert_int_equal(examine()->down_count, 2);
	fencer_runs = false;
	free(l);
}

/* Until a node has joined the DC, its CIB has no status. */
static void a_node_whose_pacemaker_starts_does_not_know_what_runs(void **)
{
	static const char *const edits[] = { THEN, "//node_state", "", nullptr };
	const struct health *h;
	struct lab *l = begin_with_pair();

	cluster_cib = scheduler_text(scheduler_cib(2, edits));
	h = examine();
	assert_false(health_has(h, PROBLEM_RESOURCE_STOPPED) && h->down_count != 0);
	assert_true(health_has(h, PROBLEM_CIB_UNCHECKED));
	assert_false(h->services_checked);
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_service_that_is_not_up_yet_is_not_healthy),
		cmocka_unit_test(what_runs_nowhere_is_a_problem_unless_it_is_switched_off),
		cmocka_unit_test(an_outage_comes_first_while_a_node_is_away),
		cmocka_unit_test(an_unmanaged_service_runs_on_a_node_that_has_left),
		cmocka_unit_test(a_service_without_a_known_obstacle_is_not_blamed),
		cmocka_unit_test(a_failed_fencing_comes_before_what_the_scheduler_says),
		cmocka_unit_test(a_ban_comes_before_a_failed_promotion),
		cmocka_unit_test(a_node_whose_pacemaker_starts_does_not_know_what_runs),
		cmocka_unit_test(an_outage_needs_neither_the_scheduler_nor_the_bridge),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
