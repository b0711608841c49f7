/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <string.h>

#include "crm-snippets/simulate/simulate.h"

static const char scores_sample_id[] = "qarb-simulation-sample";

struct score_table {
	GHashTable *list; /* an array of scores for each primitive and bundle */
	const char *cib;
};

/* Strip the promoted role from a constraint. returns: false if it had none. */
static bool strip_promoted_role(xmlNode *constraint)
{
	bool promoted = false;

	for (xmlNode *x = constraint; x != nullptr; x = cibxml_walk(constraint, x)) {
		promoted = promoted || cluster_is_promoted(cibxml_attribute(x, "role"));
		xmlUnsetProp(x, dom_text("role"));
	}
	return promoted;
}

/* Is this nvpair about a temporary state, utilization or a promotion score? */
static bool is_transient(const xmlNode *pair)
{
	const char *name = cibxml_is(pair, "nvpair") ? cibxml_attribute(pair, "name") : nullptr;

	return text_is_one_of(name, "standby", "maintenance", "placement-strategy", "container") ||
	       text_starts_with(name, "#health") || text_starts_with(name, "master-");
}

/* Remove everything but the permanent location constraints, which do not depend on the DC. Those
 * left by a move or by DRBD are checked by separate rules. */
static void keep_only_locations(xmlNode *cib, bool promoted)
{
	xmlNode **unwanted = nullptr;

	for (xmlNode *x = cib; x != nullptr; x = cibxml_walk(cib, x))
		if (is_transient(x) ||
		    (cibxml_is(x->parent, "constraints") &&
		     (!cibxml_is(x, "rsc_location") ||
		      dom_find_with(x, "attribute", "#is_dc") != nullptr || move_leftover_is(x) ||
		      drbd_fence_is(x) || (promoted && !strip_promoted_role(x)))))
			*ARRAY_APPEND(unwanted) = x;
	dom_remove_all(unwanted);
}

/* A clone's instances are shown as ID:N, and each is banned from the nodes of the earlier ones. So
 * the clone's score on a node is the highest score of its instances. */
static void add_score(struct score_table *t, const xmlNode *x)
{
	const char *shown = cibxml_id(x), *node = text_copy(cibxml_attribute(x, "node"));
	const char *id = text_before(shown, ":");
	struct score *list = g_hash_table_lookup(t->list, id);
	int value = cibvalue_score(cibxml_attribute(x, "score"));

	for (ARRAY_EACH(known, list)) {
		if (!cluster_same_name(known->node, node))
			continue;
		if (strchr(shown, ':') != nullptr && value > known->value)
			known->value = value;
		return;
	}
	*ARRAY_APPEND(list) = (struct score){ node, value };
	g_hash_table_insert(t->list, (gpointer)id, list);
}

/* In an opt-in cluster it can be right that no resource has a score. So add a resource that must
 * have one. returns: false if the CIB has no node for it. */
static bool add_sample(xmlNode *cib)
{
	const char *node = cibxml_attribute(dom_find(cib, "node_state"), "uname");
	xmlNode *resources = dom_find(cib, "resources");
	xmlNode *constraints = dom_find(cib, "constraints");

	if (node == nullptr || resources == nullptr || constraints == nullptr)
		return false;
	dom_add(resources, "primitive", "id", scores_sample_id, "class", "ocf", "provider",
		"pacemaker", "type", "Dummy", nullptr);
	dom_add(constraints, "rsc_location", "id", "qarb-simulation-sample-location", "rsc",
		scores_sample_id, "node", node, "score", "-INFINITY", nullptr);
	return true;
}

static void compute_table(const struct cluster_config *cfg, bool promoted, struct score_table *t)
{
	xmlNode *cib = simulate_copy(cfg, true), *shown;
	bool has_sample;

	keep_only_locations(cib, promoted);
	has_sample = add_sample(cib);
	t->cib = scratch_save(cib);
	cibxml_free(cib);
	trial_progress("computing where resources may run", promoted, 2);
	shown = simulate(t->cib, nullptr);
	trial_progress("", 0, 0);
	t->list = g_hash_table_new(g_str_hash, g_str_equal);
	for (DOM_EACH(x, shown, "node_weight")) {
		const char *by = cibxml_attribute(x, "function");

		/* The scores shown for groups and clones cover only some of the constraints. The
		 * function for primitives has another name before Pacemaker 2.1.5. */
		if (by != nullptr && strstr(by, "group_") == nullptr &&
		    strstr(by, "clone_") == nullptr)
			add_score(t, x);
	}
	cibxml_free(shown);
	if (has_sample && !g_hash_table_contains(t->list, scores_sample_id))
		crm_end(COMMAND_FAILED, "crm_simulate shows no scores that qarb-crm can read: this "
					"version of Pacemaker is not supported");
}

static const struct score_table *table_of(struct cluster_config *cfg, bool promoted)
{
	if (cfg->scores == nullptr) {
		cfg->scores = memory_keep(2 * sizeof(*cfg->scores));
		compute_table(cfg, false, &cfg->scores[0]);
		if (cfg->has_promotable)
			compute_table(cfg, true, &cfg->scores[1]);
	}
	return &cfg->scores[promoted];
}

struct score *scores_of(struct cluster_config *cfg, xmlNode *rsc, bool promoted)
{
	GHashTable *table = table_of(cfg, promoted)->list;
	/* The first member of a group has the scores of the whole group. */
	const char *id = cibxml_id(cibxml_is(rsc, "bundle") ? rsc : dom_find(rsc, "primitive"));

	return table != nullptr && id != nullptr ? g_hash_table_lookup(table, id) : nullptr;
}

int scores_on(const struct score *list, const char *node)
{
	for (ARRAY_EACH(score, list))
		if (cluster_same_name(score->node, node))
			return score->value;
	return -SCORE_INFINITY;
}

static void add_plain(const struct cluster_config *cfg, const char *rsc, bool bans,
		      struct findings *out)
{
	for (CIBXML_EACH(l, cfg->constraints, "rsc_location")) {
		const xmlNode *rule = dom_find(l, "rule");

		if (!cibxml_has(l, "rsc", rsc) || move_leftover_is(l) || drbd_fence_is(l))
			continue;
		if (!bans ||
		    cibvalue_score(cibxml_attribute(rule != nullptr ? rule : l, "score")) < 0)
			finding_add_id(out, cibxml_id(l));
	}
}

/* Like add_plain(), but let crm_resource resolve sets, tags, templates and patterns. */
static void add_ids(const struct cluster_config *cfg, const char *cib, const char *rsc, bool bans,
		    struct findings *out)
{
	xmlNode *shown = simulate_constraints(cib, rsc);
	const xmlNode *list = dom_find(shown, "constraints");

	/* crm_resource lists the constraints in reverse order. */
	for (const xmlNode *l = list != nullptr ? list->last : nullptr; l != nullptr; l = l->prev) {
		const xmlNode *by;

		if (!cibxml_is(l, "rsc_location") ||
		    (bans && cibvalue_score(cibxml_attribute(l, "score")) >= 0))
			continue;
		/* For a constraint with a rule, crm_resource shows the rule's id. */
		by = cibxml_find(cfg->by_id, cibxml_id(l));
		while (by != nullptr && !cibxml_is(by, "rsc_location"))
			by = by->parent;
		finding_add_id(out, cibxml_id(by != nullptr ? by : l));
	}
	cibxml_free(shown);
}

void scores_add_ids(struct cluster_config *cfg, xmlNode *rsc, bool bans, struct findings *out)
{
	bool plain = true;

	/* crm_resource is slow. It is not needed if every location names a resource directly. */
	for (CIBXML_EACH(l, cfg->constraints, "rsc_location"))
		plain = plain && cluster_resource(cfg, cibxml_attribute(l, "rsc")) != nullptr;
	if (plain) {
		add_plain(cfg, cibxml_id(rsc), bans, out);
		return;
	}
	add_ids(cfg, table_of(cfg, false)->cib, cibxml_id(rsc), bans, out);
	if (cluster_is_promotable(cfg, rsc))
		add_ids(cfg, table_of(cfg, true)->cib, cibxml_id(rsc), bans, out);
}
