/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * model: the log events of the core, one row each. To add an event, append a row and call
 * step_note(). An event of the level warning or worse also needs a row in doc/troubleshooting.md.
 *
 *	LOG_EVENT(enum value, level, word in the log, word in the trace, flags, optional members)
 *
 * struct note_type describes the optional members. Programs rely on both words and on the keys of
 * the values, so those never change after a release.
 *
 * This file has no include guard: it is included with different definitions of LOG_EVENT().
 */
/* clang-format off */
LOG_EVENT(NOTE_VOTE_YES, LEVEL_NOTICE, "vote-yes", "vote_yes", 0, .value = { NUMBER("ring") })
LOG_EVENT(NOTE_VOTE_NO, LEVEL_NOTICE, "vote-no", "vote_no", 0,
	.value = { NUMBER("ring"), { "reason", VALUE_REASON } },
	.timeline = { TIMELINE_VOTE, "votes \"no\": {reason}" })
LOG_EVENT(NOTE_VOTE_SILENT, LEVEL_NOTICE, "vote-awaits-decision", "vote_silent", 0,
	.value = { NUMBER("ring") }, .timeline = { TIMELINE_VOTE, "awaits the decision" })
LOG_EVENT(NOTE_LEADING, LEVEL_NOTICE, "leading", "leading", PER_ARBITER,
	.value = { NUMBER("ballot") },
	.timeline = { TIMELINE_GRANT, "{arbiter}: this node is the leader" })
LOG_EVENT(NOTE_LEADER, LEVEL_NOTICE, "leader", "leader", PER_ARBITER,
	.value = { NODE("node"), NUMBER("ballot") },
	.if_zero = VARIANT(LEVEL_NOTICE, "no-leader", PER_ARBITER, .value[1] = NUMBER("ballot")))
LOG_EVENT(NOTE_DEPOSED, LEVEL_NOTICE, "deposed", "deposed", PER_ARBITER,
	.value = { NODE("by_node") },
	.timeline = { TIMELINE_GRANT, "{arbiter}: this node is no longer the leader" })
LOG_EVENT(NOTE_REVOKED, LEVEL_NOTICE, "grant-revoked", "revoked", PER_ARBITER,
	.value = { NUMBER("ballot"), NUMBER("k"), SLOTS("pending_slots"), NUMBER("for_ring") },
	.timeline = { TIMELINE_GRANT, "{arbiter}: the grant is revoked to decide a new one" })
LOG_EVENT(NOTE_GRANTED, LEVEL_NOTICE, "granted", "granted", PER_ARBITER,
	.value = { NUMBER("ballot"), NUMBER("k"), SLOTS("slots"), NUMBER("ring") },
	.timeline = { TIMELINE_GRANT, "{arbiter}: the vote is granted to {slots}" })
LOG_EVENT(NOTE_WAITING, LEVEL_INFO, "waiting-for-old-holders", "waiting", PER_ARBITER,
	.value = { SLOTS("slots"), NUMBER("at_most_ms") },
	.timeline = { TIMELINE_GRANT,
		      "{arbiter}: waits up to {at_most_ms} ms for the vote of {slots} "
		      "to expire" })
LOG_EVENT(NOTE_PEER_UP, LEVEL_INFO, "peer-up", "peer_up", PER_ARBITER,
	.value = { NODE("node"), HEX("incarnation") },
	.timeline = { TIMELINE_NODE, "{arbiter}: {node} is alive" })
LOG_EVENT(NOTE_PEER_DEAD, LEVEL_INFO, "peer-dead", "peer_dead", PER_ARBITER,
	.value = { NODE("node"), NUMBER("silent_ms") },
	.timeline = { TIMELINE_NODE, "{arbiter}: {node} is dead, silent for {silent_ms} ms" })
LOG_EVENT(NOTE_PEER_LEFT, LEVEL_INFO, "peer-left", "peer_left", PER_ARBITER,
	.value = { NODE("node") },
	.timeline = { TIMELINE_NODE, "{arbiter}: {node} has left cleanly" })
LOG_EVENT(NOTE_DISK_OPENED, LEVEL_INFO, "disk-opened", "disk_opened", PER_ARBITER | THROTTLED)
LOG_EVENT(NOTE_DISK_CLOSED, LEVEL_ERR, "disk-not-there", "disk_closed", PER_ARBITER | THROTTLED,
	.value = { { "why", VALUE_RC } },
	.timeline = { TIMELINE_ARBITER, "{arbiter} cannot be opened" })
LOG_EVENT(NOTE_DISK_READY, LEVEL_NOTICE, "disk-ready", "disk_ready", PER_ARBITER | THROTTLED,
	.value = { NUMBER("own_slot") }, .timeline = { TIMELINE_ARBITER, "{arbiter} is in use" })
/* The lease has expired. Without any complete heartbeat, the time counts from the first try. */
LOG_EVENT(NOTE_DISK_LOST, LEVEL_ERR, "disk-lost", "disk_lost", PER_ARBITER | THROTTLED,
	.value = { NUMBER("last_beat_ms") },
	.timeline = { TIMELINE_ARBITER, "{arbiter} is lost: no answer for {last_beat_ms} ms" })
LOG_EVENT(NOTE_DISK_BACK, LEVEL_WARNING, "disk-back", "disk_back", PER_ARBITER | THROTTLED,
	.value = { NUMBER("gap_ms") },
	.timeline = { TIMELINE_ARBITER, "{arbiter} is back after {gap_ms} ms" })
LOG_EVENT(NOTE_WRITE_UNKNOWN, LEVEL_WARNING, "write-unanswered", "write_unknown",
	PER_ARBITER | THROTTLED, .value = { NUMBER("outstanding_ms") },
	.timeline = { TIMELINE_ARBITER,
		      "{arbiter} has not answered a write for {outstanding_ms} ms" })
LOG_EVENT(NOTE_WRITE_FAILED, LEVEL_ERR, "write-failed", "write_failed", PER_ARBITER | THROTTLED,
	.timeline = { TIMELINE_ARBITER, "{arbiter}: a write failed" })
LOG_EVENT(NOTE_READ_FAILED, LEVEL_ERR, "read-failed", "read_failed", PER_ARBITER | THROTTLED,
	.timeline = { TIMELINE_ARBITER, "{arbiter}: a read failed" })
LOG_EVENT(NOTE_SLOT_UNREADABLE, LEVEL_ERR, "slot-unreadable", "slot_unreadable",
	PER_ARBITER | THROTTLED, .value = { NUMBER("slot"), { "why", VALUE_RC } })
LOG_EVENT(NOTE_SLOT_FOREIGN, LEVEL_CRIT, "slot-written-by-another-daemon", "slot_foreign",
	PER_ARBITER, .value = { NUMBER("slot") }, .advice = "this node no longer uses the arbiter",
	.timeline = { TIMELINE_ARBITER,
		      "{arbiter} is out of use: another daemon writes this node's slot" })
LOG_EVENT(NOTE_SLOT_LOST, LEVEL_CRIT, "own-slot-unreadable", "slot_lost", PER_ARBITER,
	.value = { NUMBER("slot") },
	.advice = "the arbiter is not used until qarbctl disk repair clears the slot",
	.timeline = { TIMELINE_ARBITER, "{arbiter} is out of use: this node's slot is corrupt" })
LOG_EVENT(NOTE_NO_SLOT, LEVEL_WARNING, "no-slot-on-disk", "no_slot", PER_ARBITER,
	.value = { NODE("node") }, .advice = "waiting for the other nodes to assign a slot")
LOG_EVENT(NOTE_DISK_ROLLED_BACK, LEVEL_CRIT, "disk-shows-an-older-state", "disk_rolled_back",
	PER_ARBITER | THROTTLED, .value = { NUMBER("slot") },
	.advice = "the arbiter is not used until the newer state is back",
	.timeline = { TIMELINE_ARBITER,
		      "{arbiter} is out of use while it shows an older state" })
LOG_EVENT(NOTE_OWN_NOT_READ_BACK, LEVEL_CRIT, "own-write-not-read-back", "own_not_read_back",
	PER_ARBITER, .value = { NUMBER("sequence_written"), NUMBER("sequence_read") },
	.advice = "the arbiter is not used until the daemon restarts",
	.timeline = { TIMELINE_ARBITER, "{arbiter} is out of use: it loses writes" })
LOG_EVENT(NOTE_NOT_SHARED, LEVEL_ERR, "disk-not-shared", "not_shared", PER_ARBITER | THROTTLED,
	.value = { NODE("with_node") }, .advice = "this arbiter does not count for the vote",
	.timeline = { TIMELINE_ARBITER, "{arbiter} is not shared with {with_node}" })
LOG_EVENT(NOTE_SHARED_AGAIN, LEVEL_WARNING, "disk-shared-again", "shared_again",
	PER_ARBITER | THROTTLED, .timeline = { TIMELINE_ARBITER, "{arbiter} is shared again" })
LOG_EVENT(NOTE_POLL_LATE, LEVEL_WARNING, "poll-late", "poll_late", THROTTLED,
	.value = { NUMBER("took_ms") },
	.timeline = { TIMELINE_VOTE, "corosync took {took_ms} ms to accept the vote" })
LOG_EVENT(NOTE_COROSYNC_UP, LEVEL_INFO, "corosync-up", "corosync_up", 0,
	.value = { HEX("life") }, .timeline = { TIMELINE_DAEMON, "corosync is running" })
LOG_EVENT(NOTE_COROSYNC_GONE, LEVEL_WARNING, "corosync-gone", "corosync_gone", 0,
	.timeline = { TIMELINE_DAEMON, "corosync is gone" })
LOG_EVENT(NOTE_CONFIG_DIFFERS, LEVEL_WARNING, "configuration-differs", "config_differs",
	PER_ARBITER, .value = { NODE("node") })
/* The restarted daemon must renew its predecessor's lease within left_ms, or give up the vote. */
LOG_EVENT(NOTE_HOLD_CARRIED, LEVEL_INFO, "hold-carried-over", "hold_carried", PER_ARBITER,
	.value = { NUMBER("left_ms") })
LOG_EVENT(NOTE_LEFT, LEVEL_NOTICE, "left-cleanly", "left", 0,
	.timeline = { TIMELINE_DAEMON, "qarbd has shut down cleanly" })
LOG_EVENT(NOTE_SLOT_GIVEN, LEVEL_NOTICE, "slot-given", "slot_given", PER_ARBITER,
	.value = { NODE("node"), NUMBER("slot"), NODE("before") })
LOG_EVENT(NOTE_SLOTS_FULL, LEVEL_ERR, "no-slot-free", "slots_full", PER_ARBITER,
	.value = { NODE("for_node"), NUMBER("slots") },
	.advice = "every slot belongs to a node that is in the nodelist or may still be running",
	.if_zero = VARIANT(LEVEL_NOTICE, "every-node-has-a-slot", PER_ARBITER))
LOG_EVENT(NOTE_EVICT_ORDERED, LEVEL_NOTICE, "eviction-ordered", "evict_ordered", 0,
	.value = { NODE("node"), HEX("incarnation"), { "why", VALUE_EVICT_WHY } },
	.timeline = { TIMELINE_FENCING, "the eviction of {node} is ordered" })
LOG_EVENT(NOTE_EVICT_HELD, LEVEL_NOTICE, "eviction-held-up", "evict_held", 0,
	.value = { NODE("node"), { "why", VALUE_EVICT_WHY }, { "by", VALUE_EVICT_GATE } },
	.timeline = { TIMELINE_FENCING, "the eviction of {node} is held up: {by}" })
LOG_EVENT(NOTE_EVICT_WITHDRAWN, LEVEL_NOTICE, "eviction-withdrawn", "evict_withdrawn", 0,
	.value = { NODE("node"), HEX("incarnation"), NUMBER("attempts") },
	.timeline = { TIMELINE_FENCING, "the eviction of {node} is withdrawn" })
LOG_EVENT(NOTE_EVICT_DONE, LEVEL_NOTICE, "eviction-done", "evict_done", 0,
	.value = { NODE("node"), HEX("incarnation"), NUMBER("after_ms") },
	.timeline = { TIMELINE_FENCING, "{node} is evicted" })
LOG_EVENT(NOTE_EVICT_FAILED, LEVEL_ERR, "eviction-failed", "evict_failed", 0,
	.value = { NODE("node"), HEX("incarnation"), NUMBER("attempts") },
	.advice = "retrying",
	.timeline = { TIMELINE_FENCING, "the eviction of {node} failed and will be retried" })
LOG_EVENT(NOTE_EVICT_GAVE_UP, LEVEL_ERR, "eviction-given-up", "evict_gave_up", 0,
	.value = { NODE("node"), HEX("incarnation"), NUMBER("attempts") },
	.timeline = { TIMELINE_FENCING, "the eviction of {node} is given up" })
LOG_EVENT(NOTE_POISONED, LEVEL_CRIT, "poisoned", "poisoned", PER_ARBITER,
	.value = { NODE("by_node"), { "doing", VALUE_SELF_ACT } },
	.advice = "another node has ordered this node to fence itself",
	.timeline = { TIMELINE_FENCING, "{by_node} ordered this node to fence itself: {doing}" })
LOG_EVENT(NOTE_VOTE_LOST, LEVEL_ERR, "vote-lost", "vote_lost", 0,
	.value = { NUMBER("without_ms"), { "doing", VALUE_SELF_ACT } },
	.timeline = { TIMELINE_VOTE, "without the vote for {without_ms} ms: {doing}" })
LOG_EVENT(NOTE_BRIDGE_UP, LEVEL_INFO, "fence-bridge-connected", "bridge_up", 0)
LOG_EVENT(NOTE_BRIDGE_GONE, LEVEL_WARNING, "fence-bridge-gone", "bridge_gone", 0,
	.advice = "this node cannot evict others")
LOG_EVENT(NOTE_ARBITERS_DIFFER, LEVEL_CRIT, "arbiters-differ", "arbiters_differ", 0,
	.value = { NODE("node"), NUMBER("its_arbiter") },
	.advice = "no vote while that node has more arbiters than this one",
	.timeline = { TIMELINE_VOTE, "{node} has more arbiters: no vote" })
LOG_EVENT(NOTE_NEXT_DECIDED, LEVEL_NOTICE, "next-ring-decided", "next_decided", PER_ARBITER,
	.value = { SLOTS("slots"), NUMBER("after_ring") },
	.timeline = { TIMELINE_GRANT, "{arbiter}: {slots} may keep the vote in the next ring" })
LOG_EVENT(NOTE_NEXT_WITHDRAWN, LEVEL_NOTICE, "next-ring-undecided", "next_withdrawn", PER_ARBITER,
	.value = { SLOTS("slots"), NUMBER("after_ring") },
	.timeline = { TIMELINE_GRANT, "{arbiter}: the next ring is undecided again" })
LOG_EVENT(NOTE_OUTDONE, LEVEL_ERR, "not-fit", "outdone", 0,
	.value = { NUMBER("for_ms"), { "doing", VALUE_SELF_ACT } }, .advice = "other nodes are fit",
	.timeline = { TIMELINE_VOTE, "not fit for {for_ms} ms while other nodes are fit: {doing}" })
/* `of` is the size of the set that the arbiter was used in; `configured` is this node's number. */
LOG_EVENT(NOTE_OTHER_SET, LEVEL_CRIT, "used-with-other-arbiters", "other_set", PER_ARBITER,
	.value = { NUMBER("of"), NUMBER("configured") },
	.advice = "the arbiter is not used until all arbiters are initialised again",
	.timeline = { TIMELINE_ARBITER,
		      "{arbiter} is out of use: it was used with other arbiters" })
LOG_EVENT(NOTE_SLOTS_DIFFER, LEVEL_CRIT, "initialised-for-different-nodes", "slots_differ", 0,
	.advice = "no vote until all arbiters are initialised again",
	.timeline = { TIMELINE_ARBITER,
		      "no decision: the arbiters were initialised for different nodes" })
LOG_EVENT(NOTE_COLD_START, LEVEL_WARNING, "cold-start", "cold_start", 0,
	.value = { NUMBER("ring") },
	.advice = "no vote until more nodes are up, because the cluster was down",
	.timeline = { TIMELINE_VOTE, "no vote: cold_start waits for more nodes" })
/* clang-format on */
