/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds where the resource of a failback runs, and what has stopped since the command began. */
#include "crm-snippets/failback/failback.h"

xmlNode *failback_read_status(const char *cib, unsigned int flags, int *code)
{
	const struct cibprograms_call command = { PROGRAM_CRM_MON,
						  .args = { "-1", "--output-as=xml" },
						  .cib_file = cib };

	return runner_read(command, RUNNER_QUICK | flags, code);
}

xmlNode *failback_read_before(struct failback *b)
{
	int code;
	xmlNode *shown = failback_read_status(b->cib, 0, &code);

	if (shown == nullptr)
		crm_end(runner_exit(code), "cannot get the cluster's status from crm_mon");
	b->before = simulate_places(b->cfg, dom_find(shown, "resources"));
	b->expected = b->before;
	b->failures = dom_find(shown, "failures");
	return shown;
}

bool failback_is_off(const struct failback *b, const xmlNode *primitive)
{
	const char *role = cluster_meta(b->cfg, primitive, "target-role", nullptr);

	return cibvalue_is(role, "Stopped") ||
	       (b->promotable && (cibvalue_is(role, "Unpromoted") || cibvalue_is(role, "Slave")));
}

bool failback_is_own(const struct failback *b, const char *id)
{
	id = text_before(id, ":#");
	return cluster_outermost(cluster_resource(b->cfg, id)) == b->xml;
}

/* What the members of the resource are doing. */
struct activity {
	const char **node;  /* an array of the nodes that have one */
	const char *change; /* such as "is starting on node1", or nullptr */
	bool pending;	    /* an operation is pending, if only a first monitor */
	bool missing;	    /* one of them is on no node */
	bool failed;
};

/* returns: the words for a pending operation that changes the resource, or nullptr. */
static const char *change_text(const struct failback *b, const struct place *at)
{
	static const struct {
		const char *pending, *text;
		bool promotable;
	} changes[] = {
		{ "Starting", "is starting on", false },
		{ "Stopping", "is stopping on", false },
		{ "Promoting", "is being promoted on", true },
		{ "Demoting", "is being demoted on", true },
	};

	if (cibvalue_is(at->pending, "Migrating"))
		return "is migrating";
	for (size_t i = 0; i < ARRAY_SIZE(changes); i++)
		if (changes[i].promotable == b->promotable &&
		    cibvalue_is(at->pending, changes[i].pending))
			return text_make("%s %s", changes[i].text, at->node);
	return nullptr;
}

static void add_node(struct activity *m, const char *node)
{
	for (ARRAY_EACH(known, m->node))
		if (text_same(*known, node))
			return;
	*ARRAY_APPEND(m->node) = node;
}

static void add_member(const struct failback *b, const struct place *all, const xmlNode *primitive,
		       struct activity *m)
{
	bool found = false;

	for (ARRAY_EACH(at, all)) {
		if (at->primitive != primitive)
			continue;
		m->pending = m->pending || at->pending != nullptr;
		if (m->change == nullptr)
			m->change = change_text(b, at);
		if (b->promotable && (!at->promoted || at->failed))
			continue;
		m->failed = m->failed || at->failed;
		add_node(m, at->node);
		found = true;
	}
	m->missing = m->missing || !found;
}

static const char *state_text(const struct failback *b, const struct activity *m)
{
	const char *nodes = "";

	if (m->change != nullptr)
		return m->change;
	if (m->node == nullptr)
		return b->promotable ? "is not promoted" : "is stopped";
	for (ARRAY_EACH(node, m->node))
		nodes = text_join(nodes, " and ", *node);
	if (m->failed)
		return text_make("has failed on %s", nodes);
	return text_make("%s %son %s", b->promotable ? "is promoted" : "runs",
			 m->missing ? "in part " : "", nodes);
}

struct failback_place failback_place(const struct failback *b, const struct place *all)
{
	const xmlNode *first = dom_find(b->xml, "primitive");
	struct failback_place p = { .node = "" };
	struct activity m = {};

	for (DOM_EACH(x, b->xml, "primitive")) {
		bool off = failback_is_off(b, x);

		if (!off || x == first)
			add_member(b, all, x, &m);
		/* A disabled member of a group also stops the members after it. */
		if (off)
			break;
	}
	p.scattered = array_count(m.node) > 1;
	if (m.node != nullptr && !p.scattered && !m.missing)
		p.node = m.node[0];
	p.text = text_make("%s %s", b->rsc, state_text(b, &m));
	p.between = m.node != nullptr && m.missing && m.change == nullptr;
	p.at_rest = !m.pending && p.node[0] != 0;
	p.there = p.at_rest && cluster_same_name(b->to, p.node);
	return p;
}

static size_t count_instances(const struct place *all, const xmlNode *primitive, bool promoted)
{
	size_t count = 0;

	for (ARRAY_EACH(p, all))
		if (p->primitive == primitive && !p->failed && (p->promoted || !promoted))
			count++;
	return count;
}

/* returns: what the primitive has lost, or nullptr. */
static const char *loss_of(const struct failback *b, const struct place *after, const xmlNode *x)
{
	size_t had = count_instances(b->expected, x, false), has = count_instances(after, x, false);

	if (had != 0 && has == 0)
		return cibxml_id(x);
	if (count_instances(after, x, true) < count_instances(b->expected, x, true))
		return text_make("%s (promoted)", cibxml_id(x));
	return has < had ? text_make("a copy of %s", cibxml_id(x)) : nullptr;
}

const char *failback_losses(const struct failback *b, const struct place *after)
{
	const char *names = "";

	for (DOM_EACH(x, b->cfg->resources, "primitive")) {
		const char *loss = loss_of(b, after, x);

		if (loss != nullptr)
			names = text_join(names, ", ", loss);
	}
	return names;
}
