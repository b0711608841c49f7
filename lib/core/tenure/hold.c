/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * This node's tenure. It runs in terms, which the node renews by itself. So a tenure also ends
 * when the daemon is away for a whole term, or when the settings no longer allow it.
 */
#include "core/tenure/tenure.h"

enum { TERM_MS = 35000, RENEWAL_MS = 5000 };

/* returns: the other node of the pair, or NULL if no block of it was read. */
static const struct peer *find_peer(const struct arb *a)
{
	uint32_t node_id = node_peer_id(a);
	uint8_t i = node_id != 0 ? slot_map_find(&a->map, node_id) : SLOT_NONE;

	if (i == SLOT_NONE || !a->peer[i].read || a->peer[i].slot.node_id != node_id)
		return NULL;
	return &a->peer[i];
}

/* During a longer absence an older release may have run, and erased the mark. */
void tenure_past(struct arb *a, const struct tenure_past *past)
{
	struct tenure *t = &a->tenure;

	t->known = true;
	t->memory = past->memory;
	if (a->now_ms >= t->memory.until_ms || !RULE(tenure_outlasts_a_restart))
		t->memory.until_ms = 0;
	t->pledge_seq = past->pledge_seq;
	if (RULE(a_pledge_outlasts_a_reboot))
		t->heir_id = past->heir_id;
}

void tenure_corosync(struct arb *a)
{
	struct tenure *t = &a->tenure;

	t->recall.open = false;
	t->found = (struct ring_id){ 0 };
	if (a->host_life == t->memory.host_life)
		return;
	if (RULE(tenure_ends_with_corosync))
		t->memory = (struct tenure_memory){ 0 };
	t->memory.host_life = a->host_life;
}

void tenure_adopt(struct step *st, const struct slot *block)
{
	struct arb *a = st->a;

	if (block->host_life != a->host_life)
		return;
	if (slot_is_marked(block))
		a->tenure.found = block->view.ring;
	if (block->view.members.count != 1 || !ring_same(&block->view.ring, &a->view.ring))
		return;
	/* An older release has served alone until now, so the pledge is from before a downgrade. */
	if (!slot_reads(block, READS_TENURE) && block->cast == CAST_GRANT)
		bond_pledge(st, 0);
}

/* A watchdog needs rounds, because fence_qarb takes a silent slot for a reset. */
bool tenure_is_allowed(const struct arb *a)
{
	if (!a->tenure.known || node_peer_id(a) == 0 || a->evictor.watchdog_ms != 0)
		return false;
	if (a->wanted.cold_start == COLD_START_ANY || a->wanted.outage_ms == 0)
		return false;
	return a->evictor.facts.fences_first || !RULE(tenure_needs_fencing);
}

/* Has a later daemon with this node's id written the slot? This one is then a copy, or has returned
 * from a snapshot with memory. */
static bool is_superseded(const struct arb *a)
{
	FOR_EACH_ARBITER (s, a) {
		if (s->has_twin)
			return RULE(a_twin_ends_tenure);
	}
	return false;
}

static bool must_end(const struct arb *a)
{
	return a->leaving || (a->evictor.poisoned && RULE(poison_ends_tenure)) || is_superseded(a);
}

/* With ffsplit, the vote gives no quorum to the node with fewer votes. */
static bool can_serve_alone(const struct arb *a)
{
	return node_votes_may_win(a, node_votes(a, a->node_id)) || !RULE(a_hopeless_node_declines);
}

bool tenure_is_possible(const struct arb *a)
{
	return tenure_is_allowed(a) && can_serve_alone(a) && !must_end(a) &&
	       a->tenure.bound_to == 0;
}

void tenure_begin(struct step *st, uint64_t pledger)
{
	struct arb *a = st->a;
	struct tenure_memory *m = &a->tenure.memory;

	if (!has_tenure(a))
		step_log(st, LOG_TENURE_BEGINS, node_peer_id(a));
	m->until_ms = a->now_ms + TERM_MS;
	m->since_seq = a->view.ring.seq;
	m->pledger = pledger;
	m->unmarked = false;
}

void tenure_end(struct step *st)
{
	struct arb *a = st->a;

	if (!has_tenure(a))
		return;
	if (votes_by_tenure(a)) {
		recall_begin(a, &a->tenure.recall);
		a->vote.restart_lease_ms = 0;
	}
	a->tenure.memory.until_ms = 0;
	step_log(st, LOG_TENURE_ENDS);
}

/* The peer may return with an older release, which ignores its pledge and asks for nothing. */
void tenure_hello(struct step *st, const struct event_hello *h)
{
	const struct arb *a = st->a;

	if (h->node_id == a->node_id || !members_contain(&a->view.members, h->node_id))
		return;
	if (h->incarnation != a->tenure.memory.pledger && RULE(a_hello_ends_tenure))
		tenure_end(st);
}

static bool was_fenced_since(const struct arb *a, const struct peer *p, uint64_t since_ms)
{
	const struct fencings *f = &a->evictor.fenced;
	uint32_t i = fencings_find(f, p->slot.node_id);

	return i < f->count && f->node[i].at_ms[FENCING_DONE] >= since_ms;
}

/* The loser of a split may only restart its daemon, while its Pacemaker goes on. */
static bool may_only_restart(const struct slot *s)
{
	return s->view.members.count == 1 && slot_unable(s) == UNABLE_NO &&
	       RULE(a_restarting_loser_stays_free);
}

/* A new daemon cannot date a fencing. But its predecessor may have had tenure in this ring. */
static bool was_out_before(const struct arb *a)
{
	const struct tenure *t = &a->tenure;

	return ring_same(&t->found, &a->view.ring) || t->memory.since_seq == a->view.ring.seq;
}

/* Does the peer serve nothing? A peer that is only silent must stay free, because this node may die
 * before it has fenced that one. Safety rests on the mark, so a wrong answer does no other harm. */
static bool is_out(const struct arb *a, const struct peer *p)
{
	if (peer_stopped(&p->slot) && !may_only_restart(&p->slot))
		return true;
	if ((p->slot.hints & (HINT_COLD | HINT_BOUND)) != 0)
		return true;
	if (was_fenced_since(a, p, min_u64(a->view_ms, p->first_end_ms)))
		return true;
	return was_out_before(a) || !RULE(a_silent_peer_stays_free);
}

static bool holds_vote_alone(const struct arb *a)
{
	return a->view.members.count == 1 && vote_granted(a) &&
	       value_named(&a->reg.accepted) == slot_bit(a->own_slot);
}

static bool may_claim(const struct arb *a)
{
	const struct peer *p;

	if (!tenure_is_possible(a) || !holds_vote_alone(a))
		return false;
	p = find_peer(a);
	if (p == NULL || (!slot_reads(&p->slot, READS_TENURE) && RULE(both_nodes_know_tenure)))
		return false;
	return is_out(a, p);
}

/* Does the peer cast the accepted grant, in a ring without this node? */
static bool casts_apart(const struct arb *a, const struct peer *p)
{
	const struct slot *s = &p->slot;
	uint8_t i = slot_map_find(&a->map, s->node_id);

	if (s->cast != CAST_GRANT || members_contain(&s->view.members, a->node_id))
		return false;
	return a->reg.accepted_valid &&
	       grant_names(&a->reg.accepted.grant, i, &s->view, s->host_life);
}

/* Is the block from a corosync instance before the one that sent NOTE_FREE? This node had read that
 * instance by then, or the daemon that pledged has outlasted it. */
static bool is_of_ended_life(const struct tenure_memory *m, const struct slot *s)
{
	bool is_other = m->freed_life != 0 && s->host_life != m->freed_life;

	return s->host_life == m->ended_life || (s->incarnation == m->pledger && is_other);
}

/* The rings of a corosync instance that has ended prove nothing, because the nodes may have lost
 * their numbers since. */
static bool has_later_ring(const struct tenure_memory *m, const struct slot *s)
{
	if (is_of_ended_life(m, s) && RULE(an_ended_life_has_no_later_ring))
		return false;
	return s->view.ring.seq >= m->since_seq;
}

/* The slot of a silent node can change too: a witness raises it, or its last block is found late.
 * That adds at most one beat. */
static bool goes_on_writing(const struct arb *a, const struct peer *p)
{
	const struct tenure *t = &a->tenure;

	if (p->first_end_ms <= t->rival_ms + a->policy.dead_ms)
		return false;
	return p->slot.incarnation != t->rival_incarnation || p->slot.beats > t->rival_beats + 1 ||
	       !RULE(a_rival_completes_rounds);
}

/* After an outage, the arbiters may still show a vote from before this tenure. A later vote has a
 * later ring, or goes on writing. */
static bool find_rival(struct arb *a)
{
	struct tenure *t = &a->tenure;
	const struct peer *p = find_peer(a);
	bool casts = has_tenure(a) && p != NULL && casts_apart(a, p);

	if (casts && t->rival_ms == 0) {
		t->rival_incarnation = p->slot.incarnation;
		t->rival_beats = p->slot.beats;
	}
	track_since(&t->rival_ms, casts, a->now_ms);
	if (!casts)
		return false;
	return has_later_ring(&t->memory, &p->slot) || goes_on_writing(a, p) ||
	       !RULE(an_old_vote_is_no_rival);
}

void tenure_round(struct step *st)
{
	struct arb *a = st->a;
	/* This round wrote the mark and then showed nothing newer. So each later cast of the peer
	 * follows a read of the mark. */
	bool confirmed = slot_is_marked(&a->round.written) && a->cast.confirmed;
	bool sole = holds_vote_alone(a) && a->cast.confirmed;

	a->tenure.sole_ms = sole ? a->round.complete_begin_ms : 0;
	if (sole && confirmed)
		a->tenure.memory.unmarked = false;
	if (find_rival(a) && RULE(a_rival_ends_tenure))
		tenure_end(st);
	else if (!has_tenure(a) && may_claim(a) && (confirmed || !RULE(the_mark_is_written_first)))
		tenure_begin(st, 0);
}

/* Has the peer come back with a release that does not know tenure? The last block of a node that
 * has pledged may be from before its upgrade. */
static bool peer_ignores_tenure(const struct arb *a)
{
	const struct peer *p = find_peer(a);
	const struct tenure_memory *m = &a->tenure.memory;

	if (p == NULL || !p->classified || !p->alive || slot_reads(&p->slot, READS_TENURE))
		return false;
	return m->pledger == 0 || p->slot.view.ring.seq > m->since_seq ||
	       !RULE(a_pledge_shows_the_release);
}

/* The tenure ends early only when a round has just renewed the lease. Otherwise it would be lost
 * together with an arbiter that has failed unnoticed. */
static void follow_settings(struct step *st)
{
	struct arb *a = st->a;
	struct tenure_memory *m = &a->tenure.memory;

	if (!tenure_is_allowed(a) || peer_ignores_tenure(a)) {
		bool renewed = vote_granted(a) &&
			       a->round.complete_end_ms + a->policy.interval_ms >= a->now_ms;

		if (renewed || a->now_ms >= m->until_ms)
			tenure_end(st);
		else if (vote_granted(a))
			round_now(a);
	} else if (a->now_ms + TERM_MS >= m->until_ms + RENEWAL_MS) {
		m->until_ms = a->now_ms + TERM_MS;
	}
}

/* Is the last grant certainly still this node's, because its takeover time has not passed? */
static bool has_last_grant(const struct arb *a)
{
	struct timings t = round_times_in_force(a);
	uint64_t takeover_ms = (uint64_t)timings_normal_ms(&t) + t.poll_ms + t.counted_ms;

	if (a->tenure.sole_ms <= a->view_ms || a->round.written.cast != CAST_GRANT)
		return false;
	return a->now_ms < a->tenure.sole_ms + takeover_ms || !RULE(a_late_fencing_gives_no_tenure);
}

/* The arbiters have failed between the decision and the fencing, so no mark can be written. But the
 * peer is cold now and has not had the vote last, so cold_start bars it. */
static bool peer_is_barred(const struct arb *a)
{
	const struct peer *p;

	if (a->view.members.count != 1 || a->now_ms < round_touch_ms(a) + a->policy.hold_ms / 2)
		return false;
	if (!tenure_is_possible(a) || !has_last_grant(a))
		return false;
	p = find_peer(a);
	if (p == NULL || p->slot.config_hash != a->wanted.hash ||
	    !slot_reads(&p->slot, READS_TENURE))
		return false;
	return was_fenced_since(a, p, a->view_ms) && RULE(a_fencing_stands_in_for_the_mark);
}

/* In a common ring the peer gets quorum, and is no longer cold. This node may miss that ring. */
static bool bar_may_be_lifted(const struct arb *a)
{
	const struct tenure_memory *m = &a->tenure.memory;

	return m->unmarked && !ring_none(&a->view.ring) && a->view.ring.seq != m->since_seq &&
	       RULE(an_unmarked_tenure_ends_with_its_ring);
}

void tenure_run(struct step *st)
{
	struct arb *a = st->a;

	if (has_tenure(a) && (must_end(a) || bar_may_be_lifted(a))) {
		tenure_end(st);
	} else if (has_tenure(a)) {
		follow_settings(st);
	} else if (peer_is_barred(a)) {
		tenure_begin(st, 0);
		a->tenure.memory.unmarked = true;
	}
	a->tenure.claims = may_claim(a);
}

/* The yes of the previous decider may last for a whole term, even if its memory is lost. */
static bool carries_old_yes(const struct arb *a)
{
	return a->vote.restart_lease_ms != 0 && !ring_none(&a->tenure.found) &&
	       RULE(a_carried_yes_keeps_the_mark);
}

uint32_t tenure_hint(const struct arb *a)
{
	const struct tenure *t = &a->tenure;

	if (has_tenure(a) || t->claims || t->recall.open || carries_old_yes(a))
		return HINT_TENURE;
	return t->bound_to != 0 ? HINT_BOUND : 0;
}

bool arb_is_marked(const struct arb *a)
{
	const struct round *r = &a->round;

	return slot_is_marked(&r->own) || slot_is_marked(&r->written) ||
	       (r->ready && slot_is_marked(&a->peer[a->own_slot].slot));
}

const struct tenure_memory *arb_tenure_memory(const struct arb *a)
{
	return &a->tenure.memory;
}
