/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A hello is a message to the other nodes of the ring, through corosync's CPG. It names an arbiter,
 * and the block that the sender last wrote there. This file checks that the arbiter shows that
 * block, and so is the same one for both nodes (S6, protocol.md#hellos). A node that has lost an
 * arbiter sends hellos without a block, to show that it is still running.
 *
 * Each message makes totem's token circle for a while, so hellos are rare while nothing is in
 * doubt.
 */
#include <string.h>

#include "core/io/io.h"

static void check_hello(struct step *st, struct arbiter *s, struct shown *w, uint64_t read_ms)
{
	/* Sequences also grow across restarts, so the block of a later incarnation confirms an
	 * older hello. */
	if (w->sequence >= w->hello_sequence &&
	    (w->incarnation == w->hello_incarnation || w->sequence > w->hello_sequence)) {
		w->hello_since_ms = 0;
		w->matched = true;
		return;
	}
	/* A read that began before the oldest unconfirmed hello need not show its block. */
	if (!s->not_shared && read_ms >= w->hello_since_ms &&
	    st->a->now_ms >=
		    w->hello_since_ms + timing_short_takeover_ms(&st->a->round.own.timings)) {
		s->not_shared = true;
		step_log_arbiter(st, s, LOG_NOT_SHARED, w->node_id);
	}
}

bool hello_check_read(struct step *st, struct arbiter *s, const struct read *r)
{
	bool was_shared = !s->not_shared;
	bool open = false;

	FOR_EACH_SLOT (i, r->used) {
		const struct slot *slot = &r->io.slots[i].slot;
		struct shown *w = &s->shown[i];

		/* Drop a waiting hello if its sender no longer owns this slot. */
		if (w->hello_node_id != st->a->map.node_id[i] && RULE(a_hello_goes_with_its_slot))
			w->hello_since_ms = 0;
		/* A corrupt slot confirms no hello. */
		if ((s->verified & slot_bit(i)) == 0) {
			open = open || w->hello_since_ms != 0;
			continue;
		}
		if (slot->incarnation != w->incarnation)
			w->matched = false;
		if (w->read && slot->sequence != w->sequence)
			w->changed_ms = st->a->now_ms;
		w->read = true;
		w->node_id = slot->node_id;
		w->incarnation = slot->incarnation;
		w->sequence = slot->sequence;
		if (i == st->a->own_slot)
			w->matched = true;
		if (w->hello_since_ms != 0)
			check_hello(st, s, w, r->io.start_ms);
		open = open || w->hello_since_ms != 0;
	}
	if (s->not_shared && !open) {
		s->not_shared = false;
		step_log_arbiter(st, s, LOG_SHARED_AGAIN);
	}
	return was_shared && s->not_shared;
}

/* Has the node had its disks since it last reported one as lost? A gap in all its hellos does not
 * show that, because corosync delivers none while it forms a ring. */
static bool had_disks(const struct arb *a, const struct peer *p)
{
	if (p->disk_lost_ms == 0)
		return true;
	if (a->now_ms <= p->disk_lost_ms + HELLO_GAP_MS)
		return false;
	return p->first_end_ms > p->disk_lost_ms ||
	       p->cut_off_ms > p->disk_lost_ms + HELLO_INTERVAL_MS;
}

static bool is_locked_out(const struct event_hello *h)
{
	for (size_t i = 0; i < UUID_SIZE; i++)
		if (h->uuid[i] != HELLO_LOCKED_OUT)
			return false;
	return true;
}

static void take_cut_off(struct arb *a, const struct arbiter *s, struct peer *p,
			 const struct event_hello *h)
{
	bool begins = had_disks(a, p);

	p->cut_off_ms = a->now_ms;
	p->cut_off_incarnation = h->incarnation;
	if (is_locked_out(h))
		p->locked_out_ms = a->now_ms;
	if (arbiter_is_remote(a, s) || s->phase != DISK_BEATING || s->lost_logged)
		return;
	if (begins)
		p->disk_since_ms = a->now_ms;
	p->disk_lost_ms = a->now_ms;
}

/* Of several arbiters, the sender may have lost one, and this node may never have opened one. The
 * hellos about the other arbiters then say whether the sender is ready for fewer heartbeats. */
static void take_calm(const struct arb *a, struct peer *p, const struct event_hello *h, bool same)
{
	bool says_nothing = h->sequence == HELLO_CUT_OFF || (!same && h->calm_block != 0);

	if (several_arbiters(a) && says_nothing)
		return;
	p->calm = same && h->calm_block != 0;
	if (!p->calm)
		return;
	p->calm_ms = a->now_ms;
	if (RULE(a_calm_hello_dates_its_block))
		blocks_know(a, p, h->incarnation, h->calm_block);
}

void hello_take(struct arb *a, struct arbiter *s, const struct event_hello *h)
{
	uint8_t i = slot_map_find(&a->map, h->node_id);
	bool same = memcmp(h->uuid, s->facts.uuid, UUID_SIZE) == 0;
	struct shown *w;

	if (i == SLOT_NONE || i == a->own_slot)
		return;
	w = &s->shown[i];
	w->heard_ms = a->now_ms;
	w->heard_lost = h->sequence == HELLO_CUT_OFF;
	take_calm(a, &a->peer[i], h, same);
	/* The sender may be in doubt although this node is not, so answer it. */
	if (a->now_ms >= s->hello_sent_ms + 2 * (uint64_t)HELLO_INTERVAL_MS)
		s->hello_due_ms = 0;
	if (w->heard_lost) {
		take_cut_off(a, s, &a->peer[i], h);
		return;
	}
	if (s->phase != DISK_BEATING || !RULE(hellos_are_matched))
		return;
	/* A new daemon may have missed this node's last hello. */
	if (w->heard_incarnation != h->incarnation) {
		w->heard_incarnation = h->incarnation;
		s->hello_due_ms = 0;
		round_now(a);
	}
	if (same && w->read && w->incarnation == h->incarnation && w->sequence >= h->sequence) {
		w->matched = true;
		w->hello_since_ms = 0;
		return;
	}
	/* The time limit runs from the oldest claim that is not confirmed yet. */
	if (w->hello_since_ms != 0 && w->hello_incarnation == h->incarnation)
		return;
	if (w->hello_since_ms == 0)
		w->hello_since_ms = max_u64(a->now_ms, 1);
	w->hello_node_id = h->node_id;
	w->hello_incarnation = h->incarnation;
	w->hello_sequence = same ? h->sequence : UINT64_MAX;
}

static struct event_hello *send_hello(struct step *st, const struct arbiter *s, uint64_t sequence)
{
	struct event_hello *h = &step_action(st, s, ACTION_HELLO)->u.hello;

	h->node_id = st->a->node_id;
	memcpy(h->uuid, s->facts.uuid, UUID_SIZE);
	h->incarnation = st->a->incarnation;
	h->sequence = sequence;
	return h;
}

static struct event_hello *send_claim(struct step *st, struct arbiter *s, uint64_t sequence)
{
	s->hello_sent_ms = st->a->now_ms;
	s->hello_due_ms = st->a->now_ms + HELLO_INTERVAL_MS;
	return send_hello(st, s, sequence);
}

/* Is a member's hello unconfirmed on s, or does a member's slot stand still there? That is how
 * private copies of an arbiter begin to show. */
static bool is_in_doubt(const struct arb *a, const struct arbiter *s)
{
	uint64_t members = node_slots(a, &a->view.members) & node_slots(a, &a->registered_peers);

	FOR_EACH_SLOT (i, members & ~slot_bit(a->own_slot)) {
		const struct shown *w = &s->shown[i];

		if (!w->matched || w->hello_since_ms != 0 ||
		    a->now_ms >= w->changed_ms + a->policy.hold_ms)
			return true;
	}
	return s->not_shared;
}

void hello_send(struct step *st, struct arbiter *s, bool needed)
{
	const struct arb *a = st->a;
	bool at_once = needed || s->hello_due_ms == 0;
	bool overdue = a->now_ms >= s->hello_sent_ms + a->policy.rare_hello_ms;
	bool hurries = needed && a->now_ms >= s->hello_sent_ms + a->policy.interval_ms;

	if (a->now_ms < s->hello_due_ms && !hurries)
		return;
	if (at_once || overdue || is_in_doubt(a, s))
		(void)send_claim(st, s, s->sequence);
}

/* The present block may not have landed yet, so the claim is that of an earlier one. */
void hello_tell_calm(struct step *st, bool calm)
{
	struct arb *a = st->a;

	FOR_EACH_ARBITER (s, a) {
		uint64_t block = several_arbiters(a) ? a->round.written.order.count : s->sequence;

		if (s->phase == DISK_BEATING && s->landed_sequence != 0 && !arbiter_lost(a, s))
			send_claim(st, s, s->landed_sequence)->calm_block = calm ? block : 0;
	}
}

void hello_run(struct step *st)
{
	struct arb *a = st->a;

	for (uint32_t i = 0; i < a->policy.arbiter_count; i++) {
		struct arbiter *s = &a->arbiter[i];

		if (!arbiter_lost(a, s) || a->now_ms < s->cut_off_due_ms)
			continue;
		(void)send_hello(st, s, HELLO_CUT_OFF);
		s->cut_off_due_ms = a->now_ms + HELLO_INTERVAL_MS;
	}
}

uint64_t hello_deadline_ms(const struct arb *a)
{
	uint64_t deadline_ms = UINT64_MAX;

	for (uint32_t i = 0; i < a->policy.arbiter_count; i++) {
		if (a->arbiter[i].cut_off_due_ms > a->now_ms)
			deadline_ms = min_u64(deadline_ms, a->arbiter[i].cut_off_due_ms);
	}
	return deadline_ms;
}

void hello_again(struct arb *a)
{
	for (uint32_t i = 0; i < a->policy.arbiter_count; i++)
		a->arbiter[i].hello_due_ms = 0;
}

bool hello_matched(const struct arb *a, uint8_t slot_index)
{
	uint32_t arbiters = 0;

	for (uint32_t i = 0; i < a->policy.arbiter_count; i++)
		arbiters |= a->arbiter[i].shown[slot_index].matched ? 1U << i : 0;
	return is_majority(a, arbiters) || !RULE(hellos_are_matched);
}

bool hello_ring_matched(const struct arb *a)
{
	uint64_t set = node_slots(a, &a->view.members) & node_slots(a, &a->registered_peers);

	FOR_EACH_SLOT (i, set) {
		if (i != a->own_slot && !hello_matched(a, i))
			return false;
	}
	return true;
}

bool hello_pending(const struct arb *a)
{
	FOR_EACH_SLOT (i, node_slots(a, &a->view.members)) {
		uint32_t clear = 0;

		for (uint32_t k = 0; k < a->policy.arbiter_count; k++)
			clear |= a->arbiter[k].shown[i].hello_since_ms == 0 ? 1U << k : 0;
		if (!is_majority(a, clear))
			return true;
	}
	return false;
}
