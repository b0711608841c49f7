/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config/config_check.h"

#include <string.h>

#include "base/util.h"
#include "model/timing.h"
#include "wire/witnessaddr.h"

void config_not_available(struct config_parser *p, const char *key)
{
	config_problem(p->problems, "%s = %s: not available in this version: remove it", key,
		       config_find(p->items, key));
}

static const char *const config_known[] = {
	QARB "algorithm",	QARB "tie_breaker",
	QARB "workload",	QARB "dead_ms",
	QARB "interval_ms",	QARB "hold_ms",
	QARB "poll_ms",		QARB "settle_ms",
	QARB "late_ms",		QARB "outage_ms",
	QARB "poll_ahead",	QARB "scheduler",
	QARB "priority",	QARB "disk",
	QARB "witness",		QARB "qnetd",
	QARB "evict",		QARB "evict_after_ms",
	QARB "evict_action",	QARB "evict_in_maintenance",
	QARB "evict_on_score",	QARB "on_loss",
	QARB "on_poison",	QARB "self_fence",
	QARB "stop_timeout_ms", QARB "watchdog",
	QARB "gateway",		QARB "heuristics.min_score",
	QARB "on_arbiter",	QARB "evict_cut_off",
	QARB "cold_start",
};

static const char *const config_arbiter_known[] = { "type", "device", "label", "host",
						    "port", "export", "tls" };
static const char *const config_arbiter_later[] = { "algorithm" };
static const char *const config_heuristic_known[] = { "program",     "shell",	   "score",
						      "interval_ms", "timeout_ms", "tko" };

static bool config_in(const char *word, const char *const *list, size_t count)
{
	for (size_t i = 0; i < count; i++)
		if (strcmp(word, list[i]) == 0)
			return true;
	return false;
}

#define CONFIG_IN(word, list) config_in(word, list, sizeof(list) / sizeof((list)[0]))

bool config_key_known(const char *key)
{
	return CONFIG_IN(key, config_known);
}

const char *config_known_key(size_t index)
{
	return index < ARRAY_SIZE(config_known) ? config_known[index] : NULL;
}

/* Is this a key of an arbiter, or of a check, where only their names may stand? Only the first such
 * key is reported.
 * in: section, with its dot.
 * returns: whether it is one. */
static bool config_lacks_name(struct config_parser *p, const struct config_item *item,
			      const char *section, const char *sample)
{
	const struct config_items *items = p->items;
	size_t length = strlen(section);

	if (strncmp(item->key, section, length) != 0 || strchr(item->key + length, '.') != NULL)
		return false;
	for (const struct config_item *i = items->item; i < item; i++)
		if (!config_key_known(i->key) && strncmp(i->key, section, length) == 0 &&
		    strchr(i->key + length, '.') == NULL)
			return true;
	config_problem(p->problems,
		       "%s = %s: a name is missing: allowed is a section of any name around it: %s",
		       item->key, item->value, sample);
	return true;
}

static void config_check_key(struct config_parser *p, const struct config_item *item)
{
	static const char arbiter[] = QARB "arbiter.";
	static const char heuristics[] = QARB "heuristics.";
	const char *last = strrchr(item->key, '.') + 1;

	if (config_key_known(item->key) ||
	    config_lacks_name(p, item, arbiter, "arbiter { san1 { ... } }") ||
	    config_lacks_name(p, item, heuristics, "heuristics { ping { ... } }"))
		return;
	if (strncmp(item->key, arbiter, sizeof(arbiter) - 1) == 0 &&
	    strchr(item->key + sizeof(arbiter) - 1, '.') == last - 1) {
		if (CONFIG_IN(last, config_arbiter_known))
			return;
		if (CONFIG_IN(last, config_arbiter_later)) {
			config_not_available(p, item->key);
			return;
		}
	}
	if (strncmp(item->key, heuristics, sizeof(heuristics) - 1) == 0 &&
	    strchr(item->key + sizeof(heuristics) - 1, '.') == last - 1 &&
	    CONFIG_IN(last, config_heuristic_known))
		return;
	config_problem(p->problems, "%s = %s: unknown key: allowed keys are listed in qarb.conf(5)",
		       item->key, item->value);
}

void config_check_keys(struct config_parser *p)
{
	for (uint32_t i = 0; i < p->items->count; i++)
		if (strncmp(p->items->item[i].key, QARB, sizeof(QARB) - 1) == 0)
			config_check_key(p, &p->items->item[i]);
	if (p->items->dropped != 0)
		config_problem(p->problems,
			       "quorum.device.qarb = (%u keys too many): allowed are %d keys",
			       p->items->dropped, CONFIG_ITEMS_MAX);
	if (p->items->too_long[0] != 0)
		config_problem(p->problems, "%s = (longer): allowed are %d characters",
			       p->items->too_long, CONFIG_VALUE_SIZE - 1);
}

void config_check_times(const struct policy *y, struct config_problems *problems)
{
	struct timings t;

	switch (timing_check(y)) {
	case TIMING_OK:
	case TIMING_PROBLEM_COUNT:
		break;
	case TIMING_DEAD_RANGE:
		config_problem(problems,
			       QARB "dead_ms = %u: allowed is %d to %d: with less, a busy machine "
				    "looks dead; with more, a failover takes minutes",
			       y->dead_ms, DEAD_MS_MIN, DEAD_MS_MAX);
		break;
	case TIMING_INTERVAL_RANGE:
		config_problem(problems,
			       QARB "interval_ms = %u: allowed is 10 to %u (dead_ms / 3): a node "
				    "must miss several heartbeats before it counts as dead",
			       y->interval_ms, y->dead_ms / 3);
		break;
	case TIMING_HOLD_RANGE:
		if (y->hold_ms <= y->dead_ms && y->hold_ms > y->sync_timeout_ms)
			config_problem(
				problems,
				"quorum.device.sync_timeout = %u: allowed is %u (hold_ms) or more: "
				"corosync must wait for the vote until an old one has ended",
				y->sync_timeout_ms, y->hold_ms);
		else
			config_problem(problems,
				       QARB "hold_ms = %u: allowed is %u (3 interval_ms) to %u "
					    "(dead_ms): with less, one late heartbeat costs the "
					    "vote; with more, a dead node may still have one",
				       y->hold_ms, 3 * y->interval_ms, y->dead_ms);
		break;
	case TIMING_POLL_RANGE:
		config_problem(problems,
			       QARB "poll_ms = %u: allowed is 10 to %u (hold_ms / 2): a poll that "
				    "takes longer is answered by \"no\"",
			       y->poll_ms, y->hold_ms / 2);
		break;
	case TIMING_TIMEOUT_RANGE:
		config_problem(problems,
			       "quorum.device.timeout = %u: allowed is %u or more: with less, "
			       "corosync forgets the vote between two polls",
			       y->timeout_ms,
			       y->hold_ms / 2 > 3 * y->poll_ms / 2 ? y->hold_ms / 2
								   : 3 * y->poll_ms / 2);
		break;
	case TIMING_SYNC_RANGE:
		config_problem(
			problems,
			"quorum.device.sync_timeout = %u: allowed is %u (settle_ms + margin + "
			"interval_ms) or more: a decision would come too late for corosync",
			y->sync_timeout_ms, y->settle_ms + y->margin_ms + y->interval_ms);
		break;
	case TIMING_SETTLE_RANGE:
		config_problem(problems,
			       QARB "settle_ms = %u: allowed is below %u (sync_timeout less its "
				    "margin): a decision would come too late for corosync",
			       y->settle_ms,
			       y->sync_timeout_ms > y->margin_ms ? y->sync_timeout_ms - y->margin_ms
								 : 0);
		break;
	case TIMING_UP_BEATS_RANGE:
		config_problem(problems, QARB "up_beats = %u: allowed is 1 to 20", y->up_beats);
		break;
	case TIMING_EVICT_RANGE:
		t = timing_of(y);
		config_problem(problems,
			       QARB "evict_after_ms = %u: allowed is %llu (the takeover time) or "
				    "more: until then the node may still have a vote",
			       y->evict_after_ms, (unsigned long long)timing_takeover_ms(&t));
		break;
	case TIMING_LATE_RANGE:
		config_problem(problems,
			       QARB "late_ms = %u: allowed is %u (hold_ms) or more: so late a "
				    "failed write may still reach the disk",
			       y->late_ms, y->hold_ms);
		break;
	}
}

/* ---- options of votequorum ---- */

#define QUORUM "quorum."

/* Options of votequorum that change the count of votes regardless of a device. */
static const struct {
	const char *key;
	const char *why;
} config_without_device[] = {
	{ QUORUM "two_node",
	  "it gives both halves of a split quorum, whatever the arbiter decides" },
	{ QUORUM "auto_tie_breaker",
	  "it gives one half of a split quorum, also if the arbiter chose the other half" },
	{ QUORUM "last_man_standing", "it lowers the expected votes, so that the arbiter's vote no "
				      "longer decides; algorithm lms has the same purpose" },
	{ QUORUM "allow_downscale", "it lowers the expected votes, so that the arbiter's vote "
				    "decides no more" },
};

bool config_is_off(const char *value)
{
	return value == NULL || strcmp(value, "0") == 0;
}

void config_check_votequorum(struct config_parser *p)
{
	const char *wait = config_find(p->items, QUORUM "wait_for_all");
	uint64_t n;

	/* The other options below are refused whatever their value is. */
	if (wait != NULL && !config_number(wait, UINT8_MAX, &n))
		config_problem(p->problems,
			       QUORUM "wait_for_all = %s: allowed is a whole number, 0 for off and "
				      "1 for on: corosync does not start with another",
			       wait);
	for (size_t i = 0; i < ARRAY_SIZE(config_without_device); i++) {
		const char *value = config_find(p->items, config_without_device[i].key);

		if (!config_is_off(value))
			config_problem(p->problems, "%s = %s: allowed is 0, or leaving it out: %s",
				       config_without_device[i].key, value,
				       config_without_device[i].why);
	}
}

/* votequorum derives the device's votes only if each node has one vote and quorum.expected_votes is
 * not given. Otherwise quorum.device.votes is required: without it corosync does not start, and
 * after a reload it accepts no device. */
static void config_check_votes_given(struct config_parser *p, uint32_t total, bool derived)
{
	bool lms = p->c->policy.algorithm == ALGORITHM_LMS;
	const char *votes = config_find(p->items, QUORUM "device.votes");
	uint32_t allowed = lms ? total - 1 : 1;
	const char *why = "with ffsplit the device only decides between two halves";

	if (lms && votes != NULL)
		why = "with lms the last node alone must reach the majority";
	else if (lms)
		why = "corosync derives it only if each node has one vote, and does not start";
	if ((votes == NULL && lms && derived) || (votes != NULL && p->c->device_votes == allowed))
		return;
	p->problems->votes++;
	config_problem(p->problems, QUORUM "device.votes = %s: allowed is %u%s: %s",
		       votes != NULL ? votes : "(not given)", allowed,
		       lms && derived ? ", or leaving it out" : "", why);
}

/* in: total, of the nodes; expected, the configured value. If it is too low two partitions can be
 * quorate at once: no cluster goes on with that. */
static void config_check_expected(struct config_parser *p, uint32_t total, const char *expected)
{
	uint32_t all = total + p->c->device_votes;
	uint64_t n = 0;

	if (config_find(p->items, QUORUM "device.votes") == NULL) {
		p->problems->votes++;
		config_problem(p->problems,
			       QUORUM "expected_votes = %s: leave it out: without "
				      "quorum.device.votes corosync does not start with it",
			       expected);
		return;
	}
	if (config_number(expected, UINT32_MAX, &n) && n == all)
		return;
	if (n > all)
		p->problems->votes++;
	config_problem(p->problems,
		       QUORUM "expected_votes = %s: allowed is %u, or leaving it out: the sum of "
			      "the votes of nodes and device, which quorum is half of",
		       expected, all);
}

/* votequorum keeps the quorum in 8 bits. A larger quorum wraps around, and then both sides of a
 * split are quorate. So this is never one of the problems that a running cluster goes on with.
 * in: total, of the nodes; expected, the configured value or NULL.
 * returns: whether the quorum fits. */
static bool config_check_quorum(struct config_parser *p, uint32_t total, const char *expected)
{
	enum { VOTES_IN_ALL_MAX = 2 * UINT8_MAX - 1 };
	bool lms = p->c->policy.algorithm == ALGORITHM_LMS;
	uint64_t all = total + p->c->device_votes;
	uint64_t n = 0;

	/* Without the key, count the votes that the algorithm needs. */
	if (config_find(p->items, QUORUM "device.votes") == NULL)
		all += lms ? total - 1 : 1;
	if (expected != NULL && config_number(expected, UINT32_MAX, &n) && n > all)
		all = n;
	if (all <= VOTES_IN_ALL_MAX)
		return true;
	config_problem(p->problems,
		       "%s = (%llu votes with the device): must be at most %d in all: corosync "
		       "cannot count a quorum above %d, so both sides of a split would have quorum",
		       all == n			    ? QUORUM "expected_votes"
		       : p->c->device_votes > total ? QUORUM "device.votes"
						    : "nodelist.node.quorum_votes",
		       (unsigned long long)all, VOTES_IN_ALL_MAX, UINT8_MAX);
	return false;
}

void config_check_votes(struct config_parser *p)
{
	const char *expected = config_find(p->items, QUORUM "expected_votes");
	const char *votes = config_find(p->items, QUORUM "device.votes");
	uint32_t before = p->problems->count;
	uint32_t total = 0;
	uint64_t n;

	for (uint32_t i = 0; i < p->c->nodes.count; i++)
		total += p->c->nodes.votes[i];
	/* A value that is not a number was already refused. Without a node list nothing can
	 * be compared. */
	if (total == 0 || (votes != NULL && !config_number(votes, CONFIG_VOTES_MAX, &n)))
		return;
	/* For votequorum 0 means "not given". */
	if (expected != NULL && strcmp(expected, "0") == 0)
		expected = NULL;
	if (!config_check_quorum(p, total, expected))
		return;
	/* A single node needs no device. */
	if (total > 1 || p->c->policy.algorithm == ALGORITHM_FFSPLIT)
		config_check_votes_given(p, total, total == p->c->nodes.count);
	if (expected != NULL && p->problems->count == before)
		config_check_expected(p, total, expected);
}

void config_check_arbiters(struct config_parser *p)
{
	const struct config *c = p->c;

	for (uint32_t i = 0; i < c->policy.arbiter_count; i++) {
		for (uint32_t j = 0; j < i; j++) {
			const struct arbiter_config *a = &c->arbiter[i];
			const struct arbiter_config *b = &c->arbiter[j];
			bool by_path = a->device[0] != 0;
			const char *path = witnessaddr_is(a->device) ? "host" : "device";

			if (strcmp(a->device, b->device) != 0 || strcmp(a->label, b->label) != 0)
				continue;
			config_problem(p->problems,
				       QARB "arbiter.%s.%s = %s: allowed is another disk than that "
					    "of arbiter %s: one disk must not count twice",
				       a->name, by_path ? path : "label",
				       by_path ? a->device : a->label, b->name);
		}
	}
}
