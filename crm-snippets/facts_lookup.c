/* SPDX-License-Identifier: GPL-2.0-or-later */
/* crm-snippets: elements of the CIB, and attributes of resources and of the cluster as they take
 * effect. */
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/util.h"
#include "crm-snippets/facts.h"

void facts_list_add(struct fact_list *list, xmlNode *xml)
{
	list->node = facts_grow(list->node, list->count + 1, sizeof(xmlNode *));
	list->node[list->count++] = xml;
}

bool facts_list_has(const struct fact_list *list, const xmlNode *xml)
{
	for (size_t i = 0; i < list->count; i++)
		if (list->node[i] == xml)
			return true;
	return false;
}

xmlNode *facts_after(const xmlNode *root, xmlNode *x)
{
	while (x != root && x->next == NULL)
		x = x->parent;
	return x == root ? NULL : x->next;
}

xmlNode *facts_next(const xmlNode *root, xmlNode *x)
{
	return x->type == XML_ELEMENT_NODE && x->children != NULL ? x->children
								  : facts_after(root, x);
}

xmlNode *facts_first(xmlNode *root, const char *name)
{
	xmlNode *x = root;

	while (x != NULL && !facts_is_named(x, name))
		x = facts_next(root, x);
	return x;
}

bool facts_is_named(const xmlNode *xml, const char *name)
{
	return xml != NULL && xml->type == XML_ELEMENT_NODE &&
	       strcmp((const char *)xml->name, name) == 0;
}

const char *facts_attribute(const xmlNode *xml, const char *name)
{
	if (xml == NULL || xml->type != XML_ELEMENT_NODE)
		return NULL;
	for (const xmlAttr *a = xml->properties; a != NULL; a = a->next)
		if (strcmp((const char *)a->name, name) == 0)
			return a->children ? (const char *)a->children->content : "";
	return NULL;
}

const char *facts_xml_id(const xmlNode *xml)
{
	return facts_attribute(xml, "id");
}

bool facts_says(const xmlNode *xml, const char *name, const char *value)
{
	const char *own = facts_attribute(xml, name);

	return own != NULL && strcmp(own, value) == 0;
}

void facts_set(xmlNode *xml, const char *name, const char *value)
{
	xmlSetProp(xml, facts_xml(name), facts_xml(value));
}

xmlNode *facts_add_with(xmlNode *parent, const char *name, const char *const attributes[])
{
	xmlNode *x = xmlNewChild(parent, NULL, facts_xml(name), NULL);

	for (; *attributes != NULL; attributes += 2)
		facts_set(x, attributes[0], attributes[1]);
	return x;
}

void facts_remove(xmlNode *xml)
{
	xmlUnlinkNode(xml);
	xmlFreeNode(xml);
}

xmlNode *facts_section(const struct facts *f, const char *name)
{
	xmlNode *x = f->configuration->children;

	while (x != NULL && !facts_is_named(x, name))
		x = x->next;
	return x;
}

xmlNode *facts_by_id(const struct facts *f, const char *id)
{
	return id != NULL ? xmlHashLookup(f->by_id, facts_xml(id)) : NULL;
}

static bool is_resource(const xmlNode *xml)
{
	return facts_is_named(xml, "primitive") || facts_is_named(xml, "group") ||
	       facts_is_named(xml, "clone") || facts_is_named(xml, "master") ||
	       facts_is_named(xml, "bundle");
}

xmlNode *facts_resource(const struct facts *f, const char *id)
{
	xmlNode *found = facts_by_id(f, id);

	return is_resource(found) ? found : NULL;
}

xmlNode *facts_outermost(xmlNode *rsc)
{
	while (rsc != NULL && is_resource(rsc->parent))
		rsc = rsc->parent;
	return rsc;
}

/* The element itself, or the one that it stands for; NULL if that is not there. */
static xmlNode *meant_by(const struct facts *f, xmlNode *x)
{
	const char *reference = facts_attribute(x, "id-ref");

	return reference != NULL ? facts_by_id(f, reference) : x;
}

/* The value of one nvpair of a set, or NULL.  It may be written by reference to another's, under
 * its name or an own one. */
static const char *pair_in_set(const struct facts *f, const xmlNode *set, const char *name,
			       const char **xml_id)
{
	for (xmlNode *x = set->children; x != NULL; x = x->next) {
		const xmlNode *pair = facts_is_named(x, "nvpair") ? meant_by(f, x) : NULL;

		if (!facts_says(facts_attribute(x, "name") != NULL ? x : pair, "name", name) ||
		    pair == NULL)
			continue;
		*xml_id = facts_xml_id(pair);
		return facts_attribute(pair, "value");
	}
	return NULL;
}

/* Among the sets below an element, which may be NULL, the one with the highest score decides; one
 * named cib-bootstrap-options comes before all.  out: xml_id, as it was if there is no value. */
static const char *pair_below(const struct facts *f, const xmlNode *parent, const char *set_name,
			      const char *name, const char **xml_id)
{
	const char *best = NULL;
	int best_score = 0;

	for (xmlNode *x = parent != NULL ? parent->children : NULL; x != NULL; x = x->next) {
		xmlNode *set = facts_is_named(x, set_name) ? meant_by(f, x) : NULL;
		int score = facts_says(set, "id", "cib-bootstrap-options")
				    ? SCORE_INFINITY + 1
				    : cibvalue_score(facts_attribute(set, "score"));
		const char *value, *value_id;

		if (set == NULL || (best != NULL && score <= best_score))
			continue;
		value = facts_first(set, "rule") == NULL ? pair_in_set(f, set, name, &value_id)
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

const char *facts_property(const struct facts *f, const char *name, const char **xml_id)
{
	if (xml_id != NULL)
		*xml_id = NULL;
	return pair_below(f, facts_section(f, "crm_config"), "cluster_property_set", name, xml_id);
}

bool facts_is_fenced(const struct facts *f, const char **name, const char **value,
		     const char **xml_id)
{
	bool renamed = cibvalue_truth(facts_property(f, "fencing-enabled", NULL)) == 0;

	*name = renamed ? "fencing-enabled" : "stonith-enabled";
	*value = facts_property(f, *name, xml_id);
	return cibvalue_truth(*value) != 0;
}

static const xmlNode *template_of(const struct facts *f, const xmlNode *rsc)
{
	const xmlNode *template = facts_by_id(f, facts_attribute(rsc, "template"));

	return facts_is_named(template, "template") ? template : NULL;
}

const char *facts_nvpair(const struct facts *f, const xmlNode *rsc, const char *set,
			 const char *name, const char **xml_id)
{
	const char *value;

	if (xml_id != NULL)
		*xml_id = NULL;
	value = pair_below(f, rsc, set, name, xml_id);
	return value != NULL ? value : pair_below(f, template_of(f, rsc), set, name, xml_id);
}

const char *facts_meta(const struct facts *f, const xmlNode *rsc, const char *name,
		       const char **xml_id)
{
	const char *value = NULL;

	for (const xmlNode *x = rsc; is_resource(x) && value == NULL; x = x->parent)
		value = facts_nvpair(f, x, "meta_attributes", name, xml_id);
	return value != NULL ? value
			     : pair_below(f, facts_section(f, "rsc_defaults"), "meta_attributes",
					  name, xml_id);
}

bool facts_is_agent(const struct facts *f, const xmlNode *rsc, const char *agent)
{
	static const char *const parts[] = { "class", "provider", "type" };

	if (!facts_is_named(rsc, "primitive"))
		return false;
	if (facts_attribute(rsc, "type") == NULL)
		rsc = template_of(f, rsc);
	for (size_t i = 0; i < ARRAY_SIZE(parts) && *agent != 0; i++) {
		const char *part = facts_attribute(rsc, parts[i]);
		size_t n = strcspn(agent, ":");

		if (part == NULL) /* a fencing device has no provider */
			continue;
		if (strlen(part) != n || strncmp(part, agent, n) != 0)
			return false;
		agent += n + (agent[n] != 0);
	}
	return *agent == 0;
}

bool facts_is_service(const struct facts *f, xmlNode *rsc)
{
	if (facts_is_named(rsc, "bundle"))
		return true;
	for (xmlNode *x = rsc; x != NULL; x = facts_next(rsc, x))
		if (facts_is_named(x, "primitive") && !facts_is_agent(f, x, "ocf:qarb:workload") &&
		    !facts_is_agent(f, x, "stonith:"))
			return true;
	return false;
}

bool facts_is_cloned(const xmlNode *rsc)
{
	for (const xmlNode *x = rsc; x != NULL; x = x->parent)
		if (facts_is_named(x, "clone") || facts_is_named(x, "master") ||
		    facts_is_named(x, "bundle"))
			return true;
	return false;
}

bool facts_is_promotable(const struct facts *f, const xmlNode *rsc)
{
	while (is_resource(rsc) && !facts_is_named(rsc, "clone") && !facts_is_named(rsc, "master"))
		rsc = rsc->parent;
	return is_resource(rsc) &&
	       (facts_is_named(rsc, "master") ||
		cibvalue_truth(facts_nvpair(f, rsc, "meta_attributes", "promotable", NULL)) == 1);
}

bool facts_has_promotable(const struct facts *f)
{
	for (size_t i = 0; i < f->service.count; i++)
		if (facts_is_promotable(f, f->service.node[i]))
			return true;
	return false;
}

bool facts_is_promoted(const char *role)
{
	return role != NULL &&
	       (strcasecmp(role, "Promoted") == 0 || strcasecmp(role, "Master") == 0);
}
