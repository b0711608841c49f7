/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: which blocks a node may write (S4, S5).  Each arbiter is judged separately. */
#include "rules/timing.h"
#include "tests/sim/world/world.h"

static void check_copy(struct world *w, const struct node *n, const struct action *a)
{
	const struct sim_arbiter *st = &w->arbiter[n->worker[a->arbiter_index].disk];
	const struct blob *x = st->copy[a->u.write.slot_index][a->u.write.copy];
	const struct blob *y = st->copy[a->u.write.slot_index][1 - a->u.write.copy];

	/* A witness changes copies behind a node's back: in a crash, and with a late block. Whether
	 * that does harm is for the other judges to say. */
	if (st->witness != nullptr)
		return;
	/* A write reported as failed may have landed: the core must read before it repeats it. */
	if (x->whole && (!y->whole || x->slot.sequence > y->slot.sequence))
		fail(w, "S5: node %u overwrites the copy with its newest complete block", n->id);
}

/* Is what landed last still there? The arbiter may have been replaced by zeros since. */
static bool is_there(const struct world *w, const struct worker *k)
{
	const struct record *r = &k->node->record[k->arbiter];
	uint64_t replaced_at = w->arbiter[k->disk].replaced_at;

	return r->has_landed && (replaced_at == 0 || r->landed_at > replaced_at);
}

/* Readers go by the order of the blocks. If an arbiter has lost a claim, the next start may reuse
 * its number and stay hidden. S1 does not cover that. */
static void track_start(struct world *w, uint8_t slot, const struct slot *s)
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
	}
}

void check_submit(struct world *w, struct node *n, const struct action *a, struct blob *b)
{
	uint32_t arbiter = a->arbiter_index;
	struct record *r = &n->record[arbiter];
	const struct slot *s = &b->slot;

	w->cover[COVER_JUDGED_S45]++;
	w->cover[COVER_LONG_HOLD] += w->policy.outage_ms != 0 &&
				     s->timings.hold_ms >= w->policy.outage_ms;
	if (!slots_may_write(n, arbiter, a->u.write.slot_index) || s->node_id != n->id) {
		fail(w, "S4: node %u writes slot %u", n->id, a->u.write.slot_index);
		return;
	}
	/* After the takeover time the slot may have been given to another node. */
	if (r->read_ms != 0 && clock_local_ms(w, n) > RECORD_MOST(w, n, read_start_ms) +
							      timing_takeover_ms(&s->timings))
		fail(w, "S4: node %u writes after a long silence without reading its slot", n->id);
	if (!w->corruption.any)
		check_copy(w, n, a);
	track_start(w, a->u.write.slot_index, s);
	record_content(w, n, b);
	record_changes(w, n, b);
	if (n->vq.blind[arbiter] == BLIND)
		n->vq.blind[arbiter] = BLIND_WROTE;
	eviction_submit(w, n, arbiter, s);
	blob_put(w, r->submitted);
	r->submitted = blob_get(b);
	r->has_submitted = true;
	r->submit_ms = b->submit_ms = clock_local_ms(w, n);
}

static void count_leaders(struct world *w, uint32_t arbiter)
{
	uint32_t leading = 0;

	for (uint32_t i = 0; i < w->nodes; i++) {
		const struct record *r = &w->node[i].record[arbiter];

		leading += r->has_landed && proc_runs(&w->node[i], PROC_DECIDER) &&
			   r->landed->slot.incarnation == w->node[i].incarnation &&
			   !ballot_none(&r->landed->slot.leading);
	}
	w->cover[COVER_TWO_LEADERS] += leading > 1;
}

void check_landed(struct world *w, const struct worker *k, struct blob *b)
{
	const struct node *n = k->node;
	struct record *r = &k->node->record[k->arbiter];
	const struct slot *s = &b->slot;
	bool changed = !r->has_landed || number_compare(&s->bal, &r->landed->slot.bal) != 0 ||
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
	count_leaders(w, k->arbiter);
	if (w->class == CLASS_PRIVATE)
		return;
	slots_landed(w, k, b);
	grants_landed(w, k, s);
	if (changed)
		agreement_landed(w, k, s);
}

void check_restart(struct world *w, struct node *n)
{
	const struct blob *last = record_last(w, n);

	for (uint32_t s = 0; s < w->arbiters; s++) {
		struct record *r = &n->record[s];

		r->corrupted_at = w->corruption.at;
		r->has_submitted = false;
		r->read_ms = 0;
	}
	w->cover[COVER_RESTART_CASTING] += last != nullptr && last->slot.cast == CAST_GRANT;
}

void check_opened(const struct worker *k)
{
	struct record *r = &k->node->record[k->arbiter];

	if (r->life != k->life) {
		r->replaced |= r->has_landed;
		r->has_submitted = r->has_landed = false;
	}
	r->life = k->life;
}
