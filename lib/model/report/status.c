/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "model/report/status.h"

#include <stddef.h>

const char *const answer_words[] = { "silent", "no", "yes" };
const char *const slot_state_words[] = { "never", "starting", "running", "left" };
const char *const cast_kind_words[] = { "none", "grant", "unknown" };
const char *const unable_words[] = { "no",	"standby",   "maintenance", "shutdown",
				     "stopped", "unhealthy", "halted",	    "banned" };
const char *const disk_phase_words[] = { "closed", "adopting", "beating", "out" };
const char *const rank_step_words[] = { "none", "only",	    "able",   "fitness",
					"size", "workload", "active", "tie_breaker" };
const char *const wait_kind_words[] = { "nothing",   "classification", "restart",     "settle",
					"contender", "hello",	       "old-holders", "checks" };
const char *const decision_kind_words[] = { "none", "grant", "growth" };
const char *const rest_state_words[] = { "off",		"resting",    "awake", "watchdog",
					 "old-release", "no-arbiter", "slow",  "degraded" };

const struct peer_status *disk_status_peer(const struct disk_status *d, uint32_t node_id)
{
	for (uint32_t i = 0; i < NODES_MAX; i++)
		if (d->peer[i].node_id == node_id)
			return &d->peer[i];
	return nullptr;
}

bool arb_status_usable(const struct arb_status *s, uint32_t index)
{
	const struct disk_status *d = &s->disk[index];

	return d->phase == DISK_BEATING && d->shared && d->beat_age_ms <= s->policy.hold_ms;
}

bool arb_status_current(const struct arb_status *s)
{
	uint32_t usable = 0;

	for (uint32_t i = 0; i < s->arbiter_count; i++)
		usable |= (uint32_t)arb_status_usable(s, i) << i;
	return arbiters_are_majority(usable, s->arbiter_count);
}

/* Silence counts only up to the last time that the arbiter was read. */
static bool shows_silence(const struct disk_status *d, uint32_t node_id)
{
	const struct peer_status *p = disk_status_peer(d, node_id);

	return p != nullptr && p->silent_ms != UINT64_MAX && d->beat_age_ms <= p->silent_ms &&
	       p->silent_ms - d->beat_age_ms >= p->takeover_ms;
}

bool arb_status_gone(const struct arb_status *s, uint32_t node_id)
{
	uint32_t silent = 0;

	/* A qnetd does not show whether a node outside the ring is alive. */
	if (!policy_has_slots(&s->policy) || node_id == 0 ||
	    members_contain(&s->view.members, node_id))
		return false;
	for (uint32_t i = 0; i < s->arbiter_count; i++)
		silent += shows_silence(&s->disk[i], node_id);
	return 2 * silent > s->arbiter_count;
}
