/* SPDX-License-Identifier: GPL-2.0-or-later */
/* No stickiness outweighs a score of INFINITY, and bans on all other nodes prevent a failover. */
#include "cib/scheduler/obstacle.h"
#include "crm-snippets/rules/rules.h"

static const char *only_node(struct cluster_config *cfg, xmlNode *rsc)
{
	struct score *list = scores_of(cfg, rsc, false);
	const char *only = nullptr;

	for (ARRAY_EACH(score, list)) {
		if (score->value < 0)
			continue;
		if (only != nullptr && !cluster_same_name(only, score->node))
			return nullptr;
		only = score->node;
	}
	return array_count(cfg->node) > 1 ? only : nullptr;
}

const char *infinity_wanted_node(struct cluster_config *cfg, xmlNode *rsc)
{
	const char *wanted = nullptr;

	for (int promoted = 0; promoted < 2; promoted++) {
		struct score *list = scores_of(cfg, rsc, promoted != 0);

		for (ARRAY_EACH(score, list))
			if (score->value >= SCORE_INFINITY)
				wanted = score->node;
	}
	return wanted;
}

void infinity_check_service(struct cluster_config *cfg, xmlNode *rsc, struct findings *out)
{
	const char *id = cibxml_id(rsc), *only = only_node(cfg, rsc), *other;
	const struct finding *x;

	if (only == nullptr || !cluster_has_service(cfg, rsc))
		return;
	finding_add(out, SEVERITY_ERROR, nullptr, "%s may run only on %s, so it cannot fail over",
		    id, only);
	scores_add_ids(cfg, rsc, true, out);
	x = finding_last(out);
	other = cfg->node[cluster_same_name(cfg->node[0].name, only) ? 1 : 0].name;
	if (array_count(x->xml_id) != 0) {
		finding_remedy(out, "remove the constraints that ban the other nodes, or give "
				    "them a score of 0 or more");
		return;
	}
	scores_add_ids(cfg, rsc, false, out);
	finding_remedy(out, "add a location constraint for %s on %s, with a score of 0 or more", id,
		       other);
}

void infinity_preference_check(struct cluster_config *cfg, struct findings *out)
{
	const struct trial *trial = trial_of(cfg);
	const struct cibservices_cluster cluster = { .configuration = cfg->configuration };

	for (size_t i = 0; i < array_count(cfg->service); i++) {
		xmlNode *rsc = cfg->service[i];
		const char *id = cibxml_id(rsc), *wanted = infinity_wanted_node(cfg, rsc);

		if (!cibobstacle_is_pinned(&cluster, rsc))
			infinity_check_service(cfg, rsc, out);
		if (trial == nullptr || wanted == nullptr || only_node(cfg, rsc) != nullptr)
			continue;
		for (ARRAY_EACH(s, trial->step)) {
			if (s->event != TRIAL_RETURNS || !cluster_same_name(s->node, wanted) ||
			    !trial_interrupts(s, id))
				continue;
			finding_add(out, SEVERITY_WARNING, nullptr,
				    "%s prefers %s with a score of INFINITY, which no stickiness "
				    "outweighs: when %s returns, %s moves back to it",
				    id, wanted, wanted, id);
			scores_add_ids(cfg, rsc, false, out);
			finding_remedy(out, "replace INFINITY with a finite score, and set "
					    "resource-stickiness above it");
		}
	}
}
