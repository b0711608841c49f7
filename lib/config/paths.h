/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Does this node reach its witnesses by other interfaces than those of corosync's links? */
#ifndef QARB_CONFIG_PATHS_H
#define QARB_CONFIG_PATHS_H

#include <ifaddrs.h>
#include <net/if.h>

#include "config/config.h"

enum paths_kind {
	PATHS_ELSEWHERE = 0, /* this machine has no address of the node list */
	PATHS_SEPARATE,	     /* most arbiters have another path, or are disks */
	PATHS_SHARED,
	PATHS_UNKNOWN, /* that depends on an arbiter without a known address or a route */
};

struct paths {
	enum paths_kind kind;
	uint32_t arbiter;	     /* SHARED, UNKNOWN: the index of a witness that is the cause */
	char interface[IF_NAMESIZE]; /* SHARED: what that witness has in common with a link */
};

/* This looks up names, but sends nothing to a node or a witness. in: c, parsed from items. */
struct paths paths_compare(const struct config_items *items, const struct config *c);

/* Are these addresses the same within the mask? in: mask, nullptr for all bits; a and b may be
 * nullptr.
 */
bool paths_same_network(const void *a, const void *b, const void *mask);
/* returns: the interface with the smallest network that contains the address, or nullptr. */
const char *paths_interface_of_network(const struct ifaddrs *all, const void *address);
/* Do these names differ at most by a label, such as that of eth0:1? */
bool paths_same_interface(const char *a, const char *b);
/* Is it a bridge without a network card? */
bool paths_leads_only_to_guests(const char *interface);
/* Has this interface a carrier, and if it is stacked on network cards, one of these too? */
bool paths_has_cable(const struct ifaddrs *all, const char *interface);

#endif
