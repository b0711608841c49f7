/* SPDX-License-Identifier: GPL-2.0-or-later */
/* With too little stickiness, a service moves back when a node returns, so one failure interrupts
 * it twice. With too much, it stays behind when the promoted role that it is colocated with
 * moves, or when an administrator moves it. Or it keeps the room that another service needs. */
#include <string.h>

#include "crm-snippets/rules/rules.h"

/* The services that move when a node returns, and the stickiness that prevents it. */
struct failback_case {
	const struct trial_step *step;
	xmlNode **moved;
	const char *stickiness; /* nullptr if no value prevents it */
	bool everywhere;	/* it must be set in rsc_defaults */
};

/* Repeat the step with this stickiness for the moved services, or for all if c->everywhere is set.
 * If value is nullptr, remove the anti-colocations instead. */
static struct trial_step try_change(const struct cluster_config *cfg, const struct failback_case *c,
				    const char *value)
{
	struct trial_step now = { .event = c->step->event, .node = c->step->node };
	xmlNode *cib = scratch_read(cfg->trial->step[c->step->after].cib);
	xmlNode *root = dom_find(cib, "configuration");
	xmlNode **apart = nullptr;

	for (DOM_EACH(x, root, "rsc_colocation"))
		if (value == nullptr && cibvalue_score(cibxml_attribute(x, "score")) < 0)
			*ARRAY_APPEND(apart) = x;
	dom_remove_all(apart);
	for (DOM_EACH(x, root, "primitive"))
		if (value != nullptr && !c->everywhere &&
		    dom_list_has(c->moved, cluster_outermost(cluster_resource(cfg, cibxml_id(x)))))
			simulate_set_meta(x, "resource-stickiness", value);
	if (value != nullptr && c->everywhere) {
		xmlNode *defaults = dom_find(root, "rsc_defaults");

		simulate_set_meta(defaults != nullptr ? defaults
						      : dom_add(root, "rsc_defaults", nullptr),
				  "resource-stickiness", value);
	}
	(void)trial_step(cfg, cib, &now);
	trial_step_free(&now);
	return now;
}

/* Does this stickiness keep the moved services in place without interrupting others? */
static bool prevents_move(const struct cluster_config *cfg, const struct failback_case *c,
			  const char *value)
{
	struct trial_step now = try_change(cfg, c, value);

	for (ARRAY_EACH(x, now.interrupted))
		if (!dom_list_has(c->step->interrupted, *x) || dom_list_has(c->moved, *x))
			return false;
	return true;
}

/* A move is intended if only an anti-colocation causes it. */
static void set_yielding_aside(const struct cluster_config *cfg, struct failback_case *c,
			       struct failback_case *intended)
{
	struct trial_step now;
	xmlNode **moved = nullptr;
	bool apart = false;

	for (CIBXML_EACH(x, cfg->constraints, "rsc_colocation"))
		apart = apart || cibvalue_score(cibxml_attribute(x, "score")) < 0;
	if (!apart)
		return;
	now = try_change(cfg, c, nullptr);
	for (ARRAY_EACH(x, c->moved))
		if (dom_list_has(now.interrupted, *x))
			*ARRAY_APPEND(moved) = *x;
		else
			*ARRAY_APPEND(intended->moved) = *x;
	c->moved = moved;
}

static void find_remedy(const struct cluster_config *cfg, struct failback_case *c)
{
	static const char *const values[] = { "100", "1000", "10000", "100000", "INFINITY" };

	/* If the highest stickiness does not stop the move, no lower one will. */
	c->everywhere = !prevents_move(cfg, c, "INFINITY");
	if (c->everywhere && !prevents_move(cfg, c, "INFINITY"))
		return;
	for (size_t i = 0; i < ARRAY_SIZE(values) && c->stickiness == nullptr; i++)
		if (prevents_move(cfg, c, values[i]))
			c->stickiness = values[i];
}

/* If services never settle, none counts as moving to the returning node. */
static bool moves_back(const struct cluster_config *cfg, const struct failback_case *c, size_t i)
{
	return !cfg->trial->unstable && trial_runs(c->step, cibxml_id(c->moved[i]), c->step->node);
}

/* List moved services as "a, b and c". in: back, include those that move to the returning node;
 * others, include the rest. */
static const char *names_of(const struct cluster_config *cfg, const struct failback_case *c,
			    bool back, bool others)
{
	const char *names = "", *last = nullptr;

	for (size_t i = 0; i < array_count(c->moved); i++) {
		const char *id = cibxml_id(c->moved[i]);

		if (!(moves_back(cfg, c, i) ? back : others))
			continue;
		if (last != nullptr)
			names = text_join(names, ", ", last);
		last = id;
	}
	return last != nullptr ? text_join(names, " and ", last) : "";
}

static const char *remedy_text(const struct cluster_config *cfg, const struct failback_case *c)
{
	if (c->everywhere)
		return text_make("set resource-stickiness to %s for all resources (rsc_defaults)",
				 c->stickiness);
	return text_make("set resource-stickiness of %s to %s", names_of(cfg, c, true, true),
			 c->stickiness);
}

const char *stickiness_of_others(struct cluster_config *cfg, const xmlNode *service)
{
	const struct trial *t = trial_of(cfg);

	for (size_t i = 1; t != nullptr && i < array_count(t->step); i++) {
		struct failback_case c = { .step = &t->step[i], .moved = t->step[i].interrupted };

		if (c.step->event != TRIAL_RETURNS || !dom_list_has(c.moved, service))
			continue;
		find_remedy(cfg, &c);
		if (c.stickiness != nullptr && (c.everywhere || array_count(c.moved) > 1))
			return remedy_text(cfg, &c);
	}
	return nullptr;
}

static bool prefers_node(struct cluster_config *cfg, xmlNode *service, const char *node)
{
	struct score *list = scores_of(cfg, service, cluster_is_promotable(cfg, service));

	for (ARRAY_EACH(score, list))
		if (score->value < scores_on(list, node))
			return true;
	return false;
}

/* returns: what prevents the move, or nullptr. */
static const char *failback_remedy(struct cluster_config *cfg, struct failback_case *c)
{
	find_remedy(cfg, c);
	if (c->stickiness != nullptr)
		return remedy_text(cfg, c);
	for (ARRAY_EACH(x, c->moved))
		if (cluster_is_promotable(cfg, *x) && prefers_node(cfg, *x, c->step->node))
			return text_make("remove the preference of %s: a promoted role has no "
					 "stickiness of its own",
					 cibxml_id(*x));
	return nullptr;
}

/* Without a remedy, the finding is a note. */
static void report_failback(struct cluster_config *cfg, const struct failback_case *c,
			    const char *remedy, struct findings *out)
{
	const char *back = names_of(cfg, c, true, false), *others = names_of(cfg, c, false, true);
	const char *reason = "";
	size_t count = 0;

	for (size_t i = 0; i < array_count(c->moved); i++)
		count += moves_back(cfg, c, i);
	if (count != 0)
		reason = count == 1 ? text_make(" %s moves back to it", back)
				    : text_make(" %s move back to it", back);
	if (others[0] != 0)
		reason = text_make("%s%s interrupted: %s", reason,
				   reason[0] != 0 ? "; also" : " services are", others);
	finding_add(out, remedy != nullptr ? SEVERITY_WARNING : SEVERITY_INFO, nullptr,
		    "when %s returns,%s", c->step->node, reason);
	for (size_t i = 0; i < array_count(c->moved); i++) {
		const char *id;

		scores_add_ids(cfg, c->moved[i], false, out);
		if (cluster_meta(cfg, c->moved[i], "resource-stickiness", &id) != nullptr)
			finding_add_id(out, id);
	}
	finding_remedy(out, "%s",
		       remedy != nullptr
			       ? remedy
			       : "none is needed if the services are spread over the nodes on "
				 "purpose, or if the move makes room for another service");
}

/* Does another rule report the move? */
static bool is_explained(struct cluster_config *cfg, xmlNode *service, const char *node)
{
	for (CIBXML_EACH(constraint, cfg->constraints, "rsc_location"))
		if (move_leftover_is(constraint) &&
		    cluster_outermost(cluster_resource(cfg, cibxml_attribute(constraint, "rsc"))) ==
			    service)
			return true;
	return cluster_same_name(infinity_wanted_node(cfg, service), node);
}

void stickiness_failback_check(struct cluster_config *cfg, struct findings *out)
{
	const struct trial *t = trial_of(cfg);
	xmlNode **seen = nullptr;
	bool shared = tie_breaker_is_shared(cfg);

	for (size_t i = 1; t != nullptr && i < array_count(t->step); i++) {
		const struct trial_step *s = &t->step[i];
		struct failback_case c = { .step = s }, intended = c;

		trial_progress("searching for a remedy", i, array_count(t->step));
		for (size_t k = 0; s->event == TRIAL_RETURNS && k < array_count(s->interrupted);
		     k++) {
			xmlNode *service = s->interrupted[k];

			if (dom_list_has(seen, service) || is_explained(cfg, service, s->node))
				continue;
			*ARRAY_APPEND(seen) = service;
			if (shared && prefers_node(cfg, service, s->node))
				*ARRAY_APPEND(intended.moved) = service;
			else
				*ARRAY_APPEND(c.moved) = service;
		}
		if (c.moved != nullptr)
			set_yielding_aside(cfg, &c, &intended);
		if (c.moved != nullptr)
			report_failback(cfg, &c, failback_remedy(cfg, &c), out);
		if (intended.moved != nullptr)
			report_failback(cfg, &intended, nullptr, out);
	}
	trial_progress("", 0, 0);
	if (t != nullptr)
		return;
	finding_add(out, SEVERITY_WARNING, nullptr,
		    "%zu nodes with %zu resources are too many to simulate the loss of each "
		    "node, so it is not known whether services move when a node returns",
		    array_count(cfg->node), cfg->primitive_count);
	finding_remedy(out, "check a CIB with fewer resources; the limit is %s",
		       trial_limit_text());
}

/* With this stickiness, does the service follow the promoted clone `leader`, without causing an
 * additional interruption of that clone? */
static bool follows_leader(const struct cluster_config *cfg, const struct trial_step *s,
			   xmlNode *service, const char *leader, int value)
{
	struct failback_case c = { .step = s };
	struct trial_step now;

	*ARRAY_APPEND(c.moved) = service;
	now = try_change(cfg, &c, cluster_score_text(value));
	return trial_is_with(&now, cibxml_id(service), leader) &&
	       (trial_interrupts(s, leader) || !trial_interrupts(&now, leader));
}

/* Recommend the highest power of ten that still lets the service follow the promoted role. Check
 * that this value also works when a node returns. */
static void advise_stickiness(const struct cluster_config *cfg, const struct trial_step *s,
			      xmlNode *service, const char *leader, uint64_t until_ms,
			      struct findings *out)
{
	const char *id = cibxml_id(service);
	int value = SCORE_INFINITY / 10;

	while (value != 0 && trial_cpu_ms() < until_ms &&
	       !follows_leader(cfg, s, service, leader, value))
		value /= 10;
	finding_remedy(out, "set resource-stickiness of %s%s to %d",
		       cibxml_is(service, "primitive") ? "" : "each primitive in ", id, value);
	for (s = cfg->trial->step; s < cfg->trial->step + array_count(cfg->trial->step); s++)
		if (trial_cpu_ms() >= until_ms)
			finding_remedy(out,
				       "no remedy was simulated, because that would take too long");
		else if (s->event == TRIAL_RETURNS && trial_is_with(s, id, leader) &&
			 !follows_leader(cfg, s, service, leader, value))
			finding_remedy(out,
				       "no remedy was found: with stickiness %d, %s or %s "
				       "moves when %s returns; check their location scores",
				       value, id, leader, s->node);
}

/* If a service stays behind in a takeover but follows with stickiness 0, stickiness is the
 * cause. */
static void check_takeover(const struct cluster_config *cfg, const struct trial_step *s,
			   const struct place *role, uint64_t until_ms, xmlNode ***seen,
			   struct findings *out)
{
	xmlNode *clone = cluster_resource(cfg, role->service);
	struct colocation *all = simulate_colocations(cfg, cfg->trial->step[0].cib, clone);
	const char *leader = cibxml_id(clone);

	for (ARRAY_EACH(c, all)) {
		xmlNode *service = cluster_outermost(c->with);
		const char *id = cibxml_id(service), *pair;

		if (trial_cpu_ms() >= until_ms || !c->promoted || c->score <= 0 ||
		    dom_list_has(*seen, service) || !trial_runs(s, id, s->node) ||
		    trial_is_with(s, id, leader) || !follows_leader(cfg, s, service, leader, 0))
			continue;
		*ARRAY_APPEND(*seen) = service;
		finding_add(out, SEVERITY_WARNING, c->id,
			    "when another node takes over %s from %s, %s stays behind: its "
			    "stickiness outweighs the colocation (%s)",
			    cibxml_id(role->primitive), s->node, id, cluster_score_text(c->score));
		if (cluster_meta(cfg, dom_find(service, "primitive"), "resource-stickiness",
				 &pair) != nullptr)
			finding_add_id(out, pair);
		advise_stickiness(cfg, s, service, leader, until_ms, out);
	}
}

static bool is_taken_over(const struct trial_step *s, const struct place *p)
{
	return s->event == TRIAL_TAKEN_OVER && p->promoted && p->service[0] != 0 &&
	       cluster_same_name(p->node, s->node);
}

void stickiness_separates_check(struct cluster_config *cfg, struct findings *out)
{
	const struct trial *t = trial_of(cfg);
	uint64_t until_ms = trial_cpu_ms() + TRIAL_REMEDY_MS;
	xmlNode **seen = nullptr;

	for (size_t i = 0; t != nullptr && i < array_count(t->step); i++)
		for (ARRAY_EACH(p, t->step[i].before))
			if (is_taken_over(&t->step[i], p) && trial_cpu_ms() < until_ms)
				check_takeover(cfg, &t->step[i], p, until_ms, &seen, out);
	if (t != nullptr ? trial_cpu_ms() < until_ms : !cfg->has_promotable)
		return;
	finding_add(out, SEVERITY_INFO, nullptr,
		    "not every takeover was simulated, because that would take too long");
	finding_remedy(out, "check a CIB with fewer resources");
}

static bool runs_primitive(const struct trial_step *s, const xmlNode *primitive)
{
	for (ARRAY_EACH(p, s->at))
		if (p->primitive == primitive)
			return true;
	return false;
}

/* returns: the services of which a part ran at first, is down after this step, and would run
 * without any stickiness. */
static xmlNode **find_kept_down(const struct cluster_config *cfg, const struct trial_step *s)
{
	const struct failback_case all = { .step = s, .moved = cfg->service };
	struct trial_step loose = { .at = nullptr };
	xmlNode **found = nullptr;

	for (ARRAY_EACH(p, cfg->trial->step[0].at)) {
		if (p->service[0] == 0 || runs_primitive(s, p->primitive))
			continue;
		if (loose.at == nullptr)
			loose = try_change(cfg, &all, "0");
		if (runs_primitive(&loose, p->primitive))
			*ARRAY_APPEND(found) = cluster_resource(cfg, p->service);
	}
	return found;
}

void stickiness_keeps_down_check(struct cluster_config *cfg, struct findings *out)
{
	const struct trial *t = trial_of(cfg);
	xmlNode **seen = nullptr;

	for (size_t i = 0; t != nullptr && i < array_count(t->step); i++) {
		const struct trial_step *s = &t->step[i];
		xmlNode **down = s->event == TRIAL_RETURNS ? find_kept_down(cfg, s) : nullptr;

		for (ARRAY_EACH(x, down)) {
			if (dom_list_has(seen, *x))
				continue;
			*ARRAY_APPEND(seen) = *x;
			finding_add(out, SEVERITY_WARNING, cibxml_id(*x),
				    "when %s returns, %s stays down: the other services stay where "
				    "they are, and leave it no room",
				    s->node, cibxml_id(*x));
			finding_remedy(out, "let the services share a node, or make room with "
					    "'qarb-crm failback' after each return");
		}
	}
}

/* A move prefers its target with INFINITY. In a tie with the stickiness, the service stays. */
void stickiness_blocks_move_check(struct cluster_config *cfg, struct findings *out)
{
	uint64_t until_ms = trial_cpu_ms() + TRIAL_REMEDY_MS;
	xmlNode **suspects = nullptr, **blocked = nullptr;
	const char *names = "", *id;
	size_t tried = 0;

	if (trial_is_too_large(cfg))
		return;
	/* Pacemaker can count a group twice towards the promoted role that it runs with. */
	for (ARRAY_EACH(x, cfg->service))
		if (cluster_stickiness(cfg, *x) >= SCORE_INFINITY / 2)
			*ARRAY_APPEND(suspects) = *x;
	if (suspects == nullptr)
		return;
	for (; tried < array_count(suspects) && trial_cpu_ms() < until_ms; tried++)
		if (handover_is_blocked(cfg, cibxml_id(suspects[tried]), suspects))
			*ARRAY_APPEND(blocked) = suspects[tried];
	if (blocked == nullptr)
		return;
	for (ARRAY_EACH(x, blocked))
		names = text_join(names, ", ", cibxml_id(*x));
	finding_add(out, SEVERITY_INFO, nullptr,
		    "'pcs resource move' and 'crm resource move' cannot move %s%s: the stickiness "
		    "adds up to INFINITY",
		    names, tried < array_count(suspects) ? " and perhaps others" : "");
	for (ARRAY_EACH(x, blocked))
		for (DOM_EACH(member, *x, "primitive"))
			if (cluster_meta(cfg, member, "resource-stickiness", &id) != nullptr)
				finding_add_id(out, id);
	finding_remedy(out,
		       "lower resource-stickiness, usually to %d, or move with 'qarb-crm failback'",
		       PLAN_STICKY_SCORE);
}
