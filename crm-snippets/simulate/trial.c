/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crm-snippets/simulate/simulate.h"

#include "cib/scheduler/graph.h"

#include <stdio.h>
#include <string.h>
#include <sys/times.h>
#include <unistd.h>

#include "cib/scheduler/score.h"

/* Save the CIB as the result of the step so far. returns: the graph of the next transition. */
static xmlNode *plan_next(const struct cluster_config *cfg, const xmlNode *cib,
			  struct trial_step *s)
{
	const char *path = scratch_name();
	bool first = s->cib == nullptr;
	xmlNode *graph;

	if (!first)
		trial_step_free(s);
	s->cib = scratch_save(cib);
	s->shown = simulate(s->cib, path);
	s->at = simulate_places(cfg, dom_find(s->shown, "cluster_status"));
	if (first)
		s->before = s->at;
	graph = scratch_read(path);
	scratch_free(path);
	return graph;
}

static void play_operation(const struct cluster_config *cfg, xmlNode *cib,
			   const struct operation *op, struct trial_step *s)
{
	xmlNode *service = cluster_outermost(op->primitive);

	cibgraph_record(cib, op->xml);
	*ARRAY_APPEND(s->operation) = *op;
	if (service != nullptr && transition_interrupts(op) && cluster_has_service(cfg, service) &&
	    !dom_list_has(s->interrupted, service))
		*ARRAY_APPEND(s->interrupted) = service;
}

/* returns: as trial_step(). */
static bool settle(const struct cluster_config *cfg, xmlNode *cib, struct trial_step *s)
{
	for (int round = 0; round < TRIAL_ROUNDS; round++) {
		xmlNode *graph = plan_next(cfg, cib, s);
		struct operation *planned = transition_read(cfg, graph);
		size_t played = array_count(s->operation);

		for (ARRAY_EACH(op, planned))
			if (cibgraph_changes(op->xml))
				play_operation(cfg, cib, op, s);
		cibxml_free(graph);
		if (array_count(s->operation) == played)
			return true;
		s->transitions++;
	}
	return false;
}

/* returns: the node_state of s->node, which is created if the node joins for the first time;
 * nullptr if there is none, as for a remote node. */
static xmlNode *state_of(const struct cluster_config *cfg, xmlNode *cib, const struct trial_step *s)
{
	const struct cluster_node *n = s->node != nullptr ? cluster_find_node(cfg, s->node)
							  : nullptr;
	xmlNode *state = n != nullptr && n->xml != nullptr ? simulate_state(cib, n) : nullptr;

	if (state != nullptr || n == nullptr || s->event != TRIAL_RETURNS)
		return state;
	return dom_add(dom_find(cib, "status"), "node_state", "id", cibxml_id(n->xml), "uname",
		       n->name, nullptr);
}

/* Act as if the agents had reported that the instances on this node cannot be promoted. */
static void forbid_promotion(const struct cluster_config *cfg, xmlNode *state)
{
	for (DOM_EACH(x, cfg->resources, "primitive"))
		if (cluster_is_promotable(cfg, x))
			cibscore_set(state, x, "-INFINITY");
}

bool trial_is_set_by_agent(const char *name)
{
	return name != nullptr && !text_starts_with(name, "fail-count-") &&
	       !text_starts_with(name, "last-failure-") && !text_starts_with(name, "#") &&
	       !text_is_one_of(name, "shutdown", "terminate", "standby", "maintenance");
}

/* The agents of a node that has returned soon report that it is as good as its peers. So give it
 * the highest value of each attribute. returns: whether there is any. */
static bool add_attributes_of_peers(xmlNode *state)
{
	xmlNode *own = dom_add(state, "transient_attributes", "id", cibxml_id(state), nullptr);
	xmlNode *set = dom_add(own, "instance_attributes", "id", "qarb-simulation-return", nullptr);

	for (DOM_EACH(pair, state->parent, "nvpair")) {
		const char *name = cibxml_attribute(pair, "name");
		const char *value = cibxml_attribute(pair, "value");
		xmlNode *known;

		if (!trial_is_set_by_agent(name) || value == nullptr)
			continue;
		known = dom_find_with(set, "name", name);
		if (known == nullptr)
			dom_add(set, "nvpair", "id", name, "name", name, "value", value, nullptr);
		else if (cibvalue_score(value) > cibvalue_score(cibxml_attribute(known, "value")))
			cibxml_set(known, "value", value);
	}
	return set->children != nullptr;
}

bool trial_step(const struct cluster_config *cfg, xmlNode *cib, struct trial_step *s)
{
	xmlNode *state = state_of(cfg, cib, s);
	struct cibservices_cluster c;
	bool settled;

	cibservices_open(&c, cib);
	if (state != nullptr && s->event == TRIAL_LOST)
		cibsimulate_lose_node(&c, cib, state);
	else if (state != nullptr && s->event == TRIAL_TAKEN_OVER)
		forbid_promotion(cfg, state);
	else if (state != nullptr)
		cibsimulate_set_state(state, s->event == TRIAL_RETURNS);
	cibservices_close(&c);
	settled = settle(cfg, cib, s);
	if (state != nullptr && s->event == TRIAL_RETURNS && add_attributes_of_peers(state))
		settled = settle(cfg, cib, s);
	cibxml_free(cib);
	return settled;
}

void trial_step_free(struct trial_step *s)
{
	scratch_free(s->cib);
	cibxml_free(s->shown);
}

/* Simulate a step and add it to the trial. in: after, the index of the step that it follows. */
static void add_step(const struct cluster_config *cfg, struct trial *t, size_t after,
		     enum trial_event event, const char *node)
{
	struct trial_step s = { .event = event, .node = node, .after = after };

	(void)trial_step(cfg, scratch_read(t->step[after].cib), &s);
	*ARRAY_APPEND(t->step) = s;
}

void trial_progress(const char *what, size_t done, size_t all)
{
	if (isatty(STDERR_FILENO) == 0)
		return;
	if (done < all)
		(void)fprintf(stderr, "\r\033[K%s: %zu of %zu ", what, done + 1, all);
	else
		(void)fputs("\r\033[K", stderr);
}

bool trial_is_too_large(const struct cluster_config *cfg)
{
	return array_count(cfg->node) * cfg->primitive_count > TRIAL_SIZE_MAX ||
	       cfg->primitive_count > TRIAL_RESOURCES_MAX;
}

uint64_t trial_cpu_ms(void)
{
	struct tms used;

	(void)times(&used);
	return (uint64_t)((used.tms_cutime + used.tms_cstime) * 1000 / sysconf(_SC_CLK_TCK));
}

const char *trial_limit_text(void)
{
	return text_make("%d resources, and nodes times resources must not exceed %d",
			 TRIAL_RESOURCES_MAX, TRIAL_SIZE_MAX);
}

static bool has_remote_node(const struct cluster_config *cfg)
{
	for (DOM_EACH(x, cfg->configuration, "primitive"))
		if (cibxml_has(x, "type", "remote"))
			return true;
	return dom_find_with(cfg->configuration, "name", "remote-node") != nullptr;
}

/* returns: a new trial with its first step. */
static struct trial *trial_begin(const struct cluster_config *cfg)
{
	struct trial *t = memory_keep(sizeof(*t));
	struct trial_step s = { .event = TRIAL_START };
	bool settled = trial_step(cfg, simulate_copy(cfg, !simulate_has_state(cfg)), &s);

	*ARRAY_APPEND(t->step) = s;
	t->unstable = !settled || has_remote_node(cfg);
	return t;
}

static bool has_promoted_role(const struct trial_step *s, const char *node)
{
	for (ARRAY_EACH(p, s->at))
		if (p->promoted && cluster_same_name(p->node, node))
			return true;
	return false;
}

/* Simulate the events of the next node. returns: false if no node is left. */
static bool simulate_next(const struct cluster_config *cfg, struct trial *t)
{
	const struct cluster_node *n;
	bool up;

	trial_progress("simulating the loss of each node", t->next, array_count(cfg->node));
	if (t->next == array_count(cfg->node))
		return false;
	n = &cfg->node[t->next++];
	up = trial_is_online(&t->step[0], n->name);
	if (up)
		add_step(cfg, t, 0, TRIAL_LOST, n->name);
	if (n->xml != nullptr)
		add_step(cfg, t, up ? array_count(t->step) - 1 : 0, TRIAL_RETURNS, n->name);
	if (has_promoted_role(&t->step[0], n->name))
		add_step(cfg, t, 0, TRIAL_TAKEN_OVER, n->name);
	return true;
}

const struct trial *trial_of(struct cluster_config *cfg)
{
	if (trial_is_too_large(cfg))
		return nullptr;
	if (cfg->trial == nullptr)
		cfg->trial = trial_begin(cfg);
	while (simulate_next(cfg, cfg->trial))
		;
	return cfg->trial;
}

static const char *when_text(const struct trial_step *s)
{
	if (s->event == TRIAL_START)
		return "when the change is made";
	if (s->event == TRIAL_TAKEN_OVER)
		return text_make("when %s loses its promoted roles", s->node);
	return text_make("when %s %s", s->node, s->event == TRIAL_LOST ? "is lost" : "returns");
}

bool trial_is_online(const struct trial_step *s, const char *node)
{
	return cibxml_has(cluster_node_element(dom_find(s->shown, "nodes"), "name", node), "online",
			  "true");
}

bool trial_runs(const struct trial_step *s, const char *service, const char *node)
{
	for (ARRAY_EACH(p, s->at))
		if (strcmp(p->service, service) == 0 &&
		    (node == nullptr || cluster_same_name(p->node, node)))
			return true;
	return false;
}

bool trial_interrupts(const struct trial_step *s, const char *service)
{
	for (size_t i = 0; i < array_count(s->interrupted); i++)
		if (strcmp(cibxml_id(s->interrupted[i]), service) == 0)
			return true;
	return false;
}

bool trial_is_with(const struct trial_step *s, const char *one, const char *other)
{
	bool beside = false, promoted = false;

	for (ARRAY_EACH(p, s->at)) {
		if (strcmp(p->service, other) != 0)
			continue;
		if (p->promoted && trial_runs(s, one, p->node))
			return true;
		promoted = promoted || p->promoted;
		beside = beside || trial_runs(s, one, p->node);
	}
	return beside && !promoted;
}

static const struct trial_step *same_step(const struct trial *t, const struct trial_step *s)
{
	const struct trial_step *takeover = nullptr;

	for (ARRAY_EACH(x, t->step)) {
		if (x->event != s->event)
			continue;
		if (s->node == nullptr || cluster_same_name(x->node, s->node))
			return x;
		if (x->event == TRIAL_TAKEN_OVER)
			takeover = x;
	}
	/* If nothing runs yet, the change can make the promoted roles begin on another node. */
	return takeover;
}

/* Is there a colocation (sign 1) or an anti-colocation (sign -1) with this service? */
static bool is_bound(const struct colocation *all, const xmlNode *service, int sign)
{
	for (ARRAY_EACH(c, all))
		if (cluster_outermost(c->with) == service && sign * c->score > 0)
			return true;
	return false;
}

/* How does the change make this step worse for the service `other`? returns: nullptr if it does
 * not.
 * in: near, apart: whether `other` is colocated or anti-colocated with the changed service. */
static const char *harm_in_step(const struct trial_step *was, const struct trial_step *is,
				const char *changed, const char *other, bool near, bool apart)
{
	if (trial_runs(was, other, nullptr) && !trial_runs(is, other, nullptr))
		return "would not run";
	if (trial_interrupts(is, other) && !trial_interrupts(was, other) &&
	    !(near && trial_is_with(is, other, changed)))
		return "would be interrupted";
	if (near && trial_is_with(was, changed, other) && !trial_is_with(is, changed, other))
		return "would be separated from its colocated service";
	if (apart && trial_runs(was, other, nullptr) && !trial_is_with(was, changed, other) &&
	    trial_is_with(is, changed, other))
		return "would share a node despite an anti-colocation";
	return nullptr;
}

/* returns: a description of the first harmful effect of the change in this step, or nullptr. */
static const char *first_harm(const struct cluster_config *cfg, const struct trial *before,
			      const struct trial_step *is, const struct colocation *bound,
			      const char *changed)
{
	const struct trial_step *was = same_step(before, is);

	if (is->event == TRIAL_RETURNS && trial_interrupts(is, changed))
		return text_make("%s, %s would still be interrupted", when_text(is), changed);
	for (size_t i = 0; i < array_count(cfg->service) && was != nullptr; i++) {
		const xmlNode *x = cfg->service[i];
		const char *harm = harm_in_step(was, is, changed, cibxml_id(x),
						is_bound(bound, x, 1), is_bound(bound, x, -1));

		if (harm != nullptr)
			return text_make("%s, %s %s because of this change", when_text(is),
					 cibxml_id(x), harm);
	}
	return nullptr;
}

const char *trial_find_harm(struct cluster_config *was, struct cluster_config *is,
			    const char *service)
{
	const struct trial *before = trial_of(was);
	struct trial *after = trial_begin(is);
	struct colocation *bound = simulate_colocations(was, before->step[0].cib,
							cluster_resource(was, service));
	const char *text = nullptr;
	size_t i = 0;

	/* Simulate one event at a time, because most harmful changes fail early. */
	while (text == nullptr && (i < array_count(after->step) || simulate_next(is, after)))
		if (i < array_count(after->step))
			text = first_harm(was, before, &after->step[i++], bound, service);
	for (ARRAY_EACH(step, after->step))
		trial_step_free(step);
	return text;
}
