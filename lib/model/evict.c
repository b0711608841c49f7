/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "model/evict.h"

#include <stddef.h>

static const char *const gate_texts[EVICT_GATE_COUNT] = { EVICT_GATES(ROW_TEXT) };
static const char *const why_texts[EVICT_WHY_COUNT] = { EVICT_WHYS(ROW_TEXT) };
static const char *const progress_texts[EVICT_PROGRESS_COUNT] = { EVICT_STATES(ROW_TEXT) };

const char *const fence_action_words[FENCE_ACTION_COUNT] = {
	[FENCE_REBOOT] = "reboot",
	[FENCE_OFF] = "off",
	[FENCE_ON] = "on",
};

const char *const self_act_words[SELF_ACT_COUNT] = {
	[SELF_NOTHING] = "nothing",
	[SELF_STOP] = "stop",
	[SELF_REBOOT] = "reboot",
	[SELF_LEAVE] = "leave",
};

const struct node_facts *bridge_facts_node(const struct bridge_facts *f, uint32_t node_id)
{
	static const struct node_facts nothing;

	for (uint32_t i = 0; i < f->count; i++)
		if (f->node[i].node_id == node_id)
			return &f->node[i];
	return &nothing;
}

uint32_t fencings_find(const struct fencings *f, uint32_t node_id)
{
	uint32_t i = 0;

	while (i < f->count && f->node[i].node_id != node_id)
		i++;
	return i;
}

bool fencings_add(struct fencings *f, const struct fencing_seen *seen)
{
	uint32_t i = fencings_find(f, seen->node_id);

	if (seen->node_id == 0 || seen->action == FENCE_ON ||
	    seen->result >= FENCING_RESULT_COUNT || i == NODES_MAX)
		return false;
	f->count = max_u32(f->count, i + 1);
	f->node[i].node_id = seen->node_id;
	f->node[i].at_ms[seen->result] = max_u64(f->node[i].at_ms[seen->result], seen->at_ms);
	return true;
}

static const char *text_of(const char *const *texts, uint32_t count, uint32_t i)
{
	return i < count && texts[i] != nullptr ? texts[i] : "?";
}

const char *evict_gate_text(enum evict_gate gate)
{
	return text_of(gate_texts, EVICT_GATE_COUNT, (uint32_t)gate);
}

const char *evict_why_text(enum evict_why why)
{
	return text_of(why_texts, EVICT_WHY_COUNT, (uint32_t)why);
}

const char *evict_progress_text(enum evict_progress progress)
{
	return text_of(progress_texts, EVICT_PROGRESS_COUNT, (uint32_t)progress);
}

const char *fence_action_text(enum fence_action action)
{
	return text_of(fence_action_words, FENCE_ACTION_COUNT, (uint32_t)action);
}

const char *self_act_text(enum self_act act)
{
	return text_of(self_act_words, SELF_ACT_COUNT, (uint32_t)act);
}
