/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Corosync.conf(5) with corosync-qdevice and `model: net`. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "base/number.h"
#include "base/util.h"
#include "config/confile.h"
#include "qarbctl/convert/convert.h"
#include "qarbctl/timing/times.h"

#define DEVICE "quorum.device."
#define NET DEVICE "net."
#define HEURISTICS DEVICE "heuristics."
#define COLD_START                                                                                 \
	"write `cold_start: all` to start only with all nodes, or `cold_start: last` to keep a "   \
	"node with stale data from starting alone"

/* corosync-qdevice's defaults for the device's timeout and sync_timeout. */
enum { QDEVICE_TIMEOUT_MS = 10000, QDEVICE_SYNC_TIMEOUT_MS = 30000, CHECK_INTERVAL_MIN_MS = 100 };

static const char *value(const struct config_items *items, const char *key, const char *fallback)
{
	const char *text = config_find(items, key);

	return text != NULL && text[0] != 0 ? text : fallback;
}

/* ---- nodes and votes ---- */

static void take_votes(const struct config *of, bool lms, struct convert *c)
{
	uint32_t votes = 0;

	for (uint32_t i = 0; i < of->nodes.count; i++)
		votes += of->nodes.votes[i];
	if (!lms)
		c->votes = 1;
	else if (votes != of->nodes.count && votes > 1)
		c->votes = votes - 1;
}

static void take_algorithm(const struct config_items *items, const struct config *of,
			   struct convert *c)
{
	const char *algorithm = value(items, NET "algorithm", "ffsplit");
	const char *tie = value(items, NET "tie_breaker", "lowest");
	bool lms = strcasecmp(algorithm, "ffsplit") != 0;

	/* With two nodes both algorithms do the same. */
	if (!lms && of->nodes.count == 2) {
		lms = true;
		convert_note(c,
			     "algorithm: ffsplit became lms, which does the same with two nodes.");
	} else if (lms && strcasecmp(algorithm, "lms") != 0) {
		convert_note(c, "algorithm: %s: qarb has lms and ffsplit: lms is taken.",
			     algorithm);
	}
	convert_key(c, "algorithm", "%s", lms ? "lms" : "ffsplit");
	take_votes(of, lms, c);
	if (strcasecmp(tie, "lowest") != 0)
		convert_key(c, "tie_breaker", "%s",
			    strcasecmp(tie, "highest") == 0 ? "highest" : tie);
}

/* ---- the third machine ---- */

static void take_host(const struct config_items *items, struct convert *c)
{
	const char *host = value(items, NET "host", "");

	if (host[0] == 0) {
		convert_note(
			c,
			"net.host is not given: write the third machine's name behind witness:.");
		host = "witness.invalid";
	}
	convert_key(c, "witness", strchr(host, ':') != NULL ? "[%s]" : "%s", host);
	convert_note(
		c,
		"host: %s: install qarb-witness on that machine, see qarb-witness(8): it takes the "
		"place of corosync-qnetd, and both can run there. `disk: LABEL` uses a shared disk "
		"instead.",
		host);
	if (strcasecmp(value(items, NET "tls", "on"), "off") == 0)
		convert_note(
			c, "tls: off: the witness uses TLS. Without keys, write an arbiter of type "
			   "witness with `tls: off`.");
	else
		convert_note(c, "tls: the witness has keys of its own: those of corosync-qnetd are "
				"not used.");
}

/* ---- heuristics ---- */

static uint32_t milliseconds(const struct config_items *items, const char *key, uint32_t fallback)
{
	uint64_t n = 0;

	return number_read(value(items, key, ""), CONFIG_MS_MAX, &n) && n != 0 ? (uint32_t)n
									       : fallback;
}

/* The times in force: those of the heuristics default to multiples of the device's.
 * in: sync, the checks ran only when the membership changed. */
static void take_check_times(const struct config_items *items, bool sync, struct check_config *k)
{
	uint32_t device_ms = milliseconds(items, DEVICE "timeout", QDEVICE_TIMEOUT_MS);
	uint32_t sync_ms = milliseconds(items, DEVICE "sync_timeout", QDEVICE_SYNC_TIMEOUT_MS);
	uint32_t interval_ms = sync ? 0 : milliseconds(items, HEURISTICS "interval", 3 * device_ms);

	k->timeout_ms = sync ? milliseconds(items, HEURISTICS "sync_timeout", sync_ms / 2)
			     : milliseconds(items, HEURISTICS "timeout", device_ms / 2);
	/* Here a run must end before the next one begins. */
	k->interval_ms = MAX(MAX(MIN(interval_ms, CONFIG_MS_MAX), k->timeout_ms),
			     CHECK_INTERVAL_MIN_MS);
	k->tko = 1;
}

static void take_heuristics(const struct config_items *items, struct convert *c)
{
	static const char exec[] = HEURISTICS "exec_";
	const char *mode = value(items, HEURISTICS "mode", "off");
	bool sync = strcasecmp(mode, "sync") == 0;
	struct heuristics *h = &c->heuristics;

	for (uint32_t i = 0; i < items->count; i++) {
		const struct config_item *item = &items->item[i];
		const char *name = item->key + sizeof(exec) - 1;
		struct check_config *k = NULL;

		if (strncmp(item->key, exec, sizeof(exec) - 1) != 0)
			continue;
		if (strcasecmp(mode, "off") == 0 || strcasecmp(mode, "no") == 0 ||
		    strcmp(mode, "0") == 0) {
			convert_note(c, "heuristics: their mode was off: they are left out.");
			return;
		}
		if (name[0] == 0 || strchr(name, '.') != NULL)
			convert_note(c, "exec_%s: left out: corosync-qdevice ignores this name.",
				     name);
		else
			k = convert_exec_check(c, name, item->value);
		if (k != NULL)
			take_check_times(items, sync, k);
	}
	/* All checks had to pass. */
	h->min_score = h->count > 1 ? h->count : 0;
	if (h->count != 0)
		convert_note(
			c,
			"heuristics: corosync-qdevice ran them %s when the membership changed. "
			"Here they run every %u ms, and a split is decided by their last "
			"result. For a more recent result, lower interval_ms and timeout_ms.",
			sync ? "only" : "also", h->check[0].interval_ms);
}

/* ---- everything else ---- */

static void take_rest(const struct config_items *items, struct convert *c)
{
	static const struct {
		const char *key;
		const char *note;
	} notes[] = {
		{ NET "port", "the witness has its own port, 10809" },
		{ NET "connect_timeout", "not needed" },
		{ NET "force_ip_version", "not needed: all addresses are tried at once" },
		{ NET "keep_active_partition_tie_breaker", "always on, behind the weights" },
		{ "quorum.expected_votes", "left out: corosync derives it" },
		{ "quorum.two_node",
		  "left out: the arbiter takes its place. It implied wait_for_all: " COLD_START },
		{ "quorum.auto_tie_breaker", "left out: the arbiter takes its place" },
		{ "quorum.last_man_standing", "left out: algorithm lms does it" },
		{ "quorum.wait_for_all",
		  "left out: with it a lone survivor waits for all nodes. Instead, " COLD_START },
	};

	for (size_t i = 0; i < ARRAY_SIZE(notes); i++) {
		const char *text = config_find(items, notes[i].key);

		if (text != NULL && strcmp(text, "0") != 0)
			convert_note(c, "%s: %s: %s.", notes[i].key, text, notes[i].note);
	}
}

/* in: key, a time; ms, what is written in its place. */
static void take_time(const struct config_items *items, const char *key, uint32_t ms,
		      struct convert *c)
{
	const char *text = config_find(items, key);

	if (text != NULL && strtoul(text, NULL, 10) != ms)
		convert_note(c, "%s: %s: the times below suit totem's token.", key, text);
}

enum rc convert_qdevice(const char *text, size_t size, struct convert *c, char *error,
			size_t error_size)
{
	static struct config_items items;
	static struct config_problems problems;
	static struct config of;
	struct times_suggestion suggestion;
	const char *model;
	enum rc rc;

	/* corosync refuses a byte order mark, but a conversion can ignore it. */
	if (size >= 3 && memcmp(text, "\xef\xbb\xbf", 3) == 0) {
		text += 3;
		size -= 3;
	}
	rc = confile_parse(text, size, &items, error, error_size);
	if (rc != RC_OK)
		return rc;
	model = config_find(&items, DEVICE "model");
	if (model == NULL || strcasecmp(model, "net") != 0) {
		(void)snprintf(
			error, error_size,
			"quorum.device.model = %s: allowed is net: there is nothing to convert",
			model != NULL ? model : "(not given)");
		return RC_NOTFOUND;
	}
	config_totem(&items, &of, &problems);
	c->token_ms = of.policy.token_ms;
	c->consensus_ms = of.policy.consensus_ms;
	take_algorithm(&items, &of, c);
	take_host(&items, c);
	take_heuristics(&items, c);
	times_suggest(c->token_ms, c->consensus_ms, 0, &suggestion);
	take_time(&items, DEVICE "timeout", suggestion.policy.timeout_ms, c);
	take_time(&items, DEVICE "sync_timeout", suggestion.policy.sync_timeout_ms, c);
	take_rest(&items, c);
	return RC_OK;
}
