/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The fields of `qarbctl status` and `qarbctl why`. The structs, the IPC messages, JSON, XML, the
 * metrics and the schemas are all made from these rows.
 *
 * To add a field, add one row and fill the member: in core/report.c, or in
 * qarbd/service/ipc/status.c if the core does not know the value. Give the row the next free
 * position of its list, and the current IPCWIRE_VERSION. If a release already has that version,
 * increase IPCWIRE_VERSION first. With an older daemon the member is 0.
 *
 * Rows are in the order of the output. Their columns:
 *   position  of the member in the IPC message. It never changes.
 *   since     the first IPC version that has the member (enum ipcwire_version).
 *   value     an expression of `r` (the struct), `s` (the struct ipc_status), `i` (the index of
 *             the arbiter) and `slot`. lib/cli/field.h lists the types.
 *   metric    its name without "qarb_". If the name ends in "_seconds", the value is in ms.
 *   about     the description in the schema, or the help text of the metric.
 */
#ifndef QARB_MODEL_REPORT_STATUS_FIELDS_H
#define QARB_MODEL_REPORT_STATUS_FIELDS_H

/* clang-format off */

/* NOLINTBEGIN(bugprone-macro-parentheses): types and declarations cannot be in parentheses. */
/* The kinds of rows. Each is made of a member M, an output field O, a metric G, or several. */

/* A bool, uint32_t or uint64_t that is printed under its own name. */
#define STATUS_ROW_FIELD(M, O, G, position, since, type, name, about) \
	STATUS_ROW_MEMBER(M, O, G, position, since, type, name) O(#name, r->name, about)
/* A FIELD that is also a metric. */
#define STATUS_ROW_GAUGE(M, O, G, position, since, type, name, metric, about) \
	STATUS_ROW_FIELD(M, O, G, position, since, type, name, about) G(metric, r->name, about)
/* An enum that is printed as one of tag_words[]. */
#define STATUS_ROW_WORD(M, O, G, position, since, tag, name, about) \
	STATUS_ROW_BYTE(M, O, G, position, since, enum tag, name, ARRAY_SIZE(tag##_words) - 1) \
	O(#name, FIELD_WORD(tag##_words, r->name), about)
/* Members that are sent, but not printed as they are. A text is at most 256 bytes. */
#define STATUS_ROW_MEMBER(M, O, G, position, since, type, name) \
	M(position, since, type name, CODEC(l, r->name))
#define STATUS_ROW_BYTE(M, O, G, position, since, type, name, max) \
	M(position, since, type name, codec_byte(l, &r->name, max))
#define STATUS_ROW_TEXT(M, O, G, position, since, name, size) \
	M(position, since, char name[size], codec_text(l, r->name, size))
/* A member that a function of wire/ipcwire.c sends. */
#define STATUS_ROW_NESTED(M, O, G, position, since, declaration, walk) \
	M(position, since, declaration, walk)
/* Values that qarbctl computes. */
#define STATUS_ROW_OUTPUT(M, O, G, key, value, about) O(key, value, about)
#define STATUS_ROW_METRIC(M, O, G, metric, value, about) G(metric, value, about)

#define STATUS_SKIP(...)
#define STATUS_DECLARE_MEMBER(position, since, declaration, walk) declaration;
#define STATUS_DECLARE(kind, ...) \
	STATUS_ROW_##kind(STATUS_DECLARE_MEMBER, STATUS_SKIP, STATUS_SKIP, __VA_ARGS__)
/* NOLINTEND(bugprone-macro-parentheses) */

/* struct arb_status: this node, as the core reports it. */
#define ARB_FIELDS(X) \
	X(MEMBER, 1, 5, uint64_t, now_ms) \
	X(OUTPUT, "cluster", s->cluster_name, "Name of the cluster (totem.cluster_name).") \
	X(FIELD, 2, 5, uint32_t, node_id, "ID of this node.") \
	X(OUTPUT, "node", status_node_name(s, r->node_id), "Name of this node.") \
	X(NESTED, 10, 5, struct publication publication, walk_publication(l, &r->publication)) \
	X(OUTPUT, "vote", status_has_vote(s), "Whether this node has the quorum device's vote.") \
	X(METRIC, "vote", status_has_vote(s), "Whether this node has the quorum device's vote.") \
	X(OUTPUT, "answer", FIELD_WORD(answer_words, r->publication.answer), \
	  "Answer to votequorum. It is silent while the new membership is not decided yet.") \
	X(BYTE, 11, 5, enum vote_reason, reason, REASON_COUNT - 1) \
	X(OUTPUT, "reason", status_vote_reason(s), "Reason for the answer, as free text.") \
	X(OUTPUT, "vote_left_ms", FIELD_IF(status_has_vote(s), r->publication.until_ms - r->now_ms), \
	  "Time until the vote expires unless a heartbeat renews it. Null without it.") \
	X(MEMBER, 4, 5, uint64_t, host_life) /* ID of the corosync instance; 0: none runs */ \
	X(OUTPUT, "corosync", (bool)(r->host_life != 0), "Whether corosync is running.") \
	X(FIELD, 6, 5, bool, registered, "Whether the quorum device is registered.") \
	X(GAUGE, 7, 5, bool, quorate, "quorate", "Whether votequorum reports quorum.") \
	X(METRIC, "registered", r->registered, "Whether the quorum device is registered.") \
	X(OUTPUT, "wait_for_all", FIELD_WORD(wait_for_all_words, s->wait_for_all), \
	  "State of votequorum's wait_for_all. It is waiting while it withholds quorum.") \
	X(FIELD, 29, 15, bool, sbd_covers, \
	  "Whether sbd covers this pair with a qnetd, so that leases are short and no node waits.") \
	X(FIELD, 8, 5, bool, leaving, "Whether the daemon is shutting down cleanly.") \
	X(MEMBER, 3, 5, uint64_t, incarnation) \
	X(OUTPUT, "incarnation", field_id(r->incarnation), "ID of this run of the decider.") \
	X(NESTED, 14, 5, struct policy policy, ipcwire_walk_policy(l, &r->policy)) \
	X(OUTPUT, "config_hash", field_id(r->policy.hash), \
	  "Checksum of the settings that must be the same on all nodes.") \
	X(BYTE, 12, 5, uint32_t, arbiter_count, ARBITERS_MAX) \
	X(METRIC, "arbiters", r->arbiter_count, "Number of configured arbiters.") \
	X(BYTE, 13, 5, uint32_t, grants, ARBITERS_MAX) \
	X(OUTPUT, "grants", r->grants, "Number of arbiters that grant this node the vote.") \
	X(METRIC, "arbiters_granting", r->grants, "Number of arbiters that grant the vote.") \
	X(NESTED, 15, 5, struct evict_status evict, walk_evict(l, &r->evict)) \
	X(OUTPUT, "poisoned", r->evict.poisoned, \
	  "Whether another node has ordered this node to fence itself.") \
	X(OUTPUT, "watchdog_ms", r->evict.watchdog_ms, \
	  "Time from the last heartbeat until the watchdog resets this node. 0: not armed.") \
	X(METRIC, "fit", s->fitness.fit, "Whether this node has the minimum heuristics score.") \
	X(MEMBER, 9, 8, bool, outdone) /* true only after fitness_patience_ms() */ \
	X(METRIC, "outdone", r->outdone, "Whether this node is unfit while another node is fit.") \
	X(MEMBER, 17, 10, uint64_t, adopt_at_ms) /* when it may take over its slot; 0: no wait */ \
	X(MEMBER, 18, 10, uint64_t, elect_at_ms) /* when it will try to lead; 0: no wait */ \
	X(BYTE, 19, 10, enum peer_client, peer_client, CLIENT_STOCK) /* only with a qnetd */ \
	X(WORD, 20, 10, rest_state, rest, "Whether this node rests, and why not.") \
	X(METRIC, "resting", (bool)(r->rest == REST_RESTING), "Whether this node rests.") \
	X(FIELD, 21, 10, uint64_t, round_age_ms, \
	  "Time since the last complete heartbeat began, even during a rest. 0: there was none.") \
	X(GAUGE, 22, 10, uint32_t, slow_round_ms, "slow_round_seconds", \
	  "Duration of a heartbeat for which the times are lengthened. 0: they are not.") \
	X(MEMBER, 23, 10, uint64_t, leave_until_ms) /* when a hand-over gives up; 0: none */ \
	X(MEMBER, 24, 10, uint32_t, slowest_round_ms) /* slow_round_ms of the slowest awaited node */ \
	X(MEMBER, 25, 11, bool, tenure) /* unused; it keeps its place in the message */ \
	X(MEMBER, 26, 11, uint32_t, bound_to) /* unused; it keeps its place in the message */ \
	X(MEMBER, 27, 11, bool, pledging) /* unused; it keeps its place in the message */ \
	X(MEMBER, 30, 15, uint32_t, last_primary) /* unused; it keeps its place in the message */ \
	X(MEMBER, 31, 16, bool, outdated) /* no time may end its hold (rules/hold.h) */ \
	X(NESTED, 5, 5, struct view view, walk_view(l, &r->view)) \
	X(FIELD, 28, 12, bool, alone, \
	  "Whether this node votes because of qarbctl alone, and so needs no arbiter.") \
	X(NESTED, 16, 5, struct disk_status disk[ARBITERS_MAX], \
	  walk_arbiters(l, r->disk, r->arbiter_count))

/* struct ipc_status: this node, with what the service process adds. */
#define SERVICE_FIELDS(X) \
	X(TEXT, 1, 5, cluster_name, NAME_SIZE) \
	X(BYTE, 2, 5, uint32_t, node_count, NODES_MAX) \
	X(NESTED, 3, 5, struct ipc_node node[NODES_MAX], walk_nodes(l, r)) \
	X(TEXT, 4, 5, other_device, NAME_SIZE) /* a foreign quorum device, or empty */ \
	X(BYTE, 5, 5, enum ipc_wait_for_all, wait_for_all, IPC_WFA_WAITING) \
	X(MEMBER, 6, 8, bool, config_refused) /* the previous configuration is still in use */ \
	X(NESTED, 7, 8, struct fitness fitness, walk_fitness(l, &r->fitness)) \
	X(TEXT, 8, 8, failing, IPCWIRE_TEXT_SIZE) /* names of the checks that fail */ \
	X(MEMBER, 9, 9, uint32_t, quorum_votes) /* from votequorum */ \
	X(MEMBER, 10, 9, uint32_t, expected_votes) /* from votequorum; 0: both are unknown */ \
	X(MEMBER, 15, 10, uint64_t, gathers_since_ms) /* totem waits for consensus; 0: not known to */ \
	X(MEMBER, 16, 10, bool, lacks_force_gather) /* so end_consensus has no effect */ \
	X(MEMBER, 13, 9, uint32_t, device_votes) /* 0: the default of the algorithm */ \
	X(TEXT, 14, 9, watchdog_failure, IPCWIRE_TEXT_SIZE) /* why it is not armed, or empty */ \
	X(NESTED, 17, 10, struct pacemaker_report pacemaker, pacemakerwire_walk(l, &r->pacemaker)) \
	X(FIELD, 18, 11, bool, fences_first, \
	  "Whether qarbd knows that Pacemaker fences an absent node before it starts anything.") \
	X(TEXT, 19, 11, fences_first_reason, IPCWIRE_TEXT_SIZE) \
	X(OUTPUT, "fences_first_reason", r->fences_first_reason, \
	  "Why fences_first is false, as free text. Empty if it is true.") \
	X(MEMBER, 20, 11, uint32_t, role_score) /* unused; it keeps its place in the message */ \
	X(MEMBER, 21, 11, bool, check_is_broken) /* likewise */ \
	X(MEMBER, 22, 13, bool, evict_is_set) /* corosync.conf has that key */ \
	X(TEXT, 23, 14, hang_obstacle, IPCWIRE_TEXT_SIZE) \
	X(OUTPUT, "hang_obstacle", r->hang_obstacle, \
	  "Why Pacemaker's configuration lets no node that hangs be evicted, as free text, or empty.") \
	X(MEMBER, 24, 14, bool, fencing_leaves_running) /* see fences_first_leaves_running() */ \
	X(TEXT, 25, 15, sbd_cure, IPCWIRE_TEXT_SIZE) /* see sbd_cover_is_lacking() */ \
	X(MEMBER, 55, 16, uint64_t, strange_nodes) /* they use another arbiter; a bit for each of node[] */ \
	X(MEMBER, 56, 16, uint64_t, yielding_nodes) /* those of them that have given up their vote */ \
	X(MEMBER, 57, 16, bool, yields_vote) /* this node has done that */ \
	X(MEMBER, 58, 16, bool, withholds_vote) /* for that reason, or because one of them votes */ \
	X(TEXT, 45, 16, lost_card, NAME_SIZE) /* of a service address; empty: none is lost */ \
	X(TEXT, 46, 16, lost_card_address, NAME_SIZE) \
	X(MEMBER, 47, 16, uint32_t, link_kept_ms) /* this and the next: struct link_times */ \
	X(MEMBER, 48, 16, uint32_t, link_return_ms) \
	X(NESTED, 11, 5, struct arb_status arb, walk_arb(l, &r->arb)) \
	X(NESTED, 12, 5, struct ipc_disk disk[ARBITERS_MAX], \
	  walk_devices(l, r->disk, r->arb.arbiter_count))

/* struct fitness: the heuristics of this node. Its members are declared in model/fitness.h. */
#define FITNESS_FIELDS(X) \
	X(BYTE, 1, 8, uint32_t, count, CHECKS_MAX) \
	X(GAUGE, 2, 8, uint32_t, score, "score", "Heuristics score: the sum over passing checks.") \
	X(FIELD, 3, 8, uint32_t, score_max, "Heuristics score if all checks pass.") \
	X(GAUGE, 4, 8, uint32_t, min_score, "score_needed", "Minimum heuristics score.") \
	X(METRIC, "score_possible", r->score_max, "Heuristics score if all checks pass.") \
	X(FIELD, 5, 8, bool, known, "Whether every check has finished at least once.") \
	X(FIELD, 6, 8, bool, fit, "Whether the minimum score is reached. True without checks.") \
	X(MEMBER, 7, 8, uint32_t, spread_ms)

/* struct evict_status: the fence bridge, and what it reports about Pacemaker. */
#define EVICT_FIELDS(X) \
	X(MEMBER, 1, 5, bool, bridge) \
	X(OUTPUT, "connected", r->bridge, "Whether a fence bridge is connected.") \
	X(FIELD, 2, 5, bool, fencer, "Whether Pacemaker's fencer is reachable.") \
	X(FIELD, 3, 5, bool, known, "Whether the CIB has been read.") \
	X(FIELD, 4, 5, bool, fencing_enabled, \
	  "False if the cluster property fencing-enabled or stonith-enabled is false.") \
	X(FIELD, 5, 5, bool, maintenance, "Whether the whole cluster is in maintenance mode.") \
	X(MEMBER, 6, 5, bool, poisoned) /* this node has read a poison addressed to it */ \
	X(MEMBER, 7, 5, uint32_t, watchdog_ms) /* as published in the slot; 0: not armed */ \
	X(MEMBER, 12, 10, uint32_t, loop_node_id) /* a node whose ring keeps forming; 0: none */ \
	X(MEMBER, 13, 10, uint32_t, loop_rings) /* rings in a row; with ID 0, of a lost node */ \
	X(BYTE, 8, 5, uint32_t, count, EVICT_ORDERS_MAX) \
	X(NESTED, 9, 5, struct evict_item item[EVICT_ORDERS_MAX], \
	  walk_evictions(l, r->item, r->count)) \
	X(BYTE, 10, 5, uint32_t, poison_count, POISON_MAX) \
	X(NESTED, 11, 5, struct poison_item poison[POISON_MAX], \
	  walk_poison(l, r->poison, r->poison_count))

/* struct disk_status: one arbiter, as the core reports it. All arbiters show the same
 * grant, leader and decision. */
#define ARBITER_FIELDS(X) \
	X(OUTPUT, "name", s->disk[i].name, "Name of the arbiter in the configuration.") \
	X(OUTPUT, "type", FIELD_WORD(arbiter_type_words, kind_of(s->disk[i].device)->type), \
	  "Type of the arbiter.") \
	X(OUTPUT, "device", s->disk[i].device, "The path in use, or else the configured path.") \
	X(OUTPUT, "label", s->disk[i].label, "Label in the arbiter's header.") \
	X(WORD, 1, 5, disk_phase, phase, \
	  "closed: not in use. adopting: taking over this node's slot. beating: open, even if it " \
	  "does not answer (see usable). out: not used until the daemon restarts.") \
	X(OUTPUT, "open", rc_text(s->disk[i].rc), "ok, or why the arbiter cannot be opened.") \
	X(BYTE, 22, 10, enum arbiter_failure, failure, FAILURE_COUNT - 1) /* in the slots */ \
	X(OUTPUT, "failure", FIELD_WORD(arbiter_failure_words, status_failure(s, i)), \
	  "Why this node cannot use the arbiter. none: it can, or it is only starting to.") \
	X(OUTPUT, "failure_text", s->disk[i].failure, "Details of the failure, as free text.") \
	X(OUTPUT, "answer_ms", FIELD_IF(s->disk[i].answered_ms != 0, s->disk[i].answer_ms), \
	  "Typical duration of the last three heartbeats. Null if it is not known.") \
	X(OUTPUT, "address", s->disk[i].address, "Of a witness: the address that answered last.") \
	X(FIELD, 2, 5, bool, shared, "False if the other nodes use a different arbiter.") \
	X(OUTPUT, "usable", status_usable(s, i), \
	  "Whether the arbiter is shared and a heartbeat completed within hold_ms. If not, its " \
	  "data about the nodes may be out of date.") \
	X(GAUGE, 20, 9, bool, idle, "arbiter_idle", \
	  "Whether the arbiter has answered, and the heartbeat waits for other arbiters.") \
	X(MEMBER, 21, 9, bool, foreign) /* it does not belong to the other arbiters */ \
	X(FIELD, 23, 13, bool, renewed, "Of a witness: whether the nodes have made its disk.") \
	X(MEMBER, 24, 13, bool, awaits_all) /* that disk has not given its first grant */ \
	X(OUTPUT, "in_memory", s->disk[i].in_memory, \
	  "Of a witness: whether it could not save that disk yet, and would lose it in a restart.") \
	X(FIELD, 9, 5, bool, casting, "Whether the arbiter grants this node the vote.") \
	X(METRIC, "arbiter_granting", (bool)(r->casting && r->hold_until_ms > s->arb.now_ms), \
	  "Whether the arbiter grants this node the vote.") \
	X(MEMBER, 10, 5, uint64_t, hold_until_ms) /* end of the lease; 0: no lease */ \
	X(OUTPUT, "hold_left_ms", FIELD_IF(r->hold_until_ms != 0, status_left(s, r->hold_until_ms)), \
	  "Time until the lease expires unless a heartbeat renews it. Null without a lease.") \
	X(METRIC, "arbiter_hold_left_seconds", status_left(s, r->hold_until_ms), \
	  "Time until this node's lease expires.") \
	X(METRIC, "arbiter_usable", status_usable(s, i), \
	  "Whether the arbiter is shared and a heartbeat completed within hold_ms.") \
	X(MEMBER, 11, 8, uint32_t, hold_ms) \
	X(OUTPUT, "hold_in_use_ms", r->hold_ms, "Length of the lease: hold_ms or outage_ms.") \
	X(FIELD, 3, 5, uint64_t, beats, "Number of heartbeats that this daemon has completed.") \
	X(MEMBER, 4, 5, uint64_t, beat_age_ms) /* UINT64_MAX: no heartbeat has completed */ \
	X(OUTPUT, "beat_age_ms", FIELD_UNLESS(UINT64_MAX, r->beat_age_ms), \
	  "Time since the last completed heartbeat began. Null if none has completed.") \
	X(METRIC, "arbiter_beat_age_seconds", FIELD_UNLESS(UINT64_MAX, r->beat_age_ms), \
	  "Time since the last completed heartbeat began.") \
	X(FIELD, 12, 5, bool, write_outstanding, "Whether a write is waiting for its answer.") \
	X(FIELD, 13, 5, uint64_t, write_age_ms, "Age of the outstanding write, or 0.") \
	X(BYTE, 14, 5, uint32_t, own_slot, SLOT_NONE) \
	X(OUTPUT, "own_slot", FIELD_UNLESS(SLOT_NONE, r->own_slot), "This node's slot, if any.") \
	X(FIELD, 6, 5, bool, leading, "Whether this node is the leader.") \
	X(MEMBER, 5, 5, uint32_t, leader_node_id) /* 0: unknown */ \
	X(OUTPUT, "leader", FIELD_UNLESS(0, r->leader_node_id), "Node ID of the leader, if known.") \
	X(METRIC, "arbiter_leader_node_id", r->leader_node_id, "Node ID of the leader, or 0.") \
	X(BYTE, 16, 5, enum wait_kind, waiting, WAIT_CHECKS) \
	X(OUTPUT, "waiting", FIELD_WORD(wait_kind_words, r->waiting), \
	  "What this node, as leader, waits for before deciding.") \
	X(MEMBER, 17, 5, uint64_t, waiting_slots) \
	X(MEMBER, 18, 5, uint64_t, waiting_until_ms) /* 0: no limit is known */ \
	X(OUTPUT, "waiting_left_ms", \
	  FIELD_IF(r->waiting_until_ms != 0, status_left(s, r->waiting_until_ms)), \
	  "Longest remaining wait. Null if there is no limit or no wait.") \
	X(NESTED, 7, 5, struct agreed_state accepted, walk_agreed_state(l, &r->accepted)) \
	X(NESTED, 8, 5, struct proposal_id accepted_bal, walk_proposal_id(l, &r->accepted_bal)) \
	X(NESTED, 15, 5, struct peer_status peer[NODES_MAX], walk_peers(l, r->peer)) \
	X(NESTED, 19, 5, struct decision_status decision, walk_decision(l, &r->decision)) \
	X(METRIC, "arbiter_decision_age_seconds", \
	  FIELD_IF(r->decision.at_ms != 0, s->arb.now_ms - r->decision.at_ms), \
	  "Time since the last decision.")

/* struct ipc_disk: what the service process adds about one arbiter. */
#define DEVICE_FIELDS(X) \
	X(TEXT, 1, 5, name, NAME_SIZE) \
	X(TEXT, 2, 5, label, NAME_SIZE) \
	X(TEXT, 3, 5, device, IPCWIRE_DEVICE_SIZE) \
	X(NESTED, 4, 5, uint8_t uuid[UUID_SIZE], codec_raw(l, r->uuid, UUID_SIZE)) \
	X(BYTE, 5, 5, enum rc, rc, RC_COUNT - 1) /* why it is not open; RC_OK: it is open */ \
	X(NESTED, 6, 5, struct ipc_latency read, walk_latency(l, &r->read)) \
	X(NESTED, 7, 5, struct ipc_latency write, walk_latency(l, &r->write)) \
	X(TEXT, 8, 9, failure, IPCWIRE_WHY_SIZE) /* why it does not answer or is not open */ \
	X(TEXT, 9, 9, key_warning, IPCWIRE_WHY_SIZE) /* why a witness's key file is not used */ \
	X(BYTE, 10, 10, enum storage_state, storage, STORAGE_STATE_LAST) /* of a witness */ \
	X(BYTE, 11, 10, enum arbiter_failure, failure_code, FAILURE_COUNT - 1) /* of `failure` */ \
	X(MEMBER, 12, 10, uint64_t, answer_ms) /* how long its recent heartbeats took */ \
	X(MEMBER, 13, 10, uint64_t, answered_ms) /* when its last request ended; 0: none has */ \
	X(MEMBER, 14, 10, uint64_t, write_failed_ms) /* when a write last failed; 0: none has */ \
	X(TEXT, 15, 10, address, NAME_SIZE) /* of a witness: the one that answered last */ \
	X(TEXT, 16, 10, dead_host, WITNESSADDR_HOST_SIZE) /* another one that fails, or empty */ \
	X(TEXT, 17, 10, dead_host_why, IPCWIRE_WHY_SIZE) \
	X(TEXT, 18, 11, history, NAME_SIZE) /* what a bucket announces, such as "versions" */ \
	X(MEMBER, 19, 13, bool, in_memory) /* a witness could not save its renewed disk yet */ \
	X(TEXT, 20, 13, rejected_key, IPCWIRE_DEVICE_SIZE) /* the key file, if a witness rejects it */

/* struct peer_status: one node, as its slot on one arbiter shows it. An arbiter that does not
 * answer has old data, so its metrics show no node as live or available. */
#define PEER_FIELDS(X) \
	X(FIELD, 1, 5, uint32_t, node_id, "ID of the node.") /* 0: the slot is free */ \
	X(OUTPUT, "name", status_node_name(s, r->node_id), "Name of the node.") \
	X(OUTPUT, "slot", slot, "Number of the node's slot.") \
	X(WORD, 2, 5, slot_state, state, "State of the node's daemon. left: shut down cleanly.") \
	X(FIELD, 3, 5, bool, live, "Whether the node's slot changed within dead_ms.") \
	X(METRIC, "node_live", (bool)(status_usable(s, i) && r->live), \
	  "Whether the node's slot changed within dead_ms.") \
	X(MEMBER, 4, 5, bool, at_work) /* uninterrupted reads up to now show the slot changing */ \
	X(FIELD, 5, 5, bool, available, "Whether the node could use the vote.") \
	X(METRIC, "node_available", (bool)(status_usable(s, i) && r->available), \
	  "Whether the node could use the vote.") \
	X(FIELD, 6, 5, bool, classified, "False until the node is known to be live or dead.") \
	X(FIELD, 17, 5, bool, registered, "Whether the node's quorum device is registered.") \
	X(FIELD, 18, 5, bool, fit, "Whether the node has the minimum heuristics score.") \
	X(FIELD, 19, 8, uint32_t, score, "Heuristics score of the node.") \
	X(FIELD, 20, 8, uint32_t, score_max, "Score if all checks pass; 0 without checks.") \
	X(FIELD, 7, 5, bool, same_view, "Whether the node reports this node's membership.") \
	X(WORD, 14, 5, cast_kind, cast, \
	  "Whether the node may be voting: under no grant, one named grant, or an unknown one.") \
	X(MEMBER, 10, 5, uint64_t, silent_ms) /* UINT64_MAX: not read from this arbiter */ \
	X(OUTPUT, "silent_ms", FIELD_UNLESS(UINT64_MAX, r->silent_ms), \
	  "Time since the slot last changed. Null if the slot was never read. With several " \
	  "arbiters, also null if the slot is corrupt on this arbiter.") \
	X(METRIC, "node_silent_seconds", FIELD_UNLESS(UINT64_MAX, r->silent_ms), \
	  "Time since the node's slot last changed.") \
	X(BYTE, 24, 9, enum reach, reach, REACH_SILENT) \
	X(MEMBER, 25, 9, uint64_t, changed_ms) /* when it last wrote to this arbiter; 0: unknown */ \
	X(MEMBER, 26, 10, bool, unshared) /* its hello is why this arbiter is not shared */ \
	X(MEMBER, 27, 10, bool, rejoined) /* it joined the ring after its last block was read */ \
	X(MEMBER, 28, 10, bool, fenced) /* since its last hello; only with a qnetd */ \
	X(MEMBER, 34, 15, uint64_t, unmet_since_ms) /* as in struct peer; 0: the daemons have met */ \
	X(MEMBER, 35, 16, bool, would_wait) /* cold_start would deny it the vote alone */ \
	X(MEMBER, 29, 10, uint64_t, evict_takeover_ms) /* what an eviction waits for; 0: unknown */ \
	X(MEMBER, 30, 10, bool, no_successor) /* as in struct node_facts */ \
	X(MEMBER, 31, 11, bool, older) /* unused; it keeps its place in the message */ \
	X(MEMBER, 32, 11, uint64_t, evict_at_ms) /* if it stays silent; 0: no eviction is ahead */ \
	X(MEMBER, 33, 11, bool, evict_if_lost) /* unused; it keeps its place in the message */ \
	X(MEMBER, 11, 5, uint64_t, takeover_ms) \
	X(OUTPUT, "x_ms", r->takeover_ms, \
	  "Takeover time. If the node is silent for this long, it certainly has no vote.") \
	X(MEMBER, 22, 5, uint32_t, beat_ms_max) \
	X(OUTPUT, "beat_ms_max", FIELD_IF(r->silent_ms != UINT64_MAX, r->beat_ms_max), \
	  "Duration of the node's slowest recent heartbeat. Null if silent_ms is null.") \
	X(GAUGE, 13, 5, uint32_t, weight, "node_weight", "Weight of the node's workload.") \
	X(METRIC, "node_fit", r->fit, "Whether the node has the minimum heuristics score.") \
	X(METRIC, "node_score", r->score, "Heuristics score of the node.") \
	X(WORD, 23, 9, unable, unable, \
	  "Why the node cannot run resources. The value is no if no reason is known.") \
	X(FIELD, 15, 5, bool, watchdog_armed, "Whether the node's watchdog is armed.") \
	X(FIELD, 16, 5, uint32_t, watchdog_ms, \
	  "If the node is silent for this long, its watchdog has reset it.") \
	X(MEMBER, 8, 5, uint64_t, incarnation) \
	X(OUTPUT, "incarnation", field_id(r->incarnation), "ID of this run of the node's daemon.") \
	X(MEMBER, 21, 5, uint64_t, config_hash) /* 0: its daemon never ran */ \
	X(OUTPUT, "config_hash", field_id(r->config_hash), "Checksum of the node's settings.") \
	X(MEMBER, 9, 5, uint64_t, host_life) /* ID of its corosync instance; 0: unknown */ \
	X(NESTED, 12, 5, struct ring_id ring, walk_ring(l, &r->ring))

/* ---- The lists below have no metrics. ---- */

/* struct ipc_latency: the reads or the writes of one arbiter. */
#define LATENCY_FIELDS(X) \
	X(FIELD, 1, 5, uint64_t, count, "Number of completed requests.") \
	X(FIELD, 2, 5, uint64_t, last_us, "Duration of the last request.") \
	X(FIELD, 3, 5, uint64_t, p50_us, "Median duration.") \
	X(FIELD, 4, 5, uint64_t, p99_us, "99th percentile of the duration.") \
	X(FIELD, 5, 5, uint64_t, max_us, "Longest duration.")

/* struct evict_item: an eviction that is ordered, or that is due but blocked. */
#define EVICTION_FIELDS(X) \
	X(FIELD, 1, 5, uint32_t, node_id, "ID of the target node.") \
	X(OUTPUT, "node", status_node_name(s, r->node_id), "Name of the target node.") \
	X(BYTE, 2, 5, enum evict_why, why, EVICT_HUNG) \
	X(OUTPUT, "why", evict_why_text(r->why), "Reason for the eviction.") \
	X(FIELD, 4, 5, bool, ordered, "False if the eviction is blocked, or not due yet.") \
	X(BYTE, 6, 5, enum evict_progress, progress, EVICT_PROGRESS_COUNT - 1) \
	X(OUTPUT, "state", r->ordered ? evict_progress_text(r->progress) : "held-up", "Progress.") \
	X(BYTE, 5, 5, enum evict_gate, gate, EVICT_GATE_COUNT - 1) /* what blocks it */ \
	X(TEXT, 9, 5, text, EVICT_TEXT_SIZE) \
	X(OUTPUT, "reason", r->ordered ? r->text : evict_gate_text(r->gate), \
	  "What blocks the eviction, or why the last attempt failed.") \
	X(FIELD, 7, 5, uint32_t, attempts, "Number of requests that the fence bridge has made.") \
	X(MEMBER, 8, 5, uint64_t, since_ms) \
	X(OUTPUT, "age_ms", r->since_ms, \
	  "Time since the eviction was ordered or became due, or since the node began to hang.") \
	X(MEMBER, 10, 10, uint64_t, until_ms) /* when the gate opens by itself; 0: it does not */ \
	X(OUTPUT, "left_ms", FIELD_IF(r->until_ms != 0, status_left(s, r->until_ms)), \
	  "Time until the eviction begins. Null unless only time must pass.") \
	X(FIELD, 11, 13, bool, hangs, "Whether the target's controller still misses questions.") \
	X(MEMBER, 3, 5, uint64_t, incarnation) \
	X(OUTPUT, "incarnation", field_id(r->incarnation), "Incarnation of the target's daemon.")

/* struct poison_item: an order to another node to fence itself. */
#define POISON_FIELDS(X) \
	X(FIELD, 1, 5, uint32_t, node_id, "ID of the target node.") \
	X(FIELD, 2, 5, bool, written, \
	  "Whether a majority of arbiters has the order. This does not prove that it was obeyed.") \
	X(MEMBER, 3, 5, uint64_t, incarnation) \
	X(OUTPUT, "incarnation", field_id(r->incarnation), "Incarnation of the target's daemon.")

/* struct decision_status, first part: the result of the last decision, as `status` shows it. */
#define DECISION_FIELDS(X) \
	X(MEMBER, 1, 5, uint64_t, at_ms) /* when this node saw it committed; 0: no decision yet */ \
	X(OUTPUT, "age_ms", FIELD_IF(r->at_ms != 0, s->arb.now_ms - r->at_ms), \
	  "Time since the decision. Null if there was none since this daemon started.") \
	X(WORD, 2, 5, decision_kind, kind, "grant: a partition won. growth: a member was added.") \
	X(BYTE, 3, 5, enum rank_step, step, RANK_TIE_BREAKER) \
	X(OUTPUT, "step", FIELD_WORD(rank_step_words, r->step), "The ranking step that decided.") \
	X(OUTPUT, "because", status_rank(r->step), "The same step, as free text.") \
	X(FIELD, 7, 5, bool, own, "Whether this node made the decision.") \
	X(MEMBER, 6, 5, uint32_t, by_node_id) \
	X(OUTPUT, "by_node_id", FIELD_IF(r->at_ms != 0, r->by_node_id), "The node that decided.") \
	X(NESTED, 4, 5, struct ring_id ring, walk_ring(l, &r->ring)) \
	X(MEMBER, 5, 5, uint64_t, set) /* the slots that got the vote */ \
	X(MEMBER, 8, 5, bool, heir_kept)

/* struct decision_status, second part: the inputs of that decision, which only `why` sends. */
#define RANKING_FIELDS(X) \
	X(OUTPUT, "kind", FIELD_WORD_FROM(DECISION_GRANT, decision_kind_words, r->kind), \
	  "grant: a partition won. growth: a member was added.") \
	X(OUTPUT, "age_ms", s->arb.now_ms - r->at_ms, "Time since the decision.") \
	X(OUTPUT, "by_node_id", r->by_node_id, "The node that decided.") \
	X(OUTPUT, "own", r->own, "False if another node decided. Its inputs may differ.") \
	X(OUTPUT, "step", FIELD_WORD(rank_step_words, r->step), "The ranking step that decided.") \
	X(OUTPUT, "because", status_rank(r->step), "The same step, as free text.") \
	X(OUTPUT, "heir_kept", r->heir_kept, \
	  "Whether the partition that was chosen first kept the win, because a better one had " \
	  "ranked highest for less than settle_ms.") \
	X(MEMBER, 1, 5, uint64_t, asked_ms) /* when the partitions were ranked */ \
	X(BYTE, 12, 5, uint32_t, winner, NODES_MAX) /* index into view[]; count if unknown */ \
	X(OUTPUT, "winner", FIELD_IF(r->winner < r->count, r->winner), \
	  "Index of the winner in contenders. Null if this node does not know it.") \
	X(BYTE, 2, 5, enum algorithm, algorithm, ALGORITHM_FFSPLIT) \
	X(OUTPUT, "algorithm", field_key(KEY_algorithm, r->algorithm), "The algorithm used.") \
	X(FIELD, 5, 5, bool, workload, "Whether weights were compared.") \
	X(FIELD, 6, 9, bool, workload_auto, "Whether the weights include Pacemaker's resources.") \
	X(BYTE, 3, 5, enum tie_breaker, tie_breaker, TIE_NODE) \
	X(OUTPUT, "tie_breaker", field_key(KEY_tie_breaker, r->tie_breaker), "The rule used.") \
	X(MEMBER, 4, 5, uint32_t, tie_node_id) \
	X(OUTPUT, "tie_breaker_node_id", FIELD_IF(r->tie_breaker == TIE_NODE, r->tie_node_id), \
	  "The node that tie_breaker names, if any.") \
	X(FIELD, 7, 5, uint64_t, votes_all, "Sum of the votes of all nodes.") \
	X(MEMBER, 8, 5, uint64_t, before) /* slots of the previous grant, and those pending then */ \
	X(MEMBER, 9, 5, uint64_t, live) \
	X(MEMBER, 10, 5, uint64_t, available) \
	X(MEMBER, 11, 8, uint64_t, fit) \
	X(BYTE, 13, 5, uint32_t, count, NODES_MAX) \
	X(NESTED, 14, 5, struct decision_view view[NODES_MAX], \
	  walk_contenders(l, r->view, r->count))

/* struct decision_view: one partition in that ranking. Sets have one bit for each slot. */
#define CONTENDER_FIELDS(X) \
	X(NESTED, 1, 5, struct ring_id ring, walk_ring(l, &r->ring)) \
	X(MEMBER, 2, 5, uint64_t, listed) /* all members */ \
	X(MEMBER, 3, 5, uint64_t, set) /* counted members: live, available and in this view */ \
	X(FIELD, 4, 5, uint64_t, votes, "Votes of the counted members.") \
	X(OUTPUT, "fit_votes", status_fit_votes(decision, r), \
	  "Votes of the counted members that are fit.") \
	X(FIELD, 5, 5, uint64_t, weight, "Sum of the weights of the counted members.") \
	X(BYTE, 7, 5, uint32_t, active, NODES_MAX) \
	X(OUTPUT, "active", r->active, "Number of counted members that had the vote before.") \
	X(MEMBER, 8, 5, uint32_t, low) \
	X(OUTPUT, "lowest_node_id", r->low, "Lowest node ID of the counted members.") \
	X(MEMBER, 9, 5, uint32_t, high) \
	X(OUTPUT, "highest_node_id", r->high, "Highest node ID of the counted members.") \
	X(BYTE, 6, 5, uint32_t, member_count, NODES_MAX) \
	X(OUTPUT, "member_count", r->member_count, "Number of members, with or without a slot.") \
	X(FIELD, 10, 5, bool, consistent, "Whether all live members report this membership.") \
	X(FIELD, 11, 5, bool, superseded, "Whether a newer ring contains one of the members.") \
	X(FIELD, 12, 5, bool, contends, "Whether the partition was allowed to win.") \
	X(FIELD, 14, 9, bool, serves, \
	  "Whether a counted member can run resources, and is fit if any contending node is.") \
	X(FIELD, 15, 9, bool, cold, "Whether cold_start denies the partition the vote.") \
	X(BYTE, 13, 5, enum rank_step, step, RANK_TIE_BREAKER) \
	X(OUTPUT, "below_by", FIELD_WORD(rank_step_words, r->step), \
	  "The step at which the partition lost. none: it won, or was not ranked.") \
	X(OUTPUT, "not_ranked", status_not_ranked(decision, r), \
	  "Why the partition was not ranked, as free text. Empty if it was ranked.")

/* clang-format on */

#endif
