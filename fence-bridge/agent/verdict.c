/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/agent/agent.h"

#include <string.h>

#include "model/hostlife.h"
#include "rules/timing.h"

/* A daemon with a corosync shows its corosync instance in its slot within two heartbeats. After
 * this time we assume that the daemon has no corosync, and we may poison it. */
enum { VERDICT_UNCONNECTED_MS = 10000 };

/* Count silence only up to the last complete read, because the node may have written since. */
static uint64_t verdict_proven_ms(const struct arb_status *s, const struct disk_status *d,
				  const struct peer_status *p)
{
	if (d->beat_age_ms >= s->policy.dead_ms || p->silent_ms <= d->beat_age_ms)
		return 0;
	return p->silent_ms - d->beat_age_ms;
}

/* returns: the longest silence that more than half of the arbiters prove. */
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
	uint32_t seen; /* arbiters that show the node's slot */
	uint32_t live;
	uint32_t left;
	uint32_t never;
	uint32_t halted;
	uint32_t rejoined;
	uint32_t counted; /* arbiters that may be showing the instance that is to be fenced */
	uint64_t proven_ms[ARBITERS_MAX];
};

/* returns: the node's slot on one arbiter; nullptr if it cannot be read there. */
static const struct peer_status *verdict_slot(const struct arb_status *s, uint32_t disk,
					      uint32_t node_id)
{
	const struct disk_status *d = &s->disk[disk];
	const struct peer_status *p;

	if (d->phase != DISK_BEATING || !d->shared)
		return nullptr;
	p = disk_status_peer(d, node_id);
	return p != nullptr && p->silent_ms != UINT64_MAX ? p : nullptr;
}

/* Does the slot belong to the instance that is to be fenced (the target)? A daemon can outlive its
 * corosync, and a daemon that has just started is not connected to corosync yet. */
static bool verdict_is_target(const struct verdict_memory *m, const struct peer_status *p)
{
	bool known = m->instance.host_life != 0 && p->host_life != 0;
	bool same_boot = known && hostlife_same_boot(p->host_life, m->instance.host_life);

	if (p->incarnation == m->instance.incarnation)
		return !m->unconnected || !known || same_boot;
	return same_boot;
}

/* Does the slot belong to a later instance? A restart of the daemons does not count, and neither
 * does a qarbd that has not yet connected to corosync. */
static bool verdict_is_later(const struct verdict_memory *m, uint32_t disk,
			     const struct peer_status *p)
{
	return m->at_work && (m->seen_on >> disk & 1) != 0 && m->instance.host_life != 0 &&
	       p->host_life != 0 && !verdict_is_target(m, p) &&
	       (p->state == SLOT_STARTING || p->state == SLOT_RUNNING);
}

/* Is this slot changing, and may it belong to the target instance? */
static bool verdict_is_active(const struct verdict_memory *m, const struct peer_status *p)
{
	return p->at_work && (!m->at_work || verdict_is_target(m, p) ||
			      m->instance.host_life == 0 || p->host_life == 0);
}

static void verdict_set_target(struct verdict_memory *m, const struct peer_status *p,
			       uint64_t now_ms)
{
	bool known = m->at_work && m->instance.host_life != 0;
	bool other = p->incarnation != m->instance.incarnation;

	/* Each arbiter must show the new target itself, because an arbiter may still have the slot
	 * of an older daemon or an older corosync. */
	if (other || p->host_life != m->instance.host_life)
		m->seen_on = 0;
	if (other)
		m->appeared_ms = known ? now_ms : 0;
	if (p->host_life != 0 || !known)
		m->instance.host_life = p->host_life;
	m->unconnected = p->host_life == 0 && (m->unconnected || other);
	m->instance.incarnation = p->incarnation;
	m->at_work = p->at_work;
}

/* Find the target instance: the one whose slot is changing, or else the one that changed last. */
static void verdict_find_target(const struct arb_status *s, const struct peer_status *const slot[],
				struct verdict_memory *m)
{
	const struct peer_status *last = nullptr, *works = nullptr;

	for (uint32_t i = 0; i < s->arbiter_count; i++) {
		const struct peer_status *p = slot[i];

		if (p == nullptr)
			continue;
		if (last == nullptr || p->silent_ms < last->silent_ms)
			last = p;
		if (verdict_is_active(m, p) &&
		    (works == nullptr || p->silent_ms < works->silent_ms))
			works = p;
	}
	if (works != nullptr)
		verdict_set_target(m, works, s->now_ms);
	else if (m->instance.incarnation == 0 && last != nullptr)
		verdict_set_target(m, last, s->now_ms);
	for (uint32_t i = 0; i < s->arbiter_count; i++)
		if (slot[i] != nullptr && verdict_is_target(m, slot[i]))
			m->seen_on |= (uint64_t)1 << i;
}

static void verdict_add(struct verdict_sum *sum, const struct peer_status *p,
			const struct verdict_memory *m, struct verdict_evidence *evidence)
{
	sum->seen++;
	sum->never += p->state == SLOT_NEVER;
	sum->live += p->at_work;
	sum->rejoined += p->rejoined;
	/* Skip the slot of an older daemon, which only shows how long that daemon has been silent.
	 * But count a daemon that has restarted with the same corosync, because it may have died
	 * before it changed its slot. */
	if (p->state == SLOT_NEVER || (m->at_work && p->incarnation != m->instance.incarnation &&
				       !(p->state == SLOT_STARTING && verdict_is_target(m, p))))
		return;
	sum->left += p->state == SLOT_LEAVING;
	sum->halted += p->unable == UNABLE_HALTED && p->state != SLOT_STARTING;
	evidence->watchdog_armed = (sum->counted == 0 || evidence->watchdog_armed) &&
				   p->watchdog_armed;
	if (p->watchdog_ms > evidence->watchdog_ms)
		evidence->watchdog_ms = p->watchdog_ms;
	sum->counted++;
}

/* A node that has booted without its arbiters runs, but its slot still shows the previous boot.
 * That silence counts only if the agent saw the previous boot at work, and then saw it leave. */
static bool verdict_silence_counts(const struct verdict_sum *sum, const struct verdict_memory *m,
				   bool member)
{
	if (member || sum->rejoined != 0)
		return m->at_work && m->was_out;
	return true;
}

static bool verdict_watchdog_fired(const struct verdict_evidence *evidence)
{
	return evidence->watchdog_armed && evidence->watchdog_ms > 0 &&
	       evidence->silent_ms >= timing_clocks_ms(evidence->watchdog_ms);
}

static enum verdict verdict_of(const struct verdict_sum *sum,
			       const struct verdict_evidence *evidence,
			       const struct verdict_memory *m, bool member, uint64_t unsafe_ms)
{
	if (sum->seen == 0)
		return VERDICT_NO_SLOT;
	if (sum->never == sum->seen)
		return VERDICT_NEVER;
	if (sum->left > 0)
		return VERDICT_LEFT;
	if (verdict_silence_counts(sum, m, member) && verdict_watchdog_fired(evidence))
		return VERDICT_DEAD;
	if (!member && unsafe_ms > 0 && evidence->silent_ms >= unsafe_ms)
		return VERDICT_UNSAFE;
	return sum->live > 0 ? VERDICT_RUNNING : VERDICT_SILENT;
}

enum verdict verdict_evaluate(const struct arb_status *s, uint32_t node_id,
			      struct verdict_memory *m, uint64_t unsafe_ms,
			      struct verdict_evidence *evidence)
{
	const struct peer_status *slot[ARBITERS_MAX];
	struct verdict_sum sum = {};
	bool member = members_contain(&s->view.members, node_id);

	/* A node that rests is silent for rest_ms, although it runs. */
	if (unsafe_ms > 0)
		unsafe_ms += s->policy.rest_ms;
	memset(evidence, 0, sizeof(*evidence));
	for (uint32_t i = 0; i < s->arbiter_count; i++) {
		slot[i] = verdict_slot(s, i, node_id);
		if (slot[i] != nullptr && verdict_is_later(m, i, slot[i]))
			return VERDICT_REBOOTED;
	}
	verdict_find_target(s, slot, m);
	m->was_out = m->was_out || !member;
	for (uint32_t i = 0; i < s->arbiter_count; i++) {
		if (slot[i] == nullptr)
			continue;
		sum.proven_ms[i] = verdict_proven_ms(s, &s->disk[i], slot[i]);
		verdict_add(&sum, slot[i], m, evidence);
	}
	evidence->silent_ms = verdict_majority_ms(sum.proven_ms, s->arbiter_count);
	if (m->never_joined && !member && sum.live == 0 && 2 * sum.halted > s->arbiter_count)
		return VERDICT_DEAD;
	return verdict_of(&sum, evidence, m, member, unsafe_ms);
}

uint64_t verdict_poison_target(const struct verdict_memory *m, uint64_t now_ms)
{
	if (m->unconnected && m->appeared_ms != 0 &&
	    now_ms - m->appeared_ms < VERDICT_UNCONNECTED_MS)
		return 0;
	return m->instance.incarnation;
}

const char *verdict_text(enum verdict v)
{
	static const char *const texts[] = { VERDICTS(ROW_WORD) };

	return texts[v];
}
