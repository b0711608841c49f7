/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: how long one transfer to an arbiter takes. */
#include "tests/sim/world/world.h"

/* A decision is in time if the next round takes an interval at most (T6). So a gentle schedule has
 * one peak in that time, and half as high. */
static uint64_t peak(struct world *w, uint64_t us)
{
	if (w->class != CLASS_GENTLE)
		return us;
	if (w->now < w->io.peak_until)
		return 0;
	w->io.peak_until = w->now + (uint64_t)w->policy.interval_ms * 2000;
	return us / 2;
}

/* One answer is late by up to 1.2 short leases. The judges must know if that delays a decision. */
static uint64_t long_peak(struct world *w, struct worker *k)
{
	uint64_t us = rng_below(&w->rng, (uint64_t)w->policy.hold_ms * 1200);

	if (us > w->policy.interval_ms * MS)
		k->peak_until = w->now + us;
	return us;
}

uint64_t latency_io(struct world *w, struct worker *k)
{
	static const uint32_t typical[] = { 150, 800, 4000 };
	const struct sim_arbiter *s = &w->arbiter[k->arbiter];
	uint64_t base = typical[s->lat_class];
	uint64_t us = w->story ? base : base / 2 + rng_below(&w->rng, base);
	uint64_t r = rng_below(&w->rng, 1000);
	uint64_t until = s->stall_until > k->stall_until ? s->stall_until : k->stall_until;

	us += s->slow_us + k->slow_us;
	if (w->story)
		r = 1000;
	if (!w->plan.calm && r < 8)
		us += peak(w, rng_below(&w->rng, (uint64_t)w->policy.interval_ms * 1000));
	else if (!w->plan.calm && r < 10 && w->class != CLASS_GENTLE)
		us += long_peak(w, k);
	if (until > w->now)
		us += until - w->now;
	return us;
}
