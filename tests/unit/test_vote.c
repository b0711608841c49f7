/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/util.h"
#include "rules/vote.h"

enum { NOW = 10000, UNTIL = 10400, REPEAT = 150 };

struct desk {
	struct publication p;
	struct voter_state s;
};

/* A yes that was never polled yet. */
static void decided_yes(struct desk *d)
{
	memset(d, 0, sizeof(*d));
	d->p.generation = 7;
	d->p.answer = ANSWER_YES;
	d->p.ring.seq = 12;
	d->p.ring.node_id = 1;
	d->p.host_life = 0xabc;
	d->p.until_ms = UNTIL;
	d->p.poll_ms = 90;
	d->p.repeat_ms = REPEAT;
	d->s.host_life = 0xabc;
	d->s.registered = true;
	d->s.ring = d->p.ring;
	d->s.unguided_ms = UINT64_MAX;
}

/* Nodes 1 and 2 may go on in the ring that follows, and it is there. */
static void decided_ahead(struct desk *d)
{
	decided_yes(d);
	d->p.next = (struct members){ 2, { 1, 2 } };
	d->s.members = d->p.next;
	d->s.ring.seq = d->p.ring.seq + 4;
}

static void polled(struct desk *d, enum answer answer, bool forced_no, uint64_t at_ms)
{
	d->s.polled = true;
	d->s.polled_generation = d->p.generation;
	d->s.polled_answer = answer;
	d->s.polled_ms = at_ms;
	d->s.forced_no = forced_no;
}

#define EXPECT(d, now, want_answer, want_forced, want_again)                                       \
	do {                                                                                       \
		struct voter_order o_ = vote_next_poll(&(d)->p, &(d)->s, (now));                   \
                                                                                                   \
		assert_int_equal(o_.answer, want_answer);                                          \
		assert_int_equal(o_.forced_no, want_forced);                                       \
		assert_int_equal(o_.again_ms, want_again);                                         \
	} while (0)

/* Whatever the publication says, for a while around every time in it. */
static void never_polls(const struct desk *d)
{
	for (uint64_t now = NOW - 500; now < UNTIL + 2000; now += 7)
		assert_int_equal(vote_next_poll(&d->p, &d->s, now).answer, ANSWER_SILENT);
}

static void never_yes(const struct desk *d)
{
	for (uint64_t now = NOW - 500; now < UNTIL + 2000; now += 7)
		assert_int_not_equal(vote_next_poll(&d->p, &d->s, now).answer, ANSWER_YES);
}

static void nothing_is_polled_without_corosync_a_registration_and_a_ring(void **)
{
	struct desk d;

	for (int answer = ANSWER_SILENT; answer <= ANSWER_YES; answer++) {
		decided_yes(&d);
		d.p.answer = (enum answer)answer;
		d.s.host_life = 0;
		never_polls(&d);
		d.p.host_life = 0;
		never_polls(&d);
		decided_yes(&d);
		d.p.answer = (enum answer)answer;
		d.s.registered = false;
		never_polls(&d);
		decided_yes(&d);
		d.p.answer = (enum answer)answer;
		memset(&d.s.ring, 0, sizeof(d.s.ring));
		never_polls(&d);
		memset(&d.p.ring, 0, sizeof(d.p.ring));
		never_polls(&d);
	}
}

static void a_yes_is_never_polled_in_another_ring_or_corosync_instance(void **)
{
	struct desk d;

	decided_yes(&d);
	d.s.ring.seq++;
	never_yes(&d);
	decided_yes(&d);
	d.s.ring.node_id++;
	never_yes(&d);
	decided_yes(&d);
	d.s.host_life++;
	never_yes(&d);
}

static void a_yes_is_never_polled_once_its_lease_has_passed(void **)
{
	struct desk d;

	decided_yes(&d);
	EXPECT(&d, UNTIL, ANSWER_NO, true, UNTIL + REPEAT);
	EXPECT(&d, UNTIL - 1, ANSWER_YES, false, UNTIL);
	polled(&d, ANSWER_YES, false, UNTIL - 1);
	EXPECT(&d, UNTIL, ANSWER_NO, true, UNTIL + REPEAT);
	polled(&d, ANSWER_NO, true, UNTIL);
	EXPECT(&d, UNTIL + 1, ANSWER_SILENT, true, UNTIL + REPEAT);
	EXPECT(&d, UNTIL + REPEAT, ANSWER_NO, true, UNTIL + 2 * REPEAT);
}

static void a_new_ring_is_waited_for_in_silence_until_the_old_hold_passes(void **)
{
	struct desk d;

	decided_yes(&d);
	d.s.ring.seq = 16;
	EXPECT(&d, NOW, ANSWER_SILENT, false, UNTIL);
	EXPECT(&d, UNTIL - 1, ANSWER_SILENT, false, UNTIL);
	EXPECT(&d, UNTIL, ANSWER_NO, true, UNTIL + REPEAT);
	d.p.answer = ANSWER_SILENT;
	EXPECT(&d, NOW, ANSWER_SILENT, false, UNTIL);
	EXPECT(&d, UNTIL, ANSWER_NO, true, UNTIL + REPEAT);
	/* No node ever voted: the ring's wait ends automatically. */
	d.p.answer = ANSWER_NO;
	never_polls(&d);
}

/* The voter stood still when the "no" came, and again the ring is another one. */
static void a_no_that_was_not_polled_is_polled_in_the_next_ring(void **)
{
	struct desk d;

	decided_yes(&d);
	polled(&d, ANSWER_YES, false, NOW);
	d.p.generation++;
	d.p.answer = ANSWER_NO;
	d.s.ring.seq = 16;
	d.s.polled = false; /* in this ring */
	EXPECT(&d, NOW + 1, ANSWER_NO, true, NOW + 1 + REPEAT);
	polled(&d, ANSWER_NO, true, NOW + 1);
	never_polls(&d);
	/* A decision for another corosync, or for none, does not affect this yes. */
	polled(&d, ANSWER_YES, false, NOW);
	d.p.host_life++;
	never_polls(&d);
	d.p.host_life--;
	memset(&d.p.ring, 0, sizeof(d.p.ring));
	never_polls(&d);
}

static void silence_for_the_present_ring_ends_with_a_no(void **)
{
	struct desk d;

	decided_yes(&d);
	d.p.answer = ANSWER_SILENT;
	EXPECT(&d, NOW, ANSWER_SILENT, false, UNTIL);
	EXPECT(&d, UNTIL, ANSWER_NO, true, UNTIL + REPEAT);
	never_yes(&d);
}

static void a_change_of_the_publication_is_polled_at_once(void **)
{
	struct desk d;

	decided_yes(&d);
	polled(&d, ANSWER_YES, false, NOW);
	EXPECT(&d, NOW + 1, ANSWER_SILENT, false, NOW + REPEAT);
	d.p.generation++;
	EXPECT(&d, NOW + 1, ANSWER_YES, false, NOW + 1 + REPEAT);
	d.p.answer = ANSWER_NO;
	EXPECT(&d, NOW + 1, ANSWER_NO, false, NOW + 1 + REPEAT);
	/* The same generation, but what was polled was the voter's own "no". */
	polled(&d, ANSWER_NO, true, NOW);
	EXPECT(&d, NOW + 1, ANSWER_NO, false, NOW + 1 + REPEAT);
}

static void one_answer_is_repeated_before_corosync_forgets_it(void **)
{
	struct desk d;

	decided_yes(&d);
	EXPECT(&d, NOW, ANSWER_YES, false, NOW + REPEAT);
	polled(&d, ANSWER_YES, false, NOW);
	EXPECT(&d, NOW + REPEAT - 1, ANSWER_SILENT, false, NOW + REPEAT);
	EXPECT(&d, NOW + REPEAT, ANSWER_YES, false, NOW + 2 * REPEAT);
	/* A late wake-up polls at once and counts from there. */
	EXPECT(&d, NOW + 200, ANSWER_YES, false, NOW + 200 + REPEAT);
	/* A lease that ends before is evaluated when it ends. */
	d.p.until_ms = NOW + REPEAT + 10;
	EXPECT(&d, NOW + REPEAT, ANSWER_YES, false, NOW + REPEAT + 10);
	decided_yes(&d);
	d.p.answer = ANSWER_NO;
	d.p.until_ms = 0;
	EXPECT(&d, NOW, ANSWER_NO, false, NOW + REPEAT);
	polled(&d, ANSWER_NO, false, NOW);
	EXPECT(&d, NOW + REPEAT, ANSWER_NO, false, NOW + 2 * REPEAT);
}

static void an_order_never_asks_to_be_evaluated_again_in_the_past(void **)
{
	struct desk d;

	for (int answer = ANSWER_SILENT; answer <= ANSWER_YES; answer++) {
		for (int other = 0; other < 2; other++) {
			for (int repeat = 0; repeat < 2; repeat++) {
				decided_yes(&d);
				d.p.answer = (enum answer)answer;
				d.s.ring.seq += (uint32_t)other;
				d.p.repeat_ms = repeat ? REPEAT : 0;
				for (uint64_t now = NOW; now < UNTIL + 1000; now++) {
					struct voter_order o = vote_next_poll(&d.p, &d.s, now);

					assert_true(o.again_ms > now);
					if (o.answer != ANSWER_SILENT)
						polled(&d, o.answer, o.forced_no, now);
				}
			}
		}
	}
}

static void a_yes_whose_hold_passed_or_that_was_withdrawn_meanwhile_must_be_taken_back(void **)
{
	struct desk d;

	decided_yes(&d);
	assert_false(vote_overran(&d.p, NOW));
	/* Longer than P, and the lease that is in force now has not passed. */
	assert_false(vote_overran(&d.p, NOW + 91));
	assert_false(vote_overran(&d.p, UNTIL - 1));
	assert_true(vote_overran(&d.p, UNTIL));
	d.p.answer = ANSWER_NO;
	assert_true(vote_overran(&d.p, NOW + 1));
	d.p.answer = ANSWER_SILENT;
	assert_true(vote_overran(&d.p, NOW + 1));
}

static void a_ring_that_was_decided_ahead_is_answered_at_once(void **)
{
	struct desk d;

	decided_ahead(&d);
	EXPECT(&d, NOW, ANSWER_YES, false, NOW + REPEAT);
	EXPECT(&d, UNTIL, ANSWER_NO, true, UNTIL + REPEAT);
	d.s.ring.seq = 900; /* others had formed rings meanwhile */
	EXPECT(&d, NOW, ANSWER_YES, false, NOW + REPEAT);
}

static void no_other_ring_is_answered_by_a_decision_ahead(void **)
{
	static const struct members others[] = {
		{ 1, { 1 } }, { 2, { 1, 3 } }, { 3, { 1, 2, 3 } }, { 0, { 0 } }
	};
	struct desk d;

	for (size_t i = 0; i < ARRAY_SIZE(others); i++) {
		decided_ahead(&d);
		d.s.members = others[i];
		never_yes(&d);
	}
	decided_ahead(&d);
	d.s.ring.seq = d.p.ring.seq - 4;
	never_yes(&d);
	decided_ahead(&d);
	d.p.host_life++;
	never_yes(&d);
	decided_ahead(&d);
	d.p.answer = ANSWER_NO;
	never_yes(&d);
}

static void only_a_node_that_is_left_alone_polls_ahead(void **)
{
	struct ring_id ring;
	struct desk d;

	decided_yes(&d);
	assert_false(vote_ahead(&d.p, &d.s, NOW, &ring));
	d.p.next = (struct members){ 1, { 3 } };
	assert_true(vote_ahead(&d.p, &d.s, NOW, &ring));
	assert_int_equal(ring.seq, d.p.ring.seq + 4);
	assert_int_equal(ring.node_id, 3);
	assert_false(vote_ahead(&d.p, &d.s, UNTIL, &ring));
	d.p.next = (struct members){ 2, { 1, 3 } };
	assert_false(vote_ahead(&d.p, &d.s, NOW, &ring));
}

static void without_a_publication_for_this_corosync_the_voter_votes_no(void **)
{
	struct desk d;

	decided_yes(&d);
	memset(&d.p, 0, sizeof(d.p));
	d.s.unguided_ms = vote_unguided_ms(NOW, 450, NOW + 100, 90);
	assert_int_equal(d.s.unguided_ms, NOW + 450);
	EXPECT(&d, NOW, ANSWER_SILENT, false, NOW + 450);
	assert_int_equal(vote_next_poll(&d.p, &d.s, NOW + 450).answer, ANSWER_NO);
	/* One that connects late gives its decider the time of a poll. */
	assert_int_equal(vote_unguided_ms(NOW, 450, NOW + 5000, 90), NOW + 5090);
}

/* ---- turning the vote on ---- */

static enum answer turn_on(struct desk *d, enum ring_test test, uint64_t now_ms)
{
	struct voter_order o = vote_turn_on(&d->p, &d->s, test, now_ms);

	if (o.answer != ANSWER_SILENT)
		polled(d, o.answer, o.forced_no, now_ms);
	return o.answer;
}

static void the_vote_is_turned_on_after_the_ring_test_and_the_cover(void **)
{
	struct desk d;

	decided_yes(&d);
	d.p.turn_on_ms = 3100;
	assert_int_equal(turn_on(&d, RING_TEST_WAIT, NOW), ANSWER_NO);
	assert_int_equal(turn_on(&d, RING_TEST_WAIT, NOW + 1), ANSWER_SILENT);
	assert_false(vote_turning_on(&d.s));
	/* The poll is the request for the cover. */
	assert_int_equal(turn_on(&d, RING_TEST_PASSED, NOW + 2), ANSWER_NO);
	assert_true(vote_turning_on(&d.s));
	assert_false(vote_needs_test(&d.p, &d.s, NOW + 3));
	d.p.turn_on_ms = 0;
	assert_true(vote_needs_test(&d.p, &d.s, NOW + 3));
	assert_int_equal(turn_on(&d, RING_TEST_PASSED, NOW + 4), ANSWER_YES);
	assert_true(vote_turning_on(&d.s));
	vote_confirmed(&d.s);
	assert_false(vote_turning_on(&d.s));
	EXPECT(&d, NOW + 5, ANSWER_YES, false, NOW + 5 + REPEAT);
}

static void a_no_after_an_unconfirmed_yes_must_go_round_the_ring_too(void **)
{
	struct desk d;

	decided_yes(&d);
	assert_int_equal(turn_on(&d, RING_TEST_PASSED, NOW), ANSWER_YES);
	d.p.answer = ANSWER_NO;
	polled(&d, ANSWER_NO, false, NOW + 1);
	vote_confirmed(&d.s);
	assert_true(vote_turning_on(&d.s));
	assert_false(vote_awaits_test(&d.s));
	EXPECT(&d, NOW + 2, ANSWER_NO, false, NOW + 2 + REPEAT);
	polled(&d, ANSWER_NO, false, NOW + 2);
	assert_true(vote_awaits_test(&d.s));
	vote_confirmed(&d.s);
	assert_false(vote_turning_on(&d.s));
}

static void a_synchronisation_or_an_extended_lease_needs_no_cover(void **)
{
	struct desk d;

	decided_yes(&d);
	d.p.turn_on_ms = 3100;
	assert_int_equal(turn_on(&d, RING_TEST_SYNC, NOW), ANSWER_YES);
	assert_false(vote_turning_on(&d.s));
	d.p.until_ms = NOW + 3100;
	assert_int_equal(turn_on(&d, RING_TEST_PASSED, NOW + 1), ANSWER_NO);
	assert_int_equal(turn_on(&d, RING_TEST_PASSED, NOW), ANSWER_YES);
}

static void a_synchronisation_that_no_longer_waits_needs_the_cover(void **)
{
	struct desk d;

	decided_yes(&d);
	d.p.turn_on_ms = 3100;
	polled(&d, ANSWER_NO, false, NOW);
	assert_int_equal(turn_on(&d, RING_TEST_SYNC, NOW + 1), ANSWER_NO);
	d.p.turn_on_ms = 0;
	assert_int_equal(turn_on(&d, RING_TEST_SYNC, NOW + 2), ANSWER_YES);
	assert_true(vote_turning_on(&d.s));
}

static void a_yes_that_may_have_met_the_end_of_the_timer_is_unconfirmed(void **)
{
	static const struct {
		uint64_t start_ms, end_ms;
		bool polled, unconfirmed;
	} yes[] = {
		{ NOW + REPEAT, NOW + REPEAT + 90, false, false },
		{ NOW + REPEAT, NOW + REPEAT + 91, false, true },
		{ NOW + REPEAT, NOW + 3 * REPEAT - 1, true, false },
		{ NOW + 3 * REPEAT - 1, NOW + 3 * REPEAT, true, true },
	};

	for (size_t i = 0; i < ARRAY_SIZE(yes); i++) {
		struct desk d;

		decided_yes(&d);
		polled(&d, ANSWER_YES, false, NOW);
		d.s.polled = yes[i].polled;
		vote_yes_returned(&d.p, &d.s, yes[i].start_ms, yes[i].end_ms);
		assert_int_equal(vote_turning_on(&d.s), yes[i].unconfirmed);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_ring_that_was_decided_ahead_is_answered_at_once),
		cmocka_unit_test(no_other_ring_is_answered_by_a_decision_ahead),
		cmocka_unit_test(only_a_node_that_is_left_alone_polls_ahead),
		cmocka_unit_test(without_a_publication_for_this_corosync_the_voter_votes_no),
		cmocka_unit_test(nothing_is_polled_without_corosync_a_registration_and_a_ring),
		cmocka_unit_test(a_yes_is_never_polled_in_another_ring_or_corosync_instance),
		cmocka_unit_test(a_yes_is_never_polled_once_its_lease_has_passed),
		cmocka_unit_test(a_new_ring_is_waited_for_in_silence_until_the_old_hold_passes),
		cmocka_unit_test(a_no_that_was_not_polled_is_polled_in_the_next_ring),
		cmocka_unit_test(silence_for_the_present_ring_ends_with_a_no),
		cmocka_unit_test(a_change_of_the_publication_is_polled_at_once),
		cmocka_unit_test(one_answer_is_repeated_before_corosync_forgets_it),
		cmocka_unit_test(an_order_never_asks_to_be_evaluated_again_in_the_past),
		cmocka_unit_test(
			a_yes_whose_hold_passed_or_that_was_withdrawn_meanwhile_must_be_taken_back),
		cmocka_unit_test(the_vote_is_turned_on_after_the_ring_test_and_the_cover),
		cmocka_unit_test(a_no_after_an_unconfirmed_yes_must_go_round_the_ring_too),
		cmocka_unit_test(a_synchronisation_or_an_extended_lease_needs_no_cover),
		cmocka_unit_test(a_synchronisation_that_no_longer_waits_needs_the_cover),
		cmocka_unit_test(a_yes_that_may_have_met_the_end_of_the_timer_is_unconfirmed),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
