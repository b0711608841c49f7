/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What must be true after each step. Every build except the installed one checks it. */
#include "core/core.h"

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

void invariants_check(const struct arb *a, const struct actions *out)
{
	/* A deliberate fault may break any of these rules. */
	if (MUTANT_SELECTED)
		return;
	check_io(a);
	check_requests(out);
	check_blocks(a);
	check_leader(a);
	check_vote(a);
}
