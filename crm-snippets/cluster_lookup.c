/* SPDX-License-Identifier: GPL-2.0-or-later */
/* crm-snippets: elements of the CIB, and attributes of resources and of the cluster as they take
 * effect. */
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/util.h"
#include "crm-snippets/cluster_config.h"

void dom_list_add(struct dom_list *list, xmlNode *xml)
{
	list->node = facts_grow(list->node, list->count + 1, sizeof(xmlNode *));
	list->node[list->count++] = xml;
}

bool dom_list_has(const struct dom_list *list, const xmlNode *xml)
{
	for (size_t i = 0; i < list->count; i++)
		if (list->node[i] == xml)
			return true;
	return false;
}

xmlNode *dom_skip(const xmlNode *root, xmlNode *x)
{
	while (x != root && x->next == NULL)
		x = x->parent;
	return x == root ? NULL : x->next;
}

xmlNode *dom_next(const xmlNode *root, xmlNode *x)
{
	return x->type == XML_ELEMENT_NODE && x->children != NULL ? x->children : dom_skip(root, x);
}

xmlNode *dom_find(xmlNode *root, const char *name)
{
	xmlNode *x = root;

	while (x != NULL && !dom_is(x, name))
		x = dom_next(root, x);
	return x;
}

bool dom_is(const xmlNode *xml, const char *name)
{
	return xml != NULL && xml->type == XML_ELEMENT_NODE &&
	       strcmp((const char *)xml->name, name) == 0;
}

const char *dom_attribute(const xmlNode *xml, const char *name)
{
	if (xml == NULL || xml->type != XML_ELEMENT_NODE)
		return NULL;
	for (const xmlAttr *a = xml->properties; a != NULL; a = a->next)
		if (strcmp((const char *)a->name, name) == 0)
			return a->children ? (const char *)a->children->content : "";
	return NULL;
}

const char *dom_id(const xmlNode *xml)
{
	return dom_attribute(xml, "id");
}

bool dom_has(const xmlNode *xml, const char *name, const char *value)
{
	const char *own = dom_attribute(xml, name);

	return own != NULL && strcmp(own, value) == 0;
}

void dom_set(xmlNode *xml, const char *name, const char *value)
{
	xmlSetProp(xml, dom_text(name), dom_text(value));
}

xmlNode *dom_add_with(xmlNode *parent, const char *name, const char *const attributes[])
{
	xmlNode *x = xmlNewChild(parent, NULL, dom_text(name), NULL);

	for (; *attributes != NULL; attributes += 2)
		dom_set(x, attributes[0], attributes[1]);
	return x;
}

void dom_remove(xmlNode *xml)
{
	xmlUnlinkNode(xml);
	xmlFreeNode(xml);
}

xmlNode *cluster_section(const struct cluster_config *cfg, const char *name)
{
	xmlNode *x = cfg->configuration->children;

	while (x != NULL && !dom_is(x, name))
		x = x->next;
	return x;
}

xmlNode *cluster_by_id(const struct cluster_config *cfg, const char *id)
{
	return id != NULL ? xmlHashLookup(cfg->by_id, dom_text(id)) : NULL;
}

static bool is_resource(const xmlNode *xml)
{
	return dom_is(xml, "primitive") || dom_is(xml, "group") || dom_is(xml, "clone") ||
	       dom_is(xml, "master") || dom_is(xml, "bundle");
}

xmlNode *cluster_resource(const struct cluster_config *cfg, const char *id)
{
	xmlNode *found = cluster_by_id(cfg, id);

	return is_resource(found) ? found : NULL;
}

xmlNode *cluster_outermost(xmlNode *rsc)
{
	while (rsc != NULL && is_resource(rsc->parent))
		rsc = rsc->parent;
	return rsc;
}

/* The element itself, or the one that it stands for; NULL if that is not there. */
static xmlNode *resolve(const struct cluster_config *cfg, xmlNode *x)
{
	const char *reference = dom_attribute(x, "id-ref");

	return reference != NULL ? cluster_by_id(cfg, reference) : x;
}

/* The value of one nvpair of a set, or NULL.  It may be written by reference to another's, under
 * its name or an own one. */
static const char *pair_in_set(const struct cluster_config *cfg, const xmlNode *set,
			       const char *name, const char **xml_id)
{
	for (xmlNode *x = set->children; x != NULL; x = x->next) {
		const xmlNode *pair = dom_is(x, "nvpair") ? resolve(cfg, x) : NULL;

		if (!dom_has(dom_attribute(x, "name") != NULL ? x : pair, "name", name) ||
		    pair == NULL)
			continue;
		*xml_id = dom_id(pair);
		return dom_attribute(pair, "value");
	}
	return NULL;
}

/* Among the sets below an element, which may be NULL, the one with the highest score decides; one
 * named cib-bootstrap-options comes before all.  out: xml_id, as it was if there is no value. */
static const char *pair_below(const struct cluster_config *cfg, const xmlNode *parent,
			      const char *set_name, const char *name, const char **xml_id)
{
	const char *best = NULL;
	int best_score = 0;

	for (xmlNode *x = parent != NULL ? parent->children : NULL; x != NULL; x = x->next) {
		xmlNode *set = dom_is(x, set_name) ? resolve(cfg, x) : NULL;
		int score = dom_has(set, "id", "cib-bootstrap-options")
				    ? SCORE_INFINITY + 1
				    : cibvalue_score(dom_attribute(set, "score"));
		const char *value, *value_id;

		if (set == NULL || (best != NULL && score <= best_score))
			continue;
		value = dom_find(set, "rule") == NULL ? pair_in_set(cfg, set, name, &value_id)
						      : NULL;
		if (value == NULL)
			continue;
		best = value;
		best_score = score;
		if (xml_id != NULL)
			*xml_id = value_id;
	}
	return best;
}

const char *cluster_property(const struct cluster_config *cfg, const char *name,
			     const char **xml_id)
{
	if (xml_id != NULL)
		*xml_id = NULL;
	return pair_below(cfg, cluster_section(cfg, "crm_config"), "cluster_property_set", name,
			  xml_id);
}

bool cluster_has_fencing(const struct cluster_config *cfg, const char **name, const char **value,
			 const char **xml_id)
{
	bool renamed = cibvalue_truth(cluster_property(cfg, "fencing-enabled", NULL)) == 0;

	*name = renamed ? "fencing-enabled" : "stonith-enabled";
	*value = cluster_property(cfg, *name, xml_id);
	return cibvalue_truth(*value) != 0;
}

static const xmlNode *template_of(const struct cluster_config *cfg, const xmlNode *rsc)
{
	const xmlNode *template = cluster_by_id(cfg, dom_attribute(rsc, "template"));

	return dom_is(template, "template") ? template : NULL;
}

const char *cluster_nvpair(const struct cluster_config *cfg, const xmlNode *rsc, const char *set,
			   const char *name, const char **xml_id)
{
	const char *value;

	if (xml_id != NULL)
		*xml_id = NULL;
	value = pair_below(cfg, rsc, set, name, xml_id);
	return value != NULL ? value : pair_below(cfg, template_of(cfg, rsc), set, name, xml_id);
}

const char *cluster_meta(const struct cluster_config *cfg, const xmlNode *rsc, const char *name,
			 const char **xml_id)
{
	const char *value = NULL;

	for (const xmlNode *x = rsc; is_resource(x) && value == NULL; x = x->parent)
		value = cluster_nvpair(cfg, x, "meta_attributes", name, xml_id);
	return value != NULL ? value
			     : pair_below(cfg, cluster_section(cfg, "rsc_defaults"),
					  "meta_attributes", name, xml_id);
}

bool cluster_is_agent(const struct cluster_config *cfg, const xmlNode *rsc, const char *agent)
{
	static const char *const parts[] = { "class", "provider", "type" };

	if (!dom_is(rsc, "primitive"))
		return false;
	if (dom_attribute(rsc, "type") == NULL)
		rsc = template_of(cfg, rsc);
	for (size_t i = 0; i < ARRAY_SIZE(parts) && *agent != 0; i++) {
		const char *part = dom_attribute(rsc, parts[i]);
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
	if (dom_is(rsc, "bundle"))
		return true;
	for (xmlNode *x = rsc; x != NULL; x = dom_next(rsc, x))
		if (dom_is(x, "primitive") && !cluster_is_agent(cfg, x, "ocf:qarb:workload") &&
		    !cluster_is_agent(cfg, x, "stonith:"))
			return true;
	return false;
}

bool cluster_is_cloned(const xmlNode *rsc)
{
	for (const xmlNode *x = rsc; x != NULL; x = x->parent)
		if (dom_is(x, "clone") || dom_is(x, "master") || dom_is(x, "bundle"))
			return true;
	return false;
}

bool cluster_is_promotable(const struct cluster_config *cfg, const xmlNode *rsc)
{
	while (is_resource(rsc) && !dom_is(rsc, "clone") && !dom_is(rsc, "master"))
		rsc = rsc->parent;
	return is_resource(rsc) &&
	       (dom_is(rsc, "master") || cibvalue_truth(cluster_nvpair(cfg, rsc, "meta_attributes",
								       "promotable", NULL)) == 1);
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
	return role != NULL &&
	       (strcasecmp(role, "Promoted") == 0 || strcasecmp(role, "Master") == 0);
}
