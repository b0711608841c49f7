/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl status` and `qarbctl why` as JSON or XML. This file nests the objects; most of their
 * fields are rows of model/report/status_fields.h. */
#include "model/config_key.h"
#include "model/kind.h"
#include "qarbctl/health/health.h"
#include "qarbctl/show/show.h"
#include "rules/timing.h"

#define EMIT_FIELD(key, value, about) FIELD(e, key, value, about);
#define EMIT_ROW(kind, ...) STATUS_ROW_##kind(STATUS_SKIP, EMIT_FIELD, STATUS_SKIP, __VA_ARGS__)
#define EMIT_FIELDS(list, record)                                                                  \
	do {                                                                                       \
		[[maybe_unused]] typeof(record) *r = &(record);                                    \
		list(EMIT_ROW)                                                                     \
	} while (0)

static const char *const wait_for_all_words[] = { "off", "on", "waiting" };
static const char *const arbiter_type_words[] = { ARBITER_KINDS(ROW_WORD, ROW_WORD) };
static const char *const workload_words[] = { "off", "agent", "auto" };

/* The value of a configuration key that is one of several words. */
static struct field_value field_key(enum config_key_id id, uint32_t value)
{
	return (struct field_value){ .type = FIELD_TYPE_WORD,
				     .text = config_key_word(id, value),
				     .words = config_keys[id].words,
				     .word_count = config_keys[id].word_count };
}

static void emit_ring(struct emit *e, const struct ring_id *ring)
{
	field_open(e, FIELD_OBJECT, "ring", "ID of a corosync ring.");
	FIELD(e, "node_id", ring->node_id, "ID of the ring's representative.");
	FIELD(e, "seq", ring->seq, "Sequence number of the ring.");
	field_close(e);
}

/* An item is a plain number in JSON, and an element in XML. */
void status_emit_nodes(struct emit *e, const char *key, const struct members *nodes,
		       const char *about)
{
	field_open(e, FIELD_LIST, key, about);
	for (uint32_t i = 0; i < nodes->count; i++) {
		if (e->xml)
			field_open(e, FIELD_OBJECT, "node", "");
		FIELD(e, "node_id", nodes->node_id[i], "A node ID.");
		if (e->xml)
			field_close(e);
	}
	field_close(e);
}

/* A set of slots, as the list of their nodes. */
static void emit_set(struct emit *e, const char *key, const uint32_t *node_of_slot, uint64_t set,
		     const char *about)
{
	struct members nodes = {};

	for (; set != 0; set &= set - 1)
		nodes.node_id[nodes.count++] = node_of_slot[__builtin_ctzll(set)];
	status_emit_nodes(e, key, &nodes, about);
}

static void emit_grant(struct emit *e, const struct agreed_state *v)
{
	const struct grant *g = &v->grant;

	field_open(e, FIELD_OBJECT, "grant", "The grant that was accepted last.");
	FIELD(e, "ballot", g->number.ballot.counter, "Ballot of the leader that proposed it.");
	FIELD(e, "ballot_node_id", g->number.ballot.node_id, "Node ID of that leader.");
	FIELD(e, "k", g->number.k, "Number of the proposal within that ballot.");
	emit_ring(e, &g->ring);
	status_emit_nodes(e, "members", &g->members, "Members of the ring.");
	emit_set(e, "set", v->map.node_id, g->set, "Nodes that have the vote.");
	emit_set(e, "pending", v->map.node_id, v->pending,
		 "Nodes that may still have an old vote.");
	field_close(e);
}

static void emit_latency(struct emit *e, const char *key, const struct ipc_latency *latency)
{
	field_open(e, FIELD_OBJECT, key, "Latency of this node's requests to the arbiter.");
	EMIT_FIELDS(LATENCY_FIELDS, *latency);
	field_close(e);
}

static void emit_arbiter(struct emit *e, const struct ipc_status *s, uint32_t i)
{
	const struct disk_status *d = &s->arb.disk[i];

	field_open(e, FIELD_OBJECT, "arbiter", "One arbiter.");
	EMIT_FIELDS(ARBITER_FIELDS, *d);
	EMIT_FIELDS(DEVICE_FIELDS, s->disk[i]);
	emit_grant(e, &d->accepted);
	field_open(e, FIELD_LIST, "nodes", "All nodes that have a slot.");
	for (uint32_t slot = 0; slot < NODES_MAX; slot++) {
		if (d->peer[slot].node_id == 0)
			continue;
		field_open(e, FIELD_OBJECT, "node", "One node, as its slot shows it.");
		EMIT_FIELDS(PEER_FIELDS, d->peer[slot]);
		emit_ring(e, &d->peer[slot].ring);
		field_close(e);
	}
	field_close(e);
	field_open(e, FIELD_OBJECT, "decision", "The last decision.");
	EMIT_FIELDS(DECISION_FIELDS, d->decision);
	emit_ring(e, &d->decision.ring);
	emit_set(e, "set", d->accepted.map.node_id, d->decision.set, "Nodes that got the vote.");
	field_close(e);
	emit_latency(e, "write", &s->disk[i].write);
	emit_latency(e, "read", &s->disk[i].read);
	field_close(e);
}

void status_emit_fitness(struct emit *e, const struct fitness *fitness)
{
	EMIT_FIELDS(FITNESS_FIELDS, *fitness);
}

static void emit_policy(struct emit *e, const struct policy *p)
{
	field_open(e, FIELD_OBJECT, "policy", "Settings in use. See qarb.conf(5).");
	FIELD(e, "evict", p->evict, "Whether nodes are evicted.");
	FIELD(e, "evict_on_score", p->evict_on_score, "Whether unfit nodes are evicted too.");
	FIELD(e, "evict_action", fence_action_text(p->evict_action), "Fence action to request.");
	FIELD(e, "on_loss", self_act_text(p->on_loss), "Self-fencing after the vote is lost.");
	FIELD(e, "on_poison", self_act_text(p->on_poison), "Self-fencing on a peer's order.");
	FIELD(e, "evict_after_ms", p->evict_after_ms, "Silence after which a node is evicted.");
	FIELD(e, "evict_cut_off", field_key(KEY_evict_cut_off, p->evict_cut_off),
	      "Whether a member is evicted that has lost only its arbiters.");
	FIELD(e, "cold_start", field_key(KEY_cold_start, p->cold_start),
	      "Which partition may get the first vote after the whole cluster was down.");
	FIELD(e, "workload", FIELD_WORD(workload_words, p->workload ? 1 + p->workload_auto : 0),
	      "Source of the weights.");
	field_close(e);
}

static void emit_evictions(struct emit *e, const struct ipc_status *s)
{
	const struct evict_status *evict = &s->arb.evict;

	field_open(e, FIELD_OBJECT, "bridge", "The fence bridge and its view of Pacemaker.");
	EMIT_FIELDS(EVICT_FIELDS, *evict);
	field_close(e);
	field_open(e, FIELD_LIST, "evictions", "Evictions that are running, recent or blocked.");
	for (uint32_t i = 0; i < evict->count; i++) {
		field_open(e, FIELD_OBJECT, "eviction", "One eviction.");
		EMIT_FIELDS(EVICTION_FIELDS, evict->item[i]);
		field_close(e);
	}
	field_close(e);
	field_open(e, FIELD_LIST, "poison", "This node's orders to others to fence themselves.");
	for (uint32_t i = 0; i < evict->poison_count; i++) {
		field_open(e, FIELD_OBJECT, "order", "One order.");
		EMIT_FIELDS(POISON_FIELDS, evict->poison[i]);
		field_close(e);
	}
	field_close(e);
}

static void emit_facts(struct emit *e, const struct facts *facts)
{
	field_open(e, FIELD_LIST, "attention", "Errors, warnings and notices.");
	for (const struct fact *f = facts->fact; f < facts->fact + facts->count; f++) {
		field_open(e, FIELD_OBJECT, "fact", "One error, warning or notice.");
		FIELD(e, "level", FIELD_WORD(fact_level_words, f->level), "Severity.");
		FIELD(e, "id", field_name(f->id), "Stable name, listed in qarbctl(8).");
		FIELD(e, "arbiter", f->arbiter, "The arbiter concerned, or empty.");
		FIELD(e, "node_id", FIELD_UNLESS(0, f->node_id), "The node concerned, if any.");
		FIELD(e, "text", f->text, "The message, as free text.");
		field_close(e);
	}
	field_close(e);
}

void status_emit_times(struct emit *e, const struct policy *p)
{
	field_open(e, FIELD_OBJECT, "timings", "Times in use. See qarbctl timing.");
	FIELD(e, "dead_ms", p->dead_ms, "Silence after which a node counts as dead.");
	FIELD(e, "interval_ms", p->interval_ms, "Time between heartbeats.");
	FIELD(e, "hold_ms", p->hold_ms, "Short lease, counted from the start of a heartbeat.");
	FIELD(e, "outage_ms", p->outage_ms, "Long lease, without rest_ms.");
	FIELD(e, "poll_ms", p->poll_ms, "How long a call to votequorum may block.");
	FIELD(e, "settle_ms", p->settle_ms, "Longest wait for all nodes to report the same ring.");
	FIELD(e, "margin_ms", p->margin_ms,
	      "An undecided node votes no this long before sync_timeout.");
	FIELD(e, "late_ms", p->late_ms, "How long a failed write can still reach the arbiter.");
	FIELD(e, "timeout_ms", p->timeout_ms, "quorum.device.timeout");
	FIELD(e, "sync_timeout_ms", p->sync_timeout_ms, "quorum.device.sync_timeout");
	FIELD(e, "token_ms", p->token_ms, "Totem's token timeout.");
	FIELD(e, "consensus_ms", p->consensus_ms, "Totem's consensus timeout.");
	FIELD(e, "x_ms", status_takeover_ms(p), "Takeover time of this node.");
	FIELD(e, "detection_ms", timing_detection_ms(p), "Corosync's time to detect a dead node.");
	field_close(e);
}

static void emit_remedy(struct emit *e, const struct problem *p)
{
	field_open(e, FIELD_OBJECT, "remedy", "What cures the problem.");
	FIELD(e, "code", field_name(p->remedy.type->code), "Stable name of the remedy.");
	FIELD(e, "text", p->remedy.text, "What to do, as free text.");
	FIELD(e, "ready", p->remedy.ready, "False if another problem must be cured first.");
	FIELD(e, "node", p->remedy.node != nullptr ? p->remedy.node->name : "",
	      "The node on which to act, or empty.");
	field_open(e, FIELD_LIST, "argv", "The command that cures it. Empty if there is none.");
	for (uint32_t i = 0; i < p->remedy.argc; i++) {
		if (e->xml)
			field_open(e, FIELD_OBJECT, "arg", "");
		FIELD(e, "value", p->remedy.argv[i], "One word of the command.");
		if (e->xml)
			field_close(e);
	}
	field_close(e);
	field_close(e);
}

static void emit_problems(struct emit *e, const struct health *h)
{
	field_open(e, FIELD_LIST, "problems", "All problems, the most urgent first.");
	for (uint32_t i = 0; i < h->problem_count; i++) {
		const struct problem *p = h->problems[i];
		const struct health_node *n = p->node;

		field_open(e, FIELD_OBJECT, "problem", "One problem.");
		FIELD(e, "code", field_name(problem_types[p->id].code),
		      "Stable name, listed in codes.md.");
		FIELD(e, "verdict", FIELD_WORD(health_words, health_verdict_of(h, p)),
		      "The verdict that this problem causes. It is healthy for a mere advice.");
		FIELD(e, "node", n != nullptr ? n->name : "", "The node concerned, or empty.");
		FIELD(e, "node_id", FIELD_IF(n != nullptr, n != nullptr ? n->node_id : 0U),
		      "ID of that node, if any.");
		FIELD(e, "arbiter",
		      p->arbiters != 0 ? h->s->disk[slot_first(p->arbiters)].name : "",
		      "The first arbiter concerned, or empty.");
		FIELD(e, "text", p->text, "The problem, as free text.");
		FIELD(e, "left_ms", FIELD_UNLESS(0, p->left_ms),
		      "The longest remaining wait, if any.");
		FIELD(e, "accepted", p->accepted,
		      "Whether the owner has accepted the problem. Its verdict is then healthy.");
		emit_remedy(e, p);
		field_close(e);
	}
	field_close(e);
}

/* An item is a plain text in JSON, and an element in XML. */
static void emit_name(struct emit *e, const char *element, const char *name)
{
	if (e->xml)
		field_open(e, FIELD_OBJECT, element, "");
	FIELD(e, "name", name, "A name.");
	if (e->xml)
		field_close(e);
}

static void emit_survived(struct emit *e, const struct health *h, uint64_t nodes, uint32_t arbiters)
{
	field_open(e, FIELD_LIST, "nodes", "The loss of any one of these nodes.");
	for (; nodes != 0; nodes &= nodes - 1)
		emit_name(e, "node", h->node[slot_first(nodes)].name);
	field_close(e);
	field_open(e, FIELD_LIST, "arbiters", "The loss of any one of these arbiters.");
	for (; arbiters != 0; arbiters &= arbiters - 1)
		emit_name(e, "arbiter", h->s->disk[slot_first(arbiters)].name);
	field_close(e);
}

static void emit_running(struct emit *e, const struct health *h)
{
	field_open(e, FIELD_LIST, "running",
		   "What runs on the members. Empty without quorum or the fence bridge.");
	for (uint32_t i = 0; i < h->running_count; i++) {
		field_open(e, FIELD_OBJECT, "instance", "One resource on one node.");
		FIELD(e, "name", h->running[i].name, "ID of the resource.");
		FIELD(e, "node", h->running[i].node->name, "Name of the node.");
		FIELD(e, "state", h->running[i].state,
		      "failed, or Pacemaker's role, such as started, promoted or unpromoted.");
		field_close(e);
	}
	field_close(e);
}

static void emit_copies(struct emit *e, const struct health *h)
{
	field_open(e, FIELD_LIST, "copies",
		   "The copies of promoted resources on the members. Empty like running.");
	for (uint32_t i = 0; i < h->copy_count; i++) {
		const struct health_copy *c = &h->copies[i];

		field_open(e, FIELD_OBJECT, "copy", "One unpromoted instance.");
		FIELD(e, "name", c->name, "ID of the resource.");
		FIELD(e, "node", c->node->name, "Name of the node.");
		FIELD(e, "can_take_over", (bool)(c->can_take_over == ANSWER_YES),
		      "Whether it is ready, and would be promoted without the primary's node.");
		FIELD(e, "reason", c->reason, "Why not, as free text; or empty.");
		field_close(e);
	}
	field_close(e);
}

static void emit_verdict(struct emit *e, const struct health *h)
{
	FIELD(e, "health", FIELD_WORD(health_words, h->verdict), "Verdict for the whole cluster.");
	FIELD(e, "problem", h->problem, "The most urgent problem as free text, or empty.");
	FIELD(e, "next", h->next, "What is about to happen as free text, or empty.");
	FIELD(e, "advice", h->advice, "What to do as free text, or empty.");
	field_open(e, FIELD_OBJECT, "services", "Pacemaker's services.");
	FIELD(e, "checked", h->services_checked,
	      "False without quorum or Pacemaker, or if an unmanaged service may run unseen.");
	field_open(e, FIELD_LIST, "down",
		   "The enabled services that run nowhere, or lack a primary.");
	for (uint32_t i = 0; i < h->down_count; i++)
		emit_name(e, "service", h->down[i]);
	field_close(e);
	emit_running(e, h);
	emit_copies(e, h);
	field_close(e);
}

void health_emit_without_status(const struct health *h, enum command_form form)
{
	struct emit e[1];

	field_begin(e, form, "health");
	emit_verdict(e, h);
	emit_problems(e, h);
	field_end(e);
}

static bool others_reach_arbiters(const struct health *h)
{
	uint64_t others = h->members & ~h->self;

	for (uint8_t i = slot_first(others); i < NODES_MAX; i = slot_next(others, i))
		if (arbiters_are_majority(h->node[i].reached, h->s->arb.arbiter_count))
			return true;
	return false;
}

static void emit_unchecked(struct emit *e, const struct health *h)
{
	bool quorate = h->verdict != HEALTH_NO_QUORUM;

	field_open(e, FIELD_OBJECT, "not_checked", "The failures whose outcome is not known.");
	FIELD(e, "split", (bool)(quorate && h->unchecked_split), "A split in two.");
	field_open(e, FIELD_LIST, "nodes", "The loss of one of these nodes.");
	FOR_EACH_SLOT (i, quorate ? h->unchecked_nodes & ~h->fatal_nodes : 0)
		emit_name(e, "node", h->node[i].name);
	field_close(e);
	field_close(e);
}

static void emit_health(struct emit *e, const struct health *h)
{
	bool quorate = h->verdict != HEALTH_NO_QUORUM;
	const struct health_node *winner = health_winner(h);

	emit_verdict(e, h);
	field_open(e, FIELD_OBJECT, "survives", "The failures that the cluster would survive now.");
	FIELD(e, "node_loss", (bool)(quorate && h->fatal_nodes == 0 && h->unchecked_nodes == 0),
	      "The loss of any one node.");
	FIELD(e, "arbiter_loss", (bool)(quorate && h->fatal_arbiters == 0),
	      "The loss of any one arbiter.");
	FIELD(e, "split", (bool)(quorate && h->survives_split),
	      "Any split in two. If false, see qarbctl explain for each split.");
	FIELD(e, "winner", winner != nullptr ? winner->name : "",
	      "The node that would win a split of two members. Empty if it is not known.");
	emit_survived(e, h, quorate ? h->members & ~h->fatal_nodes & ~h->unchecked_nodes : 0,
		      quorate ? h->reached & ~h->lost & ~h->fatal_arbiters : 0);
	field_close(e);
	emit_unchecked(e, h);
	emit_problems(e, h);
}

void status_emit(const struct health *h, enum command_form form)
{
	const struct ipc_status *s = h->s;
	struct emit e[1];

	field_begin(e, form, "status");
	FIELD(e, "warning", h->r->text, "Why this status is out of date, or empty.");
	EMIT_FIELDS(ARB_FIELDS, s->arb);
	EMIT_FIELDS(SERVICE_FIELDS, *s);
	FIELD(e, "others_reach_arbiters", others_reach_arbiters(h),
	      "Whether another member is known to reach more than half of the arbiters.");
	emit_health(e, h);
	emit_ring(e, &s->arb.view.ring);
	status_emit_nodes(e, "members", &s->arb.view.members, "Members of the ring.");
	field_open(e, FIELD_LIST, "arbiters", "All arbiters, sorted by name.");
	for (uint32_t i = 0; i < s->arb.arbiter_count; i++)
		emit_arbiter(e, s, i);
	field_close(e);
	field_open(e, FIELD_OBJECT, "heuristics", "The heuristics of this node.");
	FIELD(e, "checks", s->fitness.count, "Number of checks.");
	status_emit_fitness(e, &s->fitness);
	FIELD(e, "outdone", s->arb.outdone,
	      "Whether this node is unfit while another node is fit.");
	FIELD(e, "failing", s->failing, "Names of the checks that fail.");
	field_close(e);
	emit_policy(e, &s->arb.policy);
	emit_evictions(e, s);
	emit_facts(e, facts_collect(s));
	status_emit_times(e, &s->arb.policy);
	field_end(e);
}

static void emit_member(struct emit *e, const struct ipc_status *s, const struct decision_status *n,
			uint32_t slot, bool counted)
{
	uint64_t bit = slot_bit(slot);

	field_open(e, FIELD_OBJECT, "node", "One member.");
	FIELD(e, "node_id", n->node_id[slot], "ID of the node.");
	FIELD(e, "name", status_node_name(s, n->node_id[slot]), "Name of the node.");
	FIELD(e, "votes", n->votes[slot], "The node's quorum_votes.");
	FIELD(e, "weight", n->weight[slot], "Weight of the node's workload.");
	FIELD(e, "counted", counted, "Whether the node is live, available and reports this ring.");
	FIELD(e, "live", (bool)(n->live & bit), "Whether its slot changed within dead_ms.");
	FIELD(e, "available", (bool)(n->available & bit), "Whether the node could use the vote.");
	FIELD(e, "active", (bool)(n->before & bit), "Whether the node had the vote before.");
	FIELD(e, "fit", (bool)(n->fit & bit), "Whether it has the minimum heuristics score.");
	FIELD(e, "unable", FIELD_WORD(unable_words, n->unable[slot]),
	      "Why the node cannot run resources. The value is no if no reason is known.");
	field_close(e);
}

static void emit_ranking(struct emit *e, const struct ipc_status *s,
			 const struct decision_status *decision)
{
	field_open(e, FIELD_OPTIONAL, "decision", "The last decision and its inputs.");
	EMIT_FIELDS(RANKING_FIELDS, *decision);
	emit_ring(e, &decision->ring);
	emit_set(e, "set", decision->node_id, decision->set, "Nodes that got the vote.");
	emit_set(e, "before", decision->node_id, decision->before, "Nodes that had it before.");
	field_open(e, FIELD_LIST, "contenders", "The partitions.");
	for (uint32_t i = 0; i < decision->count; i++) {
		const struct decision_view *v = &decision->view[i];

		field_open(e, FIELD_OBJECT, "contender", "One partition.");
		FIELD(e, "wins", (bool)(i == decision->winner), "Whether the partition won.");
		EMIT_FIELDS(CONTENDER_FIELDS, *v);
		emit_ring(e, &v->ring);
		field_open(e, FIELD_LIST, "members", "The members that have a slot.");
		for (uint32_t slot = 0; slot < NODES_MAX; slot++)
			if (((v->listed | v->set) & slot_bit(slot)) != 0)
				emit_member(e, s, decision, slot, (v->set & slot_bit(slot)) != 0);
		field_close(e);
		field_close(e);
	}
	field_close(e);
	field_close(e);
}

void why_emit(const struct ipc_response *response, enum command_form form)
{
	const struct ipc_status *s = &response->status;
	struct emit e[1];

	field_begin(e, form, "why");
	FIELD(e, "warning", response->text, "Why this answer is out of date, or empty.");
	FIELD(e, "cluster", s->cluster_name, "Name of the cluster (totem.cluster_name).");
	FIELD(e, "node_id", s->arb.node_id, "ID of this node.");
	field_open(e, FIELD_LIST, "arbiters", "All arbiters, sorted by name.");
	for (uint32_t i = 0; i < s->arb.arbiter_count; i++) {
		const struct disk_status *d = &s->arb.disk[i];
		bool decided = d->decision.at_ms != 0;

		field_open(e, FIELD_OBJECT, "arbiter", "One arbiter.");
		FIELD(e, "name", s->disk[i].name, "Name of the arbiter in the configuration.");
		FIELD(e, "decided", decided, "Whether there was a decision since qarbd started.");
		FIELD(e, "leader", FIELD_UNLESS(0, d->leader_node_id), "The leader, if known.");
		emit_grant(e, &d->accepted);
		if (decided)
			emit_ranking(e, s, &d->decision);
		field_close(e);
	}
	field_end(e);
}
