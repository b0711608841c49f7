/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the services that run on a node, from the CIB's configuration and operation
 * history. A service is a resource that is interrupted if its node is lost. Fence devices, qarb's
 * agents and clones that run on all nodes are not services. No I/O. */
#ifndef QARB_CIB_SERVICES_H
#define QARB_CIB_SERVICES_H

#include "cib/xml.h"

/* Data that is the same for all nodes. Its pointers point into the CIB. */
struct cibusage_cluster {
	xmlHashTable *ids;
	const xmlNode *configuration, *properties, *status;
	int node_count;
};

/* in: cib, the root element. out: c, to be released with cibusage_close(). */
void cibusage_open(struct cibusage_cluster *c, const xmlNode *cib);
void cibusage_close(struct cibusage_cluster *c);

enum { CIBUSAGE_ID_SIZE = 256 };

/* The id of a simulated operation, without its call-id. */
#define CIBUSAGE_SIMULATED "qarb-simulation-call-"

/* Exit codes of OCF agents. */
enum { OCF_OK = 0, OCF_STOPPED = 7, OCF_PROMOTED = 8, OCF_DEGRADED = 190, OCF_DEGRADED_PROMOTED };

enum role { ROLE_UNKNOWN = 0, ROLE_STOPPED, ROLE_STARTED, ROLE_PROMOTED, ROLE_FAILED };

/* services.c explains these functions. */
const char *cibusage_meta(const struct cibusage_cluster *c, const xmlNode *rsc, const char *name);
const xmlNode *cibusage_container(const xmlNode *bundle);
enum role cibusage_service_role(const struct cibusage_cluster *c, const xmlNode *rsc);
const xmlNode *cibusage_clone_of(const xmlNode *rsc);
const xmlNode *cibusage_resource(const struct cibusage_cluster *c, const char *id,
				 char guest[CIBUSAGE_ID_SIZE]);
bool cibusage_pending(const xmlNode *op);
enum role cibusage_role(const struct cibusage_cluster *c, const xmlNode *rsc,
			const xmlNode *history, bool *failed);
const xmlNode *cibusage_histories(const xmlNode *state);
xmlNode *cibusage_child_with(const xmlNode *parent, const char *element, const char *attribute,
			     const char *value);
bool cibusage_is_set(const struct cibusage_cluster *c, const xmlNode *rsc, const char *name);
bool cibusage_unmanaged(const struct cibusage_cluster *c, const xmlNode *rsc);
const xmlNode *cibusage_attached(const struct cibusage_cluster *c, const xmlNode *history);
xmlNode *cibusage_score_in(const xmlNode *owner, const char *id);
int cibusage_score(const struct cibusage_cluster *c, const xmlNode *state, const char *id);
bool cibusage_may_promote(const struct cibusage_cluster *c, const xmlNode *state, const char *id);

#endif
