/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/predict/times.h"

#include "config/knet.h"

/* The lease lasts dead_ms / 2 from the start of a heartbeat. The next heartbeat begins after
 * dead_ms / 8 and must finish within that lease. So a heartbeat may take 3/8 of dead_ms. */
uint64_t times_least_dead_ms(uint64_t beat_us)
{
	return max_u64((beat_us * 8 + 2999) / 3000, DEAD_MS_MIN);
}

/* Allow for twice the slowest heartbeat, because a measurement rarely sees the worst case. */
uint64_t times_advised_dead_ms(uint64_t beat_us)
{
	return (times_least_dead_ms(2 * beat_us) + 49) / 50 * 50;
}

static void times_policy_for(const struct policy *now, uint32_t dead_ms, struct policy *p)
{
	*p = (struct policy){ .token_ms = now->token_ms,
			      .consensus_ms = now->consensus_ms,
			      .end_consensus = now->end_consensus,
			      .outage_ms = now->outage_ms,
			      .rest_ms = now->rest_ms,
			      .dead_ms = dead_ms };
	p->timeout_ms = dead_ms / 2;
	p->sync_timeout_ms = dead_ms;
	timing_derive(p);
}

static bool decided_ahead(const struct policy *p, uint32_t beat_ms)
{
	struct times_advance a = times_advance(p, timing_own_takeover_ms(p), beat_ms);

	/* Keep 5 % in reserve, as the suggestion for totem's default consensus does. */
	return a.decided_ms <= a.ring_ms - a.ring_ms / 20;
}

/* in: beat_ms, of each heartbeat of a decision; least_ms, the dead_ms that the arbiter needs. */
static void suggest_at_least(const struct policy *now, uint32_t beat_ms, uint64_t least_ms,
			     struct times_suggestion *s)
{
	uint64_t of_token_ms = (uint64_t)now->token_ms * 3 / 4;
	uint32_t dead_ms = timing_dead_ms(now->token_ms);

	s->bound = TIMES_BY_TOKEN;
	if (of_token_ms < dead_ms)
		s->bound = TIMES_BY_LEAST;
	else if (of_token_ms > DEAD_MS_MAX)
		s->bound = TIMES_BY_MOST;
	/* No failover is shorter than the token, which grows with the number of nodes. So a dead_ms
	 * below half of it gains nothing. */
	if (now->end_consensus) {
		dead_ms = max_u32(now->dead_ms, timing_dead_ms(now->token_ms / 3 * 2));
		s->bound = TIMES_BY_FAILOVER;
	}
	times_policy_for(now, dead_ms, &s->policy);
	while (dead_ms > DEAD_MS_LEAST && !decided_ahead(&s->policy, beat_ms)) {
		dead_ms -= 10;
		s->bound = TIMES_BY_DETECTION;
		times_policy_for(now, dead_ms, &s->policy);
	}
	if (beat_ms != 0 && least_ms > dead_ms) {
		dead_ms = (uint32_t)min_u64(least_ms, DEAD_MS_MAX);
		s->bound = TIMES_BY_STORAGE;
	}
	times_policy_for(now, dead_ms, &s->policy);
}

void times_suggest(const struct policy *now, uint32_t slowest_beat_ms, struct times_suggestion *s)
{
	suggest_at_least(now, slowest_beat_ms,
			 times_advised_dead_ms((uint64_t)slowest_beat_ms * 1000), s);
}

/* Each loss costs at most one retransmission timeout. The timeout does not double, because both
 * ends set TCP_THIN_LINEAR_TIMEOUTS. */
uint64_t times_line_beat_ms(uint64_t round_trip_ms)
{
	return round_trip_ms + TIMES_LOSSES * (round_trip_ms + TIMES_RETRANSMIT_MS);
}

void times_suggest_line(const struct policy *now, uint32_t round_trip_ms,
			struct times_suggestion *s)
{
	uint64_t beat_ms = times_line_beat_ms(round_trip_ms), decided_ms;
	/* Measured: the default lease outlasts the losses at 40 ms, but not at 50 ms. */
	uint64_t worst_ms = beat_ms + 2 * (uint64_t)round_trip_ms;
	struct policy *p = &s->policy, longer = *now;

	suggest_at_least(now, round_trip_ms, (times_least_dead_ms(worst_ms * 1000) + 49) / 50 * 50,
			 s);
	if (s->bound == TIMES_BY_STORAGE)
		s->bound = TIMES_BY_LINE;
	decided_ms = times_advance(p, timing_own_takeover_ms(p), round_trip_ms).decided_ms;
	/* One heartbeat of the decision may have all the losses. */
	if (decided_ms + beat_ms - round_trip_ms <= timing_quorum_kept_ms(p))
		return;
	/* With the default consensus, the next ring forms after two tokens. Decide before that. */
	longer.token_ms = max_u32(now->token_ms, (uint32_t)(decided_ms + 99) / 100 * 50);
	longer.consensus_ms = longer.token_ms + longer.token_ms / 5;
	times_policy_for(&longer, p->dead_ms, p);
}

static void times_set_sync(struct policy *p, uint32_t sync_timeout_ms)
{
	p->sync_timeout_ms = sync_timeout_ms;
	p->margin_ms = p->settle_ms = p->evict_after_ms = 0;
	timing_derive(p);
}

static void times_raise_sync(struct policy *p, uint64_t split_ms, uint32_t step_ms)
{
	while (p->sync_timeout_ms < split_ms + p->margin_ms)
		times_set_sync(p, (p->sync_timeout_ms / step_ms + 1) * step_ms);
}

struct policy times_for_store(const struct policy *now, struct times_rounds rounds)
{
	/* Steps, so that a second measurement usually gives the same times. */
	enum { STEP_MS = 250, FINE_STEP_MS = 50 };
	uint64_t advised_ms = times_advised_dead_ms((uint64_t)rounds.worst_ms * 1000);
	uint64_t split_ms = (uint64_t)TIMES_SPLIT_ROUNDS * min_u32(rounds.median_ms, DEAD_MS_MAX);
	struct policy p = *now, fine;

	/* The longest interval is a sixth of dead_ms. It must exceed a usual round by a quarter. */
	advised_ms = max_u64(advised_ms, (uint64_t)rounds.median_ms * 6 * 5 / 4);
	/* Until a split is decided, the winner has only its short lease. */
	if (advised_ms > now->dead_ms) {
		advised_ms = min_u64((advised_ms + STEP_MS - 1) / STEP_MS * STEP_MS, DEAD_MS_MAX);
		times_policy_for(now, (uint32_t)advised_ms, &p);
		p.timeout_ms = max_u32(p.timeout_ms, now->timeout_ms);
		times_set_sync(&p, max_u32(p.sync_timeout_ms, now->sync_timeout_ms));
	}
	/* Two rounds in a row that exceed the interval end the rest, so leave room for jitter. */
	if (2 * (uint64_t)rounds.median_ms > p.interval_ms) {
		p.interval_ms = p.hold_ms / 3;
		times_set_sync(&p, p.sync_timeout_ms);
	}
	fine = p;
	times_raise_sync(&p, split_ms, STEP_MS);
	times_raise_sync(&fine, split_ms, FINE_STEP_MS);
	/* Rounding alone must not make a failover wait for the takeover time. */
	if (timing_own_takeover_ms(&p) > timing_detection_ms(&p) &&
	    timing_own_takeover_ms(&fine) <= timing_detection_ms(&p))
		return fine;
	return p;
}

/* Each round of a node writes its own slot, and reads that of every node. */
struct times_month times_month(uint32_t nodes, uint32_t pace_ms)
{
	const uint64_t month_ms = 30ULL * 24 * 3600 * 1000;
	const double write_usd = 5e-6, read_usd = 4e-7;
	struct times_month m = { .writes = nodes * month_ms / max_u32(pace_ms, 1) };

	m.reads = m.writes * nodes;
	m.usd = (double)m.writes * write_usd + (double)m.reads * read_usd;
	return m;
}

/* returns: by how much to raise the token to shorten a failover, or 0 if that does not help. If a
 * consensus is configured, the result applies to the consensus instead. */
static uint64_t times_raise_ms(const struct policy *p, const struct times_advance *a)
{
	uint64_t detection_ms = timing_detection_ms(p);
	/* By default the consensus is 1.2 times the token. Then a token that is 1 ms longer makes
	 * detection 2.2 ms longer, and the next ring 2 ms later. */
	uint64_t in_time = a->by_token ? (a->missing_ms + 1) / 2 : a->missing_ms;
	uint64_t longer_ms = a->by_token ? in_time * 11 / 5 : in_time;
	uint64_t hidden_ms = a->takeover_ms > detection_ms ? a->takeover_ms - detection_ms : 0;

	if (detection_ms + longer_ms > a->failover_ms + TIMES_LATE_COSTS_MS)
		in_time = a->by_token ? (hidden_ms * 5 + 10) / 11 : hidden_ms;
	return (in_time + 9) / 10 * 10;
}

struct times_advance times_advance(const struct policy *p, uint64_t takeover_ms, uint32_t beat_ms)
{
	struct times_advance a = { .takeover_ms = takeover_ms,
				   .ring_ms = timing_ring_ms(p),
				   .failover_ms = timing_detection_ms(p) };

	a.round_trips_ms = beat_ms != 0 ? 4 * (uint64_t)beat_ms : p->interval_ms;
	a.decided_ms = takeover_ms + p->interval_ms + a.round_trips_ms;
	a.in_time = a.decided_ms <= a.ring_ms;
	a.by_token = p->consensus_ms == p->token_ms + p->token_ms / 5;
	if (p->end_consensus) {
		uint64_t ended_ms = max_u64(a.decided_ms, p->token_ms) + TIMES_GATHER_MS;

		a.ended = ended_ms < a.ring_ms;
		a.failover_ms = a.ended ? ended_ms : a.failover_ms;
	}
	if (a.in_time)
		return a;
	a.failover_ms = max_u64(takeover_ms, a.failover_ms) + a.round_trips_ms;
	a.missing_ms = a.decided_ms - a.ring_ms;
	a.raise_ms = times_raise_ms(p, &a);
	return a;
}

/* After three unanswered probes the kernel forgets the peer's hardware address, and asks again only
 * once a second. */
enum { TIMES_NEIGHBOUR_KEPT_MS = 3000, TIMES_NEIGHBOUR_BACK_MS = 1000 };

/* The ring stays whole if the nodes exchange their joins before the consensus expires. If a link
 * has gone down, knet must first take it up again. A frozen machine may lose the packets that it is
 * sent, so a pause counts like a cut. */
static uint64_t times_silence_ms(const struct policy *p, struct link_times links)
{
	uint64_t most_ms = timing_ring_ms(p) - min_u64(timing_ring_ms(p), TIMES_JOIN_MS),
		 silence_ms;

	if (links.kept_ms == 0 && links.return_ms == 0)
		links = knet_link_times(knet_default_timers(p->token_ms));
	silence_ms = max_u64(min_u64(links.kept_ms, most_ms),
			     most_ms - min_u64(most_ms, links.return_ms));
	if (silence_ms <= TIMES_NEIGHBOUR_KEPT_MS)
		return silence_ms;
	return max_u64(silence_ms - TIMES_NEIGHBOUR_BACK_MS, TIMES_NEIGHBOUR_KEPT_MS);
}

/* With the default consensus, the next ring forms after two tokens. */
uint32_t times_token_for(uint32_t silence_ms, bool within_dead_ms)
{
	uint32_t return_ms = knet_link_times(knet_quick_timers(silence_ms, false)).return_ms;
	uint32_t neighbour_ms = silence_ms > TIMES_NEIGHBOUR_KEPT_MS ? TIMES_NEIGHBOUR_BACK_MS : 0;
	uint32_t token_ms = (silence_ms + neighbour_ms + return_ms + TIMES_JOIN_MS + 1) / 2;

	while (within_dead_ms && timing_dead_ms(token_ms) < min_u32(silence_ms, DEAD_MS_MAX))
		token_ms = token_ms / 10 * 10 + 10;
	return token_ms;
}

/* The results lie below all measurements (tests/unit/test_profile.c). The fractions leave time for
 * the connection to an arbiter to recover. */
struct times_tolerance times_tolerance(const struct policy *p, struct link_times links,
				       bool self_fences)
{
	uint64_t silence_ms = times_silence_ms(p, links),
		 two_beats_ms = 2 * (uint64_t)p->interval_ms;
	uint64_t lease_ms = max_u32(p->outage_ms, p->hold_ms);
	/* A watchdog and on_loss each wait for longer than dead_ms. */
	uint64_t most_ms = self_fences ? p->dead_ms : UINT64_MAX;
	struct times_tolerance t = { .link_cut_ms = silence_ms };

	t.arbiter_pause_ms = min_u64(lease_ms - max_u64(lease_ms / 6, two_beats_ms), most_ms);
	if (p->end_consensus) {
		t.link_cut_ms = min_u64(silence_ms, (uint64_t)p->consensus_ms * 4 / 5);
		most_ms = min_u64(most_ms, timing_own_takeover_ms(p) - two_beats_ms);
	}
	/* The takeover time of a node that rests has usually passed when the others wake. */
	if (p->end_consensus && p->rest_ms != 0)
		most_ms = min_u64(most_ms, p->dead_ms + p->dead_ms / 4);
	t.node_pause_ms = min_u64(silence_ms, most_ms);
	return t;
}

struct times_tolerance times_running_tolerance(const struct ipc_status *s)
{
	const struct policy *p = &s->arb.policy;

	return times_tolerance(p, (struct link_times){ s->link_kept_ms, s->link_return_ms },
			       s->arb.evict.watchdog_ms != 0 || p->on_loss != SELF_NOTHING);
}

/* qarbd then waits as long as the default times of a pair do. The part of that wait which is
 * totem's consensus gives the tolerance. */
uint64_t times_one_path_cut_ms(const struct policy *p, struct link_times links)
{
	uint64_t consensus_ms = timing_default_detection_ms(p, 2) * 6 / 11;

	return min_u64(consensus_ms * 4 / 5, times_tolerance(p, links, false).link_cut_ms);
}
