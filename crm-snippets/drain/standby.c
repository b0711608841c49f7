/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Sets the permanent node attribute "standby" as pcs and crm do, and removes the constraints of
 * failbacks in the same change. A guard that outlasted it could ban a role from its last node. */
#include "crm-snippets/drain/drain.h"

/* returns: an array with the constraints that failbacks of promotable clones have left in cib. */
static xmlNode **find_leftovers(const struct drain_round *r, xmlNode *cib)
{
	xmlNode **found = nullptr;

	for (CIBXML_EACH(x, dom_find(cib, "constraints"), "rsc_location")) {
		bool replaced = false;

		if (failback_run_of(x) == nullptr)
			continue;
		for (ARRAY_EACH(service, r->cfg->service)) {
			const struct failback b = { .rsc = cibxml_id(*service),
						    .cfg = r->cfg,
						    .xml = *service };

			if (cluster_is_promotable(r->cfg, *service) && failback_replaces(&b, x))
				replaced = true;
		}
		if (replaced)
			*ARRAY_APPEND(found) = x;
	}
	return found;
}

static bool is_plain(const xmlNode *set)
{
	return cibxml_id(set) != nullptr && cibxml_child(set, "rule") == nullptr;
}

/* Where the attribute goes in one CIB. */
struct standby_place {
	xmlNode *node;
	xmlNode *set;  /* nullptr if the node needs a new one */
	xmlNode *pair; /* the present one, or nullptr */
};

static struct standby_place find_place(const struct drain_round *r, xmlNode *cib)
{
	struct standby_place p = { .node = cibservices_child_with(dom_find(cib, "nodes"), "node",
								  "id", cibxml_id(r->node->xml)) };

	for (CIBXML_EACH(set, p.node, "instance_attributes")) {
		xmlNode *pair = cibservices_child_with(set, "nvpair", "name", "standby");

		if (!is_plain(set) || p.pair != nullptr)
			continue;
		if (p.set == nullptr || pair != nullptr)
			p.set = set;
		p.pair = pair;
	}
	return p;
}

static const char *free_id(const struct drain_round *r, const char *id)
{
	while (cibxml_find(r->cfg->by_id, id) != nullptr)
		id = text_make("%s-1", id);
	return id;
}

/* Add the new nvpair to parent, inside a new set if the node needs one. */
static void add_pair(const struct drain_round *r, const struct standby_place *p, xmlNode *parent)
{
	const char *set = cibxml_id(p->set), *id = cibxml_id(p->pair);

	if (p->set == nullptr) {
		set = free_id(r, text_make("nodes-%s", cibxml_id(p->node)));
		parent = dom_add(parent, "instance_attributes", "id", set, nullptr);
	}
	if (id == nullptr)
		id = free_id(r, text_make("%s-standby", set));
	dom_add(parent, "nvpair", "id", id, "name", "standby", "value", "on", nullptr);
}

bool drain_has_standby(const struct drain_round *r)
{
	return cibvalue_truth(cibxml_attribute(find_place(r, r->cfg->cib).pair, "value")) == 1;
}

bool drain_is_written(const struct drain_round *r)
{
	return drain_has_standby(r) && find_leftovers(r, r->cfg->cib) == nullptr;
}

void drain_set_standby_in(const struct drain_round *r, xmlNode *cib)
{
	struct standby_place p = find_place(r, cib);

	dom_remove_all(find_leftovers(r, cib));
	add_pair(r, &p, p.set != nullptr ? p.set : p.node);
	if (p.pair != nullptr)
		cibxml_remove(p.pair);
}

int drain_set_standby(const struct drain_round *r)
{
	struct standby_place p = find_place(r, r->cfg->cib);
	xmlNode *patch = failback_new_patch(find_leftovers(r, r->cfg->cib));
	const char *path = text_make("/cib/configuration/nodes/node[@id='%s']", cibxml_id(p.node));

	if (p.set != nullptr)
		path = text_make("%s/instance_attributes[@id='%s']", path, cibxml_id(p.set));
	if (p.pair != nullptr)
		dom_add(patch, "change", "operation", "delete", "path",
			text_make("%s/nvpair[@id='%s']", path, cibxml_id(p.pair)), nullptr);
	add_pair(r, &p,
		 dom_add(patch, "change", "operation", "create", "path", path, "position", "0",
			 nullptr));
	return failback_apply_patch(patch, COMMAND_FAILED);
}

int drain_end_standby(const struct drain_round *r)
{
	const struct cibprograms_call command = {
		PROGRAM_CRM_ATTRIBUTE, .args = { "--node", r->node->name, "--name", "standby",
						 "--lifetime", "forever", "--delete" }
	};

	return failback_change_cib(command, COMMAND_FAILED);
}
