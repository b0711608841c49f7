/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What is lost with node1, according to the real crm_simulate. */
#include "cib/scheduler/graph.h"
#include "cib/scheduler/loss.h"
#include "fixture_scheduler.h"

#define NO_PING "attribute='ping' operation='eq' value='0'"
#define PARAMETER(name, value)                                                                     \
	ID("db"), "<instance_attributes>" PAIR(name, value) "</instance_attributes>"
#define DROPS_SCORE(value) UNSCORED("2"), PARAMETER("remove_master_score_if_peer_primary", value)
#define ALLOW(rsc, node) LOCATION(rsc node, rsc, node, "score='1'")
#define OPT_IN                                                                                     \
	PROPERTY("symmetric-cluster", "false"),                                                    \
		CONSTRAINT(ALLOW("db-clone", "1") ALLOW("db-clone", "2") ALLOW("app", "1"))
#define TICKET                                                                                     \
	CONSTRAINT("<rsc_ticket id='t' rsc='app' ticket='site'/>"), "//status",                    \
		"<tickets><ticket_state id='site' granted='true'/></tickets>"
#define FAR                                                                                        \
	RESOURCES(                                                                                 \
		"<primitive id='node-far' class='ocf' provider='pacemaker' type='remote'/>" DUMMY( \
			"web")),                                                                   \
		CONSTRAINT(ALLOW("node-far", "1") LOCATION(                                        \
			"w", "web", "-far", "score='9' resource-discovery='exclusive'"))
#define CLONED(id) RESOURCES("<clone id='" id "-clone'>" DUMMY(id) "</clone>")

struct row {
	uint32_t nodes;
	const char *expected; /* as answer_text() */
	const char *edit[16];
};

static bool is_missing;
static struct cibloss_causes causes;

int __real_execvp(const char *file, char *const argv[]);
int __wrap_execvp(const char *file, char *const argv[]);

int __wrap_execvp(const char *file, char *const argv[])
{
	return __real_execvp(is_missing ? "/nonexistent/crm_simulate" : file, argv);
}

static const char *answer_text(const struct cibloss *r)
{
	static const char *const kinds[] = { "unknown", "DRBD",	   "score",   "ban",
					     "missing", "failure", "setting", "constraint",
					     "masked",	"unready", "probe",   "capacity" };
	const struct cibobstacle *o = &causes.cause[0].obstacle;
	static char text[1024];

	if (!r->known || r->down == 0)
		(void)snprintf(text, sizeof(text), "%s", r->failure);
	else if (r->down == r->intended)
		(void)snprintf(text, sizeof(text), "%s: intended", r->names);
	else
		(void)snprintf(text, sizeof(text), "%s: %s %s%s%s", r->names, kinds[o->kind],
			       o->name, o->owner[0] != 0 ? " of " : "", o->owner);
	return text;
}

static struct cibloss ask(const char *cib, uint32_t node_id, uint32_t timeout_ms)
{
	struct cibloss_question q = { .causes = &causes };
	struct cibloss_cluster cluster;
	struct cibloss r;

	(void)members_add(&q.nodes, node_id);
	cibloss_open(&cluster, cib, timeout_ms);
	r = cibloss_of(&cluster, &q);
	cibloss_close(&cluster);
	return r;
}

static const char *lost_with(xmlNode *cib, uint32_t node_id)
{
	struct cibloss r = ask(scheduler_text(cib), node_id, SCHEDULER_WAIT_MS);

	return answer_text(&r);
}

static void check_rows(const struct row *rows, size_t count)
{
	uint32_t wrong = 0;

	for (size_t i = 0; i < count; i++) {
		const char *got = lost_with(scheduler_cib(rows[i].nodes, rows[i].edit), 1);

		if (strcmp(got, rows[i].expected) == 0)
			continue;
		print_error("row %zu: '%s', but expected '%s'\n", i, got, rows[i].expected);
		wrong++;
	}
	assert_int_equal(wrong, 0);
}

static void without_an_answer_nothing_is_known(void **)
{
	static const struct {
		const char *script, *failure;
		uint32_t timeout_ms;
	} cases[] = {
		{ "exit 78", "crm_simulate has failed", SCHEDULER_WAIT_MS },
		{ "exit 1", "crm_simulate has failed", SCHEDULER_WAIT_MS },
		{ "exit 0", "crm_simulate has failed", SCHEDULER_WAIT_MS },
		{ "exec /bin/sleep 600", "crm_simulate did not answer in time", 200 },
	};
	const char *cib = scheduler_text(cibxml_read("tests/golden/cib/running.xml"));
	struct cibloss r;

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		scheduler_replace(cases[i].script);
		r = ask(cib, 1, cases[i].timeout_ms);
		scheduler_replace(nullptr);
		assert_false(r.known);
		assert_string_equal(r.failure, cases[i].failure);
	}
	is_missing = true;
	r = ask(cib, 1, SCHEDULER_WAIT_MS);
	is_missing = false;
	assert_string_equal(r.failure, "crm_simulate cannot be run");
	assert_false(ask("<cib", 1, SCHEDULER_WAIT_MS).known);
}

static void constraints_and_states_keep_services_down(void **)
{
	static const struct row rows[] = {
		{ 2, "", { nullptr } },
		{ 2, "db and app: setting standby of node2", { ON("2", "standby", "on") } },
		{ 2, "db and app: constraint no", { BAN("no", "db-clone", "2") } },
		{ 2,
		  "db and app: constraint no",
		  { BAN("no", "db-clone", "2"), ID("no"), "role=Master" } },
		{ 2, "app: constraint no", { BAN("no", "app", "2") } },
		{ 2, "app: ban app", { BAN("cli-ban-app-on-node2", "app", "2") } },
		{ 3, "", { ON("2", "standby", "on") } },
		{ 3, "db and app: score db-clone", { ON("2", "standby", "on"), UNSCORED("3") } },
		{ 3,
		  "db and app: score db-clone",
		  { ON("2", "maintenance", "true"), UNSCORED("3") } },
		{ 2,
		  "app: failure app of node2",
		  { ON("2", "fail-count-app#start_0", "INFINITY") } },
		{ 2, "", { ON("2", "fail-count-app#monitor_10000", "1") } },
		{ 2,
		  "app: constraint net",
		  { ON("2", "ping", "0"), BAN_IF("net", "app", "", NO_PING) } },
		{ 2, "", { ON("2", "ping", "1"), BAN_IF("net", "app", "", NO_PING) } },
		{ 2, "app: setting symmetric-cluster", { OPT_IN } },
		{ 2,
		  "app: capacity placement-strategy",
		  { PROPERTY("placement-strategy", "balanced"), CPUS(ID("app") "|" ID("1")) } },
		{ 3,
		  "",
		  { WEB, BAN_IF("dc", "web", "", "attribute='#is_dc' operation='eq' value='false'"),
		    "//node_state[@id='2']", "expected=down" } },
		/* Only the obstacle that matters is named. */
		{ 2,
		  "app: constraint no",
		  { WEB, BAN("cli-ban-web", "web", "1"), BAN("no", "app", "2"),
		    BAN("z", "web", "1") } },
		{ 2, "app: constraint no", { TICKET, BAN("no", "app", "2") } },
		/* These stop anyway. */
		{ 2,
		  "",
		  { TICKET, BAN("no", "app", "2"), THEN, "//ticket_state", "granted=false" } },
		{ 2, "", { THEN, SET("app", "target-role", "Stopped") } },
		/* This one is about to start. */
		{ 2, "web: constraint no", { THEN, WEB, BAN("no", "web", "2") } },
		{ 2, "", { THEN, "/cib", "have-quorum=0" } },
		{ 2,
		  "app: constraint no",
		  { BAN("no", "app", "2"), THEN, "/cib", "have-quorum=0" } },
		{ 2, "", { THEN, PROPERTY("maintenance-mode", "true") } },
		{ 2, "", { THEN, ON("1", "maintenance", "true") } },
		{ 2,
		  "db and app: setting standby of --$(a) %s;",
		  { "//*[@uname='node2']", "uname=--$(a) %s;", ON("2", "standby", "on") } },
	};

	skip_without_scheduler();
	check_rows(rows, ARRAY_SIZE(rows));
}

static void promotion_scores_count_as_their_agents_mean_them(void **)
{
	static const struct row rows[] = {
		{ 2, "db and app: score db-clone", { SCORED("2", "-1000") } },
		{ 2, "db and app: score db-clone", { UNSCORED("2") } },
		{ 2, "", { UNSCORED("2"), ID("db"), "type=mariadb" } },
		{ 2, "", { UNSCORED("2"), SET("db-clone", "clone-max", "1") } },
		{ 2, "", { IS_DRBD, THEN, SCORED("2", "10000") } },
		{ 2, "db and app: DRBD db-clone", { IS_DRBD, SCORED("2", "10") } },
		{ 2, "db and app: DRBD db-clone", { IS_DRBD, SCORED("2", "1000") } },
		{ 3, "", { IS_DRBD, SCORED("2", "1000"), SCORED("3", "10") } },
		{ 2, "db and app: DRBD db-clone", { IS_DRBD, SCORED("2", "10000"), BY_DRBD } },
		{ 2, "", { IS_DRBD, DROPS_SCORE("true") } },
		{ 2, "db and app: DRBD db-clone", { IS_DRBD, DROPS_SCORE("true"), BY_DRBD } },
		{ 2, "db and app: DRBD db-clone", { IS_DRBD, DROPS_SCORE("unexpected") } },
		/* This agent sets no scores, and a constraint promotes it. */
		{ 2,
		  "db and app: score db-clone",
		  { UNSCORED("1"), UNSCORED("2"),
		    CONSTRAINT(LOCATION("p", "db-clone", "1", "score='9' role='Master'")) } },
	};

	skip_without_scheduler();
	check_rows(rows, ARRAY_SIZE(rows));
}

static void some_losses_are_intended(void **)
{
	static const struct row rows[] = {
		{ 2, "web: intended", { WEB, PIN("web", "2") } },
		{ 3, "web: intended", { WEB, ID("web-at"), "resource-discovery=exclusive" } },
		{ 3,
		  "web: intended",
		  { WEB,
		    BAN_IF("only", "web", "", "attribute='#uname' operation='ne' value='node1'"),
		    ID("only"), "resource-discovery=never" } },
		{ 2, "web: intended", { WEB, THEN, SET("web", "is-managed", "false") } },
		{ 2, "app: constraint no", { WEB, PIN("web", "2"), BAN("no", "app", "2") } },
		{ 3, "web: ban web", { WEB, PIN("web", "3"), BAN("cli-ban-web", "web", "2") } },
	};

	skip_without_scheduler();
	check_rows(rows, ARRAY_SIZE(rows));
}

static void groups_clones_and_remote_nodes(void **)
{
	static const struct row rows[] = {
		{ 2,
		  "a, b, c and 1 more: constraint no",
		  { RESOURCES("<group id='g'>" DUMMY("a") DUMMY("b") DUMMY("c")
				      DUMMY("d") "</group>"),
		    BAN("no", "g", "2") } },
		{ 2, "", { CLONED("web") } },
		{ 2, "web: constraint no", { CLONED("web"), BAN("no", "web-clone", "2") } },
		{ 2,
		  "web: unknown ",
		  { CLONED("web"), SET("web-clone", "globally-unique", "true") } },
		{ 2,
		  "",
		  { CLONED("web"), SET("web-clone", "globally-unique", "true"), ID("web"),
		    "class=lsb" } },
		{ 2, "", { FAR, THEN, THEN } },
		{ 2,
		  "node-far and web: constraint no",
		  { FAR, BAN("no", "node-far", "2"), THEN, THEN } },
	};

	skip_without_scheduler();
	check_rows(rows, ARRAY_SIZE(rows));
}

static void guest_nodes_and_bundles(void **)
{
	static const struct {
		uint32_t node_id;
		const char *expected, *path, *edit;
	} cases[] = {
		{ 1, "", "/cib", "dc-uuid=1" },
		{ 2, "", "/cib", "dc-uuid=2" },
		{ 1, "vm: constraint no", BAN("no", "vm", "2") },
		{ 1, "single-box: constraint no",
		  BAN_IF("no", "single-box", "",
			 "attribute='#uname' operation='ne' value='node1'") },
		{ 2, "db: constraint no", BAN("no", "db-bundle", "1") },
	};

	skip_without_scheduler();
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		xmlNode *cib = cibxml_read("tests/golden/cib/guests.xml");

		edit(cib->doc, ID("1"),
		     "<instance_attributes id='n1'><nvpair id='n1-db' name='master-db' "
		     "value='5'/></instance_attributes>");
		edit(cib->doc, cases[i].path, cases[i].edit);
		assert_string_equal(lost_with(cib, cases[i].node_id), cases[i].expected);
	}
}

static void node_states_may_hold_times(void **)
{
	xmlNode *cib = cibxml_read("tests/golden/cib/running.xml");
	struct cibrunning a;

	edit(cib->doc, "//node_state", "in_ccm=1798292799");
	edit(cib->doc, "//node_state", "crmd=1798292799");
	cibrunning_open(&a, cib);
	assert_int_equal(cibrunning_count(&a, cibxml_find(a.c.ids, "db"), ROLE_STARTED), 2);
	cibsimulate_lose_node(&a.c, cib, cibxml_child(a.c.status, "node_state"));
	assert_string_equal(cibxml_attribute(cib, "dc-uuid"), "2");
	cibrunning_close(&a);
}

static void node2_is_banned_if_obstacles_keep_all_services_away(void **)
{
	static const struct {
		bool banned;
		const char *edit[12];
	} cases[] = {
		{ false, { nullptr } },
		{ true, { BAN("no", "db-clone", "2") } },
		{ true,
		  { ON("2", "ping", "0"), BAN_IF("net", "db-clone", "role='Master'", NO_PING) } },
		{ false, { WEB, BAN("no", "db-clone", "2") } },
		{ false, { UNSCORED("2"), BAN("no", "app", "3") } },
		/* Together with node3 it could serve. */
		{ false,
		  { CLONED("fs"), SET("fs-clone", "clone-min", "2"),
		    CONSTRAINT("<rsc_order id='o' first='fs-clone' then='app'/>"),
		    ID("db-clone") "|" ID("with-db"), "", BAN("no", "app", "3") } },
	};

	skip_without_scheduler();
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct cibloss_cluster cluster;

		cibloss_open(&cluster, scheduler_text(scheduler_cib(3, cases[i].edit)),
			     SCHEDULER_WAIT_MS);
		if (cibloss_is_banned(&cluster, 2) != cases[i].banned)
			fail_msg("case %zu", i);
		cibloss_close(&cluster);
	}
}

static void a_sound_failover_takes_one_pass_without_a_replay(void **)
{
	static const char *const edits[] = { WEB, "/cib", "validate-with=pacemaker-3.2", nullptr };
	const struct cibloss_question nothing = {}, node1 = { .nodes = { 1, { 1 } } };
	struct cibloss_cluster l;
	struct cibloss r;

	skip_without_scheduler();
	cibloss_open(&l, scheduler_text(scheduler_cib(2, edits)), SCHEDULER_WAIT_MS);
	(void)cibloss_of(&l, &nothing);
	/* This script fails for a replay, for a CIB without a schema, and when it runs again. */
	scheduler_replace("case $* in *--simulate*) exit 78 ;; esac\n"
			  "/bin/grep -q 'validate-with=.pacemaker' $3 || exit 78\n"
			  "echo 'exit 78' >$0; exec /usr/sbin/crm_simulate \"$@\"");
	r = cibloss_of(&l, &node1);
	scheduler_replace(nullptr);
	assert_string_equal(answer_text(&r), "");
	assert_true(r.some_move);
	cibloss_close(&l);
}

static void the_scheduler_accepts_a_recorded_transition_as_done(void **)
{
	const char *failure = nullptr;
	xmlNode *cib;

	skip_without_scheduler();
	cib = cibxml_read("tests/golden/cib/database.xml");
	for (int pass = 0; pass < 2; pass++) {
		xmlNode *graph = cibsimulate_plan(cib, clock_now_ms() + SCHEDULER_WAIT_MS,
						  &failure);

		assert_non_null(graph);
		assert_int_equal(cibgraph_record_all(cib, graph), pass == 0);
		cibxml_free(graph);
	}
	cibxml_free(cib);
}

/* crm_simulate would put its working copy into that directory. */
static void a_simulation_needs_no_disk(void **)
{
	const struct row sound = { 2, "", { nullptr } };
	xmlNode *cib = scheduler_cib(sound.nodes, sound.edit);
	const char *got;

	assert_int_equal(setenv("CIB_shadow_dir", "/dev/null/nowhere", 1), 0);
	got = lost_with(cib, 1);
	assert_int_equal(unsetenv("CIB_shadow_dir"), 0);
	assert_string_equal(got, sound.expected);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_scheduler_accepts_a_recorded_transition_as_done),
		cmocka_unit_test(without_an_answer_nothing_is_known),
		cmocka_unit_test(constraints_and_states_keep_services_down),
		cmocka_unit_test(promotion_scores_count_as_their_agents_mean_them),
		cmocka_unit_test(a_simulation_needs_no_disk),
		cmocka_unit_test(some_losses_are_intended),
		cmocka_unit_test(groups_clones_and_remote_nodes),
		cmocka_unit_test(guest_nodes_and_bundles),
		cmocka_unit_test(node_states_may_hold_times),
		cmocka_unit_test(node2_is_banned_if_obstacles_keep_all_services_away),
		cmocka_unit_test(a_sound_failover_takes_one_pass_without_a_replay),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
