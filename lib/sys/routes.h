/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Asks the kernel for its routes. */
#ifndef QARB_SYS_ROUTES_H
#define QARB_SYS_ROUTES_H

#include <netinet/in.h>

union ip_address {
	struct sockaddr any; /* AF_UNSPEC: there is no address */
	struct sockaddr_in v4;
	struct sockaddr_in6 v6;
};

/* One next hop of a route. */
struct route_hop {
	bool is_default;    /* of a default route in the main table */
	uint32_t interface; /* its index, or 0 */
	union ip_address router;
};

typedef void routes_visit(const struct route_hop *hop, void *user);

/* Visit the hops of all routes, of IPv4 and IPv6.  returns: 0, or an errno. */
int routes_list(routes_visit *visit, void *user);
/* As `ip route get`.  in: to, of IPv4 or IPv6.
 * returns: the index of the interface, or 0 if there is no route. */
uint32_t routes_interface_to(const struct sockaddr *to);

#endif
