/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the links of corosync from this node to other members that are down. */
#include "qarbctl/health/health.h"
#include "qarbctl/health/files.h"
#include "qarbctl/health/inquiry.h"
#include "qarbctl/shared/links.h"

/* With only one link, the membership shows that it is down. But in a ring of four or more, the
 * token need not pass between each two members. */
static bool can_hide_dead_link(const struct health *h)
{
	const struct config_items *items;
	uint32_t members = h->s->arb.view.members.count;

	if (members < 2)
		return false;
	if (members > 3)
		return true;
	items = health_file()->items;
	if (items == nullptr)
		return true;
	/* Corosync demands that all nodes have the same links. */
	for (uint32_t link = 1; link < LINKS_MAX; link++)
		if (config_find(items, text_make("nodelist.node.0.ring%u_addr", link)) != nullptr)
			return true;
	return false;
}

/* A node that has died stays a member for some seconds, and its links go down one by one. */
static bool is_explained(const struct health *h, const struct health_node *n, struct links links)
{
	return health_writes_nowhere(h, n) || (links.up == 0 && h->verdict != HEALTH_HEALTHY);
}

/* returns: the other members to which this link is down, as a set of struct health. */
static uint64_t lost_through(const struct health *h, const struct links *links, uint32_t link)
{
	const struct members *members = &h->s->arb.view.members;
	uint64_t nodes = 0;

	FOR_EACH_SLOT (i, h->members & ~h->self) {
		for (uint32_t k = 0; k < members->count; k++)
			if (members->node_id[k] == h->node[i].node_id &&
			    (links[k].down >> link & 1) != 0 &&
			    !is_explained(h, &h->node[i], links[k]))
				nodes |= slot_bit(i);
	}
	return nodes;
}

void detect_links(struct health *h)
{
	struct links links[NODES_MAX];

	/* In an emergency the answer must not wait for corosync. */
	if (h->verdict > HEALTH_AT_RISK || !can_hide_dead_link(h))
		return;
	if (!links_ask(&h->s->arb.view.members, links)) {
		/* corosync refuses most users, but the fence bridge has asked it as root. */
		if ((inquiry_await(h)->bridges & h->self) == 0)
			PROBLEM_RAISE(h, LINKS_UNCHECKED, 0);
		return;
	}
	for (uint32_t link = 0; link < LINKS_MAX; link++) {
		uint64_t nodes = lost_through(h, links, link);

		if (nodes != 0)
			PROBLEM_RAISE(h, DEAD_LINK, .node = h->this_node, .nodes = nodes,
				      .value = text_make("%u", link));
	}
}
