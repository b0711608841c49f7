/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/shared/node_arg.h"

#include <stdio.h>
#include <string.h>

#include "base/number.h"
#include "config/config.h"

void node_arg_begin(struct node_arg *w, const char *word)
{
	memset(w, 0, sizeof(*w));
	w->word = word;
	w->numeric = number_read(word, UINT64_MAX, &w->number);
}

void node_arg_see(struct node_arg *w, uint32_t node_id, const char *name)
{
	/* Nodes may have no name: an empty word must match none of them. */
	if (name[0] != 0 && strcmp(name, w->word) == 0)
		*(w->by_name == 0 ? &w->by_name : &w->by_name_too) = node_id;
	if (w->numeric && w->number == node_id)
		w->by_id = node_id;
}

enum node_arg_found node_arg_end(const struct node_arg *w, uint32_t *node_id, char *why,
				 size_t size)
{
	if (w->by_name_too != 0) {
		(void)snprintf(why, size, "'%s' is the name of node %u and of node %u", w->word,
			       w->by_name, w->by_name_too);
		return NODE_ARG_TWO;
	}
	if (w->by_name != 0 && w->by_id != 0 && w->by_name != w->by_id) {
		(void)snprintf(why, size, "'%s' is the name of node %u and the id of node %u",
			       w->word, w->by_name, w->by_id);
		return NODE_ARG_TWO;
	}
	*node_id = w->by_name != 0 ? w->by_name : w->by_id;
	return *node_id != 0 ? NODE_ARG_ONE : NODE_ARG_NONE;
}
