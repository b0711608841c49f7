/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Decides which changes of the configuration a running daemon accepts. */
#include <string.h>

#include "base/number.h"
#include "base/util.h"
#include "config/parser.h"

enum {
	CONFIG_COROSYNC_MS_MAX = 1 << 30,
	CONFIG_WATCHDOG_MS = 5000,  /* default timeout of the watchdog */
	CONFIG_FAILOVER_MS = 30000, /* the default if a disk is needed: outlasts a path failover */
};

uint32_t config_watchdog_ms(const struct config *c)
{
	bool needs_disk = !arbiters_are_majority(policy_remote(&c->policy),
						 c->policy.arbiter_count);
	uint32_t default_ms = needs_disk ? CONFIG_FAILOVER_MS : CONFIG_WATCHDOG_MS;

	return max_u32(2 * c->policy.dead_ms,
		       c->watchdog_timeout_ms != 0 ? c->watchdog_timeout_ms : default_ms);
}

static void config_needs_restart(struct config_problems *problems, const char *key, const char *why)
{
	config_problem(problems,
		       "%s = (changed): cannot change while qarbd runs (%s); stop qarbd on all "
		       "nodes and start it again",
		       key, why);
}

enum rc config_reload_check(const struct config *now, const struct config *next,
			    struct config_problems *problems)
{
	bool same_arbiters = true;

	problems->count = 0;
	FOR_EACH_KEY (k)
		if (k->restart != nullptr && memcmp((const char *)now + k->offset,
						    (const char *)next + k->offset, k->size) != 0)
			config_needs_restart(problems, k->name, k->restart);
	if (now->own_node_id != next->own_node_id)
		config_needs_restart(problems, "nodelist.node.nodeid",
				     "the slot of this node belongs to its old id");
	if (now->model_net != next->model_net)
		config_needs_restart(problems, DEVICE "model",
				     "the name of the device in corosync depends on it");
	for (uint32_t i = 0; i < ARBITERS_MAX; i++)
		same_arbiters &= memcmp(&now->arbiter[i], &next->arbiter[i],
					offsetof(struct arbiter_config, key)) == 0;
	if (!same_arbiters)
		config_needs_restart(problems,
				     policy_suits_qdevice(&now->policy) &&
						     policy_suits_qdevice(&next->policy)
					     ? DEVICE "net.host"
					     : QARB "arbiter",
				     "the votes depend on the arbiters in use");
	return problems->count == 0 ? RC_OK : RC_REFUSED;
}

/* returns: the time that votequorum takes from these items. It allows more values than qarb. */
static uint32_t config_corosync_ms(const struct config_items *items, enum config_key_id id,
				   uint32_t now_ms)
{
	const char *text = config_find(items, config_keys[id].name);
	uint64_t n;

	if (text == nullptr)
		return config_keys[id].fallback;
	if (!number_read(text, UINT32_MAX, &n))
		return now_ms; /* corosync refuses the value, too */
	return min_u32((uint32_t)n, CONFIG_COROSYNC_MS_MAX);
}

bool config_follow_corosync(const struct config_items *items, const struct config *now,
			    bool longest, struct config *next)
{
	const struct policy *old = &now->policy;
	struct policy *p = &next->policy;

	*next = *now;
	/* Without a device, votequorum reads neither value and keeps the old ones. */
	if (!config_has_device(items))
		return false;
	p->timeout_ms = config_corosync_ms(items, KEY_timeout_ms, p->timeout_ms);
	p->sync_timeout_ms = config_corosync_ms(items, KEY_sync_timeout_ms, p->sync_timeout_ms);
	/* The new values were not validated, so limit the times that must fit into sync_timeout. */
	p->margin_ms = min_u32(p->margin_ms, p->sync_timeout_ms / 2);
	p->settle_ms = min_u32(p->settle_ms, p->sync_timeout_ms / 2);
	if (longest) {
		p->timeout_ms = max_u32(p->timeout_ms, old->timeout_ms);
		p->sync_timeout_ms = max_u32(p->sync_timeout_ms, old->sync_timeout_ms);
	}
	p->hash = config_hash(next);
	if (p->timeout_ms != old->timeout_ms || p->sync_timeout_ms != old->sync_timeout_ms)
		return true;
	*next = *now;
	return false;
}
