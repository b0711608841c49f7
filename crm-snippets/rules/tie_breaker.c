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
	int *score = nullptr;

	*c = (struct clash){ .liked = nullptr };
	if (cfg->workload && workload_follows(cfg, rsc))
		return false;
	for (ARRAY_EACH(n, cfg->node))
		*ARRAY_APPEND(score) = scores_on(list, n->name);
	for (size_t a = 0; score != nullptr && a < array_count(score); a++) {
		int like = score[a];

		for (size_t b = 0; b < array_count(score) && like >= 0; b++) {
			int win = cfg->node[b].xml != nullptr ? score[b] : like;

			if (!cluster_tie_prefers(cfg, &cfg->node[b], &cfg->node[a]) || like == win)
				continue;
			c->follows = c->follows || win > like;
			/* If there are both a ban and a lower score, report the ban. */
			if (like < win ||
			    (c->liked != nullptr && (c->winner_score < 0 || win >= 0)))
				continue;
			*c = (struct clash){ c->follows, &cfg->node[a], &cfg->node[b], like, win };
		}
	}
	return c->liked != nullptr;
}

/* Like find_clash(), but also ignore services that have a weight from "workload: auto". */
static bool find_open_clash(struct cluster_config *cfg, xmlNode *rsc, struct clash *c)
{
	return find_clash(cfg, rsc, c) &&
	       !(cfg->workload_auto && workload_auto_of(cfg, rsc) == WORKLOAD_COUNTS);
}

bool tie_breaker_clashes_by_scores(struct cluster_config *cfg, xmlNode *rsc)
{
	struct clash c;

	return find_open_clash(cfg, rsc, &c) && c.winner_score >= 0;
}

/* With "workload: auto", no priority of another service outweighs a promoted role. */
const char *tie_breaker_role_exception(const struct cluster_config *cfg)
{
	if (cfg->workload_auto && cfg->has_promotable)
		return " (but a promoted role ranks first)";
	return "";
}

const char *tie_breaker_bind_text(const struct cluster_config *cfg, const char *id)
{
	enum workload_auto weight = workload_auto_of(cfg, cluster_resource(cfg, id));

	if (!cfg->qarb)
		return "use qarb with a witness or a disk, so that weights can decide a tie";
	if (cfg->workload_auto && weight == WORKLOAD_NEEDS_PRIORITY)
		return text_make("give %s a priority so that its node wins a tie%s", id,
				 tie_breaker_role_exception(cfg));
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
		finding_add(out, SEVERITY_WARNING, nullptr,
			    "%s%s may not run on %s, but tie_breaker (%s) lets %s win a tie", id,
			    role, c.winner->name, tie, c.winner->name);
		finding_remedy(out,
			       "choose a tie_breaker that prefers a node where %s may run "
			       "(tie_breaker: %s), or %s",
			       id, cfg->tie_highest ? "lowest" : "highest",
			       tie_breaker_bind_text(cfg, id));
	} else {
		finding_add(out, SEVERITY_WARNING, nullptr,
			    "%s%s prefers %s (%s) to %s (%s), but tie_breaker (%s) lets %s win "
			    "a tie between them",
			    id, role, c.liked->name, cluster_score_text(c.like_score),
			    c.winner->name, cluster_score_text(c.winner_score), tie,
			    c.winner->name);
		finding_remedy(out, "make the scores follow tie_breaker, or %s",
			       tie_breaker_bind_text(cfg, id));
	}
	scores_add_ids(cfg, rsc, c.winner_score < 0, out);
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
