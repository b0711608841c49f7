/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/xml.h"

#include <regex.h>

#include <unistd.h>

bool cibxml_is(const xmlNode *n, const char *name)
{
	return n != nullptr && n->type == XML_ELEMENT_NODE &&
	       strcmp((const char *)n->name, name) == 0;
}

const char *cibxml_attribute(const xmlNode *n, const char *name)
{
	if (n == nullptr || n->type != XML_ELEMENT_NODE)
		return nullptr;
	for (const xmlAttr *a = n->properties; a != nullptr; a = a->next)
		if (strcmp((const char *)a->name, name) == 0)
			return a->children != nullptr ? (const char *)a->children->content : "";
	return nullptr;
}

bool cibxml_has(const xmlNode *n, const char *name, const char *value)
{
	const char *found = cibxml_attribute(n, name);

	return found != nullptr && value != nullptr && strcmp(found, value) == 0;
}

const char *cibxml_id(const xmlNode *n)
{
	return cibxml_attribute(n, "id");
}

/* in: name, or nullptr for any element. */
static xmlNode *cibxml_first(xmlNode *n, const char *name)
{
	while (n != nullptr &&
	       (name != nullptr ? !cibxml_is(n, name) : n->type != XML_ELEMENT_NODE))
		n = n->next;
	return n;
}

xmlNode *cibxml_child(const xmlNode *parent, const char *name)
{
	return parent == nullptr ? nullptr : cibxml_first(parent->children, name);
}

xmlNode *cibxml_next(const xmlNode *n)
{
	return n == nullptr ? nullptr : cibxml_first(n->next, (const char *)n->name);
}

xmlNode *cibxml_walk(const xmlNode *root, const xmlNode *n)
{
	xmlNode *next = cibxml_child(n, nullptr);

	for (; next == nullptr && n != root && n != nullptr; n = n->parent)
		next = cibxml_first(n->next, nullptr);
	return next;
}

xmlHashTable *cibxml_index(const xmlNode *configuration)
{
	xmlHashTable *ids = xmlHashCreate(0);

	for (xmlNode *n = cibxml_walk(configuration, configuration); n != nullptr;
	     n = cibxml_walk(configuration, n)) {
		const char *id = cibxml_id(n);

		/* These elements may have the same id as a resource. */
		if (id != nullptr && !cibxml_is(n, "node") && !cibxml_is(n, "resource_ref") &&
		    !cibxml_is(n, "obj_ref"))
			(void)xmlHashAddEntry(ids, (const xmlChar *)id, n);
	}
	return ids;
}

xmlNode *cibxml_find(xmlHashTable *ids, const char *id)
{
	return ids == nullptr || id == nullptr ? nullptr : xmlHashLookup(ids, (const xmlChar *)id);
}

const xmlNode *cibxml_resolve(xmlHashTable *ids, const xmlNode *n)
{
	const xmlNode *named = cibxml_find(ids, cibxml_attribute(n, "id-ref"));

	return named != nullptr ? named : n;
}

const xmlNode *cibxml_template(xmlHashTable *ids, const xmlNode *rsc)
{
	return cibxml_find(ids, cibxml_attribute(rsc, "template"));
}

const xmlNode *cibxml_agent(xmlHashTable *ids, const xmlNode *rsc)
{
	const xmlNode *template = cibxml_template(ids, rsc);

	return template != nullptr ? template : rsc;
}

const xmlNode *cibxml_pair_in_set(xmlHashTable *ids, const xmlNode *set, const char *name)
{
	for (CIBXML_EACH(n, set, "nvpair")) {
		const xmlNode *pair = cibxml_resolve(ids, n);

		/* A reference may have a name of its own. */
		if (cibxml_has(cibxml_attribute(n, "name") != nullptr ? n : pair, "name", name))
			return cibxml_attribute(pair, "value") != nullptr ? pair : nullptr;
	}
	return nullptr;
}

/* If there are several sets, Pacemaker uses its own bootstrap set first, then the set with the
 * highest score. */
static const xmlNode *cibxml_best(xmlHashTable *ids, const xmlNode *sets, const char *kind,
				  const char *name, bool rules_hold)
{
	const xmlNode *best = nullptr;
	int best_score = 0;

	for (CIBXML_EACH(n, sets, kind)) {
		const xmlNode *set = cibxml_resolve(ids, n);
		const xmlNode *pair = cibxml_pair_in_set(ids, set, name);
		int points = cibvalue_score(cibxml_attribute(set, "score"));

		if (pair == nullptr || (!rules_hold && cibxml_child(set, "rule") != nullptr))
			continue;
		if (cibxml_has(set, "id", "cib-bootstrap-options"))
			return pair;
		if (best == nullptr || points > best_score) {
			best = pair;
			best_score = points;
		}
	}
	return best;
}

const char *cibxml_setting(xmlHashTable *ids, const xmlNode *owner, const char *kind,
			   const char *name, const char **xml_id)
{
	const xmlNode *pair = cibxml_best(ids, owner, kind, name, false);

	if (pair == nullptr)
		pair = cibxml_best(ids, cibxml_template(ids, owner), kind, name, false);
	if (xml_id != nullptr)
		*xml_id = cibxml_id(pair);
	return cibxml_attribute(pair, "value");
}

const char *cibxml_property(const xmlNode *owner, const char *kind, const char *name)
{
	return cibxml_attribute(cibxml_best(nullptr, owner, kind, name, true), "value");
}

const char *cibxml_meta(xmlHashTable *ids, const xmlNode *configuration, const xmlNode *rsc,
			const char *name, const char **xml_id)
{
	for (; rsc != nullptr && !cibxml_is(rsc, "resources"); rsc = rsc->parent) {
		const char *value = cibxml_setting(ids, rsc, "meta_attributes", name, xml_id);

		if (value != nullptr)
			return value;
	}
	return cibxml_setting(ids, cibxml_child(configuration, "rsc_defaults"), "meta_attributes",
			      name, xml_id);
}

xmlNode *cibxml_read(const char *path)
{
	/* Even when it is quiet, libxml2 may print a line about a missing file. */
	if (access(path, R_OK) != 0)
		return nullptr;
	return xmlDocGetRootElement(xmlReadFile(path, nullptr, CIBXML_PARSE));
}

xmlNode *cibxml_parse(const char *text)
{
	return xmlDocGetRootElement(
		xmlReadDoc((const xmlChar *)text, nullptr, nullptr, CIBXML_PARSE));
}

xmlNode *cibxml_copy(const xmlNode *root)
{
	xmlNode *copy = xmlDocGetRootElement(xmlCopyDoc(root->doc, 1));

	if (copy == nullptr)
		abort();
	return copy;
}

void cibxml_free(xmlNode *root)
{
	if (root != nullptr)
		xmlFreeDoc(root->doc);
}

xmlNode *cibxml_add(xmlNode *parent, const char *name, const char *id)
{
	xmlNode *n = xmlNewChild(parent, nullptr, (const xmlChar *)name, nullptr);

	if (id != nullptr)
		cibxml_set(n, "id", id);
	return n;
}

void cibxml_set(xmlNode *n, const char *name, const char *value)
{
	(void)xmlSetProp(n, (const xmlChar *)name, (const xmlChar *)value);
}

void cibxml_remove(xmlNode *n)
{
	xmlUnlinkNode(n);
	xmlFreeNode(n);
}

bool cibvalue_matches(const char *text, const char *pattern)
{
	regex_t compiled;
	bool matches;

	if (text == nullptr || regcomp(&compiled, pattern, REG_EXTENDED | REG_NOSUB) != 0)
		return false;
	matches = regexec(&compiled, text, 0, nullptr, 0) == 0;
	regfree(&compiled);
	return matches;
}
