/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qarbd asks corosync whether Pacemaker runs on another member. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "qarbd/service/service.h"

static bool synchronises;
static uint32_t requests;

bool __wrap_cmap_config_is_held_back(void);
bool __wrap_cpg_messages_find_controllers(struct members *found);

bool __wrap_cmap_config_is_held_back(void)
{
	return synchronises;
}

bool __wrap_cpg_messages_find_controllers(struct members *found)
{
	requests++;
	*found = (struct members){};
	return true;
}

/* A request would make corosync spin at real-time priority. */
static void no_request_is_made_during_a_synchronisation(void **)
{
	static struct config config;
	static struct shm shm;
	static struct exchange x = { .m = &shm, .config = &config, .joined = true };

	synchronises = true;
	assert_true(hellos_watch_pacemakers(&x) != UINT64_MAX);
	assert_int_equal(requests, 0);
	synchronises = false;
	x.look_due_ms = 0;
	(void)hellos_watch_pacemakers(&x);
	assert_int_equal(requests, 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_request_is_made_during_a_synchronisation),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
