/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/cibxml.h"

#include <string.h>

#include "fence-bridge/cibvalue.h"

bool cibxml_is(const xmlNode *n, const char *name)
{
	return n->type == XML_ELEMENT_NODE && strcmp((const char *)n->name, name) == 0;
}

const char *cibxml_attribute(const xmlNode *n, const char *name)
{
	for (const xmlAttr *a = n->properties; a != NULL; a = a->next)
		if (strcmp((const char *)a->name, name) == 0)
			return a->children != NULL ? (const char *)a->children->content : "";
	return NULL;
}

xmlNode *cibxml_child(const xmlNode *parent, const char *name)
{
	if (parent == NULL)
		return NULL;
	for (xmlNode *n = parent->children; n != NULL; n = n->next)
		if (cibxml_is(n, name))
			return n;
	return NULL;
}

/* The value of a name in one set of nvpairs, or NULL. */
static const char *cibxml_value(const xmlNode *set, const char *name)
{
	if (set == NULL)
		return NULL;
	for (xmlNode *n = set->children; n != NULL; n = n->next) {
		const char *key = cibxml_is(n, "nvpair") ? cibxml_attribute(n, "name") : NULL;

		if (key != NULL && strcmp(key, name) == 0)
			return cibxml_attribute(n, "value");
	}
	return NULL;
}

/* If there are several sets, Pacemaker uses its own bootstrap set first, then the set with the
 * highest score. */
const char *cibxml_property(const xmlNode *sets, const char *kind, const char *name)
{
	const char *best = NULL;
	int best_score = 0;

	if (sets == NULL)
		return NULL;
	for (xmlNode *s = sets->children; s != NULL; s = s->next) {
		const char *value = cibxml_is(s, kind) ? cibxml_value(s, name) : NULL;
		const char *score = value == NULL ? NULL : cibxml_attribute(s, "score");
		const char *id = value == NULL ? NULL : cibxml_attribute(s, "id");
		int points = cibvalue_score(score);

		if (value == NULL)
			continue;
		if (id != NULL && strcmp(id, "cib-bootstrap-options") == 0)
			return value;
		if (best == NULL || points > best_score) {
			best = value;
			best_score = points;
		}
	}
	return best;
}
