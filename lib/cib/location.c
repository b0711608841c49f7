/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/location.h"

bool ciblocation_applies(const xmlNode *location, const char *node, bool otherwise)
{
	xmlNode *rule = cibxml_child(location, "rule");
	const xmlNode *test = cibxml_child(rule, "expression");
	bool equal = cibvalue_is(cibxml_attribute(test, "value"), node);

	if (rule == nullptr)
		return cibvalue_is(cibxml_attribute(location, "node"), node);
	if (cibxml_next(rule) != nullptr)
		return otherwise;
	if (xmlChildElementCount(rule) != 1 || !cibxml_has(test, "attribute", "#uname"))
		return otherwise;
	if (cibxml_has(test, "operation", "eq"))
		return equal;
	return cibxml_has(test, "operation", "ne") ? !equal : otherwise;
}

bool ciblocation_concerns(const xmlNode *location, const xmlNode *rsc)
{
	for (; !cibxml_is(rsc, "resources"); rsc = rsc->parent)
		if (cibxml_has(location, "rsc", cibxml_id(rsc)))
			return true;
	return false;
}

/* in: id, of a resource, a template or a tag; or nullptr. */
static bool ciblocation_stands_for(xmlHashTable *ids, const char *id, const xmlNode *rsc)
{
	for (CIBXML_EACH(member, cibxml_find(ids, id), "obj_ref"))
		if (cibxml_has(member, "id", cibxml_id(rsc)))
			return true;
	return cibxml_has(rsc, "id", id) || cibxml_has(rsc, "template", id);
}

static bool ciblocation_selects(xmlHashTable *ids, const xmlNode *location, const xmlNode *rsc)
{
	const char *pattern = cibxml_attribute(location, "rsc-pattern");
	const char *inverted = cibvalue_after(pattern, "!");

	if (inverted != nullptr)
		return !cibvalue_matches(cibxml_id(rsc), inverted);
	if (pattern != nullptr)
		return cibvalue_matches(cibxml_id(rsc), pattern);
	for (CIBXML_EACH(set, location, "resource_set"))
		for (CIBXML_EACH(member, cibxml_resolve(ids, set), "resource_ref"))
			if (ciblocation_stands_for(ids, cibxml_id(member), rsc))
				return true;
	return ciblocation_stands_for(ids, cibxml_attribute(location, "rsc"), rsc);
}

bool ciblocation_may_concern(xmlHashTable *ids, const xmlNode *location, const xmlNode *rsc)
{
	for (; !cibxml_is(rsc, "resources"); rsc = rsc->parent)
		if (ciblocation_selects(ids, location, rsc))
			return true;
	return false;
}

int ciblocation_lowest_score(const xmlNode *location)
{
	int lowest = cibvalue_score(cibxml_attribute(location, "score"));

	for (CIBXML_EACH(rule, location, "rule")) {
		const char *text = cibxml_attribute(rule, "score");
		int score = text != nullptr ? cibvalue_score(text) : -1;

		if (score < lowest)
			lowest = score;
	}
	return lowest;
}
