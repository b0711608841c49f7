/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a node can serve, from CIBs that Pacemaker has written, with one change at a time. */
#include "cib/cluster_state.h"
#include "fixture_cib.h"

static void a_file_that_is_missing_or_no_xml_is_no_cib(void **)
{
	assert_null(cibxml_read("tests/golden/cib/missing.xml"));
	assert_null(cibxml_read("tests/golden/cib/README.md"));
}

static void states_in_which_a_node_cannot_run_resources(void **)
{
	static const struct row rows[] = {
		{ "as it is", UNABLE_NO, { nullptr } },
		{ "standby", UNABLE_STANDBY, { PERMANENT("standby", "on") } },
		{ "another word", UNABLE_STANDBY, { PERMANENT("standby", "Y") } },
		{ "until reboot", UNABLE_STANDBY, { TRANSIENT("standby", "TRUE") } },
		{ "off", UNABLE_NO, { PERMANENT("standby", "off") } },
		{ "no boolean", UNABLE_NO, { PERMANENT("standby", "maybe") } },
		{ "overridden",
		  UNABLE_NO,
		  { PERMANENT("standby", "1"), TRANSIENT("standby", "0") } },
		{ "by a rule", UNABLE_NO, { PERMANENT("standby", "on"), "//node/*", "<rule/>" } },
		{ "shutdown", UNABLE_SHUTDOWN, { TRANSIENT("shutdown", "1798292801") } },
		{ "no shutdown", UNABLE_NO, { TRANSIENT("shutdown", "0") } },
		{ "idle in maintenance",
		  UNABLE_MAINTENANCE,
		  { PERMANENT("maintenance", "on"), IDLE } },
		{ "idle", UNABLE_NO, { IDLE } },
		{ "maintenance mode", UNABLE_NO, { PROPERTY("maintenance-mode", "true"), IDLE } },
		{ "idle standby in maintenance mode",
		  UNABLE_STANDBY,
		  { PROPERTY("maintenance-mode", "true"), PERMANENT("standby", "on"), IDLE } },
	};

	CHECK_ROWS("running", UNABLE, rows);
}

/* Node 2 runs its fence device, and has these histories. */
#define ONLY(histories) HISTORIES("2") "/*[@class='ocf']", "", HISTORIES("2"), histories

/* Pacemaker records the first half of a live migration only for its source. */
#define MIGRATION(status, target)                                                                  \
	HISTORIES("1"), RAN("vm", OP("operation='migrate_to' op-status='" status                   \
				     "' migrate_target='" target "'"))

static void a_node_serves_while_pacemaker_leaves_a_service_on_it(void **)
{
	static const struct row rows[] = {
		{ "maintenance", UNABLE_NO, { PERMANENT("maintenance", "true") } },
		{ "standby",
		  UNABLE_NO,
		  { PROPERTY("maintenance-mode", "true"), PERMANENT("standby", "on") } },
		{ "shutdown",
		  UNABLE_NO,
		  { PROPERTY("maintenance-mode", "true"), TRANSIENT("shutdown", "17") } },
		{ "unmanaged",
		  UNABLE_NO,
		  { SET("web", "is-managed", "false"), PERMANENT("standby", "on") } },
		{ "its maintenance",
		  UNABLE_NO,
		  { SET("vm", "maintenance", "true"), PERMANENT("standby", "on") } },
		{ "unmanaged elsewhere",
		  UNABLE_STANDBY,
		  { SET("service", "is-managed", "false"), PERMANENT("standby", "on") } },
		{ "only a clone",
		  UNABLE_STANDBY,
		  { SET("ping-clone", "is-managed", "false"), PERMANENT("standby", "on") } },
	};

	CHECK_ROWS("running", UNABLE, rows);
}

static void health_counts_if_it_bans_resources(void **)
{
	static const struct row rows[] = {
		{ "no strategy", UNABLE_NO, { TRANSIENT("#health-a", "red") } },
		{ "none", UNABLE_NO, { STRATEGY("none"), TRANSIENT("#health-a", "-INFINITY") } },
		{ "red",
		  UNABLE_UNHEALTHY,
		  { STRATEGY("migrate-on-red"), TRANSIENT("#health-a", "red") } },
		{ "permanent",
		  UNABLE_UNHEALTHY,
		  { STRATEGY("custom"), PERMANENT("#health", "RED") } },
		{ "overridden",
		  UNABLE_NO,
		  { STRATEGY("custom"), PERMANENT("#health", "red"),
		    TRANSIENT("#health", "green") } },
		{ "yellow",
		  UNABLE_NO,
		  { STRATEGY("migrate-on-red"), TRANSIENT("#health", "yellow") } },
		{ "only-green",
		  UNABLE_UNHEALTHY,
		  { STRATEGY("only-green"), TRANSIENT("#health", "yellow") } },
		{ "green", UNABLE_NO, { STRATEGY("only-green"), TRANSIENT("#health", "green") } },
		{ "finite",
		  UNABLE_NO,
		  { STRATEGY("progressive"), PROPERTY("node-health-red", "-50"),
		    TRANSIENT("#health", "red") } },
		{ "a sum",
		  UNABLE_UNHEALTHY,
		  { STRATEGY("progressive"), PROPERTY("node-health-yellow", "-600000"),
		    TRANSIENT("#health-a", "yellow"), TRANSIENT("#health-b", "-400000") } },
		{ "tolerated",
		  UNABLE_NO,
		  { STRATEGY("migrate-on-red"), TRANSIENT("#health", "red"),
		    SET("vm", "allow-unhealthy-nodes", "true") } },
		{ "by a clone",
		  UNABLE_UNHEALTHY,
		  { STRATEGY("migrate-on-red"), TRANSIENT("#health", "red"),
		    SET("ping-clone", "allow-unhealthy-nodes", "true") } },
	};

	CHECK_ROWS("running", UNABLE, rows);
}

static void a_failure_can_put_a_node_in_standby(void **)
{
	static const struct row rows[] = {
		{ "as it is", UNABLE_STANDBY, { nullptr } },
		{ "restart", UNABLE_NO, { ID("server-monitor"), "on-fail=restart" } },
		{ "another monitor", UNABLE_NO, { ID("server-monitor"), "interval=5s" } },
		{ "cleaned up", UNABLE_NO, { HISTORY("server"), "" } },
		{ "by default",
		  UNABLE_STANDBY,
		  { ID("server-monitor"), "", "//configuration",
		    "<op_defaults>" META(PAIR("on-fail", "standby")) "</op_defaults>" } },
	};

	CHECK_ROWS("on-fail-standby", UNABLE, rows);
	assert_int_equal(facts.node[0].serving.unable, UNABLE_NO);
	assert_int_equal(facts.node[0].serving.weight, IRREPLACEABLE + PROMOTED + 4);
}

static void without_priorities_the_services_are_counted(void **)
{
	static const struct row rows[] = {
		{ "a clone with one copy", 4, { SET("ping-clone", "clone-max", "1") } },
		{ "with a copy for each node", 3, { SET("ping-clone", "clone-max", "2") } },
		{ "unique copies",
		  4,
		  { SET("ping-clone", "globally-unique", "true"), HISTORY("ping"), "id=ping:1" } },
		{ "an agent of qarb", 2, { ID("vm"), "provider=qarb" } },
		{ "an orphan", 2, { ID("vm"), "" } },
		{ "promoted", PROMOTED + 3, { HISTORY("db"), DONE("promote", "0") } },
		{ "found promoted", PROMOTED + 3, { HISTORY("db"), DONE("monitor", "8") } },
		{ "promoted, degraded", PROMOTED + 3, { HISTORY("db"), DONE("monitor", "191") } },
		{ "failed to promote", 3, { HISTORY("db"), DONE("promote", "1") } },
		{ "found running", 4, { HISTORY("service"), DONE("monitor", "0") } },
		{ "not installed", 3, { HISTORY("service"), DONE("monitor", "5") } },
		{ "being probed", 3, { HISTORY("service"), PENDING("monitor") } },
		{ "starting", 4, { HISTORY("service"), PENDING("start") } },
		{ "stopping", 2, { HISTORY("vm"), PENDING("stop") } },
		{ "migrating", 3, { HISTORY("vm"), PENDING("migrate_to") } },
		{ "migrated", 2, { HISTORY("vm"), DONE("migrate_to", "0") } },
		{ "failed", 2, { "//*[@id='2']//*[@id='vm_monitor_1000']", "rc-code=1" } },
		{ "failure ignored",
		  3,
		  { "//*[@id='2']//*[@id='vm_monitor_1000']", "rc-code=1", ID("vm-monitor"),
		    "on-fail=ignore" } },
		{ "as it is", 3, { nullptr } },
	};

	CHECK_ROWS("running", WEIGHT, rows);
	assert_int_equal(facts.node[0].serving.weight, PROMOTED + 1);
}

static void guests_and_bundles_count_for_their_host(void **)
{
	static const char *const priority[] = { SET("app", "priority", "20"),
						SET("db-bundle", "priority", "5"), nullptr };

	assert_int_equal(read_cib("guests", nullptr).weight, PROMOTED + IRREPLACEABLE);
	assert_int_equal(facts.node[0].serving.weight, 3);
	assert_int_equal(read_cib("guests", priority).weight, PROMOTED + 20 + 5 + IRREPLACEABLE);
	assert_int_equal(facts.node[0].serving.weight, 20);
}

static void a_node_that_may_not_be_promoted_does_not_beat_the_promoted_one(void **)
{
	/* The weight of node1, which has the promoted role and one more service. */
	static const struct row rows[] = {
		{ "may be promoted", PROMOTED + 1, { NO_SCORE, SCORE("5") } },
		{ "a score of 0", PROMOTED + 1, { NO_SCORE, SCORE("0") } },
		{ "permanent", PROMOTED + 1, { NO_SCORE, PERMANENT("master-db", "1000") } },
		{ "negative", IRREPLACEABLE + PROMOTED + 1, { NO_SCORE, SCORE("-1000") } },
		{ "no score", IRREPLACEABLE + PROMOTED + 1, { NO_SCORE } },
		{ "overridden",
		  IRREPLACEABLE + PROMOTED + 1,
		  { NO_SCORE, SCORE("-INFINITY"), PERMANENT("master-db", "1000") } },
		{ "of another resource",
		  IRREPLACEABLE + PROMOTED + 1,
		  { NO_SCORE, TRANSIENT("master-db2", "5") } },
		{ "of a numbered instance",
		  PROMOTED + 1,
		  { NO_SCORE, TRANSIENT("master-db:1", "5") } },
		{ "an agent without scores", PROMOTED + 1, { "//*[@name='master-db']", "" } },
		{ "priorities", PROMOTED + 2000000, { SET("web", "priority", "INFINITY") } },
		{ "priorities, negative",
		  IRREPLACEABLE + PROMOTED + 2000000,
		  { NO_SCORE, SCORE("-1"), SET("web", "priority", "INFINITY") } },
		{ "on a remote node",
		  PROMOTED + 1,
		  { NO_SCORE, REMOTE(STARTED, ""), "//node_state[@id='far']",
		    "<transient_attributes><instance_attributes>" PAIR(
			    "master-db", "5") "</instance_attributes></transient_attributes>" } },
	};

	for (const struct row *r = rows; r < rows + ARRAY_SIZE(rows); r++) {
		(void)read_cib("running", r->edit);
		if (facts.node[0].serving.weight != r->expected)
			fail_msg("%s: %u, but expected %u", r->what, facts.node[0].serving.weight,
				 r->expected);
	}
}

static void a_weight_does_not_overflow(void **)
{
	static char clones[8192], histories[8192], scores[8192];
	static const char node2[] = HISTORIES("2");
	const char *const edits[] = { "//resources",	     clones, node2,  histories,
				      "//*[@id='status-2']", scores, nullptr };

	for (int i = 0; i < 43; i++) {
		(void)sprintf(clones + strlen(clones), "<master><primitive id='m%d'/></master>", i);
		(void)sprintf(histories + strlen(histories), RAN("m%d", DONE("promote", "0")), i);
		(void)sprintf(scores + strlen(scores), PAIR("master-m%d", "1"), i);
	}
	assert_int_equal(read_cib("running", edits).weight, UINT32_MAX);
}

static void a_remote_node_counts_for_the_node_with_its_connection(void **)
{
	/* node2 has three services of its own, and the connection is one more. */
	static const struct row rows[] = {
		{ "two services", 6, { REMOTE(STARTED, RAN("a", STARTED) RAN("b", STARTED)) } },
		{ "a failed one", 4, { REMOTE(STARTED, RAN("a", DONE("start", "1"))) } },
		{ "a priority",
		  7,
		  { REMOTE(STARTED, RAN("a", STARTED)), SET("a", "priority", "7") } },
		{ "a failed connection", 3, { REMOTE(DONE("start", "1"), RAN("a", STARTED)) } },
		{ "a connection that has left",
		  3,
		  { REMOTE(DONE("migrate_to", "0"), RAN("a", STARTED)) } },
		{ "a guest on the remote node",
		  6,
		  { REMOTE(STARTED, RAN("a", STARTED)), SET("a", "remote-node", "inner"),
		    "//status", STATE("inner", RAN("b", STARTED)), HISTORIES("1"),
		    RAN("inner", STARTED) } },
	};

	CHECK_ROWS("running", WEIGHT, rows);
}

static void the_resources_of_a_failed_guest_do_not_count(void **)
{
	static const char *const failed[] = { "//*[@id='1']//*[@id='guest_monitor_30000']",
					      "rc-code=1", nullptr };
	static const char *const stopped[] = { "//*[@id='1']//lrm_resource[@id='guest']",
					       DONE("stop", "0"), nullptr };

	(void)read_cib("guests", failed);
	assert_int_equal(facts.node[0].serving.weight, 2);
	(void)read_cib("guests", stopped);
	assert_int_equal(facts.node[0].serving.weight, 2);
}

static void only_a_node_that_has_joined_and_was_probed_is_clear(void **)
{
	static const struct row rows[] = {
		{ "as it is", CIBNODE_PROBED, { nullptr } },
		{ "since Pacemaker 2.1.7", CIBNODE_PROBED, { "//node_state", "crmd=1798292801" } },
		{ "no controller", CIBNODE_UNJOINED, { "//node_state", "crmd=0" } },
		{ "an election", CIBNODE_UNJOINED, { "//node_state", "join=pending" } },
		{ "no status", CIBNODE_UNJOINED, { "//status", "" } },
		{ "refreshed", CIBNODE_UNPROBED, { "//lrm", "" } },
	};

	CHECK_ROWS("running", PHASE, rows);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_file_that_is_missing_or_no_xml_is_no_cib),
		cmocka_unit_test(states_in_which_a_node_cannot_run_resources),
		cmocka_unit_test(a_node_serves_while_pacemaker_leaves_a_service_on_it),
		cmocka_unit_test(health_counts_if_it_bans_resources),
		cmocka_unit_test(a_failure_can_put_a_node_in_standby),
		cmocka_unit_test(without_priorities_the_services_are_counted),
		cmocka_unit_test(guests_and_bundles_count_for_their_host),
		cmocka_unit_test(a_node_that_may_not_be_promoted_does_not_beat_the_promoted_one),
		cmocka_unit_test(a_weight_does_not_overflow),
		cmocka_unit_test(a_remote_node_counts_for_the_node_with_its_connection),
		cmocka_unit_test(the_resources_of_a_failed_guest_do_not_count),
		cmocka_unit_test(only_a_node_that_has_joined_and_was_probed_is_clear),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
