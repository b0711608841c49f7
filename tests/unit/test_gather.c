/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When a node ends totem's wait for consensus. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "rules/gather.h"

/* Three nodes with fast-patient. With corosync's default times a death takes DEFAULT_MS. */
enum { TOKEN_MS = 1650, INTERVAL_MS = 200, ANSWER_MS = 250, LOOK_MS = 100, LONG_MS = 30000 };
enum { DEFAULT_MS = 8030, SAFE_WAIT_MS = DEFAULT_MS - TOKEN_MS - 250 };

static struct gather gather;
static struct config config;
static struct gather_facts facts;
static bool has_arbiter;
static bool totem_waits;
static uint32_t heard; /* a bit for each member */
static enum gather_end last_end;

/* Node 1 of a working ring. */
static int start(void **)
{
	gather = (struct gather){};
	config = (struct config){ .own_node_id = 1,
				  .nodes.count = 3,
				  .policy = { .token_ms = TOKEN_MS,
					      .hold_ms = 750,
					      .timeout_ms = 750,
					      .sync_timeout_ms = 1500,
					      .interval_ms = INTERVAL_MS } };
	facts = (struct gather_facts){ .now_ms = 100000,
				       .counts = { 3, 50, 7 },
				       .has_links = true };
	facts.voter.host_life = facts.publication.host_life = facts.sight.host_life = 9;
	facts.voter.ring = (struct ring_id){ .seq = 12, .node_id = 1 };
	facts.publication.ring = facts.sight.ring = facts.voter.ring;
	facts.voter.members = (struct members){ 3, { 1, 2, 3 } };
	facts.publication.answer = ANSWER_YES;
	facts.publication.until_ms = UINT64_MAX;
	for (uint32_t i = 0; i < 3; i++)
		facts.sight.member[i].seen = SIGHTED_WRITING;
	has_arbiter = true;
	totem_waits = false;
	heard = 0;
	return gather_step(&gather, &config, &facts) == GATHER_WAIT ? 0 : -1;
}

/* Step now, and then whenever the step asks for it.
 * returns: after how long the node ended the wait; -1 if it did not within ms. */
static int64_t ends_after(uint64_t ms)
{
	uint64_t begin_ms = facts.now_ms;

	for (; facts.now_ms <= begin_ms + ms; facts.now_ms = gather.again_ms) {
		if (has_arbiter)
			facts.sight.read_ms = facts.now_ms;
		facts.counts.joins += totem_waits;
		for (uint32_t i = 0; i < 3; i++)
			facts.packets[i] = (heard >> i & 1) != 0 ? facts.now_ms : 0;
		last_end = gather_step(&gather, &config, &facts);
		assert_true(gather.again_ms > facts.now_ms);
		if (last_end != GATHER_WAIT)
			return (int64_t)(facts.now_ms - begin_ms);
	}
	return -1;
}

static void miss_token(void)
{
	facts.counts.gathers++;
	totem_waits = true;
}

static void fall_silent(uint32_t node_id, uint64_t ms)
{
	facts.sight.member[node_id - 1].seen = SIGHTED_SILENT;
	facts.sight.member[node_id - 1].written_ms = ms;
}

/* The nodes above `survivors` died a token and a second ago, and the others have decided ahead. */
static void lose_nodes(uint32_t survivors)
{
	uint64_t died_ms = facts.now_ms - TOKEN_MS;

	heard = (1U << survivors) - 1;
	miss_token();
	assert_int_equal(ends_after(1000), -1);
	for (uint32_t id = survivors + 1; id <= 3; id++)
		fall_silent(id, died_ms);
	facts.publication.next = (struct members){ survivors, { 1, 2 } };
}

static void assert_safe_wait(uint64_t waited_ms)
{
	assert_in_range(ends_after(LONG_MS), SAFE_WAIT_MS - waited_ms - 2 * LOOK_MS,
			SAFE_WAIT_MS - waited_ms + 2 * LOOK_MS);
	assert_int_equal(last_end, GATHER_OVERDUE);
}

static void a_working_ring_is_left_alone(void **)
{
	fall_silent(2, facts.now_ms);
	fall_silent(3, facts.now_ms);
	facts.publication.next = (struct members){ 1, { 1 } };
	assert_int_equal(ends_after(LONG_MS), -1);
	has_arbiter = false;
	assert_int_equal(ends_after(LONG_MS), -1);
}

static void become_a_pair(void)
{
	config.nodes.count = facts.voter.members.count = 2;
}

static void the_cut_link_of_a_pair_is_waited_for(void **)
{
	become_a_pair();
	miss_token();
	assert_int_equal(ends_after(LONG_MS), -1);
}

static void a_cut_among_three_nodes_takes_the_safe_wait(void **)
{
	miss_token();
	assert_safe_wait(0);
}

static void a_link_may_have_worked_while_this_node_did_not_look(void **)
{
	miss_token();
	assert_int_equal(ends_after(1000), -1);
	facts.now_ms += DEFAULT_MS;
	assert_in_range(ends_after(LONG_MS), DEFAULT_MS, DEFAULT_MS + LOOK_MS);
}

static void a_short_pause_of_this_node_does_not_lengthen_the_wait(void **)
{
	miss_token();
	assert_int_equal(ends_after(1000), -1);
	facts.now_ms += TOKEN_MS;
	assert_safe_wait(1100 + TOKEN_MS);
}

static void a_long_pause_of_this_node_does_not_hide_a_death(void **)
{
	lose_nodes(1);
	facts.now_ms += DEFAULT_MS;
	assert_int_equal(ends_after(LONG_MS), 0);
}

static void a_lone_survivor_ends_the_wait_with_the_decision(void **)
{
	lose_nodes(1);
	assert_int_equal(ends_after(LONG_MS), 0);
	assert_int_equal(last_end, GATHER_OTHERS_STOPPED);
}

static void a_write_is_repeated_only_if_totem_has_reacted_and_still_waits(void **)
{
	lose_nodes(1);
	assert_int_equal(ends_after(LONG_MS), 0);
	assert_int_equal(ends_after(LONG_MS), -1);
	facts.counts.gathers += 2;
	assert_in_range(ends_after(LONG_MS), ANSWER_MS, ANSWER_MS + LOOK_MS);
	facts.counts.commits++;
	totem_waits = false;
	assert_int_equal(ends_after(LONG_MS), -1);
}

static void survivors_that_cannot_run_resources_take_the_safe_wait(void **state)
{
	for (uint32_t survivors = 1; survivors <= 2; survivors++) {
		assert_int_equal(start(state), 0);
		for (uint32_t i = 0; i < survivors; i++)
			facts.sight.member[i].unable = true;
		lose_nodes(survivors);
		assert_safe_wait(1000);
	}
}

static void assert_early_end(void)
{
	assert_in_range(ends_after(LONG_MS), 0, 2 * INTERVAL_MS);
	assert_int_equal(last_end, GATHER_OTHERS_STOPPED);
}

static void one_able_survivor_is_enough_for_an_early_end(void **)
{
	facts.sight.member[0].unable = true;
	lose_nodes(2);
	assert_early_end();
}

static void a_cluster_without_an_able_node_ends_the_wait_early(void **)
{
	for (uint32_t i = 0; i < 3; i++)
		facts.sight.member[i].unable = true;
	lose_nodes(1);
	assert_early_end();
}

static void a_write_that_failed_is_tried_again(void **)
{
	lose_nodes(1);
	assert_int_equal(ends_after(LONG_MS), 0);
	gather_not_ended(&gather);
	assert_int_equal(ends_after(LONG_MS), 0);
}

static void several_survivors_first_read_the_decision(void **)
{
	lose_nodes(2);
	assert_in_range(ends_after(LONG_MS), INTERVAL_MS + 1, 2 * INTERVAL_MS);
}

static void the_second_survivor_only_stands_in_for_the_first(void **)
{
	config.own_node_id = 2;
	lose_nodes(2);
	assert_safe_wait(1000);
}

static void a_survivor_that_is_not_heard_is_not_dropped_early(void **)
{
	lose_nodes(2);
	assert_int_equal(gather_step(&gather, &config, &facts), GATHER_WAIT);
	facts.publication.next.count = 0;
	assert_int_equal(ends_after(1000), -1);
	facts.publication.next.count = 2;
	heard = 0;
	assert_in_range(ends_after(LONG_MS), DEFAULT_MS - 500, DEFAULT_MS);
}

static void a_cut_soon_after_a_death_shares_its_wait(void **)
{
	heard = 3;
	miss_token();
	fall_silent(3, facts.now_ms - TOKEN_MS);
	assert_int_equal(ends_after(700), -1);
	heard = 0;
	assert_safe_wait(700);
}

static void without_knet_several_survivors_take_the_safe_wait(void **)
{
	facts.has_links = false;
	miss_token();
	fall_silent(3, facts.now_ms - TOKEN_MS);
	facts.publication.next = (struct members){ 2, { 1, 2 } };
	assert_safe_wait(0);
}

static void a_node_that_lost_its_paths_one_by_one_gets_the_safe_wait(void **state)
{
	for (int later = 0; later < 2; later++) {
		(void)start(state);
		lose_nodes(1);
		fall_silent(3, later ? facts.now_ms : facts.now_ms - 5000);
		assert_safe_wait(1000);
	}
}

static void notice_a_death_late(uint64_t late_ms)
{
	fall_silent(2, facts.now_ms - TOKEN_MS);
	fall_silent(3, facts.now_ms - TOKEN_MS);
	facts.publication.next = (struct members){ 1, { 1 } };
	miss_token();
	facts.now_ms = gather.again_ms + late_ms;
}

static void a_death_is_recognised_unless_the_first_look_is_very_late(void **state)
{
	notice_a_death_late(TOKEN_MS);
	assert_in_range(ends_after(LONG_MS), ANSWER_MS, ANSWER_MS + LOOK_MS);
	(void)start(state);
	notice_a_death_late(2 * (uint64_t)TOKEN_MS);
	assert_safe_wait(0);
}

static void without_a_second_path_silence_is_no_death(void **)
{
	facts.one_path = true;
	lose_nodes(1);
	assert_safe_wait(1000);
}

static void a_corosync_that_has_ended_needs_no_second_path(void **)
{
	facts.one_path = true;
	lose_nodes(1);
	facts.sight.member[1].seen = facts.sight.member[2].seen = SIGHTED_NO_COROSYNC;
	assert_int_equal(ends_after(LONG_MS), 0);
}

static void live_nodes_have_time_to_answer_each_gather(void **)
{
	lose_nodes(1);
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
		{ .commits = 4, .joins = 90, .gathers = 8 },
		{ .commits = 4, .joins = 90, .gathers = 9 },
		{ .commits = 0, .joins = 0, .gathers = 0 }, /* corosync-cmapctl -C totem */
		{ .commits = 3, .joins = 3, .gathers = 3 },
	};

	for (size_t i = 0; i < sizeof(later) / sizeof(later[0]); i++) {
		(void)start(state);
		lose_nodes(1);
		facts.counts = later[i];
		totem_waits = false;
		assert_int_equal(ends_after(LONG_MS), -1);
	}
}

static void a_restarted_service_notices_the_wait_by_the_joins(void **)
{
	lose_nodes(1);
	gather = (struct gather){};
	assert_in_range(ends_after(LONG_MS), ANSWER_MS, SAFE_WAIT_MS + 500);
}

static void only_a_present_decision_counts(void **state)
{
	for (int fault = 0; fault < 5; fault++) {
		(void)start(state);
		lose_nodes(1);
		if (fault == 0)
			facts.publication.answer = ANSWER_NO;
		else if (fault == 1)
			facts.publication.until_ms = facts.now_ms;
		else if (fault == 2)
			facts.voter.ring.seq += 4;
		else if (fault == 3)
			facts.voter.host_life++;
		else
			facts.publication.next.count = 0;
		assert_safe_wait(1000);
	}
}

static void a_node_without_link_and_arbiter_takes_the_safe_wait(void **)
{
	has_arbiter = false;
	facts.sight.read_ms = facts.now_ms;
	miss_token();
	assert_safe_wait(0);
}

static void an_arbiter_that_fails_late_in_a_cut_has_the_takeover_time(void **)
{
	become_a_pair();
	miss_token();
	assert_int_equal(ends_after(10000), -1);
	has_arbiter = false;
	assert_in_range(ends_after(LONG_MS), 3000, 3400);
}

static void nodes_that_are_left_behind_follow_in_turns(void **state)
{
	for (uint32_t id = 1; id <= 2; id++) {
		(void)start(state);
		config.own_node_id = id;
		heard = 3;
		miss_token();
		assert_int_equal(ends_after(1000), -1);
		facts.sight.member[2].seen = SIGHTED_MOVED_ON;
		assert_int_equal(ends_after(LONG_MS), 100 * (id - 1));
		assert_int_equal(last_end, GATHER_LEFT_BEHIND);
	}
}

static void a_node_that_dies_while_it_joins_costs_the_safe_wait(void **)
{
	heard = 7;
	miss_token();
	assert_in_range(ends_after(LONG_MS), SAFE_WAIT_MS, DEFAULT_MS);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(a_working_ring_is_left_alone, start),
		cmocka_unit_test_setup(a_cut_soon_after_a_death_shares_its_wait, start),
		cmocka_unit_test_setup(the_cut_link_of_a_pair_is_waited_for, start),
		cmocka_unit_test_setup(a_cut_among_three_nodes_takes_the_safe_wait, start),
		cmocka_unit_test_setup(a_link_may_have_worked_while_this_node_did_not_look, start),
		cmocka_unit_test_setup(a_short_pause_of_this_node_does_not_lengthen_the_wait,
				       start),
		cmocka_unit_test_setup(a_long_pause_of_this_node_does_not_hide_a_death, start),
		cmocka_unit_test_setup(a_lone_survivor_ends_the_wait_with_the_decision, start),
		cmocka_unit_test_setup(
			a_write_is_repeated_only_if_totem_has_reacted_and_still_waits, start),
		cmocka_unit_test_setup(survivors_that_cannot_run_resources_take_the_safe_wait,
				       start),
		cmocka_unit_test_setup(one_able_survivor_is_enough_for_an_early_end, start),
		cmocka_unit_test_setup(a_cluster_without_an_able_node_ends_the_wait_early, start),
		cmocka_unit_test_setup(a_write_that_failed_is_tried_again, start),
		cmocka_unit_test_setup(several_survivors_first_read_the_decision, start),
		cmocka_unit_test_setup(the_second_survivor_only_stands_in_for_the_first, start),
		cmocka_unit_test_setup(a_survivor_that_is_not_heard_is_not_dropped_early, start),
		cmocka_unit_test_setup(without_knet_several_survivors_take_the_safe_wait, start),
		cmocka_unit_test_setup(a_node_that_lost_its_paths_one_by_one_gets_the_safe_wait,
				       start),
		cmocka_unit_test_setup(a_death_is_recognised_unless_the_first_look_is_very_late,
				       start),
		cmocka_unit_test_setup(without_a_second_path_silence_is_no_death, start),
		cmocka_unit_test_setup(a_corosync_that_has_ended_needs_no_second_path, start),
		cmocka_unit_test_setup(live_nodes_have_time_to_answer_each_gather, start),
		cmocka_unit_test_setup(a_gather_that_is_over_is_not_ended, start),
		cmocka_unit_test_setup(a_restarted_service_notices_the_wait_by_the_joins, start),
		cmocka_unit_test_setup(only_a_present_decision_counts, start),
		cmocka_unit_test_setup(a_node_without_link_and_arbiter_takes_the_safe_wait, start),
		cmocka_unit_test_setup(an_arbiter_that_fails_late_in_a_cut_has_the_takeover_time,
				       start),
		cmocka_unit_test_setup(nodes_that_are_left_behind_follow_in_turns, start),
		cmocka_unit_test_setup(a_node_that_dies_while_it_joins_costs_the_safe_wait, start),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
