/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When the hold lets Pacemaker start. This is node 2 of three. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "rules/hold.h"

enum { HOUR_MS = 3600000 };

static struct arb_status status;
static struct hold_facts facts;
static struct hold hold;

/* It has quorum and the vote in a ring with node 1, whose Pacemaker is late. */
static int begin(void **)
{
	status = (struct arb_status){ .node_id = 2, .quorate = true };
	status.policy.cold_start = COLD_START_LAST;
	status.view.ring = status.publication.ring = (struct ring_id){ .seq = 8 };
	status.publication.answer = ANSWER_YES;
	status.disk[0].peer[0] = (struct peer_status){ .node_id = 1, .ring = status.view.ring };
	assert_true(members_add(&status.view.members, 1) && members_add(&status.view.members, 2));
	facts = (struct hold_facts){ .status = &status, .node_count = 3 };
	hold = hold_begin(0, 3, false);
	return 0;
}

static enum hold_reason after(uint64_t ms)
{
	facts.now_ms += ms;
	return hold_look(&hold, &facts);
}

static void without_quorum_it_never_ends(void **)
{
	status.quorate = false;
	status.policy.cold_start = COLD_START_ANY;
	assert_true(members_add(&facts.running, 1));
	assert_int_equal(after(HOUR_MS), HOLD_QUORUM);
	status.quorate = true;
	assert_int_equal(after(1), HOLD_NONE);
}

static void it_ends_when_all_members_are_held(void **)
{
	assert_true(members_add(&facts.held, 3));
	assert_int_equal(after(0), HOLD_MEMBERS);
	assert_true(members_add(&facts.held, 1));
	assert_int_equal(after(1), HOLD_NONE);
}

static void a_running_pacemaker_or_the_administrator_ends_it(void **)
{
	status.outdated = true;
	assert_true(members_add(&facts.running, 1));
	assert_int_equal(after(0), HOLD_NONE);
	facts.running.count = 0;
	assert_int_equal(after(0), HOLD_NEWER);
	status.alone = true;
	assert_int_equal(after(0), HOLD_NONE);
}

static void a_pacemaker_that_shuts_down_does_not_end_it(void **)
{
	assert_true(members_add(&facts.running, 1));
	assert_true(members_add(&facts.stopping, 1));
	assert_int_equal(after(0), HOLD_MEMBERS);
	assert_int_equal(after(HOUR_MS), HOLD_MEMBERS);
	assert_true(members_add(&status.view.members, 3));
	assert_int_equal(after(0), HOLD_MEMBERS);
	assert_true(members_add(&facts.running, 3));
	assert_int_equal(after(0), HOLD_NONE);
}

static void neither_does_it_without_qarbd(void **)
{
	assert_true(members_add(&facts.running, 1));
	assert_true(members_add(&facts.stopping, 1));
	facts.status = nullptr;
	assert_int_equal(after(HOUR_MS), HOLD_SILENT);
	facts.stopping.count = 0;
	assert_int_equal(after(0), HOLD_NONE);
}

static void five_minutes_count_from_quorum_in_this_ring(void **)
{
	status.quorate = false;
	assert_int_equal(after(HOUR_MS), HOLD_QUORUM);
	status.quorate = true;
	assert_int_equal(after(COLD_WAIT_MS - 1), HOLD_MEMBERS);
	status.view.ring = status.publication.ring = (struct ring_id){ .seq = 12 };
	assert_int_equal(after(1), HOLD_MEMBERS);
	assert_int_equal(after(COLD_WAIT_MS - 1), HOLD_MEMBERS);
	assert_int_equal(after(1), HOLD_NONE);
}

static void no_time_frees_an_outdated_node(void **)
{
	status.outdated = true;
	assert_int_equal(after(0), HOLD_NEWER);
	assert_int_equal(after(HOUR_MS), HOLD_NEWER);
}

static void quorum_without_the_vote_for_this_ring_is_not_enough(void **)
{
	assert_true(members_add(&facts.held, 1));
	status.publication.ring = (struct ring_id){ .seq = 4 };
	assert_int_equal(after(0), HOLD_MISSING);
	facts.node_count = 2;
	assert_int_equal(after(0), HOLD_NONE);
}

static void a_barred_ring_is_held_even_with_a_vote(void **)
{
	assert_true(members_add(&facts.held, 1));
	status.reason = REASON_COLD_START;
	assert_int_equal(after(0), HOLD_MISSING);
	assert_int_equal(after(HOUR_MS), HOLD_MISSING);
}

static void a_new_qarbd_gets_five_minutes(void **)
{
	status.outdated = true;
	assert_int_equal(after(0), HOLD_NEWER);
	status.incarnation++;
	status.outdated = false;
	assert_int_equal(after(HOUR_MS), HOLD_MEMBERS);
	assert_int_equal(after(COLD_WAIT_MS), HOLD_NONE);
}

static void without_qarbd_only_the_other_nodes_end_it(void **)
{
	assert_int_equal(after(HOUR_MS), HOLD_MEMBERS);
	facts.status = nullptr;
	assert_int_equal(after(29999), HOLD_QUORUM);
	assert_false(hold_is_ready(&hold, &facts));
	assert_int_equal(after(1), HOLD_SILENT);
	assert_true(hold_is_ready(&hold, &facts));
	facts.held = (struct members){ 2, { 1, 2 } };
	assert_int_equal(after(HOUR_MS), HOLD_SILENT);
	assert_true(members_add(&facts.held, 3));
	assert_int_equal(after(0), HOLD_NONE);
	facts.held.count = 0;
	assert_true(members_add(&facts.running, 1));
	assert_int_equal(after(0), HOLD_NONE);
}

static void a_qarbd_that_never_answers_frees_no_node(void **)
{
	facts.status = nullptr;
	assert_int_equal(after(29999), HOLD_QUORUM);
	assert_int_equal(after(HOUR_MS), HOLD_SILENT);
}

static void a_qarbd_that_is_off_is_not_awaited(void **)
{
	hold = hold_begin(0, 3, true);
	facts.status = nullptr;
	assert_true(hold_is_ready(&hold, &facts));
	assert_int_equal(after(0), HOLD_SILENT);
	/* Once it is started, its rules apply. */
	facts.status = &status;
	assert_int_equal(after(1), HOLD_MEMBERS);
	facts.status = nullptr;
	assert_int_equal(after(1), HOLD_QUORUM);
}

static void with_cold_start_any_it_ends_with_qarbd(void **)
{
	status.quorate = false;
	status.policy.cold_start = COLD_START_ANY;
	assert_int_equal(after(0), HOLD_QUORUM);
	facts.status = nullptr;
	assert_int_equal(after(30000), HOLD_NONE);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(without_quorum_it_never_ends, begin),
		cmocka_unit_test_setup(it_ends_when_all_members_are_held, begin),
		cmocka_unit_test_setup(a_running_pacemaker_or_the_administrator_ends_it, begin),
		cmocka_unit_test_setup(a_pacemaker_that_shuts_down_does_not_end_it, begin),
		cmocka_unit_test_setup(neither_does_it_without_qarbd, begin),
		cmocka_unit_test_setup(five_minutes_count_from_quorum_in_this_ring, begin),
		cmocka_unit_test_setup(no_time_frees_an_outdated_node, begin),
		cmocka_unit_test_setup(quorum_without_the_vote_for_this_ring_is_not_enough, begin),
		cmocka_unit_test_setup(a_barred_ring_is_held_even_with_a_vote, begin),
		cmocka_unit_test_setup(a_new_qarbd_gets_five_minutes, begin),
		cmocka_unit_test_setup(without_qarbd_only_the_other_nodes_end_it, begin),
		cmocka_unit_test_setup(a_qarbd_that_never_answers_frees_no_node, begin),
		cmocka_unit_test_setup(a_qarbd_that_is_off_is_not_awaited, begin),
		cmocka_unit_test_setup(with_cold_start_any_it_ends_with_qarbd, begin),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
