/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Warns of settings that are valid but not recommended. */
#include <fnmatch.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "model/timing.h"
#include "config/config_check.h"
#include "wire/witnessaddr.h"

#define QUORUM "quorum."

static void warn_of_votes(const struct config_items *items, const struct config *c,
			  struct config_problems *w)
{
	const char *expected = config_find(items, QUORUM "expected_votes");
	bool unequal = false;
	uint32_t total = 0;

	for (uint32_t i = 0; i < c->nodes.count; i++) {
		total += c->nodes.votes[i];
		unequal = unequal || c->nodes.votes[i] != c->nodes.votes[0];
		if (c->nodes.votes[i] == 0)
			config_problem(w,
				       "nodelist.node.quorum_votes = 0: node %u never counts when "
				       "partitions are compared",
				       c->nodes.node_id[i]);
	}
	if (unequal)
		config_problem(w,
			       "nodelist.node.quorum_votes = (unequal): the partition with more "
			       "votes wins, not the one with more nodes; qarbctl explain shows it");
	if (c->policy.algorithm == ALGORITHM_FFSPLIT && total % 2 != 0)
		config_problem(w,
			       QARB "algorithm = ffsplit: %u votes have no halves: the device "
				    "decides nothing that a majority does not",
			       total);
	if (expected != NULL)
		config_problem(w,
			       QUORUM "expected_votes = %s: leave it out: it follows from the "
				      "node list and the device",
			       expected);
}

/* Each invalid name has its own line. All nodes without a name share one line. */
static void warn_of_names(const struct config_items *items, const struct config *c,
			  struct config_problems *w)
{
	char unnamed[NODES_MAX * 12] = "";
	char position[CONFIG_KEY_SIZE];
	char name[NAME_SIZE];
	size_t length = 0;
	uint32_t at = 0;
	uint32_t count = 0;

	while (config_next_name(items, "nodelist.node.", &at, position, sizeof(position))) {
		char key[CONFIG_KEY_SIZE + 64];
		const char *given;
		const char *id;

		(void)snprintf(key, sizeof(key), "nodelist.node.%s.nodeid", position);
		id = config_find(items, key);
		(void)snprintf(key, sizeof(key), "nodelist.node.%s.name", position);
		given = config_find(items, key);
		if (given != NULL && given[0] != 0 && !config_copy_name(name, sizeof(name), given))
			config_problem(w,
				       "%s = %s: not used: a name has up to %d characters without "
				       "blanks: this node cannot be evicted",
				       key, given, NAME_SIZE - 1);
		else if ((given == NULL || given[0] == 0) && id != NULL && length < sizeof(unnamed))
			length += (size_t)snprintf(unnamed + length, sizeof(unnamed) - length,
						   "%s%s", count++ == 0 ? "" : ",", id);
	}
	if (count != 0 && c->policy.evict && c->nodes.count > 1)
		config_problem(w,
			       "nodelist.node.name = (not given): node%s %s cannot be evicted: "
			       "give the name that Pacemaker knows the node by (crm_node -n)",
			       count == 1 ? "" : "s", unnamed);
}

/* A name or number in an order must mean only one node. */
static void warn_of_twins(const struct config *c, struct config_problems *w)
{
	for (uint32_t i = 0; i < c->nodes.count; i++) {
		uint64_t number = 0;

		for (uint32_t k = 0; k < i; k++)
			if (c->node_name[i][0] != 0 &&
			    strcmp(c->node_name[i], c->node_name[k]) == 0)
				config_problem(w,
					       "nodelist.node.name = %s: nodes %u and %u have it: "
					       "commands that name it are refused",
					       c->node_name[i], c->nodes.node_id[k],
					       c->nodes.node_id[i]);
		if (!config_number(c->node_name[i], UINT32_MAX, &number))
			continue;
		for (uint32_t k = 0; k < c->nodes.count; k++)
			if (k != i && c->nodes.node_id[k] == number)
				config_problem(
					w,
					"nodelist.node.name = %s: node %u has it, and it is the id "
					"of node %u: commands that name it are refused",
					c->node_name[i], c->nodes.node_id[i], c->nodes.node_id[k]);
	}
}

static void warn_of_starts(const struct config_items *items, const struct config *c,
			   struct config_problems *w)
{
	const char *wait = config_find(items, QUORUM "wait_for_all");

	if (!config_is_off(wait))
		config_problem(w,
			       QUORUM
			       "wait_for_all = %s: after any loss of quorum, however short, a "
			       "node has no quorum until all others are up, and the cluster "
			       "does not start while the arbiter is down: use cold_start "
			       "in the section qarb instead",
			       wait);
	if (c->nodes.count == 1)
		config_problem(w, "nodelist.node = (one): a single node needs no arbiter");
}

/* Do a and b name the same host? A name without a domain is the same as that name in any domain. */
static bool warn_same_host(const char *a, const char *b)
{
	size_t length = strlen(a) < strlen(b) ? strlen(a) : strlen(b);

	if (length == 0 || strncasecmp(a, b, length) != 0)
		return false;
	return a[length] == b[length] ||
	       (memchr(a, '.', length) == NULL && (a[length] == '.' || b[length] == '.'));
}

/* Only the texts are compared: the daemon must not wait for the name service here. */
static void warn_of_witness_on_node(const struct config_items *items, const char *name,
				    const struct witness_address *a, struct config_problems *w)
{
	for (uint32_t i = 0; i < items->count; i++) {
		const struct config_item *item = &items->item[i];

		if (fnmatch("nodelist.node.*.name", item->key, 0) != 0 &&
		    fnmatch("nodelist.node.*.ring?_addr", item->key, 0) != 0)
			continue;
		for (uint32_t k = 0; k < a->host_count; k++) {
			if (!warn_same_host(a->host[k], item->value))
				continue;
			config_problem(w,
				       QARB
				       "arbiter.%s.host = %s: this is a node of the cluster: "
				       "if it dies, the witness is lost too, and the other "
				       "nodes may lose quorum: use a machine outside the cluster",
				       name, a->host[k]);
			return;
		}
	}
}

static void warn_of_arbiters(const struct config_items *items, const struct config *c,
			     struct config_problems *w)
{
	uint32_t count = c->policy.arbiter_count;

	if (count == 0)
		config_problem(w, QARB "arbiter = (none): every node votes \"no\" until one is "
				       "configured");
	else if (count % 2 == 0)
		config_problem(w, QARB "arbiter = (%u): they tolerate no more failures than %u",
			       count, count - 1);
	for (uint32_t i = 0; i < count; i++) {
		const char *device = c->arbiter[i].device;
		struct witness_address a;
		bool witness = witnessaddr_parse(device, &a) == NULL;

		if (witness)
			warn_of_witness_on_node(items, c->arbiter[i].name, &a, w);
		if (witness && !a.tls)
			config_problem(w,
				       QARB "arbiter.%s.tls = off: whoever reaches the witness can "
					    "take the vote of any node",
				       c->arbiter[i].name);
		if (strncmp(device, "/dev/sd", 7) == 0 || strncmp(device, "/dev/nvme", 9) == 0 ||
		    strncmp(device, "/dev/dm-", 8) == 0)
			config_problem(w,
				       QARB
				       "arbiter.%s.device = %s: the name may be another "
				       "disk's after a restart: use /dev/disk/by-id or a label",
				       c->arbiter[i].name, device);
	}
}

/* From the death of a node to the vote, at most. The takeover time begins with the next read, and
 * the disk accesses of the decision get one more interval. */
static uint64_t warn_decided_ms(const struct policy *y)
{
	struct timings t = timing_of(y);

	return timing_takeover_ms(&t) + 2 * (uint64_t)y->interval_ms;
}

/* votequorum's default times are much longer than an arbiter needs.
 * returns: whether such a default is in force and was reported. */
static bool warn_of_missing_times(const struct config_items *items, const struct policy *y,
				  unsigned long long x, struct config_problems *w)
{
	bool timeout = config_find(items, QUORUM "device.timeout") != NULL;
	bool sync = config_find(items, QUORUM "device.sync_timeout") != NULL;
	char taken[80];
	char write[80];

	if (timeout && sync)
		return false;
	(void)snprintf(taken, sizeof(taken), "%u", timeout ? y->sync_timeout_ms : y->timeout_ms);
	(void)snprintf(write, sizeof(write), "%stimeout: %u", timeout ? "sync_" : "",
		       timeout ? y->dead_ms : y->dead_ms / 2);
	if (!timeout && !sync) {
		(void)snprintf(taken, sizeof(taken), "%u, and %u for sync_timeout", y->timeout_ms,
			       y->sync_timeout_ms);
		(void)snprintf(write, sizeof(write), "timeout: %u and sync_timeout: %u",
			       y->dead_ms / 2, y->dead_ms);
	}
	config_problem(w,
		       QUORUM "device.%stimeout = (not given): corosync then takes %s, so that a "
			      "takeover from a dead node takes %llu.%llu s%s: write %s",
		       timeout ? "sync_" : "", taken, x / 1000, x % 1000 / 100,
		       warn_decided_ms(y) > timing_quorum_kept_ms(y)
			       ? ", and a survivor can lose quorum"
			       : "",
		       write);
	return true;
}

/* Does the vote come too late after a node has died? Name the key that is the cause.
 * returns: whether it does. */
static bool warn_of_late_vote(const struct policy *y, struct config_problems *w)
{
	struct policy plain = *y;
	struct timings t = timing_of(y);
	unsigned long long x = timing_takeover_ms(&t);
	unsigned long long decided = warn_decided_ms(y);
	unsigned long long kept = timing_quorum_kept_ms(y);
	const char *harm = x > kept ? "loses" : "can lose";

	plain.heartbeat_ms = 0;
	if (decided <= timing_quorum_kept_ms(&plain)) {
		if (y->heartbeat_ms == 0 || decided <= timing_ring_ms(y))
			return false;
		config_problem(
			w,
			"totem.heartbeat_failures_allowed = (a timer of %u ms): the next "
			"membership can form %llu ms after a node dies, but the vote takes up "
			"to %llu ms: a survivor %s quorum for a while%s: remove the key",
			y->heartbeat_ms, (unsigned long long)timing_ring_ms(y), decided, harm,
			decided > kept ? "" : " if the machine is busy");
		return true;
	}
	plain.consensus_ms = y->token_ms + y->token_ms / 5;
	if (decided <= timing_quorum_kept_ms(&plain))
		config_problem(
			w,
			"totem.consensus = %u: corosync waits for the vote until %llu ms after "
			"a node dies, but the vote takes up to %llu ms: a survivor %s quorum "
			"for a while: leave the key out, or see qarbctl timing --suggest",
			y->consensus_ms, kept, decided, harm);
	else
		config_problem(
			w,
			"X = %llu ms: the takeover time is longer than corosync allows: it "
			"waits for the vote only until %llu ms after a node dies: a survivor "
			"%s quorum for a while: see qarbctl timing --suggest",
			x, kept, harm);
	return true;
}

bool config_warn_quorum(const struct policy *y, struct config_problems *warnings)
{
	struct timings t = timing_of(y);

	if (warn_of_late_vote(y, warnings))
		return true;
	/* With the suggested times, the takeover time is 1.7 tokens, and 0.7 with the shortest
	 * consensus. */
	if (y->token_ms <= timing_takeover_ms(&t) * 3 / 2 || y->dead_ms == DEAD_MS_MAX)
		return false;
	config_problem(
		warnings,
		"totem.token = %u: the times of qarb suit a shorter token: a node that needs "
		"the vote loses quorum if it pauses for %u ms (timeout), although totem "
		"tolerates that: see qarbctl timing --suggest",
		y->token_ms, y->timeout_ms);
	return true;
}

static void warn_of_times(const struct config_items *items, const struct config *c,
			  struct config_problems *w)
{
	struct timings t = timing_of(&c->policy);
	unsigned long long x = timing_takeover_ms(&t);
	unsigned long long detection = timing_detection_ms(&c->policy);

	if (x > detection && warn_of_missing_times(items, &c->policy, x, w))
		return;
	if (!config_warn_quorum(&c->policy, w) && x > detection)
		config_problem(w,
			       "X = %llu ms: the takeover time is longer than the %llu ms after "
			       "which corosync notices a dead node: each failover takes longer: "
			       "see qarbctl timing",
			       x, detection);
}

/* corosync considers a link broken after half a token without an answer, and the threads that
 * answer have no real-time priority. With a token of 300 ms busy machines lost links that
 * were intact. */
static void warn_of_links(const struct config_items *items, const struct config *c,
			  struct config_problems *w)
{
	enum { TOKEN_MS = 1000, INTERVAL_MS = 250, TIMEOUT_MS = 1000 };
	static const char key[] = ".knet_ping_timeout";
	const char *transport = config_find(items, "totem.transport");
	uint32_t half_ms = c->policy.token_ms / 2;

	if (c->policy.token_ms >= TOKEN_MS || c->nodes.count < 2 ||
	    (transport != NULL && strcmp(transport, "knet") != 0))
		return;
	for (uint32_t i = 0; i < items->count; i++) {
		const char *end = strstr(items->item[i].key, key);
		uint64_t n = 0;

		/* A running corosync shows the value in force, even if none was configured. */
		if (end != NULL && end[sizeof(key) - 1] == 0 &&
		    config_number(items->item[i].value, UINT32_MAX, &n) && n != half_ms)
			return;
	}
	config_problem(w,
		       "totem.interface.knet_ping_timeout = (not given): with a token of %u ms a "
		       "link that does not answer for %u ms counts as broken, which happens on a "
		       "busy machine: with one link write %d, and %d for knet_ping_interval; with "
		       "several raise totem.token to %d",
		       c->policy.token_ms, half_ms, TIMEOUT_MS, INTERVAL_MS, TOKEN_MS);
}

/* With three arbiters one may fail. With fewer, the failure of one affects all nodes. */
static void warn_of_ends(const struct config *c, struct config_problems *w)
{
	enum self_act on_loss = c->policy.on_loss;

	if (c->policy.arbiter_count > 2)
		return;
	if (c->watchdog[0] != 0)
		config_problem(w,
			       QARB "watchdog = %s: if the shared disk fails, every node is reset: "
				    "three arbiters tolerate the loss of one",
			       c->watchdog);
	if (on_loss != SELF_NOTHING)
		config_problem(w,
			       QARB "on_loss = %s: if the shared disk fails, every node does it at "
				    "once: three arbiters tolerate the loss of one",
			       self_act_text(on_loss));
}

/* corosync merges two sections of the same name. */
static void warn_of_twice(const struct config_items *items, struct config_problems *w)
{
	const char *key = items->twice;
	const char *advice = strstr(key, ".arbiter.") != NULL
				     ? "two arbiters need two names"
				     : "delete the old one, or the old section";

	if (key[0] != 0)
		config_problem(w, "%s = %s: given twice: the last one counts; %s", key,
			       config_find(items, key), advice);
}

void config_warn(const struct config_items *items, const struct config *c,
		 struct config_problems *warnings)
{
	const struct policy *y = &c->policy;

	warnings->count = 0;
	warn_of_twice(items, warnings);
	config_warn_strays(items, warnings);
	warn_of_votes(items, c, warnings);
	warn_of_names(items, c, warnings);
	warn_of_twins(c, warnings);
	warn_of_starts(items, c, warnings);
	warn_of_arbiters(items, c, warnings);
	warn_of_times(items, c, warnings);
	warn_of_links(items, c, warnings);
	warn_of_ends(c, warnings);
	if (y->evict && y->evict_after_ms < timing_detection_ms(y))
		config_problem(warnings,
			       QARB "evict_after_ms = %u: no silent node is evicted before totem "
				    "would give it up, after %llu ms: leave it out, or raise it",
			       y->evict_after_ms, (unsigned long long)timing_detection_ms(y));
	if (c->scheduler == SCHEDULER_OTHER)
		config_problem(warnings, QARB "scheduler = other: on a busy machine heartbeats "
					      "come late, which costs the vote");
	if (y->tie_breaker == TIE_NODE && c->nodes.count > 2)
		config_problem(warnings,
			       QARB "tie_breaker = %u: names one of %u nodes: if it is in neither "
				    "of two equal partitions, the lowest node id decides",
			       y->tie_node_id, c->nodes.count);
	if (c->cluster_name[0] == 0)
		config_problem(warnings,
			       "totem.cluster_name = (not given): disks of other clusters without "
			       "a name would be accepted");
}
