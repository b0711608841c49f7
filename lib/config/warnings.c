/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Warns of settings that are valid but not recommended. */
#include <fnmatch.h>
#include <string.h>

#include "arbiter/address.h"
#include "base/number.h"
#include "config/parser.h"
#include "config/harm.h"
#include "rules/timing.h"
#include "wire/logline.h"

/* With a qnetd, cold_start covers only promoted roles. With lms, this is a harmful setting. */
static void warn_of_wait_for_all(struct config_parser *p, const struct policy *y)
{
	const char *wait = config_text(p, KEY_wait_for_all);

	if (wait == nullptr || strcmp(wait, "0") == 0)
		return;
	if (!policy_has_slots(y) && y->algorithm == ALGORITHM_LMS)
		return;
	config_complain(
		p, KEY_wait_for_all,
		"after any loss of quorum, however short, a node has no quorum until all "
		"others are up, and the cluster does not start while the arbiter is down; %s",
		policy_has_slots(y) ? "use cold_start in the section qarb instead"
				    : "a witness has cold_start instead");
}

static void warn_of_votes(struct config_parser *p, const struct config *c)
{
	uint32_t total = config_total_votes(c);
	bool equal = true;

	for (uint32_t i = 0; i < c->nodes.count; i++) {
		equal = equal && c->nodes.votes[i] == c->nodes.votes[0];
		if (c->nodes.votes[i] == 0)
			config_problem(p->problems,
				       "nodelist.node.quorum_votes = 0: node %u never counts when "
				       "partitions are compared",
				       c->nodes.node_id[i]);
	}
	if (config_is_alone(p->items))
		config_complain(
			p, KEY_device_votes,
			"one node has quorum by itself, and the arbiter decides nothing; when "
			"another node or the arbiter is back, run 'qarbctl alone --undo' there");
	else if (!equal)
		config_problem(p->problems,
			       "nodelist.node.quorum_votes = (unequal): the partition with more "
			       "votes wins, not the one with more nodes; see qarbctl explain");
	if (c->policy.algorithm == ALGORITHM_FFSPLIT && total % 2 != 0 &&
	    policy_has_slots(&c->policy))
		config_complain(p, KEY_algorithm,
				"%u votes cannot split into equal halves, so the device never "
				"decides anything; run 'qarbctl set algorithm=lms' to let a last "
				"node go on, or 'qarbctl remove --no-device'",
				total);
	if (config_text(p, KEY_expected_votes) != nullptr)
		config_complain(p, KEY_expected_votes, "leave it out, because corosync derives it");
	warn_of_wait_for_all(p, &c->policy);
	if (c->nodes.count == 1)
		config_problem(p->problems,
			       "nodelist.node = (one): a single node needs no arbiter");
}

/* Each invalid name has its own line. All nodes without a name share one line. */
static void warn_of_names(struct config_parser *p, const struct config *c)
{
	char ids[SENTENCE_SIZE] = "";

	for (uint32_t at = 0; config_next_section(p, "nodelist.node.", &at);) {
		const char *given = config_text(p, KEY_node_name),
			   *id = config_text(p, KEY_node_id);

		if (given == nullptr || given[0] == 0)
			sentence_add(ids, "%s%s", ids[0] != 0 ? "," : "", id != nullptr ? id : "?");
		else if (!name_is_valid(given))
			config_complain(p, KEY_node_name,
					"a node with this name cannot be evicted; use a name of at "
					"most %d characters without blanks",
					NAME_SIZE - 1);
	}
	if (ids[0] != 0 && c->policy.evict && c->nodes.count > 1)
		config_problem(p->problems,
			       "nodelist.node.name = (not given): node%s %s cannot be evicted; set "
			       "the name that Pacemaker uses for the node (crm_node -n)",
			       strchr(ids, ',') != nullptr ? "s" : "", ids);
}

/* A name or number in a command must identify exactly one node. */
static void warn_of_ambiguous_names(const struct config *c, struct config_problems *w)
{
	for (uint32_t i = 0; i < c->nodes.count; i++) {
		const char *name = c->node_name[i];
		const uint32_t *id = c->nodes.node_id;
		uint64_t number = 0;

		(void)number_read(name, UINT32_MAX, &number);
		for (uint32_t k = 0; k < c->nodes.count; k++) {
			if (k < i && name[0] != 0 && strcmp(name, c->node_name[k]) == 0)
				config_problem(w,
					       "nodelist.node.name = %s: nodes %u and %u have this "
					       "name, so commands that use it are refused",
					       name, id[k], id[i]);
			if (k != i && id[k] == number)
				config_problem(
					w,
					"nodelist.node.name = %s: the name of node %u is the id of "
					"node %u, so commands that use it are refused",
					name, id[i], id[k]);
		}
	}
}

static bool warn_is_kernel_name(const char *device)
{
	return strncmp(device, "/dev/sd", 7) == 0 || strncmp(device, "/dev/nvme", 9) == 0 ||
	       strncmp(device, "/dev/dm-", 8) == 0;
}

static void warn_of_arbiter(const struct arbiter_config *a, struct config_problems *w)
{
	if (warn_is_kernel_name(a->device))
		config_problem(w,
			       QARB "arbiter.%s.device = %s: this name may refer to another disk "
				    "after a reboot; use /dev/disk/by-id or a label",
			       a->name, a->device);
	if (!address_of(a).lacks_tls)
		return;
	if (kind_of(a->device)->section_keys == KEY_OF_URL)
		config_problem(w,
			       QARB "arbiter.%s.url = %s: anyone on the way to the store can take "
				    "the vote of any node; use https",
			       a->name, a->device);
	else
		config_problem(w,
			       QARB "arbiter.%s.tls = off: anyone who can reach the witness can "
				    "take the vote of any node",
			       a->name);
}

static void warn_of_arbiters(const struct config_items *items, const struct config *c,
			     struct config_problems *w)
{
	const char *tie = config_find(items, DEVICE "net.tie_breaker");
	bool net_with_slots = c->model_net && policy_has_slots(&c->policy);
	bool bars_qdevice = tie != nullptr && strcmp(tie, "qarb") == 0;
	uint32_t count = c->policy.arbiter_count;

	if (count == 0)
		config_problem(w, QARB
			       "arbiter = (none): every node votes \"no\" until one is configured");
	else if (count % 2 == 0)
		config_problem(w,
			       QARB "arbiter = (%u): an even number of arbiters tolerates no more "
				    "failures than %u",
			       count, count - 1);
	for (uint32_t i = 0; i < count; i++)
		warn_of_arbiter(&c->arbiter[i], w);
	if (net_with_slots && !bars_qdevice)
		config_problem(
			w,
			DEVICE
			"net.tie_breaker = %s: a node that runs corosync-qdevice could get a "
			"second quorum from the qnetd; set it to qarb, which that program refuses",
			tie != nullptr ? tie : "(not given)");
}

/* The longest time from the death of a node to the vote: one interval until the next read, the
 * takeover time, and one interval for the decision's disk accesses. */
static uint64_t warn_decided_ms(const struct policy *y)
{
	return timing_own_takeover_ms(y) + 2 * (uint64_t)y->interval_ms;
}

/* A file does not show whether the long wait will apply.  returns: the condition, if that matters.
 */
static const char *warn_unless_waiting(const struct policy *y)
{
	struct policy waiting = *y;

	waiting.wait_ms = STRETCH_MS;
	if (y->wait_ms != 0 || warn_decided_ms(y) > timing_quorum_kept_ms(&waiting))
		return "";
	return "unless Pacemaker fences first, ";
}

/* votequorum's default times are much longer than an arbiter needs.
 * returns: whether such a default is in force and was reported. */
static bool warn_of_missing_times(const struct config_items *items, const struct policy *y,
				  unsigned long long takeover, struct config_problems *w)
{
	bool timeout = config_find(items, DEVICE "timeout") != nullptr;
	char harm[SENTENCE_SIZE] = "";

	if (timeout && config_find(items, DEVICE "sync_timeout") != nullptr)
		return false;
	if (warn_decided_ms(y) > timing_quorum_kept_ms(y))
		sentence_add(harm, ", and %sa survivor can lose quorum", warn_unless_waiting(y));
	config_problem(w,
		       DEVICE
		       "%stimeout = (not given): corosync then uses timeout %u and sync_timeout "
		       "%u, so a takeover from "
		       "a dead node takes %llu.%llu s%s; set timeout: %u and sync_timeout: %u",
		       timeout ? "sync_" : "", y->timeout_ms, y->sync_timeout_ms, takeover / 1000,
		       takeover % 1000 / 100, harm, y->dead_ms / 2, y->dead_ms);
	return true;
}

/* Does the vote come too late after a node has died? If so, add a warning that names the
 * responsible key. */
static bool warn_of_late_vote(const struct policy *y, struct config_problems *w)
{
	struct policy plain = *y;
	unsigned long long takeover = timing_own_takeover_ms(y);
	unsigned long long decided = warn_decided_ms(y);
	unsigned long long kept = timing_quorum_kept_ms(y);
	const char *harm = takeover > kept ? "loses" : "can lose";
	const char *unless = warn_unless_waiting(y);

	if (y->wait_ms != 0 && decided <= kept)
		return false;
	plain.heartbeat_ms = 0;
	if (decided <= timing_quorum_kept_ms(&plain)) {
		if (y->heartbeat_ms == 0 || decided <= timing_ring_ms(y))
			return false;
		config_problem(
			w,
			"totem.heartbeat_failures_allowed = (a timer of %u ms): the next "
			"membership can form %llu ms after a node dies, but the vote takes up to "
			"%llu ms, so %sa survivor %s quorum for a while%s; remove the key",
			y->heartbeat_ms, (unsigned long long)timing_ring_ms(y), decided, unless,
			harm, decided > kept ? "" : " if the machine is busy");
		return true;
	}
	plain.consensus_ms = y->token_ms + y->token_ms / 5;
	if (decided <= timing_quorum_kept_ms(&plain))
		config_problem(
			w,
			"totem.consensus = %u: corosync waits for the vote until %llu ms after a "
			"node dies, but the vote takes up to %llu ms, so %sa survivor %s quorum "
			"for "
			"a while; leave the key out, or see qarbctl timing --suggest",
			y->consensus_ms, kept, decided, unless, harm);
	else
		config_problem(w,
			       "takeover time = %llu ms: longer than corosync allows. It waits for "
			       "the vote only until %llu ms after a node dies, so %sa survivor %s "
			       "quorum for a while; see qarbctl timing --suggest",
			       takeover, kept, unless, harm);
	return true;
}

static bool warn_of_late_qnetd(const struct policy *y, struct config_problems *w)
{
	unsigned long long takeover = timing_qnetd_takeover_ms(y), kept = timing_quorum_kept_ms(y);

	if (takeover <= kept)
		return false;
	config_problem(
		w,
		"totem.token = %u: corosync waits for the vote until %llu ms after a node "
		"dies, but with a qnetd it takes %llu ms, so the survivor loses quorum for a "
		"while; raise the token, or allow the qnetd a heartbeat_interval_min of %d",
		y->token_ms, kept, takeover, QNETD_HEARTBEAT_TUNED_MS);
	return true;
}

bool config_warn_failover(const struct policy *y, struct config_problems *warnings)
{
	bool patient = y->consensus_ms >= 10000 && y->consensus_ms / 5 > y->token_ms;

	if (!policy_has_slots(y))
		return warn_of_late_qnetd(y, warnings);
	if (warn_of_late_vote(y, warnings))
		return true;
	/* The profile fast-patient was undone only in part, or qarbd has refused the key. */
	if (patient && !y->end_consensus) {
		config_problem(warnings,
			       "totem.consensus = %u: end_consensus is off, so each failover takes "
			       "that long; see qarbctl timing --profile=default",
			       y->consensus_ms);
		return true;
	}
	/* With the suggested times, the takeover time is 1.7 tokens, and 0.7 with the shortest
	 * consensus. */
	if (y->token_ms <= timing_own_takeover_ms(y) * 3 / 2 || y->dead_ms == DEAD_MS_MAX)
		return false;
	config_problem(warnings,
		       "totem.token = %u: the times of qarb suit a shorter token. A node that "
		       "needs the vote loses quorum if it pauses for %u ms (timeout), although "
		       "totem tolerates that; see qarbctl timing --suggest",
		       y->token_ms, y->timeout_ms);
	return true;
}

static void warn_of_times(const struct config_items *items, const struct config *c,
			  struct config_problems *w)
{
	unsigned long long takeover = timing_own_takeover_ms(&c->policy);
	unsigned long long detection = timing_detection_ms(&c->policy);

	if (!policy_has_slots(&c->policy)) {
		(void)config_warn_failover(&c->policy, w);
		return;
	}
	if (takeover > detection && warn_of_missing_times(items, &c->policy, takeover, w))
		return;
	if (!config_warn_failover(&c->policy, w) && takeover > detection)
		config_problem(
			w,
			"takeover time = %llu ms: longer than the %llu ms that corosync needs to "
			"notice a dead node, so each failover takes longer; see qarbctl timing",
			takeover, detection);
}

/* corosync considers a link broken after half a token without an answer, and the threads that
 * answer have no real-time priority. With a token of 300 ms, a busy machine loses links that
 * are intact. */
static void warn_of_links(const struct config_items *items, const struct config *c,
			  struct config_problems *w)
{
	enum { TOKEN_MS = 1000 };
	const char *transport = config_find(items, "totem.transport");
	bool knet = transport == nullptr || strcmp(transport, "knet") == 0;
	uint32_t half_ms = c->policy.token_ms / 2;
	uint64_t n = 0;

	if (c->policy.token_ms >= TOKEN_MS || c->nodes.count < 2 || !knet)
		return;
	/* A running corosync also lists the default, half_ms. Treat that as not given. */
	for (const struct config_item *i = items->item; i < items->item + items->count; i++)
		if (fnmatch("*.knet_ping_timeout", i->key, 0) == 0 &&
		    number_read(i->value, UINT32_MAX, &n) && n != half_ms)
			return;
	config_problem(w,
		       "totem.interface.knet_ping_timeout = (not given): with a token of %u ms a "
		       "link that does not answer for %u ms counts as broken, which happens on a "
		       "busy machine. Run 'qarbctl timing --apply'",
		       c->policy.token_ms, half_ms);
}

static void warn_of_rest(struct config_parser *p, const struct config *c)
{
	const struct policy *y = &c->policy;

	if (y->rest_ms == 0)
		return;
	if (!policy_has_slots(y))
		config_complain(p, KEY_rest_ms, "has no effect with a qnetd; remove the key");
	else if (y->outage_ms == 0)
		config_complain(
			p, KEY_rest_ms,
			"has no effect with outage_ms 0, because a rest needs the long lease");
	else if (c->watchdog[0] != 0)
		config_complain(p, KEY_rest_ms,
				"no node rests while a watchdog is armed, which needs every "
				"heartbeat; set the key to 0");
	else if (y->rest_ms <= y->interval_ms)
		config_complain(p, KEY_rest_ms,
				"saves no heartbeat unless it is above %u (interval_ms)",
				y->interval_ms);
}

void config_warn(const struct config_items *items, const struct config *c,
		 struct config_problems *warnings)
{
	struct config_parser p = { .items = items, .problems = warnings };
	const struct policy *y = &c->policy;

	warnings->count = 0;
	/* corosync merges two sections of the same name. */
	if (items->twice[0] != 0)
		config_problem(warnings, "%s = %s: given twice, and only the last one counts; %s",
			       items->twice, config_find(items, items->twice),
			       strstr(items->twice, ".arbiter.") != nullptr
				       ? "two arbiters need two names"
				       : "delete the old key or the old section");
	config_warn_strays(items, warnings);
	warn_of_votes(&p, c);
	warn_of_names(&p, c);
	warn_of_ambiguous_names(c, warnings);
	warn_of_arbiters(items, c, warnings);
	warn_of_times(items, c, warnings);
	warn_of_rest(&p, c);
	warn_of_links(items, c, warnings);
	config_warn_gateway(&p);
	for (enum harm_id id = 0; id < HARM_COUNT; id++)
		harm_warn(id, &(struct harm_facts){ .items = items, .config = c }, warnings);
	if (y->evict && y->evict_after_ms < timing_detection_ms(y))
		config_complain(&p, KEY_evict_after_ms,
				"a silent node is never evicted before totem would declare it "
				"dead, after %llu ms; remove the key, or raise it",
				(unsigned long long)timing_detection_ms(y));
	if (y->evict_on_score && y->fitness_only_ranks)
		config_complain(&p, KEY_evict_on_score,
				"has no effect while a check is named exec_*; rename those that "
				"every node must pass");
	if (c->scheduler == SCHEDULER_OTHER)
		config_complain(&p, KEY_scheduler,
				"on a busy machine heartbeats are late, which costs the vote");
	if (y->tie_breaker == TIE_NODE && c->nodes.count > 2)
		config_complain(&p, KEY_tie_breaker,
				"names one of %u nodes; if that node is in neither of two equal "
				"partitions, the lowest node id decides",
				c->nodes.count);
	if (c->cluster_name[0] == 0)
		config_problem(warnings, "totem.cluster_name = (not given): disks of other "
					 "clusters without a name would be accepted");
}
