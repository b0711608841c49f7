/* SPDX-License-Identifier: GPL-2.0-or-later */
/* No automatic eviction and no on_loss removes the last node that can run resources. */
#include "fixture_evict.h"
#include "core/evict/evict.h"

static void set_unable(struct lab *l, uint32_t i, enum unable unable)
{
	struct bridge_facts f = good_facts(l);

	f.unable = unable;
	send_facts(l, i, &f);
	lab_run(l, 500);
}

static void set_unfit(struct lab *l, uint32_t i)
{
	struct event e = { .type = EVENT_FITNESS, .u.fitness.score_max = 1 };

	send_event(l, i, &e);
}

static void configure(struct lab *l, bool on_score, enum self_act on_loss)
{
	struct event e = { .type = EVENT_CONFIG };
	struct event fit = { .type = EVENT_FITNESS,
			     .u.fitness = { .score = 1, .score_max = 1, .fit = true } };

	l->policy.evict_on_score = on_score;
	l->policy.on_loss = on_loss;
	e.u.policy = l->policy;
	for (uint32_t i = 0; i < l->count; i++) {
		send_event(l, i, &e);
		send_event(l, i, &fit);
	}
	lab_run(l, 1000);
}

/* Node 1 holds the eviction of node 2 back until its own standby ends. */
static void assert_evicted_after_the_standby(struct lab *l)
{
	wait_evict(l);
	wait_evict(l);
	assert_int_equal(l->node[0].orders, 0);
	assert_int_equal(l->node[0].arb.round.own.poison_count, 0);
	assert_int_equal(held(&l->node[0], l->now_ms, 2), EVICT_GATE_LAST_ABLE);
	set_unable(l, 0, UNABLE_NO);
	assert_int_not_equal(order_for(&l->node[0], 2)->id, 0);
	free(l);
}

static void an_unable_node_does_not_evict_a_silent_one(void **)
{
	for (enum unable why = UNABLE_STANDBY; why < UNABLE_COUNT; why++) {
		struct lab *l = lab_of(2);

		set_unable(l, 0, why);
		lose_disk(l, 1);
		assert_evicted_after_the_standby(l);
	}
}

static void a_silent_node_may_have_left_standby(void **)
{
	struct lab *l = lab_of(2);

	set_unable(l, 1, UNABLE_STANDBY);
	lose_disk(l, 1);
	set_unable(l, 0, UNABLE_STANDBY);
	assert_evicted_after_the_standby(l);
}

static void an_unable_node_does_not_evict_an_unfit_one(void **)
{
	struct lab *l = lab_of(2);

	configure(l, true, SELF_NOTHING);
	set_unable(l, 0, UNABLE_STANDBY);
	set_unfit(l, 1);
	assert_evicted_after_the_standby(l);
}

static void an_unfit_node_does_not_evict_the_only_fit_one(void **)
{
	struct lab *l = lab_of(2);

	lose_disk(l, 1);
	lab_run(l, 2 * (uint64_t)l->policy.dead_ms);
	set_unfit(l, 0);
	wait_evict(l);
	assert_int_equal(l->node[0].orders, 0);
	assert_int_equal(held(&l->node[0], l->now_ms, 2), EVICT_GATE_LAST_ABLE);
	free(l);
}

static void an_unable_node_evicts_if_a_third_node_can_serve(void **)
{
	struct lab *l = lab_of(3);

	set_unable(l, 0, UNABLE_STANDBY);
	lose_disk(l, 2);
	wait_evict(l);
	assert_int_equal(l->node[0].orders, 1);
	free(l);
}

static void the_administrator_may_evict_the_last_able_node(void **)
{
	struct lab *l = lab_of(2);

	set_unable(l, 0, UNABLE_STANDBY);
	assert_int_equal(ask(l, 0, 2, EVICT_ASK_EVICT), EVICT_GATE_OPEN);
	lab_run(l, 500);
	assert_int_not_equal(order_for(&l->node[0], 2)->id, 0);
	assert_false(order_for(&l->node[0], 2)->withdrawn);
	free(l);
}

static void an_order_is_withdrawn_if_no_able_node_remains(void **)
{
	struct lab *l = lab_evicting(2);

	set_unable(l, 0, UNABLE_STANDBY);
	assert_true(order_for(&l->node[0], 2)->withdrawn);
	free(l);
}

/* Node 2 has just got a reason for on_loss, and node 1 is in standby. */
static void assert_on_loss_waits(struct lab *l)
{
	wait_evict(l);
	assert_int_equal(l->node[1].self, SELF_NOTHING);
	assert_int_equal(held(&l->node[1], l->now_ms, 2), EVICT_GATE_LAST_ABLE);
}

static void on_loss_of_an_unfit_node_waits_for_an_able_one(void **)
{
	struct lab *l = lab_of(2);

	configure(l, false, SELF_REBOOT);
	set_unable(l, 0, UNABLE_STANDBY);
	set_unfit(l, 1);
	assert_on_loss_waits(l);
	set_unable(l, 0, UNABLE_NO);
	assert_int_equal(l->node[1].self, SELF_REBOOT);
	assert_int_equal(held(&l->node[1], l->now_ms, 2), EVICT_GATE_OPEN);
	free(l);
}

static void on_loss_of_the_last_able_node_waits_while_it_has_quorum(void **)
{
	struct lab *l = lab_of(2);

	configure(l, false, SELF_REBOOT);
	set_unable(l, 0, UNABLE_STANDBY);
	lose_disk(l, 1);
	assert_on_loss_waits(l);
	send_quorate(l, 1, false);
	assert_int_equal(l->node[1].self, SELF_REBOOT);
	free(l);
}

/* The bridge of node index i reports that no node could take over from node 2. */
static void set_no_successor(struct lab *l, uint32_t i, bool no_successor)
{
	struct bridge_facts f = good_facts(l);

	f.node[1].no_successor = no_successor;
	send_facts(l, i, &f);
	lab_run(l, 500);
}

static void the_only_node_with_current_data_is_not_evicted(void **)
{
	struct lab *l = lab_of(2);

	set_no_successor(l, 0, true);
	lose_disk(l, 1);
	wait_evict(l);
	wait_evict(l);
	assert_int_equal(l->node[0].orders, 0);
	assert_int_equal(l->node[0].arb.round.own.poison_count, 0);
	assert_int_equal(held(&l->node[0], l->now_ms, 2), EVICT_GATE_LAST_ABLE);
	set_no_successor(l, 0, false);
	assert_int_not_equal(order_for(&l->node[0], 2)->id, 0);
	free(l);
}

static void the_administrator_may_evict_a_node_without_a_successor(void **)
{
	struct lab *l = lab_of(2);

	set_no_successor(l, 0, true);
	assert_int_equal(ask(l, 0, 2, EVICT_ASK_EVICT), EVICT_GATE_OPEN);
	free(l);
}

static void on_loss_of_an_unfit_node_waits_for_a_successor(void **)
{
	struct lab *l = lab_of(2);

	configure(l, false, SELF_REBOOT);
	set_no_successor(l, 1, true);
	set_unfit(l, 1);
	assert_on_loss_waits(l);
	set_no_successor(l, 1, false);
	assert_int_equal(l->node[1].self, SELF_REBOOT);
	free(l);
}

static void on_loss_of_a_node_without_a_successor_waits_while_it_has_quorum(void **)
{
	struct lab *l = lab_of(2);

	configure(l, false, SELF_REBOOT);
	set_no_successor(l, 1, true);
	lose_disk(l, 1);
	assert_on_loss_waits(l);
	send_quorate(l, 1, false);
	assert_int_equal(l->node[1].self, SELF_REBOOT);
	free(l);
}

/* Node 1 was the primary, and its heuristic has followed the service to node 2. */
static void a_standby_that_fails_a_heuristic_of_qdevice_loses_nothing(void **)
{
	struct lab *l = lab_of(2);

	l->policy.fitness_only_ranks = true;
	configure(l, true, SELF_REBOOT);
	set_unfit(l, 0);
	wait_evict(l);
	wait_evict(l);
	assert_int_equal(l->node[0].last_poll, ANSWER_YES);
	assert_int_equal(l->node[0].self, SELF_NOTHING);
	assert_int_equal(l->node[1].orders, 0);
	assert_false(able_spares_target(&l->node[0].arb, 2, EVICT_DEAD));
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_standby_that_fails_a_heuristic_of_qdevice_loses_nothing),
		cmocka_unit_test(an_unable_node_does_not_evict_a_silent_one),
		cmocka_unit_test(a_silent_node_may_have_left_standby),
		cmocka_unit_test(an_unable_node_does_not_evict_an_unfit_one),
		cmocka_unit_test(an_unfit_node_does_not_evict_the_only_fit_one),
		cmocka_unit_test(an_unable_node_evicts_if_a_third_node_can_serve),
		cmocka_unit_test(the_administrator_may_evict_the_last_able_node),
		cmocka_unit_test(an_order_is_withdrawn_if_no_able_node_remains),
		cmocka_unit_test(on_loss_of_an_unfit_node_waits_for_an_able_one),
		cmocka_unit_test(on_loss_of_the_last_able_node_waits_while_it_has_quorum),
		cmocka_unit_test(the_only_node_with_current_data_is_not_evicted),
		cmocka_unit_test(the_administrator_may_evict_a_node_without_a_successor),
		cmocka_unit_test(on_loss_of_an_unfit_node_waits_for_a_successor),
		cmocka_unit_test(on_loss_of_a_node_without_a_successor_waits_while_it_has_quorum),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
