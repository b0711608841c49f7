/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Raises what the members have found on their own nodes. own_problems.c prints that. */
#include <string.h>

#include "qarbctl/health/accept.h"
#include "qarbctl/health/inquiry.h"
#include "qarbctl/shared/ctl.h"

static void raise_reported(struct health *h, const struct health_node *n, const char *answer)
{
	const char *line;

	while ((line = inquiry_next_line(&answer, "problem ")) != nullptr) {
		int length = (int)strcspn(line, " ");
		const char *code = text_make("%.*s", length, line);
		enum problem_id id = problem_find(code);

		if (id != PROBLEM_NONE && (health_has(h, id) || accept_covers(id)))
			continue;
		PROBLEM_RAISE(h, NODE_REPORTS, .node = n,
			      .detail = line + length + (line[length] != 0));
	}
}

static void raise_pauses(struct health *h, const struct health_node *n, const char *answer)
{
	const char *what = inquiry_next_line(&answer, "paused ");

	if (what != nullptr && n->pauses == nullptr)
		health_raise_pauses(h, n, what);
}

static void check_answer(struct health *h, const struct inquiry *p, uint8_t i)
{
	const struct health_node *n = &h->node[i];
	const char *at = p->answer[i];
	const char *gap = inquiry_next_line(&at, "unchecked ");

	raise_pauses(h, n, p->answer[i]);
	if (p->answer[i] != nullptr)
		raise_reported(h, n, p->answer[i]);
	else if ((p->bridges & slot_bit(i)) != 0)
		gap = "its fencer or its fence bridge does not answer";
	else if (n != h->this_node && h->s->arb.peer_client == CLIENT_STOCK)
		PROBLEM_RAISE(h, NODE_UNASKED, .node = n);
	else if (n == h->this_node || (p->bridges & h->self) != 0)
		PROBLEM_RAISE(h, BRIDGE_UNREACHED, .node = n);
	if (gap != nullptr)
		PROBLEM_RAISE(h, NODE_UNCHECKED, .node = n, .detail = gap);
}

void detect_other_nodes(struct health *h)
{
	const struct inquiry *p = inquiry_await(h);

	FOR_EACH_SLOT (i, p->asked)
		check_answer(h, p, i);
}
