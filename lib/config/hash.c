/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The hash of the settings that must be the same on all nodes. A mismatch is only reported.
 * Different releases compare their hashes during an upgrade. So the lists here never change, and
 * a new key is hashed only if it is not at its default.
 */
#include <string.h>

#include "base/util.h"
#include "config/parser.h"

/* FNV-1a */
static void hash_bytes(uint64_t *hash, const void *bytes, size_t size)
{
	for (size_t i = 0; i < size; i++)
		*hash = (*hash ^ ((const unsigned char *)bytes)[i]) * 0x100000001b3U;
}

static void hash_text(uint64_t *hash, const char *text)
{
	hash_bytes(hash, text, strlen(text) + 1);
}

static void hash_unless(uint64_t *hash, const char *name, uint32_t value, uint32_t fallback)
{
	if (value == fallback)
		return;
	hash_text(hash, name);
	hash_bytes(hash, &value, sizeof(value));
}

static void hash_key(uint64_t *hash, const struct config_key *k, const struct config *c)
{
	const char *text = (const char *)c + k->offset;

	if (k->type == KEY_NUMBER || k->type == KEY_WORD)
		hash_unless(hash, k->member, config_key_get(k, c), k->fallback);
	else if (k->type == KEY_PATH && text[0] != 0)
		hash_text(hash, text);
}

uint64_t config_hash(const struct config *c)
{
	/* These values are always hashed. KEY_COUNT stands for the number of nodes. */
	static const enum config_key_id always[] = {
		KEY_algorithm,	KEY_tie_breaker,     KEY_tie_node_id,  KEY_workload,
		KEY_timeout_ms, KEY_sync_timeout_ms, KEY_dead_ms,      KEY_interval_ms,
		KEY_hold_ms,	KEY_poll_ms,	     KEY_settle_ms,    KEY_late_ms,
		KEY_up_beats,	KEY_arbiter_count,   KEY_COUNT,	       KEY_device_votes,
		KEY_evict,	KEY_evict_after_ms,  KEY_evict_action, KEY_evict_in_maintenance,
		KEY_on_poison,
	};
	static const enum config_key_id later[] = { KEY_cold_start,	KEY_evict_cut_off,
						    KEY_evict_on_score, KEY_on_loss,
						    KEY_outage_ms,	KEY_poll_ahead };
	uint64_t hash = 0xcbf29ce484222325U;
	bool done[KEY_COUNT + 1] = { false };

	for (size_t i = 0; i < ARRAY_SIZE(always); i++) {
		uint32_t value = c->nodes.count;

		if (always[i] == KEY_evict_after_ms)
			value = c->hashed_evict_after_ms;
		else if (always[i] != KEY_COUNT)
			value = config_key_get(&config_keys[always[i]], c);
		hash_bytes(&hash, &value, sizeof(value));
		done[always[i]] = true;
	}
	hash_bytes(&hash, c->nodes.node_id, c->nodes.count * sizeof(c->nodes.node_id[0]));
	hash_bytes(&hash, c->nodes.votes, c->nodes.count * sizeof(c->nodes.votes[0]));
	for (uint32_t i = 0; i < c->policy.arbiter_count; i++)
		hash_text(&hash, c->arbiter[i].name);
	hash_unless(&hash, "workload", c->policy.workload_auto, false);
	for (size_t i = 0; i < ARRAY_SIZE(later); i++) {
		/* With a qnetd, release 1.1.0 has another default. */
		if (later[i] != KEY_cold_start || policy_has_slots(&c->policy))
			hash_key(&hash, &config_keys[later[i]], c);
		done[later[i]] = true;
	}
	hash_unless(&hash, "min_score", c->heuristics.min_score, 0);
	/* Programs are never hashed. Sites have their own gateways, and a password among the
	 * arguments could be guessed from the hash. */
	for (uint32_t i = 0; i < c->heuristics.count; i++) {
		const struct check_config *k = &c->heuristics.check[i];
		const uint32_t numbers[] = { k->score, k->interval_ms, k->timeout_ms, k->tko };

		hash_text(&hash, k->name);
		hash_bytes(&hash, numbers, sizeof(numbers));
	}
	FOR_EACH_KEY (k)
		if (k->member != nullptr && !done[k - config_keys] && !(k->flags & KEY_NOT_HASHED))
			hash_key(&hash, k, c);
	return hash;
}
