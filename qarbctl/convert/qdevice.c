/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Translates a corosync.conf for corosync-qdevice with `model: net`. */
#include <string.h>
#include <strings.h>

#include "base/number.h"
#include "qarbctl/convert/convert.h"

#define NET DEVICE "net."
#define HEURISTICS DEVICE "heuristics."
#define COLD_START                                                                                 \
	"write `cold_start: all` to start only with all nodes, or `cold_start: last` to keep a "   \
	"node with stale data from starting alone"

static const char *text_or(const struct config_items *items, const char *key, const char *fallback)
{
	const char *text = config_find(items, key);

	return text != nullptr && text[0] != 0 ? text : fallback;
}

static void take_algorithm(const struct config_items *items, const struct config *of,
			   struct convert *c)
{
	const char *algorithm = text_or(items, NET "algorithm", "ffsplit");
	const char *tie = text_or(items, NET "tie_breaker", "lowest");
	bool lms = strcasecmp(algorithm, "ffsplit") != 0;

	/* With two nodes both algorithms do the same. */
	if (!lms && of->nodes.count == 2) {
		lms = true;
		/* The plan of a change has only what makes a difference. */
		if (convert_notes == nullptr)
			convert_note(CONVERT_ALGORITHM_NOTE
				     "ffsplit became lms, which does the same with two nodes.");
	} else if (lms && strcasecmp(algorithm, "lms") != 0) {
		convert_note(CONVERT_ALGORITHM_NOTE
			     "%s: qarb has only lms and ffsplit, so lms is used.",
			     algorithm);
	}
	conf_set(c->file, QARB "algorithm", lms ? "lms" : "ffsplit");
	if (!lms)
		c->votes = 1;
	if (strcasecmp(tie, "lowest") != 0)
		conf_set(c->file, QARB "tie_breaker",
			 strcasecmp(tie, "highest") == 0 ? "highest" : tie);
}

static void take_host(const struct config_items *items, struct convert *c)
{
	const char *host = text_or(items, NET "host", "");

	if (host[0] == 0) {
		convert_note(
			"net.host is not given: set witness to the name of the third machine.");
		host = "witness.invalid";
	}
	conf_set(c->file, QARB "witness",
		 strchr(host, ':') != nullptr ? text_make("[%s]", host) : host);
	convert_note(
		"host: %s: install qarb-witness on that machine, see qarb-witness(8): it replaces "
		"corosync-qnetd, and both can run there. `disk: LABEL` uses a shared disk instead.",
		host);
	if (strcasecmp(text_or(items, NET "tls", "on"), "off") == 0)
		convert_note("tls: off: the witness uses TLS. To run it without keys, define an "
			     "arbiter of type witness with `tls: off`.");
	else
		convert_note("tls: the witness has keys of its own: those of corosync-qnetd are "
			     "not used.");
}

static uint32_t ms_or(const struct config_items *items, const char *key, uint32_t fallback)
{
	uint64_t n = 0;

	return number_read(text_or(items, key, ""), CONFIG_MS_MAX, &n) && n != 0 ? (uint32_t)n
										 : fallback;
}

/* A check gets the time that it had in a split. The defaults are derived from the device's
 * timeouts. */
static void take_check_times(const struct config_items *items, struct check_config *k)
{
	uint32_t device_ms = ms_or(items, DEVICE "timeout", config_keys[KEY_timeout_ms].fallback);
	uint32_t sync_ms = ms_or(items, DEVICE "sync_timeout",
				 config_keys[KEY_sync_timeout_ms].fallback);
	uint32_t interval_ms = ms_or(items, HEURISTICS "interval", 3 * device_ms);

	k->timeout_ms = ms_or(items, HEURISTICS "sync_timeout", sync_ms / 2);
	/* In qarb a run must end before the next one begins. */
	k->interval_ms = max_u32(max_u32(min_u32(interval_ms, CONFIG_MS_MAX), k->timeout_ms),
				 config_keys[KEY_check_interval_ms].min);
	k->tko = 1;
}

static void take_heuristics(const struct config_items *items, struct convert *c)
{
	static const char exec[] = HEURISTICS "exec_";
	const char *mode = text_or(items, HEURISTICS "mode", "off");

	for (uint32_t i = 0; i < items->count; i++) {
		const struct config_item *item = &items->item[i];
		const char *name = item->key + sizeof(exec) - 1;
		struct check_config *k = nullptr;

		if (strncmp(item->key, exec, sizeof(exec) - 1) != 0)
			continue;
		if (strcasecmp(mode, "off") == 0 || strcasecmp(mode, "no") == 0 ||
		    strcmp(mode, "0") == 0) {
			convert_note("heuristics: left out, because their mode was off.");
			return;
		}
		if (name[0] == 0 || strchr(name, '.') != nullptr)
			convert_note("exec_%s: left out: corosync-qdevice ignores this name.",
				     name);
		else
			k = convert_exec_check(c, name, item->value);
		if (k != nullptr)
			take_check_times(items, k);
	}
}

static void take_rest(const struct config_items *items)
{
	static const struct {
		const char *key;
		const char *note;
	} notes[] = {
		{ DEVICE "timeout", "replaced by a time that suits totem's token" },
		{ DEVICE "sync_timeout", "replaced by a time that suits totem's token" },
		{ NET "port", "the witness has its own port, 10809" },
		{ NET "connect_timeout", "not needed" },
		{ NET "force_ip_version", "not needed: all addresses are tried at once" },
		{ NET "keep_active_partition_tie_breaker",
		  "always on, but the weights decide first" },
		{ "quorum.expected_votes", "left out: corosync derives it" },
		{ "quorum.two_node",
		  "left out: the arbiter replaces it. It implied wait_for_all: " COLD_START },
		{ "quorum.auto_tie_breaker", "left out: the arbiter replaces it" },
		{ "quorum.last_man_standing", "left out: algorithm lms replaces it" },
		{ "quorum.wait_for_all", "left out, because it makes a lone survivor wait for all "
					 "nodes. Instead, " COLD_START },
	};

	for (size_t i = 0; i < ARRAY_SIZE(notes); i++) {
		const char *text = config_find(items, notes[i].key);

		if (text != nullptr && strcmp(text, "0") != 0)
			convert_note("%s: %s: %s.", notes[i].key, text, notes[i].note);
	}
}

void convert_corosync(const struct config_items *items, struct convert *c)
{
	static struct config_problems problems;
	static struct config of;
	uint32_t votes;

	config_totem(items, &of, &problems);
	c->totem.token_ms = of.policy.token_ms;
	c->totem.consensus_ms = of.policy.consensus_ms;
	votes = config_total_votes(&of);
	if (votes != of.nodes.count && votes > 1)
		c->votes = votes - 1;
	if (!config_has_device(items))
		return;
	take_algorithm(items, &of, c);
	take_heuristics(items, c);
}

void convert_qdevice(const char *path, const char *text, size_t size, struct convert *c)
{
	static struct config_items items;

	ctl_scan(path, text, size, &items);
	if (strcasecmp(text_or(&items, DEVICE "model", ""), "net") != 0)
		COMMAND_FAIL(COMMAND_FAILED,
			     "%s: " DEVICE "model = %s: must be net: there is nothing to convert",
			     path, text_or(&items, DEVICE "model", "(not given)"));
	convert_corosync(&items, c);
	take_host(&items, c);
	take_rest(&items);
}
