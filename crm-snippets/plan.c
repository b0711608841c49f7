/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crm-snippets/rules/rules.h"

#include <string.h>

/* ---- where in the CIB the stickiness must be set ---- */

/* Choose the set in which to store a meta attribute. Prefer the set that contains the nvpair
 * xml_id, and otherwise take a set without a rule.
 * returns: nullptr if there is no such set, or if a shared set (id-ref) would override it. */
static xmlNode *own_set(xmlNode *rsc, const char *xml_id)
{
	xmlNode *first = nullptr;
	bool shared = false;

	for (CIBXML_EACH(x, rsc, "meta_attributes")) {
		if (cibxml_attribute(x, "id-ref") != nullptr ||
		    dom_find_with(x, "id-ref", xml_id) != nullptr)
			shared = true;
		else if (dom_find_with(x, "id", xml_id) != nullptr)
			return x;
		else if (first == nullptr && dom_find(x, "rule") == nullptr)
			first = x;
	}
	return shared && xml_id != nullptr ? nullptr : first;
}

/* returns: id, with a prefix if the new CIB already uses it. */
static const char *plan_unused_id(const struct plan *p, const char *id)
{
	while (cibxml_find(p->next.by_id, id) != nullptr)
		id = text_make("qarb-%s", id);
	return id;
}

/* Add a set. If there are other sets, the new one gets the highest score to override them. */
static xmlNode *add_set(const struct plan *p, xmlNode *rsc)
{
	const char *id = text_make("%s-meta_attributes", cibxml_id(rsc));

	if (cibxml_child(rsc, "meta_attributes") != nullptr)
		return dom_add(rsc, "meta_attributes", "id",
			       plan_unused_id(p, text_make("qarb-%s", id)), "score", "INFINITY",
			       nullptr);
	return dom_add(rsc, "meta_attributes", "id", plan_unused_id(p, id), nullptr);
}

/* returns: the set's nvpair for resource-stickiness, which is created if necessary. */
static xmlNode *find_pair(const struct plan *p, xmlNode *set, const char *rsc)
{
	for (CIBXML_EACH(x, set, "nvpair"))
		if (cibxml_has(x, "name", "resource-stickiness") && cibxml_id(x) != nullptr)
			return x;
	return dom_add(set, "nvpair", "id",
		       plan_unused_id(p, text_make("qarb-%s-resource-stickiness", rsc)), "name",
		       "resource-stickiness", nullptr);
}

/* Set the stickiness on rsc itself, unless it already has that value. */
static void set_stickiness(struct plan *p, xmlNode *rsc, int wanted)
{
	const char *before_id;
	const char *before = cluster_own_meta(&p->next, rsc, "resource-stickiness", &before_id);
	xmlNode *set, *pair;

	if (before != nullptr && cibvalue_score(before) == wanted)
		return;
	set = own_set(rsc, before_id);
	pair = find_pair(p, set != nullptr ? set : add_set(p, rsc), cibxml_id(rsc));
	*ARRAY_APPEND(p->change) = (struct plan_change){
		.kind = PLAN_SET_STICKINESS,
		.id = cibxml_id(pair),
		.rsc = cibxml_id(rsc),
		/* A copy, because the value is overwritten below. */
		.before = text_copy(before),
		.score = wanted,
	};
	cibxml_set(pair, "value", cluster_score_text(wanted));
}

/* A member's own stickiness overrides that of its group or clone. So set the stickiness wherever a
 * member gets it from. in: rsc, in the new CIB. */
static void plan_stickiness(struct plan *p, xmlNode *rsc, int wanted)
{
	if (cibxml_is(rsc, "bundle")) { /* its content has no stickiness */
		set_stickiness(p, rsc, wanted);
		return;
	}
	for (DOM_EACH(member, rsc, "primitive")) {
		xmlNode *holder = member;

		while (holder != rsc && cluster_own_meta(&p->next, holder, "resource-stickiness",
							 nullptr) == nullptr)
			holder = holder->parent;
		set_stickiness(p, holder, wanted);
	}
}

/* returns: nullptr if every new stickiness takes effect, or else the reason to refuse the plan. */
static const char *plan_check_stickiness(const struct plan *p)
{
	for (ARRAY_EACH(c, p->change)) {
		const char *now = cluster_own_meta(&p->next, cluster_resource(&p->next, c->rsc),
						   "resource-stickiness", nullptr);

		if (c->kind == PLAN_SET_STICKINESS && now != nullptr &&
		    cibvalue_score(now) != c->score)
			return text_make(
				"the stickiness of %s would stay %s: a set of meta attributes that "
				"is shared or has a higher score overrides it",
				c->rsc, now);
	}
	return nullptr;
}

/* ---- the locations, and the whole plan ---- */

enum {
	PLAN_FIRST = 1000,	/* the first node's score; then 500, 400, 300, 200, 100, 99, ... */
	PLAN_STICKINESS = 2000, /* more than any difference between those scores */
	PLAN_NODES_MAX = 100,
};

/* The wanted locations: first the preferred nodes in order, then nodes that get the score 0. */
struct preference {
	size_t count, preferred;
	const char *node[PLAN_NODES_MAX];
	const char *discovery[PLAN_NODES_MAX]; /* nullptr for the default */
	xmlNode **anchor; /* the resources whose stickiness must outweigh these scores */
};

/* Scores for the promoted role are added to the agent's promotion scores. They differ by only 1, so
 * that the agent still decides. */
static int preference_score(const struct plan *p, const struct preference *w, size_t place)
{
	if (place >= w->preferred)
		return 0;
	if (p->promoted)
		return (int)(w->preferred - place);
	if (place == 0)
		return PLAN_FIRST;
	return place <= 5 ? 600 - (int)place * 100 : 105 - (int)place;
}

/* List the nodes in the tie-breaker's order. */
static void preference_by_tie(const struct cluster_config *cfg, struct preference *w)
{
	for (size_t i = 0; i < array_count(cfg->node) && w->count < PLAN_NODES_MAX; i++) {
		size_t at = w->count++;

		for (; at > 0 && cluster_tie_before(cfg, &cfg->node[i],
						    cluster_find_node(cfg, w->node[at - 1]));
		     at--)
			w->node[at] = w->node[at - 1];
		w->node[at] = cfg->node[i].name;
	}
}

[[noreturn]] static void refuse_unknown_node(const struct cluster_config *cfg, const char *name)
{
	const char *known = "";

	for (ARRAY_EACH(n, cfg->node))
		known = text_join(known, ", ", n->name);
	crm_end(COMMAND_FAILED, "--prefer: the cluster has no node '%s'; the nodes are %s", name,
		known);
}

static void preference_by_list(const struct cluster_config *cfg, const char *list,
			       struct preference *w)
{
	while (*list != 0) {
		const char *name = text_before(list, ",");
		const struct cluster_node *n = cluster_find_node(cfg, name);

		if (n == nullptr)
			refuse_unknown_node(cfg, name);
		for (size_t i = 0; i < w->count; i++)
			if (w->node[i] == n->name)
				crm_end(COMMAND_FAILED, "--prefer names %s twice", name);
		if (w->count < PLAN_NODES_MAX)
			w->node[w->count++] = n->name;
		list += strlen(name) + (list[strlen(name)] == ',');
	}
}

/* Drop the nodes where the service may not run, because a preference could allow it there. */
static void preference_allowed(struct cluster_config *cfg, const struct plan *p,
			       struct preference *w)
{
	struct score *list = scores_of(cfg, cluster_resource(cfg, p->rsc), false);
	size_t n = 0;

	for (size_t i = 0; i < w->count; i++) {
		if (scores_on(list, w->node[i]) >= 0)
			w->node[n++] = w->node[i];
		else if (p->prefer != nullptr)
			crm_end(COMMAND_UNSAFE, "refused: --prefer names %s, where %s may not run",
				w->node[i], p->rsc);
	}
	w->count = w->preferred = n;
}

/* The id names qarb, the resource and the node. A character that the schema does not allow in an id
 * becomes a dot. */
static const char *location_id(const struct plan *p, const char *node)
{
	char *id = text_make("qarb-%s-%s-%s", p->promoted ? "promoted" : "location", p->rsc, node);

	for (char *c = id; *c != 0; c++)
		if ((unsigned char)*c < 0x80 && !g_ascii_isalnum(*c) &&
		    strchr("._-", *c) == nullptr)
			*c = '.';
	return plan_unused_id(p, id);
}

const char *plan_discovery_of(const xmlNode *constraint)
{
	const char *value = cibxml_attribute(constraint, "resource-discovery");

	return value != nullptr && strcmp(value, "always") != 0 ? value : nullptr;
}

/* Is this a fixed preference for this resource and role, which the plan replaces? Bans, rules on
 * time or attributes, rules with resource-discovery and leftovers of moves are kept. */
static bool is_replaced(xmlNode *constraint, const struct plan *p)
{
	bool promoted = false;

	if (!cibxml_has(constraint, "rsc", p->rsc) || move_leftover_is(constraint) ||
	    (plan_discovery_of(constraint) != nullptr &&
	     cibxml_attribute(constraint, "node") == nullptr))
		return false;
	for (xmlNode *x = constraint; x != nullptr; x = cibxml_walk(constraint, x)) {
		bool fixed = x == constraint || cibxml_is(x, "rule") ||
			     cibxml_has(x, "attribute", "#uname");

		promoted = promoted || cluster_is_promoted(cibxml_attribute(x, "role"));
		if (!fixed || cibvalue_score(cibxml_attribute(x, "score")) < 0)
			return false;
	}
	return promoted == p->promoted;
}

/* Preserve the side effects of the replaced locations. In an opt-in cluster, a location allows its
 * node. resource-discovery=never disables probes, and "exclusive" excludes all other nodes. */
static void preference_keep(const struct cluster_config *cfg, const struct plan *p,
			    struct preference *w)
{
	bool opt_in = !p->promoted &&
		      cibvalue_truth(cluster_property(cfg, "symmetric-cluster", nullptr)) == 0;

	for (CIBXML_EACH(old, cfg->constraints, "rsc_location")) {
		const char *node = cibxml_attribute(old, "node"),
			   *discovery = plan_discovery_of(old);
		size_t i = 0;

		if (node == nullptr || !is_replaced(old, p) || (discovery == nullptr && !opt_in))
			continue;
		while (i < w->count && !cluster_same_name(node, w->node[i]))
			i++;
		if (i == PLAN_NODES_MAX)
			continue;
		if (i == w->count)
			w->node[w->count++] = node;
		if (w->discovery[i] == nullptr ||
		    cibxml_has(old, "resource-discovery", "exclusive"))
			w->discovery[i] = discovery;
	}
}

/* pcs writes a location for a role as a rule. returns: the only node that it scores, or nullptr. */
static const char *location_node(xmlNode *constraint)
{
	const xmlNode *test = dom_find(constraint, "expression");

	if (cibxml_has(test, "operation", "eq") &&
	    dom_next(constraint, test, "expression") == nullptr)
		return cibxml_attribute(test, "value");
	return cibxml_attribute(constraint, "node");
}

/* Does an existing constraint already give a node its wanted score?
 * returns: the node's index in w, or w->count. */
static size_t preference_index(xmlNode *constraint, const struct plan *p,
			       const struct preference *w)
{
	const xmlNode *rule = cibxml_child(constraint, "rule");
	const char *node = location_node(constraint);
	const char *score = cibxml_attribute(rule != nullptr ? rule : constraint, "score");
	size_t i = 0;

	while (i < w->count && (score == nullptr || !cluster_same_name(node, w->node[i]) ||
				cibvalue_score(score) != preference_score(p, w, i) ||
				(w->discovery[i] != nullptr &&
				 !cibxml_has(constraint, "resource-discovery", w->discovery[i]))))
		i++;
	return i;
}

/* Remove the replaced locations and add the wanted ones. */
static void plan_locations(struct plan *p, const struct preference *w)
{
	xmlNode *section = p->next.constraints, *next;
	bool kept[PLAN_NODES_MAX] = { false };

	for (xmlNode *old = cibxml_child(section, "rsc_location"); old != nullptr; old = next) {
		size_t place = preference_index(old, p, w);

		next = cibxml_next(old);
		if (!is_replaced(old, p))
			continue;
		if (place < w->count && !kept[place]) {
			kept[place] = true;
			continue;
		}
		*ARRAY_APPEND(p->change) = (struct plan_change){ .kind = PLAN_REMOVE_LOCATION,
								 .id = text_copy(cibxml_id(old)) };
		cibxml_remove(old);
	}
	cluster_load(&p->next);
	for (size_t i = 0; i < w->count && section != nullptr; i++) {
		struct plan_change c = { .kind = PLAN_ADD_LOCATION,
					 .id = location_id(p, w->node[i]),
					 .node = w->node[i],
					 .discovery = w->discovery[i],
					 .score = preference_score(p, w, i) };
		xmlNode *x;

		if (kept[i])
			continue;
		*ARRAY_APPEND(p->change) = c;
		x = dom_add(section, "rsc_location", "id", c.id, "rsc", p->rsc, nullptr);
		if (p->promoted)
			cibxml_set(x, "role", p->role);
		cibxml_set(x, "node", c.node);
		cibxml_set(x, "score", cluster_score_text(c.score));
		if (c.discovery != nullptr)
			cibxml_set(x, "resource-discovery", c.discovery);
		cluster_load(&p->next);
	}
}

/* A promoted role has no stickiness of its own. The services that run with it keep it in place. */
static void preference_find_anchors(struct cluster_config *cfg, const struct plan *p,
				    struct preference *w)
{
	xmlNode *rsc = cluster_resource(cfg, p->rsc);
	struct colocation *all;

	if (!p->promoted) {
		*ARRAY_APPEND(w->anchor) = rsc;
		return;
	}
	all = simulate_colocations(cfg, trial_of(cfg)->step[0].cib, rsc);
	for (ARRAY_EACH(c, all))
		if (c->promoted && c->score > 0 && !cluster_is_cloned(c->with))
			*ARRAY_APPEND(w->anchor) = cluster_outermost(c->with);
}

/* No agent runs in a simulation, so it cannot show that a lower stickiness would be enough. */
static bool outweighs_scores(const struct plan *p, const struct preference *w)
{
	for (ARRAY_EACH(x, w->anchor))
		if (cluster_stickiness(&p->next, cluster_resource(&p->next, cibxml_id(*x))) <=
		    preference_score(p, w, 0))
			return false;
	return true;
}

/* Make the changes in a fresh copy of the CIB. in: lowers, replace a higher stickiness, too. */
static void change_copy(const struct cluster_config *cfg, struct plan *p,
			const struct preference *w, int stickiness, bool lowers)
{
	plan_free(p);
	p->change = nullptr;
	p->next = (struct cluster_config){
		.cib = xmlDocGetRootElement(xmlCopyDoc(cfg->cib->doc, 1)), .corosync = cfg->corosync
	};
	cluster_load(&p->next);
	if (p->policy == PLAN_STICKY)
		plan_stickiness(p, cluster_resource(&p->next, p->rsc), stickiness);
	for (ARRAY_EACH(x, w->anchor))
		if (lowers || cluster_stickiness(cfg, *x) < stickiness)
			plan_stickiness(p, cluster_resource(&p->next, cibxml_id(*x)), stickiness);
	/* These come last, so that the stickiness holds the service while its scores change. */
	if (w->count != 0)
		plan_locations(p, w);
}

/* returns: a reason to refuse the plan if a resource may run on a node in `from` but not in
 * `to`. */
static const char *check_allowed(struct cluster_config *from, struct cluster_config *to,
				 const char *harm)
{
	for (xmlNode *x = from->resources->children; x != nullptr; x = x->next) {
		xmlNode *same = cluster_resource(to, cibxml_id(x));
		const struct score *was, *is;

		if (same == nullptr)
			continue;
		was = scores_of(from, x, false);
		is = scores_of(to, same, false);
		for (ARRAY_EACH(score, was))
			if (score->value >= 0 && scores_on(is, score->node) < 0)
				return text_make("%s would %s on %s", cibxml_id(x), harm,
						 score->node);
	}
	return nullptr;
}

/* The new CIB must not contradict the arbiter. returns: the reason to refuse the plan, or
 * nullptr. */
static const char *check_plan(struct cluster_config *cfg, struct plan *p)
{
	xmlNode *rsc = cluster_resource(&p->next, p->rsc);
	struct findings all = { .finding = nullptr };
	const char *why = check_allowed(&p->next, cfg, "become allowed");

	if (why == nullptr)
		why = check_allowed(cfg, &p->next, "no longer be allowed");
	infinity_check_service(&p->next, rsc, &all);
	/* Services that are spread over the nodes on purpose may stay where they are. */
	if (p->policy != PLAN_STICKY || p->prefer != nullptr || !tie_breaker_is_shared(&p->next))
		tie_breaker_check_service(&p->next, rsc, &all);
	if (why == nullptr && all.finding != nullptr) {
		why = text_make("%s (%s)", all.finding[0].reason,
				all.finding[0].xml_id != nullptr
					? finding_ids(&all.finding[0])
					: "no location constraint allows it");
		p->instead = all.finding[0].remedy;
	}
	return why;
}

/* returns: the first harmful effect of the plan in a simulation, or nullptr. */
static const char *find_harm(struct cluster_config *cfg, struct plan *p, const struct preference *w,
			     int stickiness)
{
	xmlNode *service = cluster_outermost(cluster_resource(cfg, p->rsc)), **changed = nullptr;
	const char *harm = trial_find_harm(cfg, &p->next, cibxml_id(service));

	if (harm != nullptr)
		return harm;
	*ARRAY_APPEND(changed) = service;
	for (ARRAY_EACH(x, w->anchor))
		if (!dom_list_has(changed, cluster_outermost(*x)))
			*ARRAY_APPEND(changed) = *x;
	/* High values can add up to INFINITY. */
	for (ARRAY_EACH(x, changed))
		if (stickiness > PLAN_STICKINESS &&
		    handover_is_blocked(&p->next, cibxml_id(*x), changed))
			return text_make("pcs and crm could not move %s", cibxml_id(*x));
	return handover_find_harm(&(struct handover_change){ cfg, &p->next, changed, p->until_ms });
}

/* Find a stickiness that holds the service, and does no harm. */
static const char *search_stickiness(struct cluster_config *cfg, struct plan *p,
				     const struct preference *w)
{
	/* Each list ends with 0. */
	static const int sticky[] = {
		PLAN_STICKY_SCORE, 100000, 400000, 10000, 1000, 100, 10, 1, 0
	};
	/* The first attempt keeps a stickiness that is higher already. */
	static const int follow[] = {
		PLAN_STICKINESS, PLAN_STICKY_SCORE, 100000, PLAN_STICKINESS, 1100, 600, 300, 10, 0
	};
	const int *values = p->policy == PLAN_STICKY ? sticky : follow;
	const char *service = cibxml_id(cluster_outermost(cluster_resource(cfg, p->rsc)));

	for (size_t i = 0; values[i] != 0; i++) {
		const char *harm;

		change_copy(cfg, p, w, values[i], i != 0);
		harm = plan_check_stickiness(p);
		if (harm == nullptr && i == 0)
			harm = check_plan(cfg, p);
		if (harm != nullptr)
			return harm;
		if (!outweighs_scores(p, w))
			continue;
		harm = find_harm(cfg, p, w, values[i]);
		if (harm == nullptr)
			return nullptr;
		p->late = p->until_ms != 0 && trial_cpu_ms() > p->until_ms;
		if (p->late)
			return harm;
		/* Report why a high stickiness fails. Lower values only cause more moves. */
		if (p->unusual == nullptr)
			p->unusual = harm;
	}
	if (p->policy == PLAN_STICKY)
		p->instead = stickiness_of_others(cfg, cluster_resource(cfg, service));
	return p->unusual != nullptr ? p->unusual : "no stickiness outweighs the scores";
}

const char *plan_make(struct cluster_config *cfg, struct plan *p)
{
	xmlNode *old = cluster_resource(cfg, p->rsc);
	struct preference w = {};

	if (old == nullptr)
		crm_end(COMMAND_FAILED, "the CIB has no resource '%s'", p->rsc);
	if (cluster_agent_has(cfg, dom_find(old, "primitive"), "class", "stonith"))
		return text_make("%s is a fence device, so its location does not matter", p->rsc);
	if (!cluster_is_cloned(old) && cibxml_is(old->parent, "group") &&
	    old != dom_find(old->parent, "primitive"))
		return text_make("%s runs where its group does: name %s", p->rsc,
				 cibxml_id(old->parent));
	if (p->prefer != nullptr)
		preference_by_list(cfg, p->prefer, &w);
	else if (p->policy == PLAN_FOLLOW && cfg->model == nullptr)
		return "corosync.conf has no quorum device, so there is no tie_breaker to follow";
	else if (p->policy == PLAN_FOLLOW)
		preference_by_tie(cfg, &w);
	preference_allowed(cfg, p, &w);
	if (p->policy == PLAN_FOLLOW && w.preferred == 0)
		return text_make("%s is disabled, or may run on no cluster node", p->rsc);
	p->promoted = cluster_is_promotable(cfg, old);
	p->role = schema_has_promoted(cfg->cib) ? "Promoted" : "Master";
	preference_find_anchors(cfg, p, &w);
	if (w.preferred != 0 && w.anchor == nullptr)
		return text_make(
			"a preference would move the promoted role of %s back when a node returns, "
			"because no service is colocated with that role to keep it in place",
			p->rsc);
	if (w.preferred != 0)
		preference_keep(cfg, p, &w);
	return search_stickiness(cfg, p, &w);
}

void plan_free(struct plan *p)
{
	xmlHashFree(p->next.by_id, nullptr);
	cibxml_free(p->next.cib);
}
