/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The actions and log events of one step. */
#include <string.h>

#include "core/common/common.h"

/* The last entries of a batch are never used for log events, so that other actions always fit. */
enum { ACTIONS_RESERVED = 32 };

struct action *step_action(struct step *st, const struct arbiter *s, enum action_type type)
{
	struct action *action;

	CHECK(st->out->count < ACTIONS_MAX);
	action = &st->out->action[st->out->count++];
	memset(action, 0, sizeof(*action));
	action->type = type;
	if (s != nullptr)
		action->arbiter_index = arbiter_index(st->a, s);
	else if (several_arbiters(st->a))
		action->arbiter_index = ARBITERS_MAX;
	return action;
}

void step_log_event(struct step *st, const struct arbiter *s, const struct log_event *event)
{
	if (st->out->count >= ACTIONS_MAX - ACTIONS_RESERVED)
		st->out->log_events_dropped++;
	else
		step_action(st, s, ACTION_LOG)->u.log = *event;
}
