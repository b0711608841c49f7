/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Nodes that are not fit yield to those that are (protocol.md#fitness). */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "fixture_arb.h"

enum { SPREAD_MS = 3000 };

static const uint32_t ids[] = { 1, 2, 3, 4 };

static void send_fitness(struct lab *l, uint32_t i, bool fit)
{
	struct event e = { .type = EVENT_FITNESS };

	e.u.fitness.score = fit ? 1 : 0;
	e.u.fitness.score_max = 1;
	e.u.fitness.fit = fit;
	e.u.fitness.spread_ms = SPREAD_MS;
	lab_step(l, &l->node[i], &e);
}

/* A ring of all, each of them fit. */
static struct lab *ring_of(uint32_t count)
{
	struct lab *l = lab_new(count);

	l->policy.on_loss = SELF_REBOOT;

	for (uint32_t i = 0; i < count; i++)
		lab_start(l, i, 101 + i);
	for (uint32_t i = 0; i < count; i++)
		lab_view(l, i, 5, ids, count);
	for (uint32_t i = 0; i < count; i++)
		send_fitness(l, i, true);
	lab_run(l, 4000);
	for (uint32_t i = 0; i < count; i++)
		assert_int_equal(l->node[i].last_poll, ANSWER_YES);
	return l;
}

/* The first `first` nodes on one side, the others on the other. */
static void split(struct lab *l, uint32_t first)
{
	for (uint32_t i = 0; i < l->count; i++)
		lab_view(l, i, i < first ? 6 : 7, i < first ? ids : ids + first,
			 i < first ? first : l->count - first);
	lab_run(l, 6000);
}

/* The nodes that vote, one bit for each. */
static uint32_t voting(const struct lab *l)
{
	uint32_t set = 0;

	for (uint32_t i = 0; i < l->count; i++)
		set |= l->node[i].last_poll == ANSWER_YES ? 1U << i : 0;
	return set;
}

static void a_node_that_is_not_fit_stops_voting_at_once(void **)
{
	struct lab *l = ring_of(2);

	send_fitness(l, 0, false);
	lab_run(l, 1);
	assert_int_equal(voting(l), 2);
	lab_run(l, 5000);
	assert_int_equal(voting(l), 2);
	send_fitness(l, 0, true);
	lab_run(l, 1000);
	assert_int_equal(voting(l), 3);
	free(l);
}

static void where_no_node_is_fit_all_go_on(void **)
{
	struct lab *l = ring_of(3);

	for (uint32_t i = 0; i < 3; i++) {
		send_fitness(l, i, false);
		lab_run(l, SPREAD_MS / 2);
	}
	lab_run(l, 20000);
	assert_int_equal(voting(l), 7);
	for (uint32_t i = 0; i < 3; i++)
		assert_int_equal(l->node[i].self, SELF_NOTHING);
	free(l);
}

/* Pacemaker decides on one of its nodes, and stops all services where that has no quorum. */
static void a_ring_that_needs_the_device_keeps_it_on_every_node(void **)
{
	struct lab *l = ring_of(3);

	l->node[2].up = false;
	lab_view(l, 0, 6, ids, 2);
	lab_view(l, 1, 6, ids, 2);
	lab_run(l, 6000);
	assert_int_equal(voting(l) & 3, 3);
	send_fitness(l, 0, false);
	for (int i = 0; i < 8000; i++) {
		lab_run(l, 1);
		assert_int_equal(voting(l) & 3, 3);
	}
	free(l);
}

static void one_fit_node_wins_against_three_that_are_not(void **)
{
	struct lab *l = ring_of(4);

	for (uint32_t i = 0; i < 3; i++)
		send_fitness(l, i, false);
	lab_run(l, 1000);
	split(l, 3);
	assert_int_equal(voting(l), 8);
	free(l);
}

static void among_nodes_that_are_all_unfit_size_decides(void **)
{
	struct lab *l = ring_of(4);

	for (uint32_t i = 0; i < 4; i++)
		send_fitness(l, i, false);
	lab_run(l, 1000);
	split(l, 3);
	assert_int_equal(voting(l), 7);
	free(l);
}

/* The holder of the vote loses its router during a split. */
static void a_partition_that_cannot_serve_any_more_hands_over(void **)
{
	struct lab *l = ring_of(2);

	split(l, 1);
	assert_int_equal(voting(l), 1);
	send_fitness(l, 0, false);
	/* The other node has the time to notice the same. */
	lab_run(l, SPREAD_MS);
	assert_int_equal(voting(l), 1);
	lab_run(l, 4000);
	assert_int_equal(voting(l), 2);
	/* Both are unfit: nothing moves. */
	send_fitness(l, 1, false);
	lab_run(l, 10000);
	assert_int_equal(voting(l), 2);
	free(l);
}

static enum self_act after_unfitness(bool was_fit, uint64_t ms)
{
	struct lab *l = lab_new(2);
	enum self_act self;

	l->policy.on_loss = SELF_REBOOT;
	lab_form(l, 2);
	if (was_fit)
		send_fitness(l, 0, true);
	send_fitness(l, 0, false);
	lab_run(l, ms);
	self = l->node[0].self;
	free(l);
	return self;
}

static void on_loss_is_done_when_others_stay_fit(void **)
{
	assert_int_equal(after_unfitness(true, SPREAD_MS), SELF_NOTHING);
	assert_int_equal(after_unfitness(true, SPREAD_MS + 1500), SELF_REBOOT);
	/* If a node comes back and its router is still away, it does not reboot again and again. */
	assert_int_equal(after_unfitness(false, 20000), SELF_NOTHING);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_node_that_is_not_fit_stops_voting_at_once),
		cmocka_unit_test(where_no_node_is_fit_all_go_on),
		cmocka_unit_test(a_ring_that_needs_the_device_keeps_it_on_every_node),
		cmocka_unit_test(one_fit_node_wins_against_three_that_are_not),
		cmocka_unit_test(among_nodes_that_are_all_unfit_size_decides),
		cmocka_unit_test(a_partition_that_cannot_serve_any_more_hands_over),
		cmocka_unit_test(on_loss_is_done_when_others_stay_fit),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
