/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Computes the changes to the CIB that give one resource a placement policy. */
#ifndef QARB_CRM_PLAN_H
#define QARB_CRM_PLAN_H

#include "crm-snippets/cluster_config.h"

enum plan_policy { PLAN_STICKY = 0, PLAN_FOLLOW };
enum plan_kind { PLAN_ADD_LOCATION = 0, PLAN_REMOVE_LOCATION, PLAN_SET_STICKINESS };

struct plan_change {
	enum plan_kind kind;
	const char *id;	 /* id of the constraint or of the nvpair */
	const char *rsc; /* whose stickiness is set: p->rsc or one of its members */
	const char *node;
	const char *discovery; /* the constraint's resource-discovery, or NULL */
	const char *before;    /* the old stickiness, or NULL */
	int score;
};

struct plan {
	const char *rsc;
	enum plan_policy policy;
	const char *prefer;	    /* such as "node2,node1", or NULL */
	uint64_t until_ms;	    /* stop searching when trial_cpu_ms() exceeds this; 0: never */
	bool late;		    /* the plan was refused only because of until_ms */
	const char *instead;	    /* what the user can do if the plan is refused, or NULL */
	bool promoted;		    /* the preferences are for the promoted role */
	const char *role;	    /* that role's name in the CIB's schema */
	struct cluster_config next; /* the CIB with all changes made */
	struct plan_change *change;
	size_t count;
};

/* Exits if the resource or a node does not exist, or if p->prefer names a banned node.
 * in: cfg, small enough for a trial; p, with rsc, policy, prefer and until_ms set.
 * out: p, to be freed with plan_free(). returns: the reason for a refusal, or NULL. */
const char *plan_make(struct cluster_config *cfg, struct plan *p);
void plan_free(struct plan *p);

#endif
