/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: what the nodes have agreed on is never lost (protocol.md#the-register). */
#include "tests/sim/world/world.h"

/* returns: nullptr: no block had this value yet. */
static struct proposal *find(const struct proposals *p, const struct proposal_id *bal)
{
	for (uint32_t i = p->count; i > 0; i--)
		if (number_compare(&p->list[i - 1].bal, bal) == 0)
			return &p->list[i - 1];
	return nullptr;
}

static struct proposal *add(struct proposals *p, const struct slot *s)
{
	GROW(p->list, p->count, p->capacity);
	p->list[p->count] = (struct proposal){ .bal = s->bal, .grant = s->value.grant.number };
	return &p->list[p->count++];
}

/* Each value is made from the one before.  So its grant is as new as that of any older value that
 * was accepted.  A leader that finds no value makes a grant of its own. */
static bool follows(const struct proposal *v, const struct proposal *accepted)
{
	bool first = v->bal.k == 1 && number_compare(&v->grant, &v->bal) == 0;

	return !first && number_compare(&v->grant, &accepted->grant) >= 0;
}

static void compare(struct world *w, const struct proposals *p, const struct proposal *v)
{
	for (uint32_t i = 0; i < p->count; i++) {
		const struct proposal *x = &p->list[i];
		bool newer = number_compare(&x->bal, &v->bal) > 0;
		const struct proposal *old = newer ? v : x, *new = newer ? x : v;

		if (x == v || !old->accepted || follows(new, old))
			continue;
		fail(w, "S1: value %llu.%u.%llu was accepted, %llu.%u.%llu does not follow from it",
		     (unsigned long long)old->bal.ballot.counter, old->bal.ballot.node_id,
		     (unsigned long long)old->bal.k, (unsigned long long)new->bal.ballot.counter,
		     new->bal.ballot.node_id, (unsigned long long)new->bal.k);
		return;
	}
}

void agreement_landed(struct world *w, const struct worker *k, const struct slot *s)
{
	struct proposals *p = &w->proposals;
	struct proposal *v;

	/* A disk that lost something may have lost this. */
	if (w->corruption.any || number_none(&s->bal))
		return;
	v = find(p, &s->bal);
	if (v == nullptr)
		compare(w, p, add(p, s));
	else if (number_compare(&v->grant, &s->value.grant.number) != 0)
		fail(w, "S1: node %u: one number, two values", k->node->id);
	v = find(p, &s->seen);
	if (v == nullptr || v->accepted)
		return;
	v->accepted = true;
	compare(w, p, v);
}

/* The only block that showed the acceptance may have been on an arbiter that was replaced. Or it
 * landed on an emptied one, which no daemon opens again. */
static bool acceptance_shown(const struct world *w)
{
	for (uint32_t s = 0; s < w->arbiters; s++) {
		const struct sim_arbiter *st = &w->arbiter[s];

		if (st->blank || (st->witness != nullptr && st->witness->lost))
			continue;
		for (uint32_t i = 0; i < 2 * w->nodes; i++) {
			const struct blob *b = st->copy[i / 2][i % 2];

			if (b->whole && !number_none(&b->slot.seen))
				return true;
		}
	}
	return false;
}

bool agreement_any(const struct world *w)
{
	for (uint32_t i = 0; i < w->proposals.count; i++)
		if (w->proposals.list[i].accepted)
			return acceptance_shown(w);
	return false;
}
