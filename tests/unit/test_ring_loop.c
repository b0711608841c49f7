/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which node leaves when totem keeps forming the same rings. */
#include "fixture_evict.h"

struct loop {
	const char *what;
	uint32_t nodes, rings;
	uint32_t gap_percent; /* of token + consensus */
	bool others_in_standby, others_unfit, maintenance, no_fencing, no_bridge, cold;
	bool running;
	uint32_t found_weight, agent_weight;
	bool others_poll;  /* so they can give up their votes */
	enum self_act act; /* of node 1, which forms a ring alone */
	bool reported;
};

static void prepare(struct lab *l, const struct loop *c)
{
	struct event unfit = { .type = EVENT_FITNESS, .u.fitness.score_max = 1 };
	struct bridge_facts own = good_facts(l);
	struct bridge_facts others = good_facts(l);

	own.maintenance = c->maintenance;
	own.fencing_enabled = !c->no_fencing;
	own.connected = !c->no_bridge;
	own.fences_first = !c->no_fencing;
	own.running = c->running;
	own.weight = c->found_weight;
	feed_weight(&l->node[0].feed, c->agent_weight);
	others.unable = c->others_in_standby ? UNABLE_STANDBY : UNABLE_NO;
	send_facts(l, 0, &own);
	for (uint32_t i = 1; i < l->count; i++) {
		send_facts(l, i, &others);
		if (c->others_unfit)
			send_event(l, i, &unfit);
	}
	lab_run(l, 500);
	/* After a boot, a node has not had quorum. */
	l->node[0].arb.cold.warm = l->node[0].arb.quorate = !c->cold;
}

/* In a loop, corosync rejects the polls of the others because their ring is outdated. So their old
 * votes do not end, and node 1 does not get the vote. */
static void run_loop(struct lab *l, const struct loop *c, uint64_t ms)
{
	for (uint64_t end_ms = l->now_ms + ms; l->now_ms < end_ms; lab_run(l, 20)) {
		for (uint32_t i = 1; i < l->count && !c->others_poll; i++) {
			struct event rejected = { .type = EVENT_POLL_DONE };

			l->node[i].voter.registered = false;
			rejected.u.poll.start_ms = rejected.u.poll.end_ms = l->now_ms;
			send_event(l, i, &rejected);
		}
	}
}

static void only_the_side_that_would_lose_leaves(void **)
{
	static const struct loop cases[] = {
		{ "a loop", 3, 3, 60, .act = SELF_LEAVE, .reported = true },
		{ "after a boot", 3, 3, 60, .cold = true, .reported = true },
		{ "a weight that is not ranked", 3, 5, 60, .found_weight = 1, .reported = true },
		{ "an agent's weight", 3, 5, 60, .agent_weight = 1, .reported = true },
		{ "a service without a priority", 3, 5, 60, .running = true, .reported = true },
		{ "two rings", 3, 2, 120, .act = SELF_NOTHING },
		{ "a short fault", 3, 3, 20, .act = SELF_NOTHING },
		{ "separate faults", 3, 4, 250, .act = SELF_NOTHING },
		{ "equal votes", 2, 5, 60, .reported = true },
		/* The stronger side is awaited for as long as the ring keeps forming. */
		{ "awaited", 3, 5, 60, .others_poll = true, .act = SELF_LEAVE, .reported = true },
		{ "slow rings", 3, 5, 180, .others_poll = true, .act = SELF_LEAVE,
		  .reported = true },
		{ "standby", 3, 5, 60, .others_in_standby = true, .reported = true },
		{ "unfit", 3, 5, 60, .others_unfit = true, .reported = true },
		{ "maintenance", 3, 5, 60, .maintenance = true, .reported = true },
		{ "no fencing", 3, 5, 60, .no_fencing = true, .reported = true },
		{ "no bridge", 3, 5, 60, .no_bridge = true, .reported = true },
	};
	static struct arb_status s;

	for (const struct loop *c = cases; c < cases + ARRAY_SIZE(cases); c++) {
		struct lab *l = lab_of(c->nodes);
		uint64_t detection_ms = timing_detection_ms(&l->policy);

		prepare(l, c);
		for (uint32_t i = 0; i < c->rings; i++) {
			lab_view(l, 0, 9 + 4 * i, all, 1);
			run_loop(l, c, detection_ms * c->gap_percent / 100);
		}
		arb_report(&l->node[1].arb, l->now_ms, &s);
		if (l->node[0].self != c->act || l->node[1].self != SELF_NOTHING ||
		    s.evict.loop_node_id != (c->reported ? 1 : 0))
			fail_msg("%s: node 1 does %s; the loop is reported on node %u", c->what,
				 self_act_text(l->node[0].self), s.evict.loop_node_id);
		lab_run(l, 2 * detection_ms);
		arb_report(&l->node[1].arb, l->now_ms, &s);
		assert_int_equal(s.evict.loop_node_id, 0);
		free(l);
	}
}

static void a_loop_is_remembered_if_its_node_is_lost_during_it(void **)
{
	static const struct {
		uint32_t rings, calm, remembered;
	} cases[] = { { 3, 0, 3 }, { 2, 0, 2 }, { 1, 0, 0 }, { 3, 3, 0 } };
	static const struct loop idle = {};
	static struct arb_status s;

	for (size_t k = 0; k < ARRAY_SIZE(cases); k++) {
		struct lab *l = lab_of(3);
		uint64_t detection_ms = timing_detection_ms(&l->policy);

		prepare(l, &idle);
		for (uint32_t i = 0; i < cases[k].rings; i++) {
			lab_view(l, 0, 9 + 4 * i, all, 1);
			run_loop(l, &idle, detection_ms / 2);
		}
		run_loop(l, &idle, cases[k].calm * detection_ms);
		l->node[0].up = false;
		lab_run(l, 10 * detection_ms);
		arb_report(&l->node[1].arb, l->now_ms, &s);
		assert_int_equal(s.evict.loop_node_id, 0);
		assert_int_equal(s.evict.loop_rings, cases[k].remembered);
		free(l);
	}
}

static void a_node_that_serves_lets_corosync_wait_until_the_loop_ends(void **)
{
	static const struct loop serving = { .running = true };
	static const struct {
		enum algorithm algorithm;
		enum self_act on_loss;
	} cases[] = { { ALGORITHM_LMS, SELF_NOTHING },
		      { ALGORITHM_LMS, SELF_REBOOT },
		      { ALGORITHM_FFSPLIT, SELF_NOTHING } };

	for (size_t k = 0; k < ARRAY_SIZE(cases); k++) {
		struct lab *l = lab_of(3);

		l->policy.wait_max_ms = l->policy.wait_ms = STRETCH_MS;
		l->policy.algorithm = cases[k].algorithm;
		l->policy.on_loss = cases[k].on_loss;
		for (uint32_t i = 0; i < l->count; i++)
			send_event(l, i,
				   &(struct event){ .type = EVENT_CONFIG, .u.policy = l->policy });
		prepare(l, &serving);
		for (uint32_t i = 0; i < 20; i++) {
			lab_view(l, 0, 9 + 4 * i, all, 1);
			lab_run(l, 2000);
			assert_int_equal(l->node[0].pub.answer, ANSWER_SILENT);
			assert_int_equal(l->node[1].pub.answer, ANSWER_YES);
		}
		for (uint32_t i = 1; i < l->count; i++)
			lab_view(l, i, 99, all + 1, 2);
		lab_run(l, 1000);
		assert_int_equal(l->node[0].pub.answer, ANSWER_NO);
		assert_int_equal(l->node[1].pub.answer, ANSWER_YES);
		free(l);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_the_side_that_would_lose_leaves),
		cmocka_unit_test(a_loop_is_remembered_if_its_node_is_lost_during_it),
		cmocka_unit_test(a_node_that_serves_lets_corosync_wait_until_the_loop_ends),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
