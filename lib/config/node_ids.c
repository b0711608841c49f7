/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The ids of nodes that have no key nodeid. Without knet, corosync takes their IPv4 addresses. */
#include <netdb.h>
#include <netinet/in.h>
#include <stdio.h>
#include <string.h>

#include "config/config.h"

static bool nodeid_key_is(const struct config_items *items, const char *key, const char *value)
{
	const char *found = config_find(items, key);

	return found != nullptr && strcmp(found, value) == 0;
}

/* returns: 0 if the host has no IPv4 address. */
static uint32_t nodeid_of_host(const char *host)
{
	const struct addrinfo hints = { .ai_family = AF_INET, .ai_socktype = SOCK_DGRAM };
	struct sockaddr_in address;
	struct addrinfo *list;

	if (getaddrinfo(host, nullptr, &hints, &list) != 0)
		return 0;
	memcpy(&address, list->ai_addr, sizeof(address));
	freeaddrinfo(list);
	return ntohl(address.sin_addr.s_addr);
}

static void nodeid_derive(struct config_items *items, uint32_t node)
{
	char key[CONFIG_KEY_SIZE], text[16];
	const char *host;
	uint32_t id;

	(void)snprintf(key, sizeof(key), "nodelist.node.%u.ring0_addr", node);
	host = config_find(items, key);
	(void)snprintf(key, sizeof(key), "nodelist.node.%u.nodeid", node);
	if (host == nullptr || config_find(items, key) != nullptr)
		return;
	id = nodeid_of_host(host);
	if (nodeid_key_is(items, "totem.clear_node_high_bit", "yes"))
		id &= INT32_MAX;
	(void)snprintf(text, sizeof(text), "%u", id);
	if (id != 0)
		config_add(items, key, text);
}

void config_derive_node_ids(struct config_items *items)
{
	if (!nodeid_key_is(items, "totem.transport", "udpu") &&
	    !nodeid_key_is(items, "totem.transport", "udp"))
		return;
	for (uint32_t node = 0; node < NODES_MAX; node++)
		nodeid_derive(items, node);
}
