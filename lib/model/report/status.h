/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the core reports about itself. The structs have no pointers, so they can be copied. */
#ifndef QARB_MODEL_REPORT_STATUS_H
#define QARB_MODEL_REPORT_STATUS_H

#include "model/action.h"
#include "model/config.h"
#include "model/report/failure.h"
#include "model/report/status_fields.h"

/* Shown instead of the name if another quorum device was registered with an empty name. */
#define DEVICE_WITHOUT_NAME "(no name)"

enum disk_phase {
	DISK_CLOSED = 0,
	DISK_ADOPTING, /* reading this node's slot, and watching for another writer */
	DISK_BEATING,
	DISK_OUT, /* out of use until the daemon restarts */
};

enum rank_step {
	RANK_NONE = 0,
	RANK_ONLY,
	RANK_ABLE,
	RANK_FITNESS,
	RANK_SIZE,
	RANK_WORKLOAD,
	RANK_ACTIVE,
	RANK_TIE_BREAKER
};

/* What a leader waits for before it decides. */
enum wait_kind {
	WAIT_NONE = 0,
	WAIT_CLASSIFY,	/* some nodes are not yet known to be live or dead */
	WAIT_RESTART,	/* a holder of the grant is restarting; at most dead_ms */
	WAIT_SETTLE,	/* live nodes contradict each other about their rings */
	WAIT_CONTENDER, /* no view has a live, available node (ffsplit: with half of the votes) */
	WAIT_HELLO,	/* some members have not yet shown that they use this arbiter */
	WAIT_HOLDERS,	/* nodes may still cast an old grant; at most their takeover time */
	WAIT_CHECKS,	/* the checks of some nodes have not ended since the split */
};

enum decision_kind {
	DECISION_NONE = 0,
	DECISION_GRANT,
	DECISION_GROWTH, /* a member was added to the grant of its ring */
};

/* Whether a node reaches an arbiter. */
enum reach {
	REACH_UNKNOWN = 0,
	REACH_OK,
	REACH_CUT_OFF, /* its qarbd reports that it has lost the arbiter */
	REACH_SILENT,  /* it does not write there, and gives no reason */
};

/* Whether a node rests, and why not. */
enum rest_state {
	REST_OFF = 0,
	REST_RESTING,
	REST_AWAKE,	  /* something has just changed, or another holder is not calm */
	REST_WATCHDOG,	  /* a node has armed a watchdog, which needs heartbeats */
	REST_OLD_RELEASE, /* unused; it keeps its place in the message */
	REST_NO_ARBITER,  /* no majority of the arbiters works */
	REST_SLOW,	  /* the times are lengthened */
	REST_DEGRADED,	  /* a member has no vote or is unfit, or another partition runs */
};

/* The words for these values in JSON and XML. */
extern const char *const answer_words[ANSWER_YES + 1];
extern const char *const slot_state_words[SLOT_LEAVING + 1];
extern const char *const cast_kind_words[CAST_UNKNOWN + 1];
extern const char *const unable_words[UNABLE_COUNT];
extern const char *const disk_phase_words[DISK_OUT + 1];
extern const char *const rank_step_words[RANK_TIE_BREAKER + 1];
extern const char *const wait_kind_words[WAIT_CHECKS + 1];
extern const char *const decision_kind_words[DECISION_GROWTH + 1];
extern const char *const rest_state_words[REST_DEGRADED + 1];

struct decision_view {
	CONTENDER_FIELDS(STATUS_DECLARE)
};

struct decision_status {
	DECISION_FIELDS(STATUS_DECLARE)
	RANKING_FIELDS(STATUS_DECLARE)
	/* By slot. A free slot has the node ID 0. */
	uint32_t node_id[NODES_MAX];
	uint32_t votes[NODES_MAX];
	uint32_t weight[NODES_MAX];
	enum unable unable[NODES_MAX];
};

struct peer_status {
	PEER_FIELDS(STATUS_DECLARE)
};

struct disk_status {
	ARBITER_FIELDS(STATUS_DECLARE)
};

struct evict_item {
	EVICTION_FIELDS(STATUS_DECLARE)
};

struct poison_item {
	POISON_FIELDS(STATUS_DECLARE)
};

struct evict_status {
	EVICT_FIELDS(STATUS_DECLARE)
};

struct arb_status {
	ARB_FIELDS(STATUS_DECLARE)
	struct suspects suspects; /* only for the fence bridge */
};

/* returns: the node's status on this arbiter, or nullptr if the node has no slot there. */
const struct peer_status *disk_status_peer(const struct disk_status *d, uint32_t node_id);

/* Whether this node's heartbeats reach that arbiter, and a majority of the arbiters. */
bool arb_status_usable(const struct arb_status *s, uint32_t index);
bool arb_status_current(const struct arb_status *s);

/* Whether the node has left the ring and has been silent for its takeover time on a majority of the
 * arbiters. As far as this node can see, it is then completely down. */
bool arb_status_gone(const struct arb_status *s, uint32_t node_id);

#endif
