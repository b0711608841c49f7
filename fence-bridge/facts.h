/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * fence bridge: facts about Pacemaker that matter for an eviction and for the ranking. cibfacts.c
 * reads them from the CIB, bridge.c and serving.c use them.
 */
#ifndef QARB_FENCE_BRIDGE_FACTS_H
#define QARB_FENCE_BRIDGE_FACTS_H

#include <stdbool.h>
#include <stdint.h>

#include "model/limits.h"
#include "model/unable.h"

/* How well a CIB shows what runs on a node. */
enum facts_sight {
	FACTS_UNSEEN = 0, /* there is no CIB, or it lacks the node */
	FACTS_UNJOINED,	  /* its controller has not joined a DC */
	FACTS_UNPROBED,	  /* it has joined, but has no history of resources */
	FACTS_CLEAR,
};

/* cibload.h says what a service is. */
struct facts_serving {
	enum facts_sight sight;
	enum unable unable;
	uint32_t weight;
	bool running;	/* a service runs on the node */
	bool unmanaged; /* by the configuration, a service would outlast Pacemaker there */
	bool detached;	/* such a service runs there */
};

struct facts_node {
	char name[NAME_SIZE]; /* Pacemaker's */
	uint32_t node_id;     /* the id that Pacemaker has from corosync; 0: a remote node, or not
				 readable */
	bool maintenance;     /* the node's own, or the cluster's */
	bool shutting_down;   /* transient attribute `shutdown` */
	bool controller_left; /* was up before in this status section, and is not in the group now
			       */
	struct facts_serving serving;
};

struct facts {
	bool known; /* false: there is no CIB yet, and nothing below counts */
	bool stonith_enabled;
	bool says_fencing;	     /* off by fencing-enabled, its name since Pacemaker 3.0.2 */
	bool maintenance;	     /* of the cluster */
	uint32_t stonith_timeout_ms; /* the cluster property, or Pacemaker's default of 60 s */
	uint32_t node_count;
	struct facts_node node[NODES_MAX];
};

/* returns: the node of this name, or NULL. */
const struct facts_node *facts_find(const struct facts *f, const char *name);

#endif
