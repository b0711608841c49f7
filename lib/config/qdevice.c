/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The keys of corosync-qdevice, for a pair whose arbiter is a corosync-qnetd. */
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/util.h"
#include "config/parser.h"
#include "model/kind.h"
#include "sys/checkrun.h"

/* The values of a switch of corosync-qdevice. Some switches have a third word. */
enum net_switch { NET_OFF = 0, NET_ON, NET_THIRD };

static_assert((int)NET_THIRD == (int)NET_TLS_REQUIRED, "tls is read as a switch");

static bool model_is(const struct config_items *items, const char *name)
{
	const char *model = config_find(items, DEVICE "model");

	return model != nullptr && strcmp(model, name) == 0;
}

bool config_model_is_net(const struct config_items *items)
{
	return model_is(items, "net");
}

bool config_model_is_supported(const struct config_items *items)
{
	return model_is(items, "qarb") || config_model_is_net(items);
}

/* Also a key that is misspelt after these words means that an arbiter was intended. */
static bool net_key_names_arbiter(const char *key)
{
	FOR_EACH_KIND (k) {
		const char *name = config_keys[k->key].name;

		if (k->has_slots && strncmp(key, name, strlen(name)) == 0)
			return true;
	}
	return strncmp(key, QARB "arbiter", strlen(QARB "arbiter")) == 0;
}

bool config_suits_qdevice(const struct config_items *items)
{
	for (uint32_t i = 0; i < items->count; i++)
		if (net_key_names_arbiter(items->item[i].key))
			return false;
	return config_model_is_net(items);
}

enum cold_start config_default_cold_start(const struct config_items *items)
{
	if (config_suits_qdevice(items))
		return COLD_START_LAST;
	return (enum cold_start)config_keys[KEY_cold_start].fallback;
}

bool config_names_winner(const struct config_items *items)
{
	const char *key = config_suits_qdevice(items) ? DEVICE "net.tie_breaker"
						      : QARB "tie_breaker";
	const char *tie_breaker = config_find(items, key);

	return tie_breaker != nullptr && strcmp(tie_breaker, "lowest") != 0;
}

bool config_workload_is_auto(const struct config_items *items)
{
	const char *workload = config_find(items, QARB "workload");

	if (workload != nullptr)
		return strcmp(workload, "auto") == 0;
	return config_suits_qdevice(items) && !config_names_winner(items);
}

/* in: third, the word for NET_THIRD, or nullptr. */
static enum net_switch net_switch(struct config_parser *p, enum config_key_id id, const char *third,
				  enum net_switch fallback)
{
	static const char *const words[] = { "off", "on", "no", "yes", "0", "1" };
	const char *text = config_text(p, id);

	if (text == nullptr)
		return fallback;
	for (size_t i = 0; i < ARRAY_SIZE(words); i++)
		if (strcasecmp(text, words[i]) == 0)
			return i % 2 == 0 ? NET_OFF : NET_ON;
	if (third != nullptr && strcasecmp(text, third) == 0)
		return NET_THIRD;
	config_complain(p, id, "must be one of off, on%s%s", third != nullptr ? ", " : "",
			third != nullptr ? third : "");
	return fallback;
}

/* These features need the slots of a disk or a witness. Each is off if its member is 0. */
static void net_refuse_slots(struct config_parser *p)
{
	static const enum config_key_id features[] = { KEY_evict_on_score, KEY_on_loss,
						       KEY_end_consensus };

	for (size_t i = 0; i < ARRAY_SIZE(features); i++) {
		const struct config_key *k = &config_keys[features[i]];

		if (config_text(p, features[i]) != nullptr && config_key_get(k, p->c) != 0)
			config_complain(p, features[i], "must be %s, or left out: " NEEDS_WITNESS,
					config_key_word(features[i], 0));
		config_key_set(k, p->c, 0);
	}
	if (config_text(p, KEY_cold_start) == nullptr)
		p->c->policy.cold_start = config_default_cold_start(p->items);
	if (p->c->policy.cold_start == COLD_START_ALL)
		config_complain(p, KEY_cold_start, "must be any or last: " NEEDS_WITNESS);
	if (p->c->watchdog[0] != 0)
		config_complain(p, KEY_watchdog, "must be off, or left out: " NEEDS_WITNESS);
}

void config_take_net(struct config_parser *p)
{
	static const enum config_key_id doubles[] = { KEY_algorithm, KEY_tie_breaker };
	struct policy *y = &p->c->policy;

	kind_add_to_policy(&arbiter_kinds[ARBITER_QNETD], 0, y);
	/* With the unchanged file of corosync-qdevice, no node is fenced that was not before. */
	if (!p->c->evict_is_set)
		y->evict = false;
	y->algorithm = config_value(p, KEY_net_algorithm);
	y->keep_active = net_switch(p, KEY_net_keep_active, nullptr, NET_ON) == NET_ON;
	for (size_t i = 0; i < ARRAY_SIZE(doubles); i++)
		if (config_text(p, doubles[i]) != nullptr)
			config_complain(p, doubles[i],
					"must be left out: with a qnetd, this key belongs in the "
					"section net");
	if (p->c->nodes.count > QNETD_NODES_MAX)
		config_problem(p->problems,
			       "nodelist.node = (%u nodes): must be at most two: " NEEDS_WITNESS
			       ", or keep corosync-qdevice",
			       p->c->nodes.count);
	if (config_text(p, KEY_cluster_name) == nullptr)
		config_complain(p, KEY_cluster_name,
				"must be given: a qnetd tells its clusters apart by their names");
	net_refuse_slots(p);
}

static bool net_host_is_valid(const char *host)
{
	size_t length = strspn(host, LETTERS_AND_DIGITS ".:%_-");

	return host[length] == 0 && length != 0 && length < NET_HOST_SIZE;
}

void config_take_qnetd(struct config_parser *p)
{
	struct config *c = p->c;
	struct net_config *net = &c->net;
	const char *host = config_text(p, KEY_net_host);
	bool ipv6;

	net->port = config_value(p, KEY_net_port);
	net->tls = (enum net_tls)net_switch(p, KEY_net_tls, "required", NET_ON);
	net->connect_timeout_ms = config_value(p, KEY_net_connect_timeout);
	net->ip_version = config_value(p, KEY_net_ip_version);
	if (net->ip_version != 0 && net->ip_version != 4 && net->ip_version != 6)
		config_complain(p, KEY_net_ip_version, "must be 4, 6, or 0 for both");
	if (host == nullptr || !net_host_is_valid(host)) {
		config_complain(p, KEY_net_host,
				"must be the name or the address of the machine that runs "
				"corosync-qnetd, in at most %zu characters",
				sizeof(net->host) - 1);
		return;
	}
	ipv6 = strchr(host, ':') != nullptr;
	(void)snprintf(net->host, sizeof(net->host), "%s", host);
	(void)snprintf(c->arbiter[0].name, sizeof(c->arbiter[0].name), "qnetd");
	(void)snprintf(c->arbiter[0].device, sizeof(c->arbiter[0].device), QNETD_SCHEME "%s%s%s:%u",
		       ipv6 ? "[" : "", host, ipv6 ? "]" : "", net->port);
	c->policy.arbiter_count = 1;
}

/* The times that corosync-qdevice gives its heuristics. There are regular runs even with the mode
 * sync, because health needs them, and so does a split in which corosync cannot wait. */
static void net_take_exec_times(struct config_parser *p, enum net_switch mode,
				struct check_config *k)
{
	k->tko = 1;
	k->split_timeout_ms = config_value(p, KEY_exec_sync_timeout);
	k->timeout_ms = mode == NET_ON ? config_value(p, KEY_exec_timeout) : k->split_timeout_ms;
	k->interval_ms = config_value(p, KEY_exec_interval);
}

static void net_take_exec(struct config_parser *p, const struct check_config *times)
{
	struct heuristics *h = &p->c->heuristics;
	struct check_config k = *times;
	char line[2 * CHECK_PROGRAM_SIZE];
	bool line_fits;

	(void)argwords_from_qdevice(config_text(p, KEY_exec_command), line, sizeof(line));
	/* A name that is cut off gets a number, so that it stays unique. */
	if ((size_t)snprintf(k.name, sizeof(k.name), CHECK_EXEC_PREFIX "%s", p->section) >=
	    sizeof(k.name))
		(void)snprintf(k.name, sizeof(k.name), CHECK_EXEC_PREFIX "%.46s~%u", p->section,
			       h->count);
	line_fits = (size_t)snprintf(k.program, sizeof(k.program), "%s", line) < sizeof(k.program);
	if (h->count == CHECKS_MAX)
		config_complain(p, KEY_exec_command, "there must be at most %d checks", CHECKS_MAX);
	else if (line[0] == 0 || !line_fits)
		config_complain(p, KEY_exec_command,
				"must be a program with its arguments, in at most %zu characters",
				sizeof(k.program) - 1);
	else
		memcpy(&h->check[h->count++], &k, sizeof(k));
}

void config_take_execs(struct config_parser *p)
{
	enum net_switch mode = net_switch(p, KEY_exec_mode, "sync", NET_OFF);
	bool has_own_checks = p->c->heuristics.count != 0;
	struct check_config times;
	uint32_t at = 0;

	if (mode == NET_OFF)
		return;
	p->c->policy.only_rechecks_rank = mode != NET_ON && !has_own_checks;
	memset(&times, 0, sizeof(times));
	times.score = 1;
	net_take_exec_times(p, mode, &times);
	/* corosync-qdevice ignores a key whose name is empty or has a dot. */
	while (config_next_name(p->items, DEVICE "heuristics.exec_", &at, p->section,
				sizeof(p->section)))
		if (p->section[0] != 0 && config_text(p, KEY_exec_command) != nullptr)
			net_take_exec(p, &times);
}
