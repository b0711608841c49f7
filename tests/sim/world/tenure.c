/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: the memory of tenure, the file of the pledge, and the notes between the nodes. */
#include <string.h>

#include "base/util.h"
#include "tests/sim/world/world.h"

bool tenureio_is_known(const struct world *w, const struct node *n)
{
	return w->tenure.known && !n->old && !n->tenure.older;
}

void tenureio_daemon_starts(struct world *w, struct node *n)
{
	struct tenure_node *t = &n->tenure;

	if (t->older_installed && !t->older)
		holder_downgraded(w, n);
	t->older = t->older_installed;
	t->wanted = (struct pledge){ .heir_id = t->heir_id, .ring_seq = t->pledge_seq };
	t->store_at = 0;
	t->out.count = t->in.count = 0;
}

void tenureio_decider_starts(struct world *w, struct node *n)
{
	struct event e = { .type = EVENT_TENURE_PAST,
			   .u.past = { n->tenure.memory, n->tenure.wanted.heir_id,
				       n->tenure.wanted.ring_seq } };

	if (tenureio_is_known(w, n))
		decider_step(w, n, &e);
}

static void wake_service(struct world *w, struct node *n, uint64_t after_us)
{
	if (!n->tenure.service_due)
		queue_push(w, w->now + after_us, EV_TENURE, n->index, 0, 0);
	n->tenure.service_due = true;
}

/* A full queue drops the note. */
static void put_note(struct note_queue *q, const struct tenure_note *note)
{
	if (q->count < ARRAY_SIZE(q->note))
		q->note[q->count++] = *note;
}

static struct tenure_note take_note(struct note_queue *q)
{
	struct tenure_note first = q->note[0];

	q->count--;
	memmove(q->note, q->note + 1, q->count * sizeof(first));
	return first;
}

void tenureio_step(struct world *w, struct node *n, const struct actions *out)
{
	struct tenure_node *t = &n->tenure;

	if (!tenureio_is_known(w, n))
		return;
	t->memory = *arb_tenure_memory(n->decider.arb);
	if (n->vq.cast)
		t->declared_life = 0;
	holder_step(w, n, out);
	for (uint32_t i = 0; i < out->count; i++) {
		const struct action *a = &out->action[i];

		if (a->type == ACTION_TENURE_NOTE) {
			put_note(&t->out, &a->u.note);
			wake_service(w, n, totem_rotation_us(w));
		} else if (a->type == ACTION_PLEDGE) {
			t->wanted = a->u.pledge;
			t->store_at = w->now + (1 + t->store_ms) * MS;
			wake_service(w, n, MS);
		}
	}
}

static void store_pledge(struct world *w, struct node *n)
{
	struct tenure_node *t = &n->tenure;
	struct event e = { .type = EVENT_PLEDGE_STORED, .u.pledge = t->wanted };

	t->store_at = 0;
	if (t->store_fails) {
		TRACE(w, "node %u: the file of its pledge cannot be changed", n->id);
		w->cover[COVER_PLEDGE_FAILED]++;
		return;
	}
	t->heir_id = t->wanted.heir_id;
	t->pledge_seq = t->wanted.ring_seq;
	TRACE(w, "node %u: its pledge is %s", n->id, t->heir_id != 0 ? "stored" : "deleted");
	decider_post(w, n, &e, CHANNEL_STATE);
}

static bool is_lost(struct world *w, const struct node *from, const struct node *to)
{
	if (w->now < from->decider.hello_lost_until || w->now < to->decider.hello_lost_until)
		return true;
	return class_allows_all(w) && !w->plan.calm && rng_chance(&w->tenure.rng, 1000);
}

/* A note that has waited goes to the members of the present ring. */
static void send_note(struct world *w, struct node *n)
{
	static const char *const kind[NOTE_KIND_COUNT] = { "ASK",    "FREE",  "OFFER",	"READY",
							   "PLEDGE", "TAKEN", "DECLINE" };
	struct tenure_note note = take_note(&n->tenure.out);
	struct node *to = fencing_node(w, note.to_node_id);

	if ((w->net.ring[n->vq.ring].members & slot_bit(to->index)) == 0 ||
	    !to->proc[PROC_SERVICE].alive || !tenureio_is_known(w, to))
		return;
	if (is_lost(w, n, to)) {
		w->cover[COVER_NOTE_LOST]++;
		return;
	}
	if (w->verbose)
		TRACE(w, "node %u:   sends %s", n->id, kind[note.kind]);
	put_note(&to->tenure.in, &note);
	wake_service(w, to, latency_ipc(w));
}

static void run_service(struct world *w, struct node *n)
{
	struct tenure_node *t = &n->tenure;

	if (t->store_at != 0 && w->now >= t->store_at)
		store_pledge(w, n);
	while (t->out.count != 0 && !n->vq.sync && totem_ring_intact(w, n->vq.ring))
		send_note(w, n);
	while (t->in.count != 0 && proc_runs(n, PROC_DECIDER)) {
		struct event e = { .type = EVENT_TENURE_NOTE, .u.note = take_note(&t->in) };

		holder_note_arrives(w, n, &e.u.note);
		decider_step(w, n, &e);
	}
}

void tenureio_event(struct world *w, struct node *n)
{
	struct tenure_node *t = &n->tenure;

	t->service_due = false;
	if (!n->proc[PROC_SUPERVISOR].alive)
		return;
	if (proc_runs(n, PROC_SERVICE))
		run_service(w, n);
	if (t->store_at != 0 || t->out.count != 0 || t->in.count != 0)
		wake_service(w, n, 10 * MS);
}
