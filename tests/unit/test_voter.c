/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the voter polls, and when. */
#include "fixture_voter.h"
#include "qarbd/voter/voter.h"

static void nothing_is_polled_before_something_is_published(void **)
{
	wait_connected();
	pass_ms(300);
	assert_int_equal(atomic_load(&mock->count), 0);
}

static void a_silence_is_kept_and_ends_with_no(void **)
{
	uint64_t until;

	wait_connected();
	until = clock_now_ms() + 300;
	publish(1, ANSWER_SILENT, 8, 300);
	wait_polls(false, 1);
	assert_int_equal(polls(true), 0);
	assert_true(mock->poll[0].at_ms + 1 >= until);
}

static void a_yes_is_polled_at_once_and_repeated(void **)
{
	wait_connected();
	publish(1, ANSWER_YES, 8, 60000);
	wait_polls(true, 4);
	assert_int_equal(polls(false), 0);
	assert_int_equal(mock->poll[0].seq, 8);
}

static void the_answer_is_repeated_at_once_when_the_quorum_changes(void **)
{
	struct publication p = { .generation = 1,
				 .answer = ANSWER_NO,
				 .ring = { .seq = 8, .node_id = 1 },
				 .host_life = INSTANCE,
				 .poll_ms = P,
				 .repeat_ms = 60000 };

	wait_connected();
	LATEST_PUT(&shm->publication, &p);
	shm_wake(shm, PROC_VOTER);
	wait_polls(false, 1);
	atomic_store(&mock->counted, true);
	new_ring(8);
	wait_polls(false, 2);
}

static void a_yes_expires_when_the_decider_is_silent(void **)
{
	uint64_t until;

	wait_connected();
	until = clock_now_ms() + 250;
	publish(1, ANSWER_YES, 8, 250);
	wait_polls(false, 1);
	for (uint32_t i = 0; i < atomic_load(&mock->count); i++)
		if (mock->poll[i].yes)
			assert_true(mock->poll[i].at_ms <= until + P);
	/* And stays ended. */
	assert_false(mock->poll[atomic_load(&mock->count) - 1].yes);
}

static void a_new_ring_is_not_polled_for_with_the_old_answer(void **)
{
	uint32_t before;

	wait_connected();
	publish(1, ANSWER_YES, 8, 60000);
	wait_polls(true, 1);
	new_ring(12);
	while (report().ring.seq != 12)
		(void)usleep(1000);
	before = atomic_load(&mock->count);
	pass_ms(400);
	assert_int_equal(atomic_load(&mock->count), before);
	publish(2, ANSWER_YES, 12, 60000);
	wait_polls(true, before + 1);
	assert_int_equal(mock->poll[before].seq, 12);
}

static void a_sole_survivor_polls_for_the_next_ring_before_it_forms(void **)
{
	static const struct members alone = { 1, { 1 } };
	struct event_poll e;
	bool ahead = false;

	wait_connected();
	publish_next(1, ANSWER_YES, 8, 60000, &alone);
	wait_polls(true, 1);
	for (int i = 0; i < 5000 && atomic_load(&mock->other_ring) < 20; i++)
		(void)usleep(1000);
	assert_true(atomic_load(&mock->other_ring) >= 20);
	/* The ring is there, and votequorum has not named it. */
	atomic_store(&mock->unnamed, true);
	atomic_store(&mock->alone, true);
	atomic_store(&mock->ring_seq, 12);
	for (int i = 0; i < 5000 && !ahead; i++) {
		while (queue_take(&shm->polls.queue, &e, sizeof(e)) == sizeof(e))
			ahead = ahead || (e.ahead && e.ok && e.ring.seq == 12);
		(void)usleep(1000);
	}
	assert_true(ahead);
}

static void polling_for_a_ring_that_does_not_form_ends(void **)
{
	static const struct members alone = { 1, { 1 } };
	uint32_t before;

	wait_connected();
	ahead_ms = 500;
	publish_next(1, ANSWER_YES, 8, 60000, &alone);
	ahead_ms = 60000;
	pass_ms(1500);
	before = atomic_load(&mock->other_ring);
	assert_int_not_equal(before, 0);
	pass_ms(200);
	assert_int_equal(atomic_load(&mock->other_ring), before);
}

static void a_ring_that_was_decided_ahead_is_polled_for_at_once(void **)
{
	static const struct members both = { 2, { 1, 2 } };
	uint32_t before;

	wait_connected();
	publish_next(1, ANSWER_YES, 8, 60000, &both);
	wait_polls(true, 1);
	pass_ms(100);
	assert_int_equal(atomic_load(&mock->other_ring), 0);
	new_ring(12);
	while (report().ring.seq != 12)
		(void)usleep(1000);
	before = atomic_load(&mock->count);
	wait_polls(true, polls(true) + 1);
	assert_int_equal(mock->poll[before].seq, 12);
}

static void the_token_is_released_once_after_the_first_poll_of_each_ring(void **)
{
	wait_connected();
	publish(1, ANSWER_YES, 8, 60000);
	wait_polls(true, 1);
	atomic_store(&mock->alone, true);
	new_ring(12);
	pass_ms(100);
	assert_int_equal(atomic_load(&mock->releases), 1);
	publish(2, ANSWER_YES, 12, 60000);
	pass_ms(5 * (uint64_t)REPEAT);
	assert_int_equal(atomic_load(&mock->releases), 2);
}

static void a_steady_ring_is_seldom_asked_about_its_members(void **)
{
	uint32_t before;

	wait_connected();
	publish(1, ANSWER_YES, 8, 600000);
	wait_polls(true, 2);
	before = atomic_load(&mock->peer_infos);
	for (int i = 0; i < 10; i++)
		pass_ms(2 * (uint64_t)HOLD_MS);
	assert_in_range(atomic_load(&mock->peer_infos) - before, 3, 7);
	assert_true(report().cast_vote);
}

/* Its decider was stopped before it knew of this corosync, which may count a dead daemon's yes. */
static void without_any_publication_the_voter_polls_no(void **)
{
	wait_connected();
	wait_polls(false, 1);
	assert_int_equal(polls(true), 0);
}

/* A "no" would cost the quorum that the slow yes has kept. */
static void a_yes_that_took_long_is_kept_while_its_time_lasts(void **)
{
	wait_connected();
	atomic_store(&mock->slow_polls, 2);
	publish(1, ANSWER_YES, 8, 60000);
	wait_polls(true, 1);
	wait_polls(true, 3);
	assert_int_equal(polls(false), 0);
}

/* If the decider does not learn of a yes, it assumes that the vote has expired. */
static void a_yes_is_not_polled_when_its_report_finds_no_room(void **)
{
	struct event_poll e = { .answer = ANSWER_YES };

	wait_connected();
	while (queue_put(&shm->polls.queue, &e, sizeof(e)))
		;
	publish(1, ANSWER_YES, 8, 60000);
	wait_polls(false, 1);
	assert_int_equal(polls(true), 0);
	while (queue_take(&shm->polls.queue, &e, sizeof(e)) != 0)
		;
	publish(2, ANSWER_YES, 8, 60000);
	wait_polls(true, 1);
}

static void a_yes_that_outlasts_its_publication_is_taken_back(void **)
{
	struct event_poll e;
	bool late_yes = false;
	bool no_after = false;

	wait_connected();
	atomic_store(&mock->slow_polls, 2);
	publish(1, ANSWER_YES, 8, 2 * P);
	wait_polls(true, 1);
	wait_polls(false, 1);
	while (queue_take(&shm->polls.queue, &e, sizeof(e)) == sizeof(e)) {
		late_yes = late_yes || (e.answer == ANSWER_YES && e.end_ms - e.start_ms > P);
		no_after = no_after || (late_yes && e.answer == ANSWER_NO && e.ok);
	}
	assert_true(late_yes);
	assert_true(no_after);
}

static void a_yes_under_way_when_the_voter_was_killed_counts_as_polled(void **)
{
	struct event_poll e;
	bool found = false;

	wait_connected();
	atomic_store(&mock->poll_hangs, true);
	publish(1, ANSWER_YES, 8, 60000);
	while (!atomic_load(&mock->hanging))
		(void)usleep(1000);
	kill_voter();
	assert_true(atomic_load(&shm->poll_started_ms) != 0);
	atomic_store(&mock->poll_hangs, false);
	publish(2, ANSWER_NO, 8, 0);
	begin_voter();
	wait_polls(false, 1);
	while (queue_take(&shm->polls.queue, &e, sizeof(e)) == sizeof(e))
		found = found || (e.answer == ANSWER_YES && e.ok && e.turning_on);
	assert_true(found);
}

static void a_dead_supervisor_ends_the_yes_and_the_voter(void **)
{
	wait_connected();
	publish(1, ANSWER_YES, 8, 60000);
	wait_polls(true, 1);
	assert_int_equal(polls(false), 0);
	(void)close(life_ends[1]);
	life_ends[1] = -1;
	wait_ended();
	assert_false(mock->poll[atomic_load(&mock->count) - 1].yes);
}

/* returns: the last report of a poll. */
static struct event_poll last_report(void)
{
	static struct event_poll last;
	struct event_poll e;

	while (queue_take(&shm->polls.queue, &e, sizeof(e)) == sizeof(e))
		last = e;
	return last;
}

static void a_yes_waits_for_the_ring_and_is_reported_until_it_is_confirmed(void **)
{
	wait_connected();
	atomic_store(&mock->ring_test, RING_TEST_WAIT);
	publish(1, ANSWER_YES, 8, 60000);
	wait_polls(false, 3);
	assert_int_equal(polls(true), 0);
	atomic_store(&mock->breaks, true);
	atomic_store(&mock->ring_test, RING_TEST_PASSED);
	wait_polls(true, 1);
	publish(2, ANSWER_NO, 8, 0);
	wait_polls(false, polls(false) + 2);
	assert_true(last_report().turning_on);
	atomic_store(&mock->ring_test, RING_TEST_PASSED);
	wait_polls(false, polls(false) + 3);
	assert_false(last_report().turning_on);
}

static void no_ring_is_polled_for_while_the_old_one_works(void **)
{
	static const struct members alone = { 1, { 1 } };

	wait_connected();
	atomic_store(&mock->echoes, true);
	publish_next(1, ANSWER_YES, 8, 60000, &alone);
	wait_polls(true, 1);
	pass_ms(200);
	assert_int_equal(atomic_load(&mock->other_ring), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		STEPPED_TEST(nothing_is_polled_before_something_is_published),
		STEPPED_TEST(a_silence_is_kept_and_ends_with_no),
		STEPPED_TEST(a_yes_is_polled_at_once_and_repeated),
		STEPPED_TEST(the_answer_is_repeated_at_once_when_the_quorum_changes),
		STEPPED_TEST(a_yes_expires_when_the_decider_is_silent),
		STEPPED_TEST(a_new_ring_is_not_polled_for_with_the_old_answer),
		STEPPED_TEST(a_sole_survivor_polls_for_the_next_ring_before_it_forms),
		STEPPED_TEST(polling_for_a_ring_that_does_not_form_ends),
		STEPPED_TEST(a_ring_that_was_decided_ahead_is_polled_for_at_once),
		STEPPED_TEST(the_token_is_released_once_after_the_first_poll_of_each_ring),
		STEPPED_TEST(a_steady_ring_is_seldom_asked_about_its_members),
		/* This one also shows that the voter wakes by its own timer. */
		VOTER_TEST(without_any_publication_the_voter_polls_no),
		STEPPED_TEST(a_yes_that_took_long_is_kept_while_its_time_lasts),
		STEPPED_TEST(a_yes_is_not_polled_when_its_report_finds_no_room),
		STEPPED_TEST(a_yes_that_outlasts_its_publication_is_taken_back),
		STEPPED_TEST(a_yes_under_way_when_the_voter_was_killed_counts_as_polled),
		STEPPED_TEST(a_dead_supervisor_ends_the_yes_and_the_voter),
		STEPPED_TEST(a_yes_waits_for_the_ring_and_is_reported_until_it_is_confirmed),
		STEPPED_TEST(no_ring_is_polled_for_while_the_old_one_works),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
