/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What a client of a pair may assume of corosync-qnetd with ffsplit, and what it may not. No
 * document promises these things, so each is checked against the real server.
 */
#include "fixture_qnetd.h"

enum { COMMON_RING = 4, LONE_RING = 8 };

static struct client one, two;

static void report_common(struct client *c)
{
	client_report(c, (struct members){ 2, { 1, 2 } }, COMMON_RING, QNET_NO_HEURISTICS);
}

static void report_alone(struct client *c, enum qnet_heuristics heuristics)
{
	client_report(c, (struct members){ 1, { c->node_id } }, LONE_RING, heuristics);
}

/* Both nodes have an ACK for their common ring, but have not confirmed it. */
static void meet(void)
{
	client_join(&one, 1);
	client_join(&two, 2);
	report_common(&one);
	report_common(&two);
	assert_votes(&one, "A");
	assert_votes(&two, "A");
}

static void start_together(void)
{
	meet();
	confirm_vote(&one);
	confirm_vote(&two);
}

static void assert_wins(struct client *winner, struct client *loser)
{
	assert_votes(loser, "N");
	confirm_vote(loser);
	assert_votes(winner, "A");
	confirm_vote(winner);
	assert_votes(loser, "");
}

static void start_and_split(enum qnet_heuristics of_one, enum qnet_heuristics of_two)
{
	start_together();
	report_alone(&one, of_one);
	report_alone(&two, of_two);
}

static void assert_ack_after_close(struct client *survivor, struct client *closing)
{
	client_close(closing);
	await_vote(survivor);
	assert_votes(survivor, "A");
}

static void start_alone(struct client *c, uint32_t node_id, enum qnet_heuristics heuristics)
{
	client_join(c, node_id);
	report_alone(c, heuristics);
	assert_votes(c, "A");
	confirm_vote(c);
}

static void close_both(void)
{
	client_close(&one);
	client_close(&two);
}

/* ---- the connection ---- */

static void the_server_shows_that_it_is_new_enough(void **)
{
	new_cluster();
	assert_true(client_open(&one, 1).knows_keep_active_partition);
	client_close(&one);
}

static void a_node_has_at_most_one_connection(void **)
{
	new_cluster();
	start_alone(&one, 1, QNET_PASS);
	assert_int_equal(client_open(&two, 1).error, QNET_ERROR_SAME_NODE_ID);
	assert_votes(&one, "");
	close_both();
}

/* So beside a stock client with lms, a client with ffsplit gets no vote. */
static void the_second_node_needs_the_settings_of_the_first(void **)
{
	new_cluster();
	qnetd.init.init.algorithm = QNET_LMS;
	assert_int_equal(client_open(&one, 1).error, QNET_NO_ERROR);
	qnetd.init.init.algorithm = QNET_FFSPLIT;
	assert_int_equal(client_open(&two, 2).error, QNET_ERROR_OTHER_ALGORITHM);
	client_close(&two);
	qnetd.init.init.algorithm = QNET_LMS;
	qnetd.init.init.tie_breaker = TIE_HIGHEST;
	assert_int_equal(client_open(&two, 2).error, QNET_ERROR_OTHER_TIE_BREAKER);
	close_both();
}

static void the_shortest_heartbeat_is_one_second(void **)
{
	new_cluster();
	qnetd.init.init.heartbeat_ms = 999;
	assert_int_equal(client_open(&one, 1).error, QNET_ERROR_HEARTBEAT);
	qnetd.init.init.heartbeat_ms = 1000;
	assert_int_equal(client_open(&two, 2).error, QNET_NO_ERROR);
	close_both();
}

static void a_silent_node_is_dropped_and_loses_its_vote_without_a_nack(void **)
{
	struct qnet_reply reply;

	new_cluster();
	start_alone(&two, 2, QNET_FAIL);
	qnetd.init.init.heartbeat_ms = 3000;
	client_join(&one, 1);
	report_alone(&one, QNET_PASS);
	assert_wins(&one, &two);
	await_vote(&two);
	assert_votes(&two, "A");
	assert_false(client_receive(&one, &reply));
	close_both();
}

static void a_connection_can_change_its_heartbeat(void **)
{
	struct qnet_request option = { .type = QNET_SET_OPTION, .heartbeat_ms = 999 };
	struct qnet_reply reply;

	new_cluster();
	qnetd.init.init.heartbeat_ms = 1000;
	start_alone(&one, 1, QNET_PASS);
	client_send(&one, &option);
	assert_true(client_receive(&one, &reply));
	assert_int_equal(reply.error, QNET_ERROR_HEARTBEAT);
	option.heartbeat_ms = 8000;
	(void)client_ask(&one, option);
	assert_int_equal(sleep(2), 0);
	client_echo(&one);
	option.heartbeat_ms = 1000;
	(void)client_ask(&one, option);
	assert_int_equal(sleep(3), 0);
	assert_int_equal(client_open(&two, 1).error, QNET_NO_ERROR);
	close_both();
}

/* ---- decisions ---- */

static void a_vote_names_the_ring_that_the_node_has_reported(void **)
{
	new_cluster();
	start_together();
	assert_int_equal(two.last_vote.ring.node_id, 1);
	assert_int_equal(two.last_vote.ring.seq, COMMON_RING);
	report_alone(&one, QNET_FAIL);
	report_alone(&two, QNET_PASS);
	assert_wins(&two, &one);
	assert_int_equal(two.last_vote.ring.node_id, 2);
	assert_int_equal(two.last_vote.ring.seq, LONE_RING);
	close_both();
}

static void nothing_is_decided_while_a_node_reports_the_old_ring(void **)
{
	new_cluster();
	start_together();
	report_alone(&one, QNET_PASS);
	assert_votes(&one, "");
	assert_votes(&two, "");
	close_both();
}

/* So a node that has connected must send its lists at once, or it blocks its peer. */
static void nothing_is_decided_while_a_node_has_sent_no_list(void **)
{
	new_cluster();
	assert_int_equal(client_open(&two, 2).error, QNET_NO_ERROR);
	client_join(&one, 1);
	report_alone(&one, QNET_PASS);
	assert_votes(&one, "");
	assert_ack_after_close(&one, &two);
	client_close(&one);
}

/* The echoes in assert_votes() also show that an echo says nothing about the vote. */
static void the_winner_gets_its_ack_only_when_the_loser_has_confirmed(void **)
{
	new_cluster();
	start_and_split(QNET_PASS, QNET_FAIL);
	assert_votes(&one, "");
	assert_wins(&one, &two);
	close_both();
}

/* So an ACK alone does not show that the loser has stopped. */
static void the_winner_also_gets_its_ack_when_the_loser_has_gone(void **)
{
	new_cluster();
	start_and_split(QNET_PASS, QNET_FAIL);
	assert_ack_after_close(&one, &two);
	client_close(&one);
}

/* The survivor learns in this way from when on its peer's echoes are no longer answered. */
static void the_ack_for_a_common_ring_is_repeated_when_the_peer_has_gone(void **)
{
	new_cluster();
	start_together();
	assert_ack_after_close(&one, &two);
	assert_int_equal(one.last_vote.ring.seq, COMMON_RING);
	client_close(&one);
}

static void a_repeated_list_of_the_loser_repeats_both_votes(void **)
{
	new_cluster();
	start_and_split(QNET_PASS, QNET_FAIL);
	assert_wins(&one, &two);
	report_alone(&two, QNET_FAIL);
	assert_votes(&one, "");
	assert_wins(&one, &two);
	close_both();
}

/* So a second ACK shows that the peer has stopped only if a node stops before it connects. */
static void the_ack_is_also_repeated_when_another_connection_of_the_peer_ends(void **)
{
	new_cluster();
	start_together();
	assert_ack_after_close(&one, &two);
	report_alone(&one, QNET_PASS);
	assert_votes(&one, "A");
	assert_int_equal(client_open(&two, 2).error, QNET_NO_ERROR);
	assert_ack_after_close(&one, &two);
	client_close(&one);
}

/* If the winner confirms an earlier vote late, the server can forget to send its ACK. */
static void a_repeated_list_of_the_winner_brings_a_lost_ack(void **)
{
	new_cluster();
	meet();
	report_alone(&one, QNET_PASS);
	report_alone(&two, QNET_FAIL);
	confirm_vote(&one);
	assert_votes(&two, "N");
	confirm_vote(&two);
	client_echo(&one);
	memset(one.votes, 0, sizeof(one.votes));
	report_alone(&one, QNET_PASS);
	assert_wins(&one, &two);
	close_both();
}

/* ---- who wins ---- */

static void heuristics_rank_before_the_tie_breaker(void **)
{
	static const struct {
		enum tie_breaker tie_breaker;
		enum qnet_heuristics one, two;
		uint32_t winner;
	} table[] = {
		{ TIE_LOWEST, QNET_NO_HEURISTICS, QNET_NO_HEURISTICS, 1 },
		{ TIE_HIGHEST, QNET_NO_HEURISTICS, QNET_NO_HEURISTICS, 2 },
		{ TIE_NODE, QNET_NO_HEURISTICS, QNET_NO_HEURISTICS, 2 },
		{ TIE_LOWEST, QNET_PASS, QNET_PASS, 1 },
		{ TIE_LOWEST, QNET_FAIL, QNET_FAIL, 1 },
		{ TIE_HIGHEST, QNET_FAIL, QNET_FAIL, 2 },
		{ TIE_LOWEST, QNET_FAIL, QNET_PASS, 2 },
		{ TIE_HIGHEST, QNET_PASS, QNET_FAIL, 1 },
		/* A stock client without heuristics ranks between the two results. */
		{ TIE_LOWEST, QNET_NO_HEURISTICS, QNET_PASS, 2 },
		{ TIE_LOWEST, QNET_FAIL, QNET_NO_HEURISTICS, 2 },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		new_cluster();
		qnetd.init.init.tie_breaker = table[i].tie_breaker;
		qnetd.init.init.tie_node_id = 2;
		start_and_split(table[i].one, table[i].two);
		if (table[i].winner == 1)
			assert_wins(&one, &two);
		else
			assert_wins(&two, &one);
		close_both();
	}
}

static void keep_active_partition(struct client *c)
{
	const struct qnet_request option = { .type = QNET_SET_OPTION,
					     .keep_active_partition = true };

	assert_true(client_ask(c, option).keep_active_partition);
}

/* The stock client sets this option by default. */
static void a_lone_holder_keeps_the_vote_only_if_both_nodes_ask_for_that(void **)
{
	for (int askers = 1; askers <= 2; askers++) {
		new_cluster();
		start_alone(&two, 2, QNET_NO_HEURISTICS);
		keep_active_partition(&two);
		client_join(&one, 1);
		if (askers == 2)
			keep_active_partition(&one);
		report_alone(&one, QNET_NO_HEURISTICS);
		if (askers == 2)
			assert_wins(&two, &one);
		else
			assert_wins(&one, &two);
		close_both();
	}
}

/* So the server's ACK is no lease: the former holder may still be voting. */
static void a_holder_without_a_connection_is_forgotten_at_once(void **)
{
	new_cluster();
	start_alone(&one, 1, QNET_PASS);
	keep_active_partition(&one);
	client_join(&two, 2);
	keep_active_partition(&two);
	report_alone(&two, QNET_FAIL);
	assert_wins(&one, &two);
	assert_ack_after_close(&two, &one);
	client_close(&two);
}

static void a_list_that_names_the_peer_waits_only_while_the_peer_is_connected(void **)
{
	new_cluster();
	start_together();
	client_report(&one, (struct members){ 2, { 1, 2 } }, LONE_RING, QNET_FAIL);
	report_alone(&two, QNET_PASS);
	assert_votes(&one, "");
	assert_votes(&two, "");
	assert_ack_after_close(&one, &two);
	client_close(&one);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_server_shows_that_it_is_new_enough),
		cmocka_unit_test(a_node_has_at_most_one_connection),
		cmocka_unit_test(a_list_that_names_the_peer_waits_only_while_the_peer_is_connected),
		cmocka_unit_test(the_second_node_needs_the_settings_of_the_first),
		cmocka_unit_test(the_shortest_heartbeat_is_one_second),
		cmocka_unit_test(a_silent_node_is_dropped_and_loses_its_vote_without_a_nack),
		cmocka_unit_test(a_connection_can_change_its_heartbeat),
		cmocka_unit_test(a_vote_names_the_ring_that_the_node_has_reported),
		cmocka_unit_test(nothing_is_decided_while_a_node_reports_the_old_ring),
		cmocka_unit_test(nothing_is_decided_while_a_node_has_sent_no_list),
		cmocka_unit_test(the_winner_gets_its_ack_only_when_the_loser_has_confirmed),
		cmocka_unit_test(the_winner_also_gets_its_ack_when_the_loser_has_gone),
		cmocka_unit_test(the_ack_for_a_common_ring_is_repeated_when_the_peer_has_gone),
		cmocka_unit_test(a_repeated_list_of_the_loser_repeats_both_votes),
		cmocka_unit_test(the_ack_is_also_repeated_when_another_connection_of_the_peer_ends),
		cmocka_unit_test(a_repeated_list_of_the_winner_brings_a_lost_ack),
		cmocka_unit_test(heuristics_rank_before_the_tie_breaker),
		cmocka_unit_test(a_lone_holder_keeps_the_vote_only_if_both_nodes_ask_for_that),
		cmocka_unit_test(a_holder_without_a_connection_is_forgotten_at_once),
	};

	return cmocka_run_group_tests(tests, qnetd_start, qnetd_stop);
}
