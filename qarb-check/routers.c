/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The messages are those of rtnetlink(7). Headers are copied out, and no length is trusted. */
#include "qarb-check/routers.h"

#include <errno.h>
#include <linux/rtnetlink.h>
#include <netdb.h>
#include <string.h>
#include <unistd.h>

/* The kernel puts at most 32 KiB into one datagram of a dump. */
enum { ROUTERS_BUFFER_SIZE = 32768, ROUTERS_MORE = -1 };

struct routers_bytes {
	const uint8_t *at;
	size_t size;
};

/* Copy the header of the next record.  returns: whether there is one. */
static bool routers_peek(struct routers_bytes rest, void *header, size_t size)
{
	if (rest.at == nullptr || rest.size < size)
		return false;
	memcpy(header, rest.at, size);
	return true;
}

/* Take a record off the front. Its length includes its header, but not its padding.
 * returns: what follows the header; nothing if the length is impossible. */
static struct routers_bytes routers_take(struct routers_bytes *rest, size_t header, size_t length)
{
	struct routers_bytes body = {};
	size_t padded = (length + 3) & ~(size_t)3;

	if (length >= header && length <= rest->size)
		body = (struct routers_bytes){ rest->at + header, length - header };
	if (body.at == nullptr || padded >= rest->size)
		*rest = (struct routers_bytes){};
	else
		*rest = (struct routers_bytes){ rest->at + padded, rest->size - padded };
	return body;
}

/* returns: the value of an attribute; nothing if it is missing. */
static struct routers_bytes routers_find(struct routers_bytes attributes, uint16_t type)
{
	struct rtattr a;

	while (routers_peek(attributes, &a, sizeof(a))) {
		struct routers_bytes value = routers_take(&attributes, sizeof(a), a.rta_len);

		if (a.rta_type == type)
			return value;
	}
	return (struct routers_bytes){};
}

static void routers_remember(struct ping_hosts *hosts, const union ping_address *address)
{
	struct ping_host *host;

	for (uint32_t i = 0; i < hosts->count; i++)
		if (memcmp(&hosts->host[i].address.v6, &address->v6, sizeof(address->v6)) == 0)
			return;
	if (hosts->count == PING_HOSTS_MAX)
		return;
	host = &hosts->host[hosts->count++];
	host->address = *address;
	(void)getnameinfo(&address->any, sizeof(*address), host->name, sizeof(host->name), nullptr,
			  0, NI_NUMERICHOST);
}

/* Add the router of one next hop. A hop that only names an interface, as with PPP, has none. */
static void routers_add_hop(struct ping_hosts *hosts, sa_family_t family, uint32_t interface,
			    struct routers_bytes attributes)
{
	struct routers_bytes router = routers_find(attributes, RTA_GATEWAY);
	struct routers_bytes via = routers_find(attributes, RTA_VIA);
	union ping_address address;

	/* A route of IPv4 can have a router of IPv6. Then its family precedes the address. */
	if (routers_peek(via, &family, sizeof(family)))
		router = (struct routers_bytes){ via.at + sizeof(family),
						 via.size - sizeof(family) };
	memset(&address, 0, sizeof(address));
	address.any.sa_family = family;
	if (family == AF_INET && routers_peek(router, &address.v4.sin_addr, sizeof(struct in_addr)))
		routers_remember(hosts, &address);
	if (family == AF_INET6 &&
	    routers_peek(router, &address.v6.sin6_addr, sizeof(struct in6_addr))) {
		if (IN6_IS_ADDR_LINKLOCAL(&address.v6.sin6_addr))
			address.v6.sin6_scope_id = interface;
		routers_remember(hosts, &address);
	}
}

static void routers_add_route(struct ping_hosts *hosts, struct routers_bytes message)
{
	struct routers_bytes attributes, hops;
	struct rtnexthop hop;
	struct rtmsg route;
	uint32_t interface = 0;

	if (!routers_peek(message, &route, sizeof(route)))
		return;
	if (route.rtm_dst_len != 0 || route.rtm_type != RTN_UNICAST ||
	    route.rtm_table != RT_TABLE_MAIN)
		return;
	attributes = routers_take(&message, sizeof(route), message.size);
	(void)routers_peek(routers_find(attributes, RTA_OIF), &interface, sizeof(interface));
	routers_add_hop(hosts, route.rtm_family, interface, attributes);
	hops = routers_find(attributes, RTA_MULTIPATH);
	while (routers_peek(hops, &hop, sizeof(hop)))
		routers_add_hop(hosts, route.rtm_family, (uint32_t)hop.rtnh_ifindex,
				routers_take(&hops, sizeof(hop), hop.rtnh_len));
}

/* Read one datagram of the dump.  returns: ROUTERS_MORE, 0 at its end, or an errno. */
static int routers_read(int fd, struct ping_hosts *hosts)
{
	static uint8_t buffer[ROUTERS_BUFFER_SIZE];
	ssize_t size = recv(fd, buffer, sizeof(buffer), 0);
	struct routers_bytes rest = { buffer, (size_t)size };
	struct nlmsghdr header;

	if (size < 0)
		return errno;
	while (routers_peek(rest, &header, sizeof(header))) {
		struct routers_bytes message = routers_take(&rest, sizeof(header),
							    header.nlmsg_len);
		int error = 0;

		if (header.nlmsg_type == RTM_NEWROUTE)
			routers_add_route(hosts, message);
		if (header.nlmsg_type != NLMSG_DONE && header.nlmsg_type != NLMSG_ERROR)
			continue;
		/* Both begin with a negative errno, or with 0. */
		(void)routers_peek(message, &error, sizeof(error));
		return error < 0 ? -error : 0;
	}
	return ROUTERS_MORE;
}

int routers_add(struct ping_hosts *hosts)
{
	/* Without a family, the dump has the routes of all. */
	const struct {
		struct nlmsghdr header;
		struct rtmsg route;
	} request = { .header = { .nlmsg_len = sizeof(request),
				  .nlmsg_type = RTM_GETROUTE,
				  .nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP } };
	int fd = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE);
	int result = ROUTERS_MORE;

	if (fd < 0)
		return errno;
	if (send(fd, &request, sizeof(request), 0) < 0)
		result = errno;
	while (result == ROUTERS_MORE)
		result = routers_read(fd, hosts);
	(void)close(fd);
	return result;
}
