/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reports the members that use a qnetd in place of this node's arbiters, or the reverse. qarbd has
 * found them (protocol.md#strangers). */
#include "qarbctl/health/health.h"

static void raise_outdated(struct health *h, const struct health_node *old, const char *current,
			   const char *detail)
{
	PROBLEM_RAISE(h, OTHER_ARBITER, .node = old, .what = current, .detail = detail);
}

/* A change that leaves a witness or a disk empties it. So if this node's arbiters work, the other
 * node has missed a change. */
static void check_stranger(struct health *h, uint8_t i)
{
	const struct health_node *n = &h->node[i];
	const char *self = health_names(h, h->self, false, "");
	const char *effect = h->s->withholds_vote ? "so this node withholds its vote" : nullptr;

	if ((h->s->yielding_nodes & slot_bit(i)) != 0)
		raise_outdated(h, n, self, "it has given up its vote");
	else if (policy_has_slots(&h->s->arb.policy) && status_current(h->s))
		raise_outdated(h, n, self, effect);
	else
		PROBLEM_RAISE(h, CONFIG_DIFFERS, .node = n, .detail = "it has another arbiter");
}

void detect_strangers(struct health *h)
{
	if (h->s->yields_vote) {
		raise_outdated(h, h->this_node,
			       health_names(h, (h->members | h->missing) & ~h->self, false, "or"),
			       "it has given up its vote");
		return;
	}
	FOR_EACH_SLOT (i, h->s->strange_nodes & (h->members | h->missing))
		check_stranger(h, i);
}
