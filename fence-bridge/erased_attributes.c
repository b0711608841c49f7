/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/erased_attributes.h"

#include <string.h>

/* A bridge that starts beside a running cluster assumes that each member had some attributes. */
#define ERASED_SOME_NAMES UINT64_MAX

/* returns: whether the node is back without the attributes that it had. */
static bool follow_node(struct erased_node *e, const struct cibnode *n, uint64_t now_ms)
{
	bool joined = n->serving.phase >= CIBNODE_UNPROBED;

	if (e->node_id != n->node_id) {
		*e = (struct erased_node){ .node_id = n->node_id };
		if (joined)
			e->names = e->settled_names = ERASED_SOME_NAMES;
	}
	if (!joined || n->attribute_names != e->names)
		e->settled_ms = now_ms + ERASED_SETTLE_MS;
	if (!joined || (n->attribute_names == 0 && e->names != 0))
		e->lost = true;
	e->names = n->attribute_names;
	/* A node that was stopped or fenced begins without attributes. */
	if (!n->fenced_if_missing)
		e->settled_names = 0;
	if (now_ms < e->settled_ms)
		return false;
	if (e->lost && e->settled_names != 0 && e->names != e->settled_names)
		return true;
	e->settled_names = e->names;
	e->lost = false;
	return false;
}

void erased_attributes_follow(struct erased_attributes *e, const struct cluster_state *cib,
			      uint64_t now_ms, bool (*refresh)(void))
{
	if (!cib->known)
		memset(e, 0, sizeof(*e));
	for (uint32_t i = 0; i < cib->node_count; i++) {
		struct erased_node *n = &e->node[i];

		if (!follow_node(n, &cib->node[i], now_ms))
			continue;
		n->settled_ms = now_ms + ERASED_SETTLE_MS;
		if (refresh())
			n->lost = false;
	}
}
