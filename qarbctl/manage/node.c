/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qarbctl node: adds a node to the node list, or removes one, and fits the votes of the device. */
#include <string.h>
#include <unistd.h>

#include "qarbctl/change/change.h"
#include "qarbctl/change/edit/device.h"
#include "qarbctl/node/node.h"
#include "qarbctl/shared/links.h"

#define RESIZE_HOST LETTERS_AND_DIGITS "._-"

static const char resize_help[] =
	"Usage: qarbctl node add [OPTION]... NAME [ADDRESS]...\n"
	"       qarbctl node remove [OPTION]... NAME\n"
	"Change the node list on all members, and with it the votes of the quorum device.\n"
	"The cluster must be stopped on the node NAME.  It needs an ADDRESS for each link of\n"
	"corosync.  With one link, the default is NAME.\n"
	"\n"
	"      --votes=NUMBER    the votes of the new node (default 1)\n"
	"      --temporary       the removed node will be added again, so Pacemaker keeps "
	"it\n" CHANGE_HELP;

struct resize_node {
	const char *name;
	char *const *address;
	uint32_t address_count;
	uint32_t votes;
};

/* in: cluster, as in struct node_file.  returns: the index of the node, or the number of nodes. */
static uint32_t resize_find(const struct config *cluster, const char *name)
{
	uint32_t n = 0;

	while (n < cluster->nodes.count && strcmp(cluster->node_name[n], name) != 0)
		n++;
	return n;
}

static const char *resize_link_key(const struct conf *f, uint32_t node_id, uint32_t link)
{
	return conf_node_key(f, node_id, text_make("ring%u_addr", link));
}

static bool resize_has_address(const struct conf *f, uint32_t node_id, const char *address)
{
	for (uint32_t link = 0; link < LINKS_MAX; link++) {
		const char *own = config_find(&f->items, resize_link_key(f, node_id, link));

		if (own != nullptr && strcmp(own, address) == 0)
			return true;
	}
	return false;
}

static void resize_check_address(const struct conf *f, const struct config *cluster,
				 const char *address)
{
	if (address[0] == 0 || address[strspn(address, RESIZE_HOST ":%")] != 0)
		COMMAND_FAIL(COMMAND_USAGE, "'%s': must be an IP address or a host name", address);
	for (uint32_t n = 0; n < cluster->nodes.count; n++)
		if (resize_has_address(f, cluster->nodes.node_id[n], address))
			COMMAND_FAIL(COMMAND_FAILED, "%s is an address of %s: give another one",
				     address, cluster->node_name[n]);
}

/* out: links, the numbers of those that the cluster uses.  returns: how many there are. */
static uint32_t resize_find_links(const struct conf *f, const struct config *cluster,
				  uint32_t links[LINKS_MAX])
{
	uint32_t count = 0;

	for (uint32_t link = 0; link < LINKS_MAX; link++)
		if (config_find(&f->items, resize_link_key(f, cluster->nodes.node_id[0], link)))
			links[count++] = link;
	return count;
}

/* The ids are sorted. */
static uint32_t resize_free_id(const struct nodelist *nodes)
{
	uint32_t n = 0;

	while (n < nodes->count && nodes->node_id[n] == n + 1)
		n++;
	return n + 1;
}

/* A second run of the command must succeed.  in: n, the index of the node with this name. */
static void resize_require_same(const struct conf *f, const struct config *cluster, uint32_t n,
				const struct resize_node *node)
{
	bool same = cluster->nodes.votes[n] == node->votes;

	for (uint32_t i = 0; i < node->address_count; i++)
		same &= resize_has_address(f, cluster->nodes.node_id[n], node->address[i]);
	if (!same)
		COMMAND_FAIL(COMMAND_FAILED,
			     "%s is a node with other addresses or votes: remove it first",
			     node->name);
}

/* returns: whether the file was edited. */
static bool resize_add(struct conf *f, const struct config *cluster, const struct resize_node *node)
{
	uint32_t links[LINKS_MAX], link_count = resize_find_links(f, cluster, links);
	uint32_t n = resize_find(cluster, node->name), id = resize_free_id(&cluster->nodes);

	if (node->address_count != link_count)
		COMMAND_FAIL(COMMAND_USAGE, "%s needs one ADDRESS for each link, and there %s %u",
			     node->name, link_count == 1 ? "is" : "are", link_count);
	if (n < cluster->nodes.count) {
		resize_require_same(f, cluster, n, node);
		return false;
	}
	if (cluster->nodes.count == NODES_MAX)
		COMMAND_FAIL(COMMAND_FAILED, "there must be at most %d nodes", NODES_MAX);
	conf_add_node(f, id);
	conf_set(f, conf_node_key(f, id, "name"), node->name);
	for (uint32_t i = 0; i < link_count; i++) {
		resize_check_address(f, cluster, node->address[i]);
		if (resize_has_address(f, id, node->address[i]))
			COMMAND_FAIL(COMMAND_USAGE,
				     "%s is given twice: each link needs its own address",
				     node->address[i]);
		conf_set(f, resize_link_key(f, id, links[i]), node->address[i]);
	}
	if (node->votes != 1)
		conf_set_number(f, conf_node_key(f, id, "quorum_votes"), node->votes);
	return true;
}

/* returns: whether the file was edited. */
static bool resize_remove(struct conf *f, const struct config *cluster, const char *name,
			  bool temporary)
{
	uint32_t n = resize_find(cluster, name);

	if (n == cluster->nodes.count) {
		command_warn("%s is not in the node list: see 'qarbctl health'", name);
		return false;
	}
	if (cluster->nodes.count == 1)
		COMMAND_FAIL(COMMAND_UNSAFE, "no node would be left");
	/* Pacemaker keeps a node's attributes under its id. */
	if (temporary && cluster->nodes.node_id[n] > resize_free_id(&cluster->nodes))
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "%s would return with another id, and so without its attributes: note "
			     "them, and leave out --temporary",
			     name);
	conf_remove_node(f, cluster->nodes.node_id[n]);
	return true;
}

static int resize_change(const struct change_options *o, bool add, const struct resize_node *node)
{
	static struct node_file old;
	static struct conf f;
	bool edited;

	if (access(NODE_PVE_CONFIG, F_OK) == 0)
		return command_refuse(COMMAND_FAILED, "Proxmox VE must know its nodes: use "
						      "'pvecm add' or 'pvecm delnode'");
	change_begin(&f);
	if (!conf_has_qarb(&f))
		return command_refuse(COMMAND_FAILED,
				      "qarb is not the quorum device: first run 'qarbctl setup'");
	node_parse(&old, f.text);
	ctl_validate(&f.items, &old.config);
	if (add)
		edited = resize_add(&f, &old.cluster, node);
	else
		edited = resize_remove(&f, &old.cluster, node->name, o->temporary);
	if (!edited)
		return change_apply(o, &f);
	if (add && old.config.policy.end_consensus && old.cluster.nodes.count == 2)
		return command_refuse(COMMAND_UNSAFE, "fast-patient is for two nodes: first run "
						      "'qarbctl timing --apply --profile=default'");
	conf_fit_votes(&f, old.config.policy.algorithm);
	return change_apply(o, &f);
}

int node_main(int argc, char **argv)
{
	struct change_options o = {};
	uint64_t votes = 0;
	const struct command_option options[] = {
		{ "votes", 0, .number = &votes, .least = 1, .most = CONFIG_VOTES_MAX },
		{ "temporary", 0, .flag = &o.temporary },
		CHANGE_OPTIONS(o),
		{ 0 },
	};
	const struct command_line line = { "node", resize_help,	  options,
					   2,	   2 + LINKS_MAX, "add NAME or remove NAME" };
	struct resize_node node;

	ctl_parse(&line, &argc, &argv);
	node = (struct resize_node){ argv[1], argv + 1, 1, max_u32((uint32_t)votes, 1) };
	if (strcmp(argv[0], "remove") == 0 && argc == 2 && votes == 0)
		return resize_change(&o, false, &node);
	if (strcmp(argv[0], "add") != 0 || o.temporary)
		return command_refuse(COMMAND_USAGE,
				      "node %s: must be add [--votes=NUMBER] NAME [ADDRESS]..., or "
				      "remove NAME",
				      argv[0]);
	if (!name_is_valid(node.name) || node.name[strspn(node.name, RESIZE_HOST)] != 0)
		return command_refuse(COMMAND_USAGE, "'%s': must be the host name of the node",
				      node.name);
	if (argc > 2) {
		node.address = argv + 2;
		node.address_count = (uint32_t)argc - 2;
	}
	return resize_change(&o, true, &node);
}
