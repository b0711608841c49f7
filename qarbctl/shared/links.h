/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of the knet links from this node to other nodes, from the statistics in cmap. */
#ifndef QARBCTL_SHARED_LINKS_H
#define QARBCTL_SHARED_LINKS_H

#include "model/node.h"

enum { LINKS_MAX = 8 };

/* One bit for each link number. Both are 0 with the transports udp and udpu. */
struct links {
	uint32_t up, down;
};

/* out: links, one for each of the nodes.
 * returns: false if corosync refuses this user, or does not answer within a second. */
bool links_ask(const struct members *nodes, struct links links[NODES_MAX]);

#endif
