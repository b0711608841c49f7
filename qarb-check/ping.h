/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Pings several hosts in parallel, with ICMP and ICMPv6. */
#ifndef QARB_CHECK_PING_H
#define QARB_CHECK_PING_H

#include <netinet/in.h>
#include <stdint.h>

#include "sys/routes.h"

enum { PING_HOSTS_MAX = 128, PING_NAME_SIZE = 256 };

struct ping_host {
	char name[PING_NAME_SIZE];
	union ip_address address; /* a host without one is not pinged */
	bool answered;
	const char *failure; /* why no request could be sent, or nullptr */
};

struct ping_hosts {
	uint32_t count;
	struct ping_host host[PING_HOSTS_MAX];
};

/* Ping each host until it answers, for at most GATEWAY_WAIT_MS. No request is repeated once `need`
 * hosts have answered. This needs CAP_NET_RAW, or a group in net.ipv4.ping_group_range.
 * out: answered and failure of each host.  returns: how many have answered. */
uint32_t ping_all(struct ping_hosts *hosts, uint32_t need);

#endif
