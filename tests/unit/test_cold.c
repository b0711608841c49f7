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

/* Both nodes lose power, and node 2 boots alone.  returns: the primary that it reports. */
static uint32_t boot_second_node(struct lab *l, uint64_t host_life, uint64_t ring)
{
	static const uint32_t second[] = { 2 };
	static struct arb_status s;

	l->node[0].up = false;
	lab_start(l, 1, host_life);
	lab_view(l, 1, ring, second, 1);
	for (int i = 0; i < 600 && (i < 10 || l->node[1].last_poll != ANSWER_YES); i++) {
		lab_run(l, 100);
		arb_report(&l->node[1].arb, l->now_ms, &s);
		if (s.adopt_at_ms != 0)
			assert_int_not_equal(s.reason, REASON_NO_ARBITER);
	}
	assert_int_equal(l->node[1].last_poll, ANSWER_YES);
	lab_run(l, 10000);
	return s.last_primary;
}

static void a_boot_finds_the_primary_of_the_last_grant(void **)
{
	for (uint32_t promoted = 0; promoted <= 1; promoted++) {
		struct lab *l = lab_of(2);
		struct event e = { .type = EVENT_WEIGHT,
				   .u.weight = WEIGHT_PROMOTED - 1 + promoted };

		send_event(l, 0, &e);
		lab_run(l, 2000);
		assert_int_equal(boot_second_node(l, 202, 13), promoted);
		/* Its slot still has that weight, but node 2 has gone on without it. */
		assert_int_equal(boot_second_node(l, 203, 17), 0);
		free(l);
	}
}

static void a_node_that_is_promoted_forgets_the_former_primary(void **)
{
	struct lab *l = lab_of(2);
	struct event promoted = { .type = EVENT_WEIGHT, .u.weight = WEIGHT_PROMOTED };
	struct event stopped = { .type = EVENT_WEIGHT };
	static struct arb_status s;

	send_event(l, 0, &promoted);
	lab_run(l, 2000);
	assert_int_equal(boot_second_node(l, 202, 13), 1);
	send_event(l, 1, &promoted);
	send_event(l, 1, &stopped);
	arb_report(&l->node[1].arb, l->now_ms, &s);
	assert_int_equal(s.last_primary, 0);
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_node_that_waits_reports_why),
		cmocka_unit_test(a_reload_with_any_ends_the_wait),
		cmocka_unit_test(a_boot_finds_the_primary_of_the_last_grant),
		cmocka_unit_test(a_node_that_is_promoted_forgets_the_former_primary),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
