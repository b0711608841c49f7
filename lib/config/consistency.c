/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks of several keys together: the times, and the votes and options of votequorum. */
#include <string.h>

#include "base/check.h"
#include "base/number.h"
#include "config/parser.h"
#include "rules/algorithm.h"
#include "rules/timing.h"

void config_check_times(const struct policy *y, struct config_problems *problems)
{
	enum timing_problem problem = timing_check(y);
	uint32_t sync_ms = y->sync_timeout_ms, decision_ms = y->settle_ms + y->margin_ms;
	/* clang-format off */
	const struct time_rule {
		enum config_key_id id;
		uint32_t least, most; /* most is 0 if there is no upper limit */
		const char *why;
	} rules[] = {
	[TIMING_DEAD_RANGE] = { KEY_dead_ms, DEAD_MS_MIN, DEAD_MS_MAX,
		": with less, a busy machine looks dead; with more, a failover takes minutes" },
	[TIMING_INTERVAL_RANGE] = { KEY_interval_ms, 10, y->dead_ms / 3,
		" (dead_ms / 3): a node must miss several heartbeats before it counts as dead" },
	[TIMING_HOLD_RANGE] = { KEY_hold_ms, 3 * y->interval_ms, y->dead_ms,
		" (3 * interval_ms to dead_ms): with less, one late heartbeat costs the vote; "
		"with more, a dead node may still have the vote" },
	[TIMING_POLL_RANGE] = { KEY_poll_ms, 10, y->hold_ms / 2,
		" (hold_ms / 2): it limits how long a call to votequorum may block" },
	[TIMING_TIMEOUT_RANGE] = { KEY_timeout_ms, max_u32(y->hold_ms, 3 * y->poll_ms) / 2, 0,
		": with less, corosync forgets the vote between two polls" },
	[TIMING_SYNC_RANGE] = { KEY_sync_timeout_ms, decision_ms + y->interval_ms, 0,
		" (settle_ms + margin + interval_ms): a decision would be too late for corosync" },
	[TIMING_SETTLE_RANGE] = { KEY_settle_ms, 1, sync_ms - y->margin_ms - 1,
		" (below sync_timeout - margin): a decision would come too late for corosync" },
	[TIMING_LATE_RANGE] = { KEY_late_ms, y->hold_ms, 0,
		" (hold_ms): a failed write can still reach the disk for that long" },
	[TIMING_EVICT_RANGE] = { KEY_evict_after_ms, (uint32_t)timing_own_takeover_ms(y), 0,
		" (the takeover time): until then the node may still have the vote" },
	}, *r = &rules[problem];
	/* clang-format on */
	const struct config_key *k = &config_keys[r->id];

	/* up_beats has no key, so it always has its default. */
	CHECK(problem != TIMING_UP_BEATS_RANGE);
	if (problem == TIMING_HOLD_RANGE && y->hold_ms <= y->dead_ms && y->hold_ms > sync_ms)
		config_problem(problems,
			       DEVICE "sync_timeout = %u: must be at least %u (hold_ms): corosync "
				      "must wait until an old vote has expired",
			       sync_ms, y->hold_ms);
	else if (problem != TIMING_OK && r->most != 0)
		config_problem(problems, "%s = %u: must be %u to %u%s", k->name,
			       config_key_get(k, y), r->least, r->most, r->why);
	else if (problem != TIMING_OK)
		config_problem(problems, "%s = %u: must be at least %u%s", k->name,
			       config_key_get(k, y), r->least, r->why);
}

/* votequorum derives the device's votes only if each node has one vote and quorum.expected_votes is
 * not given. Otherwise quorum.device.votes is required: without it corosync does not start, and
 * after a reload it accepts no device.
 * in: total, the votes of the nodes; needed, the votes that the algorithm needs for the device. */
static void config_check_device_votes(struct config_parser *p, uint32_t total, uint32_t needed)
{
	bool lms = p->c->policy.algorithm == ALGORITHM_LMS;
	bool derived = lms && total == p->c->nodes.count;
	bool given = config_text(p, KEY_device_votes) != nullptr;
	const char *why = "with ffsplit the device only decides between two halves";

	/* A single node needs no device, and neither does one with most of the votes. */
	if ((lms && total == 1) || (given ? p->c->device_votes == needed : derived))
		return;
	for (uint32_t i = 0; i < p->c->nodes.count; i++)
		if (config_is_alone(p->items) && 2 * p->c->nodes.votes[i] > total)
			return;
	if (lms)
		why = given ? "with lms, the last node and the device must form a majority"
			    : "corosync derives the value only if each node has one vote, and "
			      "otherwise does not start";
	p->problems->votes++;
	config_complain(p, KEY_device_votes, "must be %u%s: %s", needed,
			derived ? ", or left out" : "", why);
}

/* If expected_votes is too low, two partitions can be quorate at once. So only a value that is too
 * high counts in problems->votes, the problems that a running cluster tolerates. */
static void config_check_expected(struct config_parser *p, uint32_t total, uint64_t expected)
{
	uint32_t all = total + p->c->device_votes;

	if (config_text(p, KEY_device_votes) == nullptr) {
		p->problems->votes++;
		config_complain(p, KEY_expected_votes,
				"must be left out: without quorum.device.votes, corosync does not "
				"start with this key");
	} else if (expected != all) {
		p->problems->votes += expected > all;
		config_complain(p, KEY_expected_votes,
				"must be %u, or left out: quorum is more than half of the votes of "
				"the nodes and the device",
				all);
	}
}

/* votequorum keeps the quorum in 8 bits. A larger quorum wraps around, and then both sides of a
 * split are quorate. So this is refused even in a running cluster.
 * returns: whether the quorum fits. */
static bool config_check_quorum(struct config_parser *p, uint32_t total, uint32_t needed,
				uint64_t expected)
{
	enum { VOTES_IN_ALL_MAX = 2 * UINT8_MAX - 1 };
	uint32_t device = config_text(p, KEY_device_votes) != nullptr ? p->c->device_votes : needed;
	unsigned long long all = max_u64(total + device, expected);
	const char *key = p->c->device_votes > total ? DEVICE "votes"
						     : "nodelist.node.quorum_votes";

	if (all <= VOTES_IN_ALL_MAX)
		return true;
	config_problem(p->problems,
		       "%s = (%llu votes with the device): must be at most %d in total: corosync "
		       "cannot count a quorum above %d, so both sides of a split would have quorum",
		       all == expected ? "quorum.expected_votes" : key, all, VOTES_IN_ALL_MAX,
		       UINT8_MAX);
	return false;
}

static void config_check_votes(struct config_parser *p)
{
	const char *text = config_text(p, KEY_expected_votes);
	const char *votes = config_text(p, KEY_device_votes);
	/* For votequorum, 0 means "not given". */
	bool has_expected = text != nullptr && strcmp(text, "0") != 0;
	uint32_t before = p->problems->count;
	uint32_t total = config_total_votes(p->c);
	uint32_t needed = algorithm_device_votes(p->c->policy.algorithm, total);
	uint64_t expected = 0;
	uint64_t n;

	/* A missing node list and an invalid number of votes were already reported. */
	if (total == 0 || (votes != nullptr && !number_read(votes, CONFIG_VOTES_MAX, &n)))
		return;
	if (has_expected)
		(void)number_read(text, UINT32_MAX, &expected);
	if (!config_check_quorum(p, total, needed, expected))
		return;
	config_check_device_votes(p, total, needed);
	if (has_expected && p->problems->count == before)
		config_check_expected(p, total, expected);
}

void config_check_votequorum(struct config_parser *p)
{
	if (config_value(p, KEY_master_wins) != 0)
		config_complain(
			p, KEY_master_wins,
			"must be 0: otherwise the vote of the device alone gives a node quorum");
	(void)config_value(p, KEY_wait_for_all);
	for (enum config_key_id id = 0; id < KEY_COUNT; id++) {
		const char *text = config_keys[id].flags & KEY_MUST_BE_OFF ? config_text(p, id)
									   : nullptr;

		if (text != nullptr && strcmp(text, "0") != 0)
			config_complain(p, id, "must be 0, or left out: %s", config_keys[id].about);
	}
	config_check_votes(p);
}
