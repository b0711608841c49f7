/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "crm-snippets/failback.h"
#include "crm-snippets/runner.h"
#include "crm-snippets/simulate.h"
#include "crm-snippets/text.h"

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
static const char *node_of(const struct failback *b, const struct places *all,
			   const xmlNode *primitive, struct failback_place *p)
{
	const char *id = cibxml_id(primitive), *node = "";
	size_t count = 0;

	for (ARRAY_EACH(at, all->place, all->count)) {
		if (at->primitive != primitive)
			continue;
		if (at->pending != NULL) {
			p->settled = false;
			add_text(p, id, at->pending, at->node);
		}
		if (b->promotable && !at->promoted)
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

struct failback_place failback_place(const struct failback *b, xmlNode *root)
{
	struct places all = simulate_places(b->cfg, dom_find(root, "resources"));
	struct failback_place p = { .node = "", .settled = true, .text = "" };
	bool first = true, off = false;

	for (DOM_EACH(x, b->xml, "primitive")) {
		const char *node;

		/* A disabled member of a group also stops the members after it. */
		off = off || failback_is_off(b, x);
		if (off && !first)
			continue;
		node = node_of(b, &all, x, &p);
		if (first || strcmp(p.node, node) != 0)
			p.node = first ? g_intern_string(node) : "";
		first = false;
	}
	free(all.place);
	return p;
}

static bool is_done(const struct failback_step *s, const struct places *all)
{
	const struct place *at = NULL;

	for (ARRAY_EACH(p, all->place, all->count)) {
		if (p->primitive != s->primitive || !cluster_same_name(p->node, s->node))
			continue;
		at = p;
		if (at->pending != NULL)
			return false;
	}
	if (strcmp(s->op, "stop") == 0 || strcmp(s->op, "migrate_to") == 0)
		return at == NULL;
	if (strcmp(s->op, "demote") == 0)
		return at == NULL || !at->promoted;
	return at != NULL && !at->failed && (at->promoted || strcmp(s->op, "promote") != 0);
}

const struct failback_step *failback_pending_step(const struct failback *b,
						  const struct failback_plan *plan, xmlNode *root)
{
	struct places all = simulate_places(b->cfg, dom_find(root, "resources"));
	size_t i = 0;

	while (i < plan->count && is_done(&plan->step[i], &all))
		i++;
	free(all.place);
	return i < plan->count ? &plan->step[i] : NULL;
}
