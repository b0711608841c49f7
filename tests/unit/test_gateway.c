/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * `qarb-check gateway`. Each test makes two network namespaces, this node and its router, with a
 * cable between them. So no packet can reach a router of the machine.
 */
#include <sched.h>
#include <signal.h>
#include <sys/prctl.h>

#include "fixture_readycheck.h"
#include "fixture_skip.h"
#include "model/gateway.h"
#include "qarb-check/checks.h"
#include "sys/clock.h"

enum { NOBODY = 65534 };

static pid_t router;

static void shell(const char *commands)
{
	if (system(commands) != 0)
		fail_msg("failed: %s", commands);
}

static void on_router(const char *commands)
{
	char line[512];

	(void)snprintf(line, sizeof(line), "nsenter -t %d -n sh -e -c '%s'", (int)router, commands);
	shell(line);
}

/*
 * The kernel starts the queue of an interface some time after its cable is up. Until then it drops
 * the answer to an ARP request, and that is repeated only after the check has given up.
 */
#define AWAIT_CABLE "timeout 30 sh -c \"until ip link show eth0 | grep -qw state.UP; do :; done\""

/* The router has 192.0.2.1, 192.0.2.2, 2001:db8::1 and fe80::1. Nothing has an address with 9. */
static void make_router(void)
{
	char line[128];
	int ready[2];
	char byte;

	assert_int_equal(pipe(ready), 0);
	router = fork();
	if (router == 0) {
		(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
		if (unshare(CLONE_NEWNET) == 0 && write(ready[1], "", 1) == 1)
			(void)pause();
		_exit(1);
	}
	(void)close(ready[1]);
	assert_int_equal(read(ready[0], &byte, 1), 1);
	(void)close(ready[0]);
	(void)snprintf(line, sizeof(line), "ip link add eth0 type veth peer name eth0 netns %d",
		       (int)router);
	shell(line);
	on_router("ip addr add 192.0.2.1/24 dev eth0; ip addr add 192.0.2.2/24 dev eth0;"
		  "ip link set eth0 up");
	shell("ip link set lo up && ip addr add 192.0.2.100/24 dev eth0 && ip link set eth0 up");
	shell(AWAIT_CABLE);
	on_router(AWAIT_CABLE);
}

#define NEED_NETWORK()                                                                             \
	do {                                                                                       \
		if (unshare(CLONE_NEWNET) != 0)                                                    \
			skip_without("a network namespace", errno);                                \
		if (system("ip link add probe type veth 2>/dev/null") != 0)                        \
			skip_because("needs the program ip, and virtual cables");                  \
		make_router();                                                                     \
	} while (0)

static int remove_router(void **)
{
	if (router > 0 && kill(router, SIGKILL) == 0)
		(void)waitpid(router, nullptr, 0);
	router = 0;
	before_check = nullptr;
	return 0;
}

static void a_node_without_a_default_router_fails(void **)
{
	static const char *const no_default_routers[] = {
		"true",
		"ip route add 198.51.100.0/24 via 192.0.2.1",
		"ip route add default via 192.0.2.1 table 100",
		"ip route add default via 192.0.2.1 table 1022", /* 254 in its lowest byte */
		"ip route add unreachable default metric 9",
		"ip route add default dev eth0",
	};

	NEED_NETWORK();
	for (size_t i = 0; i < ARRAY_SIZE(no_default_routers); i++) {
		shell(no_default_routers[i]);
		expect("gateway auto", 1, "there is no default route with a router");
	}
}

static void the_routes_are_read_at_each_run(void **)
{
	NEED_NETWORK();
	shell("ip route add default via 192.0.2.1");
	expect("gateway auto", 0, "1 of 1 answer: 192.0.2.1\n");
	shell("ip route replace default via 192.0.2.9");
	expect("gateway auto", 1, "0 of 1 answer, minimum 1; no answer from 192.0.2.9");
	shell("ip route add default via 192.0.2.2 metric 20 && "
	      "ip route add default via 192.0.2.2 metric 30");
	expect("gateway auto", 0, "1 of 2 answer: 192.0.2.2; no answer from 192.0.2.9");
	expect("gateway --need=2 auto 192.0.2.1 192.0.2.2", 0, "2 of 3 answer");
}

static void a_default_route_is_found_among_thousands(void **)
{
	NEED_NETWORK();
	shell("for a in $(seq 20); do for b in $(seq 200); do "
	      "echo route add 10.$a.$b.0/24 via 192.0.2.2; done; done | ip -batch -");
	shell("ip route add default via 192.0.2.1");
	expect("gateway auto", 0, "1 of 1 answer: 192.0.2.1\n");
}

static void every_hop_of_a_multipath_route_is_pinged(void **)
{
	NEED_NETWORK();
	shell("ip route add default nexthop via 192.0.2.9 nexthop via 192.0.2.1 "
	      "nexthop via 192.0.2.2");
	expect("gateway --need=2 auto", 0, "2 of 3 answer: 192.0.2.1 192.0.2.2; no answer from");
	expect("gateway --need=3 auto", 1, "2 of 3 answer, minimum 3");
}

static void routers_of_ipv6_are_pinged(void **)
{
	NEED_NETWORK();
	if (system("ip addr add 2001:db8::100/64 dev eth0 nodad 2>/dev/null") != 0)
		skip_because("needs IPv6");
	shell("ip addr add fe80::100/64 dev eth0 nodad");
	on_router(
		"ip addr add 2001:db8::1/64 dev eth0 nodad; ip addr add fe80::1/64 dev eth0 nodad");
	shell("ip -6 route add default via 2001:db8::1");
	/* A new interface may need a second until it answers its neighbours. */
	for (int i = 0; i < 4 && check("gateway auto") != 0; i++)
		continue;
	expect("gateway auto", 0, "1 of 1 answer: 2001:db8::1\n");
	shell("ip -6 route replace default nexthop via 2001:db8::9 nexthop via fe80::1 dev eth0");
	expect("gateway auto", 0, "1 of 2 answer: fe80::1%eth0; no answer from 2001:db8::9");
	expect("gateway --need=2 fe80::1%eth0 2001:db8::1", 0, "2 of 2 answer");
	shell("ip -6 route del default && ip -4 route add default via inet6 fe80::1 dev eth0");
	expect("gateway auto", 0, "1 of 1 answer: fe80::1%eth0\n");
}

static void a_pulled_cable_and_a_silent_router_fail(void **)
{
	uint64_t start_ms;

	NEED_NETWORK();
	shell("ip route add default via 192.0.2.1");
	on_router("ip addr flush dev eth0");
	start_ms = clock_now_ms();
	expect("gateway auto", 1, "0 of 1 answer");
	assert_true(clock_now_ms() - start_ms >= GATEWAY_WAIT_MS);
	on_router("ip addr add 192.0.2.1/24 dev eth0");
	shell("ip neigh flush all");
	expect("gateway auto", 0, "1 of 1 answer");
	on_router("ip link set eth0 down");
	expect("gateway auto", 1, "0 of 1 answer");
	shell("ip link set eth0 down");
	expect("gateway auto", 1, "there is no default route");
	expect("gateway 192.0.2.1", 1, "192.0.2.1 (Network is unreachable)");
}

static void two_lost_requests_do_not_matter(void **)
{
	NEED_NETWORK();
	if (system("nft add table ip probe 2>/dev/null") != 0)
		skip_because("needs nftables");
	on_router("nft \"add table ip t; add chain ip t c { type filter hook input priority 0; };"
		  "add rule ip t c icmp sequence 1-2 drop\"");
	expect("gateway 192.0.2.1", 0, "1 of 1 answer");
	on_router("nft add rule ip t c icmp type echo-request reject");
	expect("gateway 192.0.2.1", 1, "0 of 1 answer");
}

/* On loopback, a raw socket also receives its own request. */
static void a_request_is_no_answer(void **)
{
	NEED_NETWORK();
	expect("gateway 127.0.0.1", 0, "1 of 1 answer");
	if (system("nft add table ip t 2>/dev/null") != 0)
		skip_because("needs nftables");
	shell("nft 'add chain ip t c { type filter hook output priority 0; };"
	      "add rule ip t c icmp type echo-reply drop'");
	expect("gateway 127.0.0.1", 1, "0 of 1 answer");
}

static void one_host_of_several_is_enough(void **)
{
	NEED_NETWORK();
	expect("gateway 192.0.2.1 192.0.2.9", 0, "1 of 2 answer");
	expect("gateway 192.0.2.1 fe80::1%none", 0, "1 of 2 answer");
	expect("gateway --need=2 192.0.2.1 192.0.2.9", 1, "1 of 2 answer, minimum 2");
}

static void become_nobody(void)
{
	if (setgid(NOBODY) != 0 || setuid(NOBODY) != 0)
		_exit(99);
}

static void another_user_needs_the_permission_to_ping(void **)
{
	NEED_NETWORK();
	before_check = become_nobody;
	expect("gateway 192.0.2.1", 1, "192.0.2.1 (a ping needs root)");
	if (system("echo 65534 65534 2>/dev/null >/proc/sys/net/ipv4/ping_group_range") != 0)
		skip_because("needs a writable /proc/sys/net");
	expect("gateway 192.0.2.1", 0, "1 of 1 answer");
}

static void a_link_answers_while_its_network_has_a_carrier(void **)
{
	NEED_NETWORK();
	shell("ip addr add 198.51.100.1/25 dev probe && ip link set probe up");
	expect("gateway link:192.0.2.9", 0, "1 of 1 answer");
	expect("gateway link:198.51.100.9", 1, "(no carrier)");
	expect("gateway link:198.51.100.9 link:192.0.2.9", 0, "1 of 2 answer");
	expect("gateway link:198.51.100.129", 1, "(no interface is on that network)");
	expect("gateway link:2001:db8::9", 1, "(no interface is on that network)");
	expect("gateway link:eth0", 1, "(not a valid address)");
	if (system("ip addr add 2001:db8::100/64 dev eth0") == 0)
		expect("gateway link:2001:db8::9", 0, "1 of 1 answer");
	shell("ip addr add 192.0.2.9/32 dev lo");
	on_router("ip link set eth0 down");
	expect("gateway link:192.0.2.9", 1, "(no carrier)");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_teardown(a_link_answers_while_its_network_has_a_carrier,
					  remove_router),
		cmocka_unit_test_teardown(a_node_without_a_default_router_fails, remove_router),
		cmocka_unit_test_teardown(the_routes_are_read_at_each_run, remove_router),
		cmocka_unit_test_teardown(a_default_route_is_found_among_thousands, remove_router),
		cmocka_unit_test_teardown(every_hop_of_a_multipath_route_is_pinged, remove_router),
		cmocka_unit_test_teardown(routers_of_ipv6_are_pinged, remove_router),
		cmocka_unit_test_teardown(a_pulled_cable_and_a_silent_router_fail, remove_router),
		cmocka_unit_test_teardown(two_lost_requests_do_not_matter, remove_router),
		cmocka_unit_test_teardown(a_request_is_no_answer, remove_router),
		cmocka_unit_test_teardown(one_host_of_several_is_enough, remove_router),
		cmocka_unit_test_teardown(another_user_needs_the_permission_to_ping, remove_router),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
