/* SPDX-License-Identifier: GPL-2.0-or-later */
/* crm-snippets: which services the ocf:qarb:workload agents report on. */
#ifndef QARB_CRM_WORKLOAD_H
#define QARB_CRM_WORKLOAD_H

#include "crm-snippets/simulate.h"

/* How an agent is bound to a service, the best of all ways last. */
enum bond_kind {
	BOND_NONE = 0,
	BOND_ROLE,   /* to any instance of a promotable clone, not to the promoted one */
	BOND_FINITE, /* by a finite score */
	BOND_FIRM,   /* in its group, or colocated by INFINITY */
};

struct bond {
	xmlNode *agent;
	xmlNode *service; /* NULL for BOND_NONE */
	enum bond_kind kind;
	bool monitored;		   /* else its weight lapses */
	struct colocations beyond; /* of a service that runs in one place, with BOND_FIRM */
};

struct bonds {
	struct bond *bond; /* one for each agent */
	size_t count;
};

const struct bonds *workload_bonds(struct cluster_config *cfg);
/* Does an agent follow a service, so that ties do? */
bool workload_follows(struct cluster_config *cfg, xmlNode *service);

/* What a service would weigh with `workload: auto`. */
enum workload_auto {
	WORKLOAD_NEVER = 0,	 /* it runs everywhere, or the device is not qarb */
	WORKLOAD_NEEDS_PRIORITY, /* nothing, because only other services have a priority */
	WORKLOAD_COUNTS,
};

enum workload_auto workload_auto_of(const struct cluster_config *cfg, xmlNode *service);
/* in: b, may be NULL. */
void workload_free(struct bonds *b);

#endif
