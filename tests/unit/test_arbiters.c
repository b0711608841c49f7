/* SPDX-License-Identifier: GPL-2.0-or-later */
/* core: three arbiters whose content the simulator's faults do not make: one that is left from an
 * earlier set, slots that are corrupt for a moment or twice, two starts with one claim. */
#include "fixture_arb.h"

enum { NODES = 2, ARBITERS = 3, NEVER_MS = 1000000 };

struct disk {
	struct disk_facts facts;
	struct slot_read slot[NODES_MAX];
};

/* The way from one node to one arbiter. */
static struct path {
	struct disk *disk;
	uint64_t takes_ms;
	uint64_t garbled; /* slots that do not verify when they are read by this path */
	bool busy;
	uint64_t since_ms;
	struct action request;
	struct slot block;
} paths[NODES][ARBITERS];

static struct disk disks[ARBITERS], stale;
static const uint32_t ids[] = { 1, 2 };

static void submit(struct lab *l, struct one *n, const struct action *x)
{
	struct path *p = &paths[n - l->node][x->arbiter_index];

	p->busy = true;
	p->since_ms = l->now_ms;
	p->request = *x;
	p->block = n->out.block[x->arbiter_index];
}

static void complete(struct lab *l, struct one *n)
{
	for (uint32_t k = 0; k < ARBITERS; k++) {
		struct path *p = &paths[n - l->node][k];
		struct event e = { .type = EVENT_WRITE_DONE, .arbiter_index = k };

		if (!p->busy || l->now_ms < p->since_ms + p->takes_ms)
			continue;
		p->busy = false;
		e.u.io.token = p->request.token;
		e.u.io.start_ms = p->since_ms;
		e.u.io.end_ms = l->now_ms;
		if (p->request.type == ACTION_WRITE_SLOT) {
			p->disk->slot[p->request.u.write.slot_index] = (struct slot_read){
				RC_OK, p->request.u.write.copy, p->block
			};
		} else {
			for (uint8_t i = 0; i < NODES; i++) {
				l->read[i] = p->disk->slot[i];
				if ((p->garbled & slot_bit(i)) != 0)
					l->read[i] = (struct slot_read){ .rc = RC_BADSUM };
			}
			e.type = EVENT_READ_DONE;
			e.u.io.mask = p->request.u.mask;
			e.u.io.slots = l->read;
		}
		lab_step(l, n, &e);
	}
}

static void open_arbiter(struct lab *l, uint32_t i, uint32_t k)
{
	struct event e = { .type = EVENT_DISK_OPENED, .arbiter_index = k };

	e.u.facts = paths[i][k].disk->facts;
	lab_step(l, &l->node[i], &e);
}

/* in: head_start_ms, for how long only the first arbiter is open. */
static void start(struct lab *l, uint32_t i, uint64_t host_life, uint64_t head_start_ms)
{
	for (uint32_t k = 0; k < ARBITERS; k++)
		paths[i][k].busy = false;
	l->facts = paths[i][0].disk->facts;
	lab_start(l, i, host_life);
	lab_run(l, head_start_ms);
	open_arbiter(l, i, 1);
	open_arbiter(l, i, 2);
}

/* Two nodes that have the vote, on three new arbiters.  in: uuid, of the first of them. */
static struct lab *cluster(uint8_t uuid)
{
	struct lab *l = lab_new(NODES);

	l->policy.arbiter_count = ARBITERS;
	l->submit = submit;
	l->complete = complete;
	for (uint32_t k = 0; k < ARBITERS; k++) {
		disks[k].facts = l->facts;
		disks[k].facts.uuid[0] = (uint8_t)(uuid + k);
		for (uint32_t i = 0; i < NODES; i++) {
			disks[k].slot[i] = (struct slot_read){ .slot = l->disk[i] };
			paths[i][k] = (struct path){ .disk = &disks[k], .takes_ms = 2 };
		}
	}
	for (uint32_t i = 0; i < NODES; i++) {
		start(l, i, 101 + i, 0);
		lab_view(l, i, 5, ids, NODES);
	}
	lab_run(l, 4000);
	assert_int_equal(l->node[0].last_poll, ANSWER_YES);
	assert_int_equal(l->node[1].last_poll, ANSWER_YES);
	return l;
}

/* Node 1 dies, node 2 goes on alone. Node 1 boots into a ring of its own, and finds in place of
 * arbiter k one of a set that was used before.
 * in: ballot, of the value there; 0: it has no value. */
static void meet_stale(uint64_t ballot, uint32_t k, uint64_t takes_ms, uint64_t head_start_ms)
{
	struct lab *l = cluster(10);

	stale = disks[0];
	for (uint32_t i = 0; i < NODES; i++) {
		struct slot *s = &stale.slot[i].slot;

		s->order.count += 1000000;
		s->bal.ballot.counter = ballot;
		if (ballot == 0)
			memset(&s->bal, 0, sizeof(s->bal));
		s->seen = s->bal;
	}
	free(l);
	l = cluster(20);
	l->node[0].up = false;
	lab_view(l, 1, 6, ids + 1, 1);
	lab_run(l, 5000);
	paths[0][k].disk = &stale;
	paths[0][k].takes_ms = takes_ms;
	l->node[0].last_poll = ANSWER_NO;
	start(l, 0, 103, head_start_ms);
	lab_view(l, 0, 7, ids, 1);
	for (uint32_t t = 0; t < 150; t++) {
		lab_run(l, 100);
		assert_int_equal(l->node[1].last_poll, ANSWER_YES);
		assert_int_equal(l->node[0].last_poll, ANSWER_NO);
	}
	for (uint32_t i = 0; i < ARBITERS; i++)
		assert_int_equal(l->node[0].arb.arbiter[i].phase, i == k ? DISK_OUT : DISK_BEATING);
	lab_view(l, 0, 8, ids, NODES);
	lab_view(l, 1, 8, ids, NODES);
	lab_run(l, 2000);
	assert_int_equal(l->node[0].last_poll, ANSWER_YES);
	free(l);
}

static void meet_stale_in_any_order(uint64_t ballot)
{
	for (uint32_t k = 0; k < ARBITERS; k++) {
		meet_stale(ballot, k, 1, 0);
		meet_stale(ballot, k, 1, 300);
		meet_stale(ballot, k, 3000, 0);
	}
}

static void an_arbiter_of_an_earlier_set_hides_no_node(void **)
{
	meet_stale_in_any_order(1);
}

static void its_higher_ballot_does_not_replace_the_set(void **)
{
	meet_stale_in_any_order(50);
}

static void its_blocks_do_not_count_without_a_value_either(void **)
{
	meet_stale_in_any_order(0);
}

static void a_round_goes_on_when_a_slot_verifies_again(void **)
{
	struct lab *l = cluster(10);

	paths[0][2].takes_ms = NEVER_MS;
	paths[0][1].garbled = slot_bit(1);
	lab_run(l, l->policy.interval_ms + 30);
	assert_true(lab_logged(&l->node[0], LOG_SLOT_UNREADABLE));
	paths[0][1].garbled = 0;
	for (uint32_t t = 0; t < 300; t++) {
		lab_run(l, 10);
		assert_int_equal(l->node[0].last_poll, ANSWER_YES);
	}
	free(l);
}

/* Node 2 claims that it wrote a block which the first arbiter does not show. */
static void a_corrupt_slot_does_not_prove_that_an_arbiter_is_shared(void **)
{
	struct lab *l = cluster(10);
	struct event e = { .type = EVENT_HELLO };

	e.u.hello.node_id = 2;
	e.u.hello.incarnation = disks[0].slot[1].slot.incarnation;
	e.u.hello.sequence = disks[0].slot[1].slot.sequence + 1000000;
	memcpy(e.u.hello.uuid, disks[0].facts.uuid, UUID_SIZE);
	lab_step(l, &l->node[0], &e);
	lab_run(l, 4000);
	assert_true(lab_logged(&l->node[0], LOG_NOT_SHARED));
	assert_int_equal(lab_failure(l, 0), FAILURE_NOT_SHARED);
	paths[0][0].garbled = slot_bit(1);
	lab_run(l, 1000);
	assert_false(lab_logged(&l->node[0], LOG_SHARED_AGAIN));
	free(l);
}

/* Two daemons of node 2 wrote their claim to one arbiter each, and died. */
static void two_starts_with_one_claim_are_no_sign_of_life(void **)
{
	struct lab *l = cluster(10);

	l->node[1].up = false;
	for (uint32_t k = 0; k < 2; k++) {
		struct slot *s = &disks[k].slot[1].slot;

		s->order.claim++;
		s->incarnation += k + 1;
		s->sequence++;
	}
	paths[0][2].takes_ms = NEVER_MS;
	lab_view(l, 0, 6, ids, 1);
	for (uint32_t t = 0; t < 30; t++) {
		paths[0][0].takes_ms = t % 2 == 0 ? 1 : 3;
		lab_run(l, 200);
	}
	assert_int_equal(l->node[0].pub.answer, ANSWER_YES);
	free(l);
}

/* So others may not notice a claim, and they count on the watchdog of a node that seems silent. */
static void a_claim_alone_does_not_feed_the_watchdog(void **)
{
	struct lab *l = cluster(10);
	const struct arb *a = &l->node[1].arb;

	start(l, 1, 102, 0);
	for (uint32_t t = 0; t < 100 && !a->round.claimed; t++)
		lab_run(l, 1);
	assert_true(a->round.claimed);
	assert_int_equal(arb_alive_until_ms(a), 0);
	lab_run(l, 10);
	assert_true(arb_alive_until_ms(a) > l->now_ms);
	free(l);
}

/* fence_qarb takes a node for dead if most arbiters show a long silence up to their last cycle.
 * returns: the silence of node 2 that arbiter k proves to node 1. */
static uint64_t proven_ms(const struct lab *l, uint32_t k)
{
	static struct arb_status s;
	const struct disk_status *d = &s.disk[k];

	arb_report(&l->node[0].arb, l->now_ms, &s);
	if (d->peer[1].silent_ms == UINT64_MAX || d->peer[1].silent_ms < d->beat_age_ms)
		return 0;
	return d->peer[1].silent_ms - d->beat_age_ms;
}

static void a_block_ends_a_silence_before_the_round_is_complete(void **)
{
	struct lab *l = cluster(10);

	l->node[1].up = false;
	lab_run(l, 3000);
	assert_true(proven_ms(l, 0) > 2000);
	paths[0][1].takes_ms = paths[0][2].takes_ms = NEVER_MS;
	disks[0].slot[1].slot.order.count++;
	disks[0].slot[1].slot.sequence++;
	lab_run(l, 300);
	assert_int_equal(proven_ms(l, 0), 0);
	free(l);
}

static void a_corrupt_slot_proves_no_silence(void **)
{
	struct lab *l = cluster(10);

	l->node[1].up = false;
	paths[0][0].garbled = slot_bit(1);
	lab_run(l, 3000);
	assert_int_equal(proven_ms(l, 0), 0);
	assert_true(proven_ms(l, 1) > 2000);
	free(l);
}

/* A block of the previous incarnation may follow the claim. fence_qarb would take that for a
 * reboot. */
static void a_claim_alone_is_no_daemon_at_work(void **)
{
	static struct arb_status s;
	struct lab *l = cluster(10);

	arb_report(&l->node[0].arb, l->now_ms, &s);
	assert_true(s.disk[0].peer[1].at_work);
	l->node[1].up = false;
	lab_run(l, 200);
	for (uint32_t k = 0; k < ARBITERS; k++) {
		disks[k].slot[1].slot.order.claim++;
		disks[k].slot[1].slot.incarnation = 4711;
		disks[k].slot[1].slot.sequence++;
	}
	lab_run(l, 200);
	arb_report(&l->node[0].arb, l->now_ms, &s);
	assert_int_equal(s.disk[0].peer[1].incarnation, 4711);
	assert_false(s.disk[0].peer[1].at_work);
	free(l);
}

/* Other nodes may still go by a block of the predecessor, which shows that the watchdog is armed.
 */
static void a_claim_alone_does_not_disarm_the_watchdog(void **)
{
	struct lab *l = cluster(10);
	const struct arb *a = &l->node[1].arb;

	paths[1][1].takes_ms = 3;
	paths[1][2].takes_ms = NEVER_MS;
	start(l, 1, 102, 0);
	for (uint32_t t = 0; t < 100 && a->round.finished == 0; t++)
		lab_run(l, 1);
	/* The process stands still. Then it must look, and writes no further block yet. */
	l->now_ms += 3000;
	lab_run(l, 1);
	assert_true(a->round.claimed);
	assert_false(arb_unwatched(a));
	lab_run(l, 300);
	assert_true(arb_unwatched(a));
	free(l);
}

static void reload(struct lab *l, const struct policy *p)
{
	struct event e = { .type = EVENT_CONFIG, .u.policy = *p };

	lab_step(l, &l->node[0], &e);
}

/* A block with a shorter hold is on one arbiter only, and its round is given up. Other nodes may go
 * by that block. So a longer hold must wait for a complete round again. */
static void a_longer_hold_waits_for_a_block_that_was_given_up(void **)
{
	struct lab *l = cluster(10);
	const struct arb *a = &l->node[0].arb;
	struct policy longer = { .dead_ms = 90000,
				 .timeout_ms = 45000,
				 .sync_timeout_ms = 90000,
				 .interval_ms = l->policy.interval_ms,
				 .token_ms = 1000,
				 .consensus_ms = 1200,
				 .arbiter_count = ARBITERS };

	timing_derive(&longer);
	reload(l, &longer);
	lab_run(l, 1000);
	reload(l, &l->policy);
	while (a->round.own.timings.hold_ms != l->policy.hold_ms)
		lab_run(l, 1);
	paths[0][1].takes_ms = paths[0][2].takes_ms = NEVER_MS;
	lab_run(l, 1000);
	assert_int_equal(disks[0].slot[0].slot.timings.hold_ms, l->policy.hold_ms);
	reload(l, &longer);
	lab_run(l, 3000);
	paths[0][1].takes_ms = 2;
	for (uint32_t t = 0; t < 1000 && a->round.written.timings.hold_ms != longer.hold_ms; t++)
		lab_run(l, 1);
	paths[0][0].takes_ms = paths[0][1].takes_ms = NEVER_MS;
	lab_run(l, 200);
	assert_int_equal(a->round.written.timings.hold_ms, longer.hold_ms);
	assert_true(arb_alive_until_ms(a) < l->now_ms);
	free(l);
}

/* returns: the sequence with which node 2 repairs its slot, if it starts at that uptime. */
static uint64_t repaired_at(struct lab *l, uint64_t uptime_ms)
{
	disks[0].slot[1] = (struct slot_read){ .rc = RC_BADSUM };
	l->now_ms = uptime_ms;
	start(l, 1, uptime_ms, 0);
	lab_run(l, 4000);
	assert_int_equal(disks[0].slot[1].rc, RC_OK);
	return disks[0].slot[1].slot.sequence;
}

static void a_second_repair_after_a_reboot_is_no_rollback(void **)
{
	struct lab *l = cluster(10);
	uint64_t first;

	l->node[0].up = false;
	first = repaired_at(l, 864000000);
	assert_true(repaired_at(l, 60000) > first);
	free(l);
}

/* The node may have rebooted in that pause. fence_qarb would take its next block for a reboot. */
static void a_block_from_before_a_pause_is_no_daemon_at_work(void **)
{
	static struct arb_status s;
	struct lab *l = cluster(10);

	l->node[1].up = false;
	lab_run(l, 200);
	paths[0][0].takes_ms = paths[0][1].takes_ms = NEVER_MS;
	lab_run(l, 6000);
	paths[0][0].takes_ms = paths[0][1].takes_ms = 2;
	lab_run(l, 200);
	arb_report(&l->node[0].arb, l->now_ms, &s);
	assert_true(s.disk[0].peer[1].live);
	assert_false(s.disk[0].peer[1].at_work);
	free(l);
}

static void a_node_is_gone_when_most_arbiters_show_its_silence(void **)
{
	static struct arb_status s;
	struct lab *l = cluster(10);

	l->node[1].up = false;
	lab_view(l, 0, 6, ids, 1);
	paths[0][0].takes_ms = NEVER_MS;
	lab_run(l, 1000);
	arb_report(&l->node[0].arb, l->now_ms, &s);
	assert_false(arb_status_gone(&s, 2));
	lab_run(l, 2000);
	arb_report(&l->node[0].arb, l->now_ms, &s);
	assert_true(arb_status_gone(&s, 2));
	s.disk[1].peer[1].silent_ms = UINT64_MAX;
	assert_false(arb_status_gone(&s, 2));
	free(l);
}

/* The hello comes while a read is under way, and that read is slower than the takeover time. */
static void an_old_read_does_not_contradict_a_hello(void **)
{
	struct lab *l = cluster(10);
	struct event e = { .type = EVENT_HELLO };

	while (l->node[0].arb.arbiter[0].io != CYCLE_READING)
		lab_run(l, 1);
	paths[0][0].takes_ms = 3000;
	stale = disks[0];
	paths[0][0].disk = &stale;
	lab_run(l, 500);
	e.u.hello.node_id = 2;
	e.u.hello.incarnation = disks[0].slot[1].slot.incarnation;
	e.u.hello.sequence = disks[0].slot[1].slot.sequence;
	memcpy(e.u.hello.uuid, disks[0].facts.uuid, UUID_SIZE);
	lab_step(l, &l->node[0], &e);
	lab_run(l, 2600);
	assert_false(lab_logged(&l->node[0], LOG_NOT_SHARED));
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_arbiter_of_an_earlier_set_hides_no_node),
		cmocka_unit_test(its_higher_ballot_does_not_replace_the_set),
		cmocka_unit_test(its_blocks_do_not_count_without_a_value_either),
		cmocka_unit_test(a_round_goes_on_when_a_slot_verifies_again),
		cmocka_unit_test(a_corrupt_slot_does_not_prove_that_an_arbiter_is_shared),
		cmocka_unit_test(two_starts_with_one_claim_are_no_sign_of_life),
		cmocka_unit_test(a_claim_alone_does_not_feed_the_watchdog),
		cmocka_unit_test(a_block_ends_a_silence_before_the_round_is_complete),
		cmocka_unit_test(a_corrupt_slot_proves_no_silence),
		cmocka_unit_test(a_claim_alone_is_no_daemon_at_work),
		cmocka_unit_test(a_claim_alone_does_not_disarm_the_watchdog),
		cmocka_unit_test(a_longer_hold_waits_for_a_block_that_was_given_up),
		cmocka_unit_test(a_second_repair_after_a_reboot_is_no_rollback),
		cmocka_unit_test(a_block_from_before_a_pause_is_no_daemon_at_work),
		cmocka_unit_test(a_node_is_gone_when_most_arbiters_show_its_silence),
		cmocka_unit_test(an_old_read_does_not_contradict_a_hello),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
