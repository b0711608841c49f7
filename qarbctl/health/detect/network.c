/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds what qarbd reports about this node's network. */
#include "qarbctl/health/health.h"

void detect_network(struct health *h)
{
	if (h->s->lost_card[0] != 0)
		PROBLEM_RAISE(h, DEAD_CARD, .node = h->this_node, .what = h->s->lost_card,
			      .value = h->s->lost_card_address);
}
