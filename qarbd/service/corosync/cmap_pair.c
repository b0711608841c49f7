/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The times of a pair with a qnetd (qnetd-protocol.md#times). They depend on the peer, on
 * fencing and on sbd, so they are not in the file. votequorum obeys them in cmap, but every reload
 * takes them out again, also one that is refused.
 */
#include "qarbd/service/service.h"
#include "rules/fitness.h"

#include <string.h>

#include "base/util.h"
#include "model/config_key.h"
#include "pair/pair.h"
#include "qarbd/shared/log.h"
#include "rules/timing.h"
#include "sys/smallfile.h"

/* A file in the state directory. It says whether sbd covered both nodes when they last met. */
#define CMAP_PAIR_PEER_FILE "peer"

enum { SYNC_LEAST_MS = 750 }; /* below the shortest timeout of a watchdog */

static const char *const cmap_pair_pact_words[] = {
	[SBD_PACT_NONE] = "current",
	[SBD_PACT_BOUND] = "sbd-bound",
	[SBD_PACT_AGREED] = "sbd",
};

void cmap_pair_recall(struct cmap_pair *map, struct shm *m)
{
	char word[NAME_SIZE];

	if (statefile_read(STATE_DIR, CMAP_PAIR_PEER_FILE, word, sizeof(word)) != RC_OK)
		return;
	for (uint32_t pact = 0; pact < ARRAY_SIZE(cmap_pair_pact_words); pact++)
		if (strcmp(word, cmap_pair_pact_words[pact]) == 0)
			map->sbd_pact = pact;
	/* After a restart of the service alone, the decider has the newer one. */
	if (LATEST_COUNT(&m->config) == 0)
		atomic_store(&m->sbd_pact, map->sbd_pact);
}

static void cmap_pair_store(uint32_t pact)
{
	if (statefile_write(STATE_DIR, CMAP_PAIR_PEER_FILE, cmap_pair_pact_words[pact]) != RC_OK)
		log_warning(STATE_DIR "/" CMAP_PAIR_PEER_FILE
				      " cannot be written: the next start will "
				      "not know whether sbd covers both nodes");
}

bool cmap_pair_follow(struct cmap_pair *map, const struct shm *m)
{
	struct cmap_pair before = *map;

	map->timeouts = atomic_load(&m->pair_timeouts);
	map->sbd_pact = atomic_load(&m->sbd_pact);
	if (map->sbd_pact != before.sbd_pact)
		cmap_pair_store(map->sbd_pact);
	return map->timeouts != before.timeouts;
}

/* returns: the time that votequorum has now. */
static uint32_t cmap_pair_time(const struct config_items *items, enum config_key_id id)
{
	return cmap_config_number(items, config_keys[id].name, config_keys[id].fallback);
}

/* Until a new daemon has met its peer, it goes on with the choice of the previous one. */
static enum pair_timeouts cmap_pair_timeouts(const struct cmap_pair *map,
					     const struct config_items *items,
					     const struct policy *y)
{
	if (map->timeouts != PAIR_TIMEOUTS_AS_THEY_ARE)
		return (enum pair_timeouts)map->timeouts;
	if (cmap_pair_time(items, KEY_sync_timeout_ms) <= y->sync_timeout_ms)
		return PAIR_TIMEOUTS_SHORT_SYNC;
	if (map->sbd_pact == SBD_PACT_AGREED)
		return PAIR_TIMEOUTS_SBD;
	if (cmap_pair_time(items, KEY_timeout_ms) == y->dead_ms / 2)
		return PAIR_TIMEOUTS_SHORT_TIMEOUT;
	return PAIR_TIMEOUTS_LONG;
}

void cmap_pair_choose(const struct cmap_pair *map, const struct config_items *items,
		      struct config *c)
{
	struct policy *y = &c->policy;
	uint32_t limit_ms = max_u32(sbd_sync_limit_ms(nullptr), SYNC_LEAST_MS);
	enum pair_timeouts timeouts;

	y->sync_timeout_ms += recheck_time_ms(y, fitness_run_ms(&c->heuristics),
					      limit_ms < QNETD_LONG_SYNC_MS);
	timeouts = cmap_pair_timeouts(map, items, y);
	if (timeouts == PAIR_TIMEOUTS_SBD)
		y->sync_timeout_ms = max_u32(y->sync_timeout_ms, QNETD_SBD_SYNC_MS);
	else if (timeouts != PAIR_TIMEOUTS_SHORT_SYNC)
		y->sync_timeout_ms = max_u32(y->sync_timeout_ms, QNETD_LONG_SYNC_MS);
	y->sync_timeout_ms = min_u32(y->sync_timeout_ms, limit_ms);
	if (timeouts == PAIR_TIMEOUTS_SHORT_TIMEOUT)
		y->timeout_ms = y->dead_ms / 2;
}

static bool set_time(const struct config_items *items, enum config_key_id id, uint32_t ms)
{
	const char *key = config_keys[id].name;

	if (config_find(items, key) != nullptr && cmap_pair_time(items, id) == ms)
		return true;
	return cmap_config_set(key, ms) == RC_OK;
}

bool cmap_pair_set(struct shm *m, const struct config_items *items, const struct policy *y)
{
	if (!set_time(items, KEY_timeout_ms, y->timeout_ms) ||
	    !set_time(items, KEY_sync_timeout_ms, y->sync_timeout_ms))
		return false;
	/* A poll since the reload has started a timer that may end before the next poll. */
	if (cmap_pair_time(items, KEY_timeout_ms) < y->timeout_ms) {
		atomic_store(&m->poll_wanted, true);
		shm_wake(m, PROC_VOTER);
	}
	return true;
}
