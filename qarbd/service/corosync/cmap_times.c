/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Raises quorum.device.timeout and sync_timeout in cmap, and takes that back. Each of these two
 * times is the sum of the configured time and an extra (struct extras). Two keys outside `quorum.`
 * record both parts, and outlive qarbd. A reload brings back the value of the file, and then the
 * record no longer adds up.
 *
 * sync_timeout is raised for two reasons: for a slow line (core/vote/stretch.c), and while
 * Pacemaker fences first (core/vote/wait.c). The record has the total, and a further key has the
 * share of the second. So a release without that key publishes all of it, and takes it back.
 *
 * The votes of the device are such a sum too, if `qarbctl alone` needs more of them.
 */
#include "qarbd/service/service.h"

#include <stdio.h>

#include "base/util.h"
#include "model/config_key.h"
#include "rules/timing.h"

struct sum {
	enum config_key_id id;
	const char *configured_key;
	const char *extra_key;
};

static const struct sum sync_timeout = { KEY_sync_timeout_ms, CMAP_CONFIG_SYNC_TIMEOUT,
					 CMAP_CONFIG_STRETCH };
static const struct sum timeout = { KEY_timeout_ms, CMAP_CONFIG_TIMEOUT, CMAP_CONFIG_GRACE };
static const struct sum votes = { KEY_device_votes, CMAP_CONFIG_VOTES, CMAP_CONFIG_EXTRA_VOTES };

static uint32_t sum_take_out(const struct sum *sum, struct config_items *items)
{
	const char *key = config_keys[sum->id].name;
	uint32_t configured = cmap_config_number(items, sum->configured_key, 0);
	uint32_t extra = cmap_config_number(items, sum->extra_key, 0);
	char text[16];

	if (extra == 0)
		return 0;
	if (cmap_config_number(items, key, 0) != (uint64_t)configured + extra) {
		/* Otherwise a later file with just this sum would seem to have the extra. */
		(void)cmap_config_set(sum->extra_key, 0);
		return 0;
	}
	(void)snprintf(text, sizeof(text), "%u", configured);
	config_add(items, key, text);
	return extra;
}

/* The record comes first, so that a sum is never taken for the configured value. */
static bool sum_add(const struct sum *sum, uint32_t configured, uint32_t extra)
{
	if (cmap_config_set(sum->configured_key, configured) != RC_OK ||
	    cmap_config_set(sum->extra_key, extra) != RC_OK)
		return false;
	return cmap_config_set(config_keys[sum->id].name, configured + extra) == RC_OK;
}

/* For the same reason, an earlier extra goes before the record changes. */
static bool sum_set(const struct sum *sum, uint32_t configured, uint32_t extra)
{
	if (cmap_config_set(config_keys[sum->id].name, configured) != RC_OK)
		return false;
	return extra == 0 || sum_add(sum, configured, extra);
}

struct extras cmap_times_take_out(struct config_items *items)
{
	uint32_t both_ms = sum_take_out(&sync_timeout, items);
	struct extras e;

	e.wait_ms = min_u32(both_ms, cmap_config_number(items, CMAP_CONFIG_WAIT, 0));
	e.stretch_ms = both_ms - e.wait_ms;
	e.grace_ms = sum_take_out(&timeout, items);
	return e;
}

static uint32_t cmap_times_wait_max_ms(const struct policy *y)
{
	uint32_t limit_ms = sbd_sync_limit_ms(nullptr);

	if (y->sync_timeout_ms >= min_u32(limit_ms, STRETCH_MS))
		return 0;
	return min_u32(limit_ms - y->sync_timeout_ms, STRETCH_MS);
}

void cmap_times_limit(struct policy *y)
{
	if (!policy_has_slots(y))
		return;
	if (y->timeout_ms < GRACE_MS)
		y->grace_max_ms = timing_grace_ms(y->outage_ms);
	/* sbd follows the key, and resets a node whose synchronisation outlasts its watchdog. */
	if (y->sync_timeout_ms >= STRETCH_MS || sbd_is_in_use())
		y->stretch_max_ms = 0;
	y->wait_max_ms = cmap_times_wait_max_ms(y);
}

struct extras cmap_times_wanted(const struct shm *m)
{
	return (struct extras){ .stretch_ms = atomic_load(&m->stretch_wanted_ms),
				.wait_ms = atomic_load(&m->wait_wanted_ms),
				.grace_ms = atomic_load(&m->grace_wanted_ms) };
}

/* The decider must never publish a shorter time than votequorum has. */
struct extras cmap_times_during(struct extras a, struct extras b)
{
	return (struct extras){ .stretch_ms = max_u32(a.stretch_ms, b.stretch_ms),
				.wait_ms = min_u32(a.wait_ms, b.wait_ms),
				.grace_ms = max_u32(a.grace_ms, b.grace_ms) };
}

bool cmap_times_set(const struct policy *y, struct extras wanted)
{
	if (wanted.grace_ms != y->grace_ms && !sum_set(&timeout, y->timeout_ms, wanted.grace_ms))
		return false;
	if (wanted.stretch_ms == y->stretch_ms && wanted.wait_ms == y->wait_ms)
		return true;
	/* The share changes while there is no sum, so that it never divides another one. */
	if (!sum_set(&sync_timeout, y->sync_timeout_ms, 0) ||
	    cmap_config_set(CMAP_CONFIG_WAIT, wanted.wait_ms) != RC_OK)
		return false;
	return sum_set(&sync_timeout, y->sync_timeout_ms, wanted.stretch_ms + wanted.wait_ms);
}

uint32_t cmap_times_take_out_votes(struct config_items *items)
{
	return sum_take_out(&votes, items);
}

/* A node that has joined may have quorum by the votes that it has taken from a member. */
bool cmap_times_set_votes(uint32_t configured, uint32_t extra)
{
	return extra != 0 ? sum_add(&votes, configured, extra) : sum_set(&votes, configured, 0);
}
