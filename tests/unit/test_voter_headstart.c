/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The voter in the ring that follows an eviction. */
#include "fixture_voter.h"
#include "qarbd/voter/voter.h"

static bool has_polled_in(uint64_t seq)
{
	return mock->poll[atomic_load(&mock->count) - 1].seq == seq;
}

static void lose_node_2(uint32_t evicted_id)
{
	struct evict_orders orders = { 1, { { .id = 1, .node_id = evicted_id } } };

	wait_connected();
	publish(1, ANSWER_YES, 8, HOLD_MS);
	wait_polls(true, 1);
	LATEST_PUT(&shm->orders, &orders);
	atomic_store(&mock->alone, true);
	new_ring(12);
	publish(2, ANSWER_YES, 12, HOLD_MS);
	pass_ms(100);
}

static void the_ring_without_an_evicted_node_waits_a_moment(void **)
{
	lose_node_2(2);
	assert_false(has_polled_in(12));
	pass_ms(100);
	assert_true(has_polled_in(12));
}

static void so_does_the_ring_without_a_node_that_the_bridge_evicts(void **)
{
	const struct hang_reports hangs = {
		1, { { .node_id = 2, .order.progress = EVICT_REQUESTED } }
	};

	LATEST_PUT(&shm->hangs, &hangs);
	lose_node_2(3);
	assert_false(has_polled_in(12));
	pass_ms(100);
	assert_true(has_polled_in(12));
}

static void the_death_of_another_node_is_not_delayed(void **)
{
	lose_node_2(3);
	assert_true(has_polled_in(12));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		STEPPED_TEST(the_ring_without_an_evicted_node_waits_a_moment),
		STEPPED_TEST(so_does_the_ring_without_a_node_that_the_bridge_evicts),
		STEPPED_TEST(the_death_of_another_node_is_not_delayed),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
