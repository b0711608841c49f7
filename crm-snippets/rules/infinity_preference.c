/* SPDX-License-Identifier: GPL-2.0-or-later */
/* INFINITY is no preference: nothing outweighs it, and bans on all other nodes leave no place to
 * fail over to. */
#include "crm-snippets/rules/rules.h"
#include "crm-snippets/scores.h"
#include "crm-snippets/trial.h"

static const char *only_node(struct facts *f, xmlNode *rsc)
{
	struct score_list list = scores_of(f, rsc, false);
	const char *only = NULL;

	for (size_t i = 0; i < list.count; i++) {
		if (list.score[i].value < 0)
			continue;
		if (only != NULL && !facts_name_is(only, list.score[i].node))
			return NULL;
		only = list.score[i].node;
	}
	return f->node_count > 1 ? only : NULL;
}

const char *infinity_wanted_node(struct facts *f, xmlNode *rsc)
{
	const char *wanted = NULL;

	for (int promoted = 0; promoted < 2; promoted++) {
		struct score_list list = scores_of(f, rsc, promoted != 0);

		for (size_t i = 0; i < list.count; i++)
			if (list.score[i].value >= SCORE_INFINITY)
				wanted = list.score[i].node;
	}
	return wanted;
}

void infinity_judge(struct facts *f, xmlNode *rsc, struct findings *out)
{
	const char *id = facts_xml_id(rsc), *only = only_node(f, rsc), *other = only, *more = "";
	struct finding *x;

	if (only == NULL || !facts_is_service(f, rsc))
		return;
	x = finding_new(out, SEVERITY_ERROR, NULL);
	scores_add_ids(f, rsc, true, x);
	for (size_t i = 0; i < f->node_count && other == only; i++)
		if (!facts_name_is(f->node[i].name, only))
			other = f->node[i].name;
	finding_set_reason(x, "%s may run on %s alone: there is nowhere to fail over to", id, only);
	if (x->id_count != 0) {
		finding_set_remedy(x, "remove what forbids the other nodes, or give it a score of "
				      "0 or more");
		return;
	}
	scores_add_ids(f, rsc, false, x);
	for (size_t i = 0; i < x->id_count; i++)
		if (facts_says(facts_by_id(f, x->xml_id[i]), "resource-discovery", "exclusive"))
			more = " and resource-discovery=exclusive";
	finding_set_remedy(x, "add a location constraint for %s on %s, with a score of 0 or more%s",
			   id, other, more);
}

void infinity_preference_judge(struct facts *f, struct findings *out)
{
	const struct trial *trial = trial_of(f);

	for (size_t i = 0; i < f->service.count; i++) {
		xmlNode *rsc = f->service.node[i];
		const char *id = facts_xml_id(rsc), *wanted = infinity_wanted_node(f, rsc);

		infinity_judge(f, rsc, out);
		for (size_t k = 0; trial != NULL && k < trial->count; k++) {
			const struct trial_step *s = &trial->step[k];
			struct finding *x;

			if (wanted == NULL || only_node(f, rsc) != NULL ||
			    s->event != TRIAL_RETURNS || !facts_name_is(s->node, wanted) ||
			    !trial_interrupts(s, id))
				continue;
			x = finding_new(out, SEVERITY_WARNING, NULL);
			scores_add_ids(f, rsc, false, x);
			finding_set_reason(
				x,
				"%s prefers %s by INFINITY, which no stickiness outweighs: when %s "
				"returns, %s moves back to it and is stopped for that",
				id, wanted, wanted, id);
			finding_set_remedy(x, "replace INFINITY by a finite score, and set "
					      "resource-stickiness above it");
		}
	}
}
