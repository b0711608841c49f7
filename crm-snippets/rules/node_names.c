/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The CIB and corosync.conf must agree on node ids and names, because evictions use both. */
#include "crm-snippets/rules/rules.h"

static void check_nameless(const struct cluster_config *cfg, struct findings *out)
{
	if (cfg->nameless_count == 0)
		return;
	finding_add(out, SEVERITY_WARNING, nullptr,
		    "corosync.conf's nodelist has %u node%s without a name: evictions and "
		    "fence_qarb need the name to identify a node",
		    cfg->nameless_count, cfg->nameless_count == 1 ? "" : "s");
	for (ARRAY_EACH(n, cfg->node))
		if (n->in_corosync && n->corosync_name == nullptr)
			finding_add_id(out, cibxml_id(n->xml));
	finding_remedy(out, "give each node a \"name:\" that matches its output of crm_node "
			    "--name, then run corosync-cfgtool -R");
}

/* Such a node runs nothing, so it needs no fence device, but its removal. */
static void report_only_in_cib(const struct cluster_config *cfg, const struct cluster_node *n,
			       struct findings *out)
{
	bool blocks = node_is_unfenced(cfg, n);

	finding_add(out, blocks ? SEVERITY_ERROR : SEVERITY_WARNING, cibxml_id(n->xml),
		    "%s (node %u) is in the CIB but not in corosync.conf's nodelist%s", n->name,
		    n->id,
		    blocks ? ": after a start of the whole cluster, Pacemaker can wait in vain "
			     "to fence it"
			   : "");
	finding_remedy(out,
		       "add it to the nodelist, or run qarb-crm forget %s if it has left "
		       "permanently",
		       text_word(n->name));
}

/* in: n, a node of the CIB. A node that is only in corosync.conf may simply not have joined yet. */
static void check_node(const struct cluster_node *n, struct findings *out)
{
	const char *word = text_word(n->name);

	if (cluster_is_renamed(n)) {
		finding_add(out, SEVERITY_ERROR, cibxml_id(n->xml),
			    "node %u is %s in the CIB and %s in corosync.conf", n->id, n->name,
			    n->corosync_name);
		finding_remedy(out,
			       "use one name in both. Pacemaker takes the name from "
			       "corosync.conf at its next start. Then run qarb-crm forget %s",
			       word);
	}
	/* The node was matched by name, because no node of the CIB has its id. */
	if (cluster_is_renumbered(n)) {
		finding_add(out, SEVERITY_ERROR, cibxml_id(n->xml),
			    "%s is node %u in the CIB and node %u in corosync.conf", n->name, n->id,
			    n->corosync_id);
		finding_remedy(
			out,
			"restore its old nodeid in corosync.conf, or stop Pacemaker on it and run "
			"qarb-crm forget %s before it joins with the new id",
			word);
	}
}

void node_names_check(struct cluster_config *cfg, struct findings *out)
{
	for (ARRAY_EACH(n, cfg->node)) {
		if (cluster_is_only_in_cib(cfg, n))
			report_only_in_cib(cfg, n, out);
		else if (n->xml != nullptr && n->in_corosync)
			check_node(n, out);
	}
	check_nameless(cfg, out);
}
