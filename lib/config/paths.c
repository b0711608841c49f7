/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The cluster network is cut only when all links are down. So an interface of any link is no second
 * path. Neither is a VLAN, a bond or a bridge that has a port in common with a link.
 */
#include "config/paths.h"

#include <dirent.h>
#include <fnmatch.h>
#include <linux/if.h>
#include <netdb.h>
#include <netinet/in.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "arbiter/address.h"
#include "sys/routes.h"

enum { INTERFACES_MAX = 1024 }; /* a bridge has a port for each guest */

struct interfaces {
	uint32_t count;
	char name[INTERFACES_MAX][IF_NAMESIZE];
};

static bool interfaces_have(const struct interfaces *set, const char *name)
{
	for (uint32_t i = 0; i < set->count; i++)
		if (strcmp(set->name[i], name) == 0)
			return true;
	return false;
}

static void interfaces_add(struct interfaces *set, const char *name)
{
	char plain[IF_NAMESIZE];

	/* An address may have a label, such as eth0:1. */
	(void)snprintf(plain, sizeof(plain), "%.*s", (int)strcspn(name, ":"), name);
	if (set->count < INTERFACES_MAX && !interfaces_have(set, plain))
		memcpy(set->name[set->count++], plain, sizeof(plain));
}

/* Add all interfaces on which those of the set are stacked. */
static void interfaces_add_lower(struct interfaces *set)
{
	static const char prefix[] = "lower_";

	for (uint32_t i = 0; i < set->count; i++) {
		char path[sizeof("/sys/class/net/") + IF_NAMESIZE];
		DIR *dir;

		(void)snprintf(path, sizeof(path), "/sys/class/net/%s", set->name[i]);
		dir = opendir(path);
		if (dir == nullptr)
			continue;
		for (const struct dirent *e; (e = readdir(dir)) != nullptr;)
			if (strncmp(e->d_name, prefix, strlen(prefix)) == 0)
				interfaces_add(set, e->d_name + strlen(prefix));
		(void)closedir(dir);
	}
}

/* out: bytes, the address without the port.  returns: their number; 0 unless it is IPv4 or IPv6. */
static size_t paths_address(const void *address, uint8_t bytes[sizeof(struct in6_addr)])
{
	const struct sockaddr *any = address;
	const struct sockaddr_in *v4 = address;
	const struct sockaddr_in6 *v6 = address;

	if (any != nullptr && any->sa_family == AF_INET) {
		memcpy(bytes, &v4->sin_addr, sizeof(v4->sin_addr));
		return sizeof(v4->sin_addr);
	}
	if (any != nullptr && any->sa_family == AF_INET6) {
		memcpy(bytes, &v6->sin6_addr, sizeof(v6->sin6_addr));
		return sizeof(v6->sin6_addr);
	}
	return 0;
}

bool paths_same_network(const void *a, const void *b, const void *mask)
{
	uint8_t x[sizeof(struct in6_addr)], y[sizeof(x)], bits[sizeof(x)];
	size_t size = paths_address(a, x);

	if (size == 0 || paths_address(b, y) != size)
		return false;
	memset(bits, 0xff, sizeof(bits));
	(void)paths_address(mask, bits);
	for (size_t i = 0; i < size; i++)
		if (((x[i] ^ y[i]) & bits[i]) != 0)
			return false;
	return true;
}

const char *paths_interface_of_network(const struct ifaddrs *all, const void *address)
{
	uint8_t longest[sizeof(struct in6_addr)] = {};
	const char *name = nullptr;

	for (const struct ifaddrs *i = all; i != nullptr; i = i->ifa_next) {
		uint8_t mask[sizeof(longest)] = {};

		(void)paths_address(i->ifa_netmask, mask);
		if (paths_same_network(i->ifa_addr, address, i->ifa_netmask) &&
		    memcmp(mask, longest, sizeof(mask)) > 0) {
			memcpy(longest, mask, sizeof(mask));
			name = i->ifa_name;
		}
	}
	return name;
}

bool paths_same_interface(const char *a, const char *b)
{
	size_t size = strcspn(a, ":");

	return size == strcspn(b, ":") && strncmp(a, b, size) == 0;
}

static bool paths_has_carrier(const struct ifaddrs *all, const char *interface)
{
	for (const struct ifaddrs *i = all; i != nullptr; i = i->ifa_next)
		if (paths_same_interface(i->ifa_name, interface))
			return (i->ifa_flags & IFF_LOWER_UP) != 0;
	return false;
}

static bool paths_sysfs_has(const char *interface, const char *file)
{
	char path[sizeof("/sys/class/net//device") + IF_NAMESIZE];

	(void)snprintf(path, sizeof(path), "/sys/class/net/%s/%s", interface, file);
	return access(path, F_OK) == 0;
}

/* Unlike a card, the port of a guest has no device. */
static struct interfaces paths_cards_below(const char *interface)
{
	struct interfaces stack = {}, cards = {};

	interfaces_add(&stack, interface);
	interfaces_add_lower(&stack);
	for (uint32_t i = 0; i < stack.count; i++)
		if (paths_sysfs_has(stack.name[i], "device"))
			interfaces_add(&cards, stack.name[i]);
	return cards;
}

bool paths_leads_only_to_guests(const char *interface)
{
	return paths_sysfs_has(interface, "bridge") && paths_cards_below(interface).count == 0;
}

/* The ports of its guests keep up the carrier of a bridge. */
bool paths_has_cable(const struct ifaddrs *all, const char *interface)
{
	struct interfaces cards;

	if (!paths_has_carrier(all, interface))
		return false;
	cards = paths_cards_below(interface);
	for (uint32_t i = 0; i < cards.count; i++)
		if (paths_has_carrier(all, cards.name[i]))
			return true;
	return cards.count == 0;
}

/* returns: whether there is a route. */
static bool paths_route(const struct sockaddr *to, char interface[IF_NAMESIZE])
{
	return if_indextoname(routes_interface_to(to), interface) != nullptr;
}

/* returns: a list for freeaddrinfo(), or nullptr. */
static struct addrinfo *paths_resolve(const char *host)
{
	const struct addrinfo hints = { .ai_socktype = SOCK_DGRAM };
	struct addrinfo *list;

	return getaddrinfo(host, nullptr, &hints, &list) == 0 ? list : nullptr;
}

/* Add the interfaces that have this address. */
static void paths_add_holders(const struct ifaddrs *all, const struct sockaddr *address,
			      struct interfaces *set)
{
	for (const struct ifaddrs *i = all; i != nullptr; i = i->ifa_next)
		if (paths_same_network(i->ifa_addr, address, nullptr))
			interfaces_add(set, i->ifa_name);
}

/* A link uses the interface that has this node's address, also while its cable is pulled. If the
 * address is on the loopback interface, the links use the routes to the other nodes. */
static void paths_find_links(const struct config_items *items, struct interfaces *links)
{
	struct interfaces routes = {};
	struct ifaddrs *all;

	if (getifaddrs(&all) != 0)
		return;
	for (uint32_t i = 0; i < items->count; i++) {
		struct addrinfo *list;

		if (fnmatch("nodelist.node.*.ring[0-7]_addr", items->item[i].key, 0) != 0)
			continue;
		list = paths_resolve(items->item[i].value);
		for (const struct addrinfo *a = list; a != nullptr; a = a->ai_next) {
			char interface[IF_NAMESIZE];

			paths_add_holders(all, a->ai_addr, links);
			if (paths_route(a->ai_addr, interface))
				interfaces_add(&routes, interface);
		}
		if (list != nullptr)
			freeaddrinfo(list);
	}
	freeifaddrs(all);
	if (interfaces_have(links, "lo"))
		for (uint32_t i = 0; i < routes.count; i++)
			interfaces_add(links, routes.name[i]);
	interfaces_add_lower(links);
}

/* out: shared, only with PATHS_SHARED. */
static enum paths_kind paths_to_address(const struct sockaddr *to, const struct interfaces *links,
					char shared[IF_NAMESIZE])
{
	struct interfaces path = { .count = 1 };

	if (!paths_route(to, path.name[0]))
		return PATHS_UNKNOWN;
	interfaces_add_lower(&path);
	for (uint32_t i = 0; i < path.count; i++) {
		if (interfaces_have(links, path.name[i])) {
			memcpy(shared, path.name[i], IF_NAMESIZE);
			return PATHS_SHARED;
		}
	}
	return PATHS_SEPARATE;
}

/* qarbd tries all addresses of the machine, so one with another path is enough. */
static enum paths_kind paths_to_machine(const struct address *w, const struct interfaces *links,
					char shared[IF_NAMESIZE])
{
	enum paths_kind best = PATHS_UNKNOWN;

	for (uint32_t i = 0; i < w->host_count; i++) {
		struct addrinfo *list = paths_resolve(w->host[i]);

		for (const struct addrinfo *a = list; a != nullptr; a = a->ai_next) {
			enum paths_kind kind = paths_to_address(a->ai_addr, links, shared);

			if (kind != PATHS_UNKNOWN && best != PATHS_SEPARATE)
				best = kind;
		}
		if (list != nullptr)
			freeaddrinfo(list);
	}
	return best;
}

struct paths paths_compare(const struct config_items *items, const struct config *c)
{
	struct paths shared = { .kind = PATHS_SHARED }, unknown = { .kind = PATHS_UNKNOWN };
	uint32_t count = c->policy.arbiter_count, separate_set = 0, unknown_set = 0;
	struct interfaces links = {};

	paths_find_links(items, &links);
	if (links.count == 0)
		return (struct paths){ .kind = PATHS_ELSEWHERE };
	for (uint32_t i = 0; i < count; i++) {
		enum paths_kind kind = PATHS_SEPARATE;
		struct address w = address_of(&c->arbiter[i]);
		char interface[IF_NAMESIZE] = "";

		if (kind_of(c->arbiter[i].device)->is_remote)
			kind = paths_to_machine(&w, &links, interface);
		if (kind == PATHS_SEPARATE) {
			separate_set |= 1U << i;
		} else if (kind == PATHS_UNKNOWN) {
			unknown_set |= 1U << i;
			unknown.arbiter = i;
		} else {
			shared.arbiter = i;
			memcpy(shared.interface, interface, sizeof(interface));
		}
	}
	if (count == 0 || arbiters_are_majority(separate_set, count))
		return (struct paths){ .kind = PATHS_SEPARATE };
	return arbiters_are_majority(separate_set | unknown_set, count) ? unknown : shared;
}
