/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The fence bridge takes a node out of the ring. No call here reaches a corosync. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <unistd.h>

#include <cmocka.h>

#include "fence-bridge/evict/ring.h"

enum rc __wrap_peer_name_check(const char *name);

/* The first call towards corosync hangs. */
enum rc __wrap_peer_name_check(const char *name)
{
	(void)name;
	(void)sleep(30);
	return RC_REFUSED;
}

static void a_corosync_that_hangs_does_not_stop_the_bridge(void **state)
{
	static const struct bridge b = { .answer.own_node_id = 1 };

	(void)state;
	assert_string_equal(ring_expel(&b, 2), "corosync did not answer in time");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_corosync_that_hangs_does_not_stop_the_bridge),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
