/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How long a request through the real libcurl may take. The server is a socket of this test, and
 * the clock is a mock. */
#include <netinet/in.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmocka.h>

#include "arbiter/bucket/http.h"

enum { TIMEOUT_MS = 1000, PAUSE_MS = 10, PATIENCE = 6000 };

static struct http http;
static uint64_t now_ms;
static int listener, server = -1;
static char url[64];

uint64_t __wrap_clock_now_ms(void);
uint64_t __wrap_clock_now_ms(void)
{
	return now_ms;
}

/* Begin a GET, and work until the server has received it. */
static void send_request(void)
{
	static const char *const headers[] = { nullptr };
	const struct http_request r = {
		.url = url, .headers = headers, .ca = "", .timeout_ms = TIMEOUT_MS
	};
	char request[1024];

	http_begin(&http, &http.call[0], &r);
	for (int i = 0; server < 0 || recv(server, request, sizeof(request), MSG_DONTWAIT) <= 0;
	     i++) {
		assert_true(i < PATIENCE && http_work(&http, PAUSE_MS));
		if (server < 0)
			server = accept(listener, nullptr, nullptr);
	}
}

static void answer_request(void)
{
	static const char answer[] = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";

	assert_int_equal(write(server, answer, sizeof(answer) - 1), sizeof(answer) - 1);
	for (int i = 0; http_work(&http, PAUSE_MS); i++)
		assert_true(i < PATIENCE);
	assert_int_equal(http.call[0].failure, FAILURE_NONE);
}

/* libcurl promises its count of new connections only for a transfer that has ended. */
static void only_a_new_connection_gets_time_for_its_handshakes(void **)
{
	struct sockaddr_in a = { .sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
	socklen_t size = sizeof(a);

	assert_null(http_load());
	listener = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
	assert_true(bind(listener, (struct sockaddr *)&a, size) == 0 && listen(listener, 1) == 0 &&
		    getsockname(listener, (struct sockaddr *)&a, &size) == 0);
	(void)snprintf(url, sizeof(url), "http://127.0.0.1:%u/object", ntohs(a.sin_port));

	send_request();
	now_ms += 3 * TIMEOUT_MS - 1;
	assert_true(http_work(&http, 0));
	answer_request();

	send_request();
	now_ms += TIMEOUT_MS;
	assert_false(http_work(&http, 0));
	assert_string_equal(http.call[0].why, "no answer in time");

	http_close(&http);
	(void)close(server);
	(void)close(listener);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_a_new_connection_gets_time_for_its_handshakes),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
