/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "fence-bridge/report/serving.h"

enum { NODE = 7, HOUR_MS = 3600000 };

static struct serving serving;
static struct cluster_state live, saved;
static uint64_t now_ms;

static const struct node_serving gone = { .phase = CIBNODE_MISSING };
static const struct node_serving unjoined = { .phase = CIBNODE_UNJOINED };
static const struct node_serving idle = { .phase = CIBNODE_PROBED };
static const struct node_serving busy = { .phase = CIBNODE_PROBED, .weight = 3, .running = true };
static const struct node_serving detached = {
	.phase = CIBNODE_PROBED, .weight = 3, .running = true, .unmanaged = true, .detached = true
};

static void set(struct cluster_state *f, struct node_serving s)
{
	f->known = s.phase != CIBNODE_MISSING;
	f->node_count = 2;
	f->node[0].node_id = NODE - 1;
	f->node[0].serving = (struct node_serving){ .phase = CIBNODE_PROBED,
						    .unable = UNABLE_STANDBY };
	f->node[1].node_id = NODE;
	f->node[1].serving = s;
}

static int setup(void **)
{
	memset(&serving, 0, sizeof(serving));
	set(&saved, unjoined);
	now_ms = HOUR_MS;
	return 0;
}

/* The CIB shows s for so long. Then this must be the result. */
#define AFTER(ms, s, reason, sum)                                                                  \
	do {                                                                                       \
		set(&live, s);                                                                     \
		serving_update(&serving, now_ms, &live, &saved, NODE);                             \
		now_ms += (ms);                                                                    \
		serving_update(&serving, now_ms, &live, &saved, NODE);                             \
		assert_int_equal(serving.now.unable, reason);                                      \
		assert_int_equal(serving.now.weight, sum);                                         \
	} while (0)

static void a_cluster_without_pacemaker_is_not_judged(void **)
{
	set(&saved, gone);
	AFTER(HOUR_MS, gone, UNABLE_NO, 0);
}

static void a_new_bridge_waits_before_it_calls_pacemaker_stopped(void **)
{
	AFTER(SERVING_GRACE_MS - 1, gone, UNABLE_NO, 0);
	AFTER(1, gone, UNABLE_STOPPED, 0);
	AFTER(HOUR_MS, unjoined, UNABLE_STOPPED, 0);
	AFTER(0, idle, UNABLE_NO, 0);
}

static void a_new_bridge_cannot_know_what_runs_in_maintenance(void **)
{
	saved.node[1].serving.unmanaged = true;
	AFTER(HOUR_MS, gone, UNABLE_NO, 0);
}

static void a_restart_of_a_daemon_or_a_long_election_changes_nothing(void **)
{
	AFTER(0, busy, UNABLE_NO, 3);
	AFTER(SERVING_GRACE_MS - 1, gone, UNABLE_NO, 3);
	AFTER(HOUR_MS, unjoined, UNABLE_NO, 3);
	AFTER(0, idle, UNABLE_NO, 0);
}

static void a_shutdown_counts_at_once_and_until_the_node_is_back(void **)
{
	struct node_serving leaving = busy;

	leaving.unable = UNABLE_SHUTDOWN;
	AFTER(0, leaving, UNABLE_SHUTDOWN, 3);
	AFTER(SERVING_GRACE_MS - 1, unjoined, UNABLE_SHUTDOWN, 3);
	AFTER(0, gone, UNABLE_STOPPED, 0);
}

static void a_node_with_only_clones_outlasts_a_crash_of_the_cib(void **)
{
	AFTER(0, idle, UNABLE_NO, 0);
	AFTER(SERVING_GRACE_MS - 1, gone, UNABLE_NO, 0);
	AFTER(1, gone, UNABLE_STOPPED, 0);
}

static void an_unmanaged_service_hides_no_shutdown_from_a_held_node(void **)
{
	AFTER(0, detached, UNABLE_NO, 3);
	assert_false(serving_shuts_down(&serving, &live, NODE));
	live.node[1].shutting_down = true;
	assert_true(serving_shuts_down(&serving, &live, NODE));
	live.node[1].shutting_down = false;
}

static void a_shutdown_outlasts_its_attribute(void **)
{
	const struct node_serving leaving = { .phase = CIBNODE_PROBED, .unable = UNABLE_SHUTDOWN };

	AFTER(0, leaving, UNABLE_SHUTDOWN, 0);
	AFTER(100, idle, UNABLE_NO, 0);
	AFTER(0, gone, UNABLE_STOPPED, 0);
}

static void a_shutdown_that_was_not_seen_counts_later(void **)
{
	AFTER(0, busy, UNABLE_NO, 3);
	AFTER(SERVING_GRACE_MS, gone, UNABLE_STOPPED, 0);
}

static void services_outlast_a_stop_in_maintenance(void **)
{
	const struct node_serving unprobed = { .phase = CIBNODE_UNPROBED,
					       .unable = UNABLE_MAINTENANCE };

	AFTER(0, detached, UNABLE_NO, 3);
	AFTER(HOUR_MS, gone, UNABLE_NO, 3);
	AFTER(HOUR_MS, unjoined, UNABLE_NO, 3);
	AFTER(SERVING_GRACE_MS - 1, unprobed, UNABLE_NO, 3);
	AFTER(1, unprobed, UNABLE_MAINTENANCE, 0);
}

static void an_idle_node_that_is_stopped_in_maintenance_does_not_serve(void **)
{
	const struct node_serving maintained = { .phase = CIBNODE_PROBED, .unmanaged = true };

	AFTER(0, maintained, UNABLE_NO, 0);
	AFTER(SERVING_GRACE_MS, gone, UNABLE_STOPPED, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(a_cluster_without_pacemaker_is_not_judged, setup),
		cmocka_unit_test_setup(a_new_bridge_waits_before_it_calls_pacemaker_stopped, setup),
		cmocka_unit_test_setup(a_new_bridge_cannot_know_what_runs_in_maintenance, setup),
		cmocka_unit_test_setup(a_restart_of_a_daemon_or_a_long_election_changes_nothing,
				       setup),
		cmocka_unit_test_setup(a_shutdown_counts_at_once_and_until_the_node_is_back, setup),
		cmocka_unit_test_setup(a_node_with_only_clones_outlasts_a_crash_of_the_cib, setup),
		cmocka_unit_test_setup(an_unmanaged_service_hides_no_shutdown_from_a_held_node,
				       setup),
		cmocka_unit_test_setup(a_shutdown_outlasts_its_attribute, setup),
		cmocka_unit_test_setup(a_shutdown_that_was_not_seen_counts_later, setup),
		cmocka_unit_test_setup(services_outlast_a_stop_in_maintenance, setup),
		cmocka_unit_test_setup(an_idle_node_that_is_stopped_in_maintenance_does_not_serve,
				       setup),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
