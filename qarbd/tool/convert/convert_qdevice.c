/* SPDX-License-Identifier: GPL-2.0-or-later */
/* tool: corosync.conf(5) with corosync-qdevice and `model: net`. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/number.h"
#include "shell/config/confile.h"
#include "tool/convert/convert.h"
#include "tool/timing/times.h"

#define DEVICE "quorum.device."
#define NET DEVICE "net."
#define HEURISTICS DEVICE "heuristics."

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

/* in: exec, the key of one command. */
static void take_exec(const struct config_items *items, const struct config_item *exec,
		      struct convert *c)
{
	uint32_t interval_ms = milliseconds(items, HEURISTICS "interval", 0);
	uint32_t timeout_ms = milliseconds(items, HEURISTICS "timeout", 0);
	struct check_config *k = convert_check(c, exec->key + sizeof(HEURISTICS "exec_") - 1,
					       exec->value);
	uint32_t run_ms;

	if (k == NULL)
		return;
	run_ms = convert_run_ms(k);
	if (timeout_ms < run_ms)
		timeout_ms = run_ms > 1000 ? run_ms : 0;
	if (timeout_ms == 0 && interval_ms == 0)
		return;
	k->interval_ms = interval_ms > 100 ? interval_ms : 2000;
	if (timeout_ms > k->interval_ms)
		k->interval_ms = timeout_ms;
	k->timeout_ms = timeout_ms;
	/* One failure was enough before. With a long interval, do not wait for three. */
	if (interval_ms >= 10000)
		k->tko = 1;
}

static void take_heuristics(const struct config_items *items, struct convert *c)
{
	const char *mode = value(items, HEURISTICS "mode", "off");
	struct heuristics *h = &c->heuristics;

	for (uint32_t i = 0; i < items->count; i++) {
		const struct config_item *item = &items->item[i];

		if (strncmp(item->key, HEURISTICS "exec_", sizeof(HEURISTICS "exec_") - 1) != 0)
			continue;
		if (strcasecmp(mode, "off") == 0) {
			convert_note(c, "heuristics: their mode was off: they are left out.");
			return;
		}
		take_exec(items, item, c);
	}
	/* All checks had to pass. */
	h->min_score = h->count > 1 ? h->count : 0;
	if (h->count != 0 && strcasecmp(mode, "sync") == 0)
		convert_note(c, "heuristics: mode: sync ran them when the membership changed. Here "
				"they run "
				"all the time, so that the result is there when it is needed.");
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
		{ "quorum.two_node", "left out: the arbiter takes its place" },
		{ "quorum.auto_tie_breaker", "left out: the arbiter takes its place" },
		{ "quorum.last_man_standing", "left out: algorithm lms does it" },
		{ "quorum.wait_for_all", "left out: with it a lone survivor waits for all nodes" },
	};

	for (size_t i = 0; i < sizeof(notes) / sizeof(notes[0]); i++) {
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
