/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl health` and the findings of qarb-crm, which is a mock here. */
#include "fixture_causes.h"
#include "qarbctl/health/health.h"
#include "sys/child.h"

static struct {
	int code;
	const char *output;
	uint32_t runs, takes_ms;
	char rules[2048];
	uint64_t now_ms;
} crm;

int __wrap_child_run(const char *const argv[], const struct child_options *o, char **output);
uint64_t __wrap_clock_now_ms(void);
void __wrap_detect_links(struct health *h);
[[gnu::alias("__wrap_detect_links")]]
void __wrap_detect_pauses(struct health *h);
void __wrap_detect_unmanaged(struct health *h);
[[gnu::alias("__wrap_detect_unmanaged")]]
void __wrap_detect_failed_actions(struct health *h);

void __wrap_detect_unmanaged(struct health *)
{
}

void __wrap_detect_links(struct health *)
{
}

void __wrap_detect_this_node(struct health *h);

void __wrap_detect_this_node(struct health *)
{
}

int __wrap_child_run(const char *const argv[], const struct child_options *o, char **output)
{
	assert_string_equal(strrchr(argv[0], '/'), "/qarb-crm");
	assert_in_range(o->timeout_ms, 1, 15000);
	crm.runs++;
	if (cluster_cib != nullptr) {
		char given[16] = "";

		assert_true(pread(o->input_fd, given, sizeof(given) - 1, 0) > 0);
		assert_memory_equal(given, cluster_cib, strlen(given));
	}
	for (crm.rules[0] = 0; *argv != nullptr; argv++)
		(void)snprintf(strchr(crm.rules, 0), 64, " %.60s ", *argv);
	*output = strdup(crm.output);
	return crm.takes_ms > o->timeout_ms ? CHILD_TIMED_OUT : crm.code;
}

uint64_t __wrap_clock_now_ms(void)
{
	return crm.now_ms;
}

static const struct health *examine(int code, const char *output)
{
	crm.code = code;
	crm.output = output;
	crm.now_ms += 60000;
	cluster_cib = text_make("<cib epoch='%u'><status/></cib>", (unsigned)crm.now_ms);
	return health_examine(&shown);
}

static void the_findings_of_qarb_crm_reach_the_verdict(void **)
{
	struct lab *l = cluster_new(pair);
	const struct health *h;

	cluster_ask(l, 0, 0);
	assert_int_equal(examine(0, "")->problem_count, 0);
	h = examine(7, "warning\tfencing-delay\ta delay\tremove it\n"
		       "error\tnode-unfenced\tno device can fence {node} %s\tadd one\n"
		       "error\tnode-names\n\nerror");
	assert_int_equal(h->problem_count, 2);
	assert_string_equal(h->problem, "no device can fence {node} %s");
	assert_string_equal(h->advice, "add one");
	assert_int_equal(h->fatal_nodes, h->members);
	h = examine(6, "warning\tfencing-delay\ta delay\tremove it\n");
	assert_int_equal(h->verdict, HEALTH_HEALTHY);
	assert_non_null(find(h, "fence-delay"));
	/* A change of a fence device can restart services, so it is not advised here. */
	assert_null(strstr(crm.rules, " device-delay "));
	assert_non_null(find(examine(6, "warning\tworkload-colocation\ta\tb\n"), "cib-warning"));
	assert_non_null(find(examine(7, "error\tworkload-colocation\ta\tb\n"), "cib-error"));
	assert_non_null(find(examine(6, "warning\tend-consensus-timeouts\ta\tb\n"), "cib-warning"));
	assert_non_null(strstr(crm.rules, " end-consensus-timeouts "));
	assert_non_null(strstr(crm.rules, " --cib=/dev/stdin  --live "));
	assert_int_equal(examine(7, "error\tnode-names\ta\tb\n")->verdict, HEALTH_AT_RISK);
	assert_non_null(find(examine(7, "error\tno-quorum-ignore\ta\tb\n"), "quorum-ignored"));
	free(l);
}

static void every_rule_that_can_find_an_error_is_run(void **)
{
	FILE *table = fopen("crm-snippets/rules/rules.h", "re");
	struct lab *l = cluster_new(pair);
	char line[256], rule[64], severity[16];
	uint32_t count = 0;

	cluster_ask(l, 0, 0);
	(void)examine(0, "");
	assert_non_null(table);
	while (fgets(line, sizeof(line), table) != nullptr) {
		if (sscanf(line, " X(%*[^,], \"%63[^\"]\", SEVERITY_%15[A-Z]", rule, severity) !=
			    2 ||
		    strcmp(severity, "ERROR") != 0)
			continue;
		/* The scheduler finds the services that cannot fail over. */
		assert_int_equal(strstr(crm.rules, text_make(" %s ", rule)) == nullptr,
				 strcmp(rule, "infinity-preference") == 0);
		count++;
	}
	assert_int_not_equal(count, 0);
	assert_int_equal(fclose(table), 0);
	free(l);
}

static void qarb_crm_is_not_run_again_for_the_same_cib(void **)
{
	struct lab *l = cluster_new(pair);

	cluster_ask(l, 0, 0);
	crm.runs = 0;
	(void)examine(7, "error\tnode-names\ta\tb\n");
	crm.now_ms += 60000;
	assert_int_equal(health_examine(&shown)->verdict, HEALTH_AT_RISK);
	assert_int_equal(crm.runs, 1);
	free(l);
}

static void health_does_not_wait_for_pacemaker(void **)
{
	static const int codes[] = { CHILD_TIMED_OUT, CHILD_NOT_RUN, COMMAND_NOT_PERMITTED };
	struct lab *l = cluster_new(pair);

	cluster_ask(l, 0, 0);
	for (size_t i = 0; i < ARRAY_SIZE(codes); i++)
		assert_non_null(find(examine(codes[i], ""), "cib-unchecked"));
	crm.runs = 0;
	crm.now_ms += 1000;
	assert_non_null(find(health_examine(&shown), "cib-unchecked"));
	cluster_cut(0, 0, nullptr);
	lab_run(l, 5000);
	cluster_ask(l, 0, 0);
	(void)examine(0, "");
	assert_int_equal(crm.runs, 0);
	free(l);
}

static void a_node_that_fence_qarb_cannot_fence_is_not_survived(void **)
{
	static const char alone[] = "warning\tfence-qarb-alone\ta\tb\n";
	struct lab *l = cluster_new(pair);
	struct peer_status *node = shown.status.arb.disk[0].peer;
	const struct health *h;

	cluster_ask(l, 0, 0);
	/* Without the key, the agent has unsafe_silence, or qarb-crm finds an error. */
	assert_int_equal(examine(6, alone)->verdict, HEALTH_HEALTHY);
	assert_non_null(strstr(crm.rules, " fence-qarb-alone "));
	shown.status.arb.evict.watchdog_ms = 5000;
	node[0].watchdog_armed = true;
	assert_int_equal(examine(0, "")->verdict, HEALTH_HEALTHY);
	h = examine(6, alone);
	assert_int_equal(h->verdict, HEALTH_UNPROTECTED);
	assert_string_equal(h->problem,
			    "fencing relies on fence_qarb, but node2 has no armed watchdog");
	assert_int_equal(h->fatal_nodes, h->members);
	node[1].watchdog_armed = true;
	assert_int_equal(examine(6, alone)->verdict, HEALTH_HEALTHY);

	shown.status.arb.evict.watchdog_ms = 0;
	node[0].watchdog_armed = false;
	(void)snprintf(shown.status.watchdog_failure, sizeof(shown.status.watchdog_failure),
		       "busy");
	assert_int_equal(examine(0, "")->fatal_nodes, 0);
	h = examine(6, alone);
	assert_string_equal(problem_types[h->problems[0]->id].code, "no-watchdog");
	assert_int_equal(h->fatal_nodes, h->members);
	free(l);
}

static void a_slow_node_is_checked(void **)
{
	struct lab *l = cluster_new(pair);

	cluster_ask(l, 0, 0);
	crm.takes_ms = 9000;
	assert_int_equal(examine(0, "")->problem_count, 0);
	crm.takes_ms = 0;
	free(l);
}

static int print_without_qarb_crm(int, char **)
{
	const struct health *h = examine(COMMAND_FAILED, "");

	health_print(h, NODES_MAX);
	status_emit(h, FORM_JSON);
	return 0;
}

static void what_was_not_checked_is_neither_promised_nor_denied(void **)
{
	struct lab *l = cluster_new(pair);

	cluster_ask(l, 0, 0);
	assert_int_equal(call(print_without_qarb_crm, "health", nullptr), 0);
	assert_printed("survives one of:  the loss of arbiter w1\n"
		       "not checked:      the loss of node1 or node2\n"
		       "                  a network split\n");
	assert_printed("\"node_loss\": false");
	assert_printed("\"split\": false");
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_was_not_checked_is_neither_promised_nor_denied),
		cmocka_unit_test(a_slow_node_is_checked),
		cmocka_unit_test(the_findings_of_qarb_crm_reach_the_verdict),
		cmocka_unit_test(every_rule_that_can_find_an_error_is_run),
		cmocka_unit_test(qarb_crm_is_not_run_again_for_the_same_cib),
		cmocka_unit_test(health_does_not_wait_for_pacemaker),
		cmocka_unit_test(a_node_that_fence_qarb_cannot_fence_is_not_survived),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
