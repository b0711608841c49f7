/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Connecting to a process that answers in the place of the daemon. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <qb/qbipcc.h>

#include <cmocka.h>

#include "base/util.h"
#include "client/ipc.h"
#include "tests/unit/fixture_mock_server.h"

enum { SIZE = 4096, WAIT_MS = 500 };
enum { TRIES = 40 }; /* more than mock_server_stand_still() queues */

static enum ipc_connect_result ipc_connect_and_leave(int wait_ms)
{
	const uint32_t before = mock_server_descriptors();
	struct qb_ipcc_connection *c = nullptr;
	enum ipc_connect_result d = ipc_connect(SIZE, wait_ms, &c);

	assert_int_equal(c != nullptr, d == IPC_CONNECT_DONE);
	if (c != nullptr)
		qb_ipcc_disconnect(c);
	assert_int_equal(mock_server_descriptors(), before);
	return d;
}

static enum ipc_connect_result ipc_connect_served_by(void (*other)(void), int wait_ms)
{
	pid_t pid = mock_server_start(other);
	enum ipc_connect_result d = ipc_connect_and_leave(wait_ms);

	mock_server_end(pid);
	return d;
}

static uint64_t now_ms(void)
{
	struct timespec t;

	(void)clock_gettime(CLOCK_MONOTONIC, &t);
	return (uint64_t)t.tv_sec * 1000 + (uint64_t)t.tv_nsec / 1000000;
}

static void refuse(void)
{
	mock_server_verdict = -EACCES;
	mock_server_serve();
}

static void what_another_user_runs_under_the_name_is_not_the_daemon(void **)
{
	assert_int_equal(ipc_connect_served_by(mock_server_serve_as_nobody, 10 * WAIT_MS),
			 IPC_CONNECT_UNTRUSTED);
	assert_int_equal(ipc_connect_served_by(mock_server_serve, 10 * WAIT_MS), IPC_CONNECT_DONE);
}

static void who_takes_a_connection_and_is_silent_is_waited_for_so_long(void **)
{
	uint64_t began = now_ms();
	sigset_t alarm;

	/* A program may inherit blocked signals. */
	(void)sigemptyset(&alarm);
	(void)sigaddset(&alarm, SIGALRM);
	assert_int_equal(sigprocmask(SIG_BLOCK, &alarm, nullptr), 0);
	assert_int_equal(ipc_connect_served_by(mock_server_stand_still, WAIT_MS),
			 IPC_CONNECT_TIMEOUT);
	assert_true(now_ms() - began >= WAIT_MS);
}

/* The kernel keeps each abandoned connection until the queue of the listener is full. */
static void a_silent_daemon_is_never_taken_for_an_absent_one(void **)
{
	pid_t pid = mock_server_start(mock_server_stand_still);
	uint32_t timeouts = 0;

	for (uint32_t i = 0; i < TRIES; i++)
		timeouts += ipc_connect_and_leave(1) == IPC_CONNECT_TIMEOUT;
	mock_server_end(pid);
	assert_int_equal(timeouts, TRIES);
}

static void a_refusal_is_not_taken_for_an_absence(void **)
{
	assert_int_equal(ipc_connect_served_by(refuse, 10 * WAIT_MS), IPC_CONNECT_FORBIDDEN);
	assert_int_equal(ipc_connect_and_leave(10 * WAIT_MS), IPC_CONNECT_NO_DAEMON);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_another_user_runs_under_the_name_is_not_the_daemon),
		cmocka_unit_test(who_takes_a_connection_and_is_silent_is_waited_for_so_long),
		cmocka_unit_test(a_silent_daemon_is_never_taken_for_an_absent_one),
		cmocka_unit_test(a_refusal_is_not_taken_for_an_absence),
	};

	if (!ipc_permitted(tests, ARRAY_SIZE(tests)))
		return 0;
	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
