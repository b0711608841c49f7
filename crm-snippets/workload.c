/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crm-snippets/workload.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "crm-snippets/text.h"
#include "fence-bridge/cibload.h"

/* Where a resource runs, a monitor for the role Stopped does not watch it. */
static bool is_recurring_monitor(const xmlNode *op)
{
	const char *role = facts_attribute(op, "role");

	return facts_says(op, "name", "monitor") && facts_attribute(op, "interval") != NULL &&
	       cibvalue_ms(facts_attribute(op, "interval")) != 0 &&
	       cibvalue_truth(facts_attribute(op, "enabled")) != 0 &&
	       (role == NULL || strcasecmp(role, "Stopped") != 0);
}

/* Has a primitive, or its template, a recurring monitor? */
static bool is_monitored(const struct facts *f, const xmlNode *rsc)
{
	const xmlNode *template = facts_by_id(f, facts_attribute(rsc, "template"));

	for (const xmlNode *x = rsc->children; x != NULL; x = x->next) {
		const char *reference = facts_attribute(x, "id-ref");
		const xmlNode *all = reference != NULL ? facts_by_id(f, reference) : x;

		if (!facts_is_named(all, "operations"))
			continue;
		for (const xmlNode *op = all->children; op != NULL; op = op->next)
			if (facts_is_named(op, "op") && is_recurring_monitor(op))
				return true;
	}
	return template != NULL && is_monitored(f, template);
}

/* The weight of a promotable service belongs to its promoted role; where several may be promoted,
 * perhaps all of them are. */
static bool is_followed(const struct facts *f, const struct colocation *c)
{
	const char *most;

	if (!facts_is_promotable(f, c->with) || facts_is_promoted(c->role))
		return true;
	most = facts_nvpair(f, facts_outermost(c->with), "meta_attributes", "promoted-max", NULL);
	return c->role == NULL && most != NULL && strtoul(most, NULL, 10) > 1;
}

static struct bond bond_of(const struct facts *f, const char *cib, xmlNode *agent)
{
	struct bond b = { .agent = agent, .monitored = is_monitored(f, agent) };
	struct colocations all;

	if (facts_is_named(agent->parent, "group") && facts_is_service(f, agent->parent)) {
		b.service = facts_outermost(agent);
		b.kind = BOND_FIRM;
		return b;
	}
	all = simulate_colocations(f, cib, agent);
	for (size_t i = 0; i < all.count; i++) {
		const struct colocation *c = &all.colocation[i];
		enum bond_kind kind = !is_followed(f, c)	  ? BOND_ROLE
				      : c->score < SCORE_INFINITY ? BOND_FINITE
								  : BOND_FIRM;

		if (c->score <= 0 || kind <= b.kind || !facts_is_service(f, c->with))
			continue;
		b.service = c->with;
		b.kind = kind;
	}
	free(all.colocation);
	return b;
}

const struct bonds *workload_bonds(struct facts *f)
{
	char cib[SCRATCH_SIZE] = "";

	if (f->bonds != NULL)
		return f->bonds;
	f->bonds = facts_grow(NULL, 1, sizeof(*f->bonds));
	for (size_t i = 0; i < f->primitive.count; i++) {
		struct bonds *all = f->bonds;
		struct bond *b;

		if (!facts_is_agent(f, f->primitive.node[i], "ocf:qarb:workload"))
			continue;
		if (cib[0] == 0)
			scratch_save(f->cib->doc, cib);
		all->bond = facts_grow(all->bond, all->count + 1, sizeof(*all->bond));
		b = &all->bond[all->count++];
		*b = bond_of(f, cib, f->primitive.node[i]);
		if (b->kind == BOND_FIRM && !facts_is_cloned(b->service))
			b->beyond = simulate_colocations(f, cib, facts_outermost(b->service));
	}
	return f->bonds;
}

/* An agent follows its own service, and what that service must run with. */
static bool bond_reaches(const struct facts *f, const struct bond *b, const xmlNode *service)
{
	for (size_t i = 0; i < b->beyond.count; i++) {
		const struct colocation *c = &b->beyond.colocation[i];

		if (facts_outermost(c->with) == service && c->score >= SCORE_INFINITY &&
		    is_followed(f, c))
			return true;
	}
	return facts_outermost(b->service) == service;
}

bool workload_follows(struct facts *f, xmlNode *service)
{
	const struct bonds *all = workload_bonds(f);

	for (size_t i = 0; i < all->count; i++)
		if (all->bond[i].kind == BOND_FIRM && all->bond[i].monitored &&
		    bond_reaches(f, &all->bond[i], facts_outermost(service)))
			return true;
	return false;
}

static void add_history(xmlNode *histories, const char *id)
{
	facts_add(facts_add(histories, "lrm_resource", "id", id, NULL), "lrm_rsc_op", "operation",
		  "promote", "rc-code", "0", NULL);
}

/* Let the fence bridge weigh a node on which only this service runs, in its highest role. */
enum workload_auto workload_auto_of(const struct facts *f, xmlNode *service)
{
	xmlNode *state = xmlNewNode(NULL, facts_xml("node_state"));
	xmlNode *histories = facts_add(facts_add(state, "lrm", NULL), "lrm_resources", NULL);
	struct cibload_cluster c;
	struct cibload load;

	for (xmlNode *x = service; x != NULL; x = facts_next(service, x))
		if (facts_is_named(x, "primitive"))
			add_history(histories, facts_xml_id(x));
		else if (facts_is_named(x->parent, "bundle") && facts_attribute(x, "image") != NULL)
			add_history(histories, text_make("%s-%s-0", facts_xml_id(x->parent),
							 (const char *)x->name));
	cibload_open(&c, f->cib);
	load = cibload_of(&c, state);
	cibload_close(&c);
	xmlFreeNode(state);
	if (!f->qarb || load.running == 0)
		return WORKLOAD_NEVER;
	return load.weight != 0 ? WORKLOAD_COUNTS : WORKLOAD_NEEDS_PRIORITY;
}

void workload_free(struct bonds *b)
{
	for (size_t i = 0; b != NULL && i < b->count; i++)
		free(b->bond[i].beyond.colocation);
	if (b != NULL)
		free(b->bond);
	free(b);
}
