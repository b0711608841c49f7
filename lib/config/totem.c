/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The node list and the times of totem, derived in the same way as corosync derives them. */
#include <stdio.h>
#include <string.h>

#include "base/number.h"
#include "config/knet.h"
#include "config/parser.h"

/* returns: whether the node has a valid id. */
static bool config_take_node(struct config_parser *p)
{
	struct config *c = p->c;
	struct nodelist *n = &c->nodes;
	uint32_t votes = config_value(p, KEY_node_votes);
	const char *name = config_text(p, KEY_node_name);
	const char *text = config_text(p, KEY_node_id);
	uint64_t id = 0;
	uint32_t at = 0;

	/* With udp and udpu, corosync derives missing ids from the addresses. */
	if (text == nullptr || !number_read(text, UINT32_MAX, &id) || id == 0) {
		config_complain(p, KEY_node_id,
				"must be a whole number from 1 to 4294967295: every node needs its "
				"own id, which selects its slot on the arbiters%s",
				text == nullptr ? "; in a running cluster, use the ids that "
						  "corosync-quorumtool -l shows"
						: "");
		return false;
	}
	while (at < n->count && n->node_id[at] < id)
		at++;
	if (at < n->count && n->node_id[at] == id) {
		config_complain(p, KEY_node_id, "must be an id that no other node has");
		return false;
	}
	if (n->count == NODES_MAX) {
		config_complain(p, KEY_node_id,
				"there must be at most %d nodes: an arbiter has no more slots",
				NODES_MAX);
		return false;
	}
	for (uint32_t i = n->count++; i > at; i--) {
		n->node_id[i] = n->node_id[i - 1];
		n->votes[i] = n->votes[i - 1];
		memcpy(c->node_name[i], c->node_name[i - 1], NAME_SIZE);
	}
	n->node_id[at] = (uint32_t)id;
	n->votes[at] = votes;
	memset(c->node_name[at], 0, NAME_SIZE);
	if (name != nullptr)
		(void)config_copy_name(c->node_name[at], name);
	return true;
}

const char *config_take_nodes(struct config_parser *p)
{
	const char *own = config_find(p->items, "runtime.votequorum.this_node_id");
	const char *position = config_find(p->items, "nodelist.local_node_pos");
	const char *wrong_id = nullptr;
	uint32_t at = 0, before = p->problems->count;
	uint64_t id = 0;

	while (config_next_name(p->items, "nodelist.node.", &at, p->section, CONFIG_KEY_SIZE))
		if (!config_take_node(p) && wrong_id == nullptr)
			wrong_id = p->problems
					   ->line[min_u32(p->problems->count, CONFIG_PROBLEMS_MAX) -
						  1];
	if (p->c->nodes.count == 0 && p->problems->count == before)
		config_problem(p->problems,
			       "nodelist.node = (none): there must be 1 to %d nodes: a quorum "
			       "device needs a node list",
			       NODES_MAX);
	if (own == nullptr && position != nullptr) {
		(void)snprintf(p->section, sizeof(p->section), "%s", position);
		own = config_text(p, KEY_node_id);
	}
	if (own != nullptr && number_read(own, UINT32_MAX, &id))
		p->c->own_node_id = (uint32_t)id;
	return wrong_id;
}

/* Read a totem key, preferably its runtime value. Invalid values are left to corosync. */
static uint64_t config_totem_number(const struct config_items *items, const char *name,
				    uint64_t fallback)
{
	char key[CONFIG_KEY_SIZE];
	const char *text;
	uint64_t n;

	(void)snprintf(key, sizeof(key), "runtime.config.totem.%s", name);
	text = config_find(items, key);
	if (text == nullptr)
		text = config_find(items, key + strlen("runtime.config."));
	return text != nullptr && number_read(text, CONFIG_MS_MAX, &n) ? n : fallback;
}

/* With heartbeat_failures_allowed, totem has a second timer for the token (corosync.conf(5)). Totem
 * uses that timer only if it is the shorter one.
 * returns: the timeout of that timer, or 0 if it is not used. */
static uint32_t config_heartbeat_ms(const struct config_items *items, uint64_t token_ms)
{
	uint64_t failures = config_totem_number(items, "heartbeat_failures_allowed", 0);
	uint64_t tries = config_totem_number(items, "token_retransmits_before_loss_const", 4);
	uint64_t retransmit_ms = config_totem_number(items, "token_retransmit",
						     token_ms * 5 / (tries * 5 + 1));
	uint64_t ms = failures * retransmit_ms +
		      config_totem_number(items, "max_network_delay", 50);

	return failures != 0 && ms < token_ms ? (uint32_t)ms : 0;
}

static uint32_t config_value_or(struct config_parser *p, enum config_key_id id, uint32_t fallback)
{
	uint32_t value = config_value(p, id);

	return value != 0 ? value : fallback;
}

void config_take_totem(struct config_parser *p)
{
	struct policy *policy = &p->c->policy;
	uint32_t token_ms = config_value(p, KEY_token);
	uint32_t coefficient = config_value(p, KEY_token_coefficient);

	/* corosync.conf(5): the coefficient applies to the third and each further node. */
	if (p->c->nodes.count > 2)
		token_ms += (p->c->nodes.count - 2) * coefficient;
	policy->token_ms = config_value_or(p, KEY_runtime_token, token_ms);
	policy->consensus_ms = config_value_or(p, KEY_consensus,
					       policy->token_ms + policy->token_ms / 5);
	policy->consensus_ms = config_value_or(p, KEY_runtime_consensus, policy->consensus_ms);
	policy->heartbeat_ms = config_heartbeat_ms(p->items, policy->token_ms);
	p->c->links = knet_worst_times(p->items, policy->token_ms);
}

const char *config_totem(const struct config_items *items, struct config *c,
			 struct config_problems *problems)
{
	struct config_parser p = { .items = items, .c = c, .problems = problems };
	const char *wrong_id;

	memset(c, 0, sizeof(*c));
	problems->count = 0;
	wrong_id = config_take_nodes(&p);
	config_take_totem(&p);
	return wrong_id;
}

uint32_t config_total_votes(const struct config *c)
{
	return nodelist_total_votes(&c->nodes);
}
