/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * core: a yes that may come back (doc/protocol.md section 5, Votequorum's own messages). A poll
 * that turns the vote on is a message of votequorum to itself. If the ring breaks, that message
 * arrives after the next synchronisation and replaces any "no" before it.
 *
 * The voter reports with each poll whether it is turning the vote on. Meanwhile the own slot
 * publishes a longer counted time, the cover, and a "no" proves nothing. A long hold
 * covers such a yes by itself, so a lone node can turn its vote on while the arbiter pauses.
 */
#include "core/vote/vote.h"

/* Until the next ring has formed and its synchronisation has ended. */
static uint32_t queued_ms(const struct arb *a)
{
	return (uint32_t)timing_detection_ms(&a->wanted) + a->wanted.sync_timeout_ms;
}

uint32_t cover_ms(const struct arb *a)
{
	return a->cover.on && RULE(a_queued_yes_is_waited_for) ? queued_ms(a) : 0;
}

uint32_t cover_lacking_ms(const struct arb *a)
{
	uint32_t counted_ms = timing_of(&a->wanted).counted_ms + queued_ms(a);
	bool published = a->round.published.counted_ms >= counted_ms &&
			 a->round.written.timings.counted_ms >= counted_ms;

	return (a->cover.wanted && published) || !RULE(a_queued_yes_is_waited_for) ? 0
										   : queued_ms(a);
}

/* Like the cover, the doubt has an end. Otherwise a node whose corosync never forms a ring again
 * would keep the vote from all others. */
bool cover_doubts(const struct arb *a, const struct event_poll *p)
{
	uint64_t yes_ms = max_u64(a->vote.yes_ended_ms, a->start_ms);

	return p->turning_on && RULE(an_unconfirmed_yes_may_return) &&
	       a->now_ms < yes_ms + times_counted_ms(a) + queued_ms(a);
}

void cover_poll_done(struct arb *a, const struct event_poll *p)
{
	struct yes_cover *c = &a->cover;
	bool before = c->on;

	if (p->turning_on) {
		c->on = c->wanted = true;
	} else if (c->wanted) {
		/* Until it has polled by the next publication, the voter may begin again. */
		c->wanted = false;
		recall_begin(a, &c->recall);
	} else if (!c->recall.open) {
		c->on = false;
	}
	if (c->on != before)
		round_now(a);
}
