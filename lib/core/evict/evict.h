/* SPDX-License-Identifier: GPL-2.0-or-later */
/* core, eviction: having another node fenced, and the self-fencing of this node.
 * In a round, this node writes its slot on the arbiters, and then reads all slots. */
#ifndef QARB_CORE_EVICT_H
#define QARB_CORE_EVICT_H

#include "core/vote/vote.h"
#include "rules/evictgate.h"

/* --- poison.c: the poison orders in this node's slot */
bool poison_room(const struct arb *a);
/* Add an order, and begin the next round at once. */
void poison_write(struct arb *a, uint32_t node_id, uint64_t incarnation);
/* Drop the orders whose target has a new incarnation, or no longer has a slot. */
void poison_expire(struct arb *a);
void poison_status(const struct arb *a, struct evict_status *s);

/* --- able.c: a node that can run resources must remain */
/* Would a service stay down without the node, by the fence bridge's report? */
bool able_lacks_successor(const struct arb *a, uint32_t node_id);
/* Must the eviction wait, because no other member could run the resources? */
bool able_spares_target(const struct arb *a, uint32_t node_id, enum evict_why why);
/* Must on_loss wait for the same reason, if this node is unfit, or if it has lost the vote? */
bool able_spares_unfit_self(const struct arb *a);
bool able_spares_voteless_self(const struct arb *a);

/* --- gate.c: what forbids an eviction */
/* What the slots show about one node. */
struct target {
	uint32_t node_id;
	bool known;   /* the node has a slot */
	bool fresh;   /* the fields below are from a recent round */
	bool matched; /* the arbiters are known to be shared with the node */
	bool cut_off; /* it has lost arbiters but still sends hellos, and evict_cut_off spares it */
	bool greets;  /* such hellos are arriving now */
	bool late;    /* both nodes lost the arbiters, and it still has time to come back */
	bool ran;     /* this daemon has seen it running */
	bool outweighed;   /* the dead members of the ring have more votes than the live ones */
	bool other_evicts; /* another node has recently poisoned this incarnation */
	enum slot_state state;
	enum evict_why why;   /* the first reason to evict it, if due_ms is set */
	uint64_t incarnation; /* the incarnation in its last block */
	uint64_t last_ms;     /* end of the first read that showed its last block */
	uint64_t dead_ms;     /* when its silence is long enough for an eviction */
	uint64_t due_ms;      /* when its eviction became due; 0: it is not due */
};

/* Is the order still in progress for this daemon? */
bool eviction_is_open(const struct eviction *e);
/* The takeover time that an eviction of the node in slot i waits for. */
uint64_t gate_takeover_ms(const struct arb *a, uint8_t i);
/* How long that node must be silent before it is evicted. */
uint64_t gate_silence_ms(const struct arb *a, uint8_t i);
/* Does evict_cut_off spare a node that reports lost arbiters? */
bool gate_policy_tolerates(const struct arb *a, const struct peer *p, bool lost_disk);
/* Does the node of slot i report a loss of arbiters for which it will not be evicted? */
bool gate_tolerates_loss(const struct arb *a, uint8_t i);
void gate_survey(const struct arb *a, uint32_t node_id, struct target *t);
/* returns: the first gate that forbids the eviction, or EVICT_GATE_OPEN. */
enum evict_gate gate_check(const struct arb *a, const struct target *t, enum evict_why why);
/* The same, but only for the gates that depend on what the bridge reported about Pacemaker. */
enum evict_gate gate_check_pacemaker(const struct arb *a, uint32_t node_id);
/* What this daemon knows, for the conditions that all evictions share. */
struct evict_case gate_case(const struct arb *a, uint32_t node_id, enum evict_why why);
/* What the fence bridge has reported about the node. */
const struct node_facts *gate_facts(const struct arb *a, uint32_t node_id);

/* --- countdown.c: the evictions that are ahead, for the status */
/* Fill in evict_at_ms for the node of slot i. in: state and silent_ms of s. */
void countdown_report(const struct arb *a, uint8_t i, uint64_t now_ms, struct peer_status *s);

/* --- suspects.c: the questions to the fence bridge */
/* out: s, which the caller has zeroed. */
void suspects_name(const struct arb *a, struct suspects *s);

/* --- evict.c: eviction orders, from the first sign of trouble to their end */
/* A node has joined this node's ring, or has registered its device. Its earlier blocks do not
 * describe its present state. */
void evict_joined(struct arb *a, uint32_t node_id);
/* After a complete round: order the evictions that are due. */
void evict_round(struct step *st);
void evict_run(struct step *st);
/* For status and the log: on_loss is due, but this node is the last one that can serve. */
void evict_self_spared(struct step *st, enum evict_why why);
void evict_self_not_spared(struct arb *a);
void evict_bridge(struct step *st, const struct bridge_facts *f);
void evict_report(struct step *st, const struct evict_report *r);
void evict_fenced(struct step *st, const struct fencing_seen *f);
void evict_ask(struct step *st, const struct evict_request *q);
void evict_status(const struct arb *a, uint64_t now_ms, struct evict_status *s);

/* --- loop.c: totem forms the same rings again and again */
/* After a complete round: leave the cluster if this node's ring keeps a larger one from forming. */
void loop_round(struct step *st);
void loop_status(const struct arb *a, struct evict_status *s);

/* --- self_policy.c: this node is poisoned, or loses its vote */
/* After a complete round: obey a poison order for this node. */
void self_policy_round(struct step *st);
/* Should this node's slot publish that the device is registered? With several arbiters, a poisoned
 * node publishes "unregistered", so that no leader grants it the vote. */
bool self_policy_registered(const struct arb *a);
void self_policy_run(struct step *st);

#endif
