/* SPDX-License-Identifier: GPL-2.0-or-later */
/* crm-snippets: from a wish for one resource to the changes of the CIB that fulfil it. */
#ifndef QARB_CRM_PLAN_H
#define QARB_CRM_PLAN_H

#include "crm-snippets/cluster_config.h"

enum plan_policy { PLAN_STICKY = 0, PLAN_FOLLOW };
enum plan_kind { PLAN_ADD_LOCATION = 0, PLAN_REMOVE_LOCATION, PLAN_SET_STICKINESS };

struct plan_change {
	enum plan_kind kind;
	const char *id;	 /* of the constraint; of the nvpair */
	const char *rsc; /* whose stickiness it is: of p->rsc or a member of it */
	const char *node;
	const char *discovery; /* resource-discovery of the constraint, NULL: none */
	const char *before;    /* of the stickiness, NULL: none */
	int score;
};

struct plan {
	const char *rsc;
	enum plan_policy policy;
	const char *prefer;	    /* "node2,node1", NULL: not given */
	uint64_t until_ms;	    /* of trial_cpu_ms(): the search ends then; 0: never */
	bool late;		    /* it was refused only because of until_ms */
	const char *instead;	    /* a remedy for the refusal, or NULL */
	bool promoted;		    /* the preferences are of the promoted role */
	const char *role;	    /* what the CIB's schema calls that */
	struct cluster_config next; /* of the new CIB: the old one with all changes made */
	struct plan_change *change;
	size_t count;
};

/* Ends the program where there is no such resource or node, or prefer names a forbidden one.  in:
 * cfg, of the old CIB, not too large for a trial; p with rsc, policy, prefer and until_ms.  out: p,
 * to be given to plan_free(); p->change, none if all is well.  returns: a refusal, or NULL. */
const char *plan_make(struct cluster_config *cfg, struct plan *p);
void plan_free(struct plan *p);

/* ---- plan_stickiness.c ---- */

/* An id that nothing in the new CIB has yet: the usual one may be in use. */
const char *plan_unused_id(const struct plan *p, const char *id);
/* What a member says itself counts, and not what its group or clone says: the stickiness is set
 * there where one at least heeds it, else in each member.  in: rsc, in the new CIB. */
void plan_stickiness(struct plan *p, xmlNode *rsc, int wanted);
/* returns: a refusal, or NULL if each stickiness that was set counts. */
const char *plan_check_stickiness(const struct plan *p);

#endif
