/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Warns of a value of the key gateway that is probably a mistake. Released versions accept such
 * values, so they cannot be refused. */
#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/util.h"
#include "config/harm.h"
#include "config/parser.h"
#include "model/gateway.h"

static bool is_switch(const char *host)
{
	static const char *const words[] = { GATEWAY_AUTO, "on",    "off",  "yes",    "no",
					     "true",	   "false", "none", "default" };

	if (strcmp(host, GATEWAY_AUTO) == 0)
		return false;
	for (size_t i = 0; i < ARRAY_SIZE(words); i++) {
		if (strcasecmp(host, words[i]) == 0)
			return true;
	}
	return false;
}

static bool is_broken_address(const char *host)
{
	char address[CONFIG_LINE_SIZE];
	struct in6_addr bytes;

	(void)snprintf(address, sizeof(address), "%.*s", (int)strcspn(host, "%"), host);
	if (strchr(address, ':') != nullptr)
		return inet_pton(AF_INET6, address, &bytes) != 1;
	if (address[strspn(address, "0123456789.")] == 0)
		return inet_pton(AF_INET, address, &bytes) != 1;
	return false;
}

void config_warn_gateway(struct config_parser *p)
{
	const char *text = config_text(p, KEY_gateway);
	char hosts[CONFIG_LINE_SIZE];
	char *rest = nullptr;

	if (text == nullptr)
		return;
	(void)snprintf(hosts, sizeof(hosts), "%s", text);
	for (const char *host = strtok_r(hosts, " ,", &rest); host != nullptr;
	     host = strtok_r(nullptr, " ,", &rest)) {
		if (strncmp(host, GATEWAY_LINK, strlen(GATEWAY_LINK)) == 0)
			host += strlen(GATEWAY_LINK);
		else if (harm_is_node(p->items, host))
			config_complain(
				p, KEY_gateway,
				"'%s' is a node of the cluster and always answers itself, so "
				"it can win a split without a cable; name a router",
				host);
		if (is_switch(host))
			config_complain(p, KEY_gateway,
					"'%s' is taken for the name of a host; write auto in small "
					"letters, or remove the key",
					host);
		else if (is_broken_address(host))
			config_complain(p, KEY_gateway, "'%s' is no valid address", host);
	}
}
