/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * With end_consensus, totem waits for token + consensus when the network is cut. No write to the
 * CIB completes in that time, but operations go on. The agents of promotable clones write their
 * promotion scores, so they block. If they time out, Pacemaker restarts a healthy service.
 */
#include "crm-snippets/rules/rules.h"

enum {
	TIMEOUTS_DEFAULT_MS = 20000, /* Pacemaker's timeout for an operation */
	TIMEOUTS_MARGIN_S = 9,	     /* for the new membership, and for the operation itself */
};

/* The operations of one primitive whose timeouts are too short. */
struct timeouts {
	const struct cluster_config *cfg;
	uint32_t stall_ms;
	const char *text;
	xmlNode **op;
};

/* in: op, nullptr for an operation that is not configured. */
static long long timeouts_of(const struct cluster_config *cfg, const xmlNode *op)
{
	const xmlNode *defaults = cibxml_child(cfg->configuration, "op_defaults");
	const char *text = cibxml_attribute(op, "timeout");

	if (text == nullptr)
		text = cibxml_setting(cfg->by_id, op, "meta_attributes", "timeout", nullptr);
	if (text == nullptr)
		text = cibxml_setting(cfg->by_id, defaults, "meta_attributes", "timeout", nullptr);
	return cibvalue_ms(text) > 0 ? cibvalue_ms(text) : TIMEOUTS_DEFAULT_MS;
}

static void timeouts_judge(struct timeouts *t, const char *name, xmlNode *op)
{
	long long timeout_ms = timeouts_of(t->cfg, op);

	if (timeout_ms > t->stall_ms)
		return;
	t->text = text_join(t->text, ", ",
			    text_make("%s %.10g s", name, (double)timeout_ms / 1000));
	if (op != nullptr)
		*ARRAY_APPEND(t->op) = op;
}

/* Judge the operations of this name. in: owner, a primitive, a template or nullptr.
 * returns: whether it has such an operation. */
static bool timeouts_judge_all(struct timeouts *t, const xmlNode *owner, const char *name)
{
	const xmlNode *operations = cibxml_resolve(t->cfg->by_id,
						   cibxml_child(owner, "operations"));
	bool found = false;

	for (CIBXML_EACH(op, operations, "op")) {
		if (!cibxml_has(op, "name", name) ||
		    cibvalue_truth(cibxml_attribute(op, "enabled")) == 0)
			continue;
		found = true;
		timeouts_judge(t, name, op);
	}
	return found;
}

static void timeouts_check_primitive(struct timeouts *t, const xmlNode *rsc, struct findings *out)
{
	static const char *const names[] = { "monitor", "start",  "stop",
					     "promote", "demote", "notify" };
	const xmlNode *template = cibxml_template(t->cfg->by_id, rsc);
	bool notified = cibvalue_truth(cluster_meta(t->cfg, rsc, "notify", nullptr)) == 1;

	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		if (text_is_one_of(names[i], "notify") && !notified)
			continue;
		if (!timeouts_judge_all(t, rsc, names[i]) &&
		    !timeouts_judge_all(t, template, names[i]))
			timeouts_judge(t, names[i], nullptr);
	}
	if (t->text[0] == 0)
		return;
	finding_add(out, SEVERITY_WARNING, cibxml_id(rsc),
		    "end_consensus is on, so a cut of the network blocks the CIB for %.10g s: %s "
		    "can time out and be restarted although it is healthy (%s)",
		    (double)t->stall_ms / 1000, cibxml_id(rsc), t->text);
	finding_add_ids(out, t->op);
	finding_remedy(out,
		       "raise these timeouts to %u s or more, or run: qarbctl timing --apply "
		       "--profile=fast",
		       (t->stall_ms + 999) / 1000 + TIMEOUTS_MARGIN_S);
}

static bool timeouts_is_promotable(const struct cluster_config *cfg, const xmlNode *rsc)
{
	const xmlNode *bundle = cibxml_is(rsc->parent, "bundle") ? rsc->parent : nullptr;

	for (const xmlNode *x = bundle; x != nullptr; x = cibxml_walk(bundle, x))
		if (cibvalue_number(cibxml_attribute(x, "promoted-max"), 0) > 0)
			return true;
	return cluster_is_promotable(cfg, rsc);
}

void end_consensus_timeouts_check(struct cluster_config *cfg, struct findings *out)
{
	if (!cfg->end_consensus)
		return;
	for (DOM_EACH(rsc, cfg->resources, "primitive")) {
		struct timeouts t = { .cfg = cfg, .stall_ms = cfg->detection_ms, .text = "" };

		if (timeouts_is_promotable(cfg, rsc))
			timeouts_check_primitive(&t, rsc, out);
	}
}
