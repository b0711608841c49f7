/* SPDX-License-Identifier: GPL-2.0-or-later */
/* With ffsplit, a ring with half of the votes needs each member, even one without the arbiter. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "fixture_evict.h"

static struct lab *lab_of_four(void)
{
	struct lab *l = lab_of(4);

	l->policy.algorithm = ALGORITHM_FFSPLIT;
	for (uint32_t i = 0; i < 4; i++)
		send_event(l, i, &(struct event){ .type = EVENT_CONFIG, .u.policy = l->policy });
	lab_run(l, 1000);
	return l;
}

static void keep_first(struct lab *l, uint32_t count)
{
	for (uint32_t i = 0; i < 4; i++) {
		l->node[i].up = i < count;
		if (i < count)
			lab_view(l, i, 6, all, count);
	}
	lab_run(l, 5000);
}

static void serve(struct lab *l, uint32_t i)
{
	send_event(l, i, &(struct event){ .type = EVENT_WEIGHT, .u.weight = 1 });
}

/* Node 2 loses its disk, and Pacemaker loses that node. */
static struct lab *lab_with_silent_member(uint32_t members, uint32_t serving_index)
{
	struct lab *l = lab_of_four();

	serve(l, serving_index);
	keep_first(l, members);
	lose_disk(l, 1);
	wait_evict(l);
	return l;
}

static void a_half_that_serves_evicts_a_member_only_by_hand(void **)
{
	struct lab *l = lab_with_silent_member(2, 0);

	assert_int_equal(l->node[0].orders, 0);
	assert_int_equal(held(&l->node[0], l->now_ms, 2), EVICT_GATE_NEEDED);
	assert_int_equal(ask(l, 0, 2, EVICT_ASK_EVICT), EVICT_GATE_OPEN);
	free(l);
}

static void a_half_spares_even_the_member_that_has_all_services(void **)
{
	struct lab *l = lab_with_silent_member(2, 1);

	assert_int_equal(held(&l->node[0], l->now_ms, 2), EVICT_GATE_NEEDED);
	free(l);
}

static void three_of_four_evict_a_member(void **)
{
	struct lab *l = lab_with_silent_member(3, 0);

	assert_int_equal(l->node[0].orders, 1);
	free(l);
}

static void split_into_halves(struct lab *l)
{
	for (uint32_t i = 0; i < 4; i++)
		lab_view(l, i, 6, all + i / 2 * 2, 2);
	lab_run(l, 5000);
}

static void the_last_half_wins_although_a_member_lacks_the_disk(void **)
{
	struct lab *l = lab_of_four();

	lose_disk(l, 1);
	keep_first(l, 2);
	assert_int_equal(l->node[0].last_poll, ANSWER_YES);
	free(l);
}

static void one_half_wins_if_each_has_a_member_without_the_disk(void **)
{
	struct lab *l = lab_of_four();

	lose_disk(l, 1);
	lose_disk(l, 3);
	split_into_halves(l);
	assert_int_equal(l->node[0].last_poll, ANSWER_YES);
	assert_int_equal(l->node[2].last_poll, ANSWER_NO);
	free(l);
}

static void a_complete_half_wins_against_one_that_is_not(void **)
{
	struct lab *l = lab_of_four();

	serve(l, 0);
	lose_disk(l, 1);
	split_into_halves(l);
	assert_int_equal(l->node[0].last_poll, ANSWER_NO);
	assert_int_equal(l->node[2].last_poll, ANSWER_YES);
	free(l);
}

static enum vote_reason reported_reason(const struct lab *l, uint32_t i)
{
	static struct arb_status s;

	arb_report(&l->node[i].arb, l->now_ms, &s);
	return s.reason;
}

static void a_node_without_the_vote_does_not_blame_a_disk_that_is_back(void **)
{
	struct lab *l = lab_of_four();

	lose_disk(l, 0);
	lab_run(l, 3000);
	keep_first(l, 1);
	assert_int_equal(reported_reason(l, 0), REASON_NO_ARBITER);
	l->node[0].path = true;
	lab_run(l, 5000);
	assert_int_equal(reported_reason(l, 0), REASON_SYNC_TIMEOUT);
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_half_that_serves_evicts_a_member_only_by_hand),
		cmocka_unit_test(a_half_spares_even_the_member_that_has_all_services),
		cmocka_unit_test(three_of_four_evict_a_member),
		cmocka_unit_test(the_last_half_wins_although_a_member_lacks_the_disk),
		cmocka_unit_test(one_half_wins_if_each_has_a_member_without_the_disk),
		cmocka_unit_test(a_complete_half_wins_against_one_that_is_not),
		cmocka_unit_test(a_node_without_the_vote_does_not_blame_a_disk_that_is_back),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
