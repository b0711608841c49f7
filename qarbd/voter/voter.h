/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The voter is the only process that polls votequorum (doc/protocol.md#polling). It reads the
 * answer that the decider has published, polls, checks the answer again, and reports the result. It
 * survives a restart of the decider. It may block in corosync, because no process waits for it.
 */
#ifndef QARBD_VOTER_VOTER_H
#define QARBD_VOTER_VOTER_H

#include "qarbd/shared/shm.h"

#define SESSION_DEVICE "qarb"

enum { SESSION_RETRY_MS = 200 }; /* between attempts to connect or to register */

struct voter {
	struct shm *m;
	struct voter_state state;
	struct voter_report report;
	bool connected;
	uint32_t logged_refusal; /* the cause that was logged last; 0: none */
	bool logged_busy;
	bool logged_impostor;
	uint64_t lost_ms;  /* when the last connection was lost */
	uint64_t info_ms;  /* when session_refresh() is due */
	uint64_t retry_ms; /* next attempt to connect or to register */
	uint64_t start_ms;
	uint32_t node_id;
	uint32_t hold_ms;
	uint32_t poll_ms;
	struct publication pub;
	bool ahead;		 /* polling for the ring that is expected next */
	uint64_t ahead_until_ms; /* when polling ahead ends */
	uint32_t ahead_polls;
};

/* The main function of the process. It returns when the process must exit. */
void voter_run(struct shm *m);

/* The session with votequorum connects, registers the quorum device, tracks the membership, and
 * reports all of that to the decider. A function that returns bool returns false when the
 * connection is lost. */

/* Try once. On success v->connected is set. */
void session_connect(struct voter *v);
void session_disconnect(struct voter *v);
/* Process votequorum's notifications of a new ring or a changed quorum. */
bool session_dispatch(struct voter *v);
/* Is it safe to register the quorum device now? */
bool session_may_register(const struct voter *v);
bool session_register(struct voter *v);
/* Read the flags and votes of all members again. */
bool session_refresh(struct voter *v);
/* Pass v->report to the decider. */
void session_publish(struct voter *v);
/* votequorum has answered RC_REFUSED. Log why, once per cause. */
void refusal_explain(struct voter *v);
/* votequorum has accepted the device. */
void refusal_end(struct voter *v);

#endif
