/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The notes that the nodes of a pair exchange in a common ring. A question is repeated until it is
 * answered.
 *
 *   each node      ASK ->                      (deletes its pledge)
 *   its peer              (ends its tenure) FREE ->
 *
 *   leaving node   OFFER ->          (stores its pledge) PLEDGE ->
 *   its peer                READY ->                               (has tenure) TAKEN ->
 */
#include "core/tenure/tenure.h"

enum {
	REPEAT_MS = 100,
	REPEAT_BOUND_MS = 1000, /* the longest pause of a node that needs the answer */
	BEQUEST_MS = 3000,	/* a leaving node tries for this long */
};

static struct tenure_note *send_note(struct step *st, enum note_kind kind, uint32_t to_node_id)
{
	struct tenure_note *n = &step_action(st, NULL, ACTION_TENURE_NOTE)->u.note;

	n->kind = kind;
	n->node_id = st->a->node_id;
	n->to_node_id = to_node_id;
	n->ring = st->a->view.ring;
	n->host_life = st->a->host_life;
	return n;
}

static void send_answer(struct step *st, enum note_kind kind, const struct tenure_note *question)
{
	struct tenure_note *n = send_note(st, kind, question->node_id);

	n->asker = question->asker;
	n->read_life = question->read_life;
}

/* A node may still be bound when the cluster is no longer a pair. */
static uint32_t other_node(const struct arb *a)
{
	return a->tenure.bound_to != 0 ? a->tenure.bound_to : node_peer_id(a);
}

static void send_question(struct step *st, enum note_kind kind)
{
	const struct arb *a = st->a;
	struct tenure_note *n = send_note(st, kind, other_node(a));
	uint8_t i = slot_map_find(&a->map, n->to_node_id);

	n->asker = a->incarnation;
	n->read_life = i != SLOT_NONE ? a->peer[i].slot.host_life : 0;
}

static void set_bequest(struct tenure *t, enum bequest bequest)
{
	t->bequest = bequest;
	t->note_ms = 0;
}

bool notes_are_pledging(const struct arb *a)
{
	return a->tenure.bequest != BEQUEST_NONE && a->tenure.bequest != BEQUEST_TAKEN;
}

void notes_view_changed(struct arb *a)
{
	struct tenure *t = &a->tenure;

	t->met_ms = t->note_ms = 0;
	t->answered = false;
	t->owed.node_id = 0;
	if (notes_are_pledging(a))
		set_bequest(t, BEQUEST_NONE);
}

void notes_offer(struct arb *a)
{
	if (node_keeps_services(a))
		return;
	if (a->tenure.answered && tenure_is_allowed(a) && RULE(a_leaving_node_pledges))
		set_bequest(&a->tenure, BEQUEST_OFFERING);
}

void notes_pledge_stored(struct arb *a, const struct pledge *p)
{
	if (a->tenure.bequest == BEQUEST_STORING && p->heir_id != 0 &&
	    p->incarnation == a->incarnation)
		set_bequest(&a->tenure, BEQUEST_PLEDGING);
}

/* If the whole cluster stops, a pledge would only keep its node from starting alone. */
static bool goes_on_serving(const struct arb *a)
{
	enum unable unable = a->standing.unable;

	if (!RULE(a_stopping_node_declines))
		return true;
	return tenure_is_possible(a) && unable != UNABLE_SHUTDOWN && unable != UNABLE_STOPPED;
}

static void answer_pledge(struct step *st, const struct tenure_note *n)
{
	bool takes = tenure_is_possible(st->a) && n->node_id == node_peer_id(st->a);

	st->a->tenure.owed.node_id = 0;
	if (takes)
		tenure_begin(st, n->asker);
	send_answer(st, takes ? NOTE_TAKEN : NOTE_DECLINE, n);
}

static void take_answer(struct step *st, const struct tenure_note *n)
{
	struct arb *a = st->a;
	struct tenure *t = &a->tenure;

	/* A leaving node may have pledged since it asked. */
	if (n->kind == NOTE_FREE && !a->leaving) {
		t->answered = true;
		bond_free(st, n);
	} else if (n->kind == NOTE_READY && t->bequest == BEQUEST_OFFERING) {
		bond_pledge(st, n->node_id);
		set_bequest(t, RULE(a_pledge_is_stored_first) ? BEQUEST_STORING : BEQUEST_PLEDGING);
	} else if (n->kind == NOTE_TAKEN && t->bequest == BEQUEST_PLEDGING) {
		set_bequest(t, BEQUEST_TAKEN);
	} else if (n->kind == NOTE_DECLINE && notes_are_pledging(a)) {
		set_bequest(t, BEQUEST_NONE);
	}
}

void notes_take(struct step *st, const struct tenure_note *n)
{
	struct arb *a = st->a;

	if (!a->tenure.known || n->to_node_id != a->node_id)
		return;
	if (!ring_same(&n->ring, &a->view.ring) && RULE(a_note_counts_in_its_ring))
		return;
	if (n->kind == NOTE_ASK) {
		if (RULE(a_question_ends_tenure))
			tenure_end(st);
		/* A new daemon may have missed this node's question. */
		if (n->asker != a->tenure.owed.asker)
			a->tenure.note_ms = 0;
		a->tenure.owed = *n;
	} else if (n->kind == NOTE_OFFER) {
		send_answer(st, goes_on_serving(a) ? NOTE_READY : NOTE_DECLINE, n);
	} else if (n->kind == NOTE_PLEDGE) {
		answer_pledge(st, n);
	} else if (n->asker == a->incarnation) {
		take_answer(st, n);
	}
}

/* Has this node no vote, or one for which the arbiters show the present ring? */
static bool old_vote_is_over(const struct arb *a)
{
	if (a->tenure.recall.open)
		return false;
	return !a->vote.counting || (vote_granted(a) && a->cast.view_visible);
}

/* returns: the question that awaits its answer, or NOTE_KIND_COUNT. */
static enum note_kind open_question(const struct arb *a)
{
	const struct tenure *t = &a->tenure;

	if (t->met_ms == 0)
		return NOTE_KIND_COUNT;
	if (!a->leaving && (!t->answered || t->bound_to != 0))
		return NOTE_ASK;
	if (t->bequest == BEQUEST_OFFERING && !a->vote.counting)
		return NOTE_OFFER;
	return t->bequest == BEQUEST_PLEDGING ? NOTE_PLEDGE : NOTE_KIND_COUNT;
}

/* An older release never answers, so the pauses grow. */
static uint64_t pause_ms(const struct arb *a)
{
	uint64_t growing_ms = REPEAT_MS + (a->now_ms - a->tenure.met_ms) / 2;

	if (a->leaving)
		return REPEAT_MS;
	return min_u64(growing_ms, a->tenure.bound_to != 0 ? REPEAT_BOUND_MS : RARE_HELLO_MS);
}

void notes_run(struct step *st)
{
	struct arb *a = st->a;
	struct tenure *t = &a->tenure;
	bool met = t->known && members_contain(&a->registered_peers, other_node(a));
	enum note_kind question;

	if (t->owed.node_id != 0 && old_vote_is_over(a)) {
		send_answer(st, NOTE_FREE, &t->owed);
		t->owed.node_id = 0;
	}
	track_since(&t->met_ms, met, a->now_ms);
	if (!met)
		t->answered = false;
	if (notes_are_pledging(a) && (!met || a->now_ms >= a->leave_ms + BEQUEST_MS))
		set_bequest(t, BEQUEST_NONE);
	question = open_question(a);
	if (question == NOTE_KIND_COUNT) {
		t->note_ms = 0;
	} else if (a->now_ms >= t->note_ms) {
		send_question(st, question);
		t->note_ms = a->now_ms + pause_ms(a);
	}
}

uint64_t notes_deadline_ms(const struct arb *a)
{
	return a->tenure.note_ms != 0 ? a->tenure.note_ms : UINT64_MAX;
}
