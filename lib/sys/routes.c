/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The messages are those of rtnetlink(7). Headers are copied out, and no length is trusted. */
#include "sys/routes.h"

#include <errno.h>
#include <linux/rtnetlink.h>
#include <stddef.h>
#include <string.h>
#include <unistd.h>

/* The kernel puts at most 32 KiB into one datagram of a dump. */
enum { ROUTES_BUFFER_SIZE = 32768, ROUTES_MORE = -1 };

struct routes_bytes {
	const uint8_t *at;
	size_t size;
};

/* Copy the header of the next record.  returns: whether there is one. */
static bool routes_peek(struct routes_bytes rest, void *header, size_t size)
{
	if (rest.at == nullptr || rest.size < size)
		return false;
	memcpy(header, rest.at, size);
	return true;
}

/* Take a record off the front. Its length includes its header, but not its padding.
 * returns: what follows the header; nothing if the length is impossible. */
static struct routes_bytes routes_take(struct routes_bytes *rest, size_t header, size_t length)
{
	struct routes_bytes body = {};
	size_t padded = (length + 3) & ~(size_t)3;

	if (length >= header && length <= rest->size)
		body = (struct routes_bytes){ rest->at + header, length - header };
	if (body.at == nullptr || padded >= rest->size)
		*rest = (struct routes_bytes){};
	else
		*rest = (struct routes_bytes){ rest->at + padded, rest->size - padded };
	return body;
}

/* returns: the value of an attribute; nothing if it is missing. */
static struct routes_bytes routes_find(struct routes_bytes attributes, uint16_t type)
{
	struct rtattr a;

	while (routes_peek(attributes, &a, sizeof(a))) {
		struct routes_bytes value = routes_take(&attributes, sizeof(a), a.rta_len);

		if (a.rta_type == type)
			return value;
	}
	return (struct routes_bytes){};
}

struct routes_reader {
	routes_visit *visit;
	void *user;
};

/* A hop that only names an interface, as with PPP, has no router. */
static void routes_read_hop(const struct routes_reader *r, struct route_hop hop, sa_family_t family,
			    struct routes_bytes attributes)
{
	struct routes_bytes router = routes_find(attributes, RTA_GATEWAY);
	struct routes_bytes via = routes_find(attributes, RTA_VIA);

	/* A route of IPv4 can have a router of IPv6. Then its family precedes the address. */
	if (routes_peek(via, &family, sizeof(family)))
		router = (struct routes_bytes){ via.at + sizeof(family),
						via.size - sizeof(family) };
	if (family == AF_INET &&
	    routes_peek(router, &hop.router.v4.sin_addr, sizeof(struct in_addr)))
		hop.router.any.sa_family = AF_INET;
	if (family == AF_INET6 &&
	    routes_peek(router, &hop.router.v6.sin6_addr, sizeof(struct in6_addr))) {
		hop.router.any.sa_family = AF_INET6;
		if (IN6_IS_ADDR_LINKLOCAL(&hop.router.v6.sin6_addr))
			hop.router.v6.sin6_scope_id = hop.interface;
	}
	r->visit(&hop, r->user);
}

static void routes_read_route(const struct routes_reader *r, struct routes_bytes message)
{
	struct routes_bytes attributes, hops;
	struct route_hop hop = {};
	struct rtnexthop next;
	struct rtmsg route;

	if (!routes_peek(message, &route, sizeof(route)))
		return;
	hop.is_default = route.rtm_dst_len == 0 && route.rtm_type == RTN_UNICAST &&
			 route.rtm_table == RT_TABLE_MAIN;
	attributes = routes_take(&message, sizeof(route), message.size);
	(void)routes_peek(routes_find(attributes, RTA_OIF), &hop.interface, sizeof(hop.interface));
	routes_read_hop(r, hop, route.rtm_family, attributes);
	hops = routes_find(attributes, RTA_MULTIPATH);
	while (routes_peek(hops, &next, sizeof(next))) {
		hop.interface = (uint32_t)next.rtnh_ifindex;
		routes_read_hop(r, hop, route.rtm_family,
				routes_take(&hops, sizeof(next), next.rtnh_len));
	}
}

/* Read one datagram of the answer.  returns: ROUTES_MORE, 0 at its end, or an errno. */
static int routes_read(int fd, const struct routes_reader *r)
{
	uint8_t buffer[ROUTES_BUFFER_SIZE];
	ssize_t size = recv(fd, buffer, sizeof(buffer), 0);
	struct routes_bytes rest = { buffer, (size_t)size };
	struct nlmsghdr header;

	if (size < 0)
		return errno;
	while (routes_peek(rest, &header, sizeof(header))) {
		struct routes_bytes message = routes_take(&rest, sizeof(header), header.nlmsg_len);
		int error = 0;

		if (header.nlmsg_type == RTM_NEWROUTE)
			routes_read_route(r, message);
		if (header.nlmsg_type != NLMSG_DONE && header.nlmsg_type != NLMSG_ERROR)
			continue;
		/* Both begin with a negative errno, or with 0. */
		(void)routes_peek(message, &error, sizeof(error));
		return error < 0 ? -error : 0;
	}
	return ROUTES_MORE;
}

struct routes_request {
	struct nlmsghdr header;
	struct rtmsg route;
	struct rtattr attribute;
	uint8_t address[sizeof(struct in6_addr)];
};

static int routes_ask(const struct routes_request *request, const struct routes_reader *r)
{
	int fd = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE);
	int result = ROUTES_MORE;

	if (fd < 0)
		return errno;
	if (send(fd, request, request->header.nlmsg_len, 0) < 0)
		result = errno;
	while (result == ROUTES_MORE)
		result = routes_read(fd, r);
	(void)close(fd);
	return result;
}

int routes_list(routes_visit *visit, void *user)
{
	/* Without a family, the dump has the routes of all. */
	const struct routes_request request = {
		.header = { .nlmsg_len = offsetof(struct routes_request, attribute),
			    .nlmsg_type = RTM_GETROUTE,
			    .nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP },
	};

	return routes_ask(&request, &(struct routes_reader){ visit, user });
}

static void routes_take_interface(const struct route_hop *hop, void *user)
{
	uint32_t *interface = user;

	*interface = hop->interface;
}

uint32_t routes_interface_to(const struct sockaddr *to)
{
	/* The acknowledgement ends the answer. */
	struct routes_request request = {
		.header = { .nlmsg_type = RTM_GETROUTE, .nlmsg_flags = NLM_F_REQUEST | NLM_F_ACK },
		.route.rtm_family = (uint8_t)to->sa_family,
		.attribute.rta_type = RTA_DST,
	};
	size_t start = offsetof(struct sockaddr_in, sin_addr), size = sizeof(struct in_addr);
	uint32_t interface = 0;

	if (to->sa_family == AF_INET6) {
		start = offsetof(struct sockaddr_in6, sin6_addr);
		size = sizeof(struct in6_addr);
	}
	memcpy(request.address, (const uint8_t *)to + start, size);
	request.route.rtm_dst_len = (uint8_t)(size * 8);
	request.attribute.rta_len = (uint16_t)RTA_LENGTH(size);
	request.header.nlmsg_len = (uint32_t)(offsetof(struct routes_request, address) + size);
	if (routes_ask(&request, &(struct routes_reader){ routes_take_interface, &interface }) != 0)
		return 0;
	return interface;
}
