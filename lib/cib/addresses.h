/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The service addresses: those that Pacemaker is configured to run, on whichever node. */
#ifndef QARB_CIB_ADDRESSES_H
#define QARB_CIB_ADDRESSES_H

#include <net/if.h>

#include "sys/routes.h"

enum { SERVICE_ADDRESSES_MAX = 256 };

struct service_address {
	union ip_address ip;
	char card[IF_NAMESIZE]; /* the parameter nic, or empty */
};

struct service_addresses {
	uint32_t count;
	struct service_address item[SERVICE_ADDRESSES_MAX];
};

/* Clients may use any address. So if one is not known, or there are too many, none is returned.
 * in: path, of a file with a CIB.  out: all. */
void service_addresses_read(const char *path, struct service_addresses *all);

#endif
