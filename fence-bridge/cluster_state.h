/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * fence bridge: facts about Pacemaker that matter for an eviction and for the ranking.
 * cluster_state.c reads them from the CIB, bridge.c and serving.c use them.
 */
#ifndef QARB_FENCE_BRIDGE_CLUSTER_STATE_H
#define QARB_FENCE_BRIDGE_CLUSTER_STATE_H

#include <stdbool.h>
#include <stdint.h>

#include "model/limits.h"
#include "model/unable.h"

/* How well a CIB shows what runs on a node. */
enum cibnode_phase {
	CIBNODE_MISSING = 0, /* there is no CIB, or it lacks the node */
	CIBNODE_UNJOINED,    /* its controller has not joined a DC */
	CIBNODE_UNPROBED,    /* it has joined, but has no history of resources */
	CIBNODE_PROBED,
};

/* cibusage.h says what a service is. */
struct node_serving {
	enum cibnode_phase phase;
	enum unable unable;
	uint32_t weight;
	bool running;	/* a service runs on the node */
	bool unmanaged; /* by the configuration, a service would outlast Pacemaker there */
	bool detached;	/* such a service runs there */
};

struct cibnode {
	char name[NAME_SIZE]; /* Pacemaker's */
	uint32_t node_id;     /* the id that Pacemaker has from corosync; 0: a remote node, or not
				 readable */
	bool maintenance;     /* the node's own, or the cluster's */
	bool shutting_down;   /* transient attribute `shutdown` */
	bool controller_left; /* was up before in this status section, and is not in the group now
			       */
	struct node_serving serving;
};

struct cluster_state {
	bool known; /* false: there is no CIB yet, and nothing below counts */
	bool stonith_enabled;
	bool off_by_new_name;	     /* off by fencing-enabled, its name since Pacemaker 3.0.2 */
	bool maintenance;	     /* of the cluster */
	uint32_t stonith_timeout_ms; /* the cluster property, or Pacemaker's default of 60 s */
	uint32_t node_count;
	struct cibnode node[NODES_MAX];
};

struct _xmlNode;

/* in: cib, the root element. out: f; known is false unless cib is a CIB with a configuration. */
void cluster_state_read(const struct _xmlNode *cib, struct cluster_state *f);
/* returns: the node of this name, or NULL. */
const struct cibnode *cluster_state_find(const struct cluster_state *f, const char *name);

#endif
