/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which events the feed makes, and in which order. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "rules/feed.h"

static enum event_type seen[16];
static size_t seen_count;

static void record(void *, struct event *e)
{
	assert_true(seen_count < 16);
	seen[seen_count++] = e->type;
}

/* Exactly these events were emitted since the last call. */
#define EXPECT(...)                                                                                \
	do {                                                                                       \
		const enum event_type wanted[] = { __VA_ARGS__ };                                  \
		assert_int_equal(seen_count * sizeof(seen[0]), sizeof(wanted));                    \
		assert_memory_equal(seen, wanted, sizeof(wanted));                                 \
		seen_count = 0;                                                                    \
	} while (0)

static void only_changes_are_sent_until_corosync_restarts(void **)
{
	struct feed f = { .emit = record, .node_id = 1 };
	struct voter_report r = { .host_life = 7,
				  .ring = { .seq = 4, .node_id = 1 },
				  .members = { 2, { 1, 2 } },
				  .peer_registered = { true, true } };

	feed_corosync(&f, &r);
	EXPECT(EVENT_COROSYNC, EVENT_DEVICE, EVENT_VIEW, EVENT_PEER_DEVICE, EVENT_QUORATE);
	r.quorate = true;
	feed_corosync(&f, &r);
	feed_corosync(&f, &r);
	EXPECT(EVENT_QUORATE);
	r.host_life = 8;
	feed_corosync(&f, &r);
	EXPECT(EVENT_COROSYNC, EVENT_DEVICE, EVENT_VIEW, EVENT_PEER_DEVICE, EVENT_QUORATE);
}

static void a_longer_watchdog_time_comes_before_its_lease(void **)
{
	struct feed f = { .emit = record };
	struct policy policy = { .hold_ms = 500 };
	struct nodelist nodes = {};

	feed_watchdog(&f, &policy, 5000);
	policy.hold_ms = 900;
	feed_config(&f, &policy, &nodes, false, 5000);
	EXPECT(EVENT_WATCHDOG, EVENT_WATCHDOG, EVENT_CONFIG, EVENT_NODELIST);
	policy.hold_ms = 500;
	feed_config(&f, &policy, &nodes, false, 5000);
	feed_watchdog(&f, &policy, 5000);
	EXPECT(EVENT_CONFIG, EVENT_NODELIST, EVENT_WATCHDOG);
}

static void what_protects_a_node_comes_before_the_reports(void **)
{
	struct feed f = { .emit = record };
	static struct bridge_record r = { .facts.known = true,
					  .report_count = 1,
					  .report[0].id = 3 };

	(void)fencings_add(&r.fenced, &(struct fencing_seen){ .node_id = 2, .at_ms = 50 });
	feed_bridge(&f, &r);
	(void)fencings_add(&r.fenced, &(struct fencing_seen){ .node_id = 2, .at_ms = 40 });
	feed_bridge(&f, &r);
	EXPECT(EVENT_FENCED, EVENT_BRIDGE, EVENT_EVICT_REPORT);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_changes_are_sent_until_corosync_restarts),
		cmocka_unit_test(a_longer_watchdog_time_comes_before_its_lease),
		cmocka_unit_test(what_protects_a_node_comes_before_the_reports),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
