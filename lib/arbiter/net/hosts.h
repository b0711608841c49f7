/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The addresses of a machine that has one or several names. */
#ifndef QARB_ARBITER_NET_HOSTS_H
#define QARB_ARBITER_NET_HOSTS_H

#include "model/config.h"
#include "model/report/failure.h"

enum { NET_ADDRESSES_MAX = 8, NET_ADDRESS_SIZE = 64, NET_WHY_SIZE = 400 };

/* Resolved addresses. Resolving is a separate step, because it has no timeout. */
struct net_hosts {
	uint32_t count;
	char address[NET_ADDRESSES_MAX][NET_ADDRESS_SIZE];
	uint32_t host[NET_ADDRESSES_MAX]; /* the index of the host that has this address */
	char why[NET_WHY_SIZE];		  /* if count is 0 */
	enum arbiter_failure failure;	  /* likewise */
};

/* in and out: hosts, zeroed at first. A host keeps its addresses while its lookup fails. */
void hosts_resolve(const char *const *names, uint32_t count, struct net_hosts *hosts);

#endif
