/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/agent/verdict.h"

#include <string.h>

/* A daemon that runs with corosync shows it within one or two heartbeats. After this time it
 * counts as one without corosync, and may be ordered to end. */
enum { VERDICT_UNMET_MS = 10000 };

/* Clocks of two nodes differ by at most 1 % each way (doc/protocol.md section 1). */
static uint64_t verdict_by_own_clock(uint64_t ms)
{
	return ms + (ms * 21 + 999) / 1000;
}

/* Count silence only up to the last complete read. What this node has not read proves nothing. */
static uint64_t verdict_proven_ms(const struct arb_status *s, const struct disk_status *d,
				  const struct peer_status *p)
{
	if (d->beat_age_ms >= s->policy.dead_ms || p->silent_ms <= d->beat_age_ms)
		return 0;
	return p->silent_ms - d->beat_age_ms;
}

/* returns: the silence that more than half of the disks prove. */
static uint64_t verdict_majority_ms(const uint64_t *proven_ms, uint32_t count)
{
	uint64_t best = 0;

	for (uint32_t i = 0; i < count; i++) {
		uint32_t as_long = 0;

		for (uint32_t k = 0; k < count; k++)
			as_long += proven_ms[k] >= proven_ms[i];
		if (2 * as_long > count && proven_ms[i] > best)
			best = proven_ms[i];
	}
	return best;
}

struct verdict_sum {
	uint32_t disks; /* configured */
	uint32_t seen;	/* that show the node's slot */
	uint32_t live;
	uint32_t left;
	uint32_t never;
	uint32_t counted; /* whose slot is, or may be, of the incarnation that is to end */
	uint64_t proven_ms[ARBITERS_MAX];
};

/* returns: the slot of the node on one disk; NULL: it cannot be read there. */
static const struct peer_status *verdict_slot(const struct arb_status *s, uint32_t disk,
					      uint32_t node_id)
{
	const struct disk_status *d = &s->disk[disk];
	const struct peer_status *p;

	if (d->phase != DISK_BEATING || !d->shared)
		return NULL;
	p = disk_status_peer(d, node_id);
	return p != NULL && p->silent_ms != UINT64_MAX ? p : NULL;
}

/* Is the slot of the life that is to end? A daemon can survive its corosync, and meets one only
 * after its start. */
static bool verdict_same(const struct verdict_memory *m, const struct peer_status *p)
{
	bool other_host = m->life.host_life != 0 && p->host_life != 0 &&
			  p->host_life != m->life.host_life;

	if (p->incarnation == m->life.incarnation)
		return !(m->unmet && other_host);
	return m->life.host_life != 0 && p->host_life == m->life.host_life;
}

/* Is it a later life? A restart of qarbd alone is none. If the new qarbd has not met its corosync
 * yet, nobody knows. */
static bool verdict_is_later(const struct verdict_memory *m, uint32_t disk,
			     const struct peer_status *p)
{
	return m->at_work && (m->showed >> disk & 1) != 0 && m->life.host_life != 0 &&
	       p->host_life != 0 && !verdict_same(m, p) &&
	       (p->state == SLOT_STARTING || p->state == SLOT_RUNNING);
}

/* Does this slot change, and may it be of the life that is to end? */
static bool verdict_works(const struct verdict_memory *m, const struct peer_status *p)
{
	return p->at_work &&
	       (!m->at_work || verdict_same(m, p) || m->life.host_life == 0 || p->host_life == 0);
}

static void verdict_adopt(struct verdict_memory *m, const struct peer_status *p, uint64_t now_ms)
{
	bool known = m->at_work && m->life.host_life != 0;
	bool other = p->incarnation != m->life.incarnation;

	/* Each disk must show this itself, because a disk may still have the slot of an older
	 * daemon or an older corosync. */
	if (other || p->host_life != m->life.host_life)
		m->showed = 0;
	if (other)
		m->came_ms = known ? now_ms : 0;
	if (p->host_life != 0 || !known)
		m->life.host_life = p->host_life;
	m->unmet = p->host_life == 0 && (m->unmet || other);
	m->life.incarnation = p->incarnation;
	m->at_work = p->at_work;
}

/* Find the life that is to end: the one that was seen at work. If none was, it is the one whose
 * slot changed last. */
static void verdict_remember(const struct arb_status *s, uint32_t node_id, struct verdict_memory *m)
{
	const struct peer_status *last = NULL, *works = NULL;

	for (uint32_t i = 0; i < s->arbiter_count; i++) {
		const struct peer_status *p = verdict_slot(s, i, node_id);

		if (p == NULL)
			continue;
		if (last == NULL || p->silent_ms < last->silent_ms)
			last = p;
		if (verdict_works(m, p) && (works == NULL || p->silent_ms < works->silent_ms))
			works = p;
	}
	if (works != NULL)
		verdict_adopt(m, works, s->now_ms);
	else if (m->life.incarnation == 0 && last != NULL)
		verdict_adopt(m, last, s->now_ms);
	for (uint32_t i = 0; i < s->arbiter_count; i++) {
		const struct peer_status *p = verdict_slot(s, i, node_id);

		if (p != NULL && verdict_same(m, p))
			m->showed |= (uint64_t)1 << i;
	}
}

static void verdict_add(struct verdict_sum *sum, const struct peer_status *p,
			const struct verdict_memory *m, struct verdict_facts *facts)
{
	sum->seen++;
	sum->never += p->state == SLOT_NEVER;
	sum->live += p->at_work;
	/* The slot of an older daemon only shows how long it has been silent. A daemon that
	 * restarted in the same life may have died before it was seen at work. */
	if (p->state == SLOT_NEVER || (m->at_work && p->incarnation != m->life.incarnation &&
				       !(p->state == SLOT_STARTING && verdict_same(m, p))))
		return;
	sum->left += p->state == SLOT_LEAVING;
	facts->watchdog_armed = (sum->counted == 0 || facts->watchdog_armed) && p->watchdog_armed;
	if (p->watchdog_ms > facts->watchdog_ms)
		facts->watchdog_ms = p->watchdog_ms;
	sum->counted++;
}

static enum verdict verdict_of(const struct verdict_sum *sum, const struct verdict_facts *facts,
			       const struct verdict_memory *m, bool member, uint64_t unsafe_ms)
{
	if (sum->seen == 0)
		return VERDICT_NO_SLOT;
	if (sum->never == sum->seen)
		return VERDICT_NEVER;
	if (sum->left > 0)
		return VERDICT_LEFT;
	/* A node that was seen at work, has left the ring and is silent is dead. That holds even
	 * if its next life has joined and reaches no disk. */
	if ((!member || (m->at_work && m->was_out)) && facts->watchdog_armed &&
	    facts->watchdog_ms > 0 && facts->silent_ms >= verdict_by_own_clock(facts->watchdog_ms))
		return VERDICT_DEAD;
	if (!member && unsafe_ms > 0 && facts->silent_ms >= unsafe_ms)
		return VERDICT_UNSAFE;
	return sum->live > 0 ? VERDICT_RUNNING : VERDICT_SILENT;
}

enum verdict verdict_judge(const struct arb_status *s, uint32_t node_id, struct verdict_memory *m,
			   uint64_t unsafe_ms, struct verdict_facts *facts)
{
	struct verdict_sum sum;
	bool reborn = false, member = members_contain(&s->view.members, node_id);

	memset(&sum, 0, sizeof(sum));
	memset(facts, 0, sizeof(*facts));
	for (uint32_t i = 0; i < s->arbiter_count; i++) {
		const struct peer_status *p = verdict_slot(s, i, node_id);

		reborn = reborn || (p != NULL && verdict_is_later(m, i, p));
	}
	if (reborn)
		return VERDICT_REBORN;
	verdict_remember(s, node_id, m);
	m->was_out = m->was_out || !member;
	for (uint32_t i = 0; i < s->arbiter_count; i++) {
		const struct peer_status *p = verdict_slot(s, i, node_id);

		if (p != NULL) {
			sum.proven_ms[sum.disks] = verdict_proven_ms(s, &s->disk[i], p);
			verdict_add(&sum, p, m, facts);
		}
		sum.disks++;
	}
	facts->silent_ms = verdict_majority_ms(sum.proven_ms, sum.disks);
	return verdict_of(&sum, facts, m, member, unsafe_ms);
}

uint64_t verdict_poison(const struct verdict_memory *m, uint64_t now_ms)
{
	if (m->unmet && m->came_ms != 0 && now_ms - m->came_ms < VERDICT_UNMET_MS)
		return 0;
	return m->life.incarnation;
}

const char *verdict_text(enum verdict v)
{
	switch (v) {
	case VERDICT_NO_SLOT:
		return "no quorum disk shows it";
	case VERDICT_NEVER:
		return "its qarbd never ran";
	case VERDICT_LEFT:
		return "its qarbd was stopped in order, nobody reads poison there";
	case VERDICT_RUNNING:
		return "it runs";
	case VERDICT_SILENT:
		return "it is silent, which proves nothing yet";
	case VERDICT_DEAD:
		return "it is dead: its watchdog has fired";
	case VERDICT_UNSAFE:
		return "it has been silent for as long as unsafe_silence says";
	case VERDICT_REBORN:
		return "it has begun a new life";
	}
	return "?";
}
