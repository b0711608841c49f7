/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/util.h"
#include "fence-bridge/qarbd_link.h"
#include "tests/unit/fixture_mock_server.h"

static enum rc connect_served_by(void (*other)(void))
{
	pid_t pid = mock_server_start(other);
	int fd;
	enum rc rc = qarbd_link_connect(&fd);

	qarbd_link_disconnect();
	mock_server_end(pid);
	return rc;
}

/* Another user's answers could name nodes to be fenced. */
static void what_another_user_runs_under_the_name_is_not_qarbd(void **)
{
	assert_int_equal(connect_served_by(mock_server_serve_as_nobody), RC_REFUSED);
	assert_int_equal(connect_served_by(mock_server_serve), RC_OK);
}

static void a_qarbd_that_stands_still_is_not_waited_for(void **)
{
	assert_int_equal(connect_served_by(mock_server_stand_still), RC_AGAIN);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_another_user_runs_under_the_name_is_not_qarbd),
		cmocka_unit_test(a_qarbd_that_stands_still_is_not_waited_for),
	};

	if (!ipc_permitted(tests, ARRAY_SIZE(tests)))
		return 0;
	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
