/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Who has the vote: `qarb-witness status CLUSTER`, the metric and the log. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "fixture_witness_command.h"
#include "fixture_witness_disk.h"

#define METRICS "\"$W\" --state=\"$S\" status --output-as=prometheus"
#define LOG "grep ' the vote' \"$T/log\""

static struct nbd_handle *node[2];
static struct slot block[2];

/* Write a block that is more than a heartbeat. */
static void publish(uint32_t i)
{
	block[i].sequence += SEQUENCE_RANGE;
	assert_int_equal(beat(node[i], &block[i]), 0);
}

/* in: members, a set of slots, here and below. */
static void enter_ring(uint32_t i, uint64_t seq, uint64_t members)
{
	block[i].view = (struct view){ .ring = { seq, slot_first(members) + 1U, 0 },
				       .incarnation = 1 };
	FOR_EACH_SLOT (k, members)
		assert_true(members_add(&block[i].view.members, k + 1U));
}

/* Node i proposes a grant for its ring. */
static void propose(uint32_t i, uint64_t ballot, uint64_t set, uint64_t pending)
{
	struct slot *s = &block[i];

	s->mbal = (struct ballot){ ballot, s->node_id, 0 };
	s->bal = (struct proposal_id){ s->mbal, 1 };
	s->value = (struct agreed_state){
		.grant = { .number = s->bal,
			   .ring = s->view.ring,
			   .members = s->view.members,
			   .set = set },
		.pending = pending,
		.map = { 2, { 1, 2 } },
	};
	FOR_EACH_SLOT (k, set | pending)
		s->value.grant.host_life[k] = 1;
}

static void cast(uint32_t i, uint32_t leader)
{
	block[i].cast = CAST_GRANT;
	block[i].cast_number = block[leader].bal;
	publish(i);
}

static int both_vote(void **state)
{
	fixture_path("log", witness_log);
	(void)unlink(witness_log);
	assert_int_equal(begin(state) | commands_prepare(), 0);
	for (uint32_t i = 0; i < 2; i++) {
		node[i] = connected(i == 0 ? NODE1 : NODE2);
		block[i] = node_block(i + 1, 10000, 0);
		block[i].incarnation = block[i].host_life = 1;
		enter_ring(i, 0x2a, 3);
		publish(i);
	}
	propose(0, 1, 3, 0);
	cast(0, 0);
	cast(1, 0);
	await_printed(LOG, "cluster demo: nodes 1,2 have the vote (ring 1.2a)\n");
	return 0;
}

static int disconnect(void **state)
{
	for (uint32_t i = 0; i < 2; i++)
		nbd_close(node[i]);
	return end(state);
}

static void a_split_shows_in_status_metrics_and_log(void **)
{
	assert_int_equal(witness("status demo"), 0);
	assert_printed("cluster demo: nodes 1,2 have the vote (ring 1.2a)\nNODE ");
	assert_printed(" 1.2a           1,2\n2          yes      running ");

	enter_ring(0, 0x2b, 1);
	enter_ring(1, 0x2b, 2);
	publish(0);
	propose(1, 2, 0, 1);
	block[1].cast = CAST_NONE;
	block[1].cast_number = (struct proposal_id){};
	publish(1);
	assert_int_equal(witness("status demo"), 0);
	assert_printed("cluster demo: no node has the vote\n");
	assert_printed("\n1          pending  running ");
	await_printed(LOG, "cluster demo: no node has the vote\n");

	/* Node 1 has died, so its block still says that it casts. */
	propose(1, 3, 2, 0);
	cast(1, 1);
	await_printed(LOG, "cluster demo: node 2 has the vote (ring 2.2b)\n");
	await_printed(METRICS, "\nqarb_witness_node_vote{cluster=\"demo\",node=\"1\"} 0\n"
			       "qarb_witness_node_vote{cluster=\"demo\",node=\"2\"} 1\n");
	assert_int_equal(witness("status --output-as=json | tee \"$T/a.json\""), 0);
	assert_printed("\"vote\": true");
	assert_int_equal(run("tests/tools/schema-validate json witness-status \"$T/a.json\""), 0);
	assert_int_equal(nbd_shutdown(node[0], 0), 0);
	await_printed(
		"\"$W\" --state=\"$S\" status demo",
		"\n1          no       running   absent     1.2b           1\n2          yes ");
}

static void the_manual_has_a_true_sample(void **)
{
	enter_ring(0, 0x2b, 1);
	enter_ring(1, 0x2b, 2);
	propose(0, 2, 1, 0);
	cast(0, 0);
	publish(1);
	assert_int_equal(run("any_time() { sed 's/demo/web/; s/[0-9]*[.][0-9]s *//'; }; "
			     "\"$W\" --state=\"$S\" status demo | any_time >\"$T/real\"; "
			     "grep -A 3 '^cluster web:' doc/man/qarb-witness.8 | any_time | diff - "
			     "\"$T/real\""),
			 0);
}

static void a_grant_ends_with_the_corosync_of_its_node(void **)
{
	block[1].host_life++;
	publish(1);
	assert_int_equal(witness("status demo"), 0);
	assert_printed("cluster demo: node 1 has the vote");
}

/* Node 1 rests within its lease. Node 2 hangs, and its connection stays open. */
static void a_silent_holder_has_the_vote_until_its_lease_is_over(void **)
{
	for (uint32_t i = 0; i < 2; i++) {
		block[i].reads |= READS_REST | 60 << READS_BITS;
		block[i].timings = (struct timings){ i == 0 ? 90000 : 300, 1, 1, 10, 0 };
		publish(i);
	}
	await_printed(METRICS, "node=\"1\"} 1\n"
			       "qarb_witness_node_vote{cluster=\"demo\",node=\"2\"} 0\n");
	assert_int_equal(witness("status demo"), 0);
	assert_printed("cluster demo: node 1 has the vote");
	assert_printed("\n2          no       running ");
	assert_int_equal(run(LOG " | tail -n 1 | grep 'nodes 1,2 have'"), 0);

	/* With several arbiters, the others may renew its lease. */
	block[1].order.start = block[1].order.claim = 1;
	publish(1);
	(void)usleep(500000);
	await_printed(METRICS, "node=\"2\"} 1\n");
	assert_int_equal(witness("status demo"), 0);
	assert_printed("cluster demo: nodes 1,2 have the vote");
}

static void only_a_change_is_logged(void **)
{
	stop();
	assert_int_equal(run(": >\"$T/log\""), 0);
	witness_start();
	nbd_close(node[0]);
	node[0] = connected(NODE1);
	block[0].weight = 7;
	publish(0);
	await_printed(METRICS, "node=\"1\"} 1\n");
	assert_int_equal(run(LOG), 1);
}

static void the_files_show_the_vote_without_the_service(void **)
{
	witness_kill();
	assert_int_equal(witness("status demo"), 1);
	assert_printed("cluster demo: nodes 1,2 have the vote");
	assert_printed("\nerror: the service does not run, ");
	witness_start();
	assert_int_equal(witness("status demo"), 0);
	assert_printed("\nwarning: no node is connected, ");
}

static void a_cluster_without_a_usable_disk_is_an_error(void **)
{
	assert_int_equal(witness("status other"), 1);
	assert_printed("cluster other has no disk here");
	assert_int_equal(witness("status ../demo"), 2);
	assert_int_equal(witness("status --output-as=json demo"), 2);
	assert_int_equal(in_state("cp demo.disk copy && mv copy demo.disk"), 0);
	assert_int_equal(witness("status demo"), 1);
	assert_printed("the disk of cluster demo is not used: it is a copy");
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, both_vote, disconnect)
	const struct CMUnitTest tests[] = {
		TEST(a_split_shows_in_status_metrics_and_log),
		TEST(the_manual_has_a_true_sample),
		TEST(a_grant_ends_with_the_corosync_of_its_node),
		TEST(a_silent_holder_has_the_vote_until_its_lease_is_over),
		TEST(only_a_change_is_logged),
		TEST(the_files_show_the_vote_without_the_service),
		TEST(a_cluster_without_a_usable_disk_is_an_error),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
