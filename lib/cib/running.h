/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Lists the resources that run according to a CIB, without fence devices and qarb's agents. */
#ifndef QARB_CIB_RUNNING_H
#define QARB_CIB_RUNNING_H

#include "cib/services.h"

struct cibinstance {
	const xmlNode *rsc;   /* a primitive, or a bundle without one */
	const xmlNode *state; /* the node_state of its node, which may be a remote or guest node */
	uint32_t host_id;     /* the cluster node that it depends on */
	enum role role;	      /* started or promoted */
	bool pending;	      /* the operation that gives it this role has not ended */
	bool stale;	      /* see cibdrbd_mark_stale() */
	bool unseen;	      /* likewise */
};

struct cibrunning {
	xmlNode *cib;
	struct cibservices_cluster c;
	size_t count;
	struct cibinstance *instance;
};

/* for (CIBRUNNING_EACH(i, a)) points i to each instance. */
#define CIBRUNNING_EACH(i, a)                                                                      \
	const struct cibinstance *i = (a)->instance;                                               \
	(i) != nullptr && (i) < (a)->instance + (a)->count;                                        \
	(i)++

/* in: cib, or nullptr. cibrunning_close() frees it. */
void cibrunning_open(struct cibrunning *a, xmlNode *cib);
/* Call this after a change of a->cib. */
void cibrunning_reread(struct cibrunning *a);
void cibrunning_close(struct cibrunning *a);
/* How many instances of a resource have at least this role? rsc may be from another CIB. */
uint32_t cibrunning_count(const struct cibrunning *a, const xmlNode *rsc, enum role role);
/* Is this the node_state of a cluster node in corosync's membership? */
bool cibrunning_is_member(const xmlNode *state);
/* returns: the ID of a cluster node, or 0 for a remote or guest node. */
uint32_t cibrunning_node_id(const xmlNode *state);
/* Has a start of the primitive failed on this node, without a successful one since? */
bool cibrunning_start_failed(const struct cibservices_cluster *c, const xmlNode *state,
			     const xmlNode *rsc);

#endif
