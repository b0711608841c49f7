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
#include <sys/mman.h>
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

#define IP(ip, more)                                                                               \
	"<primitive type='IPaddr2'><instance_attributes><nvpair name='ip' value='" ip "'/>" more   \
	"</instance_attributes></primitive>"
#define NIC(name) "<nvpair name='nic' value='" name "'/>"
#define ON_ETH0 IP("192.0.2.9", "")
#define ON_ETH1 IP("198.51.100.9", "")

/* returns: the number of addresses. */
static uint32_t use_resources(const char *resources)
{
	static struct service_addresses all;
	char path[32];
	int fd = memfd_create("cib", 0);

	assert_true(dprintf(fd,
			    "<cib><configuration><resources>%s</resources></configuration></cib>",
			    resources) > 0);
	(void)snprintf(path, sizeof(path), "/proc/self/fd/%d", fd);
	service_addresses_read(path, &all);
	(void)close(fd);
	LATEST_PUT(&m->addresses, &all);
	return all.count;
}

static void use_ring(uint32_t members)
{
	struct voter_report voter = { .members.count = members };

	LATEST_PUT(&m->voter, &voter);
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
static void begin(const char *resources)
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
	use_ring(2);
	(void)use_resources(resources);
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
	begin(ON_ETH0);
	for (int i = 0; i < 2; i++) {
		AFTER("link set port0 down", UNPLUGGED);
		AFTER("link set port0 up", PLUGGED);
	}
}

static void the_gateway_of_its_guests_is_no_way_to_the_clients(void **)
{
	begin(ON_ETH0 IP("203.0.113.1", NIC("br1")));
	if (system("ip link add br1 up type bridge") != 0)
		skip_because("needs bridges");
	shell("mkdir -p /sys/class/net/br1/bridge");
	AFTER("link set eth2 master br1; "
	      "addr add 203.0.113.1/24 dev br1; addr add 192.0.2.9/24 dev eth0",
	      PLUGGED);
	shell("until ip link show br1 | grep -q LOWER_UP; do sleep 0.1; done");
	for (int i = 0; i < 2; i++) {
		AFTER("link set port0 down", UNPLUGGED);
		AFTER("link set port0 up", PLUGGED);
	}
}

static void a_port_that_returns_counts_as_down_until_the_split_is_decided(void **)
{
	begin(ON_ETH0);
	use_links((struct shm_links){ .count = 1, .host = { "192.0.2.1" }, .split_ms = 13000 });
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

static void a_network_manager_may_remove_addresses(void **)
{
	static const char *const orders[] = {
		"link set port0 down; addr flush dev eth0",
		"addr flush dev eth0; link set eth0 down",
		"addr flush dev eth0",
	};

	/* Another node serves the address of eth1. */
	begin(ON_ETH0 ON_ETH1);
	for (size_t i = 0; i < ARRAY_SIZE(orders); i++) {
		AFTER("addr add 192.0.2.9/24 dev eth0", PLUGGED);
		AFTER(orders[i], UNPLUGGED);
		AFTER("link set eth0 up; link set port0 up; addr add 192.0.2.1/24 dev eth0",
		      PLUGGED);
	}
}

static void routes_and_other_addresses_do_not_lead_to_clients(void **)
{
	begin("");
	ip("route add default via 192.0.2.254; addr add 192.0.2.9/24 dev eth0");
	AFTER("link set port0 down", LINKS_DOWN);
	AFTER("link set port1 down", LINKS_DOWN);
}

static void a_node_stays_while_one_of_its_addresses_has_a_carrier(void **)
{
	begin(ON_ETH0 IP("203.0.113.9", NIC("eth2")));
	AFTER("route add default via 192.0.2.254; addr add 203.0.113.9/32 dev eth2 label eth2:web;"
	      "addr add 192.0.2.9/24 dev eth0",
	      PLUGGED);
	AFTER("link set port0 down", LINKS_DOWN);
	AFTER("link set port2 down", UNPLUGGED);
	AFTER("link set port2 up", LINKS_DOWN);
	AFTER("addr del 203.0.113.9/32 dev eth2", UNPLUGGED);
}

/* So it can take over from a node whose card has died at the other end. */
static void a_node_that_has_lost_only_a_direct_cable_is_plugged_in(void **)
{
	begin(ON_ETH1);
	/* A wider network on another card is not that of the address. */
	AFTER("addr add 198.51.0.1/16 dev eth0; link set port0 down", PLUGGED);
	AFTER("link set port1 down", UNPLUGGED);
	AFTER("link set port0 up", PLUGGED);
}

static void an_interface_that_pacemaker_makes_counts_only_where_it_is(void **)
{
	begin(ON_ETH1 IP("203.0.113.9", NIC("made")));
	for (int i = 0; i < 2; i++) {
		AFTER("link set port0 down", PLUGGED);
		AFTER("link set port0 up; link add made up type veth peer name port3;"
		      "link set port3 up; addr add 203.0.113.9/24 dev made",
		      PLUGGED);
		AFTER("addr flush dev made", PLUGGED);
		AFTER("link del made", PLUGGED);
	}
	AFTER("link set port0 down", PLUGGED);
}

static void an_address_on_the_loopback_interface_may_be_reached_by_any_card(void **)
{
	begin(ON_ETH0 IP("203.0.113.9", NIC("lo")));
	AFTER("addr add 192.0.2.9/24 dev eth0; addr add 203.0.113.9/32 dev lo", PLUGGED);
	AFTER("link set port0 down", LINKS_DOWN);
}

static void the_cables_count_only_in_a_ring_of_two(void **)
{
	begin(ON_ETH0);
	use_ring(3);
	AFTER("link set port0 down", PLUGGED);
	use_ring(1);
	AFTER("link set port2 down", PLUGGED);
	AFTER("link set port0 up", PLUGGED);
	use_ring(2);
	AFTER("link set port0 down", UNPLUGGED);
	use_ring(1);
	AFTER("link set port2 up", UNPLUGGED);
}

static const char *lost_card_after(const char *commands, const char *wanted)
{
	static struct shm_lost_card lost;

	ip(commands);
	for (int waits = 0; waits < 30; waits++) {
		cables_round(&cables, m, now_ms);
		(void)LATEST_GET(&m->lost_card, &lost);
		if (strcmp(lost.address, wanted) == 0)
			break;
		(void)poll(nullptr, 0, 100);
	}
	assert_string_equal(lost.address, wanted);
	return lost.name;
}

static void a_lost_card_is_reported_although_corosync_has_its_link(void **)
{
	begin(IP("203.0.113.9", NIC("missing")) ON_ETH1);
	for (int i = 0; i < 2; i++) {
		assert_string_equal(lost_card_after("link set port1 down", "198.51.100.9"), "eth1");
		/* As after a boot without that cable. */
		(void)use_resources(ON_ETH1);
		assert_string_equal(lost_card_after("link set lo up", "198.51.100.9"), "eth1");
		assert_string_equal(lost_card_after("link set port1 up", ""), "");
	}
}

static void one_unknown_address_hides_all(void **)
{
	static const struct {
		const char *resources;
		uint32_t count;
	} rows[] = {
		{ ON_ETH0 IP("web.example.org", ""), 0 },
		{ ON_ETH0 IP("192.0.2.8", "<nvpair name='network_namespace' value='web'/>"), 0 },
		{ ON_ETH0 IP("192.0.2.8", "<rule/>"), 0 },
		{ ON_ETH0 IP("192.0.2.8", "</instance_attributes><instance_attributes><rule/>"
					  "<nvpair name='ip' value='192.0.2.7'/>"),
		  0 },
		{ IP("192.0.2.8", "</instance_attributes><instance_attributes><rule/>" NIC("a")),
		  1 },
		{ "<clone><group>" ON_ETH0 ON_ETH1 "</group></clone><primitive type='Dummy'/>", 2 },
		{ ON_ETH0 "<group><meta_attributes><nvpair name='target-role' value='stopped'/>"
			  "</meta_attributes>" ON_ETH1 "</group>",
		  1 },
		{ "<template id='t' type='IPv6addr'/><primitive template='t'><instance_attributes>"
		  "<nvpair name='ipv6addr' value='2001:db8::9'/></instance_attributes></primitive>",
		  1 },
		{ "<broken", 0 },
	};

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		assert_int_equal(use_resources(rows[i].resources), rows[i].count);
}

static void one_link_of_two_is_enough(void **)
{
	begin(ON_ETH0);
	use_links((struct shm_links){ .count = 2, .host = { "192.0.2.1", "198.51.100.1" } });
	AFTER("link set port0 down", PLUGGED);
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
	begin(ON_ETH0);
	AFTER("link set port0 down", UNPLUGGED);
	use_links((struct shm_links){ .count = 2, .host = { "192.0.2.1", "203.0.113.1" } });
	assert_int_equal(await(PLUGGED), PLUGGED);
	AFTER("addr add 203.0.113.1/32 dev lo", PLUGGED);
}

static void ipv6_counts_alike(void **)
{
	begin(IP("2001:db8::9", ""));
	if (system("ip addr add 2001:db8::1/64 dev eth0 nodad") != 0)
		skip_because("needs IPv6");
	use_links((struct shm_links){ .count = 1, .host = { "2001:DB8:0::1" } });
	AFTER("addr add 2001:db8::9/64 dev eth0 nodad", PLUGGED);
	AFTER("link set port0 down", UNPLUGGED);
	AFTER("link set port0 up", PLUGGED);
	/* The kernel removes the addresses of IPv6. */
	AFTER("link set eth0 down", UNPLUGGED);
}

static void the_guests_of_a_bridge_are_no_cable(void **)
{
	begin(ON_ETH0);
	if (system("ip link add br0 type bridge") != 0)
		skip_because("needs bridges");
	/* The bridge has two cards, and eth2 stands for the port of a guest. */
	shell("cd /sys/class/net && mkdir -p br0/lower_eth0 br0/lower_eth1 br0/lower_eth2 "
	      "eth0/device eth1/device");
	AFTER("addr flush dev eth0; addr flush dev eth1; link set eth0 master br0;"
	      "link set eth1 master br0; link set eth2 master br0; link set br0 up;"
	      "addr add 192.0.2.1/24 dev br0",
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
		cmocka_unit_test_teardown(the_gateway_of_its_guests_is_no_way_to_the_clients, end),
		cmocka_unit_test_teardown(
			a_port_that_returns_counts_as_down_until_the_split_is_decided, end),
		cmocka_unit_test(one_unknown_address_hides_all),
		cmocka_unit_test_teardown(a_network_manager_may_remove_addresses, end),
		cmocka_unit_test_teardown(routes_and_other_addresses_do_not_lead_to_clients, end),
		cmocka_unit_test_teardown(a_node_stays_while_one_of_its_addresses_has_a_carrier,
					  end),
		cmocka_unit_test_teardown(a_node_that_has_lost_only_a_direct_cable_is_plugged_in,
					  end),
		cmocka_unit_test_teardown(an_interface_that_pacemaker_makes_counts_only_where_it_is,
					  end),
		cmocka_unit_test_teardown(
			an_address_on_the_loopback_interface_may_be_reached_by_any_card, end),
		cmocka_unit_test_teardown(the_cables_count_only_in_a_ring_of_two, end),
		cmocka_unit_test_teardown(a_lost_card_is_reported_although_corosync_has_its_link,
					  end),
		cmocka_unit_test_teardown(one_link_of_two_is_enough, end),
		cmocka_unit_test_teardown(a_link_that_is_unknown_or_routed_is_never_down, end),
		cmocka_unit_test_teardown(ipv6_counts_alike, end),
		cmocka_unit_test_teardown(the_guests_of_a_bridge_are_no_cable, end),
	};

	m = shm_create();
	log_init(m, PROC_CHECKS);
	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
