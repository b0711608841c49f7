/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What must be true after each step of lib/core. Every build except the installed one checks it. */
#include "tests/tools/hooks/invariants.h"

#include "core/core.h"
#include "rules/cutoff.h"

static void check_io(const struct arb *a)
{
	for (uint32_t i = 0; i < a->policy.arbiter_count; i++) {
		const struct arbiter *s = &a->arbiter[i];

		if (s->phase == DISK_BEATING) {
			CHECK(a->round.ready && a->own_slot < NODES_MAX);
			CHECK(s->round <= a->round.number);
		}
		if (s->purpose != READ_ROUND)
			CHECK(s->io == CYCLE_READING || s->io == CYCLE_READ_WAIT);
	}
}

/* A step begins at most one write or read on each arbiter (S5). */
static void check_requests(const struct actions *out)
{
	uint32_t busy = 0;

	for (uint32_t i = 0; i < out->count; i++) {
		const struct action *action = &out->action[i];

		if (action->type != ACTION_WRITE_SLOT && action->type != ACTION_READ)
			continue;
		CHECK((busy & 1U << action->arbiter_index) == 0);
		busy |= 1U << action->arbiter_index;
	}
}

/* The next block is never older than the last written one (S5). */
static void check_blocks(const struct arb *a)
{
	const struct slot *own = &a->round.own;
	const struct slot *written = &a->round.written;

	CHECK(ballot_compare(&written->mbal, &own->mbal) <= 0);
	CHECK(number_compare(&written->bal, &own->bal) <= 0);
	CHECK(number_compare(&written->seen, &own->seen) <= 0);
	CHECK(!slot_newer(written, own));
	if (!a->reg.accepted_valid)
		return;
	CHECK(a->agreed);
	CHECK(number_compare(&a->reg.accepted_bal, &own->seen) <= 0);
}

static void check_leader(const struct arb *a)
{
	const struct slot *own = &a->round.own;

	CHECK((a->leader.phase == LEAD_NONE) == ballot_none(&own->leading));
	if (a->leader.phase == LEAD_NONE)
		return;
	CHECK(ballot_compare(&own->leading, &own->mbal) == 0);
	if (a->leader.phase == LEAD_PREPARE)
		return;
	CHECK(ballot_compare(&own->bal.ballot, &own->leading) == 0);
	CHECK(a->leader.phase == LEAD_COMMIT || a->reg.accepted_valid);
}

/* A vote needs an accepted grant, and a written block that shows the cast (S3). */
static void check_vote(const struct arb *a)
{
	const struct publication *p = &a->vote.publication;

	if (a->cast.active) {
		CHECK(a->reg.accepted_valid && majority_is(a, ARBITER_SHARED));
		CHECK(a->round.own.cast == CAST_GRANT && a->round.written.cast == CAST_GRANT);
		CHECK(a->cast.lease_until_ms > a->now_ms);
	}
	if (p->answer == ANSWER_YES && a->vote.publication_known)
		CHECK(a->vote.counting && p->until_ms > a->now_ms);
}

/* The yes of the previous decider stays as it is, and may be that of a decree. */
static uint64_t inherited_until_ms(const struct arb *a)
{
	if (a->now_ms >= a->vote.restart_lease_ms)
		return 0;
	return max_u64(a->vote.restart_lease_ms, a->start_ms + DECREE_LEASE_MS);
}

/* The voter has an answer for the present ring. Each yes has a source, and ends with it. */
static void check_answer(const struct arb *a)
{
	const struct publication *p = &a->vote.publication;

	if (!a->vote.publication_known)
		return;
	CHECK(p->host_life == a->host_life && ring_same(&p->ring, &a->view.ring));
	if (p->answer == ANSWER_NO)
		return;
	CHECK(p->until_ms > a->now_ms);
	CHECK(!a->leaving && !a->evictor.poisoned);
	if (p->answer == ANSWER_SILENT || decree_votes(&a->decree))
		return;
	CHECK(!a->yields);
	CHECK(p->until_ms <= max_u64(a->cast.lease_until_ms, inherited_until_ms(a)));
}

/* No lease is longer than the one that the other nodes read (T1). A long one needs a cast. */
static void check_lease(const struct arb *a)
{
	bool is_long = a->published.lease.state == EXTENSION_WANTED;

	if (a->published.shared)
		CHECK(is_long);
	if (is_long)
		CHECK(a->cast.active);
	if (!a->cast.active)
		return;
	CHECK(lease_ms(a) <= round_times_in_force(a).hold_ms);
	CHECK(lease_ms(a) <= a->round.own.timings.hold_ms);
}

/* A shorter time is used at once, and slow rounds only ever lengthen the configured times. */
static void check_times(const struct arb *a)
{
	CHECK(a->policy.hold_ms <= a->wanted.hold_ms && a->policy.poll_ms <= a->wanted.poll_ms);
	CHECK(a->given.hold_ms <= a->wanted.hold_ms);
	CHECK(a->pace.own_ms <= a->pace.slowest_ms);
	if (a->pace.own_ms == 0)
		CHECK(a->wanted.hold_ms == a->given.hold_ms);
}

/* Only an accepted decision ahead carries a yes into another ring, and never a shared one. */
static void check_ahead(const struct arb *a)
{
	const struct publication *p = &a->vote.publication;

	if (p->next.count == 0)
		return;
	CHECK(p->answer == ANSWER_YES && !a->published.shared);
	CHECK(a->reg.accepted.grant.ahead == AHEAD_ON && a->reg.accepted.pending == 0);
	CHECK(members_contain(&p->next, a->node_id));
}

/* Without a cover, the voter may turn the vote on only while the lease outlasts a queued yes. The
 * partners do not wait for a lease that is shared. */
static void check_cover(const struct arb *a)
{
	const struct publication *p = &a->vote.publication;

	if (p->answer != ANSWER_YES || decree_votes(&a->decree))
		return;
	if (a->published.cover.state == EXTENSION_WANTED)
		return;
	CHECK(p->turn_on_ms >= timing_detection_ms(&a->wanted) + a->wanted.sync_timeout_ms);
	if (a->published.shared)
		CHECK(p->turn_on_ms >= lease_ms(a));
}

/* New blocks publish the stretch that votequorum has, or is about to get. */
static void check_stretch(const struct arb *a, struct extras asked)
{
	CHECK(a->stretch.ms >= a->wanted.stretch_ms && a->stretch.ms >= asked.stretch_ms);
	CHECK(asked.stretch_ms <= a->wanted.stretch_max_ms);
}

/* The same holds for the grace. Only a ring that needs the vote has one. */
static void check_grace(const struct arb *a, struct extras asked)
{
	CHECK(grace_published_ms(a) >= a->wanted.grace_ms);
	CHECK(grace_published_ms(a) >= asked.grace_ms);
	if (asked.grace_ms != 0)
		CHECK(asked.grace_ms <= GRACE_MS && !node_ring_suffices(a));
}

/* Without fencing, corosync waits longer only for checks, and new blocks publish that time. */
static void check_check_time(const struct arb *a, struct extras asked)
{
	if (a->evictor.facts.fences_first)
		return;
	if (a->checks.fitness.run_ms == 0)
		CHECK(asked.wait_ms == 0);
	if (a->now_ms < a->checks.exposed_until_ms)
		CHECK(checks_published_ms(a) >= wait_for_checks_ms(a));
}

/* No other node waits for the long wait. So it needs fencing, and ends soon after a cut. */
static void check_long_wait(const struct arb *a)
{
	uint64_t in_touch_ms = round_touch_ms(a) + a->policy.hold_ms;

	if (a->wait.until_ms == 0)
		return;
	CHECK(a->evictor.facts.fences_first && a->quorate && !node_ring_suffices(a));
	CHECK(a->published.cover.state == EXTENSION_NONE);
	CHECK(a->wait.until_ms <= a->view_ms + STRETCH_MS);
	CHECK(wait_gives_up_ms(a) <= max_u64(a->wait.since_ms + CUTOFF_AFTER_RING_MS, in_touch_ms));
}

/* A node rests only under the long lease, and its next round comes before that lease ends. */
static void check_rest(const struct arb *a)
{
	if (a->rest.state != REST_RESTING)
		return;
	CHECK(a->rest.calm && a->published.lease.state == EXTENSION_WANTED);
	CHECK(a->reg.accepted.pending == 0 && !a->round.written.watchdog_armed);
	if (!a->round.open)
		CHECK(a->round.due_ms < a->cast.lease_until_ms);
}

/* A node that is bound casts nothing, and a node that serves never calls itself idle. */
static void check_starts(const struct arb *a)
{
	if (a->idle.server_id != 0)
		CHECK(!bridge_facts_serving(&a->evictor.facts) && a->idle.server_id != a->node_id);
}

/* The bridge gets an order only after a complete round has written it (S3). */
static void check_evictions(const struct arb *a)
{
	for (uint32_t i = 0; i < EVICT_ORDERS_MAX; i++) {
		const struct eviction *e = &a->evictor.eviction[i];

		if (!eviction_is_open(e))
			continue;
		CHECK(e->order.node_id != a->node_id);
		if (e->sent)
			CHECK(e->shown);
	}
}

void invariants_check(const struct arb *a, const struct actions *out)
{
	struct extras asked;

	if (!invariants_apply())
		return;
	asked = arb_extras(a);
	check_io(a);
	check_requests(out);
	check_blocks(a);
	check_leader(a);
	check_vote(a);
	check_answer(a);
	check_lease(a);
	check_times(a);
	check_ahead(a);
	check_cover(a);
	check_stretch(a, asked);
	check_grace(a, asked);
	check_check_time(a, asked);
	check_long_wait(a);
	check_rest(a);
	check_starts(a);
	check_evictions(a);
	invariants_check_decree(&a->decree, &a->view, a->now_ms);
}
