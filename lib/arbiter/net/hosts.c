/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/net/hosts.h"

#include <netdb.h>
#include <stdio.h>
#include <string.h>

#include "arbiter/net/diagnose.h"

/* Keep the addresses of each host sorted, so that a name service that rotates them does not change
 * our messages.  in: room, the number of addresses that the list may have. */
static void hosts_add(struct net_hosts *hosts, uint32_t host, const char *text, uint32_t room)
{
	uint32_t at = hosts->count;

	for (uint32_t i = 0; i < hosts->count; i++) {
		if (strcmp(hosts->address[i], text) == 0)
			return;
	}
	if (at >= room)
		return;
	for (; at > 0 && hosts->host[at - 1] == host && strcmp(hosts->address[at - 1], text) > 0;
	     at--)
		memcpy(hosts->address[at], hosts->address[at - 1], NET_ADDRESS_SIZE);
	(void)snprintf(hosts->address[at], NET_ADDRESS_SIZE, "%s", text);
	hosts->host[hosts->count++] = host;
}

void hosts_resolve(const char *const *names, uint32_t count, struct net_hosts *hosts)
{
	const struct addrinfo hints = { .ai_socktype = SOCK_STREAM };
	const struct net_hosts known = *hosts;

	hosts->count = 0;
	for (uint32_t i = 0; i < count; i++) {
		/* Leave room for an address of each of the remaining hosts. */
		uint32_t room = NET_ADDRESSES_MAX - (count - 1 - i);
		char text[NET_ADDRESS_SIZE];
		struct addrinfo *list = nullptr;
		struct diagnosis cause;
		int error = getaddrinfo(names[i], nullptr, &hints, &list);

		for (const struct addrinfo *one = list; one != nullptr; one = one->ai_next) {
			if (getnameinfo(one->ai_addr, one->ai_addrlen, text, sizeof(text), nullptr,
					0, NI_NUMERICHOST) == 0)
				hosts_add(hosts, i, text, room);
		}
		if (error == 0) {
			freeaddrinfo(list);
			continue;
		}
		cause = diagnose_lookup(names[i], error);
		hosts->failure = cause.failure;
		(void)snprintf(hosts->why, sizeof(hosts->why), "host %s: %s", names[i], cause.text);
		for (uint32_t k = 0; k < known.count; k++) {
			if (known.host[k] == i)
				hosts_add(hosts, i, known.address[k], room);
		}
	}
}
