/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl health` and what qarbd reports about this node's network. */
#include "fixture_health.h"
#include "qarbctl/health/health.h"

static struct lab *healthy_pair(void)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	health_of(l, 0, 0);
	assert_int_equal(health_judge(&shown)->problem_count, 0);
	return l;
}

static void a_lost_card_puts_the_cluster_at_risk(void **)
{
	struct lab *l = healthy_pair();
	const struct health *h;

	(void)strcpy(shown.status.lost_card, "eth1");
	(void)strcpy(shown.status.lost_card_address, "192.0.2.9");
	h = health_judge(&shown);
	assert_int_equal(h->verdict, HEALTH_AT_RISK);
	assert_string_equal(h->problem,
			    "node1 has lost eth1, the card of the service address 192.0.2.9");
	free(l);
}

static void a_short_token_needs_the_quick_timers(void **)
{
	struct lab *l = healthy_pair();
	struct ipc_status *s = &shown.status;
	const struct health *h;

	s->link_kept_ms = 700;
	s->link_return_ms = 2400;
	assert_int_equal(health_judge(&shown)->problem_count, 0);
	s->arb.policy.token_ms = 1000;
	s->arb.policy.consensus_ms = 1200;
	s->link_kept_ms = 100;
	s->link_return_ms = 1200;
	h = health_judge(&shown);
	assert_true(health_has(h, PROBLEM_LINK_TIMERS));
	for (uint32_t i = 0; i < h->problem_count; i++)
		if (h->problems[i]->id == PROBLEM_LINK_TIMERS)
			assert_non_null(strstr(h->problems[i]->text, "beyond 0.7 s"));
	s->link_return_ms = 400;
	assert_false(health_has(health_judge(&shown), PROBLEM_LINK_TIMERS));
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_lost_card_puts_the_cluster_at_risk),
		cmocka_unit_test(a_short_token_needs_the_quick_timers),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
