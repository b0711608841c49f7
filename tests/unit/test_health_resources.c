/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl health` and the services that Pacemaker would not move. */
#include <time.h>

#include "fixture_cluster.h"
#include "qarbctl/shared/crmcheck.h"
#include "qarbctl/shared/ctl.h"

#define RESOURCE(id, agent, more, node)                                                            \
	"<resource id='" id "' resource_agent='" agent "' " more "><node id='" node "'/></"        \
	"resource>"
#define MANAGED(id, node) RESOURCE(id, "ocf:a:b", "managed='true'", node)
#define UNMANAGED(id, node) RESOURCE(id, "ocf:a:b", "managed='false'", node)
#define INSTANCE(role, node)                                                                       \
	"<clone>" RESOURCE("pg", "ocf:a:b", "managed='false' role='" role "'", node) "</clone>"
#define STATE(nodes, resources)                                                                    \
	"<result><nodes>" nodes "</nodes><resources>" resources "</resources></result>"
#define PROMOTED(node)                                                                             \
	"<clone id='clone'>" RESOURCE("data", "ocf:a:b", "managed='true' role='Promoted'",         \
				      node) "</clone>"
#define NODE1_IN_MAINTENANCE "<node id='1' maintenance='true'/><node id='2' maintenance='false'/>"

static const char *crm_mon;

char *__wrap_crmcheck_state(uint32_t timeout_ms);
void __wrap_crmcheck_run(const char *config, const char *cib, uint32_t timeout_ms,
			 struct crmcheck *c);
uint64_t __wrap_clock_now_ms(void);
void __wrap_detect_links(struct health *h);

char *__wrap_crmcheck_state(uint32_t timeout_ms)
{
	assert_in_range(timeout_ms, 2000, 5000);
	return crm_mon != nullptr ? strdup(crm_mon) : nullptr;
}

void __wrap_crmcheck_run(const char *, const char *, uint32_t, struct crmcheck *c)
{
	*c = (struct crmcheck){ .result = CRMCHECK_DONE };
}

/* No answer is kept. */
uint64_t __wrap_clock_now_ms(void)
{
	static uint64_t now_ms;

	return now_ms += 60000;
}

void __wrap_detect_links(struct health *)
{
}

void __wrap_detect_this_node(struct health *h);

void __wrap_detect_this_node(struct health *)
{
}

static const char *codes_of(const struct health *h)
{
	const char *codes = "";

	for (uint32_t i = 0; i < h->problem_count; i++)
		codes = text_make("%s%s%s", codes, i != 0 ? " " : "",
				  problem_types[h->problems[i]->id].code);
	return codes;
}

static uint64_t nodes_at_stake(const struct health *h)
{
	return health_has(h, PROBLEM_CIB_UNCHECKED) ? h->unchecked_nodes : h->fatal_nodes;
}

static void the_verdict_depends_on_what_would_still_fail_over(void **)
{
	static const struct {
		uint32_t nodes;
		enum health_verdict verdict;
		uint64_t fatal;
		const char *codes, *state;
	} cases[] = {
		{ 2, HEALTH_HEALTHY, 0, "", STATE("", "") },
		{ 2, HEALTH_HEALTHY, 0, "", STATE("", MANAGED("db", "1")) },
		{ 2, HEALTH_HEALTHY, 0, "", STATE("", INSTANCE("Started", "1")) },
		{ 2, HEALTH_HEALTHY, 0, "",
		  STATE("", RESOURCE("power", "stonith:a", "managed='false'", "1")) },
		{ 2, HEALTH_AT_RISK, 2, "resource-unmanaged",
		  STATE("", "<group>" MANAGED("db", "1") UNMANAGED("web", "2") "</group>") },
		{ 2, HEALTH_UNPROTECTED, 2, "resource-unmanaged",
		  STATE("", UNMANAGED("web", "2")) },
		{ 2, HEALTH_UNPROTECTED, 1, "resource-unmanaged",
		  STATE("", INSTANCE("Promoted", "1") INSTANCE("Unpromoted", "2")) },
		{ 2, HEALTH_UNPROTECTED, 1, "resource-blocked",
		  STATE("", RESOURCE("db", "ocf:a:b",
				     "managed='false' failed='true' blocked='true'", "1")) },
		{ 2, HEALTH_UNPROTECTED, 3, "node-unmanaged",
		  STATE(NODE1_IN_MAINTENANCE, UNMANAGED("db", "1") MANAGED("web", "2")) },
		{ 3, HEALTH_AT_RISK, 1, "node-unmanaged",
		  STATE(NODE1_IN_MAINTENANCE, UNMANAGED("db", "1") MANAGED("web", "2")) },
		{ 3, HEALTH_UNPROTECTED, 1, "node-unmanaged",
		  STATE(NODE1_IN_MAINTENANCE, UNMANAGED("db", "1")) },
		{ 2, HEALTH_AT_RISK, 3, "cib-unchecked", nullptr },
		{ 2, HEALTH_AT_RISK, 3, "cib-unchecked", "<result>" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct lab *l = cluster_new(
			(struct shape){ .nodes = cases[i].nodes, .arbiters = 1 });
		/* node1 wins the split of a pair. */
		bool split_is_survived = cases[i].fatal == 0 ||
					 (cases[i].fatal == 1 && cases[i].nodes == 2);
		const struct health *h;

		crm_mon = cases[i].state;
		cluster_ask(l, 0, 0);
		/* The primary must not lose a split. */
		if (crm_mon != nullptr && strstr(crm_mon, "'Promoted'><node id='2'") != nullptr)
			shown.status.arb.policy.tie_breaker = TIE_HIGHEST;
		h = health_examine(&shown);
		if (strcmp(codes_of(h), cases[i].codes) != 0 || h->verdict != cases[i].verdict ||
		    nodes_at_stake(h) != cases[i].fatal || h->survives_split != split_is_survived)
			fail_msg("case %zu: %s, '%s', fatal nodes %u", i, health_titles[h->verdict],
				 codes_of(h), (unsigned)h->fatal_nodes);
		free(l);
	}
}

static void an_idle_node_in_maintenance_is_reported_once(void **)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 3, .arbiters = 1 });

	cluster_bridge(l, 0, UNABLE_MAINTENANCE);
	lab_run(l, 1000);
	cluster_ask(l, 1, 0);
	crm_mon = STATE(NODE1_IN_MAINTENANCE, MANAGED("db", "2"));
	assert_string_equal(codes_of(health_examine(&shown)), "node-maintenance");
	free(l);
}

/* Both bridges report that no node could take over from node2. */
static struct lab *cluster_without_successor(void)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });
	struct event e = { .type = EVENT_BRIDGE, .u.bridge = l->node[0].arb.evictor.facts };

	e.u.bridge.node[e.u.bridge.count++] = (struct node_facts){
		.node_id = 2, .known = true, .lost = true, .no_successor = true
	};
	lab_step(l, &l->node[0], &e);
	lab_step(l, &l->node[1], &e);
	lab_run(l, 1000);
	return l;
}

static void no_eviction_is_foretold_for_a_node_without_a_successor(void **)
{
	struct lab *l = cluster_without_successor();
	const struct health *h;

	l->node[1].up = false; /* its qarbd hangs, so it stays in the ring */
	lab_run(l, 8000);
	cluster_ask(l, 0, 0);
	h = health_examine(&shown);
	assert_string_equal(h->next, "");
	lab_run(l, 30000);
	cluster_ask(l, 0, 0);
	assert_string_equal(health_examine(&shown)->next,
			    "node2 is not fenced while no other node may take over its services");
	free(l);
}

static void a_mixed_pair_is_warned_if_its_serving_node_would_lose(void **)
{
	static const struct {
		bool warned;
		const char *state;
	} cases[] = {
		{ false, STATE("", "") },
		{ false, STATE("", MANAGED("db", "1")) },
		{ true, STATE("", MANAGED("db", "2")) },
		{ false, STATE("", MANAGED("web", "2") PROMOTED("1")) },
	};
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	cluster_ask(l, 0, 0);
	shown.status.arb.evict.bridge = shown.status.arb.evict.known = true;
	shown.status.arb.evict.fencer = shown.status.arb.evict.fencing_enabled = true;
	shown.status.arb.policy.workload_auto = true;
	shown.status.arb.peer_client = CLIENT_STOCK;
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		crm_mon = cases[i].state;
		assert_int_equal(health_has(health_examine(&shown), PROBLEM_MIXED_IDLE_WINS),
				 cases[i].warned);
	}
	free(l);
}

static void a_peer_that_cannot_serve_is_named_without_its_report(void **)
{
	static const struct {
		const char *code, *attributes;
	} cases[] = {
		{ "", "standby='false' pending='false'" },
		{ "pacemaker-stopped", "online='false'" },
		{ "pacemaker-stopped", "online='true' pending='true' standby='true'" },
		{ "pacemaker-stopped", "online='true' shutdown='true'" },
		{ "node-standby", "standby='true'" },
	};
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });
	char text[256];

	cluster_ask(l, 0, 0);
	shown.status.arb.evict.bridge = shown.status.arb.evict.known = true;
	shown.status.arb.evict.fencer = shown.status.arb.evict.fencing_enabled = true;
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		bool unable = cases[i].code[0] != 0;
		const struct health *h;

		(void)snprintf(text, sizeof(text), STATE("<node id='2' %s/>", MANAGED("db", "1")),
			       cases[i].attributes);
		crm_mon = text;
		h = health_examine(&shown);
		assert_int_equal(h->fatal_nodes, unable ? 1 : 0);
		if (unable)
			assert_string_equal(problem_types[h->problems[0]->id].code, cases[i].code);
	}
	crm_mon = nullptr;
	free(l);
}

static void a_primary_that_would_lose_a_split_is_a_risk(void **)
{
	static const struct {
		const char *advice; /* empty: no risk */
		uint32_t nodes;
		uint32_t weight[4];    /* node2 is the primary */
		uint32_t device_votes; /* unless 0, node1 has two votes */
		bool unweighed, stock;
	} cases[] = {
		{ "", 2, .weight = { 1, 9 } },
		{ "", 2, { 1, 9 }, .device_votes = 2 },
		{ "", 3, .unweighed = true },
		{ "", 4, .weight = { 1, 9, 1, 1 } },
		{ "workload=auto", 2, .unweighed = true },
		{ "workload=auto", 4, .unweighed = true },
		{ "on each node, or at a planned time move the promoted role to node1", 2,
		  .weight = { 10, 9 } },
		{ "on each node, or at a planned time move the promoted role to node3", 4,
		  .weight = { 0, 9, 5, 5 } },
		{ "give all nodes the same", 2, { 1, 9 }, .device_votes = 1 },
		{ "use qarb on both", 2, { 1, 9 }, .stock = true },
	};

	crm_mon = STATE("", MANAGED("web", "1") PROMOTED("2"));
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct lab *l = cluster_new(
			(struct shape){ .nodes = cases[i].nodes, .arbiters = 1 });
		struct ipc_status *s = &shown.status;
		const struct health *h;

		for (uint32_t k = 0; k < l->count; k++)
			feed_weight(&l->node[k].feed, cases[i].weight[k]);
		lab_run(l, 1000);
		cluster_ask(l, 0, 0);
		s->arb.evict.bridge = s->arb.evict.known = true;
		s->arb.evict.fencer = s->arb.evict.fencing_enabled = true;
		s->arb.policy.workload_auto = !cases[i].unweighed;
		if (cases[i].stock)
			s->arb.peer_client = CLIENT_STOCK;
		s->device_votes = cases[i].device_votes;
		s->node[0].votes = s->device_votes != 0 ? 2 : 1;
		h = health_examine(&shown);
		if (h->verdict != (cases[i].advice[0] != 0 ? HEALTH_AT_RISK : HEALTH_HEALTHY) ||
		    strstr(h->advice, cases[i].advice) == nullptr)
			fail_msg("case %zu: %s; do: %s", i, h->problem, h->advice);
		free(l);
	}
}

#define NODES                                                                                      \
	"<node id='1' name='one' online='true'/><node id='2' name=\"it's\" online='true'/>"        \
	"<node id='9' name='away' online='false'/><node id='far' name='far' online='true'/>"
#define RUNS(id, role, node)                                                                       \
	"<resource id='" id "' resource_agent='ocf:a:b' managed='true' failed='false' role='" role \
	"'><node name=\"" node "\"/></resource>"
#define FAILED(id, task, node)                                                                     \
	"<failures><failure op_key='" id "_" task "_0' task='" task "' node=\"" node               \
	"\"/></failures>"
#define FENCING(action, status, node)                                                              \
	"<fence_history><fence_event action='" action "' status='" status "' target=\"" node       \
	"\"/></fence_history>"
#define DB RUNS("db", "Promoted", "one") RUNS("db", "Unpromoted", "it's")

/* in: resources and events, the parts of crm_mon's output. */
static const struct health *examine_with(const char *resources, const char *events)
{
	crm_mon = text_make("<result><nodes>" NODES "</nodes><resources>%s</resources>%s</result>",
			    resources, events);
	return health_examine(&shown);
}

static void a_failed_action_withdraws_the_failovers_that_would_repeat_it(void **)
{
	static const struct {
		uint64_t unchecked;
		const char *problem, *resources, *failures;
	} cases[] = {
		{ 1, "db has failed to promote on it's,", DB, FAILED("db", "promote", "it's") },
		{ 1, "web has failed to start on it's,", RUNS("web", "Started", "one"),
		  FAILED("web", "start", "it's") },
		{ 2, "web:1 has failed to start on one,", RUNS("web:1", "Started", "it's"),
		  FAILED("web:1", "start", "one") },
		{ 3, "db has failed to promote on far,", DB, FAILED("db", "promote", "far") },
		{ 0, "", DB, FAILED("db", "promote", "one") },
		{ 0, "", DB, FAILED("db", "start", "it's") },
		{ 0, "", DB, FAILED("db", "monitor", "it's") },
		{ 0, "", DB, FAILED("db", "promote", "away") },
		{ 0, "", DB, FAILED("disabled", "start", "it's") },
	};
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	cluster_ask(l, 0, 0);
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		const struct health *h = examine_with(cases[i].resources, cases[i].failures);

		if (strstr(h->problem, cases[i].problem) == nullptr ||
		    h->unchecked_nodes != cases[i].unchecked)
			fail_msg("case %zu: '%s'", i, h->problem);
		assert_int_equal(h->verdict,
				 cases[i].unchecked != 0 ? HEALTH_AT_RISK : HEALTH_HEALTHY);
		assert_int_equal(h->fatal_nodes, 0);
		/* node1 wins, so a split needs the failover from node2. */
		assert_int_equal(h->survives_split, (cases[i].unchecked & 2) == 0);
		assert_int_equal(h->unchecked_split, !h->survives_split);
	}
	/* An emergency hides no failure. */
	cluster_cut(1, 0, nullptr);
	lab_run(l, 5000);
	cluster_ask(l, 0, 0);
	assert_true(health_has(examine_with(DB, FAILED("db", "promote", "it's")),
			       PROBLEM_ACTION_FAILED));
	free(l);
}

static void a_member_that_is_being_fenced_counts_as_lost(void **)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });
	const struct health *h;

	cluster_ask(l, 0, 0);
	assert_string_equal(codes_of(examine_with(DB, FENCING("on", "pending", "it's"))), "");
	assert_string_equal(codes_of(examine_with(DB, FENCING("off", "success", "it's"))), "");
	assert_string_equal(codes_of(examine_with(DB, FENCING("off", "pending", "away"))), "");
	h = examine_with(DB, FENCING("reboot", "pending", "it's"));
	assert_string_equal(codes_of(h), "fencing-pending");
	assert_int_equal(h->verdict, HEALTH_UNPROTECTED);
	assert_int_equal(h->fatal_nodes, 1);
	assert_int_equal(h->fatal_arbiters, 1);
	free(l);
}

#define ENDED(status, delegate)                                                                    \
	"<fence_event action='reboot' target='one' status='" status "' delegate='" delegate "'/>"
#define CONFIRMED ENDED("success", "a human")

/* crm_mon lists the newest fencing first. */
static void a_confirmation_by_hand_repairs_no_fence_device(void **)
{
	static const struct {
		const char *codes, *events;
	} cases[] = {
		{ "", CONFIRMED },
		{ "fencing-failed", CONFIRMED ENDED("failed", "two") },
		{ "fencing-failed", CONFIRMED CONFIRMED ENDED("failed", "two") },
		{ "", CONFIRMED ENDED("success", "two") ENDED("failed", "two") },
		{ "", ENDED("success", "two") CONFIRMED ENDED("failed", "two") },
	};
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	cluster_ask(l, 0, 0);
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		const struct health *h = examine_with(
			DB, text_make("<fence_history>%s</fence_history>", cases[i].events));

		assert_string_equal(codes_of(h), cases[i].codes);
		assert_int_equal(h->fatal_nodes, cases[i].codes[0] != 0 ? 1 : 0);
	}
	free(l);
}

static void no_fencing_is_foretold_for_a_node_that_crm_mon_shows_as_offline(void **)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	l->node[1].up = false;
	lab_run(l, 7000);
	cluster_ring(l, 1);
	lab_run(l, 8000);
	cluster_ask(l, 0, 0);
	shown.status.pacemaker.expected = 3;
	crm_mon = STATE("<node id='2' online='false' unclean='true'/>", MANAGED("db", "2"));
	assert_non_null(strstr(health_examine(&shown)->next, "will fence node2"));
	crm_mon = STATE("<node id='2' online='false' unclean='false'/>", UNMANAGED("db", "2"));
	assert_string_equal(health_examine(&shown)->next, "");
	free(l);
}

/* Its slot tells how its qarbd ended, and not that the machine has lost power since. */
static void a_node_that_was_fenced_after_it_left_is_not_told_to_start_pacemaker(void **)
{
	static const struct {
		const char *code;
		time_t ago_s;
		bool left;
	} cases[] = {
		{ "node-fenced", 1, true },
		{ "node-fenced", 1, false },
		{ "node-left", 3600, true },
		{ "peer-without-corosync", 3600, false },
	};
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });
	struct peer_status *node2 = &shown.status.arb.disk[0].peer[1];

	l->node[1].up = false;
	lab_run(l, 7000);
	cluster_ring(l, 1);
	lab_run(l, 8000);
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		const char *event = text_make(
			"<fence_event action='reboot' target=\"it's\" status='success' "
			"completed='%s'/>",
			ctl_local_time(time(nullptr) - cases[i].ago_s));

		cluster_ask(l, 0, 0);
		node2->state = cases[i].left ? SLOT_LEAVING : SLOT_RUNNING;
		node2->at_work = !cases[i].left;
		memset(&node2->ring, 0, sizeof(node2->ring));
		assert_string_equal(codes_of(examine_with(DB, event)), cases[i].code);
	}
	/* It has lost its power while it served. */
	cluster_ask(l, 0, 0);
	assert_string_equal(codes_of(examine_with(DB, "")), "node-down");
	assert_string_equal(
		codes_of(examine_with(DB, text_make("<fence_event action='reboot' target=\"it's\" "
						    "status='success' completed='%s'/>",
						    ctl_local_time(time(nullptr) - 1)))),
		"node-fenced");
	free(l);
}

/* After a failed stop the node is a member, and Pacemaker gives up after some attempts. */
static void a_failed_fencing_of_an_unclean_member_is_tried_again(void **)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	cluster_ask(l, 0, 0);
	shown.status.pacemaker.failed_count = 1;
	shown.status.pacemaker.failed[0].node_id = 2;
	crm_mon = STATE("<node id='2' name='two' online='true' unclean='false'/>", "");
	assert_non_null(strstr(health_examine(&shown)->advice, "--cleanup --history node2"));
	crm_mon = STATE("<node id='2' name='two' online='true' unclean='true'/>", "");
	assert_non_null(strstr(health_examine(&shown)->advice, "'stonith_admin --reboot node2'"));
	free(l);
}

/* `crm_node --remove` can leave a node in the controller's cache, and so it returns to the CIB. */
static void an_unclean_node_outside_the_nodelist_blocks_every_failover(void **)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });
	const struct health *h;

	cluster_ask(l, 0, 0);
	crm_mon = STATE("<node id='3' name='old' type='member' unclean='false'/>"
			"<node id='far' name='far' type='remote' unclean='true'/>",
			"");
	assert_string_equal(codes_of(health_examine(&shown)), "");
	crm_mon = STATE("<node id='3' name='old' type='member' unclean='true'/>", "");
	h = health_examine(&shown);
	assert_string_equal(codes_of(h), "unlisted-node-unclean");
	assert_non_null(strstr(h->advice, "qarb-crm forget old"));
	assert_int_equal(h->verdict, HEALTH_UNPROTECTED);
	assert_int_equal(h->fatal_nodes, h->members);
	free(l);
}

#define IN_ROLE(id, role, node) RESOURCE(id, "ocf:a:b", "managed='true' role='" role "'", node)

static int show_examined(int, char **)
{
	health_print(health_examine(&shown), NODES_MAX);
	return 0;
}

static void assert_table(const char *resources, const char *table)
{
	crm_mon = text_make(STATE("", "%s"), resources);
	assert_int_equal(call(show_examined, "health", nullptr), 0);
	assert_printed(text_make("NODE   MEMBER  VOTE  w1             RUNS\n%s", table));
}

static void the_table_shows_what_runs_on_each_member(void **)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });
	const char *many = "";

	cluster_ask(l, 0, 0);
	assert_table(IN_ROLE("vip", "Started", "1") IN_ROLE("pg", "Master", "1")
			     IN_ROLE("pg", "Unpromoted", "2") IN_ROLE("far", "Started", "remote"),
		     "node1  yes     yes   ok             pg (promoted), vip\n"
		     "node2  yes     yes   ok             pg (unpromoted)\n");
	assert_table(RESOURCE("web", "ocf:a:b", "role='Started' failed='true'", "1")
			     RESOURCE("power", "stonith:a", "role='Started'", "2"),
		     "node1  yes     yes   ok             web (failed)\n"
		     "node2  yes     yes   ok             -\n");
	for (int i = 0; i < 20; i++)
		many = text_make("%s" IN_ROLE("service%d", "Started", "1"), many, i);
	assert_table(text_make("%s" IN_ROLE("pg", "Promoted", "1"), many),
		     "node1  yes     yes   ok             pg (promoted), service0, service1, "
		     "service2 and 17 more\n");
	/* Until a lost node is fenced, crm_mon shows what it ran. */
	l->node[1].up = false;
	lab_run(l, 7000);
	cluster_ring(l, 1);
	lab_run(l, 8000);
	cluster_ask(l, 0, 0);
	assert_table(IN_ROLE("vip", "Started", "2"), "");
	assert_printed("  ?     is down or cut off\n");
	assert_int_equal(health_examine(&shown)->running_count, 0);
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_verdict_depends_on_what_would_still_fail_over),
		cmocka_unit_test(an_idle_node_in_maintenance_is_reported_once),
		cmocka_unit_test(no_eviction_is_foretold_for_a_node_without_a_successor),
		cmocka_unit_test(a_mixed_pair_is_warned_if_its_serving_node_would_lose),
		cmocka_unit_test(a_peer_that_cannot_serve_is_named_without_its_report),
		cmocka_unit_test(a_failed_action_withdraws_the_failovers_that_would_repeat_it),
		cmocka_unit_test(a_member_that_is_being_fenced_counts_as_lost),
		cmocka_unit_test(a_failed_fencing_of_an_unclean_member_is_tried_again),
		cmocka_unit_test(a_confirmation_by_hand_repairs_no_fence_device),
		cmocka_unit_test(
			a_node_that_was_fenced_after_it_left_is_not_told_to_start_pacemaker),
		cmocka_unit_test(an_unclean_node_outside_the_nodelist_blocks_every_failover),
		cmocka_unit_test(no_fencing_is_foretold_for_a_node_that_crm_mon_shows_as_offline),
		cmocka_unit_test(a_primary_that_would_lose_a_split_is_a_risk),
		cmocka_unit_test(the_table_shows_what_runs_on_each_member),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
