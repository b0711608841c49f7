/* SPDX-License-Identifier: GPL-2.0-or-later */
/* If Pacemaker stops ocf:qarb:health on a red node, the colour is deleted. That aborts the move of
 * the services, and the agent starts and turns red again. */
#include <string.h>

#include "crm-snippets/rules/rules.h"

/* The first feature set with allow-unhealthy-nodes. */
#define PACEMAKER_2_1_3 "3.15.0"

static bool is_health_agent(const struct cluster_config *cfg, const xmlNode *rsc)
{
	return cluster_agent_has(cfg, rsc, "provider", "qarb") &&
	       cluster_agent_has(cfg, rsc, "type", "health");
}

static void check_agent(struct cluster_config *cfg, const xmlNode *rsc, struct findings *out)
{
	const char *features = cibxml_attribute(xmlDocGetRootElement(rsc->doc), "crm_feature_set");
	const char *id = cibxml_id(rsc);

	if (features != nullptr && strverscmp(features, PACEMAKER_2_1_3) < 0) {
		finding_add(
			out, SEVERITY_WARNING, id,
			"%s needs Pacemaker 2.1.3 to move services: with this version it reports "
			"yellow in place of red",
			id);
		finding_remedy(out, "upgrade Pacemaker on all nodes, or delete %s", id);
	} else if (cibvalue_truth(cluster_meta(cfg, rsc, "allow-unhealthy-nodes", nullptr)) != 1) {
		finding_add(out, SEVERITY_WARNING, id,
			    "Pacemaker stops %s on a red node, so the services there restart again "
			    "and again",
			    id);
		finding_remedy(out, "give its clone the meta attribute allow-unhealthy-nodes=true");
	}
}

void health_agent_check(struct cluster_config *cfg, struct findings *out)
{
	const char *strategy = cluster_property(cfg, "node-health-strategy", nullptr);

	if (strategy == nullptr || cibvalue_is(strategy, "none"))
		return;
	for (DOM_EACH(rsc, cfg->resources, "primitive"))
		if (is_health_agent(cfg, rsc))
			check_agent(cfg, rsc, out);
}
