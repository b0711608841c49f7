/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Asks the kernel for the routers of the default routes. */
#ifndef QARB_CHECK_ROUTERS_H
#define QARB_CHECK_ROUTERS_H

#include "qarb-check/ping.h"

/* Add each next hop of the default routes in the main table, of IPv4 and IPv6. A router that is
 * already among the hosts is left out, and so are those for which there is no room.
 * returns: 0, or an errno. */
int routers_add(struct ping_hosts *hosts);

#endif
