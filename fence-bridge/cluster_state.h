/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The part of Pacemaker's state that matters for evictions and for the ranking. */
#ifndef QARB_FENCE_BRIDGE_CLUSTER_STATE_H
#define QARB_FENCE_BRIDGE_CLUSTER_STATE_H

#include "model/node.h"
#include "cib/cibusage.h"

/* How much the CIB knows about what runs on a node. */
enum cibnode_phase {
	CIBNODE_MISSING = 0, /* there is no CIB, or it lacks the node */
	CIBNODE_UNJOINED,    /* its controller has not joined the DC */
	CIBNODE_UNPROBED,    /* it has joined, but has no resource history yet */
	CIBNODE_PROBED,
};

/* cibusage.h defines "service". */
struct node_serving {
	enum cibnode_phase phase;
	enum unable unable;
	uint32_t weight;
	bool running;	/* a service runs on the node */
	bool unmanaged; /* a service would keep running there if Pacemaker stopped */
	bool detached;	/* an unmanaged service is running there now */
};

struct cibnode {
	char name[NAME_SIZE]; /* Pacemaker's name for the node */
	uint32_t node_id;     /* its id in the CIB; 0 if that is not a number */
	bool maintenance;     /* the node or the whole cluster is in maintenance mode */
	bool shutting_down;   /* the transient attribute "shutdown" is set */
	bool controller_left; /* its controller is offline, and is not expected to be online */
	/* If it is no member, Pacemaker fences it before it recovers anything. */
	bool fenced_if_missing;
	struct node_serving serving;
};

struct cluster_state {
	bool known; /* false if there is no CIB; the other fields are then invalid */
	const char
		*disabled;   /* NULL, or a message that names the property which disables fencing */
	bool maintenance;    /* the cluster property maintenance-mode */
	bool quorum_ignored; /* no-quorum-policy=ignore */
	bool fences_off;     /* Pacemaker switches a node off, and does not reboot it */
	uint32_t stonith_timeout_ms; /* the cluster property, or Pacemaker's default of 60 s */
	uint32_t inquorate_dc_id;    /* the DC, if it stops services for lack of quorum; or 0 */
	uint32_t node_count;
	struct cibnode node[NODES_MAX];
};

/* Can the node run resources, and what runs there? in: node, from the section "nodes", or NULL. */
struct node_serving cibnode_serving(const struct cibusage_cluster *c, const xmlNode *node);

/* in: cib, the root element. out: f; known is false unless cib is a CIB with a configuration. */
void cluster_state_read(const xmlNode *cib, struct cluster_state *f);
/* A shutdown can be over before the CIB is read again, so follow each notification until then.
 * in, out: cib, a copy of the CIB that f was read from; f, of which only `serving` is renewed. */
void cluster_state_follow(xmlNode *cib, const xmlNode *notice, struct cluster_state *f);
/* returns: the node of this name, or NULL. */
const struct cibnode *cluster_state_find(const struct cluster_state *f, const char *name);

/* serving.c: tracks whether this node can run resources, and the weight of those that it runs. The
 * CIB does not always show that: resources keep running during an election, a restart of a
 * Pacemaker daemon, or a stop in maintenance mode. So the last clear state is kept. No I/O. */

enum { SERVING_GRACE_MS = 10000 }; /* keep the old result this long if the CIB is unclear */

struct serving {
	struct node_serving now; /* the result: `unable` and `weight` */
	bool used;		 /* Pacemaker has been configured with this node */
	bool clear;		 /* a clear state has been seen */
	/* Until then, a loss of the CIB belongs to the last shutdown. */
	uint64_t ending_until_ms;
	bool unmanaged; /* node_serving.unmanaged of the last known configuration */
	enum cibnode_phase phase;
	uint64_t since_ms; /* when the phase began */
};

/* Call this when the CIB has changed, and at least once a second. Initialise s to zero.
 * in: live, from the running Pacemaker; saved, from its file when the bridge started. */
void serving_update(struct serving *s, uint64_t now_ms, const struct cluster_state *live,
		    const struct cluster_state *saved, uint32_t node_id);

#endif
