/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * crm-snippets: where resources may run, and where they like to, by their location constraints
 * alone. Pacemaker's scheduler computes it, so rules, tags, sets, templates and opt-in clusters are
 * its matter.
 */
#ifndef QARB_CRM_SCORES_H
#define QARB_CRM_SCORES_H

#include "crm-snippets/cluster_config.h"
#include "crm-snippets/finding.h"

/* Below 0 the resource does not run there. */
struct score {
	const char *node;
	int value;
};

/* The scores of one resource; a node that is not in the list is forbidden. */
struct score_list {
	struct score *score;
	size_t count;
};

/* in: rsc, any resource; promoted, how it likes to be promoted there. */
struct score_list scores_of(struct cluster_config *cfg, xmlNode *rsc, bool promoted);
int scores_on(const struct score_list *list, const char *node);
/* Add the ids of a resource's location constraints, also those for its promoted role.  in: bans,
 * only those that forbid a node. */
void scores_add_ids(struct cluster_config *cfg, xmlNode *rsc, bool bans, struct finding *x);
/* in: s, may be NULL. */
void scores_free(struct scores *s);

#endif
