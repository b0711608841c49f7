/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which node counts as idle when the whole cluster is stopped. */
#include "fixture_evict.h"

/* Node 1 has a weight. returns: the slot that node 2 names as having served later. */
static uint8_t named_after_stop(bool node2_runs_a_service)
{
	struct lab *l = lab_of(2);
	struct bridge_facts facts[] = { good_facts(l), good_facts(l) };
	struct bridge_facts stopping = good_facts(l);
	uint8_t named;

	l->policy.cold_start = COLD_START_LAST;
	facts[0].weight = 10;
	facts[1].running = node2_runs_a_service;
	stopping.unable = UNABLE_SHUTDOWN;
	for (uint32_t i = 0; i < l->count; i++) {
		send_event(l, i, &(struct event){ .type = EVENT_CONFIG, .u.policy = l->policy });
		send_facts(l, i, &facts[i]);
	}
	lab_run(l, 3000);
	for (uint32_t i = 0; i < l->count; i++)
		send_facts(l, i, &stopping);
	lab_run(l, 1000);
	named = slot_idle_since(&l->disk[1]);
	free(l);
	return named;
}

static void a_node_whose_services_have_no_weight_is_not_idle(void **)
{
	assert_int_equal(named_after_stop(false), 0);
	assert_int_equal(named_after_stop(true), SLOT_NONE);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_node_whose_services_have_no_weight_is_not_idle),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
