/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/serving.h"

#include <stddef.h>

static const struct facts_serving *serving_find(const struct facts *f, uint32_t node_id)
{
	for (uint32_t i = 0; f->known && node_id != 0 && i < f->node_count; i++)
		if (f->node[i].node_id == node_id)
			return &f->node[i].serving;
	return NULL;
}

/* Pacemaker is stopped or has not joined. May services run here nevertheless? */
static bool serving_may_go_on(const struct serving *s)
{
	if (!s->clear)
		return !s->used || s->unmanaged;
	return s->now.unable == UNABLE_NO && s->now.running &&
	       (s->now.detached || s->sight == FACTS_UNJOINED);
}

void serving_update(struct serving *s, uint64_t now_ms, const struct facts *live,
		    const struct facts *saved, uint32_t node_id)
{
	const struct facts_serving *seen = serving_find(live, node_id);
	const struct facts_serving *configured = seen != NULL || s->used
							 ? seen
							 : serving_find(saved, node_id);
	enum facts_sight sight = seen != NULL ? seen->sight : FACTS_UNSEEN;

	if (sight != s->sight || !s->used)
		s->since_ms = now_ms;
	s->sight = sight;
	if (configured != NULL) {
		s->used = true;
		s->unmanaged = configured->unmanaged;
	}
	if (sight != FACTS_CLEAR && now_ms - s->since_ms < SERVING_DOUBT_MS)
		return;
	if (seen != NULL && sight >= FACTS_UNPROBED) {
		s->now = *seen;
		s->clear = true;
	} else if (!serving_may_go_on(s)) {
		s->now = (struct facts_serving){ .unable = UNABLE_STOPPED };
	}
}
