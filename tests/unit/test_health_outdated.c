/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl health` on both sides, when node3 was off while a dead witness was replaced. */
#include "fixture_health.h"
#include "qarbctl/health/health.h"
#include "qarbctl/node/outdated.h"

#define SYNC_FIRST                                                                                 \
	"\ndo:      if the arbiters were changed while this node was off, keep the old ones off, " \
	"and run 'qarbctl arbiter sync' on another node; otherwise "
#define KEEP_OFF "keep the old arbiter off"

enum { OLD = 0, NEW = 1, NODE3 = 2 };

static bool has_lists; /* the node that is asked took part in the change */

bool __wrap_outdated_try_load(const char *path, struct members *nodes);

bool __wrap_outdated_try_load(const char *, struct members *nodes)
{
	*nodes = has_lists ? (struct members){ 1, { 3 } } : (struct members){};
	return has_lists;
}

static void look(struct lab *l, uint32_t i)
{
	has_lists = i != NODE3;
	health_of(l, i, 0);
}

static void restart_both(struct lab *l)
{
	for (uint32_t i = 0; i < NODE3; i++)
		corosync_thread_start(l, i, 101 + i);
	lab_run(l, 20000);
	for (uint32_t i = 0; i < NODE3; i++)
		assert_int_equal(l->node[i].last_poll, ANSWER_YES);
}

static struct lab *replace_without_node3(void)
{
	struct lab *l = cluster_new(
		(struct shape){ .nodes = 3, .arbiters = 1, .algorithm = ALGORITHM_LMS });

	power_off(l, NODE3);
	l->policy.cold_start = COLD_START_ANY;
	cluster_initialise(l, NEW);
	paths[0][0].leads_further = paths[1][0].leads_further = NEW - OLD;
	restart_both(l);
	return l;
}

/* in: ring, the nodes that it meets. The old witness is off. */
static void boot_node3(struct lab *l, uint64_t ring)
{
	cluster_cut(NODE3, 0, NO_ANSWER);
	corosync_thread_start(l, NODE3, 203);
	cluster_ring(l, ring);
	lab_run(l, 20000);
}

static struct lab *boot_node3_and_the_old_witness(void)
{
	struct lab *l = replace_without_node3();

	boot_node3(l, 7);
	paths[NODE3][0].cut = false;
	lab_run(l, 30000);
	assert_true(lab_logged(&l->node[0], LOG_NOT_SHARED));
	return l;
}

static void the_node_that_returns_names_the_sync_before_the_old_witness(void **)
{
	static const uint64_t rings[] = { 7, 4 };

	for (size_t i = 0; i < ARRAY_SIZE(rings); i++) {
		struct lab *l = replace_without_node3();

		boot_node3(l, rings[i]);
		look(l, NODE3);
		assert_printed(SYNC_FIRST);
		free(l);
	}
}

static void it_does_so_after_it_has_reached_the_old_witness(void **)
{
	struct lab *l = boot_node3_and_the_old_witness();

	look(l, NODE3);
	assert_printed("\nproblem: arbiter w1 is not shared with node1 and node2" SYNC_FIRST);
	assert_printed("compare the address behind its name");
	assert_printed("lsblk -o +WWN,SERIAL");
	assert_printed("\nnode1  yes     ?     OTHER          uses another arbiter\n");
	assert_not_printed("LOST");
	cluster_ring(l, 4);
	lab_run(l, 4000);
	look(l, NODE3);
	assert_printed(SYNC_FIRST);
	cluster_ring(l, 7);
	cluster_cut(NODE3, 0, NO_ANSWER);
	lab_run(l, 8000);
	look(l, NODE3);
	assert_printed(SYNC_FIRST);
	free(l);
}

static void assert_only_node3_is_outdated(struct lab *l, const char *member)
{
	look(l, 0);
	assert_printed(KEEP_OFF);
	assert_printed(text_make("\nnode3  %-6s  ?     OTHER          has the old corosync.conf\n",
				 member));
	assert_not_printed("LOST");
	assert_not_printed("does not run qarbd");
	assert_not_printed("does not reach");
	assert_not_printed("is down");
	assert_not_printed("while this node was off");
}

static void the_old_witness_is_to_stay_off_until_the_sync(void **)
{
	struct lab *l = replace_without_node3();

	assert_only_node3_is_outdated(l, "NO");
	boot_node3(l, 7);
	assert_only_node3_is_outdated(l, "yes");
	paths[NODE3][0].cut = false;
	for (uint32_t t = 0; t < 30; t++) {
		lab_run(l, 1000);
		assert_only_node3_is_outdated(l, "yes");
		assert_printed("\ndo:      run 'qarbctl arbiter sync'");
	}
	assert_printed("\nalso:    arbiter w1 is not shared with node3\n");
	assert_printed("\nnode1  yes     NO    NOT SHARED\n");
	free(l);
}

static void the_sync_gives_all_nodes_the_vote(void **)
{
	struct lab *l = boot_node3_and_the_old_witness();

	paths[NODE3][0].leads_further = NEW - OLD;
	corosync_thread_start(l, NODE3, 203);
	lab_run(l, 20000);
	has_lists = false;
	health_of(l, 0, 0);
	assert_printed(": HEALTHY\n");
	free(l);
}

/* The others cannot tell a node that is off from one that is cut off, and votes. */
static void only_a_restart_forgets_a_node_that_has_left(void **)
{
	struct lab *l = boot_node3_and_the_old_witness();

	cluster_ring(l, 3);
	cluster_ring(l, 4);
	corosync_thread_start(l, NODE3, 203);
	lab_run(l, 60000);
	assert_true(l->node[NODE3].arb.quorate);
	assert_false(l->node[0].arb.quorate);
	power_off(l, NODE3);
	look(l, 0);
	assert_printed("\nproblem: arbiter w1 does not count, because node3 used another one");
	assert_printed("\ndo:      make sure that the power of node3 is off, ");
	assert_printed("run 'systemctl restart qarbd' on each node");
	assert_not_printed("qarbctl alone");
	show_all_forms();
	restart_both(l);
	assert_true(l->node[0].arb.quorate);
	assert_only_node3_is_outdated(l, "NO");
	free(l);
}

static void a_restart_that_blocks_an_eviction_is_reported(void **)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 3, .arbiters = 1 });

	l->node[NODE3].up = false; /* its qarbd hangs, so it stays in the ring */
	restart_both(l);
	lab_run(l, 60000);
	has_lists = false;
	health_of(l, 0, 0);
	assert_printed("\nnext:    this node does not evict node3: ");
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_restart_that_blocks_an_eviction_is_reported),
		cmocka_unit_test(the_node_that_returns_names_the_sync_before_the_old_witness),
		cmocka_unit_test(it_does_so_after_it_has_reached_the_old_witness),
		cmocka_unit_test(the_old_witness_is_to_stay_off_until_the_sync),
		cmocka_unit_test(the_sync_gives_all_nodes_the_vote),
		cmocka_unit_test(only_a_restart_forgets_a_node_that_has_left),
		cmocka_unit_test(all_answers_match_their_schemas),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
