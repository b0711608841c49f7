/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds what earlier moves have left in the CIB, and whether one of them is still under way. */
#include "crm-snippets/failback/failback.h"

#include <string.h>

const char *failback_new_run(void)
{
	return text_make("%s%08x.", FAILBACK_ID_PREFIX, g_random_int());
}

const char *failback_run_of(xmlNode *constraint)
{
	const char *id = cibxml_id(dom_find(constraint, "expression"));

	if (!text_starts_with(id, FAILBACK_ID_PREFIX))
		id = cibxml_id(constraint);
	if (!text_starts_with(id, FAILBACK_ID_PREFIX))
		return nullptr;
	return text_make("%s.", text_before(id, "."));
}

/* crm_resource names the node either in a rule or in an attribute. */
const char *failback_node_of(xmlNode *constraint)
{
	const xmlNode *uname = dom_find(constraint, "expression");

	if (uname != nullptr)
		return cibxml_attribute(uname, "value");
	return cibxml_attribute(constraint, "node");
}

bool failback_prefers(xmlNode *constraint)
{
	return cibvalue_score(cibxml_attribute(dom_find(constraint, "rule"), "score")) > 0;
}

/* returns: the fail count that a guard watches, without "fail-count-"; nullptr if it is no
 * guard. */
static const char *count_of(xmlNode *constraint)
{
	static const char prefix[] = "fail-count-";

	for (DOM_EACH(x, constraint, "expression"))
		if (text_starts_with(cibxml_attribute(x, "attribute"), prefix))
			return cibxml_attribute(x, "attribute") + strlen(prefix);
	return nullptr;
}

/* Has this run moved our resource, or taken it along? */
static bool shares_resource(const struct failback *b, const char *run)
{
	for (CIBXML_EACH(x, b->cfg->constraints, "rsc_location")) {
		const char *count = count_of(x);

		if (!text_is_one_of(failback_run_of(x), run))
			continue;
		if (cibxml_has(x, "rsc", b->rsc) || (count != nullptr && failback_is_own(b, count)))
			return true;
	}
	return false;
}

bool failback_replaces(const struct failback *b, xmlNode *constraint)
{
	const char *id = cibxml_id(constraint), *run = failback_run_of(constraint);
	bool over;

	/* The id becomes a string in an XPath. No schema allows a quote in it. */
	if (move_leftover_end(constraint, &over) == nullptr || strchr(id, '\'') != nullptr)
		return false;
	if (run != nullptr)
		return over || shares_resource(b, run);
	return text_starts_with(id, "cli-prefer-") && cibxml_has(constraint, "rsc", b->rsc);
}

/* A slow move can outlast its preference, but not its guards. They also stay long after a move, so
 * they count only while the resource is not at rest. */
xmlNode *failback_find_earlier(const struct failback *b)
{
	xmlNode *guard = nullptr;

	for (CIBXML_EACH(x, b->cfg->constraints, "rsc_location")) {
		bool over;

		(void)move_leftover_end(x, &over);
		if (over || !failback_replaces(b, x) || failback_node_of(x) == nullptr)
			continue;
		if (failback_prefers(x))
			return x;
		if (count_of(x) != nullptr)
			guard = x;
	}
	return failback_place(b, b->before).at_rest ? nullptr : guard;
}
