/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the service that each ocf:qarb:workload agent is bound to. */
#ifndef QARB_CRM_WORKLOAD_H
#define QARB_CRM_WORKLOAD_H

#include "crm-snippets/simulate.h"

/* How an agent is bound to a service, from worst to best. */
enum bond_kind {
	BOND_NONE = 0,
	BOND_ROLE,   /* to any instance of a promotable clone, not just the promoted one */
	BOND_FINITE, /* by a finite score */
	BOND_FIRM,   /* in its group, or colocated by INFINITY */
};

struct bond {
	xmlNode *agent;
	xmlNode *service; /* NULL for BOND_NONE */
	enum bond_kind kind;
	bool monitored;		   /* without a monitor its weight expires */
	struct colocations beyond; /* the service's colocations; only for BOND_FIRM, not clones */
};

struct bonds {
	struct bond *bond; /* one for each agent */
	size_t count;
};

const struct bonds *workload_bonds(struct cluster_config *cfg);
/* Does an agent follow this service, so that the service's partition wins a tie? */
bool workload_follows(struct cluster_config *cfg, xmlNode *service);

/* Whether a service has a weight with "workload: auto". */
enum workload_auto {
	WORKLOAD_NEVER = 0,	 /* no: it runs on all nodes, or the device is not qarb */
	WORKLOAD_NEEDS_PRIORITY, /* no: only other services have a priority */
	WORKLOAD_COUNTS,
};

enum workload_auto workload_auto_of(const struct cluster_config *cfg, xmlNode *service);

#endif
