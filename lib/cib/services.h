/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the services that run on a node, from the CIB's configuration and operation
 * history. A service is a resource that is interrupted if its node is lost. Fence devices, qarb's
 * agents and clones that run on all nodes are not services. No I/O. */
#ifndef QARB_CIB_SERVICES_H
#define QARB_CIB_SERVICES_H

#include "cib/xml.h"

/* Data that is the same for all nodes. Its pointers point into the CIB. */
struct cibservices_cluster {
	xmlHashTable *ids;
	const xmlNode *configuration, *properties, *status;
	int node_count;
};

/* in: cib, the root element. out: c, to be released with cibservices_close(). */
void cibservices_open(struct cibservices_cluster *c, const xmlNode *cib);
void cibservices_close(struct cibservices_cluster *c);

enum { CIBSERVICES_ID_SIZE = 256 };

/* The id of a simulated operation, without its call-id. */
#define CIBSERVICES_SIMULATED "qarb-simulation-call-"

/* Exit codes of OCF agents. */
enum { OCF_OK = 0, OCF_STOPPED = 7, OCF_PROMOTED = 8, OCF_DEGRADED = 190, OCF_DEGRADED_PROMOTED };

enum role { ROLE_UNKNOWN = 0, ROLE_STOPPED, ROLE_STARTED, ROLE_PROMOTED, ROLE_FAILED };

/* services.c explains these functions. */
const char *cibservices_meta(const struct cibservices_cluster *c, const xmlNode *rsc,
			     const char *name);
const xmlNode *cibservices_container(const xmlNode *bundle);
/* A service is a primitive, or a bundle without one. Fence devices and qarb's own agents are none.
 * in: rsc, any element or nullptr. */
bool cibservices_is_service(xmlHashTable *ids, const xmlNode *rsc);
/* returns: the role in which a service is missing on some nodes, so that it matters which node is
 * lost. ROLE_UNKNOWN for a clone that runs everywhere, and for any element that is no service. */
enum role cibservices_service_role(const struct cibservices_cluster *c, const xmlNode *rsc);
const xmlNode *cibservices_clone_of(const xmlNode *rsc);
const xmlNode *cibservices_resource(const struct cibservices_cluster *c, const char *id,
				    char guest[CIBSERVICES_ID_SIZE]);
bool cibservices_pending(const xmlNode *op);
enum role cibservices_role(const struct cibservices_cluster *c, const xmlNode *rsc,
			   const xmlNode *history, bool *failed);
const xmlNode *cibservices_histories(const xmlNode *state);
xmlNode *cibservices_child_with(const xmlNode *parent, const char *element, const char *attribute,
				const char *value);
bool cibservices_is_set(const struct cibservices_cluster *c, const xmlNode *rsc, const char *name);
bool cibservices_unmanaged(const struct cibservices_cluster *c, const xmlNode *rsc);
const xmlNode *cibservices_attached(const struct cibservices_cluster *c, const xmlNode *history);
xmlNode *cibservices_score_in(const xmlNode *owner, const char *id);
int cibservices_score(const struct cibservices_cluster *c, const xmlNode *state, const char *id);
bool cibservices_may_promote(const struct cibservices_cluster *c, const xmlNode *state,
			     const char *id);

#endif
