/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: random trouble with a witness, with its own random numbers. */
#include "tests/sim/world/world.h"

static uint32_t some_ms(struct world *w)
{
	static const uint32_t most[] = { 1, 4, 12, 120 };

	return 1 + (uint32_t)rng_below(&w->witness_rng,
				       most[rng_below(&w->witness_rng, 4)] * w->takeover_ms / 4);
}

static uint32_t some_node(struct world *w)
{
	return (uint32_t)rng_below(&w->witness_rng, w->nodes);
}

/* Some fault from LINK_REPLY_LOST to last, for some node.  The order of the draws belongs to a
 * seed, so they are not arguments of one call. */
static void break_link(struct world *w, uint64_t at, uint64_t last)
{
	uint32_t fault = (uint32_t)rng_range(&w->witness_rng, LINK_REPLY_LOST, last);
	uint32_t ms = some_ms(w);

	fault_later(w, at, OP_LINK, some_node(w), fault + 8 * ms);
}

/* in: kind, 85 to 99. */
static void go_away(struct world *w, uint64_t at, uint64_t kind)
{
	enum witness_return how = kind == 99  ? RETURN_BACKUP
				  : kind < 91 ? RETURN_SAME
				  : kind < 97 ? RETURN_CRASH
					      : RETURN_EMPTY;

	if (how == RETURN_BACKUP)
		fault_later(w, w->now + rng_below(&w->witness_rng, at - w->now + 1), OP_DISK_SAVE,
			    0, 0);
	fault_later(w, at, OP_WITNESS_AWAY, 0, how + 8 * some_ms(w));
}

void witness_plan(struct world *w)
{
	struct rng *r = &w->witness_rng;
	uint64_t at = w->now;

	while (w->witnesses != 0 && w->class != CLASS_GENTLE) {
		uint64_t kind = rng_below(r, 100);

		at += rng_below(r, w->plan.bound_us / 2);
		if (at >= w->plan.heal_at)
			break;
		if (kind < 75)
			break_link(w, at, LINK_NO_ROOM);
		else if (kind < 85)
			fault_later(w, at, OP_WITNESS_PAUSE, 0, some_ms(w));
		else
			go_away(w, at, kind);
	}
}

/* A connection that breaks, and a witness that is away for a moment, cost no vote: all of it is
 * over well within the lease. */
void witness_trouble(struct world *w)
{
	struct rng *r = &w->witness_rng;
	uint64_t at = w->now + w->plan.bound_us * 3 / 4 + rng_below(r, w->plan.bound_us / 8);
	uint32_t ms = 1 + (uint32_t)rng_below(r, w->policy.hold_ms / 4);

	if (w->witnesses == 0)
		return;
	switch (rng_below(r, 6)) {
	case 0:
		fault_later(w, at, OP_WITNESS_PAUSE, 0, ms);
		break;
	case 1:
		fault_later(w, at, OP_WITNESS_AWAY, 0, RETURN_SAME + 8 * ms);
		break;
	default:
		break_link(w, at, LINK_LOST);
		break;
	}
}
