/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How many arbiters are enough (protocol.md#arbiters). */
#include "core/common/common.h"

/* The first value records which arbiters belong together. Until a value is agreed on, all arbiters
 * are needed. Otherwise two nodes with different lists could each agree on a first value. */
bool majority_needs_all(const struct arb *a)
{
	return several_arbiters(a) && !a->agreed && RULE(the_first_value_needs_all);
}

bool is_majority(const struct arb *a, uint32_t arbiters)
{
	uint32_t count = a->policy.arbiter_count;
	uint32_t needed = majority_needs_all(a) ? count : count / 2 + 1;

	return (uint32_t)__builtin_popcount(arbiters) >= needed;
}

static bool arbiter_is(const struct arb *a, const struct arbiter *s, enum arbiter_trait trait)
{
	switch (trait) {
	case ARBITER_POSSIBLE:
		return s->phase != DISK_OUT;
	case ARBITER_USABLE:
		return s->phase == DISK_BEATING;
	case ARBITER_HEALTHY:
		return s->phase == DISK_BEATING && !s->own_older && !s->read_faulty &&
		       s->rolled_back_reads == 0;
	case ARBITER_BUSY:
		return s->phase == DISK_BEATING && s->round == a->round.number &&
		       s->io != CYCLE_IDLE;
	case ARBITER_SHARED:
		return !s->not_shared;
	case ARBITER_UP_TO_DATE:
		break;
	}
	return s->round == a->round.number && s->landed;
}

uint32_t arbiters_that_are(const struct arb *a, enum arbiter_trait trait)
{
	uint32_t set = 0;

	for (uint32_t i = 0; i < a->policy.arbiter_count; i++)
		set |= arbiter_is(a, &a->arbiter[i], trait) ? 1U << i : 0;
	return set;
}

bool majority_is(const struct arb *a, enum arbiter_trait trait)
{
	return is_majority(a, arbiters_that_are(a, trait));
}

bool majority_verified(const struct arb *a, uint32_t arbiters, uint64_t used)
{
	uint64_t corrupt = 0;

	for (uint32_t i = 0; i < a->policy.arbiter_count; i++)
		corrupt |= (arbiters & 1U << i) != 0 ? used & ~a->arbiter[i].verified : 0;
	FOR_EACH_SLOT (i, corrupt) {
		uint32_t good = 0;

		for (uint32_t k = 0; k < a->policy.arbiter_count; k++)
			good |= (a->arbiter[k].verified & slot_bit(i)) != 0 ? 1U << k : 0;
		if (!is_majority(a, arbiters & good))
			return false;
	}
	return is_majority(a, arbiters);
}

bool arbiter_in_set(const struct arb *a, const struct arbiter *s)
{
	return a->set.count == 0 || arbiter_set_has(&a->set, s->facts.uuid);
}
