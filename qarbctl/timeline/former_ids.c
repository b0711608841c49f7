/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A node that was removed can return with another id. Its host and Pacemaker's lines still have its
 * name, but the older rings have the old id. Its own log shows that id: a Corosync that starts
 * forms a ring in which only its own node has joined. */
#include "qarbctl/timeline/timeline.h"

/* returns: the id with which this Corosync has started, or 0 if no line shows it. */
static uint32_t former_id_at(const struct timeline *t, const struct timeline_entry *start)
{
	for (const struct timeline_entry *e = start + 1;
	     e < TIMELINE_END(t) && e->source == start->source; e++) {
		if (e->node_id != start->node_id)
			continue;
		if (e->fact == FACT_START || e->at_ms > start->at_ms + TIMELINE_REACTION_MS)
			break;
		if (e->fact != FACT_RING)
			continue;
		if (e->lost != 0 || e->joined != node_names_bit(t, e->ring.node_id))
			break;
		return e->ring.node_id;
	}
	return 0;
}

static void former_id_move(uint64_t *nodes, uint64_t from, uint64_t to)
{
	if ((*nodes & from) != 0)
		*nodes = (*nodes & ~from) | to;
}

/* A ring keeps its name, which has the id of one of its members. */
static void former_id_replace(struct timeline *t, uint32_t old_id, uint32_t new_id)
{
	uint64_t from = node_names_bit(t, old_id), to = node_names_bit(t, new_id);

	for (struct timeline_entry *e = t->entry; e < TIMELINE_END(t); e++) {
		uint32_t *ids[] = { &e->node_id, &e->about, &e->peer_id };
		uint64_t *sets[] = { &e->members, &e->joined, &e->lost };

		for (size_t i = 0; i < ARRAY_SIZE(ids); i++)
			if (*ids[i] == old_id)
				*ids[i] = new_id;
		for (size_t i = 0; i < ARRAY_SIZE(sets); i++)
			former_id_move(sets[i], from, to);
	}
}

void former_ids_replace(struct timeline *t)
{
	/* For each id, the nodes that have started with it. The last is for unknown ids. */
	uint64_t owners[NODES_MAX + 1] = {};

	for (const struct timeline_entry *e = t->entry; e < TIMELINE_END(t); e++)
		if (e->fact == FACT_START && e->node_id != 0)
			owners[node_names_index(t, former_id_at(t, e))] |= node_names_bit(
				t, e->node_id);
	/* An id that two nodes have had, or that one has today, names no single node. */
	for (uint32_t i = t->names.nodes.count; i < t->node_count; i++)
		if (__builtin_popcountll(owners[i]) == 1)
			former_id_replace(t, t->node[i].id, t->node[slot_first(owners[i])].id);
}
