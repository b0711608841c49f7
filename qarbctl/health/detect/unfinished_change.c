/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds what the commands of qarbctl have left behind: `qarbctl alone`, and an unfinished change.
 */
#include <stdlib.h>

#include "qarbctl/health/health.h"
#include "qarbctl/health/files.h"
#include "qarbctl/node/unfinished.h"
#include "qarbctl/node/votes.h"
#include "sys/child.h"

enum { TAKER_WAIT_MS = 1000 };

static void raise_alone(struct health *h, const struct health_node *taker)
{
	bool is_member = taker != nullptr &&
			 members_contain(&h->s->arb.view.members, taker->node_id);
	const char *detail = nullptr;

	if (is_member && h->missing != 0)
		detail = text_make("keep %s off until the network to %s works",
				   health_names(h, h->missing, false, "and"), taker->name);
	PROBLEM_RAISE(h, ALONE, .node = taker, .detail = detail);
}

/* returns: the node that has the votes of the device in this node's configuration, or nullptr.
 * Corosync derives the device's votes only if each node has one, so with unequal votes 0 is really
 * 0. */
static const struct health_node *holder_of_votes(const struct health *h)
{
	const struct ipc_status *s = h->s;
	uint32_t total = health_count_votes(s).nodes;

	if (s->device_votes != 0 || s->node_count < 2)
		return nullptr;
	for (uint32_t i = 0; i < s->node_count; i++)
		if (2 * s->node[i].votes > total)
			return &h->node[i];
	return nullptr;
}

static void check_alone(struct health *h)
{
	if (h->s->arb.alone)
		raise_alone(h, h->this_node);
	else if (holder_of_votes(h) != nullptr)
		PROBLEM_RAISE(h, DEVICE_WITHOUT_VOTES, .node = h->this_node);
}

void health_mark_change(struct health *h)
{
	h->change_unfinished = unfinished_exists();
}

void detect_unfinished_change(struct health *h)
{
	check_alone(h);
	if (h->change_unfinished)
		PROBLEM_RAISE(h, CHANGE_UNFINISHED, 0);
}

/* Without the arbiters, only corosync shows that another member has taken votes. */
void detect_taker(struct health *h)
{
	static const char *const argv[] = { VOTES_LIST_COMMAND, nullptr };
	const struct child_options options = { .drop_stderr = true, .timeout_ms = TAKER_WAIT_MS };
	char *list = nullptr;
	uint32_t taker = 0;

	if (status_current(h->s) || health_has(h, PROBLEM_ALONE))
		return; /* detect_unfinished_change() has seen what there is to see */
	if ((h->members & ~h->self) == 0 || health_file()->config == nullptr)
		return;
	if (child_run(argv, &options, &list) >= 0)
		taker = votes_parse_taker(list, health_file()->config, h->s->arb.node_id);
	free(list);
	FOR_EACH_SLOT (i, h->members) {
		if (h->node[i].node_id == taker)
			raise_alone(h, &h->node[i]);
	}
}
