/* SPDX-License-Identifier: GPL-2.0-or-later */
/* In a split into equal halves, the tie-breaker's half wins. A healthy service that prefers the
 * other half is interrupted. */
#include "crm-snippets/rules/rules.h"

/* How a service's preferences compare with the tie-breaker's. */
struct clash {
	bool follows; /* they agree on at least one pair of nodes */
	const struct cluster_node *liked, *winner;
	int like_score, winner_score; /* negative if the service may not run there */
};

/* Does a service prefer a node that loses a tie? Ignore services that have a workload agent. */
static bool find_clash(struct cluster_config *cfg, xmlNode *rsc, struct clash *c)
{
	struct score *list = scores_of(cfg, rsc, cluster_is_promotable(cfg, rsc));
	int *score = NULL;

	*c = (struct clash){ .liked = NULL };
	if (cfg->workload && workload_follows(cfg, rsc))
		return false;
	for (ARRAY_EACH(n, cfg->node))
		*ARRAY_APPEND(score) = scores_on(list, n->name);
	for (size_t a = 0; score != NULL && a < array_count(score); a++) {
		int like = score[a];

		for (size_t b = 0; b < array_count(score) && like >= 0; b++) {
			int win = cfg->node[b].xml != NULL ? score[b] : like;

			if (!cluster_tie_prefers(cfg, &cfg->node[b], &cfg->node[a]) || like == win)
				continue;
			c->follows = c->follows || win > like;
			/* If there are both a ban and a lower score, report the ban. */
			if (like < win || (c->liked != NULL && (c->winner_score < 0 || win >= 0)))
				continue;
			*c = (struct clash){ c->follows, &cfg->node[a], &cfg->node[b], like, win };
		}
	}
	return c->liked != NULL;
}

/* Like find_clash(), but also ignore services that have a weight from "workload: auto". */
static bool find_open_clash(struct cluster_config *cfg, xmlNode *rsc, struct clash *c)
{
	return find_clash(cfg, rsc, c) &&
	       !(cfg->workload_auto && workload_auto_of(cfg, rsc) == WORKLOAD_COUNTS);
}

/* With "workload: auto", no priority of another service outweighs a promoted role. */
static const char *role_exception(const struct cluster_config *cfg)
{
	if (cfg->workload_auto && cfg->has_promotable)
		return " (but a promoted role ranks first)";
	return "";
}

static const char *bind_text(const struct cluster_config *cfg, const char *id)
{
	enum workload_auto weight = workload_auto_of(cfg, cluster_resource(cfg, id));

	if (!cfg->qarb)
		return "use qarb with a witness or a disk, so that weights can decide a tie";
	if (cfg->workload_auto && weight == WORKLOAD_NEEDS_PRIORITY)
		return text_make("give %s a priority so that its node wins a tie%s", id,
				 role_exception(cfg));
	return text_make("%sbind an ocf:qarb:workload to %s %sso that its node wins a tie",
			 weight == WORKLOAD_COUNTS ? "run 'qarbctl set workload=auto', or " : "",
			 id, cfg->workload ? "" : "and run 'qarbctl set workload=agent', ");
}

void tie_breaker_check_service(struct cluster_config *cfg, xmlNode *rsc, struct findings *out)
{
	const char *id = cibxml_id(rsc), *tie = cfg->tie_highest ? "highest" : "lowest";
	const char *role = cluster_is_promotable(cfg, rsc) ? " (promoted)" : "";
	struct clash c;

	if (!find_open_clash(cfg, rsc, &c))
		return;
	if (cfg->tie_node != 0)
		tie = text_make("node %u", cfg->tie_node);
	if (c.winner_score < 0) {
		finding_add(out, SEVERITY_WARNING, NULL,
			    "%s%s may not run on %s, but tie_breaker (%s) lets %s win a tie", id,
			    role, c.winner->name, tie, c.winner->name);
		finding_remedy(out,
			       "choose a tie_breaker that prefers a node where %s may run "
			       "(tie_breaker: %s), or %s",
			       id, cfg->tie_highest ? "lowest" : "highest", bind_text(cfg, id));
	} else {
		finding_add(out, SEVERITY_WARNING, NULL,
			    "%s%s prefers %s (%s) to %s (%s), but tie_breaker (%s) lets %s win "
			    "a tie between them",
			    id, role, c.liked->name, cluster_score_text(c.like_score),
			    c.winner->name, cluster_score_text(c.winner_score), tie,
			    c.winner->name);
		finding_remedy(out, "make the scores follow tie_breaker, or %s",
			       bind_text(cfg, id));
	}
	scores_add_ids(cfg, rsc, c.winner_score < 0, out);
}

/* Recommend "qarb-crm generate" only if it would not refuse. */
static void advise_generate(struct cluster_config *cfg, const char *id, uint64_t until_ms,
			    struct findings *out)
{
	struct plan p = { .rsc = id, .policy = PLAN_FOLLOW, .until_ms = until_ms };
	bool tried = trial_of(cfg) != NULL && trial_cpu_ms() < until_ms;
	const char *why = tried ? plan_make(cfg, &p) : NULL;

	if (!tried || p.late)
		finding_remedy(out,
			       "%s; a change of its scores was not simulated, because that "
			       "would take too long",
			       bind_text(cfg, id));
	else if (why != NULL)
		finding_remedy(out, "%s; its scores cannot be made to follow tie_breaker: %s",
			       bind_text(cfg, id), why);
	else
		finding_remedy(out,
			       "make the scores follow tie_breaker (qarb-crm generate "
			       "--resource %s --policy follow-tie-breaker), or %s",
			       text_word(id), bind_text(cfg, id));
	plan_free(&p);
	trial_progress("", 0, 0);
}

bool tie_breaker_is_shared(struct cluster_config *cfg)
{
	bool follows = false, against = false;

	for (size_t i = 0; i < array_count(cfg->service); i++) {
		struct clash c;

		if (find_clash(cfg, cfg->service[i], &c))
			against = against || c.winner_score >= 0;
		else
			follows = follows || c.follows;
	}
	return follows && against;
}

void tie_breaker_location_check(struct cluster_config *cfg, struct findings *out)
{
	bool shared = tie_breaker_is_shared(cfg);
	uint64_t until_ms = trial_cpu_ms() + TRIAL_REMEDY_MS;
	xmlNode **against = NULL;

	for (size_t i = 0; i < array_count(cfg->service); i++) {
		xmlNode *rsc = cfg->service[i];
		struct clash c;
		bool by_scores = find_open_clash(cfg, rsc, &c) && c.winner_score >= 0;

		if (by_scores && shared)
			*ARRAY_APPEND(against) = rsc;
		else
			tie_breaker_check_service(cfg, rsc, out);
		if (by_scores && !shared)
			advise_generate(cfg, cibxml_id(rsc), until_ms, out);
	}
	if (against == NULL)
		return;
	/* The services are spread over the nodes, probably on purpose. */
	finding_add(out, SEVERITY_INFO, NULL,
		    "the services prefer different nodes, and %zu of them would be interrupted "
		    "in a tie because of scores that contradict tie_breaker",
		    array_count(against));
	finding_add_ids(out, against);
	finding_remedy(out, "none is needed if they are spread on purpose. If each has %s wins%s",
		       cfg->workload_auto
			       ? "a priority, the half with the higher sum of priorities"
			       : "an ocf:qarb:workload agent, the half with more services",
		       role_exception(cfg));
}
