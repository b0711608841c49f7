/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The failover and the tolerance that a cluster gets from its times, as this node sees it. */
#ifndef QARBCTL_CHANGE_PLAN_EXPECTED_TIMES_H
#define QARBCTL_CHANGE_PLAN_EXPECTED_TIMES_H

#include "qarbctl/node/end_consensus.h"
#include "qarbctl/predict/times.h"
#include "wire/ipcwire.h"

/* What counts in addition to the times. */
struct expected_times {
	uint32_t beat_ms_max; /* slowest recent heartbeat of a live node, or 0 */
	uint32_t node_count;  /* of the node list */
	struct link_times links;
	bool self_fences;	/* a watchdog or on_loss is set */
	bool removes_unfit;	/* a node whose heuristics fail is stopped or evicted */
	struct patient patient; /* what this node lacks for end_consensus */
};

/* in: c, parsed from items.  out: lacks, with a line for each thing that end_consensus lacks. */
struct expected_times expected_times_of_file(const struct config_items *items,
					     const struct config *c, struct config_problems *lacks);
/* The same for a running qarbd. The caller sets beat_ms_max. */
struct expected_times expected_times_of_daemon(const struct ipc_status *s,
					       struct config_problems *lacks);

/* returns: p, without end_consensus if that has no effect on this node. */
struct policy expected_times_in_effect(const struct expected_times *o, const struct policy *p);
/* As times_advance() and times_tolerance(). */
struct times_advance expected_times_advance(const struct expected_times *o, const struct policy *p,
					    uint64_t takeover_ms);
struct times_tolerance expected_times_tolerance(const struct expected_times *o,
						const struct policy *p);

#endif
