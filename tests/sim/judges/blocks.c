/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: which blocks a node may write (S4, S5).  Each store is judged by itself. */
#include "tests/sim/world/world.h"

static bool back(const struct slot *old, const struct slot *s)
{
	return ballot_compare(&s->mbal, &old->mbal) < 0 || number_compare(&s->bal, &old->bal) < 0 ||
	       number_compare(&s->seen, &old->seen) < 0;
}

/* Does a restarted daemon have to go on from this block of its predecessor? It goes on from what
 * most stores show, and a block on fewer may be lost.  That is judged by its first blocks, before
 * any of them has landed. A later block of a predecessor counts if it has carried this one on. */
static bool binds(const struct world *w, const struct node *n, const struct blob *b,
		  uint64_t incarnation)
{
	uint32_t count = 0;

	if (b->slot.incarnation == incarnation)
		return true;
	for (uint32_t s = 0; s < w->stores; s++) {
		const struct record *r = &n->record[s];

		count += r->has_landed && r->landed->number >= b->number &&
			 r->landed->slot.incarnation != incarnation &&
			 !back(&b->slot, &r->landed->slot);
	}
	return 2 * count > w->stores;
}

/* A witness may write the last block of the slot's former owner at any time before the first block
 * of the new one. No round was completed with it, and the other copy holds what n has read. */
static bool came_late(const struct world *w, const struct node *n, uint32_t store,
		      const struct blob *b)
{
	return (w->witnesses & 1u << store) != 0 && b->node < w->nodes && b->node != n->index &&
	       w->node[b->node].record[store].landed_at >= n->record[store].read_at;
}

static void check_copy(struct world *w, const struct node *n, const struct action *a)
{
	const struct store *st = &w->store[n->worker[a->arbiter_index].disk];
	const struct blob *x = st->copy[a->u.write.slot_index][a->u.write.copy];
	const struct blob *y = st->copy[a->u.write.slot_index][1 - a->u.write.copy];

	/* A write reported as failed may have landed: the core has to look before it repeats it. */
	if (x->whole && (!y->whole || x->slot.sequence > y->slot.sequence) &&
	    !(y->whole && came_late(w, n, a->arbiter_index, x)))
		fail(w, "S5: node %u overwrites the copy with its newest complete block", n->id);
}

/* A node that writes a slot for the first time carries on what stands there, because it binds. That
 * is what most stores show. */
static void check_first(struct world *w, const struct node *n, const struct action *a,
			const struct slot *s)
{
	const struct record *r = &n->record[a->arbiter_index];
	const struct store *st = &w->store[n->worker[a->arbiter_index].disk];

	for (uint32_t c = 0; c < 2 && !r->has_submitted && !r->has_landed; c++) {
		const struct blob *b = st->copy[a->u.write.slot_index][c];

		if (b->whole && b->node < w->nodes && back(&b->slot, s) &&
		    binds(w, &w->node[b->node], b, s->incarnation))
			fail(w, "S5: node %u takes slot %u over: mbal, bal or seen goes back",
			     n->id, a->u.write.slot_index);
	}
}

/* Is what landed last still there? The store may have been replaced by zeros since. */
static bool is_there(const struct world *w, const struct worker *k)
{
	const struct record *r = &k->node->record[k->store];
	uint64_t replaced_at = w->store[k->disk].replaced_at;

	return r->has_landed && (replaced_at == 0 || r->landed_at > replaced_at);
}

static void check_outstanding(struct world *w, const struct node *n, const struct worker *k)
{
	for (uint32_t i = 0; i < WRITES_EACH && k->writes_open > 0; i++)
		if (k->wr[i].state != WR_FREE && k->wr[i].state != WR_GHOST)
			fail(w, "S5: node %u writes while a write is outstanding", n->id);
}

/* Readers go by the order of the blocks. A start that reuses a number stays hidden behind the
 * blocks of its predecessor. */
static void check_start(struct world *w, const struct node *n, uint8_t slot, const struct slot *s)
{
	struct starts *all = &w->starts;

	if (s->order.claim == 0 || slot_only_claims(s) ||
	    s->incarnation == all->incarnation[slot] || w->class == CLASS_PRIVATE ||
	    w->lone.node != 0)
		return;
	if (s->order.start > all->number[slot]) {
		all->number[slot] = s->order.start;
		all->incarnation[slot] = s->incarnation;
	} else if (w->corruption.any) {
		all->reused = true;
	} else {
		fail(w, "S5: node %u numbers its start %llu, and an earlier one had %llu", n->id,
		     (unsigned long long)s->order.start, (unsigned long long)all->number[slot]);
	}
}

void check_submit(struct world *w, struct node *n, const struct action *a, struct blob *b)
{
	uint32_t store = a->arbiter_index;
	struct record *r = &n->record[store];
	const struct slot *s = &b->slot;
	uint64_t now_ms = clock_local_ms(w, n);
	/* A daemon that starts goes on from what it finds. */
	bool landed = is_there(w, &n->worker[store]) &&
		      (!w->corruption.any || r->landed->slot.incarnation == s->incarnation);

	w->cover[COVER_JUDGED_S45]++;

	if (!slots_may_write(n, store, a->u.write.slot_index) || s->node_id != n->id) {
		fail(w, "S4: node %u writes slot %u", n->id, a->u.write.slot_index);
		return;
	}
	check_outstanding(w, n, &n->worker[store]);
	if (r->failed_ms != 0 && now_ms + 1 < r->failed_ms + w->policy.late_ms)
		fail(w, "S5: node %u writes %llu ms after a failed write, late_ms is %u", n->id,
		     (unsigned long long)(now_ms - r->failed_ms), w->policy.late_ms);
	if (!w->corruption.any) {
		check_copy(w, n, a);
		check_first(w, n, a, s);
	}
	if ((r->done && s->sequence <= r->done_sequence) ||
	    (landed && s->sequence < r->landed->slot.sequence))
		fail(w, "S5: node %u: sequence goes back to %llu, %llu landed", n->id,
		     (unsigned long long)s->sequence, (unsigned long long)r->landed->slot.sequence);
	if ((r->has_submitted && back(&r->submitted->slot, s)) ||
	    (landed && back(&r->landed->slot, s) && binds(w, n, r->landed, s->incarnation)))
		fail(w, "S5: node %u: mbal, bal or seen goes back", n->id);
	check_start(w, n, a->u.write.slot_index, s);
	record_content(w, n, b);
	contents_submit(w, n, store, b);
	eviction_submit(w, n, store, s);
	slots_submit(r, b);
	blob_put(w, r->submitted);
	r->submitted = blob_get(b);
	r->has_submitted = true;
	r->failed_ms = 0;
	r->submit_ms = b->submit_ms;
}

static void count_leaders(struct world *w, uint32_t store)
{
	uint32_t leading = 0;

	for (uint32_t i = 0; i < w->nodes; i++) {
		const struct record *r = &w->node[i].record[store];

		leading += r->has_landed && proc_runs(&w->node[i], PROC_DECIDER) &&
			   r->landed->slot.incarnation == w->node[i].incarnation &&
			   !ballot_none(&r->landed->slot.leading);
	}
	w->cover[COVER_TWO_LEADERS] += leading > 1;
}

void check_landed(struct world *w, const struct worker *k, struct blob *b)
{
	const struct node *n = k->node;
	struct record *r = &k->node->record[k->store];
	const struct slot *s = &b->slot;
	bool news = !r->has_landed || number_compare(&s->bal, &r->landed->slot.bal) != 0 ||
		    number_compare(&s->seen, &r->landed->slot.seen) != 0;

	if (!is_there(w, k) || s->sequence >= r->landed->slot.sequence ||
	    (w->corruption.any && s->incarnation != r->landed->slot.incarnation &&
	     s->incarnation == n->incarnation)) {
		blob_put(w, r->landed);
		r->landed = blob_get(b);
	}
	r->has_landed = true;
	record_landed(w, k, b);
	eviction_landed(w, k, b);
	count_leaders(w, k->store);
	if (w->class == CLASS_PRIVATE)
		return;
	slots_landed(w, k, b);
	grants_landed(w, k, s);
	if (news)
		agreement_landed(w, k, s);
}

void check_write_end(struct world *w, struct node *n, const struct wr *wr)
{
	struct record *r = &n->record[wr->worker->store];

	if (wr->outcome == IO_DONE) {
		r->done = true;
		r->done_sequence = wr->blob->slot.sequence;
	} else {
		r->failed_ms = clock_local_ms(w, n);
	}
}

void check_restart(struct world *w, struct node *n)
{
	const struct blob *last = record_last(w, n);

	for (uint32_t s = 0; s < w->stores; s++) {
		struct record *r = &n->record[s];

		r->corrupted_at = w->corruption.at;
		r->has_submitted = r->done = false;
		r->read_ms = 0;
		r->wrote = r->denied = false;
		r->failed_ms = 0;
	}
	w->cover[COVER_RESTART_CASTING] += last != NULL && last->slot.cast == CAST_GRANT;
}

void check_opened(const struct worker *k)
{
	struct record *r = &k->node->record[k->store];

	if (r->life != k->life) {
		r->replaced |= r->has_landed;
		r->has_submitted = r->has_landed = r->done = r->denied = false;
	}
	r->life = k->life;
}
