/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/edit/bucket_times.h"

#include <inttypes.h>

#include "arbiter/access.h"
#include "model/config_key.h"
#include "qarbctl/change/change.h"
#include "qarbctl/node/node.h"
#include "qarbctl/node/unfinished.h"
#include "qarbctl/predict/times.h"

/* Without ssh, the commands on all nodes must compute the same file. They assume this round. */
enum { STORE_ASSUMED_ROUND_MS = 300 };

static bool has_trial(const struct arbiter_config *a)
{
	return access_ops_of(a->device)->trial != nullptr;
}

static bool any_has_trial(const struct config *c)
{
	for (uint32_t i = 0; i < c->policy.arbiter_count; i++)
		if (has_trial(&c->arbiter[i]))
			return true;
	return false;
}

/* A command that finishes a change must compute the same file, so it does not measure again. */
static void bucket_times_take_times(struct conf *f, const char *unfinished)
{
	static const char *const keys[] = { DEVICE "timeout", DEVICE "sync_timeout", QARB "dead_ms",
					    QARB "interval_ms" };
	static struct conf goal;

	conf_begin(&goal, unfinished);
	for (size_t i = 0; i < ARRAY_SIZE(keys); i++) {
		const char *value = config_find(&goal.items, keys[i]);

		if (value != nullptr)
			conf_set(f, keys[i], value);
		else
			conf_remove(f, keys[i]);
	}
}

/* in and out: slowest, of the stores so far. */
static void bucket_times_try(struct conf *f, const char *device, struct times_rounds *slowest)
{
	struct trial t;

	(void)printf("Testing the store of %s\n", device);
	if (access_ops_of(device)->trial(device, &t) != RC_OK) {
		if (trial_refuses_store(&t))
			COMMAND_FAIL(COMMAND_UNSAFE, "%s: this store cannot be an arbiter: %s",
				     device, t.why);
		COMMAND_FAIL(COMMAND_FAILED, "%s: %s", device, t.why);
	}
	config_problem(&f->reasons,
		       "the store has passed its trial. A round takes %u ms, at worst %u.",
		       t.median_round_ms, t.worst_round_ms);
	if (t.expiry[0] != 0)
		config_problem(&f->notes,
			       "the SAS is valid until %s: renew it on all nodes before then.",
			       t.expiry);
	slowest->median_ms = max_u32(slowest->median_ms, t.median_round_ms);
	slowest->worst_ms = max_u32(slowest->worst_ms, t.worst_round_ms);
}

static bool needs_more(const struct policy *p, struct times_rounds rounds)
{
	struct policy needed = times_for_store(p, rounds);

	return needed.dead_ms != p->dead_ms || needed.sync_timeout_ms != p->sync_timeout_ms;
}

static void raise_times(struct conf *f, const struct policy *now, const struct policy *p)
{
	conf_set_times(f, p);
	config_problem(&f->notes,
		       "for this store, sync_timeout is %u instead of %u, and dead_ms is %u%s.",
		       p->sync_timeout_ms, now->sync_timeout_ms, p->dead_ms,
		       p->dead_ms != now->dead_ms ? text_make(" instead of %u", now->dead_ms) : "");
}

static void write_times(struct conf *f, const struct policy *now, struct times_rounds rounds)
{
	struct policy p = times_for_store(now, rounds);

	if (needs_more(now, rounds))
		raise_times(f, now, &p);
	/* With the administrator's hold_ms, the longest interval may be another one. */
	if (p.interval_ms == p.hold_ms / 3 && config_find(&f->items, QARB "hold_ms") == nullptr &&
	    !conf_has(f, QARB "interval_ms", text_make("%u", p.interval_ms))) {
		conf_set_times(f, &p);
		conf_set_number(f, QARB "interval_ms", p.interval_ms);
		config_problem(&f->reasons,
			       "interval_ms: %u is chosen, so that a round that is a little slower "
			       "does not end the rest.",
			       p.interval_ms);
	}
	if (!p.end_consensus &&
	    times_advance(&p, timing_own_takeover_ms(&p), rounds.median_ms).decided_ms >
		    timing_quorum_kept_ms(&p))
		config_problem(&f->notes,
			       "the store is too slow for a token of %u ms: a survivor can lose "
			       "its quorum for a moment, unless Pacemaker fences first. Choose a "
			       "nearer store, or a longer token.",
			       p.token_ms);
}

static void note_requests(struct conf *f, const char *cluster, uint32_t nodes, uint32_t pace_ms)
{
	struct times_month m = times_month(nodes, pace_ms);

	config_problem(&f->notes,
		       "%s sends a bucket about %" PRIu64 " writes and %" PRIu64
		       " reads a month: $%.2f at the prices of Amazon S3.",
		       cluster, m.writes, m.reads, m.usd);
}

static void note_cost(struct conf *f, const struct config *c, uint32_t round_ms)
{
	const struct policy *p = &c->policy;
	uint32_t pace_ms = max_u32(p->interval_ms, round_ms);

	/* Rest needs the long lease, and a watchdog must be fed. */
	if (p->rest_ms > pace_ms && p->outage_ms != 0 && c->watchdog[0] == 0)
		note_requests(f, "a calm cluster", c->nodes.count, p->rest_ms);
	else
		note_requests(f, "this cluster never rests, so it", c->nodes.count, pace_ms);
}

void bucket_times_fit(struct conf *f, const struct change_options *o, enum bucket_times_scope scope)
{
	const struct times_rounds assumed = { STORE_ASSUMED_ROUND_MS, STORE_ASSUMED_ROUND_MS };
	const char *unfinished = unfinished_goal();
	struct times_rounds measured = {};
	static struct node_file old;
	static struct config c;
	bool tried = false;

	config_arbiters(&f->items, &c);
	if (!any_has_trial(&c))
		return;
	if (unfinished != nullptr) {
		bucket_times_take_times(f, unfinished);
		return;
	}
	ctl_validate(&f->items, &c);
	node_parse(&old, f->origin);
	for (uint32_t i = 0; i < c.policy.arbiter_count; i++) {
		if (!has_trial(&c.arbiter[i]) ||
		    (scope == STORE_NEW_BUCKETS && node_has_arbiter(&old.config, &c.arbiter[i])))
			continue;
		bucket_times_try(f, c.arbiter[i].device, &measured);
		tried = true;
	}
	if (!tried)
		return;
	write_times(f, &c.policy, o->no_ssh ? assumed : measured);
	ctl_validate(&f->items, &c);
	if (o->no_ssh && needs_more(&c.policy, measured))
		config_problem(&f->notes,
			       "without ssh the times are for rounds of %d ms, and this store is "
			       "slower: afterwards, raise sync_timeout and dead_ms as qarb.conf(5) "
			       "says.",
			       STORE_ASSUMED_ROUND_MS);
	if (kind_any_is_metered(&c))
		note_cost(f, &c, measured.median_ms);
}
