/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The checks of qarb-check. test_gateway.c has those that send a ping. */
#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include "fixture_readycheck.h"
#include "qarb-check/checks.h"

static void wrong_words_are_refused_in_one_line(void **)
{
	expect("frob", 2, "'frob'");
	expect("gateway", 2, "no host");
	expect("gateway -f", 2, "unknown option '-f'");
	expect("gateway a;b", 2, "'a;b' is not a host name");
	expect("gateway --need=3 a b", 2, "must be 1 to 2");
	expect("gateway --need=0 a b", 2, "must be 1 to 2");
	expect("tcp localhost", 2, "a host and a port");
	expect("tcp localhost 65536", 2, "1 to 65535");
	expect("tcp $(id) 1", 2, "is not a host name");
	expect("mounted srv", 2, "is not an absolute path");
	expect("link ../lo", 2, "is not an interface name");
}

static void a_port_is_open_or_closed(void **)
{
	struct sockaddr_in a = { .sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
	socklen_t size = sizeof(a);
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	char words[64];

	assert_int_equal(bind(fd, (struct sockaddr *)&a, size), 0);
	assert_int_equal(getsockname(fd, (struct sockaddr *)&a, &size), 0);
	(void)snprintf(words, sizeof(words), "tcp 127.0.0.1 %u", ntohs(a.sin_port));
	expect(words, 1, "Connection refused");
	assert_int_equal(listen(fd, 1), 0);
	expect(words, 0, "accepts connections");
	(void)close(fd);
}

static void a_filesystem_must_be_mounted_and_take_a_file(void **)
{
	expect("mounted /sys/class", 1, "nothing is mounted there");
	expect("mounted /proc", 1, "/proc: ");
	expect("mounted --read-only /proc", 0, "/proc is mounted");
	expect("mounted /dev/shm", 0, "is mounted and writable");
}

static void an_interface_has_a_link(void **)
{
	expect("link lo", 0, "lo up");
	expect("link lo none0", 1, "none0: there is no such interface");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(wrong_words_are_refused_in_one_line),
		cmocka_unit_test(a_port_is_open_or_closed),
		cmocka_unit_test(a_filesystem_must_be_mounted_and_take_a_file),
		cmocka_unit_test(an_interface_has_a_link),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
