/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/plan/quorum_needed.h"

/* returns: the votes of nodes that are enough if the device votes, too. */
static uint32_t votes_with_device(const struct node_file *f)
{
	return f->quorum > f->device_votes ? f->quorum - f->device_votes : 1;
}

/* returns: such as "3 of 4 nodes". */
static const char *quorum_needed_share(const struct node_file *f, uint32_t votes)
{
	uint32_t total = config_total_votes(&f->cluster);

	return text_make("%u of %u %s", votes, total,
			 total == f->cluster.nodes.count ? "nodes" : "votes of nodes");
}

/* With ffsplit the device has one vote. */
static void print_alternative(const struct node_file *new)
{
	uint32_t quorum = quorum_of_votes(config_total_votes(&new->cluster), 1);

	if (new->device == NODE_QARB && quorum < new->quorum)
		(void)printf("note: with algorithm ffsplit, that would be %u without the arbiter, "
			     "and %u with it.\n",
			     quorum, quorum - 1);
}

static void print_no_device(const struct node_file *old, const struct node_file *new)
{
	if (2 * new->quorum <= config_total_votes(&new->cluster))
		(void)puts(
			"cost: with two_node, both sides of a split have quorum, and only fencing "
			"decides. A fence device then needs a delay, such as pcmk_delay_max.");
	else
		(void)printf("cost: quorum needs %s (now %u, with the arbiter).\n",
			     quorum_needed_share(new, new->quorum), votes_with_device(old));
}

void quorum_needed_print(const struct job *job)
{
	const struct node_file *old = &job->before, *new = &job->after;

	if (new->device == NODE_NO_DEVICE) {
		print_no_device(old, new);
		return;
	}
	if (old->quorum == new->quorum && old->device_votes == new->device_votes)
		return;
	(void)printf(
		"cost: without the arbiter, quorum needs %s (now %u). With it, quorum needs %u "
		"(now %u).\n",
		quorum_needed_share(new, new->quorum), old->quorum, votes_with_device(new),
		votes_with_device(old));
	print_alternative(new);
}
