/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Looks up resources, their attributes and cluster properties in the CIB. */
#include <string.h>
#include <strings.h>

#include "base/util.h"
#include "crm-snippets/cluster_config.h"

static bool is_resource(const xmlNode *xml)
{
	return cibxml_is(xml, "primitive") || cibxml_is(xml, "group") || cibxml_is(xml, "clone") ||
	       cibxml_is(xml, "master") || cibxml_is(xml, "bundle");
}

xmlNode *cluster_resource(const struct cluster_config *cfg, const char *id)
{
	xmlNode *found = cibxml_find(cfg->by_id, id);

	return is_resource(found) ? found : NULL;
}

xmlNode *cluster_outermost(xmlNode *rsc)
{
	while (rsc != NULL && is_resource(rsc->parent))
		rsc = rsc->parent;
	return rsc;
}

/* Get the value and the id of an nvpair. Both pair and xml_id may be NULL. */
static const char *value_of(const xmlNode *pair, const char **xml_id)
{
	if (xml_id != NULL)
		*xml_id = cibxml_id(pair);
	return cibxml_attribute(pair, "value");
}

const char *cluster_property(const struct cluster_config *cfg, const char *name,
			     const char **xml_id)
{
	const xmlNode *sets = cibxml_child(cfg->configuration, "crm_config");

	return value_of(cibxml_pair(cfg->by_id, sets, "cluster_property_set", name), xml_id);
}

const char *cluster_parameter(const struct cluster_config *cfg, const xmlNode *rsc,
			      const char *name, const char **xml_id)
{
	return value_of(cibxml_pair(cfg->by_id, rsc, "instance_attributes", name), xml_id);
}

const char *cluster_own_meta(const struct cluster_config *cfg, const xmlNode *rsc, const char *name,
			     const char **xml_id)
{
	return value_of(cibxml_pair(cfg->by_id, rsc, "meta_attributes", name), xml_id);
}

const char *cluster_meta(const struct cluster_config *cfg, const xmlNode *rsc, const char *name,
			 const char **xml_id)
{
	return value_of(cibxml_meta(cfg->by_id, cfg->configuration, rsc, name), xml_id);
}

bool cluster_is_agent(const struct cluster_config *cfg, const xmlNode *rsc, const char *agent)
{
	static const char *const parts[] = { "class", "provider", "type" };

	if (!cibxml_is(rsc, "primitive"))
		return false;
	if (cibxml_attribute(rsc, "type") == NULL)
		rsc = cibxml_template(cfg->by_id, rsc);
	for (size_t i = 0; i < ARRAY_SIZE(parts) && *agent != 0; i++) {
		const char *part = cibxml_attribute(rsc, parts[i]);
		size_t n = strcspn(agent, ":");

		if (part == NULL) /* a fencing device has no provider */
			continue;
		if (strlen(part) != n || strncmp(part, agent, n) != 0)
			return false;
		agent += n + (agent[n] != 0);
	}
	return *agent == 0;
}

bool cluster_is_service(const struct cluster_config *cfg, xmlNode *rsc)
{
	if (cibxml_is(rsc, "bundle"))
		return true;
	for (DOM_EACH(x, rsc, "primitive"))
		if (!cluster_is_agent(cfg, x, "ocf:qarb:workload") &&
		    !cluster_is_agent(cfg, x, "stonith:"))
			return true;
	return false;
}

bool cluster_is_cloned(const xmlNode *rsc)
{
	for (const xmlNode *x = rsc; x != NULL; x = x->parent)
		if (cibxml_is(x, "clone") || cibxml_is(x, "master") || cibxml_is(x, "bundle"))
			return true;
	return false;
}

bool cluster_is_promotable(const struct cluster_config *cfg, const xmlNode *rsc)
{
	while (is_resource(rsc) && !cibxml_is(rsc, "clone") && !cibxml_is(rsc, "master"))
		rsc = rsc->parent;
	return is_resource(rsc) &&
	       (cibxml_is(rsc, "master") ||
		cibvalue_truth(cluster_own_meta(cfg, rsc, "promotable", NULL)) == 1);
}

bool cluster_has_promotable(const struct cluster_config *cfg)
{
	for (size_t i = 0; i < cfg->service.count; i++)
		if (cluster_is_promotable(cfg, cfg->service.node[i]))
			return true;
	return false;
}

bool cluster_is_promoted(const char *role)
{
	return cibvalue_is(role, "Promoted") || cibvalue_is(role, "Master");
}
