/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Simulates that a service goes to another node while all nodes are up: a promoted role is taken
 * over, or an administrator moves the service. Only the results count, not the constraints that
 * cause them. */
#include <string.h>

#include "cib/scheduler/score.h"
#include "crm-snippets/simulate/simulate.h"

/* ---- the cluster in which a handover begins ---- */

/* Does this element keep services from moving only for now? */
static bool is_temporary(const xmlNode *x)
{
	const char *name = cibxml_is(x, "nvpair") ? cibxml_attribute(x, "name") : nullptr;

	return text_is_one_of(name, "standby", "maintenance", "maintenance-mode", "is-managed") ||
	       text_starts_with(name, "#health") || text_starts_with(name, "fail-count-") ||
	       move_leftover_is(x) || drbd_fence_is(x);
}

/* A service without any stickiness also moves to balance the load, and would seem to follow. */
static void stop_balancing(xmlNode *configuration)
{
	xmlNode *defaults = dom_find(configuration, "rsc_defaults"), *set;

	for (DOM_EACH(pair, configuration, "nvpair"))
		if (cibxml_has(pair, "name", "resource-stickiness") &&
		    cibxml_has(pair, "value", "0"))
			cibxml_set(pair, "value", "1");
	if (defaults == nullptr)
		defaults = dom_add(configuration, "rsc_defaults", nullptr);
	set = dom_add(defaults, "meta_attributes", "id", "qarb-simulation-least", "score",
		      "-INFINITY", nullptr);
	dom_add(set, "nvpair", "id", "qarb-simulation-least-pair", "name", "resource-stickiness",
		"value", "1", nullptr);
}

/* in: cib, which this frees. returns: the step, to be freed with trial_step_free(). */
static struct trial_step settled(const struct cluster_config *cfg, xmlNode *cib)
{
	struct trial_step s = { .event = TRIAL_START };

	(void)trial_step(cfg, cib, &s);
	return s;
}

/* A change is often made during maintenance, or while a node is down. It must also be right
 * afterwards. returns: the cluster with all nodes in service. */
static const struct trial_step *in_service(struct cluster_config *cfg)
{
	xmlNode *cib, **temporary = nullptr;
	struct trial_step *s = cfg->in_service;

	if (s != nullptr)
		return s;
	cib = simulate_copy(cfg, !simulate_has_state(cfg));
	for (xmlNode *x = cib; x != nullptr; x = cibxml_walk(cib, x))
		if (is_temporary(cibxml_resolve(cfg->by_id, x)))
			*ARRAY_APPEND(temporary) = x;
	dom_remove_all(temporary);
	stop_balancing(dom_find(cib, "configuration"));
	cibxml_set(cib, "have-quorum", "1");
	s = cfg->in_service = memory_keep(sizeof(*s));
	*s = settled(cfg, cib);
	for (ARRAY_EACH(n, cfg->node)) {
		if (n->xml == nullptr || trial_is_online(s, n->name))
			continue;
		cib = scratch_read(s->cib);
		trial_step_free(s);
		*s = (struct trial_step){ .event = TRIAL_RETURNS, .node = n->name };
		(void)trial_step(cfg, cib, s);
	}
	return s;
}

/* Of a promotable clone, only the promoted role counts. */
static bool serves(const struct cluster_config *cfg, const struct trial_step *s,
		   const char *service, const struct cluster_node *n)
{
	bool by_role = cluster_is_promotable(cfg, cluster_resource(cfg, service));

	for (ARRAY_EACH(p, s->at))
		if (strcmp(p->service, service) == 0 && cluster_same_name(p->node, n->name) &&
		    (p->promoted || !by_role))
			return true;
	return false;
}

/* returns: the first cluster node on which the service serves, or nullptr. */
static const struct cluster_node *home_of(const struct cluster_config *cfg,
					  const struct trial_step *s, const char *service)
{
	for (ARRAY_EACH(n, cfg->node))
		if (serves(cfg, s, service, n))
			return n;
	return nullptr;
}

/* ---- takeovers ---- */

struct takeover {
	const char *service;
	const char *attribute; /* if set, only this goes to the other node, and the service may
				  follow */
	const struct cluster_node *from, *to;
};

/* Is this an attribute of an agent, other than a promotion score? */
static bool is_published(const char *name)
{
	return trial_is_set_by_agent(name) && !text_starts_with(name, "master-");
}

/* Agents such as pgsql and SAPHana publish the role in node attributes, which rules can follow.
 * in: from and to, node states that have a set of attributes. */
static void swap_attributes(xmlNode *from, xmlNode *to)
{
	xmlNode *const states[] = { from, to };
	xmlNode **pairs[] = { nullptr, nullptr };

	for (size_t i = 0; i < 2; i++)
		for (DOM_EACH(pair, states[i], "nvpair"))
			if (is_published(cibxml_attribute(pair, "name")))
				*ARRAY_APPEND(pairs[i]) = pair;
	for (size_t i = 0; i < 2; i++) {
		for (ARRAY_EACH(pair, pairs[i])) {
			xmlUnlinkNode(*pair);
			xmlAddChild(dom_find(states[1 - i], "instance_attributes"), *pair);
		}
	}
}

/* Let the two nodes report what the other one has reported. */
static void swap_reports(const struct cluster_config *cfg, xmlNode *cib, const struct takeover *t)
{
	xmlNode *from = simulate_state(cib, t->from), *to = simulate_state(cib, t->to);
	xmlNode *clone = cluster_resource(cfg, t->service);
	struct cibservices_cluster c;

	cibservices_open(&c, cib);
	for (DOM_EACH(x, clone, "primitive")) {
		int primary = cibservices_score(&c, from, cibxml_id(x));
		int secondary = cibservices_score(&c, to, cibxml_id(x));

		cibscore_set(from, x, cluster_score_text(secondary));
		cibscore_set(to, x, cluster_score_text(primary));
	}
	cibservices_close(&c);
	swap_attributes(from, to);
}

static void move_attribute(xmlNode *cib, const struct takeover *t)
{
	xmlNode *pair = dom_find_with(simulate_state(cib, t->from), "name", t->attribute);
	xmlNode *set = dom_find(simulate_state(cib, t->to), "instance_attributes");
	xmlNode *old = dom_find_with(simulate_state(cib, t->to), "name", t->attribute);

	if (pair == nullptr || set == nullptr)
		return;
	if (old != nullptr)
		cibxml_remove(old);
	xmlUnlinkNode(pair);
	xmlAddChild(set, pair);
}

/* Ban the service, or its promoted role, from all nodes but the new one. */
static void force_service(const struct cluster_config *cfg, xmlNode *cib, const struct takeover *t)
{
	for (ARRAY_EACH(n, cfg->node))
		simulate_set_location(cfg, cib, t->service, n->name,
				      cluster_same_name(n->name, t->to->name) ? 0
									      : -SCORE_INFINITY);
}

/* returns: the step after `start`, to be freed with trial_step_free(). */
static struct trial_step take_over(const struct cluster_config *cfg, const struct trial_step *start,
				   const struct takeover *t)
{
	xmlNode *cib = scratch_read(start->cib);
	bool moves = t->from != nullptr && t->from != t->to;

	if (moves && t->attribute != nullptr)
		move_attribute(cib, t);
	else if (moves && cluster_is_promotable(cfg, cluster_resource(cfg, t->service)))
		swap_reports(cfg, cib, t);
	if (t->attribute == nullptr)
		force_service(cfg, cib, t);
	return settled(cfg, cib);
}

static const char *takeover_text(const struct takeover *t)
{
	if (t->attribute != nullptr)
		return text_make("the attribute %s favours %s over %s", t->attribute, t->to->name,
				 t->from->name);
	return text_make("%s takes over %s from %s", t->to->name, t->service, t->from->name);
}

/* The same moment in the cluster without a change, and with it. */
struct moment {
	struct trial_step was, is;
};

/* returns: a text if a service arrives on the new node only without the change, or else nullptr. */
static const char *lost_follower(const struct handover_change *c, const struct moment *before,
				 const struct moment *after, const struct takeover *t)
{
	for (ARRAY_EACH(x, c->was->service)) {
		const char *id = cibxml_id(*x);

		if (serves(c->was, &before->was, id, t->from) &&
		    serves(c->was, &after->was, id, t->to) && !serves(c->is, &after->is, id, t->to))
			return text_make("when %s, %s would no longer follow", takeover_text(t),
					 id);
	}
	return nullptr;
}

/* A preference can help a follower in one direction, and hold it in the other. So try both.
 * in: was, the result of the takeover without the change. */
static const char *compare_both_ways(const struct handover_change *c, const struct takeover *t,
				     const struct trial_step *was)
{
	const struct takeover reverse = { t->service, t->attribute, t->to, t->from };
	/* The change may make the service begin on another node. */
	const struct takeover align = { t->service, t->attribute,
					home_of(c->was, in_service(c->is), t->service), t->from };
	struct moment start = { *in_service(c->was), take_over(c->is, in_service(c->is), &align) };
	struct moment away = { *was, take_over(c->is, &start.is, t) };
	const char *harm = lost_follower(c, &start, &away, t);

	if (harm == nullptr) {
		struct moment back = { take_over(c->was, &away.was, &reverse),
				       take_over(c->is, &away.is, &reverse) };

		harm = lost_follower(c, &away, &back, &reverse);
		trial_step_free(&back.was);
		trial_step_free(&back.is);
	}
	trial_step_free(&start.is);
	trial_step_free(&away.is);
	return harm;
}

static bool interrupts_any(const struct trial_step *s, xmlNode *const *services)
{
	for (ARRAY_EACH(x, services))
		if (trial_interrupts(s, cibxml_id(*x)))
			return true;
	return false;
}

/* Let each other node take over, unless that does not move the changed services. */
static const char *compare_takeovers(const struct handover_change *c, struct takeover t)
{
	const struct trial_step *start = in_service(c->was);

	t.from = home_of(c->was, start, t.service);
	for (ARRAY_EACH(n, c->was->node)) {
		struct trial_step was;
		const char *harm = nullptr;
		bool taken, matters;

		if (t.from == nullptr || n->xml == nullptr || serves(c->was, start, t.service, n))
			continue;
		if (c->until_ms != 0 && trial_cpu_ms() > c->until_ms)
			return "not every takeover was simulated";
		t.to = n;
		was = take_over(c->was, start, &t);
		taken = serves(c->was, &was, t.service, n);
		matters = interrupts_any(&was, c->changed);
		if (taken && matters)
			harm = compare_both_ways(c, &t, &was);
		trial_step_free(&was);
		if (harm != nullptr || (taken && !matters))
			return harm;
	}
	return nullptr;
}

/* Add what else a service may follow: another one by a finite score, or an agent's attribute. */
static void add_leaders(struct cluster_config *cfg, xmlNode *service, struct takeover **all)
{
	struct colocation *bound = simulate_colocations(cfg, trial_of(cfg)->step[0].cib, service);
	xmlNode *status = cibxml_child(cfg->cib, "status");

	for (ARRAY_EACH(x, bound))
		if (x->leads && x->score > 0 && x->score < SCORE_INFINITY &&
		    !cluster_is_cloned(x->with))
			*ARRAY_APPEND(*all) = (struct takeover){
				.service = cibxml_id(cluster_outermost(x->with))
			};
	for (DOM_EACH(pair, status, "nvpair")) {
		const char *name = cibxml_attribute(pair, "name");

		if (!is_published(name) || dom_find_with(status, "name", name) != pair)
			continue;
		if (dom_find_with(cfg->constraints, "attribute", name) != nullptr ||
		    dom_find_with(cfg->constraints, "score-attribute", name) != nullptr)
			*ARRAY_APPEND(*all) = (struct takeover){ .service = cibxml_id(service),
								 .attribute = name };
	}
}

const char *handover_find_harm(const struct handover_change *c)
{
	struct takeover *all = nullptr;
	const char *harm = nullptr;

	for (ARRAY_EACH(x, c->was->service))
		if (cluster_is_promotable(c->was, *x))
			*ARRAY_APPEND(all) = (struct takeover){ .service = cibxml_id(*x) };
	for (ARRAY_EACH(x, c->changed))
		add_leaders(c->was, *x, &all);
	for (size_t i = 0; all != nullptr && i < array_count(all) && harm == nullptr; i++) {
		trial_progress("simulating takeovers", i, array_count(all));
		harm = compare_takeovers(c, all[i]);
	}
	trial_progress("", 0, 0);
	return harm;
}

/* ---- moves ---- */

/* returns: a copy of the CIB in which these services have a moderate stickiness. */
static xmlNode *eased_cib(const struct trial_step *start, xmlNode *const *services)
{
	xmlNode *cib = scratch_read(start->cib);

	for (ARRAY_EACH(x, services)) {
		xmlNode *rsc = dom_find_with(dom_find(cib, "resources"), "id", cibxml_id(*x));

		simulate_set_meta(rsc, "resource-stickiness", "1000");
		for (DOM_EACH(pair, rsc, "nvpair"))
			if (cibxml_has(pair, "name", "resource-stickiness"))
				cibxml_set(pair, "value", "1000");
	}
	return cib;
}

/* Add the constraint of "crm_resource --move", which pcs and crm call. It takes over the CIB. */
static bool move_works(struct cluster_config *cfg, xmlNode *cib, const char *service,
		       const struct cluster_node *to)
{
	struct trial_step s;

	simulate_set_location(cfg, cib, service, to->name, SCORE_INFINITY);
	s = settled(cfg, cib);
	trial_step_free(&s);
	return serves(cfg, &s, service, to);
}

bool handover_is_blocked(struct cluster_config *cfg, const char *service, xmlNode *const *suspects)
{
	const struct trial_step *start = in_service(cfg);
	const struct score *allowed = scores_of(cfg, cluster_resource(cfg, service), false);

	for (ARRAY_EACH(n, cfg->node))
		if (!serves(cfg, start, service, n) && scores_on(allowed, n->name) >= 0)
			return !move_works(cfg, scratch_read(start->cib), service, n) &&
			       move_works(cfg, eased_cib(start, suspects), service, n);
	return false;
}
