/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Corosync logs ids and addresses, Pacemaker logs node names, and the journal has host names. This
 * file finds the node for each of them. */
#include <netdb.h>
#include <stdlib.h>
#include <string.h>

#include "base/number.h"
#include "cib/xml.h"
#include "config/corosync_conf.h"
#include "qarbctl/timeline/timeline.h"

uint32_t node_names_index(const struct timeline *t, uint32_t node_id)
{
	for (uint32_t i = 0; i < t->node_count; i++)
		if (t->node[i].id == node_id)
			return i;
	return NODES_MAX;
}

uint64_t node_names_bit(const struct timeline *t, uint32_t node_id)
{
	uint32_t i = node_names_index(t, node_id);

	return i < NODES_MAX ? slot_bit(i) : 0;
}

uint64_t node_names_add(struct timeline *t, uint32_t node_id)
{
	if (node_id != 0 && node_names_bit(t, node_id) == 0 && t->node_count < NODES_MAX)
		t->node[t->node_count++].id = node_id;
	return node_names_bit(t, node_id);
}

struct members node_names_members(const struct timeline *t, uint64_t nodes)
{
	struct members m = { .count = 0 };

	for (; nodes != 0; nodes &= nodes - 1)
		(void)members_add(&m, t->node[slot_first(nodes)].id);
	return m;
}

const char *node_names_one(const struct timeline *t, uint32_t node_id)
{
	char name[SENTENCE_SIZE] = "";

	sentence_add_node(name, &t->names, node_id);
	return text_make("%s", name);
}

const char *node_names_list(const struct timeline *t, uint64_t nodes)
{
	const struct members m = node_names_members(t, nodes);
	char names[SENTENCE_SIZE] = "";

	sentence_add_nodes(names, &t->names, "", &m);
	return text_make("%s", names);
}

static void nodes_take_addresses(struct timeline *t, const struct config_items *items)
{
	char section[NAME_SIZE];

	for (uint32_t at = 0;
	     config_next_name(items, "nodelist.node.", &at, section, sizeof(section));) {
		const char *prefix = text_make("nodelist.node.%s.", section);
		const char *id = config_find(items, text_make("%snodeid", prefix));
		uint32_t i = node_names_index(t, (uint32_t)cibvalue_number(id, 0));

		for (uint32_t link = 0; link < TIMELINE_ADDRESSES_MAX && i < NODES_MAX; link++)
			t->node[i].address[link] = config_find(items, text_make("%sring%u_addr",
										prefix, link));
	}
}

static void nodes_take_name(struct timeline *t, const xmlNode *node)
{
	const char *name = cibxml_attribute(node, "uname");
	uint32_t i = node_names_index(t, (uint32_t)cibvalue_number(cibxml_id(node), 0));

	if (name != nullptr && i < t->names.nodes.count && t->names.node_name[i][0] == 0)
		(void)config_copy_name(t->names.node_name[i], name);
}

/* The file can be read while Pacemaker is stopped or hangs, and that delays nothing. */
void node_names_read_cib(struct timeline *t, const char *path)
{
	xmlNode *cib = cibxml_read(path);

	for (CIBXML_EACH(node, cibxml_child(cibxml_child(cib, "configuration"), "nodes"), "node"))
		nodes_take_name(t, node);
	cibxml_free(cib);
}

/* Names are optional: without a valid configuration, node ids are shown. */
void node_names_read(struct timeline *t, const char *path)
{
	static struct config_items items;
	static struct config_problems problems;
	char error[CONFIG_LINE_SIZE];

	if (path != nullptr)
		ctl_read(path, &items);
	else if (corosync_conf_read(CTL_CONFIG, &items, error, sizeof(error)) != RC_OK)
		return;
	if (config_parse(&items, &t->names, &problems) != RC_OK)
		memset(t->names.arbiter, 0, sizeof(t->names.arbiter));
	for (uint32_t i = 0; i < t->names.nodes.count; i++)
		t->node[t->node_count++].id = t->names.nodes.node_id[i];
	nodes_take_addresses(t, &items);
}

/* Pacemaker ignores the case of node names. */
static uint32_t nodes_find_exactly(const struct timeline *t, const char *name)
{
	for (uint32_t i = 0; i < t->names.nodes.count; i++)
		if (strcasecmp(t->names.node_name[i], name) == 0)
			return t->names.nodes.node_id[i];
	return 0;
}

/* DLM gives the fencer an id in place of a name. */
uint32_t node_names_find_name(const struct timeline *t, const char *name)
{
	uint32_t found = nodes_find_exactly(t, name);
	uint64_t node_id = 0;

	if (found == 0 && number_read(name, UINT32_MAX, &node_id))
		for (uint32_t i = 0; i < t->names.nodes.count; i++)
			if (t->names.nodes.node_id[i] == node_id)
				found = (uint32_t)node_id;
	return found;
}

/* Either name may lack the domain. Then only one node may match. */
uint32_t node_names_find_host(const struct timeline *t, const char *host)
{
	uint32_t found = nodes_find_exactly(t, host);
	size_t length = strcspn(host, ".");

	if (found != 0)
		return found;
	for (uint32_t i = 0; i < t->names.nodes.count; i++) {
		const char *name = t->names.node_name[i];

		if (strcspn(name, ".") != length || strncasecmp(name, host, length) != 0 ||
		    (name[length] != 0 && host[length] != 0))
			continue;
		if (found != 0)
			return 0;
		found = t->names.nodes.node_id[i];
	}
	return found;
}

static const char *nodes_resolve(const struct timeline_node *node)
{
	const struct addrinfo hints = { .ai_socktype = SOCK_DGRAM };
	const char *all = " ";

	for (uint32_t link = 0; link < TIMELINE_ADDRESSES_MAX; link++) {
		struct addrinfo *list;
		char number[NI_MAXHOST];

		if (node->address[link] == nullptr ||
		    getaddrinfo(node->address[link], nullptr, &hints, &list) != 0)
			continue;
		for (const struct addrinfo *a = list; a != nullptr; a = a->ai_next)
			if (getnameinfo(a->ai_addr, a->ai_addrlen, number, sizeof(number), nullptr,
					0, NI_NUMERICHOST) == 0)
				all = text_make("%s%s ", all, number);
		freeaddrinfo(list);
	}
	return all;
}

/* The name service is asked only once, and only if a log has such a line. */
uint32_t node_names_find_address(struct timeline *t, const char *address)
{
	char word[PHRASE_WORD_SIZE + 2];

	(void)snprintf(word, sizeof(word), " %s ", address);
	for (uint32_t i = 0; i < t->names.nodes.count; i++) {
		if (t->node[i].numeric == nullptr)
			t->node[i].numeric = nodes_resolve(&t->node[i]);
		if (strstr(t->node[i].numeric, word) != nullptr)
			return t->names.nodes.node_id[i];
	}
	return 0;
}
