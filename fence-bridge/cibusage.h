/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * fence bridge: what runs on a node, from the configuration and the history of operations in the
 * CIB. A *service* is a resource that is interrupted if its node is lost: not a fencing device, not
 * an agent of qarb, and not a copy of a clone that runs everywhere. Pure.
 */
#ifndef QARB_FENCE_BRIDGE_CIBUSAGE_H
#define QARB_FENCE_BRIDGE_CIBUSAGE_H

#include <stdint.h>

#include "fence-bridge/cibxml.h"

/* What all nodes share. It borrows from the CIB. */
struct cibusage_cluster {
	xmlHashTable *ids;
	const xmlNode *configuration, *status;
	int node_count;
	bool priorities; /* a service has a positive priority */
	bool unmanaged;	 /* Pacemaker leaves a service running when it stops */
};

struct cibusage {
	bool probed;		      /* the node has a history */
	bool failed;		      /* an operation with on-fail=standby has failed */
	uint32_t running;	      /* services, also those on its guest nodes */
	uint32_t unmanaged, tolerant; /* of these: left alone; with allow-unhealthy-nodes */
	uint32_t weight; /* the sum of their priorities if any service has one, else their number */
};

/* in: cib, its root element.  out: c, to be released with cibusage_close(). */
void cibusage_open(struct cibusage_cluster *c, const xmlNode *cib);
void cibusage_close(struct cibusage_cluster *c);

/* in: state, the node's element node_state, or NULL. */
struct cibusage cibusage_of(const struct cibusage_cluster *c, const xmlNode *state);

#endif
