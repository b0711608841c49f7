/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl health` distinguishes a heuristic that follows the primary from one that shows a fault.
 */
#include "fixture_causes.h"
#include "qarbctl/health/health.h"
#include "qarbd/service/ipc_server.h"

static struct peer_status *const peer = shown.status.arb.disk[0].peer;
static const struct check_config role = { "exec_a", "/opt/is-primary shipping", .score = 1 };

/* Node 1 serves. Node 2 fails the check with this exit status. */
static void ask_with(struct lab *l, uint32_t asked, const struct check_config *c, int32_t code)
{
	const struct check_state result = { .passes = asked == 0,
					    .last = { .result = CHECK_FAILED, .code = code } };
	struct ipc_status *s = &shown.status;

	cluster_ask(l, asked, 0);
	s->arb.policy.fitness_only_ranks = check_is_exec(c);
	s->fitness = (struct fitness){ .count = 1, .known = true, .fit = result.passes };
	(void)snprintf(s->failing, sizeof(s->failing), "%s", result.passes ? "" : c->name);
	rolecheck_add(s, c, &result);
	peer[0].weight = 5;
	peer[1].fit = false;
	peer[1].score_max = 1;
}

static void assert_judged(enum health_verdict verdict, enum problem_id id)
{
	const struct health *h = health_judge(&shown);

	assert_int_equal(h->verdict, verdict);
	assert_true(health_has(h, id));
	assert_int_equal(h->fatal_nodes, 0);
}

static void only_the_standby_may_fail_a_check_of_the_role(void **state)
{
	struct lab *l = cluster_new(pair);

	(void)state;
	for (uint32_t asked = 0; asked < 2; asked++) {
		ask_with(l, asked, &role, 1);
		assert_judged(HEALTH_HEALTHY, PROBLEM_LESS_PREFERRED);
		peer[1].weight = 6;
		assert_judged(HEALTH_AT_RISK, PROBLEM_NOT_FIT);
		ask_with(l, asked, &role, 1);
		peer[0].fit = false;
		assert_judged(HEALTH_AT_RISK, PROBLEM_NOT_FIT);
		ask_with(l, asked, &role, 1);
		peer[1].score_max = 2;
		assert_judged(HEALTH_AT_RISK, PROBLEM_NOT_FIT);
	}
	free(l);
}

static void a_fault_of_the_standby_is_a_risk(void **state)
{
	static const struct check_config faults[] = {
		{ "exec_a", "/bin/ping -c 1 192.0.2.1", .score = 1 },
		{ "exec_a", "/bin/sh -c 'fping a || fping b'", .score = 1 },
		{ "exec_a", "/opt/check_gw.sh", .score = 1 },
		{ "exec_Router", "/opt/check", .score = 1 },
		{ "data", "/opt/check", .score = 1 },
	};
	struct lab *l = cluster_new(pair);

	(void)state;
	for (uint32_t i = 0; i < 2 * ARRAY_SIZE(faults); i++) {
		ask_with(l, i % 2, &faults[i / 2], 1);
		assert_judged(HEALTH_AT_RISK, PROBLEM_NOT_FIT);
	}
	ask_with(l, 1, &role, 127);
	assert_judged(HEALTH_AT_RISK, PROBLEM_NOT_FIT);
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_the_standby_may_fail_a_check_of_the_role),
		cmocka_unit_test(a_fault_of_the_standby_is_a_risk),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
