/* SPDX-License-Identifier: GPL-2.0-or-later */
/* In a split of equal halves the tie-breaker's side lives on: where the service prefers the other
 * side it is stopped there and started again, although nothing was wrong with it. */
#include <stdlib.h>
#include <string.h>

#include "crm-snippets/plan.h"
#include "crm-snippets/rules/rules.h"
#include "crm-snippets/scores.h"
#include "crm-snippets/text.h"
#include "crm-snippets/trial.h"
#include "crm-snippets/workload.h"

/* How a service's preferences and the tie-breaker's meet. */
struct clash {
	bool follows; /* it prefers some node as the tie-breaker does */
	const struct fact_node *liked, *winner;
	int like_score, winner_score; /* below 0: it may not run there */
};

/* Does a service prefer a node to one that the tie-breaker prefers?  Not where ties follow it. */
static bool find_clash(struct facts *f, xmlNode *rsc, struct clash *c)
{
	struct score_list list = scores_of(f, rsc, facts_is_promotable(f, rsc));
	int *score;

	memset(c, 0, sizeof(*c));
	if (f->workload && workload_follows(f, rsc))
		return false;
	score = facts_grow(NULL, f->node_count + 1, sizeof(*score));
	for (size_t i = 0; i < f->node_count; i++)
		score[i] = scores_on(&list, f->node[i].name);
	for (size_t a = 0; a < f->node_count; a++) {
		int like = score[a];

		for (size_t b = 0; b < f->node_count && like >= 0; b++) {
			int win = f->node[b].in_cib ? score[b] : like;

			if (!facts_tie_prefers(f, &f->node[b], &f->node[a]) || like == win)
				continue;
			c->follows = c->follows || win > like;
			/* A node where it may not run says more than one that it likes less. */
			if (like < win || (c->liked != NULL && (c->winner_score < 0 || win >= 0)))
				continue;
			*c = (struct clash){ c->follows, &f->node[a], &f->node[b], like, win };
		}
	}
	free(score);
	return c->liked != NULL;
}

/* The same, unless `workload: auto` makes ties follow it. */
static bool find_open_clash(struct facts *f, xmlNode *rsc, struct clash *c)
{
	return find_clash(f, rsc, c) &&
	       !(f->workload_auto && workload_auto_of(f, rsc) == WORKLOAD_COUNTS);
}

static const char *bind_text(const struct facts *f, const char *id)
{
	enum workload_auto weight = workload_auto_of(f, facts_resource(f, id));

	if (f->workload_auto && weight == WORKLOAD_NEEDS_PRIORITY)
		return text_make("give %s a priority so that ties follow it", id);
	return text_make("%sbind an ocf:qarb:workload to %s so that ties follow it",
			 weight == WORKLOAD_COUNTS ? "set \"workload: auto\", or " : "", id);
}

void tie_breaker_judge(struct facts *f, xmlNode *rsc, struct findings *out)
{
	const char *id = facts_xml_id(rsc), *tie = facts_tie_text(f);
	const char *role = facts_is_promotable(f, rsc) ? " (promoted)" : "";
	struct finding *x;
	struct clash c;

	if (!find_open_clash(f, rsc, &c))
		return;
	x = finding_new(out, SEVERITY_WARNING, NULL);
	scores_add_ids(f, rsc, c.winner_score < 0, x);
	if (c.winner_score < 0) {
		finding_set_reason(
			x, "%s%s may not run on %s, but tie_breaker (%s) decides a tie for %s", id,
			role, c.winner->name, tie, c.winner->name);
		finding_set_remedy(
			x,
			"choose a tie_breaker that decides for a node of %s (tie_breaker: "
			"%s), or %s",
			id, f->tie == FACT_TIE_HIGHEST ? "lowest" : "highest", bind_text(f, id));
		return;
	}
	finding_set_reason(x,
			   "%s%s prefers %s (%s) to %s (%s), but tie_breaker (%s) decides a tie "
			   "between them for %s",
			   id, role, c.liked->name, facts_score_text(c.like_score), c.winner->name,
			   facts_score_text(c.winner_score), tie, c.winner->name);
	finding_set_remedy(x, "let the scores fall in tie_breaker's direction, or %s",
			   bind_text(f, id));
}

/* Advise the command only if its plan passes. */
static void advise(struct facts *f, const char *id, uint64_t until_ms, struct finding *x)
{
	struct plan p = { .rsc = id, .policy = PLAN_FOLLOW, .until_ms = until_ms };
	bool tried = trial_of(f) != NULL && trial_work_ms() < until_ms;
	const char *why = tried ? plan_make(f, &p) : NULL;

	if (!tried || p.late)
		finding_set_remedy(
			x,
			"%s; a change of its scores was not simulated, because that takes too long",
			bind_text(f, id));
	else if (why != NULL)
		finding_set_remedy(x, "%s; scores in tie_breaker's direction are refused: %s",
				   bind_text(f, id), why);
	else
		finding_set_remedy(x,
				   "let the scores fall in tie_breaker's direction (qarb-crm "
				   "generate --resource %s --policy follow-tie-breaker), or %s",
				   text_word(id), bind_text(f, id));
	plan_free(&p);
	trial_show("", 0, 0);
}

bool tie_breaker_is_shared(struct facts *f)
{
	bool follows = false, against = false;

	for (size_t i = 0; i < f->service.count; i++) {
		struct clash c;

		if (find_clash(f, f->service.node[i], &c))
			against = against || c.winner_score >= 0;
		else
			follows = follows || c.follows;
	}
	return follows && against;
}

void tie_breaker_location_judge(struct facts *f, struct findings *out)
{
	bool shared = tie_breaker_is_shared(f);
	uint64_t until_ms = trial_work_ms() + TRIAL_REMEDY_MS;
	struct fact_list against = { NULL, 0 };
	struct finding *x;

	for (size_t i = 0; i < f->service.count; i++) {
		xmlNode *rsc = f->service.node[i];
		struct clash c;
		bool by_scores = find_open_clash(f, rsc, &c) && c.winner_score >= 0;

		if (by_scores && shared)
			facts_list_add(&against, rsc);
		else
			tie_breaker_judge(f, rsc, out);
		if (by_scores && !shared)
			advise(f, facts_xml_id(rsc), until_ms, &out->finding[out->count - 1]);
	}
	if (against.count == 0)
		return;
	/* Some services are on the tie-breaker's side and some are not, as somebody wanted it. */
	x = finding_new(out, SEVERITY_INFO, NULL);
	for (size_t i = 0; i < against.count; i++)
		finding_add_id(x, facts_xml_id(against.node[i]));
	finding_set_reason(
		x,
		"the services prefer different nodes: a tie interrupts those that prefer "
		"another one than tie_breaker does (%zu)",
		against.count);
	finding_set_remedy(
		x, "nothing, if they share the nodes on purpose; with %s wins",
		f->workload_auto
			? "a priority for each, the half with the higher sum"
			: "an ocf:qarb:workload bound to each, the half with more of them");
	free(against.node);
}
