/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the voter polls when its lease ends in a broken ring. */
#include "fixture_voter.h"
#include "qarbd/voter/voter.h"

static void break_ring_with_vote(void)
{
	atomic_store(&shm->fences_first, true);
	wait_connected();
	publish(1, ANSWER_YES, 8, HOLD_MS);
	wait_polls(true, 3);
	atomic_store(&mock->ring_test, RING_TEST_WAIT);
}

static void put_off_a_no(void)
{
	break_ring_with_vote();
	pass_ms(HOLD_MS);
	publish(2, ANSWER_NO, 8, 0);
	wait_polls(true, polls(true) + 3);
	assert_int_equal(polls(false), 0);
}

static void assert_no_follows(void)
{
	pass_ms(REPEAT);
	assert_int_not_equal(polls(false), 0);
	assert_false(atomic_load(&mock->cast));
}

static void a_no_is_put_off_until_the_ring_works(void **state)
{
	(void)state;
	put_off_a_no();
	atomic_store(&mock->ring_test, RING_TEST_PASSED);
	assert_no_follows();
}

static void a_no_is_put_off_for_at_most_30_s(void **state)
{
	(void)state;
	put_off_a_no();
	pass_ms(30000);
	assert_no_follows();
}

static void a_no_is_not_put_off_without_fencing(void **state)
{
	(void)state;
	put_off_a_no();
	atomic_store(&shm->fences_first, false);
	assert_no_follows();
}

static void a_no_is_not_put_off_if_the_ring_needs_the_vote(void **state)
{
	(void)state;
	put_off_a_no();
	atomic_store(&mock->needs_vote, true);
	assert_no_follows();
}

static void a_vote_that_has_timed_out_is_not_turned_on(void **state)
{
	(void)state;
	put_off_a_no();
	atomic_store(&mock->cast, false);
	assert_no_follows();
}

static void a_revocation_is_not_put_off(void **state)
{
	(void)state;
	break_ring_with_vote();
	publish(2, ANSWER_NO, 8, 0);
	assert_no_follows();
}

static void the_next_ring_waits_a_lease_for_the_decider(void **state)
{
	(void)state;
	put_off_a_no();
	new_ring(12);
	pass_ms(HOLD_MS / 2);
	assert_int_equal(mock->poll[atomic_load(&mock->count) - 1].seq, 8);
	pass_ms(HOLD_MS / 2);
	assert_no_follows();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		STEPPED_TEST(a_no_is_put_off_until_the_ring_works),
		STEPPED_TEST(a_no_is_put_off_for_at_most_30_s),
		STEPPED_TEST(a_no_is_not_put_off_without_fencing),
		STEPPED_TEST(a_no_is_not_put_off_if_the_ring_needs_the_vote),
		STEPPED_TEST(a_vote_that_has_timed_out_is_not_turned_on),
		STEPPED_TEST(a_revocation_is_not_put_off),
		STEPPED_TEST(the_next_ring_waits_a_lease_for_the_decider),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
