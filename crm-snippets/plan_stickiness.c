/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the place in the CIB where a resource's stickiness must be set. */
#include "crm-snippets/plan.h"
#include "crm-snippets/text.h"

/* Does the set contain an nvpair with this id? in: attribute, "id" or "id-ref". */
static bool has_pair(const xmlNode *set, const char *attribute, const char *id)
{
	for (CIBXML_EACH(x, set, "nvpair"))
		if (cibxml_has(x, attribute, id))
			return true;
	return false;
}

/* Choose the set in which to store a meta attribute. Prefer the set that contains the nvpair
 * xml_id, and otherwise take a set without a rule.
 * returns: NULL if there is no such set, or if a shared set (id-ref) would override it. */
static xmlNode *own_set(xmlNode *rsc, const char *xml_id)
{
	xmlNode *first = NULL;
	bool shared = false;

	for (CIBXML_EACH(x, rsc, "meta_attributes")) {
		if (cibxml_attribute(x, "id-ref") != NULL || has_pair(x, "id-ref", xml_id))
			shared = true;
		else if (has_pair(x, "id", xml_id))
			return x;
		else if (first == NULL && dom_find(x, "rule") == NULL)
			first = x;
	}
	return shared && xml_id != NULL ? NULL : first;
}

const char *plan_unused_id(const struct plan *p, const char *id)
{
	while (cibxml_find(p->next.by_id, id) != NULL)
		id = text_make("qarb-%s", id);
	return id;
}

/* Add a set. If there are other sets, the new one gets the highest score to override them. */
static xmlNode *add_set(const struct plan *p, xmlNode *rsc)
{
	const char *id = text_make("%s-meta_attributes", cibxml_id(rsc));

	if (cibxml_child(rsc, "meta_attributes") != NULL)
		return dom_add(rsc, "meta_attributes", "id",
			       plan_unused_id(p, text_make("qarb-%s", id)), "score", "INFINITY",
			       NULL);
	return dom_add(rsc, "meta_attributes", "id", plan_unused_id(p, id), NULL);
}

/* returns: the set's nvpair for resource-stickiness, which is created if necessary. */
static xmlNode *find_pair(const struct plan *p, xmlNode *set, const char *rsc)
{
	for (CIBXML_EACH(x, set, "nvpair"))
		if (cibxml_has(x, "name", "resource-stickiness") && cibxml_id(x) != NULL)
			return x;
	return dom_add(set, "nvpair", "id",
		       plan_unused_id(p, text_make("qarb-%s-resource-stickiness", rsc)), "name",
		       "resource-stickiness", NULL);
}

/* Set the stickiness on rsc itself, unless it already has that value. */
static void set_stickiness(struct plan *p, xmlNode *rsc, int wanted)
{
	const char *before_id;
	const char *before = cluster_own_meta(&p->next, rsc, "resource-stickiness", &before_id);
	xmlNode *set, *pair;

	if (before != NULL && cibvalue_score(before) == wanted)
		return;
	set = own_set(rsc, before_id);
	pair = find_pair(p, set != NULL ? set : add_set(p, rsc), cibxml_id(rsc));
	*ARRAY_APPEND(p->change, p->count) = (struct plan_change){
		.kind = PLAN_SET_STICKINESS,
		.id = cibxml_id(pair),
		.rsc = cibxml_id(rsc),
		/* A copy, because the value is overwritten below. */
		.before = g_intern_string(before),
		.score = wanted,
	};
	dom_set(pair, "value", cluster_score_text(wanted));
}

void plan_stickiness(struct plan *p, xmlNode *rsc, int wanted)
{
	bool inherited = cibxml_is(rsc, "bundle"); /* its content has no stickiness */

	for (DOM_EACH(member, rsc, "primitive")) {
		const xmlNode *holder = member;

		while (holder != rsc &&
		       cluster_own_meta(&p->next, holder, "resource-stickiness", NULL) == NULL)
			holder = holder->parent;
		inherited = inherited || holder == rsc;
	}
	if (inherited)
		set_stickiness(p, rsc, wanted);
	for (xmlNode *x = rsc->children; x != NULL && !inherited; x = x->next)
		if (cibxml_is(x, "primitive") || cibxml_is(x, "group"))
			plan_stickiness(p, x, wanted);
}

const char *plan_check_stickiness(const struct plan *p)
{
	for (ARRAY_EACH(c, p->change, p->count)) {
		const char *now = cluster_own_meta(&p->next, cluster_resource(&p->next, c->rsc),
						   "resource-stickiness", NULL);

		if (c->kind == PLAN_SET_STICKINESS && now != NULL &&
		    cibvalue_score(now) != c->score)
			return text_make(
				"the stickiness of %s would stay %s: a set of meta attributes that "
				"is shared or has a higher score overrides it",
				c->rsc, now);
	}
	return NULL;
}
