/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds where the resource of a failback runs, and what has stopped since the command began. */
#include "crm-snippets/failback.h"

#include <string.h>

xmlNode *failback_read_status(const char *cib, unsigned int flags, int *code)
{
	static const char *const command[] = { "crm_mon", "-1", "--output-as=xml", NULL };

	return runner_read(cib, command, RUNNER_QUICK | flags, code);
}

bool failback_is_off(const struct failback *b, const xmlNode *primitive)
{
	const char *role = cluster_meta(b->cfg, primitive, "target-role", NULL);

	return cibvalue_is(role, "Stopped") ||
	       (b->promotable && (cibvalue_is(role, "Unpromoted") || cibvalue_is(role, "Slave")));
}

static void add_text(struct failback_place *p, const char *id, const char *what, const char *node)
{
	p->text = text_make("%s%s%s %s%s%s", p->text, p->text[0] != 0 ? ", " : "", id, what,
			    node != NULL ? " on " : "", node != NULL ? node : "");
}

/* returns: the node where the primitive runs; "" if it runs on none or on several. */
static const char *node_of(const struct failback *b, const struct place *all,
			   const xmlNode *primitive, struct failback_place *p)
{
	const char *id = cibxml_id(primitive), *node = "";
	size_t count = 0;

	for (ARRAY_EACH(at, all)) {
		if (at->primitive != primitive)
			continue;
		if (at->pending != NULL) {
			p->settled = false;
			add_text(p, id, at->pending, at->node);
		}
		if (at->promoted && at->failed)
			add_text(p, id, "failed", at->node);
		if (b->promotable && (!at->promoted || at->failed))
			continue;
		if (at->pending == NULL)
			add_text(p, id, b->promotable ? "promoted" : "started", at->node);
		node = at->node;
		count++;
	}
	if (count == 0 && p->settled)
		add_text(p, id, b->promotable ? "not promoted" : "stopped", NULL);
	return count == 1 ? node : "";
}

struct failback_place failback_place(const struct failback *b, const struct place *all)
{
	struct failback_place p = { .node = "", .settled = true, .text = "" };
	bool first = true, off = false;

	for (DOM_EACH(x, b->xml, "primitive")) {
		const char *node;

		/* A disabled member of a group also stops the members after it. */
		off = off || failback_is_off(b, x);
		if (off && !first)
			continue;
		node = node_of(b, all, x, &p);
		if (first || strcmp(p.node, node) != 0)
			p.node = first ? node : "";
		first = false;
	}
	p.there = p.settled && cluster_same_name(p.node, b->to);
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

/* returns: what the primitive has lost, or NULL. */
static const char *loss_of(const struct failback *b, const struct place *after, const xmlNode *x)
{
	size_t had = count_instances(b->before, x, false), has = count_instances(after, x, false);

	if (had != 0 && has == 0)
		return cibxml_id(x);
	if (count_instances(after, x, true) < count_instances(b->before, x, true))
		return text_make("%s (promoted)", cibxml_id(x));
	return has < had ? text_make("a copy of %s", cibxml_id(x)) : NULL;
}

const char *failback_losses(const struct failback *b, const struct place *after)
{
	const char *names = "";

	for (DOM_EACH(x, b->cfg->resources, "primitive")) {
		const char *loss = loss_of(b, after, x);

		if (loss != NULL)
			names = text_join(names, ", ", loss);
	}
	return names;
}
