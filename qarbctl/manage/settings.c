/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/manage/settings.h"

#include <string.h>

#include "qarbctl/change/preflight/conf_view.h"
#include "qarbctl/node/node.h"
#include "qarbctl/status/text.h"

/* The keys whose defaults are listed. `qarbctl timing` explains the other times. */
static const struct {
	enum config_key_id id;
	bool needs_slots; /* a qnetd takes no such key */
} settings_defaults[] = {
	{ KEY_algorithm, true },
	{ KEY_tie_breaker, true },
	{ KEY_workload_source, false },
	{ KEY_gateway, false },
	{ KEY_cold_start, false },
	{ KEY_dead_ms, false },
	{ KEY_outage_ms, false },
	{ KEY_rest_ms, true },
	{ KEY_end_consensus, true },
	{ KEY_evict, false },
	{ KEY_evict_after_ms, false },
	{ KEY_evict_cut_off, true },
	{ KEY_evict_in_maintenance, false },
	{ KEY_evict_on_score, true },
	{ KEY_on_loss, true },
	{ KEY_on_poison, true },
	{ KEY_watchdog, true },
	{ KEY_accept, false },
};

/* returns: the value of a key that is not set. It is empty if the key then does nothing. */
static const char *settings_default(enum config_key_id id, const struct config *c)
{
	const struct config_key *k = &config_keys[id];

	if (id == KEY_workload_source)
		return config_key_word(id, c->policy.workload_auto ? WORKLOAD_AUTO : k->fallback);
	if (!k->in_policy)
		return "";
	if (k->words != nullptr)
		return config_key_word(id, config_key_get(k, c));
	return text_make("%u", config_key_get(k, c));
}

/* in: daemon, with the policy in force, or nullptr. A time cannot be derived from the keys in
 * corosync, because qarbd raises two of them there. */
static void settings_print_default(enum config_key_id id, const struct config *c,
				   const struct config *daemon)
{
	const struct config *source = config_keys[id].type == KEY_NUMBER ? daemon : c;

	if (source != nullptr)
		(void)printf("%s=%s\n", config_keys[id].name + strlen(QARB),
			     settings_default(id, source));
}

static void settings_print_keys(const struct config_items *items, const struct config *c,
				const struct config *daemon)
{
	const size_t prefix = strlen(QARB);
	const char *heading = "# Set in corosync.conf.\n";

	for (const struct config_item *i = items->item; i < items->item + items->count; i++) {
		if (strncmp(i->key, QARB, prefix) != 0)
			continue;
		(void)printf("%s%s=%s\n", heading, i->key + prefix, i->value);
		heading = "";
	}
	(void)puts("# Defaults. qarb.conf(5) explains them, and lists the rarer keys.");
	for (size_t i = 0; i < ARRAY_SIZE(settings_defaults); i++) {
		enum config_key_id id = settings_defaults[i].id;

		if (settings_defaults[i].needs_slots && !policy_has_slots(&c->policy))
			continue;
		if (config_find(items, config_keys[id].name) == nullptr)
			settings_print_default(id, c, daemon);
	}
}

/* qarbd takes its settings from corosync, which may not have loaded the latest file. */
int settings_print(void)
{
	static struct config_items items;
	static struct ipc_response r;
	static struct config c, daemon;
	bool runs;

	if (!conf_view_ask(&items))
		(void)ctl_read(nullptr, &items);
	runs = ctl_try(&(struct ipc_request){ .type = IPC_STATUS }, &r).exit_code == COMMAND_DONE;
	if (!config_has_device(&items))
		return command_refuse(COMMAND_FAILED,
				      "qarb is not the quorum device: first run 'qarbctl setup'");
	ctl_validate(&items, &c);
	if (!runs)
		command_warn("qarbd does not answer, so these settings may not be in force");
	else if (r.status.config_refused)
		command_warn(
			"qarbd has refused these settings, and keeps its old ones: see its log");
	daemon.policy = r.status.arb.policy;
	settings_print_keys(&items, &c, runs ? &daemon : nullptr);
	if (runs && daemon.policy.evict)
		(void)printf("# So evictions are on, %s.\n", status_eviction_times(&r));
	return COMMAND_DONE;
}
