/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Times that change while a vote depends on them (protocol.md#times-that-change). Other
 * nodes compute this node's takeover time from its slot. So during a change the slot publishes the
 * longer of the old and the new time. An increase takes effect after a complete round has published
 * it. A decrease takes effect at once, but is published only when the old takeover time has passed.
 * The counted time is an exception: corosync changes it at once.
 */
#include "core/vote/vote.h"

/* Use the shorter of the old and the new value, until the longer one has been published. */
static void use_shorter(struct policy *now, const struct policy *before)
{
	now->hold_ms = min_u32(now->hold_ms, before->hold_ms);
	now->poll_ms = min_u32(now->poll_ms, before->poll_ms);
	now->interval_ms = min_u32(now->interval_ms, before->interval_ms);
	now->timeout_ms = min_u32(now->timeout_ms, before->timeout_ms);
	now->sync_timeout_ms = min_u32(now->sync_timeout_ms, before->sync_timeout_ms);
	/* These two were derived from sync_timeout_ms, and must match it. */
	now->margin_ms = min_u32(now->margin_ms, before->margin_ms);
	now->settle_ms = min_u32(now->settle_ms, before->settle_ms);
}

/* May a vote depend on what this node's slot publishes, now or after the next round? */
static bool vote_may_depend(const struct arb *a)
{
	return majority_is(a, ARBITER_USABLE) || a->cast.active ||
	       a->now_ms < a->cast.lease_until_ms;
}

static uint64_t configured_counted_ms(const struct arb *a)
{
	uint64_t counted_ms = (uint64_t)a->wanted.timeout_ms + a->wanted.sync_timeout_ms;

	return a->now_ms < a->times.old_counted_until_ms
		       ? max_u64(counted_ms, a->times.old_counted_ms)
		       : counted_ms;
}

/* votequorum's running timer keeps the timeout with which it was armed. */
static void times_keep_counted(struct arb *a, uint64_t old_counted_ms)
{
	if (old_counted_ms <= configured_counted_ms(a))
		return;
	a->times.old_counted_ms = old_counted_ms;
	a->times.old_counted_until_ms = a->now_ms + old_counted_ms + old_counted_ms / 50 + 1;
}

void times_config(struct arb *a, const struct policy *p)
{
	a->given = *p;
	a->round.own.config_hash = p->hash;
	times_change(a);
}

void times_change(struct arb *a)
{
	struct policy before = a->policy;
	uint64_t before_counted_ms = configured_counted_ms(a);

	a->wanted = timing_lengthened(&a->given, a->pace.own_ms);
	/* A leader waits for the view of the slowest node, however quick its own line is. */
	a->wanted.settle_ms = timing_lengthened(&a->given, a->pace.slowest_ms).settle_ms;
	a->policy = a->wanted;
	if (!a->configured) {
		a->configured = true;
		published_start(a);
		return;
	}
	if (RULE(longer_times_are_used_late))
		use_shorter(&a->policy, &before);
	times_keep_counted(a, before_counted_ms);
	published_reload(a);
	if (a->policy.hold_ms < before.hold_ms)
		lease_shortened(a);
	a->times.wait = true;
}

void times_run(struct arb *a)
{
	if (!a->times.wait || (vote_may_depend(a) && !published_config_in_force(a)))
		return;
	a->times.wait = false;
	a->policy = a->wanted;
}

uint64_t times_counted_ms(const struct arb *a)
{
	return configured_counted_ms(a) + a->stretch.ms + a->grace.ms;
}

static uint32_t excess_ms(uint32_t published_ms, uint32_t wanted)
{
	return published_ms > wanted ? published_ms - wanted : 0;
}

/* If the slot still publishes a longer lease, that lease may be used again without another round.
 * The watchdog would then be fed for longer, so add the difference to its time. */
uint32_t times_watchdog_ms(const struct arb *a, const struct slot *own)
{
	uint64_t hold_ms = excess_ms(timings_short_ms(&own->timings), a->given.hold_ms);

	/* A node that shuts down publishes "no watchdog" first, and then disarms it. */
	if (a->leaving || a->evictor.watchdog_ms == 0)
		return 0;
	if (!RULE(the_watchdog_covers_old_times))
		return a->evictor.watchdog_ms;
	return a->evictor.watchdog_ms + (uint32_t)timing_clocks_ms(hold_ms) +
	       excess_ms(own->timings.interval_ms, a->given.interval_ms);
}

/* Take a time out of the predecessor's block, because each block of this daemon adds it again. */
static void remove_extra(struct timings *t, uint32_t extra_ms)
{
	if (t->short_ms != 0 && t->hold_ms > t->short_ms + extra_ms)
		t->hold_ms -= extra_ms;
	else if (t->short_ms == 0 && t->counted_ms > extra_ms)
		t->counted_ms -= extra_ms;
}

void times_adopt(struct arb *a)
{
	struct slot *own = &a->round.own;

	own->config_hash = a->wanted.hash;
	if (RULE(graces_do_not_add_up))
		remove_extra(&own->timings, a->grace.ms);
	if (RULE(stretches_do_not_add_up))
		remove_extra(&own->timings, a->stretch.ms);
	/* The predecessor's yes may still be counted with the predecessor's times. */
	if (own->cast != CAST_NONE)
		times_keep_counted(a, own->timings.counted_ms);
	published_adopt(a);
}
