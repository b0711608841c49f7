/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The deciding part of the bridge, connected to everything. The tests give it events. */
#ifndef QARB_TESTS_FIXTURE_BRIDGE_H
#define QARB_TESTS_FIXTURE_BRIDGE_H

#include "fence-bridge/evict/bridge.h"

enum { START_MS = 1000000, LIFE = 77 };

/* Large: one for all tests. Each test initialises it. */
static struct bridge bridge;
static struct cluster_state facts;
static struct evict_answer answer;
static uint64_t now_ms;

static inline void add_node(uint32_t node_id, const char *name)
{
	struct cibnode *f = &facts.node[facts.node_count++];
	struct evict_node *n = &answer.node[answer.node_count++];

	(void)snprintf(f->name, sizeof(f->name), "%s", name);
	f->node_id = node_id;
	(void)snprintf(n->name, sizeof(n->name), "%s", name);
	n->node_id = node_id;
}

/* A bridge of node 1 in a cluster of three nodes. It is connected to everything and has no
 * orders. */
static inline int setup(void **)
{
	now_ms = START_MS;
	memset(&facts, 0, sizeof(facts));
	memset(&answer, 0, sizeof(answer));
	add_node(1, "alpha");
	add_node(2, "beta");
	add_node(3, "gamma");
	facts.known = true;
	facts.stonith_timeout_ms = 60000;
	answer.evict = true;
	answer.voting = true;
	answer.own_node_id = 1;
	memset(&bridge, 0, sizeof(bridge));
	bridge.cib = facts;
	bridge_set_fencer(&bridge, now_ms, true);
	bridge_take_answer(&bridge, now_ms, &answer);
	return 0;
}

static inline void order(uint32_t node_id, uint64_t incarnation)
{
	struct evict_order *o = &answer.orders.order[answer.orders.count++];

	memset(o, 0, sizeof(*o));
	o->id = 100 + answer.orders.count;
	o->node_id = node_id;
	o->incarnation = incarnation;
	o->deadline_ms = now_ms + EVICT_DEADLINE_MS;
}

static inline void send_answer(void)
{
	bridge_take_answer(&bridge, now_ms, &answer);
}

/* Let time pass, while qarbd repeats its answer. */
static inline void pass(uint64_t ms)
{
	now_ms += ms;
	send_answer();
}

/* The next action, if there is no fence device to try. */
static inline struct bridge_action step(void)
{
	for (;;) {
		struct bridge_action a = bridge_next(&bridge, now_ms);

		if (a.type != BRIDGE_ASK_DEVICES)
			return a;
		bridge_probing(&bridge, now_ms, a.token, 0);
	}
}

/* Answer requests for the history, which shows nothing new, until the bridge wants
 * something else. */
static inline struct bridge_action next(void)
{
	for (;;) {
		struct bridge_action a = step();

		if (a.type != BRIDGE_ASK_HISTORY)
			return a;
		bridge_history(&bridge, now_ms, a.token, true);
	}
}

static inline void assert_nothing(void)
{
	assert_int_equal(next().type, BRIDGE_NOTHING);
}

static inline struct bridge_action asks(const char *name)
{
	struct bridge_action a = next();

	assert_int_equal(a.type, BRIDGE_ASK_FENCE);
	assert_string_equal(a.name, name);
	return a;
}

static inline void see_led(const char *name, const char *origin, enum fence_action action,
			   enum fencing_result result, uint64_t at_ms)
{
	struct bridge_seen s;

	memset(&s, 0, sizeof(s));
	(void)snprintf(s.name, sizeof(s.name), "%s", name);
	(void)snprintf(s.origin, sizeof(s.origin), "%s", origin);
	s.fencing.action = action;
	s.fencing.result = result;
	s.fencing.at_ms = at_ms;
	bridge_take_fencing(&bridge, now_ms, &s);
}

static inline void see(const char *name, enum fence_action action, enum fencing_result result,
		       uint64_t at_ms)
{
	see_led(name, "", action, result, at_ms);
}

static inline struct evict_report report(void)
{
	static struct evict_sync s;

	bridge_make_sync(&bridge, &s);
	assert_int_equal(s.report_count, 1);
	return s.report[0];
}

#endif
