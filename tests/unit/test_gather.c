/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When a node ends totem's wait for consensus. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "model/gather.h"

enum { LEASE_MS = 750, COUNTED_MS = 2250, INTERVAL_MS = 200, ANSWER_MS = 250, LONG_MS = 30000 };

static struct gather gather;
static struct config config;
static struct gather_facts facts;
static bool has_arbiter;
static enum gather_end last_end;

/* Node 1 of a working ring of three nodes. */
static int start(void **state)
{
	(void)state;
	gather = (struct gather){ 0 };
	config = (struct config){
		.own_node_id = 1,
		.policy = { .timeout_ms = 750, .sync_timeout_ms = 1500, .interval_ms = INTERVAL_MS }
	};
	facts = (struct gather_facts){ .now_ms = 100000, .counts = { .commits = 3, .gathers = 7 } };
	facts.voter.host_life = facts.publication.host_life = 9;
	facts.voter.ring = facts.publication.ring = (struct ring_id){ .seq = 12, .node_id = 1 };
	facts.voter.members = (struct members){ 3, { 1, 2, 3 } };
	facts.publication.answer = ANSWER_YES;
	facts.publication.until_ms = UINT64_MAX;
	facts.alive_until_ms = facts.now_ms + LEASE_MS;
	has_arbiter = true;
	return gather_step(&gather, &config, &facts) == GATHER_WAIT ? 0 : -1;
}

/* Step now, and then whenever the step asks for it.
 * returns: after how long the node ended the wait; -1 if it did not within ms. */
static int64_t ends_after(uint64_t ms)
{
	uint64_t begin_ms = facts.now_ms;

	for (; facts.now_ms <= begin_ms + ms; facts.now_ms = gather.again_ms) {
		if (has_arbiter)
			facts.alive_until_ms = facts.now_ms + LEASE_MS;
		last_end = gather_step(&gather, &config, &facts);
		assert_true(gather.again_ms > facts.now_ms);
		if (last_end != GATHER_WAIT)
			return (int64_t)(facts.now_ms - begin_ms);
	}
	return -1;
}

static void decide(uint32_t count)
{
	facts.publication.next = (struct members){ count, { 1, 2 } };
}

/* The token was lost a second ago. */
static void lose_token(void)
{
	facts.counts.gathers++;
	assert_int_equal(ends_after(1000), -1);
}

static void a_working_ring_is_left_alone(void **state)
{
	(void)state;
	decide(1);
	assert_int_equal(ends_after(LONG_MS), -1);
	facts.publication.next.count = 0;
	has_arbiter = false;
	assert_int_equal(ends_after(LONG_MS), -1);
}

static void a_cut_link_is_waited_for(void **state)
{
	(void)state;
	lose_token();
	assert_int_equal(ends_after(LONG_MS), -1);
}

static void a_lone_survivor_ends_the_wait_with_the_decision_and_only_once(void **state)
{
	(void)state;
	lose_token();
	decide(1);
	assert_int_equal(ends_after(LONG_MS), 0);
	assert_int_equal(last_end, GATHER_OTHERS_STOPPED);
	/* Totem gathers again, because of this node. */
	facts.counts.gathers += 2;
	assert_int_equal(ends_after(LONG_MS), -1);
	facts.counts.commits++;
	assert_int_equal(ends_after(LONG_MS), -1);
	facts.counts.gathers++;
	assert_int_equal(ends_after(LONG_MS), ANSWER_MS);
}

static void several_survivors_first_read_the_decision(void **state)
{
	(void)state;
	lose_token();
	decide(2);
	assert_in_range(ends_after(LONG_MS), INTERVAL_MS + 1, 2 * INTERVAL_MS);
}

static void only_the_first_survivor_ends_the_wait(void **state)
{
	(void)state;
	config.own_node_id = 2;
	lose_token();
	decide(2);
	assert_int_equal(ends_after(LONG_MS), -1);
}

/* A node that has lost only its arbiters is left out of the decision, but it answers totem. */
static void live_nodes_have_time_to_answer_each_gather(void **state)
{
	(void)state;
	decide(1);
	assert_int_equal(ends_after(1000), -1);
	for (int i = 0; i < 5; i++) {
		facts.counts.gathers++;
		assert_int_equal(gather_step(&gather, &config, &facts), GATHER_WAIT);
		facts.now_ms += ANSWER_MS - 1;
		assert_int_equal(gather_step(&gather, &config, &facts), GATHER_WAIT);
		facts.now_ms++;
	}
	assert_int_equal(ends_after(LONG_MS), 0);
}

static void a_gather_that_is_over_is_not_ended(void **state)
{
	static const struct gather_counts later[] = {
		{ .commits = 4, .gathers = 8 },
		{ .commits = 4, .gathers = 9 }, /* the order of the two is not known */
		{ .commits = 0, .gathers = 0 }, /* corosync-cmapctl -C totem */
		{ .commits = 3, .gathers = 3 },
	};

	for (size_t i = 0; i < sizeof(later) / sizeof(later[0]); i++) {
		(void)start(state);
		lose_token();
		facts.counts = later[i];
		decide(1);
		assert_int_equal(ends_after(LONG_MS), -1);
	}
}

static void a_restarted_service_does_not_guess(void **state)
{
	(void)state;
	gather = (struct gather){ 0 };
	decide(1);
	assert_int_equal(ends_after(LONG_MS), -1);
}

static void only_a_present_decision_counts(void **state)
{
	for (int fault = 0; fault < 4; fault++) {
		(void)start(state);
		lose_token();
		decide(1);
		if (fault == 0)
			facts.publication.answer = ANSWER_NO;
		else if (fault == 1)
			facts.publication.until_ms = facts.now_ms;
		else if (fault == 2)
			facts.voter.ring.seq += 4;
		else
			facts.voter.host_life++;
		assert_int_equal(ends_after(LONG_MS), -1);
	}
}

static void a_withdrawn_decision_is_not_used(void **state)
{
	(void)state;
	lose_token();
	decide(2);
	assert_int_equal(ends_after(0), -1);
	facts.publication.next.count = 0;
	assert_int_equal(ends_after(LONG_MS), -1);
}

static void a_node_without_link_and_arbiter_ends_its_wait(void **state)
{
	(void)state;
	has_arbiter = false;
	facts.counts.gathers++;
	assert_int_equal(ends_after(LONG_MS), LEASE_MS + COUNTED_MS);
	assert_int_equal(last_end, GATHER_CUT_OFF);
	assert_int_equal(ends_after(LONG_MS), -1);
}

/* The core reports 0 as soon as the arbiters are unusable. */
static void an_arbiter_that_fails_late_in_a_cut_has_the_whole_time(void **state)
{
	(void)state;
	lose_token();
	assert_int_equal(ends_after(10000), -1);
	has_arbiter = false;
	facts.alive_until_ms = 0;
	assert_in_range(ends_after(LONG_MS), COUNTED_MS, LEASE_MS + COUNTED_MS);
}

static void without_arbiters_a_short_cut_passes_and_the_nodes_take_turns(void **state)
{
	for (uint32_t id = 1; id <= 3; id++) {
		(void)start(state);
		config.own_node_id = id;
		has_arbiter = false;
		assert_int_equal(ends_after(LONG_MS), -1);
		facts.counts.gathers++;
		assert_int_equal(ends_after(LONG_MS), COUNTED_MS + 100 * (id - 1));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(a_working_ring_is_left_alone, start),
		cmocka_unit_test_setup(a_cut_link_is_waited_for, start),
		cmocka_unit_test_setup(
			a_lone_survivor_ends_the_wait_with_the_decision_and_only_once, start),
		cmocka_unit_test_setup(several_survivors_first_read_the_decision, start),
		cmocka_unit_test_setup(only_the_first_survivor_ends_the_wait, start),
		cmocka_unit_test_setup(live_nodes_have_time_to_answer_each_gather, start),
		cmocka_unit_test_setup(a_gather_that_is_over_is_not_ended, start),
		cmocka_unit_test_setup(a_restarted_service_does_not_guess, start),
		cmocka_unit_test_setup(only_a_present_decision_counts, start),
		cmocka_unit_test_setup(a_withdrawn_decision_is_not_used, start),
		cmocka_unit_test_setup(a_node_without_link_and_arbiter_ends_its_wait, start),
		cmocka_unit_test_setup(an_arbiter_that_fails_late_in_a_cut_has_the_whole_time,
				       start),
		cmocka_unit_test_setup(without_arbiters_a_short_cut_passes_and_the_nodes_take_turns,
				       start),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
