/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Distinguishes a heuristic that may pass only on the primary from one that shows a fault. */
#include <string.h>

#include "base/util.h"
#include "qarbd/service/ipc_server.h"

enum { ROLECHECK_NOT_EXECUTABLE = 126, ROLECHECK_NOT_FOUND = 127 }; /* exit statuses of sh */

/* in: text, whose words are separated by anything but letters and digits. */
static bool rolecheck_names_network(const char *text)
{
	static const char *const words[] = { "ping",   "ping4",	  "ping6", "fping",
					     "arping", "gateway", "gw",	   "router" };

	while (*text != 0) {
		size_t length = strspn(text, LETTERS_AND_DIGITS);

		for (size_t i = 0; i < ARRAY_SIZE(words); i++)
			if (strlen(words[i]) == length && strncasecmp(text, words[i], length) == 0)
				return true;
		text += max_u64(length, 1);
	}
	return false;
}

static bool rolecheck_may_follow_role(const struct check_config *c)
{
	return check_is_exec(c) && !rolecheck_names_network(c->name) &&
	       !rolecheck_names_network(c->program);
}

static bool rolecheck_has_answered(const struct check_outcome *o)
{
	if (o->result != CHECK_FAILED)
		return o->result == CHECK_PASSED;
	return o->code != ROLECHECK_NOT_EXECUTABLE && o->code != ROLECHECK_NOT_FOUND;
}

void rolecheck_add(struct ipc_status *s, const struct check_config *c,
		   const struct check_state *state)
{
	bool follows = rolecheck_may_follow_role(c);

	if (follows)
		s->role_score += c->score;
	if (!state->passes && !(follows && rolecheck_has_answered(&state->last)))
		s->check_is_broken = true;
}
