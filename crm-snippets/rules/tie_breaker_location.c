/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The rule tie-breaker-location. Its remedy tries a plan, and plans use tie_breaker.c. */
#include "crm-snippets/rules/rules.h"

/* Recommend "qarb-crm generate" only if it would not refuse. */
static void advise_generate(struct cluster_config *cfg, const char *id, uint64_t until_ms,
			    struct findings *out)
{
	struct plan p = { .rsc = id, .policy = PLAN_FOLLOW, .until_ms = until_ms };
	bool tried = trial_of(cfg) != nullptr && trial_cpu_ms() < until_ms;
	const char *why = tried ? plan_make(cfg, &p) : nullptr;

	if (!tried || p.late)
		finding_remedy(out,
			       "%s; a change of its scores was not simulated, because that "
			       "would take too long",
			       tie_breaker_bind_text(cfg, id));
	else if (why != nullptr)
		finding_remedy(out, "%s; its scores cannot be made to follow tie_breaker: %s",
			       tie_breaker_bind_text(cfg, id), why);
	else
		finding_remedy(out,
			       "make the scores follow tie_breaker (qarb-crm generate "
			       "--resource %s --policy follow-tie-breaker), or %s",
			       text_word(id), tie_breaker_bind_text(cfg, id));
	plan_free(&p);
	trial_progress("", 0, 0);
}

void tie_breaker_location_check(struct cluster_config *cfg, struct findings *out)
{
	bool shared = tie_breaker_is_shared(cfg);
	uint64_t until_ms = trial_cpu_ms() + TRIAL_REMEDY_MS;
	xmlNode **against = nullptr;

	for (size_t i = 0; i < array_count(cfg->service); i++) {
		xmlNode *rsc = cfg->service[i];
		bool by_scores = tie_breaker_clashes_by_scores(cfg, rsc);

		if (by_scores && shared)
			*ARRAY_APPEND(against) = rsc;
		else
			tie_breaker_check_service(cfg, rsc, out);
		if (by_scores && !shared)
			advise_generate(cfg, cibxml_id(rsc), until_ms, out);
	}
	if (against == nullptr)
		return;
	/* The services are spread over the nodes, probably on purpose. */
	finding_add(out, SEVERITY_INFO, nullptr,
		    "the services prefer different nodes, and %zu of them would be interrupted "
		    "in a tie because of scores that contradict tie_breaker",
		    array_count(against));
	finding_add_ids(out, against);
	finding_remedy(out, "none is needed if they are spread on purpose. If each has %s wins%s",
		       cfg->workload_auto
			       ? "a priority, the half with the higher sum of priorities"
			       : "an ocf:qarb:workload agent, the half with more services",
		       tie_breaker_role_exception(cfg));
}
