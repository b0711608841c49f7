/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The scores that location constraints give each resource on each node. crm_simulate computes them,
 * so rules, tags, sets, templates and opt-in clusters are all handled. */
#ifndef QARB_CRM_SCORES_H
#define QARB_CRM_SCORES_H

#include "crm-snippets/cluster_config.h"
#include "crm-snippets/finding.h"

/* A negative score means that the resource may not run on the node. */
struct score {
	const char *node;
	int value;
};

/* The scores of one resource. It may not run on a node that is not listed. */
struct score_list {
	struct score *score;
	size_t count;
};

/* in: rsc, any resource; promoted, get the scores of its promoted role. */
struct score_list scores_of(struct cluster_config *cfg, xmlNode *rsc, bool promoted);
int scores_on(const struct score_list *list, const char *node);
/* Add the ids of a resource's location constraints, including those for its promoted role.
 * in: bans, add only those with a negative score. */
void scores_add_ids(struct cluster_config *cfg, xmlNode *rsc, bool bans, struct findings *out);

#endif
