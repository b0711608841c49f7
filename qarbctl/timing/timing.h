/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What `qarbctl timing` shows, as text and as XML or JSON. */
#ifndef QARBCTL_TIMING_TIMING_H
#define QARBCTL_TIMING_TIMING_H

#include "qarbctl/status/statustext.h"
#include "qarbctl/timing/times.h"

struct timing_view {
	struct policy policy;
	const char *source;	       /* where the policy comes from */
	const struct ipc_status *live; /* of the running daemon; NULL for a file */
	uint32_t beat_ms_max;	       /* slowest recent heartbeat of a live node, or 0 */
	uint64_t takeover_ms_max;      /* maximum over the policy and all live nodes */
	bool suggest;		       /* --suggest was given */
	uint64_t token_ms;	       /* of --token, or 0 */
	uint64_t round_trip_ms;	       /* of --round-trip, or 0 */
	struct times_suggestion suggestion;
};

void timing_print(const struct timing_view *v);
void timing_emit(const struct timing_view *v, enum command_form form);

/* Ask this node's corosync for its timeouts.
 * returns: RC_OK | RC_GONE: corosync is not running, or does not answer. */
RC_MUST_CHECK enum rc totem_ask(uint32_t *token_ms, uint32_t *consensus_ms);

#endif
