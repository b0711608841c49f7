/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How many votes a pair can spare, as qarbd reports it to the fence bridge. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "qarbd/service/ipc/server.h"
#include "sys/clock.h"

enum { HOLD_MS = 3000, MINUTE_MS = 60000 };

static struct arb_status report;

static int both_use_their_arbiter(void **)
{
	report = (struct arb_status){ .now_ms = clock_now_ms() + MINUTE_MS,
				      .arbiter_count = 1,
				      .policy.hold_ms = HOLD_MS,
				      .disk[0] = { .phase = DISK_BEATING, .shared = true } };
	return 0;
}

static uint32_t spare_votes(void)
{
	static const struct config config = { .nodes.votes = { 1, 1 } };
	static struct evict_answer answer;
	static struct shm *m;
	const struct voter_report voter = { .members = { .count = 2, .node_id = { 1, 2 } },
					    .quorum_votes = 2,
					    .device_votes = 1 };

	if (m == nullptr)
		m = shm_create();
	assert_non_null(m);
	answer = (struct evict_answer){ .node_count = 2,
					.node = { { .node_id = 1 }, { .node_id = 2 } } };
	LATEST_PUT(&m->voter, &voter);
	LATEST_PUT(&m->report, &report);
	ipc_hang_fill(m, &config, &answer);
	return answer.spare_votes;
}

static void a_pair_with_its_arbiter_can_spare_a_node(void **)
{
	assert_int_equal(spare_votes(), 1);
}

static void the_vote_of_a_dead_arbiter_does_not_count(void **)
{
	report.disk[0].beat_age_ms = HOLD_MS + 1;
	assert_int_equal(spare_votes(), 0);
}

static void the_vote_of_alone_does_not_count(void **)
{
	report.alone = true;
	assert_int_equal(spare_votes(), 0);
}

static void an_old_report_of_the_decider_does_not_count(void **)
{
	report.now_ms = 0;
	assert_int_equal(spare_votes(), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(a_pair_with_its_arbiter_can_spare_a_node,
				       both_use_their_arbiter),
		cmocka_unit_test_setup(the_vote_of_a_dead_arbiter_does_not_count,
				       both_use_their_arbiter),
		cmocka_unit_test_setup(the_vote_of_alone_does_not_count, both_use_their_arbiter),
		cmocka_unit_test_setup(an_old_report_of_the_decider_does_not_count,
				       both_use_their_arbiter),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
