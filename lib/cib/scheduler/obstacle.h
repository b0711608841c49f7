/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds what may keep a service from a node, and removes it from a copy of the CIB. Only the
 * scheduler knows whether an obstacle matters. */
#ifndef QARB_CIB_SCHEDULER_OBSTACLE_H
#define QARB_CIB_SCHEDULER_OBSTACLE_H

#include "cib/running.h"

enum cibobstacle_kind {
	OBSTACLE_UNKNOWN = 0,
	OBSTACLE_DRBD,	     /* its handler's constraint, or its agent's score */
	OBSTACLE_SCORE,	     /* another promotion score */
	OBSTACLE_BAN,	     /* as `crm_resource --ban` writes it */
	OBSTACLE_MISSING,    /* the software is not installed on `owner` */
	OBSTACLE_FAILURE,    /* a fail count; `owner` is its node */
	OBSTACLE_SETTING,    /* `name` is an attribute of `owner`, or a cluster property */
	OBSTACLE_CONSTRAINT, /* `name` is its id */
	OBSTACLE_MASKED,     /* its unit is masked on `owner` */
	OBSTACLE_UNREADY,    /* its unit or a parameter is invalid on `owner` */
	OBSTACLE_PROBE,	     /* its probe on `owner` has failed with `result` */
	OBSTACLE_CAPACITY,   /* the utilization of the nodes */
};

enum { OBSTACLE_KINDS = OBSTACLE_CAPACITY + 1, CIBOBSTACLE_PICKS_MAX = 3 * OBSTACLE_KINDS };

struct cibobstacle {
	enum cibobstacle_kind kind;
	char name[CIBSERVICES_ID_SIZE]; /* a resource, unless noted above */
	char owner[CIBSERVICES_ID_SIZE];
	const char *result; /* a constant text */
};

/* Some of the obstacles of a CIB. They are numbered from 0, faults before deliberate limits. */
struct cibobstacle_choice {
	uint32_t below;				     /* all with a lower number */
	uint32_t kinds;				     /* all of these kinds, one bit each */
	uint32_t count, pick[CIBOBSTACLE_PICKS_MAX]; /* and those with these numbers */
};

/* Ban a primitive from a node that has reported an obstacle. Unknown ids are ignored. */
void cibobstacle_add_reported(const struct cibservices_cluster *c, enum cibobstacle_kind kind,
			      const char *id, uint32_t node_id);
/* Remove the first `limit` obstacles.
 * out: last, the last one that was removed. returns: how many were removed. */
uint32_t cibobstacle_remove(xmlNode *cib, uint32_t limit, struct cibobstacle *last);
void cibobstacle_remove_chosen(xmlNode *cib, const struct cibobstacle_choice *choice);
/* Is the resource meant to run on no other cluster node? The owner shows that with
 * resource-discovery: "never" for all other nodes, or "exclusive" for only one. */
bool cibobstacle_is_pinned(const struct cibservices_cluster *c, const xmlNode *rsc);

#endif
