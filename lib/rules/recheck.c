/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "rules/recheck.h"

#include "base/util.h"
#include "rules/timing.h"

enum {
	RECHECK_TIME_MS_MAX = 25000, /* with the decision, this is as long as the long wait */
	RECHECK_LOOK_MS_MIN = 100,
	RECHECK_SLACK_MS = 500, /* for the start of a run, and for its report */
};

uint32_t recheck_look_ms(const struct policy *p)
{
	return max_u32(p->consensus_ms / 4, RECHECK_LOOK_MS_MIN);
}

uint32_t recheck_time_ms(const struct policy *p, uint32_t run_ms, bool by_sbd)
{
	/* A run begins when the token is lost, so a short one is over when the ring forms. */
	if (run_ms <= p->consensus_ms)
		return 0;
	/* The other nodes count on sbd to reset a node soon after a split. */
	if (by_sbd)
		return 0;
	/* A slot publishes the check time only once the token is lost. Votequorum must have
	 * forgotten a daemon that died before that, when the ring forms. */
	if (policy_has_slots(p) && p->timeout_ms + recheck_look_ms(p) > p->consensus_ms)
		return 0;
	return min_u32(run_ms, RECHECK_TIME_MS_MAX);
}

void recheck_ask(struct recheck *r, const struct fitness *f, uint64_t now_ms)
{
	if (f->run_ms == 0)
		return;
	if (f->answered_ms >= r->asked_ms)
		r->open_ms = now_ms;
	r->asked_ms = now_ms;
}

/* Rings that keep forming must not put off the decision forever. */
static void await_answer(struct recheck *r, const struct fitness *f, uint64_t now_ms)
{
	r->until_ms = min_u64(now_ms, r->open_ms + STRETCH_MS) + f->run_ms + RECHECK_SLACK_MS;
}

void recheck_token_lost(struct recheck *r, const struct fitness *f, const struct policy *p,
			uint64_t now_ms)
{
	if (f->run_ms == 0)
		return;
	r->broken_until_ms = now_ms + 2 * timing_detection_ms(p);
	recheck_ask(r, f, now_ms);
	await_answer(r, f, now_ms + p->consensus_ms);
}

/* If no member is lost, the network is back, and the results from its outage are outdated. */
void recheck_new_ring(struct recheck *r, const struct fitness *f, uint32_t member_count,
		      uint64_t now_ms)
{
	bool asked_after_split = recheck_ring_is_broken(r, now_ms) &&
				 member_count < r->member_count;

	if (!asked_after_split)
		recheck_ask(r, f, now_ms);
	await_answer(r, f, now_ms);
	r->broken_until_ms = 0;
	r->member_count = member_count;
}

bool recheck_is_open(const struct recheck *r, const struct fitness *f, uint64_t now_ms)
{
	return f->run_ms != 0 && f->answered_ms < r->asked_ms && now_ms < r->until_ms;
}
