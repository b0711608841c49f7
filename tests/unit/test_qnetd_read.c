/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How the connection to a qnetd treats TCP. The server is a socket of this test. */
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmocka.h>

#include "arbiter/qnetd/qnetd.h"

static void what_was_read_is_acknowledged_at_once(void **)
{
	static struct qnetd q;
	struct sockaddr_in a = { .sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
	int listener = socket(AF_INET, SOCK_STREAM, 0);
	socklen_t size = sizeof(a);
	struct qnet_reply reply;
	int server, quick = 0;

	assert_int_equal(bind(listener, (struct sockaddr *)&a, size), 0);
	assert_int_equal(listen(listener, 1), 0);
	assert_int_equal(getsockname(listener, (struct sockaddr *)&a, &size), 0);
	q.fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
	(void)connect(q.fd, (struct sockaddr *)&a, size);
	server = accept(listener, nullptr, nullptr);
	assert_int_equal(write(server, "", 1), 1);
	assert_int_equal(poll(&(struct pollfd){ .fd = q.fd, .events = POLLIN }, 1, 5000), 1);
	/* The kernel does this by itself when requests and replies alternate. */
	assert_int_equal(setsockopt(q.fd, IPPROTO_TCP, TCP_QUICKACK, &quick, sizeof(quick)), 0);
	assert_int_equal(qnetd_receive(&q, &reply), RC_AGAIN);
	size = sizeof(quick);
	assert_int_equal(getsockopt(q.fd, IPPROTO_TCP, TCP_QUICKACK, &quick, &size), 0);
	assert_int_equal(quick, 1);
	(void)close(q.fd);
	(void)close(server);
	(void)close(listener);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_was_read_is_acknowledged_at_once),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
