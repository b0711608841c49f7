/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <cmocka.h>

#include "sys/notify.h"

/* The service manager's socket. */
static int manager = -1;
static struct sockaddr_un address = { .sun_family = AF_UNIX };

static int listen_as_manager(void **)
{
	char name[64];

	manager = socket(AF_UNIX, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	(void)snprintf(name, sizeof(name), "@qarb-test-notify-%d", (int)getpid());
	(void)snprintf(address.sun_path + 1, sizeof(address.sun_path) - 1, "%s", name + 1);
	return setenv("NOTIFY_SOCKET", name, 1) != 0 ||
	       bind(manager, (struct sockaddr *)&address,
		    (socklen_t)(offsetof(struct sockaddr_un, sun_path) + strlen(name))) != 0;
}

static int hang_up(void **)
{
	(void)close(manager);
	return unsetenv("NOTIFY_SOCKET");
}

/* returns: how many messages were waiting; what: the last one. */
static int hear(char *what, size_t size)
{
	int count = 0;
	ssize_t n;

	what[0] = 0;
	while ((n = recv(manager, what, size - 1, 0)) >= 0) {
		what[n] = 0;
		count++;
	}
	return count;
}

static void without_a_manager_there_is_nobody_to_notify(void **)
{
	(void)unsetenv("NOTIFY_SOCKET");
	assert_true(notify_ready());
}

/* A busy manager, for example during a reload, accepts no messages for a while. If a message does
 * not arrive in time, the manager considers the start failed. */
static void readiness_is_not_reported_until_the_manager_has_taken_it(void **)
{
	char text[64];
	int sent = 0;

	while (sent < 100000 && notify_ready())
		sent++;
	assert_in_range(sent, 1, 99999);
	assert_false(notify_ready());
	assert_int_equal(hear(text, sizeof(text)), sent);
	assert_true(notify_ready());
	assert_int_equal(hear(text, sizeof(text)), 1);
	assert_string_equal(text, "READY=1");
}

/* The process that feeds the watchdog writes this line. So a syslog that reads nothing must
 * not delay it. */
static void a_direct_line_never_waits(void **)
{
	struct sockaddr_un a = { .sun_family = AF_UNIX };
	char dir[] = "/tmp/qarb-test-XXXXXX";
	char expected[80];
	char text[256];
	ssize_t n;
	int sink = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);

	assert_non_null(mkdtemp(dir));
	(void)snprintf(a.sun_path, sizeof(a.sun_path), "%s/log", dir);
	notify_syslog(a.sun_path, "nobody is there");
	assert_int_equal(bind(sink, (struct sockaddr *)&a, sizeof(a)), 0);
	(void)alarm(20);
	for (int i = 0; i < 2000; i++)
		notify_syslog(a.sun_path, "cannot start it");
	(void)alarm(0);
	n = recv(sink, text, sizeof(text) - 1, 0);
	assert_true(n > 0);
	text[n] = 0;
	/* daemon.err */
	(void)snprintf(expected, sizeof(expected), "<27>qarbd[%d]: error: cannot start it",
		       (int)getpid());
	assert_string_equal(text, expected);
	(void)close(sink);
	(void)unlink(a.sun_path);
	(void)rmdir(dir);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_direct_line_never_waits),
		cmocka_unit_test(without_a_manager_there_is_nobody_to_notify),
		cmocka_unit_test_setup_teardown(
			readiness_is_not_reported_until_the_manager_has_taken_it, listen_as_manager,
			hang_up),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
