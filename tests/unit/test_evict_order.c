/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What happens to an eviction order, and which node takes it over (protocol.md#eviction). */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "fixture_evict.h"

static void exactly_the_lowest_asks_and_the_next_takes_over(void **)
{
	struct lab *l = lab_evicting(3);

	assert_int_equal(l->node[1].orders, 0);
	assert_int_equal(held(&l->node[1], l->now_ms, 3), EVICT_GATE_NOT_ELECTED);
	/* The first evictor fences no node, and stays alive. */
	lab_run(l, EVICT_TAKEOVER_MS - 5000);
	assert_int_equal(l->node[1].orders, 0);
	lab_run(l, 20000);
	assert_int_equal(l->node[1].orders, 1);
	free(l);
}

static void the_next_takes_over_soon_when_the_evictor_dies(void **)
{
	struct lab *l = lab_evicting(4);

	l->node[0].up = false;
	lab_run(l, l->policy.dead_ms + 1000);
	/* Its bridge may still be trying. */
	assert_int_equal(l->node[1].orders, 0);
	lab_run(l, 4000);
	assert_true(order_for(&l->node[1], 4)->id != 0);
	assert_true(order_for(&l->node[2], 4)->id == 0);
	free(l);
}

static void the_next_does_not_fence_a_node_that_is_fenced_by_now(void **)
{
	struct lab *l = lab_evicting(4);

	l->node[0].up = false;
	send_fenced(l, 1, 4, FENCING_DONE, l->now_ms);
	send_fenced(l, 2, 4, FENCING_DONE, l->now_ms);
	lab_run(l, 100000);
	assert_true(order_for(&l->node[1], 4)->id == 0);
	assert_true(order_for(&l->node[2], 4)->id == 0);
	free(l);
}

static void report(struct lab *l, uint32_t i, const struct evict_order *o,
		   enum evict_progress progress, uint32_t attempts)
{
	struct event e = { .type = EVENT_EVICT_REPORT };

	e.u.report.id = o->id;
	e.u.report.node_id = o->node_id;
	e.u.report.incarnation = o->incarnation;
	e.u.report.progress = progress;
	e.u.report.attempts = attempts;
	send_event(l, i, &e);
}

static void a_failed_order_is_reported_and_ends_when_it_is_given_up(void **)
{
	static struct arb_status s;
	struct lab *l = lab_evicting(2);
	struct evict_order o;

	o = *order_for(&l->node[0], 2);
	report(l, 0, &o, EVICT_FAILED, 2);
	arb_report(&l->node[0].arb, l->now_ms, &s);
	assert_int_equal(s.evict.count, 1);
	assert_int_equal(s.evict.item[0].progress, EVICT_FAILED);
	assert_int_equal(s.evict.item[0].attempts, 2);
	report(l, 0, &o, EVICT_GAVE_UP, 3);
	assert_true(order_for(&l->node[0], 2)->id == 0);
	lab_run(l, 100000);
	assert_int_equal(l->node[0].orders, 1);
	/* An administrator may try again. */
	assert_int_equal(ask(l, 0, 2, EVICT_ASK_EVICT), EVICT_GATE_OPEN);
	lab_run(l, 300);
	assert_int_equal(l->node[0].orders, 2);
	report(l, 0, order_for(&l->node[0], 2), EVICT_DONE, 1);
	assert_int_equal(ask(l, 0, 2, EVICT_ASK_EVICT), EVICT_GATE_TWICE);
	free(l);
}

/* The next attempt is a new request. A request that was made cannot be taken back. */
static void maintenance_takes_back_what_failed_and_waits_to_be_asked_again(void **)
{
	struct lab *l = lab_evicting(2);
	struct bridge_facts f = good_facts(l);

	report(l, 0, order_for(&l->node[0], 2), EVICT_REQUESTED, 1);
	f.maintenance = true;
	f.node[1].maintenance = true;
	send_facts(l, 0, &f);
	lab_run(l, 1000);
	assert_false(order_for(&l->node[0], 2)->withdrawn);
	report(l, 0, order_for(&l->node[0], 2), EVICT_FAILED, 1);
	lab_run(l, 500);
	assert_true(order_for(&l->node[0], 2)->withdrawn);
	report(l, 0, order_for(&l->node[0], 2), EVICT_WITHDRAWN, 1);
	lab_run(l, 5000);
	assert_int_equal(held(&l->node[0], l->now_ms, 2), EVICT_GATE_MAINTENANCE);
	assert_int_equal(l->node[0].orders, 1);
	f = good_facts(l);
	send_facts(l, 0, &f);
	lab_run(l, 500);
	assert_int_equal(l->node[0].orders, 2);
	assert_false(order_for(&l->node[0], 2)->withdrawn);
	free(l);
}

static void a_bridge_that_reports_nothing_is_given_up_at_the_deadline(void **)
{
	struct lab *l = lab_evicting(2);

	assert_true(order_for(&l->node[0], 2)->id != 0);
	lab_run(l, EVICT_DEADLINE_MS + 6000);
	assert_true(order_for(&l->node[0], 2)->id == 0);
	assert_true(lab_logged(&l->node[0], LOG_EVICT_GAVE_UP));
	free(l);
}

static void an_order_is_withdrawn_by_the_targets_next_incarnation_and_its_poison_ends(void **)
{
	struct lab *l = lab_evicting(2);

	assert_false(order_for(&l->node[0], 2)->withdrawn);
	lab_start(l, 1, 202);
	introduce(l, 1);
	lab_run(l, 8000);
	assert_true(order_for(&l->node[0], 2)->id == 0 || order_for(&l->node[0], 2)->withdrawn);
	assert_true(lab_logged(&l->node[0], LOG_EVICT_WITHDRAWN));
	assert_int_equal(l->disk[0].poison_count, 0);
	assert_int_equal(l->node[1].self, SELF_NOTHING);
	free(l);
}

static void an_order_is_withdrawn_with_the_vote(void **)
{
	struct lab *l = lab_evicting(2);

	lose_disk(l, 0);
	lab_run(l, 3000);
	assert_true(order_for(&l->node[0], 2)->withdrawn);
	free(l);
}

static void a_new_ring_takes_back_what_the_fencer_was_not_asked_yet(void **)
{
	struct lab *l = lab_evicting(3);

	assert_false(order_for(&l->node[0], 3)->withdrawn);
	/* It may have left and come back with another incarnation between the rings. */
	for (uint32_t i = 0; i < 3; i++)
		lab_view(l, i, 90, all, 3);
	lab_run(l, 100);
	assert_true(order_for(&l->node[0], 3)->withdrawn);
	wait_evict(l);
	wait_evict(l);
	assert_false(order_for(&l->node[0], 3)->withdrawn);
	free(l);
}

static void poison_outlives_the_evictors_restart(void **)
{
	struct lab *l = lab_evicting(2);
	uint64_t incarnation = l->node[1].arb.incarnation;

	memset(l->node[0].order, 0, sizeof(l->node[0].order));
	lab_start(l, 0, 101);
	introduce(l, 0);
	for (int i = 0; i < 3000; i++) {
		lab_run(l, 1);
		assert_int_equal(l->disk[0].poison_count, 1);
	}
	assert_true(l->disk[0].poison[0].incarnation == incarnation);
	free(l);
}

/* Its target may have come back since, with a slot that still shows its previous incarnation. */
static void a_restarted_evictor_does_not_go_on_for_silence_alone(void **)
{
	struct bridge_facts f;
	struct lab *l = lab_evicting(2);

	memset(l->node[0].order, 0, sizeof(l->node[0].order));
	l->node[0].orders = 0;
	lab_start(l, 0, 101);
	introduce(l, 0);
	send_managed(l, 0);
	lab_run(l, l->policy.evict_after_ms + 10000);
	assert_int_equal(l->node[0].orders, 0);
	assert_int_not_equal(held(&l->node[0], l->now_ms, 2), EVICT_GATE_OPEN);
	f = good_facts(l);
	send_facts(l, 0, &f);
	lab_run(l, 1000);
	assert_int_equal(l->node[0].orders, 0);
	free(l);
}

/* Node 2 falls silent, and the daemon of node 1 restarts before it has ordered anything. */
static struct lab *lab_restarted_in_silence(void)
{
	struct lab *l = lab_of(2);

	l->node[1].up = false;
	lab_run(l, 200);
	lab_start(l, 0, 101);
	introduce(l, 0);
	return l;
}

/* Its slot is from before the boot. Its qarbd starts late, and then cannot reach the disk. */
static void a_restarted_evictor_spares_a_node_that_boots(void **)
{
	struct event hello = { .type = EVENT_HELLO };
	struct lab *l = lab_restarted_in_silence();

	hello.u.hello.node_id = 2;
	hello.u.hello.incarnation = l->node[1].arb.incarnation + 1;
	hello.u.hello.sequence = HELLO_CUT_OFF;
	send_device(l, 0, 2, false);
	lab_run(l, 30000);
	send_device(l, 0, 2, true);
	lab_run(l, 3000);
	for (int i = 0; i < 30; i++) {
		lab_run(l, 1000);
		send_event(l, 0, &hello);
	}
	assert_int_equal(l->node[0].orders, 0);
	free(l);
}

static void a_member_that_never_had_a_daemon_is_spared(void **)
{
	struct lab *l = lab_new(2);

	l->policy.evict = true;
	lab_start(l, 0, 101);
	introduce(l, 0);
	lab_run(l, 60000);
	assert_int_equal(ask(l, 0, 2, EVICT_ASK_EVICT), EVICT_GATE_NOT_SHARED);
	assert_int_equal(l->node[0].orders, 0);
	free(l);
}

static void an_order_that_has_expired_is_repeated(void **)
{
	struct lab *l = lab_evicting(2);

	lab_run(l, 170000);
	assert_int_equal(l->node[0].orders, 1);
	lab_run(l, 20000);
	assert_int_equal(l->node[0].orders, 2);
	free(l);
}

/* Orders survive the bridge: its successor gets them. */
static void an_order_outlives_the_bridge(void **)
{
	struct lab *l = lab_evicting(2);
	struct bridge_facts f = good_facts(l);

	f.connected = false;
	send_facts(l, 0, &f);
	lab_run(l, 5000);
	assert_true(order_for(&l->node[0], 2)->id != 0);
	f.connected = true;
	send_facts(l, 0, &f);
	lab_run(l, 5000);
	assert_false(order_for(&l->node[0], 2)->withdrawn);
	assert_int_equal(l->node[0].orders, 1);
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(exactly_the_lowest_asks_and_the_next_takes_over),
		cmocka_unit_test(the_next_takes_over_soon_when_the_evictor_dies),
		cmocka_unit_test(the_next_does_not_fence_a_node_that_is_fenced_by_now),
		cmocka_unit_test(a_failed_order_is_reported_and_ends_when_it_is_given_up),
		cmocka_unit_test(maintenance_takes_back_what_failed_and_waits_to_be_asked_again),
		cmocka_unit_test(a_bridge_that_reports_nothing_is_given_up_at_the_deadline),
		cmocka_unit_test(
			an_order_is_withdrawn_by_the_targets_next_incarnation_and_its_poison_ends),
		cmocka_unit_test(an_order_is_withdrawn_with_the_vote),
		cmocka_unit_test(a_new_ring_takes_back_what_the_fencer_was_not_asked_yet),
		cmocka_unit_test(poison_outlives_the_evictors_restart),
		cmocka_unit_test(a_restarted_evictor_does_not_go_on_for_silence_alone),
		cmocka_unit_test(a_restarted_evictor_spares_a_node_that_boots),
		cmocka_unit_test(a_member_that_never_had_a_daemon_is_spared),
		cmocka_unit_test(an_order_that_has_expired_is_repeated),
		cmocka_unit_test(an_order_outlives_the_bridge),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
