/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The supervisor turns systemd's watchdog on with WATCHDOG_USEC, and feeds it. The unit has no
 * WatchdogSec, because the timeout follows the cluster's times.
 *
 * A vote without a grace would end with the daemon. While quorum depends on such a vote, the voter
 * feeds systemd's watchdog too, unless the hardware watchdog is armed. A hung supervisor is then
 * replaced when the node no longer needs the vote.
 */
#include "qarbd/supervisor/supervisor.h"

#include "base/util.h"
#include "sys/notify.h"

enum {
	PULSE_TIMEOUT_MS = 5000, /* half of the grace, and less than any profile needs to evict */
	PULSE_PER_TIMEOUT = 5,
	PULSE_RETRY_MS = 100,
};

/* systemd cannot tell a hang from a pause of the machine. So the timeout outlasts the pauses that
 * totem tolerates, and those that a vote without a grace does. */
uint32_t pulse_timeout_ms(const struct policy *policy, uint32_t hardware_ms)
{
	uint32_t timeout_ms = max_u32(PULSE_TIMEOUT_MS, 2 * policy->dead_ms);

	if (policy_has_slots(policy) && policy->grace_ms == 0)
		timeout_ms = max_u32(timeout_ms, policy->timeout_ms + policy->timeout_ms / 4);
	/* The next daemon must feed the hardware watchdog in time. */
	if (hardware_ms != 0)
		timeout_ms = min_u32(timeout_ms, hardware_ms / 5 * 3);
	return timeout_ms;
}

uint64_t pulse_send(struct pulse *p, uint32_t timeout_ms, uint64_t now_ms)
{
	if (timeout_ms == p->timeout_ms && now_ms < p->due_ms)
		return p->due_ms;
	if (!notify_watchdog(timeout_ms))
		return now_ms + PULSE_RETRY_MS;
	p->timeout_ms = timeout_ms;
	p->due_ms = timeout_ms != 0 ? now_ms + timeout_ms / PULSE_PER_TIMEOUT : UINT64_MAX;
	return p->due_ms;
}
