/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds what may keep a service from a node, and removes it from a copy of the CIB. Only the
 * scheduler knows whether an obstacle matters. */
#ifndef QARB_CIB_CIBOBSTACLE_H
#define QARB_CIB_CIBOBSTACLE_H

#include "cib/cibactive.h"

enum cibobstacle_kind {
	OBSTACLE_UNKNOWN = 0,
	OBSTACLE_DRBD,	     /* its handler's constraint, or its agent's score */
	OBSTACLE_SCORE,	     /* another promotion score */
	OBSTACLE_BAN,	     /* as `crm_resource --ban` writes it */
	OBSTACLE_MISSING,    /* the software is not installed on `owner` */
	OBSTACLE_FAILURE,    /* a fail count; `owner` is its node */
	OBSTACLE_SETTING,    /* `name` is an attribute of `owner`, or a cluster property */
	OBSTACLE_CONSTRAINT, /* `name` is its id */
};

struct cibobstacle {
	enum cibobstacle_kind kind;
	char name[CIBUSAGE_ID_SIZE]; /* a resource, unless noted above */
	char owner[CIBUSAGE_ID_SIZE];
};

/* Ban a primitive from a node on which it is not installed. Unknown ids are ignored. */
void cibobstacle_add_missing(const struct cibusage_cluster *c, const char *id, uint32_t node_id);
/* Remove the first `limit` obstacles. Those that are meant to end come first.
 * out: last, the last one that was removed. returns: how many were removed. */
uint32_t cibobstacle_remove(xmlNode *cib, uint32_t limit, struct cibobstacle *last);
/* Is the resource meant to run on no other cluster node? The owner shows that with
 * resource-discovery: "never" for all other nodes, or "exclusive" for only one. */
bool cibobstacle_is_pinned(const struct cibusage_cluster *c, const xmlNode *rsc);

#endif
