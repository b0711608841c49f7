/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What `qarbctl health` says about the next failure comes true. */
#include "fixture_health.h"
#include "qarbctl/health/health.h"

/* Give two nodes random weights, paths and states, ask either of them, and split them. */
static void the_winner_that_it_names_wins(void **)
{
	unsigned seed = 52, wins[3] = {};

	for (uint32_t run = 0; run < 48; run++) {
		struct lab *l = cluster_new((struct shape){ .nodes = 2 + run / 4 % 2,
							    .arbiters = 1 + 2 * (run / 2 % 2),
							    .algorithm = run % 2 });
		const struct health_node *named;
		uint32_t index;

		if (shape.nodes == 3)
			power_off(l, 2);
		for (uint32_t i = 0; i < 2; i++) {
			feed_weight(&l->node[i].feed, (uint32_t)rand_r(&seed) % 3);
			if (rand_r(&seed) % 4 == 0)
				cluster_bridge(l, i, UNABLE_STANDBY);
			if (rand_r(&seed) % 3 == 0)
				cluster_cut(i, (uint32_t)rand_r(&seed) % shape.arbiters, nullptr);
		}
		lab_run(l, 8000);
		cluster_ask(l, (uint32_t)rand_r(&seed) % 2, 0);
		named = health_winner(health_judge(&shown));
		index = named != nullptr ? named->node_id - 1 : 2;
		cluster_ring(l, 1);
		cluster_ring(l, 2);
		lab_run(l, 12000);
		if (index < 2 && (!l->node[index].arb.quorate || l->node[1 - index].arb.quorate))
			fail_msg("run %u: node%u was named, and has not won", run, index + 1);
		wins[index]++;
		free(l);
	}
	assert_true(wins[0] >= 8 && wins[1] >= 8 && wins[2] >= 4);
}

static bool all_quorate(const struct lab *l)
{
	bool some = false;

	for (uint32_t i = 0; i < l->count; i++) {
		if (l->node[i].up && !l->node[i].arb.quorate)
			return false;
		some = some || l->node[i].up;
	}
	return some;
}

static void lose_arbiter(struct lab *l, uint32_t k)
{
	for (uint32_t i = 0; i < l->count; i++)
		cluster_cut(i, k, nullptr);
}

/* Damage a cluster at random, ask a node, cause one more failure, and compare. */
static void what_it_says_it_survives_it_survives(void **)
{
	unsigned seed = 36, outcomes[2] = {};

	for (uint32_t run = 0; run < 36; run++) {
		struct lab *l = cluster_new((struct shape){ .nodes = 2 + run % 3,
							    .arbiters = 1 + run / 3 % 3,
							    .algorithm = run / 9 % 2 });
		uint32_t victim = (uint32_t)rand_r(&seed) % (shape.nodes + shape.arbiters);
		const struct health *h;
		bool survives;

		if (rand_r(&seed) % 3 == 0)
			power_off(l, shape.nodes - 1);
		for (int cuts = rand_r(&seed) % 3; cuts > 0; cuts--)
			cluster_cut((uint32_t)rand_r(&seed) % shape.nodes,
				    (uint32_t)rand_r(&seed) % shape.arbiters, nullptr);
		lab_run(l, 4000);
		cluster_ask(l, 0, 0);
		h = health_judge(&shown);
		if (victim >= shape.nodes) {
			survives = (h->fatal_arbiters >> (victim - shape.nodes) & 1) == 0;
			lose_arbiter(l, victim - shape.nodes);
		} else {
			victim = l->node[victim].up ? victim : 0;
			survives = (h->fatal_nodes >> victim & 1) == 0;
			power_off(l, victim);
		}
		bool extended = l->node[0].arb.published.lease.state == EXTENSION_WANTED;

		lab_run(l, extended ? OUTAGE_MS_DEFAULT + 1000 : 3000);
		if (survives != all_quorate(l))
			fail_msg("run %u: survives=%d is wrong", run, survives);
		outcomes[survives]++;
		free(l);
	}
	assert_true(outcomes[false] >= 6 && outcomes[true] >= 6);
}

static void votes_and_self_fencing_count(void **)
{
	struct lab *l = cluster_new(
		(struct shape){ .nodes = 3, .arbiters = 1, .algorithm = ALGORITHM_FFSPLIT });

	cluster_ask(l, 0, 0);
	assert_int_equal(health_judge(&shown)->fatal_nodes, 0);
	assert_int_equal(health_judge(&shown)->fatal_arbiters, 0);
	shown.status.node[2].votes = 4;
	shown.status.device_votes = 1;
	assert_int_equal(health_judge(&shown)->fatal_nodes, 4);
	shown.status.arb.policy.on_loss = SELF_REBOOT;
	assert_int_equal(health_judge(&shown)->fatal_arbiters, 1);
	free(l);
}

static void a_slow_node_is_fenced_only_when_it_falls_silent(void **)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1, .disks = true });

	paths[1][0].delay_ms = 700;
	lab_run(l, 10000);
	for (uint32_t i = 0; i < 10; i++) {
		lab_run(l, 300);
		cluster_ask(l, 0, 0);
		assert_string_equal(health_judge(&shown)->next, "");
	}
	cluster_cut(1, 0, nullptr);
	lab_run(l, 5000);
	cluster_ask(l, 0, 0);
	assert_non_null(strstr(health_judge(&shown)->next, "node2 will be fenced in "));
	free(l);
}

static void a_fencing_needs_a_dc_with_quorum(void **)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 3, .arbiters = 1, .disks = true });

	paths[1][0].delay_ms = 700;
	lab_run(l, 10000);
	power_off(l, 2);
	lab_run(l, 10000);
	for (uint32_t i = 0; i < 10; i++) {
		lab_run(l, 300);
		cluster_ask(l, 0, 0);
		shown.status.pacemaker.expected = 7;
		shown.status.quorum_votes = 3;
		assert_string_equal(health_judge(&shown)->next,
				    "Pacemaker will fence node3, and only then recover the "
				    "services, if its DC has the vote");
	}
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_winner_that_it_names_wins),
		cmocka_unit_test(what_it_says_it_survives_it_survives),
		cmocka_unit_test(votes_and_self_fencing_count),
		cmocka_unit_test(a_slow_node_is_fenced_only_when_it_falls_silent),
		cmocka_unit_test(a_fencing_needs_a_dc_with_quorum),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
