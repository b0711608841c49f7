/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The questions of qarbctl to votequorum. No call here reaches a corosync. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <corosync/corotypes.h>
#include <corosync/votequorum.h>

#include "qarbctl/shared/quorumstate.h"

static bool got_callbacks;

cs_error_t __wrap_votequorum_initialize(votequorum_handle_t *handle,
					const votequorum_callbacks_t *c);

cs_error_t __wrap_votequorum_initialize(votequorum_handle_t *handle,
					const votequorum_callbacks_t *c)
{
	*handle = 0;
	got_callbacks = c != nullptr;
	return CS_ERR_LIBRARY;
}

/* After corosync 3.1.10, the library reads them without a check. */
static void the_library_gets_callbacks(void **)
{
	assert_false(quorumstate_ask().answers);
	assert_true(got_callbacks);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_library_gets_callbacks),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
