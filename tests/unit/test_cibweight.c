/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Weights in a cluster with priorities. node1 has the promoted role of db, and `service`. node2 has
 * the group web with two members, and vm. */
#include "cib/cluster_state.h"
#include "fixture_cib.h"

#define DEFAULT(value)                                                                             \
	"//configuration", "<rsc_defaults>" META(PAIR("priority", value)) "</rsc_defaults>"
#define TOP(id) SET(id, "priority", "INFINITY")
/* Two more promoted roles, on node2. */
#define CACHES                                                                                     \
	"//resources",                                                                             \
		"<master id='caches'><group><primitive id='a'/><primitive "                        \
		"id='b'/></group></master>",                                                       \
		HISTORIES("2"), RAN("a", DONE("promote", "0")) RAN("b", DONE("promote", "0"))

struct pair_row {
	const char *what;
	uint32_t node1, node2;
	const char *edit[14];
};

static void check_pairs(const char *file, const struct pair_row *rows, size_t count)
{
	for (const struct pair_row *r = rows; r < rows + count; r++) {
		uint32_t node2 = read_cib(file, r->edit).weight;
		uint32_t node1 = facts.node[0].serving.weight;

		if (node1 != r->node1 || node2 != r->node2)
			fail_msg("%s: %u and %u, but expected %u and %u", r->what, node1, node2,
				 r->node1, r->node2);
	}
}

/* With more, it could beat a primary that is not upgraded yet. */
static void a_standby_weighs_its_priorities_as_in_release_0_4_0(void **)
{
	static const struct row rows[] = {
		{ "one", 10, { SET("vm", "priority", "10") } },
		{ "on the other node", 0, { SET("service", "priority", "1") } },
		{ "of a promoted role there", 0, { SET("db-clone", "priority", "7") } },
		{ "inherited",
		  11,
		  { SET("web", "priority", "5"), SET("server", "priority", "6") } },
		{ "negative", 4, { SET("vm", "priority", "-9"), SET("server", "priority", "4") } },
		{ "infinite", 2000000, { SET("web", "priority", "INFINITY") } },
		{ "of no service",
		  3,
		  { SET("ping-clone", "priority", "9"), SET("fence-node1", "priority", "9") } },
		{ "default",
		  14,
		  { "//configuration",
		    "<rsc_defaults>" META(PAIR("priority", "2")) "</rsc_defaults>",
		    SET("vm", "priority", "10") } },
		{ "template",
		  8,
		  { "//resources",
		    "<template id='t' class='ocf'>" META(PAIR("priority", "8")) "</template>",
		    ID("vm"), "template=t" } },
		{ "id-ref",
		  6,
		  { ID("vm-meta"), PAIR("priority", "3"), ID("server"),
		    "<meta_attributes id-ref='vm-meta'/>" } },
		{ "id-ref of an nvpair, under another name",
		  4,
		  { ID("vm-meta"), "<nvpair id='four' name='other' value='4'/>", ID("server"),
		    META("<nvpair id-ref='four' name='priority'/>") } },
	};

	CHECK_ROWS("running", WEIGHT, rows);
}

static void no_priority_outweighs_the_primary(void **)
{
	static const struct pair_row rows[] = {
		{ "one small service", PROMOTED + 1, 1, { SET("vm", "priority", "1") } },
		{ "a default", PROMOTED + 5 + 2, 3, { DEFAULT("1") } },
		{ "an infinite default", PROMOTED + 7000000, 3000000, { DEFAULT("INFINITY") } },
		{ "a group against the role's own",
		  PROMOTED + 12 + 10,
		  12,
		  { SET("db-clone", "priority", "10"), SET("web", "priority", "6") } },
		{ "a role with a negative one",
		  PROMOTED + 1,
		  1,
		  { SET("db-clone", "priority", "-5"), SET("vm", "priority", "1") } },
		{ "infinite ones", PROMOTED + 3000000, 3000000, { TOP("web"), TOP("vm") } },
		{ "unique copies",
		  PROMOTED + 5000000,
		  3000000,
		  { TOP("ping-clone"), SET("ping-clone", "globally-unique", "true"),
		    SET("ping-clone", "clone-max", "4"), HISTORIES("2"),
		    RAN("ping:2", STARTED) RAN("ping:3", STARTED) } },
		{ "replicas of a bundle",
		  PROMOTED + 2000000,
		  2000000,
		  { "//resources",
		    "<bundle id='box'><podman replicas='2' replicas-per-host='2'/></bundle>",
		    TOP("box"), HISTORIES("2"),
		    RAN("box-podman-0", STARTED) RAN("box-podman-1", STARTED) } },
		{ "on a remote node",
		  PROMOTED + 1000000,
		  1000000,
		  { REMOTE(STARTED, RAN("a", STARTED)), TOP("a") } },
		{ "a sum beyond the limit",
		  PROMOTED + 1001000000,
		  1000000,
		  { TOP("ping-clone"), SET("ping-clone", "globally-unique", "true"),
		    SET("ping-clone", "clone-max", "2000000000") } },
	};

	check_pairs("running", rows, ARRAY_SIZE(rows));
}

/* Here node2 has the promoted role. */
static void a_primary_in_a_bundle_keeps_its_lead(void **)
{
	static const struct pair_row rows[] = {
		{ "against a guest",
		  1000000,
		  PROMOTED + 1000000,
		  { TOP("app"), "//*[@name='master-db']", "" } },
	};

	check_pairs("guests", rows, ARRAY_SIZE(rows));
}

static void priorities_decide_between_promoted_roles(void **)
{
	static const struct pair_row rows[] = {
		{ "equal roles",
		  PROMOTED + 1 + 1,
		  2 * (PROMOTED + 1),
		  { CACHES, SET("service", "priority", "1") } },
		{ "lesser roles weigh only their priority",
		  PROMOTED + 10,
		  2,
		  { CACHES, SET("db-clone", "priority", "10"), SET("caches", "priority", "1") } },
		{ "a higher role that runs nowhere",
		  PROMOTED + 1,
		  1,
		  { "//resources", "<master id='off'><primitive id='a'/></master>", TOP("off"),
		    SET("vm", "priority", "1") } },
		{ "a higher role whose promotion has failed",
		  PROMOTED + 1,
		  1,
		  { "//resources", "<master id='off'><primitive id='a'/></master>", TOP("off"),
		    HISTORIES("2"), RAN("a", DONE("promote", "1")), SET("vm", "priority", "1") } },
		{ "a higher role that is disabled",
		  PROMOTED + 1,
		  1,
		  { "//resources", "<master id='off'><primitive id='a'/></master>", TOP("off"),
		    SET("off", "target-role", "stopped"), SET("vm", "priority", "1") } },
	};

	check_pairs("running", rows, ARRAY_SIZE(rows));
}

#define STOPPED_TOP "//resources", "<primitive id='off'/>", TOP("off")
#define NO_ROLE ID("db-clone"), ""

static void a_priority_takes_the_weight_from_others_only_while_its_service_runs(void **)
{
	static const struct pair_row rows[] = {
		{ "it is stopped", 1, 3, { NO_ROLE, STOPPED_TOP } },
		{ "it runs", 1, 0, { NO_ROLE, SET("service", "priority", "1") } },
		{ "a role is promoted", PROMOTED + 1000000, 0, { STOPPED_TOP } },
	};

	check_pairs("running", rows, ARRAY_SIZE(rows));
}

#define BOTH(one, two) SET("service", "priority", one), SET("vm", "priority", two)
/* Three more services on node1. */
#define MORE                                                                                       \
	"//resources", "<primitive id='a'/><primitive id='b'/><primitive id='c'/>",                \
		HISTORIES("1"), RAN("a", STARTED) RAN("b", STARTED) RAN("c", STARTED)
/* A node with one service. It has no name, so read_cib() does not list it. */
#define THIRD                                                                                      \
	"//nodes", "<node id='3'/>", "//resources", "<primitive id='a'/>", "//status",             \
		STATE("3", RAN("a", STARTED))

static void other_services_break_a_tie_but_outweigh_no_priority(void **)
{
	static const struct pair_row rows[] = {
		{ "more on node2", 1, 2, { NO_ROLE, BOTH("1", "1") } },
		{ "more on node1", 2, 1, { NO_ROLE, BOTH("1", "1"), MORE } },
		{ "no tie", 2, 1, { NO_ROLE, BOTH("2", "1") } },
		{ "beside an idle node",
		  1,
		  2,
		  { NO_ROLE, BOTH("1", "1"), "//nodes", "<node id='3'/>" } },
		{ "three nodes", 4, 6, { NO_ROLE, BOTH("4", "4"), THIRD } },
		{ "too many for the difference", 33, 30, { NO_ROLE, BOTH("33", "30"), THIRD } },
		{ "a primary that may be older",
		  IRREPLACEABLE + PROMOTED + 300,
		  100,
		  { BOTH("100", "100"), THIRD } },
	};

	check_pairs("running", rows, ARRAY_SIZE(rows));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_standby_weighs_its_priorities_as_in_release_0_4_0),
		cmocka_unit_test(no_priority_outweighs_the_primary),
		cmocka_unit_test(a_primary_in_a_bundle_keeps_its_lead),
		cmocka_unit_test(
			a_priority_takes_the_weight_from_others_only_while_its_service_runs),
		cmocka_unit_test(priorities_decide_between_promoted_roles),
		cmocka_unit_test(other_services_break_a_tie_but_outweigh_no_priority),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
