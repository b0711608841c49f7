/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds what a slow line costs, and what keeps a cluster from its rest. */
#include "model/kind.h"
#include "qarbctl/health/health.h"
#include "qarbctl/predict/times.h"

enum { AWAKE_AFTER_DECISION_MS = 60000 };

/* After the loss of any one member, would the others have quorum by their own votes? */
static bool survivors_need_no_vote(const struct health *h)
{
	uint32_t votes = 0, most = 0;

	FOR_EACH_SLOT (i, h->members) {
		votes += h->s->node[i].votes;
		most = max_u32(most, h->s->node[i].votes);
	}
	return h->s->quorum_votes != 0 && votes - most >= h->s->quorum_votes;
}

/* The node with the slow line may be another one, and has the longest takeover time. Only the
 * partners of a shared long lease need not wait for its stretch (protocol.md#a-slow-line). */
static uint64_t slow_takeover_ms(const struct ipc_status *s, uint32_t beat_ms)
{
	struct policy slowest = timing_lengthened(&s->arb.policy, beat_ms);
	bool long_lease = s->arb.disk[0].hold_ms > s->arb.policy.hold_ms;

	return timing_own_takeover_ms(&slowest) + (long_lease ? 0 : s->arb.policy.stretch_ms);
}

void detect_slow_line(struct health *h)
{
	const struct policy *p = &h->s->arb.policy;
	uint32_t beat_ms = status_slow_beat_ms(h->s);
	struct problem_facts f = { .what = text_make("heartbeats take up to %u ms", beat_ms) };
	enum problem_id id = PROBLEM_SLOW_LINE;
	struct times_advance a;

	if (beat_ms == 0 || !status_current(h->s))
		return;
	/* A last node has no failover. */
	if (h->members == h->self) {
		problem_raise(h, id, &f);
		return;
	}
	a = times_advance(p, slow_takeover_ms(h->s, beat_ms), beat_ms);
	f.what = text_make("%s, so a failover takes about %s now", f.what,
			   text_time(a.failover_ms));
	if (a.decided_ms > timing_quorum_kept_ms(p) && !survivors_need_no_vote(h))
		id = p->stretch_max_ms == 0 && p->sync_timeout_ms < STRETCH_MS
			     ? PROBLEM_SLOW_LINE_SBD
			     : PROBLEM_SLOW_LINE_QUORUM;
	problem_raise(h, id, &f);
}

/* Times stay lengthened for a while after rounds that were slow. They are at most twice what
 * these rounds took. */
static bool stays_slow(const struct ipc_status *s)
{
	uint64_t answer_ms = 0;

	for (uint32_t k = 0; k < s->arb.arbiter_count; k++)
		answer_ms = max_u64(answer_ms, s->disk[k].answer_ms);
	return s->arb.rest == REST_SLOW && s->arb.slow_round_ms != 0 &&
	       answer_ms > s->arb.slow_round_ms / 2 &&
	       s->arb.now_ms > s->arb.disk[0].decision.at_ms + AWAKE_AFTER_DECISION_MS;
}

/* returns: the cure of a lasting hindrance, or nullptr. `rest_ms=` is none: it is the default. */
static const char *cure_for_bucket(const struct ipc_status *s, const struct hindrance *found)
{
	if (s->arb.rest == REST_OFF)
		return "run 'qarbctl set outage_ms='";
	if (s->arb.rest == REST_WATCHDOG)
		return "replace the bucket with a witness";
	/* Times that were measured during an upload would slow every later failover. */
	if (stays_slow(s))
		return "take load off the line; if the store is slow on an idle line too, choose a "
		       "nearer one, or run 'qarbctl timing --apply'";
	return found->remedy;
}

/* returns: whether the cost was raised as a problem. */
static bool detect_bucket_cost(struct health *h, const struct hindrance *found)
{
	const struct ipc_status *s = h->s;
	const char *cure = cure_for_bucket(s, found);
	uint32_t buckets = 0;
	double usd;

	for (uint32_t k = 0; k < s->arb.arbiter_count; k++)
		buckets += kind_of(s->disk[k].device)->is_metered;
	if (buckets == 0 || cure == nullptr)
		return false;
	usd = buckets * times_month(s->node_count, s->arb.policy.interval_ms).usd;
	PROBLEM_RAISE(h, BUCKET_COST, .what = found->cause,
		      .detail = text_make("its requests cost about $%.0f a month at the prices of "
					  "Amazon S3",
					  usd),
		      .value = text_make("%s; to accept the cost, run 'qarbctl set rest_ms=0'",
					 cure));
	return true;
}

void detect_rest(struct health *h)
{
	const struct hindrance *found = status_hindrance(h->s);

	if (found != nullptr && detect_bucket_cost(h, found))
		return;
	/* A cause without a remedy is another problem. If none was found, it is about to pass. */
	if (found == nullptr || (found->remedy == nullptr && h->problem_count == 0))
		return;
	PROBLEM_RAISE(h, NO_REST, .what = found->cause,
		      .value = found->remedy != nullptr ? found->remedy
							: "cure the other problems");
}
