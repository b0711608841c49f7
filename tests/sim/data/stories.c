/* SPDX-License-Identifier: GPL-2.0-or-later */
/* data: for each named rule, a story in which a judge fails without it. */
#include "tests/sim/data/data.h"

/* clang-format off */
#define WAIT(s) { .after_ms = (uint32_t)((s) * (double)SECOND_MS) }
#define UNTIL(condition) { .after_ms = 200 * SECOND_MS, .until = schedule_##condition }
#define GETS(who_, kind_, s) { .who = (who_), .kind = (kind_), .for_ms = (s) * SECOND_MS }
#define ALL_LOSE_POWER(primary_s, standby_s) GETS(STANDBY, LAGGING, 5), WAIT(3), \
	GETS(PRIMARY, NO_POWER, primary_s), GETS(STANDBY, NO_POWER, standby_s)
/* The primary goes on alone, and has commits that the standby lacks. */
#define STANDBY_IS_AWAY(s) GETS(STANDBY, NO_CLUSTER, s), WAIT(30)
#define FOR_GOOD 900
/* It was replaced during an outage of the arbiter, and its successor boots last. */
#define REPLACED_PRIMARY_BOOTS_FIRST GETS(NOBODY, NO_ARBITER, 130), WAIT(60), GETS(PRIMARY, NO_POWER, 80), \
	WAIT(60), GETS(STANDBY, LAGGING, 5), WAIT(3), GETS(STANDBY, NO_POWER, 100), \
	GETS(ONE_STANDBY, NO_POWER, 300), WAIT(350)
/* The standby gets the vote, and is promoted without the arbiter. Both boot, and lose power again. */
#define UNSEEN_PRIMARY_VISITS GETS(STANDBY, SLOW_PROMOTION, 15), GETS(PRIMARY, SLOW_PROMOTION, 15), \
	GETS(PRIMARY, NO_CLUSTER, 60), WAIT(12), GETS(NOBODY, NO_ARBITER, 100), WAIT(12), \
	GETS(PRIMARY, NO_POWER, 10), GETS(STANDBY, NO_POWER, 10), GETS(STANDBY, LATE, 400), WAIT(200), \
	GETS(PRIMARY, NO_POWER, 10), GETS(STANDBY, NO_POWER, 200), WAIT(250)
/* It loses power in the moment of its promotion, and comes back without Pacemaker. */
#define UNRECORDED_SUCCESSOR_IS_LATE GETS(PRIMARY, NO_POWER, 60), WAIT(1), UNTIL(has_a_primary), \
	GETS(STANDBY, NO_POWER, 10), GETS(STANDBY, LATE, 500), WAIT(520)
/* To find another seed, play random schedules without that rule. */
#define SEED(rule_, seed_) { .rule = #rule_, .arbiter = SLOTS, .seed = (seed_) }

const struct data_story data_stories[] = {
	/* ---- the hold ---- */
	{ "a_late_pacemaker_is_awaited", ANY_ARBITER, 2, .step = {
		ALL_LOSE_POWER(10, 10), GETS(PRIMARY, LATE, 100), WAIT(150) } },
	{ "the_hold_counts_from_quorum", SLOTS, 2, .step = {
		ALL_LOSE_POWER(250, 10), GETS(PRIMARY, LATE, 380), WAIT(400) } },
	{ "the_hold_ends", ANY_ARBITER, 2, .step = {
		STANDBY_IS_AWAY(40), GETS(STANDBY, LATE, FOR_GOOD), GETS(PRIMARY, NO_POWER, 20), WAIT(600) } },
	{ "an_outdated_node_is_held", ANY_ARBITER, 2, .step = {
		STANDBY_IS_AWAY(40), GETS(PRIMARY, NO_POWER, 20), GETS(PRIMARY, LATE, 500), WAIT(520) } },
	{ "a_blind_node_is_held", SLOTS, 2, .step = {
		STANDBY_IS_AWAY(40), GETS(STANDBY, CUT_OFF, 600), GETS(PRIMARY, NO_POWER, 20),
		GETS(PRIMARY, LATE, 600), WAIT(600) } },
	{ "a_silent_daemon_frees_no_node", ANY_ARBITER, 2, .step = {
		ALL_LOSE_POWER(10, 10), GETS(PRIMARY, LATE, 150), WAIT(30), GETS(STANDBY, NO_DAEMON, 100),
		WAIT(200) } },
	{ "a_running_pacemaker_ends_the_hold", ANY_ARBITER, 2, .step = { STANDBY_IS_AWAY(40), WAIT(60) } },
	{ "a_stopping_pacemaker_is_not_joined", ANY_ARBITER, 2, .step = {
		GETS(STANDBY, NO_PACEMAKER, 30), WAIT(29), GETS(STANDBY, LATE, 3),
		GETS(PRIMARY, NO_CLUSTER, FOR_GOOD), WAIT(150) } },
	{ "a_held_node_needs_quorum", SLOTS, 3, .step = {
		ALL_LOSE_POWER(10, 10), GETS(ONE_STANDBY, NO_POWER, FOR_GOOD), GETS(PRIMARY, LATE, 150), WAIT(60),
		GETS(PRIMARY, CUT_OFF, 200), WAIT(250) } },
	{ "a_barred_holder_is_held", SLOTS, 4, .step = { REPLACED_PRIMARY_BOOTS_FIRST } },
	{ "a_node_in_doubt_is_not_ready", SLOTS, 4, .step = { REPLACED_PRIMARY_BOOTS_FIRST } },
	{ "a_stopping_pacemaker_is_not_joined", SLOTS, 2, .step = {
		GETS(STANDBY, NO_POWER, 10), GETS(STANDBY, LATE, 15), WAIT(13),
		GETS(PRIMARY, NO_CLUSTER, FOR_GOOD), WAIT(150) } },
	SEED(a_stopping_pacemaker_is_not_joined, 31056322),
	{ "a_stopping_pacemaker_is_not_joined", SLOTS, 2, .step = {
		GETS(NOBODY, NO_ARBITER, 200), WAIT(60), GETS(STANDBY, NO_PACEMAKER, 30), WAIT(29),
		GETS(STANDBY, LATE, 4), GETS(PRIMARY, NO_PACEMAKER, 100), WAIT(150) } },
	{ "a_running_pacemaker_ends_the_hold", SLOTS, 2, .step = {
		GETS(STANDBY, NO_PACEMAKER, 30), WAIT(0.8), GETS(NOBODY, NO_ARBITER, 400), WAIT(60),
		GETS(PRIMARY, NO_PACEMAKER, 20), WAIT(200) } },
	SEED(a_running_pacemaker_ends_the_hold, 55005722),
	{ "a_majority_ends_the_wait", SLOTS, 4, .step = {
		GETS(NOBODY, NO_ARBITER, 17), WAIT(8.4), GETS(NOBODY, NO_FENCING, 60),
		GETS(ONE_STANDBY, ISOLATED, 60), WAIT(60) } },

	/* ---- the bridge ---- */
	{ "former_primary_keeps_995", ANY_ARBITER, 2, .step = {
		GETS(PRIMARY, NO_POWER, 120), WAIT(100), GETS(STANDBY, NO_POWER, 20), WAIT(100) } },

	/* ---- with a qnetd ---- */
	{ "a_lone_node_must_know", QNETD, 2, .step = { ALL_LOSE_POWER(FOR_GOOD, 10), WAIT(150) } },
	{ "a_fencing_makes_an_heir", QNETD, 2, .step = {
		ALL_LOSE_POWER(10, 10), GETS(STANDBY, LATE, FOR_GOOD), WAIT(338),
		GETS(STANDBY, NO_POWER, FOR_GOOD), WAIT(300) } },
	{ "an_heir_needs_both_pacemakers", QNETD, 2, .step = {
		ALL_LOSE_POWER(10, 10), GETS(PRIMARY, LATE, 60), WAIT(13), GETS(STANDBY, NO_BRIDGE, 30),
		WAIT(1), GETS(PRIMARY, NO_POWER, FOR_GOOD), WAIT(150) } },
	{ "an_heir_ends_with_pacemaker", QNETD, 2, .step = {
		GETS(PRIMARY, NO_DAEMON, 50), GETS(STANDBY, NO_PACEMAKER, 50), WAIT(30),
		GETS(PRIMARY, NO_POWER, FOR_GOOD), WAIT(150) } },
	{ "an_heir_ends_with_corosync", QNETD, 2, .step = {
		GETS(STANDBY, NO_DAEMON, 100), GETS(STANDBY, NO_BRIDGE, 108), STANDBY_IS_AWAY(100),
		GETS(PRIMARY, NO_POWER, FOR_GOOD), WAIT(150) } },
	{ "an_heir_outlasts_its_daemon", QNETD, 2, .step = {
		GETS(STANDBY, NO_DAEMON, 10), WAIT(1), GETS(PRIMARY, NO_POWER, FOR_GOOD), WAIT(250) } },
	{ "an_heir_without_the_vote_ends", QNETD, 2, .step = {
		GETS(NOBODY, NO_FENCING, 500), GETS(STANDBY, ISOLATED, 500), GETS(STANDBY, CUT_OFF, 500),
		WAIT(450), GETS(PRIMARY, NO_POWER, FOR_GOOD), WAIT(200) } },
	{ "a_refusal_ends_an_heir", QNETD, 2, .step = {
		GETS(NOBODY, NO_FENCING, 60), GETS(STANDBY, ISOLATED, 60), WAIT(50),
		GETS(PRIMARY, NO_POWER, FOR_GOOD), WAIT(200) } },
	{ "a_primary_stays_an_heir", QNETD, 2, .step = {
		GETS(NOBODY, NO_ARBITER, 400), WAIT(5), GETS(STANDBY, NO_POWER, FOR_GOOD), WAIT(650) } },
	{ "a_primary_is_an_heir", QNETD, 2, .step = {
		STANDBY_IS_AWAY(40), GETS(PRIMARY, READ_ONLY, FOR_GOOD), UNTIL(all_have_joined),
		GETS(PRIMARY, NO_CLUSTER, FOR_GOOD), WAIT(250) } },
	{ "a_handover_makes_an_heir", QNETD, 2, .step = {
		STANDBY_IS_AWAY(40), GETS(STANDBY, LATE, 30), UNTIL(all_have_joined),
		GETS(PRIMARY, NO_CLUSTER, FOR_GOOD), WAIT(250) } },
	{ "any_other_pacemaker_ends_the_record", QNETD, 2, .step = {
		STANDBY_IS_AWAY(40), GETS(STANDBY, LATE, 30), UNTIL(all_have_joined),
		GETS(PRIMARY, NO_CLUSTER, FOR_GOOD), GETS(PRIMARY, SLOW_PROMOTION, 20),
		GETS(STANDBY, SLOW_PROMOTION, 20), WAIT(250) } },
	{ .rule = "any_other_pacemaker_ends_the_record", .arbiter = QNETD, .seed = 42009272 },
	{ "the_primary_is_last_after_a_stop", QNETD, 2, .step = {
		GETS(STANDBY, NO_PACEMAKER, FOR_GOOD), WAIT(30), GETS(STANDBY, NO_POWER, FOR_GOOD),
		GETS(PRIMARY, NO_POWER, 10), WAIT(250) } },
	{ "a_lone_former_primary_must_know", QNETD, 2, .step = {
		GETS(STANDBY, SLOW_PROMOTION, 30), GETS(PRIMARY, NO_PACEMAKER, 150), WAIT(12),
		GETS(STANDBY, READ_ONLY, 40), GETS(PRIMARY, ISOLATED, 50), GETS(PRIMARY, CUT_OFF, 50), WAIT(30),
		GETS(STANDBY, NO_POWER, 10), GETS(STANDBY, LATE, FOR_GOOD), WAIT(50),
		GETS(STANDBY, NO_POWER, FOR_GOOD), WAIT(200) } },
	{ "a_record_goes_first", QNETD, 2, .step = {
		STANDBY_IS_AWAY(40), GETS(PRIMARY, READ_ONLY, 60), UNTIL(all_have_joined), WAIT(3),
		GETS(PRIMARY, NO_POWER, 150), WAIT(120), GETS(STANDBY, NO_POWER, FOR_GOOD), WAIT(150) } },
	{ "the_last_node_has_no_heir", QNETD, 2, .step = {
		STANDBY_IS_AWAY(40), GETS(PRIMARY, READ_ONLY, 60), UNTIL(all_have_joined), WAIT(3),
		GETS(PRIMARY, NO_POWER, 150), WAIT(120), GETS(STANDBY, NO_POWER, FOR_GOOD), WAIT(150) } },
	{ .rule = "only_a_primary_is_last", .arbiter = QNETD, .seed = 42011809 },
	{ "a_primary_fences_before_it_is_last", QNETD, 2, .step = {
		GETS(NOBODY, NO_FENCING, 30), GETS(STANDBY, ISOLATED, 90), GETS(STANDBY, CUT_OFF, 90), WAIT(15),
		GETS(PRIMARY, NO_POWER, 200), WAIT(150), GETS(STANDBY, NO_POWER, FOR_GOOD), WAIT(200) } },
	{ "a_primary_outdates_its_peer", QNETD, 2, .step = {
		ALL_LOSE_POWER(10, 10), GETS(STANDBY, LATE, FOR_GOOD), WAIT(550) } },
	{ "an_outdated_node_is_held", QNETD, 2, .step = {
		ALL_LOSE_POWER(10, 10), GETS(PRIMARY, LATE, 500), WAIT(520) } },
	{ "only_an_outdated_peer_is_given_up", QNETD, 2, .step = { UNRECORDED_SUCCESSOR_IS_LATE } },
	{ "old_data_goes_before_a_promotion", QNETD, 2, .step = { UNRECORDED_SUCCESSOR_IS_LATE } },
	{ "old_data_goes_before_a_promotion", QNETD, 2, .step = {
		GETS(NOBODY, NO_ARBITER, 60), WAIT(5), GETS(PRIMARY, NO_POWER, 200), WAIT(30),
		GETS(STANDBY, READ_ONLY, 150), GETS(STANDBY, NO_RING_ID, 150), WAIT(140),
		GETS(STANDBY, NO_POWER, 20), GETS(STANDBY, LATE, 500), WAIT(520) } },
	{ "a_pacemaker_without_qarbd_counts", QNETD, 2, .step = {
		GETS(STANDBY, NO_DAEMON, 80), WAIT(5), GETS(PRIMARY, NO_PACEMAKER, 75), WAIT(70),
		ALL_LOSE_POWER(10, 10), GETS(STANDBY, LATE, 500), WAIT(520) } },
	{ "a_pacemaker_without_qarbd_counts", QNETD, 2, .step = {
		GETS(STANDBY, NO_PACEMAKER, 40), WAIT(30), GETS(STANDBY, NO_DAEMON, 200), WAIT(120),
		GETS(PRIMARY, NO_PACEMAKER, 75), WAIT(70), ALL_LOSE_POWER(10, FOR_GOOD), WAIT(200) } },
	{ .rule = "a_short_run_leaves_no_heir", .arbiter = QNETD, .seed = 6019030 },
	{ "a_short_run_leaves_no_heir", QNETD, 2, .step = {
		GETS(STANDBY, NO_DAEMON, 40), WAIT(1), GETS(STANDBY, NO_PACEMAKER, 50), WAIT(40),
		GETS(PRIMARY, NO_POWER, FOR_GOOD), WAIT(150) } },
	{ .rule = "an_unheard_peer_can_be_fenced", .arbiter = QNETD, .seed = 3010859 },
	{ .rule = "a_lost_bridge_starts_no_pacemaker,a_short_run_leaves_no_heir", .arbiter = QNETD, .seed = 56058531 },
	{ "a_lost_bridge_starts_no_pacemaker", QNETD, 2, .step = {
		GETS(NOBODY, NO_FENCING, 50), GETS(STANDBY, LAGGING, 5), WAIT(3), GETS(PRIMARY, NO_POWER, 200),
		WAIT(15), GETS(STANDBY, NO_BRIDGE, 2), WAIT(10), GETS(STANDBY, NO_POWER, 30), WAIT(200) } },

	/* ---- with a witness or a disk ---- */
	{ "a_cold_ring_awaits_the_primary", SLOTS, 2, .step = { ALL_LOSE_POWER(200, 10), WAIT(250) } },
	{ "the_wait_for_a_primary_ends", SLOTS, 2, .step = { ALL_LOSE_POWER(FOR_GOOD, 10), WAIT(600) } },
	{ "the_wait_needs_the_arbiters", SLOTS, 2, .step = {
		ALL_LOSE_POWER(420, 10), WAIT(40), GETS(NOBODY, NO_ARBITER, 300), WAIT(400) } },
	{ "a_node_without_pacemaker_is_cold", SLOTS, 2, .step = {
		GETS(STANDBY, NO_PACEMAKER, 70), WAIT(50), ALL_LOSE_POWER(FOR_GOOD, 10), WAIT(500) } },
	{ "a_primary_outdates_a_cold_node", SLOTS, 2, .step = {
		GETS(STANDBY, NO_PACEMAKER, 70), WAIT(50), ALL_LOSE_POWER(FOR_GOOD, 10), WAIT(500) } },
	{ "an_outdated_node_is_marked_across_boots", SLOTS, 2, .step = {
		GETS(STANDBY, NO_PACEMAKER, 50), WAIT(30), GETS(PRIMARY, NO_POWER, FOR_GOOD),
		GETS(STANDBY, NO_POWER, 10), WAIT(500) } },
	{ "a_primary_outdates_a_loser", SLOTS, 2, .step = {
		GETS(NOBODY, NO_FENCING, 60), GETS(STANDBY, ISOLATED, 60), WAIT(50),
		GETS(PRIMARY, NO_POWER, FOR_GOOD), WAIT(200) } },
	{ "a_stop_in_an_outage_outdates", SLOTS, 2, .step = {
		GETS(NOBODY, NO_ARBITER, 200), WAIT(60), GETS(STANDBY, NO_PACEMAKER, 150), WAIT(100),
		ALL_LOSE_POWER(FOR_GOOD, 10), WAIT(500) } },
	{ "a_stop_in_an_outage_outdates", SLOTS, 2, .step = {
		GETS(NOBODY, NO_ARBITER, 200), WAIT(60), GETS(PRIMARY, NO_PACEMAKER, 150), WAIT(100),
		ALL_LOSE_POWER(10, FOR_GOOD), WAIT(500) } },
	{ "a_stop_in_an_outage_outdates", SLOTS, 2, .step = {
		GETS(NOBODY, NO_ARBITER, 260), WAIT(60), GETS(PRIMARY, NO_POWER, 10), GETS(PRIMARY, LATE, 200),
		WAIT(190), ALL_LOSE_POWER(10, FOR_GOOD), WAIT(500) } },
	{ "a_seen_primary_needs_no_record", SLOTS, 2, .step = {
		GETS(NOBODY, NO_ARBITER, 70), WAIT(60), ALL_LOSE_POWER(FOR_GOOD, 10), WAIT(600) } },
	{ "a_record_puts_the_marks_in_doubt", SLOTS, 4, .step = {
		GETS(NOBODY, NO_ARBITER, 130), WAIT(60), GETS(PRIMARY, NO_POWER, 80), WAIT(60),
		GETS(STANDBY, LAGGING, 5), WAIT(3), GETS(STANDBY, NO_POWER, 10), GETS(ONE_STANDBY, NO_POWER, 200),
		WAIT(250) } },
	{ "an_absent_primary_may_be_replaced", SLOTS, 4, .step = {
		GETS(PRIMARY, NO_POWER, 30), WAIT(1), GETS(STANDBY, LAGGING, 60), UNTIL(has_a_primary),
		GETS(ONE_STANDBY, CUT_OFF, 10), WAIT(1.4), GETS(STANDBY, NO_POWER, 60), GETS(ONE_STANDBY, NO_POWER, 200), WAIT(250) } },
	{ "a_primary_records_its_role", SLOTS, 2, .step = { UNSEEN_PRIMARY_VISITS } },
	{ "an_unseen_mark_stays", SLOTS, 2, .step = { UNSEEN_PRIMARY_VISITS } },
	{ "an_unseen_mark_stays,a_marked_standby_keeps_its_record", SLOTS, 2, .step = {
		STANDBY_IS_AWAY(40), GETS(NOBODY, NO_ARBITER, 110), WAIT(40), GETS(PRIMARY, NO_PACEMAKER, 30),
		WAIT(60), GETS(PRIMARY, LAGGING, 200), WAIT(3), GETS(PRIMARY, NO_POWER, 20),
		GETS(STANDBY, NO_POWER, 10), GETS(PRIMARY, SLOW_PROMOTION, 150), WAIT(140),
		GETS(PRIMARY, NO_POWER, 10), GETS(STANDBY, NO_POWER, 200), WAIT(250) } },
	{ "an_unseen_primary_outdates", SLOTS, 2, .step = {
		GETS(PRIMARY, NO_PACEMAKER, 20), WAIT(60), GETS(NOBODY, NO_ARBITER, 130), GETS(PRIMARY, NO_POWER, 10),
		GETS(STANDBY, NO_POWER, 10), WAIT(110), GETS(STANDBY, LAGGING, 5), WAIT(3),
		GETS(STANDBY, NO_POWER, 10), GETS(PRIMARY, NO_POWER, FOR_GOOD), WAIT(500) } },
	{ "an_unheard_member_outdates", SLOTS, 2, .step = {
		GETS(STANDBY, CUT_OFF, 200), WAIT(60), GETS(PRIMARY, NO_PACEMAKER, 150), WAIT(100),
		ALL_LOSE_POWER(10, FOR_GOOD), WAIT(500) } },
	{ "a_later_ring_counts", SLOTS, 2, .step = {
		STANDBY_IS_AWAY(35), GETS(NOBODY, NO_ARBITER, 100), WAIT(70),
		GETS(PRIMARY, NO_POWER, FOR_GOOD), WAIT(300) } },
	{ "the_vote_alone_replaces_no_primary", SLOTS, 2, .step = {
		GETS(NOBODY, NO_FENCING, 50), GETS(STANDBY, LAGGING, 5), WAIT(3),
		GETS(PRIMARY, NO_POWER, 200), WAIT(25), GETS(STANDBY, NO_PACEMAKER, 30), WAIT(200) } },
	/* The hold covers this rule, and that of the decision ahead. */
	{ "a_short_run_leaves_a_node_cold,a_barred_holder_is_held", SLOTS, 2, .step = {
		STANDBY_IS_AWAY(40), UNTIL(all_have_started), WAIT(0.6), GETS(STANDBY, NO_PACEMAKER, 3), WAIT(0.2),
		GETS(STANDBY, LATE, 12), GETS(PRIMARY, NO_CLUSTER, FOR_GOOD), WAIT(150) } },
	SEED(a_short_run_leaves_a_node_cold, 64080212),
	{ "the_primary_needs_no_last_vote", SLOTS, 2, .step = {
		ALL_LOSE_POWER(100, 10), WAIT(90), UNTIL(ring_is_whole), WAIT(0.4), GETS(PRIMARY, NO_POWER, 40),
		GETS(STANDBY, NO_POWER, FOR_GOOD), WAIT(300) } },
	{ "a_lost_bridge_starts_no_pacemaker", SLOTS, 2, .step = {
		STANDBY_IS_AWAY(40), GETS(PRIMARY, NO_POWER, 20), GETS(PRIMARY, LATE, 700), WAIT(100),
		GETS(STANDBY, NO_BRIDGE, 2), WAIT(1), GETS(PRIMARY, NO_POWER, FOR_GOOD), WAIT(620) } },
	SEED(a_later_primary_outdates_at_a_boot, 5560),
	SEED(a_lost_split_outdates_at_a_boot, 64038035),
	{ .rule = "a_mark_is_no_role,a_marked_standby_keeps_its_record", .arbiter = SLOTS, .seed = 57021727 },
	{ "a_marked_standby_keeps_its_record", SLOTS, 2, .step = {
		GETS(NOBODY, NO_ARBITER, 130), WAIT(60), GETS(PRIMARY, NO_PACEMAKER, 100), WAIT(50),
		ALL_LOSE_POWER(25, 25), WAIT(5), UNTIL(all_have_joined), GETS(NOBODY, NO_FENCING, 100),
		GETS(STANDBY, ISOLATED, 100), GETS(STANDBY, CUT_OFF, 100), WAIT(80), GETS(PRIMARY, NO_POWER, 10),
		GETS(STANDBY, NO_POWER, 250), WAIT(300) } },
	{ "a_decision_ahead_skips_no_cold_start,a_barred_holder_is_held", SLOTS, 2, .step = {
		GETS(PRIMARY, CUT_OFF, 100), WAIT(60), ALL_LOSE_POWER(200, 10), WAIT(250) } },
	{ "a_visit_does_not_count", SLOTS, 2, .step = {
		GETS(PRIMARY, NO_POWER, 90), WAIT(50), GETS(STANDBY, NO_CLUSTER, 20), GETS(STANDBY, LATE, 100),
		GETS(PRIMARY, LATE, 200), WAIT(130), GETS(PRIMARY, NO_CLUSTER, FOR_GOOD), WAIT(300) } },
	{ "only_a_pacemaker_warms_the_ring", SLOTS, 4, .step = {
		ALL_LOSE_POWER(200, 10), GETS(ONE_STANDBY, NO_BRIDGE, 200), WAIT(250) } },
	{ "a_waiting_ring_is_not_ahead", SLOTS, 2, .step = {
		ALL_LOSE_POWER(10, 10), GETS(PRIMARY, LATE, 60), WAIT(50), GETS(PRIMARY, NO_POWER, 200),
		WAIT(220) } },
	{},
};
/* clang-format on */
