/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Can a plan be pasted as one command of pcs or crm for each change? Pacemaker acts after each of
 * them, and each must do exactly what was simulated. */
#include "crm-snippets/rules/rules.h"

/* The tools write into a set of their own choice, which may be shared or have a rule. pcs has
 * another command for a bundle, which differs between its versions. */
static bool has_plain_meta(xmlNode *rsc)
{
	xmlNode *set = cibxml_child(rsc, "meta_attributes");

	return !cibxml_is(rsc, "bundle") && cibxml_next(set) == nullptr &&
	       cibxml_attribute(set, "score") == nullptr;
}

/* When pcs adds a location, it deletes all others of that resource and node. */
static bool shares_node(const struct plan *p, const struct plan_change *c)
{
	for (CIBXML_EACH(x, p->next.constraints, "rsc_location"))
		if (cibxml_has(x, "rsc", p->rsc) && cibxml_has(x, "node", c->node) &&
		    !cibxml_has(x, "id", c->id))
			return true;
	return false;
}

/* Make one change in a copy of the CIB. returns: why no command can make it, or nullptr. */
static const char *paste_change(const struct plan *p, const struct plan_change *c, xmlNode *cib)
{
	xmlNode *old;

	switch (c->kind) {
	case PLAN_SET_STICKINESS:
		if (!has_plain_meta(cluster_resource(&p->next, c->rsc)))
			return text_make("could miss the stickiness of %s", c->rsc);
		simulate_set_meta(dom_find_with(dom_find(cib, "resources"), "id", c->rsc),
				  "resource-stickiness", cluster_score_text(c->score));
		break;
	case PLAN_REMOVE_LOCATION:
		old = dom_find_with(dom_find(cib, "constraints"), "id", c->id);
		/* The upgrade to a newer schema splits a constraint that has several rules. */
		if (old == nullptr)
			return "cannot be simulated";
		if (plan_discovery_of(old) != nullptr)
			return text_make("would lift the resource-discovery of %s for a while",
					 c->id);
		cibxml_remove(old);
		break;
	case PLAN_ADD_LOCATION:
		if (!p->promoted && shares_node(p, c))
			return text_make("could delete another location of %s", p->rsc);
		simulate_set_location(&p->next, cib, p->rsc, c->node, c->score);
		break;
	}
	return nullptr;
}

/* returns: the first operation on a service that this CIB causes, or nullptr. */
static const char *first_operation(const struct cluster_config *cfg, const xmlNode *cib)
{
	struct trial_step s = { .event = TRIAL_START };

	(void)trial_step(cfg, cibxml_copy(cib), &s);
	trial_step_free(&s);
	for (ARRAY_EACH(op, s.operation))
		if (op->primitive == nullptr || cluster_has_service(cfg, op->primitive))
			return text_make("would %s", transition_text(op));
	return nullptr;
}

const char *paste_find_harm(struct cluster_config *cfg, const struct plan *p)
{
	xmlNode *cib = scratch_read(trial_of(cfg)->step[0].cib);
	size_t count = array_count(p->change);
	const char *harm = nullptr;

	for (size_t i = 0; i < count && harm == nullptr; i++) {
		trial_progress("simulating each command", i, count);
		harm = paste_change(p, &p->change[i], cib);
		/* The result of the last command is the plan, which was judged already. */
		if (harm == nullptr && i + 1 < count)
			harm = first_operation(cfg, cib);
	}
	trial_progress("", 0, 0);
	cibxml_free(cib);
	return harm;
}
