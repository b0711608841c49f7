/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The errors, warnings and notices of `qarbctl status`. */
#include "fixture_status.h"
#include "qarbctl/health/health.h"

static const uint32_t first[] = { 1 };
static const uint32_t both[] = { 1, 2 };

static void a_daemon_without_corosync_and_arbiters_shows_what_it_waits_for(void **)
{
	memset(&shown, 0, sizeof(shown));
	shown.type = IPC_STATUS;
	shown.status.arb.node_id = 7;
	show_all_forms();
	assert_printed("vote: none, corosync is not running");
	assert_printed("error: corosync is not running: waiting for it");
	assert_printed("warning: no arbiter is configured");
}

static void another_device_in_the_place_of_ours_is_named(void **)
{
	memset(&shown, 0, sizeof(shown));
	shown.type = IPC_STATUS;
	shown.status.arb.host_life = 1;
	show_all_forms();
	assert_printed("error: the quorum device is not registered with votequorum (see the log)");
	(void)snprintf(shown.status.other_device, NAME_SIZE, "Qdevice");
	show_all_forms();
	assert_printed(
		"error: another quorum device, 'Qdevice', is registered with corosync: stop its "
		"daemon");
	assert_printed("restart corosync if that daemon has already exited");
	(void)snprintf(shown.status.other_device, NAME_SIZE, "(no name)");
	show_all_forms();
	assert_printed(
		"error: a quorum device without a name is registered with corosync, and cannot be "
		"removed: restart corosync on this node");
	assert_not_printed("stop its daemon");
	(void)snprintf(shown.status.other_device, NAME_SIZE, "Qdevice");
	shown.status.arb.registered = true;
	show_all_forms();
	assert_not_printed("Qdevice");
}

static void a_quorum_that_has_wrapped_around_is_an_error(void **)
{
	static const struct {
		uint32_t quorum, expected;
		bool error;
	} table[] = {
		{ 0, 0, false },  { 2, 3, false },   { 3, 4, false }, { 255, 509, false },
		{ 0, 511, true }, { 44, 599, true }, { 2, 4, true },
	};

	memset(&shown, 0, sizeof(shown));
	shown.type = IPC_STATUS;
	shown.status.arb.host_life = 1;
	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		shown.status.quorum_votes = table[i].quorum;
		shown.status.expected_votes = table[i].expected;
		assert_int_equal(call(show, "show", nullptr), 0);
		(table[i].error ? assert_printed
				: assert_not_printed)("error: corosync's quorum is ");
	}
}

static void a_member_that_cannot_cast_is_named_with_its_reason(void **)
{
	struct lab *l = lab_new(2);

	ring_of_all(l, 5);
	l->node[1].path = false;
	lab_run(l, 3000);
	ask(l, 0, IPC_STATUS);
	show_all_forms();
	assert_printed("vote: YES");
	assert_printed(
		"error: san1: node 2 (n2) is a member and cannot use the vote: its slot is silent");
	ask(l, 1, IPC_STATUS);
	show_all_forms();
	assert_printed("vote: NO");
	assert_printed("error: san1: the arbiter has not answered a ");
	l->node[1].path = true;
	lab_run(l, 3000);
	ask(l, 0, IPC_STATUS);
	show_all_forms();
	assert_not_printed("error: ");
	free(l);
}

static void a_member_where_nothing_runs_is_impaired_too(void **)
{
	struct lab *l = lab_new(2);

	lab_start(l, 0, 101);
	lab_view(l, 0, 5, both, 2);
	lab_run(l, 6000);
	ask(l, 0, IPC_STATUS);
	show_all_forms();
	assert_printed("node 2 (n2) is a member and cannot use the vote: no qarbd ever ran there");
	free(l);
}

static void a_lone_start_shows_whom_it_waits_for_and_how_long(void **)
{
	struct lab *l = lab_new(2);

	lab_start(l, 0, 101);
	lab_view(l, 0, 5, first, 1);
	lab_run(l, 500);
	ask(l, 0, IPC_STATUS);
	show_all_forms();
	assert_printed("info: san1: waiting to learn whether these nodes are live: 2 (n2)");
	lab_run(l, 1000);
	ask(l, 0, IPC_STATUS);
	shown.status.wait_for_all = IPC_WFA_WAITING;
	show_all_forms();
	assert_printed("warning: san1: waiting for any old vote of these nodes to expire: 2 "
		       "(n2); at "
		       "most ");
	assert_printed("missing: 2 (n2)");
	assert_printed("cancel the wait with 'pcs quorum unblock'");
	assert_printed("quorum.cancel_wait_for_all");
	lab_run(l, 3000);
	ask(l, 0, IPC_STATUS);
	show_all_forms();
	assert_printed("vote: YES");
	assert_not_printed("waiting for any old vote");
	assert_not_printed("waiting until");
	free(l);
}

/* Without the warning, the next restart of qarbd loses the vote by surprise. */
static void a_refused_configuration_is_reported(void **)
{
	struct lab *l = lab_ring_of_two();

	ask(l, 0, IPC_STATUS);
	shown.status.config_refused = true;
	show_all_forms();
	assert_printed("vote: YES");
	assert_printed("warning: the last reload of corosync.conf was refused");
	free(l);
}

static void a_witness_that_fails_is_shown_with_the_reason(void **)
{
	struct lab *l = lab_ring_of_two();

	ask(l, 0, IPC_STATUS);
	shown.status.arb.disk[0].phase = DISK_CLOSED;
	shown.status.disk[0].rc = RC_NOTFOUND;
	show_all_forms();
	assert_not_printed("see the log");
	(void)snprintf(shown.status.disk[0].device, IPCWIRE_DEVICE_SIZE, "witness:third/web");
	show_all_forms();
	assert_printed("not found; see the log");
	(void)snprintf(shown.status.disk[0].failure, IPCWIRE_WHY_SIZE, "host third: no such name");
	show_all_forms();
	assert_printed("the arbiter is not in use: host third: no such name");
	/* A witness shows its header to a duplicate node, and refuses the first read of the slots.
	 */
	shown.status.arb.disk[0].phase = DISK_ADOPTING;
	show_all_forms();
	assert_printed("the arbiter is not in use: host third: no such name");
	ask(l, 0, IPC_STATUS);
	(void)snprintf(shown.status.disk[0].failure, IPCWIRE_WHY_SIZE, "no route");
	(void)snprintf(shown.status.disk[0].key_warning, IPCWIRE_WHY_SIZE, "wrong key");
	shown.status.arb.disk[0].beat_age_ms = 1000000;
	shown.status.arb.disk[0].casting = false;
	show_all_forms();
	assert_printed(" ms): no route");
	assert_printed("qarbd could not connect after a restart: wrong key");
	free(l);
}

/* An administrator who cancels the wait must know that the list of names is not complete. */
static void nodes_that_have_no_room_are_counted(void **)
{
	unsigned named = 0;
	unsigned more = 0;
	char *at;

	memset(&shown, 0, sizeof(shown));
	shown.type = IPC_STATUS;
	shown.status.arb.host_life = 1;
	shown.status.arb.registered = true;
	shown.status.wait_for_all = IPC_WFA_WAITING;
	shown.status.node_count = 40;
	for (uint32_t i = 0; i < 40; i++) {
		shown.status.node[i].node_id = 1000000000 + i;
		(void)snprintf(shown.status.node[i].name, NAME_SIZE, "node%02u.of-a-large.cluster",
			       i);
	}
	show_all_forms();
	assert_int_equal(call(show, "show", nullptr), 0);
	assert_printed("quorum.cancel_wait_for_all u8 1'");
	at = strstr(out, "missing: ");
	assert_non_null(at);
	at[strcspn(at, "\n")] = 0;
	for (const char *p = strchr(at, '('); p != nullptr; p = strchr(p + 1, '('))
		named++;
	at = strstr(at, ".cluster) and ");
	assert_non_null(at);
	assert_int_equal(sscanf(at, ".cluster) and %u more; if", &more), 1);
	assert_int_equal(named + more, 40);
}

static void another_configuration_and_a_disk_of_its_own_are_reported(void **)
{
	struct lab *l = lab_new(2);

	l->policy.hash = 0x1234;
	lab_start(l, 0, 101);
	l->policy.hash = 0x9999;
	lab_start(l, 1, 102);
	ring_of_all(l, 5);
	ask(l, 0, IPC_STATUS);
	show_all_forms();
	assert_printed("warning: san1: node 2 (n2) runs with a different configuration");
	shown.status.arb.disk[0].shared = false;
	show_all_forms();
	assert_printed("error: san1: the arbiter is not shared");
	assert_printed("NOT SHARED");
	shown.status.arb.disk[0].phase = DISK_OUT;
	show_all_forms();
	assert_printed("error: san1: the arbiter is out of use");
	shown.status.arb.disk[0].phase = DISK_CLOSED;
	shown.status.disk[0].rc = RC_NOTFOUND;
	show_all_forms();
	assert_printed("error: san1: the arbiter is not in use: ");
	free(l);
}

static void a_qarbd_without_corosync_is_not_called_dead(void **)
{
	struct event gone = { .type = EVENT_COROSYNC };
	struct lab *l = lab_new(2);

	ring_of_all(l, 5);
	lab_step(l, &l->node[1], &gone);
	lab_view(l, 0, 9, first, 1);
	lab_run(l, 8000);
	ask(l, 0, IPC_STATUS);
	show_all_forms();
	assert_printed("info: san1: node 2 (n2) runs qarbd, but its corosync is not running");
	assert_printed(" n2               idle  ");
	l->node[1].up = false;
	lab_run(l, 3000);
	ask(l, 0, IPC_STATUS);
	show_all_forms();
	assert_not_printed("runs qarbd");
	assert_printed(" n2               dead  ");
	free(l);
}

static void a_cold_start_that_waits_names_the_nodes_and_the_way_out(void **)
{
	struct lab *l = lab_new(2);
	struct arb_status *a = &shown.status.arb;

	lab_start(l, 0, 100);
	lab_view(l, 0, 5, first, 1);
	lab_run(l, 500);
	ask(l, 0, IPC_STATUS);
	a->reason = REASON_COLD_START;
	a->disk[0].phase = DISK_BEATING;
	a->disk[0].waiting = WAIT_CONTENDER;
	a->policy.cold_start = COLD_START_LAST;
	show_all_forms();
	assert_printed("warning: cold_start = last: no vote until one of the nodes that last had "
		       "the vote is up; "
		       "missing: 2 (n2); ");
	assert_not_printed("none has a live node");
	a->policy.cold_start = COLD_START_ALL;
	show_all_forms();
	assert_printed(
		"warning: cold_start = all: no vote until all nodes are up; missing: 2 (n2); ");
	save_for_validation("xml");
	assert_printed(" cold_start=\"all\"");
	free(l);
}

static void times_that_cost_quorum_are_named(void **)
{
	struct lab *l = lab_new(2);
	struct policy *p = &shown.status.arb.policy;

	ring_of_all(l, 5);
	ask(l, 0, IPC_STATUS);
	p->consensus_ms = 100;
	show_all_forms();
	assert_printed("warning: totem.consensus = 100: ");
	assert_printed("a survivor loses quorum");
	p->consensus_ms = 1200;
	p->heartbeat_ms = 288;
	show_all_forms();
	assert_printed("warning: totem.heartbeat_failures_allowed = ");
	p->heartbeat_ms = 0;
	p->token_ms = 30000;
	show_all_forms();
	assert_printed("warning: totem.token = 30000: ");
	free(l);
}

static void set_fitness(struct lab *l, uint32_t i, bool fit)
{
	struct event e = { .type = EVENT_FITNESS };

	e.u.fitness.score = fit ? 2 : 0;
	e.u.fitness.score_max = 2;
	e.u.fitness.fit = fit;
	lab_step(l, &l->node[i], &e);
}

/* The answer of a node whose checks fail. */
static void ask_unfit(struct lab *l, uint32_t i)
{
	ask(l, i, IPC_STATUS);
	shown.status.fitness = (struct fitness){ .count = 2,
						 .score = 0,
						 .score_max = 2,
						 .min_score = 1,
						 .known = true,
						 .fit = false,
						 .spread_ms = 100 };
	(void)snprintf(shown.status.failing, sizeof(shown.status.failing), "db, gateway");
}

static void a_node_that_is_not_fit_is_named_on_every_node(void **)
{
	struct lab *l = lab_new(2);

	ring_of_all(l, 5);
	set_fitness(l, 1, true);
	set_fitness(l, 0, false);
	lab_run(l, 500);
	ask_unfit(l, 0);
	show_all_forms();
	assert_printed("vote: NO, this node is not fit, but others are");
	assert_printed(
		"warning: this node is not fit: score 0 of 2, minimum 1; failing: db, gateway");
	lab_run(l, 2000);
	ask_unfit(l, 0);
	show_all_forms();
	assert_printed("error: this node is not fit: ");
	assert_printed("; other nodes are fit");
	assert_int_equal(call(show, "show", "prometheus", nullptr), 0);
	assert_printed("\nqarb_fit 0\n");
	assert_printed("\nqarb_outdone 1\n");
	ask(l, 1, IPC_STATUS);
	show_all_forms();
	assert_printed("warning: san1: node 1 (n1) is not fit: score 0 of 2");
	assert_not_printed("error: ");
	/* No node is fit: nothing is wrong with the vote. */
	set_fitness(l, 1, false);
	lab_run(l, 2000);
	ask_unfit(l, 0);
	show_all_forms();
	assert_printed("vote: YES");
	assert_not_printed("error: ");
	free(l);
}

/* Node 1 of two, with three arbiters that show the same. */
static struct arb_status *three_arbiters(void)
{
	struct lab *l = lab_new(2);
	struct arb_status *a = &shown.status.arb;

	ring_of_all(l, 5);
	ask(l, 0, IPC_STATUS);
	a->arbiter_count = 3;
	for (uint32_t k = 1; k < 3; k++) {
		a->disk[k] = a->disk[0];
		shown.status.disk[k] = shown.status.disk[0];
		(void)snprintf(shown.status.disk[k].name, NAME_SIZE, "san%u", k + 1);
	}
	free(l);
	return a;
}

static void a_slot_that_another_arbiter_shows_was_read(void **)
{
	three_arbiters()->disk[0].peer[1].silent_ms = UINT64_MAX;
	show_all_forms();
	assert_not_printed("never");
}

/* Its heartbeats go on, but the next loss of an arbiter costs the vote. */
static void an_arbiter_that_lacks_a_slot_is_named(void **)
{
	struct arb_status *a = three_arbiters();

	show_all_forms();
	assert_not_printed("warning");
	a->disk[2].peer[1].silent_ms = UINT64_MAX;
	show_all_forms();
	assert_printed("warning: san3: the arbiter has no valid slot for these nodes: 2 (n2);");
	assert_not_printed("warning: san1");
	/* The slot of an added node, before the first round with it. */
	a->disk[0].peer[1].silent_ms = a->disk[1].peer[1].silent_ms = UINT64_MAX;
	show_all_forms();
	assert_not_printed("no valid slot");
}

static void a_watchdog_that_is_not_armed_is_an_error(void **)
{
	struct lab *l = lab_ring_of_two();

	ask(l, 0, IPC_STATUS);
	(void)snprintf(shown.status.watchdog_failure, IPCWIRE_TEXT_SIZE,
		       "in use by systemd (pid 1)");
	show_all_forms();
	assert_printed("error: the watchdog of this node is not armed: in use by systemd (pid 1)");
	shown.status.arb.quorate = true;
	assert_int_equal(health_judge(&shown)->verdict, HEALTH_UNPROTECTED);
	free(l);
}

static void a_ring_that_stands_still_is_not_healthy(void **)
{
	struct lab *l = lab_ring_of_two();

	ask(l, 0, IPC_STATUS);
	shown.status.gathers_since_ms = shown.status.arb.now_ms - 700;
	show_all_forms();
	assert_printed("error: corosync has lost contact with a member, and has waited for "
		       "consensus for 700 ms");
	shown.status.arb.quorate = true;
	assert_int_equal(health_judge(&shown)->verdict, HEALTH_UNPROTECTED);
	assert_non_null(strstr(health_judge(&shown)->advice, "corosync-cfgtool -s"));
	free(l);
}

static void a_corosync_without_force_gather_is_reported(void **)
{
	struct lab *l = lab_ring_of_two();

	ask(l, 0, IPC_STATUS);
	shown.status.lacks_force_gather = true;
	show_all_forms();
	assert_printed("warning: end_consensus has no effect");
	shown.status.arb.quorate = true;
	assert_int_not_equal(health_judge(&shown)->verdict, HEALTH_HEALTHY);
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_ring_that_stands_still_is_not_healthy),
		cmocka_unit_test(a_corosync_without_force_gather_is_reported),
		cmocka_unit_test(a_daemon_without_corosync_and_arbiters_shows_what_it_waits_for),
		cmocka_unit_test(another_device_in_the_place_of_ours_is_named),
		cmocka_unit_test(a_quorum_that_has_wrapped_around_is_an_error),
		cmocka_unit_test(a_member_that_cannot_cast_is_named_with_its_reason),
		cmocka_unit_test(a_member_where_nothing_runs_is_impaired_too),
		cmocka_unit_test(a_lone_start_shows_whom_it_waits_for_and_how_long),
		cmocka_unit_test(a_refused_configuration_is_reported),
		cmocka_unit_test(a_witness_that_fails_is_shown_with_the_reason),
		cmocka_unit_test(nodes_that_have_no_room_are_counted),
		cmocka_unit_test(another_configuration_and_a_disk_of_its_own_are_reported),
		cmocka_unit_test(a_qarbd_without_corosync_is_not_called_dead),
		cmocka_unit_test(a_cold_start_that_waits_names_the_nodes_and_the_way_out),
		cmocka_unit_test(times_that_cost_quorum_are_named),
		cmocka_unit_test(a_node_that_is_not_fit_is_named_on_every_node),
		cmocka_unit_test(a_slot_that_another_arbiter_shows_was_read),
		cmocka_unit_test(an_arbiter_that_lacks_a_slot_is_named),
		cmocka_unit_test(all_answers_match_their_schemas),
		cmocka_unit_test(a_watchdog_that_is_not_armed_is_an_error),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
