/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds what qarbd reports about this node's network. */
#include "config/knet.h"
#include "model/config_key.h"
#include "qarbctl/health/health.h"
#include "qarbctl/predict/times.h"

/* Corosync's own timers are good enough for its default token. */
static void check_link_timers(struct health *h)
{
	uint32_t token_ms = h->s->arb.policy.token_ms;
	struct link_times quick = knet_link_times(knet_quick_timers(token_ms, false));
	struct times_tolerance t;

	if (token_ms >= config_keys[KEY_token].fallback || h->s->node_count < 2 ||
	    h->s->link_return_ms <= quick.return_ms)
		return;
	t = times_running_tolerance(h->s);
	PROBLEM_RAISE(h, LINK_TIMERS,
		      .value = text_seconds(min_u64(t.link_cut_ms, t.node_pause_ms)));
}

void detect_network(struct health *h)
{
	if (h->s->lost_card[0] != 0)
		PROBLEM_RAISE(h, DEAD_CARD, .node = h->this_node, .what = h->s->lost_card,
			      .value = h->s->lost_card_address);
	check_link_timers(h);
}
