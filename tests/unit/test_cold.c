/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cold_start, as status and the log show it. The stories cold-... have the decisions. */
#include "fixture_evict.h"
#include "model/weight.h"

static enum vote_reason reason_of(const struct lab *l, uint32_t i)
{
	static struct arb_status s;

	arb_report(&l->node[i].arb, l->now_ms, &s);
	return s.reason;
}

/* Node 1 had the vote last, and node 2 boots alone. */
static struct lab *stale_node_boots(void)
{
	static const uint32_t first[] = { 1 }, second[] = { 2 };
	struct lab *l = lab_of(2);

	l->node[1].up = false;
	lab_view(l, 0, 9, first, 1);
	lab_run(l, 5000);
	l->node[0].up = false;
	l->policy.cold_start = COLD_START_LAST;
	lab_start(l, 1, 202);
	lab_view(l, 1, 13, second, 1);
	lab_run(l, 10000);
	return l;
}

static void a_node_that_waits_reports_why(void **)
{
	struct lab *l = stale_node_boots();

	assert_int_equal(l->node[1].last_poll, ANSWER_NO);
	assert_true(lab_logged(&l->node[1], LOG_COLD_START));
	assert_int_equal(reason_of(l, 1), REASON_COLD_START);
	lose_disk(l, 1);
	lab_run(l, 2000);
	assert_int_equal(reason_of(l, 1), REASON_NO_ARBITER);
	l->node[1].path = true;
	lab_run(l, 2000);
	assert_int_equal(reason_of(l, 1), REASON_COLD_START);
	free(l);
}

static void a_reload_with_any_ends_the_wait(void **)
{
	struct lab *l = stale_node_boots();
	struct event e = { .type = EVENT_CONFIG, .u.policy = l->policy };

	e.u.policy.cold_start = COLD_START_ANY;
	send_event(l, 1, &e);
	lab_run(l, 1000);
	assert_int_equal(l->node[1].last_poll, ANSWER_YES);
	assert_int_equal(reason_of(l, 1), REASON_GRANTED);
	free(l);
}

/* Node 1 has that weight. Both nodes lose power, and node 2 boots alone.
 * returns: the seconds until it has the vote. */
static uint32_t boot_second_node(uint32_t weight, bool has_roles)
{
	static const uint32_t second[] = { 2 };
	struct lab *l = lab_of(2);
	struct event e = { .type = EVENT_WEIGHT, .u.weight = weight };
	struct bridge_facts facts = good_facts(l);
	uint32_t seconds = 0;

	send_event(l, 0, &e);
	lab_run(l, 2000);
	l->node[0].up = false;
	l->policy.cold_start = COLD_START_LAST;
	lab_start(l, 1, 202);
	lab_view(l, 1, 13, second, 1);
	facts.has_roles = has_roles;
	facts.unable = UNABLE_STOPPED;
	send_facts(l, 1, &facts);
	for (; l->node[1].last_poll != ANSWER_YES || seconds == 0; seconds++) {
		assert_true(seconds < 600);
		lab_run(l, 1000);
	}
	free(l);
	return seconds;
}

/* Release 1.1.0 has no other mark for a primary. */
static void a_standby_awaits_a_node_whose_slot_has_the_weight_of_a_primary(void **)
{
	assert_in_range(boot_second_node(WEIGHT_PROMOTED, true), 300, 360);
	assert_in_range(boot_second_node(WEIGHT_PROMOTED - 1, true), 1, 60);
	assert_in_range(boot_second_node(WEIGHT_PROMOTED, false), 1, 60);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_node_that_waits_reports_why),
		cmocka_unit_test(a_reload_with_any_ends_the_wait),
		cmocka_unit_test(a_standby_awaits_a_node_whose_slot_has_the_weight_of_a_primary),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
