/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarb-check gateway`: pings the given hosts, or the routers of the default routes. */
#include "model/gateway.h"

#include <netdb.h>
#include <string.h>

#include "base/number.h"
#include "qarb-check/carrier.h"
#include "qarb-check/checks.h"
#include "qarb-check/ping.h"

/* A name without an address counts as a host that does not answer. */
static void gateway_add_host(struct ping_hosts *hosts, const char *name)
{
	const struct addrinfo hints = { .ai_socktype = SOCK_DGRAM };
	struct ping_host *host = &hosts->host[hosts->count++];
	struct addrinfo *found;
	int error;

	(void)snprintf(host->name, sizeof(host->name), "%s", name);
	if (strncmp(name, GATEWAY_LINK, strlen(GATEWAY_LINK)) == 0) {
		host->failure = carrier_failure(name + strlen(GATEWAY_LINK));
		host->answered = host->failure == nullptr;
		return;
	}
	error = getaddrinfo(name, nullptr, &hints, &found);
	if (error != 0) {
		host->failure = gai_strerror(error);
		return;
	}
	if (found->ai_addrlen <= sizeof(host->address))
		memcpy(&host->address, found->ai_addr, found->ai_addrlen);
	freeaddrinfo(found);
}

/* A router that is already among the hosts is left out, and so is one without room. */
static void gateway_add_router(const struct route_hop *hop, void *user)
{
	struct ping_hosts *hosts = user;
	struct ping_host *host;

	if (!hop->is_default || hop->router.any.sa_family == AF_UNSPEC)
		return;
	for (uint32_t i = 0; i < hosts->count; i++)
		if (memcmp(&hosts->host[i].address.v6, &hop->router.v6, sizeof(hop->router.v6)) ==
		    0)
			return;
	if (hosts->count == PING_HOSTS_MAX)
		return;
	host = &hosts->host[hosts->count++];
	host->address = hop->router;
	(void)getnameinfo(&host->address.any, sizeof(host->address), host->name, sizeof(host->name),
			  nullptr, 0, NI_NUMERICHOST);
}

static void gateway_print_hosts(const struct ping_hosts *hosts, bool answered, const char *head)
{
	for (const struct ping_host *h = hosts->host; h < hosts->host + hosts->count; h++) {
		if (h->answered != answered)
			continue;
		(void)printf("%s %s", head, h->name);
		if (!answered && h->failure != nullptr)
			(void)printf(" (%s)", h->failure);
		head = "";
	}
}

static int gateway_ping(struct ping_hosts *hosts, uint32_t need)
{
	uint32_t answered = ping_all(hosts, need);

	(void)printf("%u of %u answer", answered, hosts->count);
	if (answered < need)
		(void)printf(", minimum %u", need);
	gateway_print_hosts(hosts, true, ":");
	gateway_print_hosts(hosts, false, "; no answer from");
	(void)putchar('\n');
	return answered >= need ? COMMAND_DONE : COMMAND_FAILED;
}

int checks_gateway(int argc, char **argv)
{
	static struct ping_hosts hosts;
	const char *need_text = "1";
	const struct command_option options[] = { { "need", 0, .text = &need_text }, { 0 } };
	const struct command_line line = { "gateway", checks_help,    options,
					   0,	      PING_HOSTS_MAX, nullptr };
	int code = command_read(&line, &argc, &argv);
	bool routers = false;
	uint64_t need, most;

	if (code != COMMAND_GO_ON)
		return code;
	if (argc == 0)
		return command_refuse(COMMAND_USAGE, "gateway: no host specified");
	for (int i = 0; i < argc; i++) {
		if (!checks_is_host(argv[i]))
			return command_refuse(COMMAND_USAGE,
					      "gateway: '%s' is not a host name or address",
					      argv[i]);
		routers |= strcmp(argv[i], GATEWAY_AUTO) == 0;
	}
	most = routers ? PING_HOSTS_MAX : (uint64_t)argc;
	if (!number_read(need_text, most, &need) || need == 0)
		return command_refuse(COMMAND_USAGE,
				      "gateway: --need=%s: must be 1 to %u, the number of hosts",
				      need_text, (uint32_t)most);
	for (int i = 0; i < argc; i++)
		if (strcmp(argv[i], GATEWAY_AUTO) != 0)
			gateway_add_host(&hosts, argv[i]);
	code = routers ? routes_list(gateway_add_router, &hosts) : 0;
	if (code != 0)
		return checks_fail("the routes cannot be read: %s", strerror(code));
	if (hosts.count == 0)
		return checks_fail("there is no default route with a router");
	return gateway_ping(&hosts, (uint32_t)need);
}
