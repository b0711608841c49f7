/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Which cables make a node unplugged. Each test has a new network namespace with the cards eth0 to
 * eth2. Their cables end at port0 to port2.
 */
#include <poll.h>
#include <sched.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mount.h>
#include <unistd.h>

#include <cmocka.h>

#include "fixture_skip.h"
#include "qarbd/checks/cables.h"
#include "qarbd/service/service.h"
#include "qarbd/shared/log.h"

enum state { PLUGGED, LINKS_DOWN, UNPLUGGED };

static struct shm *m;
static struct cables cables;
static uint64_t now_ms = 1;

static void shell(const char *commands)
{
	if (system(commands) != 0)
		fail_msg("failed: %s", commands);
}

/* in: commands for ip(8), separated by semicolons. */
static void ip(const char *commands)
{
	char line[1024];

	(void)snprintf(line, sizeof(line), "echo '%s' | tr ';' '\\n' | ip -batch -", commands);
	shell(line);
}

static void use_links(struct shm_links links)
{
	LATEST_PUT(&m->links, &links);
}

/* The time stands still, so only the kernel's messages can bring news. A bridge or a stacked
 * interface follows its card up to a second late. */
static enum state await(enum state wanted)
{
	enum state now = PLUGGED;

	for (int waits = 0; waits < 30; waits++) {
		struct pollfd news = { .fd = cables.fd, .events = POLLIN };

		cables_round(&cables, m, now_ms);
		now = cables.clients_down ? UNPLUGGED : cables.links_down ? LINKS_DOWN : PLUGGED;
		if (now == wanted)
			break;
		(void)poll(&news, 1, 100);
	}
	return now;
}

#define AFTER(commands, wanted)                                                                    \
	do {                                                                                       \
		ip(commands);                                                                      \
		assert_int_equal(await(wanted), wanted);                                           \
	} while (0)

/* Corosync uses eth0. An empty directory takes the place of the machine's interfaces in sysfs. */
static void begin(void)
{
	if (unshare(CLONE_NEWNET | CLONE_NEWNS) != 0 ||
	    mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 ||
	    mount("none", "/sys/class/net", "tmpfs", 0, nullptr) != 0 ||
	    system("ip link add probe type veth peer name probe2 2>/dev/null") != 0)
		skip_because("needs root, namespaces, veth and ip");
	shell("for i in 0 1 2; do ip link add eth$i type veth peer name port$i && "
	      "ip link set port$i up && ip link set eth$i up || exit 1; done");
	ip("link set lo up; addr add 192.0.2.1/24 dev eth0; addr add 198.51.100.1/24 dev eth1");
	cables_open(&cables);
	use_links((struct shm_links){ .count = 1, .host = { "192.0.2.1" } });
	assert_int_equal(await(PLUGGED), PLUGGED);
}

static int end(void **)
{
	if (cables.fd > 0)
		(void)close(cables.fd);
	cables.fd = -1;
	return 0;
}

static void the_only_cable_is_pulled_twice(void **)
{
	begin();
	ip("route add default via 192.0.2.254");
	for (int i = 0; i < 2; i++) {
		AFTER("link set port0 down", UNPLUGGED);
		AFTER("link set port0 up", PLUGGED);
	}
}

static void a_port_that_returns_counts_as_down_until_the_split_is_decided(void **)
{
	begin();
	use_links((struct shm_links){ .count = 1, .host = { "192.0.2.1" }, .split_ms = 13000 });
	ip("route add default via 192.0.2.254");
	for (int i = 0; i < 2; i++) {
		AFTER("link set port0 down", UNPLUGGED);
		now_ms += 2000;
		AFTER("link set port0 up", LINKS_DOWN);
		now_ms += 10000;
		assert_int_equal(await(LINKS_DOWN), LINKS_DOWN);
		now_ms += 1000;
		assert_int_equal(await(PLUGGED), PLUGGED);
	}
}

static void a_network_manager_may_remove_addresses_and_routes(void **)
{
	begin();
	AFTER("route add default via 192.0.2.254; addr add 203.0.113.1/24 dev eth2", PLUGGED);
	AFTER("link set port0 down; addr flush dev eth0", UNPLUGGED);
	AFTER("link set port0 up; addr add 192.0.2.1/24 dev eth0", PLUGGED);
}

static void a_cable_for_heartbeats_does_not_lead_to_clients(void **)
{
	begin();
	/* Nothing shows where the clients are. */
	AFTER("route add unreachable default metric 9; link set port0 down", LINKS_DOWN);
	AFTER("route add default via 198.51.100.254; link set port2 down", LINKS_DOWN);
	/* A second network on that card is no service address. */
	AFTER("addr add 203.0.113.1/24 dev eth0", LINKS_DOWN);
	AFTER("link set port1 down", UNPLUGGED);
}

static void a_service_address_outranks_the_default_route(void **)
{
	begin();
	ip("route add default via 198.51.100.254; addr add 192.0.2.9/32 dev eth0 label eth0:web");
	AFTER("link set port0 down", UNPLUGGED);
	AFTER("addr add 198.51.100.9/24 dev eth1", LINKS_DOWN);
}

static void one_link_of_two_is_enough(void **)
{
	begin();
	use_links((struct shm_links){ .count = 2, .host = { "192.0.2.1", "198.51.100.1" } });
	AFTER("route add default via 192.0.2.254; link set port0 down", PLUGGED);
	AFTER("link set port1 down", UNPLUGGED);
	/* A reload adds a link, and then switches the rule off. */
	use_links((struct shm_links){ .count = 3,
				      .host = { "192.0.2.1", "198.51.100.1", "203.0.113.1" } });
	AFTER("addr add 203.0.113.1/24 dev eth2", PLUGGED);
	AFTER("link set port2 down", UNPLUGGED);
	use_links((struct shm_links){});
	assert_int_equal(await(PLUGGED), PLUGGED);
}

static void a_link_that_is_unknown_or_routed_is_never_down(void **)
{
	begin();
	AFTER("route add default via 192.0.2.254; link set port0 down", UNPLUGGED);
	use_links((struct shm_links){ .count = 2, .host = { "192.0.2.1", "203.0.113.1" } });
	assert_int_equal(await(PLUGGED), PLUGGED);
	AFTER("addr add 203.0.113.1/32 dev lo", PLUGGED);
}

static void ipv6_counts_alike(void **)
{
	begin();
	if (system("ip addr add 2001:db8::1/64 dev eth0 nodad") != 0)
		skip_because("needs IPv6");
	use_links((struct shm_links){ .count = 1, .host = { "2001:DB8:0::1" } });
	AFTER("addr add fe80::1/64 dev eth1 nodad; addr add fe80::2/64 dev eth1 nodad", PLUGGED);
	AFTER("route add ::/0 via fe80::9 dev eth0; link set port0 down", UNPLUGGED);
	AFTER("addr add 2001:db8:1::1/64 dev eth1 nodad; addr add 2001:db8:1::9/64 dev eth1 nodad",
	      LINKS_DOWN);
}

static void the_guests_of_a_bridge_are_no_cable(void **)
{
	begin();
	if (system("ip link add br0 type bridge") != 0)
		skip_because("needs bridges");
	/* The bridge has two cards, and eth2 stands for the port of a guest. */
	shell("cd /sys/class/net && mkdir -p br0/lower_eth0 br0/lower_eth1 br0/lower_eth2 "
	      "eth0/device eth1/device");
	AFTER("addr flush dev eth0; addr flush dev eth1; link set eth0 master br0;"
	      "link set eth1 master br0; link set eth2 master br0; link set br0 up;"
	      "addr add 192.0.2.1/24 dev br0; route add default via 192.0.2.254",
	      PLUGGED);
	AFTER("link set port0 down", PLUGGED);
	AFTER("link set port1 down", UNPLUGGED);
	AFTER("link set port0 up", PLUGGED);
}

static void the_links_are_those_of_this_node(void **)
{
	static const char *const keys[][2] = {
		{ "nodelist.node.0.nodeid", "7" },	{ "nodelist.node.0.ring0_addr", "a0" },
		{ "nodelist.node.1.name", "b" },	{ "nodelist.node.1.nodeid", "3" },
		{ "nodelist.node.1.ring0_addr", "b0" }, { "nodelist.node.1.ring7_addr", "b7" },
	};
	static struct config_items items;
	struct shm_links links = {};

	for (size_t i = 0; i < ARRAY_SIZE(keys); i++)
		config_add(&items, keys[i][0], keys[i][1]);
	cmap_config_links(&items, 3, &links);
	assert_int_equal(links.count, 2);
	assert_string_equal(links.host[0], "b0");
	assert_string_equal(links.host[1], "b7");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_links_are_those_of_this_node),
		cmocka_unit_test_teardown(the_only_cable_is_pulled_twice, end),
		cmocka_unit_test_teardown(
			a_port_that_returns_counts_as_down_until_the_split_is_decided, end),
		cmocka_unit_test_teardown(a_network_manager_may_remove_addresses_and_routes, end),
		cmocka_unit_test_teardown(a_cable_for_heartbeats_does_not_lead_to_clients, end),
		cmocka_unit_test_teardown(a_service_address_outranks_the_default_route, end),
		cmocka_unit_test_teardown(one_link_of_two_is_enough, end),
		cmocka_unit_test_teardown(a_link_that_is_unknown_or_routed_is_never_down, end),
		cmocka_unit_test_teardown(ipv6_counts_alike, end),
		cmocka_unit_test_teardown(the_guests_of_a_bridge_are_no_cable, end),
	};

	m = shm_create();
	log_init(m, PROC_CHECKS);
	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
