/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarb-check/carrier.h"

#include <arpa/inet.h>
#include <errno.h>
#include <ifaddrs.h>
#include <linux/if.h>
#include <stddef.h>
#include <string.h>

/* in: address, as inet_pton() gives it. */
static bool carrier_is_on_network(const struct ifaddrs *interface, int family,
				  const uint8_t *address)
{
	size_t start = offsetof(struct sockaddr_in, sin_addr), size = sizeof(struct in_addr);
	const uint8_t *own = (const uint8_t *)interface->ifa_addr;
	const uint8_t *mask = (const uint8_t *)interface->ifa_netmask;

	if (own == nullptr || mask == nullptr || interface->ifa_addr->sa_family != family)
		return false;
	if (family == AF_INET6) {
		start = offsetof(struct sockaddr_in6, sin6_addr);
		size = sizeof(struct in6_addr);
	}
	for (size_t i = 0; i < size; i++)
		if (((own[start + i] ^ address[i]) & mask[start + i]) != 0)
			return false;
	return (interface->ifa_flags & IFF_LOOPBACK) == 0;
}

const char *carrier_failure(const char *address)
{
	int family = strchr(address, ':') != nullptr ? AF_INET6 : AF_INET;
	const char *failure = "no interface is on that network";
	uint8_t bytes[sizeof(struct in6_addr)];
	struct ifaddrs *all;

	if (inet_pton(family, address, bytes) != 1)
		return "not a valid address";
	if (getifaddrs(&all) != 0)
		return strerror(errno);
	for (const struct ifaddrs *i = all; i != nullptr && failure != nullptr; i = i->ifa_next)
		if (carrier_is_on_network(i, family, bytes))
			failure = (i->ifa_flags & IFF_LOWER_UP) != 0 ? nullptr : "no carrier";
	freeifaddrs(all);
	return failure;
}
