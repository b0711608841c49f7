/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds the services that run on a node, from the CIB's configuration and operation history. A
 * service is a resource that is interrupted if its node is lost. Fence devices, qarb's agents and
 * clones that run on all nodes are not services. No I/O.
 */
#ifndef QARB_FENCE_BRIDGE_CIBUSAGE_H
#define QARB_FENCE_BRIDGE_CIBUSAGE_H

#include <stdint.h>

#include "fence-bridge/cibxml.h"

/* Data that is the same for all nodes. Its pointers point into the CIB. */
struct cibusage_cluster {
	xmlHashTable *ids;
	const xmlNode *configuration, *status;
	int node_count;
	bool priorities; /* a service has a positive priority */
	bool unmanaged;	 /* some service would keep running if Pacemaker stopped */
};

struct cibusage {
	bool probed;		      /* the node has a history */
	bool failed;		      /* an operation with on-fail=standby has failed */
	uint32_t running;	      /* services, including those on its guest nodes */
	uint32_t unmanaged, tolerant; /* how many are unmanaged, or have allow-unhealthy-nodes */
	uint32_t weight; /* the sum of their priorities, or their number if no priority is set */
};

/* in: cib, the root element. out: c, to be released with cibusage_close(). */
void cibusage_open(struct cibusage_cluster *c, const xmlNode *cib);
void cibusage_close(struct cibusage_cluster *c);

/* in: state, the node's <node_state>, or NULL. */
struct cibusage cibusage_of(const struct cibusage_cluster *c, const xmlNode *state);

#endif
