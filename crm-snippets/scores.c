/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crm-snippets/scores.h"

#include <stdlib.h>
#include <string.h>

#include "base/util.h"
#include "crm-snippets/rules/rules.h"
#include "crm-snippets/simulate.h"
#include "crm-snippets/text.h"
#include "crm-snippets/trial.h"

struct score_table {
	xmlDoc *shown;	    /* owns the names of nodes */
	xmlHashTable *list; /* by the id of a primitive or bundle */
	char cib[SCRATCH_SIZE];
};

struct scores {
	struct score_table all;
	struct score_table promoted; /* by constraints for the promoted role */
	/* Each location constraint names a resource itself, and not a set, a tag, a template or a
	 * pattern. Then Pacemaker need not be asked which of them are about one resource: that
	 * takes its time, and there may be thousands. */
	bool plain;
};

/* Make of a constraint for the promoted role one for the resource.  returns: false: it is none. */
static bool take_role_away(xmlNode *constraint)
{
	bool promoted = false;

	for (xmlNode *x = constraint; x != NULL; x = facts_next(constraint, x)) {
		promoted = promoted || facts_is_promoted(facts_attribute(x, "role"));
		xmlUnsetProp(x, facts_xml("role"));
	}
	return promoted;
}

/* Is it about a passing state, capacity or an agent's opinion, and not where a resource may run? */
static bool is_passing(const xmlNode *pair)
{
	static const char *const names[] = { "standby", "maintenance", "placement-strategy",
					     "container" };
	const char *name = facts_is_named(pair, "nvpair") ? facts_attribute(pair, "name") : NULL;

	for (size_t i = 0; name != NULL && i < ARRAY_SIZE(names); i++)
		if (strcmp(name, names[i]) == 0)
			return true;
	return name != NULL &&
	       (strncmp(name, "#health", 7) == 0 || strncmp(name, "master-", 7) == 0);
}

/* Does a location go with the node that leads the cluster, whichever that is? */
static bool follows_leader(xmlNode *location)
{
	for (xmlNode *x = location; x != NULL; x = facts_next(location, x))
		if (facts_says(x, "attribute", "#is_dc"))
			return true;
	return false;
}

/* Leave only what says where a resource may run by itself; what a move or DRBD has left has a rule
 * of its own. */
static void strip(xmlNode *cib, bool promoted)
{
	xmlNode *next;

	for (xmlNode *x = cib; x != NULL; x = next) {
		bool constraint = x->type == XML_ELEMENT_NODE &&
				  facts_is_named(x->parent, "constraints");

		if ((constraint && (!facts_is_named(x, "rsc_location") || follows_leader(x) ||
				    move_leftover_is(x) || drbd_fence_is(x) ||
				    (promoted && !take_role_away(x)))) ||
		    is_passing(x)) {
			next = facts_after(cib, x);
			facts_remove(x);
		} else {
			next = facts_next(cib, x);
		}
	}
}

/* Instances of clones have a number behind, and each is kept from where the ones before it are: a
 * clone's score is the highest of theirs. */
static void add_score(struct score_table *t, const xmlNode *x)
{
	const char *shown = facts_xml_id(x), *node = facts_attribute(x, "node");
	const xmlChar *id = facts_xml(text_make("%.*s", (int)strcspn(shown, ":"), shown));
	struct score_list *list = xmlHashLookup(t->list, id);
	int value = cibvalue_score(facts_attribute(x, "score"));
	size_t i = 0;

	if (list == NULL) {
		list = facts_grow(NULL, 1, sizeof(*list));
		(void)xmlHashAddEntry(t->list, id, list);
	}
	while (i < list->count && !facts_name_is(list->score[i].node, node))
		i++;
	if (i == list->count) {
		list->score = facts_grow(list->score, ++list->count, sizeof(*list->score));
		list->score[i] = (struct score){ node, value };
	} else if (strchr(shown, ':') != NULL && value > list->score[i].value) {
		list->score[i].value = value;
	}
}

static void ask(const struct facts *f, bool promoted, struct score_table *t)
{
	xmlDoc *cib = simulate_copy(f, true);
	xmlNode *root;

	strip(xmlDocGetRootElement(cib), promoted);
	scratch_save(cib, t->cib);
	xmlFreeDoc(cib);
	trial_show("computing where resources may run", promoted, 2);
	t->shown = simulate(t->cib, NULL);
	trial_show("", 0, 0);
	t->list = xmlHashCreate(1024);
	root = xmlDocGetRootElement(t->shown);
	for (xmlNode *x = root; x != NULL; x = facts_next(root, x)) {
		const char *by = facts_attribute(x, "function");

		/* What it shows for groups and clones is about a part of the constraints. */
		if (facts_is_named(x, "node_weight") && by != NULL &&
		    (strstr(by, "primitive_") != NULL || strstr(by, "bundle_") != NULL))
			add_score(t, x);
	}
}

static struct scores *scores_take(struct facts *f)
{
	if (f->scores != NULL)
		return f->scores;
	f->scores = facts_grow(NULL, 1, sizeof(*f->scores));
	ask(f, false, &f->scores->all);
	if (facts_has_promotable(f))
		ask(f, true, &f->scores->promoted);
	f->scores->plain = true;
	for (size_t i = 0; i < f->location.count; i++)
		if (facts_resource(f, facts_attribute(f->location.node[i], "rsc")) == NULL)
			f->scores->plain = false;
	return f->scores;
}

static void free_list(void *list, const xmlChar *unused)
{
	(void)unused;
	free(((struct score_list *)list)->score);
	free(list);
}

void scores_free(struct scores *s)
{
	if (s == NULL)
		return;
	xmlHashFree(s->all.list, free_list);
	xmlHashFree(s->promoted.list, free_list);
	xmlFreeDoc(s->all.shown);
	xmlFreeDoc(s->promoted.shown);
	free(s);
}

struct score_list scores_of(struct facts *f, xmlNode *rsc, bool promoted)
{
	const struct scores *s = scores_take(f);
	xmlHashTable *table = promoted ? s->promoted.list : s->all.list;
	/* A group goes where its first member does, with the scores of all. */
	const char *id = facts_xml_id(
		facts_is_named(rsc, "bundle") ? rsc : facts_first(rsc, "primitive"));
	const struct score_list *list = xmlHashLookup(table, facts_xml(id));

	return list != NULL ? *list : (struct score_list){ NULL, 0 };
}

int scores_on(const struct score_list *list, const char *node)
{
	for (size_t i = 0; i < list->count; i++)
		if (facts_name_is(list->score[i].node, node))
			return list->score[i].value;
	return -SCORE_INFINITY;
}

static void add_plain(const struct facts *f, const char *rsc, bool bans, struct finding *x)
{
	for (size_t i = 0; i < f->location.count; i++) {
		xmlNode *l = f->location.node[i], *rule;

		if (!facts_says(l, "rsc", rsc) || move_leftover_is(l) || drbd_fence_is(l))
			continue;
		rule = facts_first(l, "rule");
		if (!bans || cibvalue_score(facts_attribute(rule != NULL ? rule : l, "score")) < 0)
			finding_add_id(x, facts_xml_id(l));
	}
}

/* The same as crm_resource resolves it. */
static void add_ids(const struct facts *f, const char *cib, const char *rsc, bool bans,
		    struct finding *x)
{
	xmlDoc *doc = simulate_constraints(cib, rsc);
	const xmlNode *list = facts_first(xmlDocGetRootElement(doc), "constraints");

	/* It shows the last one first. */
	for (const xmlNode *l = list != NULL ? list->last : NULL; l != NULL; l = l->prev) {
		const xmlNode *by;

		if (!facts_is_named(l, "rsc_location") ||
		    (bans && cibvalue_score(facts_attribute(l, "score")) >= 0))
			continue;
		/* It names the rule where there is one. */
		by = facts_by_id(f, facts_xml_id(l));
		while (by != NULL && !facts_is_named(by, "rsc_location"))
			by = by->parent;
		finding_add_id(x, facts_xml_id(by != NULL ? by : l));
	}
	xmlFreeDoc(doc);
}

void scores_add_ids(struct facts *f, xmlNode *rsc, bool bans, struct finding *x)
{
	const struct scores *s = scores_take(f);

	if (s->plain) {
		add_plain(f, facts_xml_id(rsc), bans, x);
		return;
	}
	add_ids(f, s->all.cib, facts_xml_id(rsc), bans, x);
	if (facts_is_promotable(f, rsc))
		add_ids(f, s->promoted.cib, facts_xml_id(rsc), bans, x);
}
