/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether a node counts as having seen a member fall silent on the arbiters. */
#include "fixture_cluster.h"
#include "qarbctl/health/health.h" /* for the fixture */

/* Node 2 dies at the end of a pause of node 1's disk. */
static enum sighting seen_after_pause(uint64_t pause_ms)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1, .disks = true });
	struct sight sight;

	cluster_cut(0, 0, nullptr);
	lab_run(l, pause_ms);
	l->node[1].up = false;
	paths[0][0].cut = false;
	lab_run(l, 6000);
	arb_sight(&l->node[0].arb, &sight);
	free(l);
	return sight.member[1].seen;
}

static void one_slow_round_does_not_hide_a_death(void **)
{
	assert_int_equal(seen_after_pause(700), SIGHTED_SILENT);
}

static void a_block_that_is_found_after_an_outage_may_be_of_any_age(void **)
{
	assert_int_equal(seen_after_pause(1500), SIGHTED_ABSENT);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(one_slow_round_does_not_hide_a_death),
		cmocka_unit_test(a_block_that_is_found_after_an_outage_may_be_of_any_age),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
