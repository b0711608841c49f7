/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/report/serving.h"

static const struct node_serving *serving_find(const struct cluster_state *f, uint32_t node_id)
{
	for (uint32_t i = 0; f->known && node_id != 0 && i < f->node_count; i++)
		if (f->node[i].node_id == node_id)
			return &f->node[i].serving;
	return nullptr;
}

/* Pacemaker is stopped or has not joined. Could services still be running here? */
static bool serving_may_continue(const struct serving *s)
{
	if (!s->clear)
		return !s->used || s->unmanaged;
	return s->now.unable == UNABLE_NO && s->now.running &&
	       (s->now.detached || s->phase == CIBNODE_UNJOINED);
}

/* Is the CIB gone because of a shutdown? That needs no grace. Pacemaker may erase the attribute
 * "shutdown" a moment before it ends. */
static bool serving_has_ended(const struct serving *s, uint64_t now_ms)
{
	if (s->phase != CIBNODE_MISSING || !s->clear)
		return false;
	return s->now.unable == UNABLE_SHUTDOWN || (!s->now.running && now_ms < s->ending_until_ms);
}

void serving_update(struct serving *s, uint64_t now_ms, const struct cluster_state *live,
		    const struct cluster_state *saved, uint32_t node_id)
{
	const struct node_serving *seen = serving_find(live, node_id);
	const struct node_serving *configured = seen != nullptr || s->used
							? seen
							: serving_find(saved, node_id);
	enum cibnode_phase phase = seen != nullptr ? seen->phase : CIBNODE_MISSING;

	if (phase != s->phase || !s->used)
		s->since_ms = now_ms;
	s->phase = phase;
	if (s->now.unable == UNABLE_SHUTDOWN)
		s->ending_until_ms = now_ms + SERVING_GRACE_MS;
	if (configured != nullptr) {
		s->used = true;
		s->unmanaged = configured->unmanaged;
	}
	if (phase != CIBNODE_PROBED && now_ms - s->since_ms < SERVING_GRACE_MS &&
	    !serving_has_ended(s, now_ms))
		return;
	if (seen != nullptr && phase >= CIBNODE_UNPROBED) {
		s->now = *seen;
		s->clear = true;
	} else if (!serving_may_continue(s)) {
		s->now = (struct node_serving){ .unable = UNABLE_STOPPED };
	}
}

bool serving_shuts_down(const struct serving *s, const struct cluster_state *live, uint32_t node_id)
{
	const struct cibnode *own = cluster_state_find_id(live, node_id);

	return s->now.unable == UNABLE_SHUTDOWN || (own != nullptr && own->shutting_down);
}
