/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The IPC server "qarb" (libqb). When a client connects, its uid and gid decide whether it
 * may read and whether it may give orders.
 */
#ifndef QARBD_SERVICE_IPC_SERVER_H
#define QARBD_SERVICE_IPC_SERVER_H

#include <qb/qbdefs.h>
#include <qb/qbipcs.h>
#include <qb/qbloop.h>

#include "qarbd/shared/shm.h"
#include "wire/evictwire.h"

/* If the server cannot listen, it retries until it succeeds.
 * returns: RC_OK | RC_AGAIN: no memory. */
enum rc ipc_server_open(struct shm *m, qb_loop_t *loop);
/* Answer the clients that wait for the decider's report, if the report has come. */
void ipc_server_report_ready(void);
/* Pass on the decider's verdicts on manual orders. */
void ipc_server_verdicts(void);
/* Send an encoded message. The client is disconnected if that fails, or if size is 0. */
void ipc_server_reply(qb_ipcs_connection_t *connection, int32_t id, uint8_t *body, size_t size);
void ipc_server_close(void);

/* ---- accept.c ---- */

/* Call this before qb_ipcs_run(). */
void ipc_accept_open(qb_loop_t *loop, qb_ipcs_service_t *service);
/* For the service's connection_accept(): may this client connect? A refusal is logged. */
bool ipc_accept_client(uid_t uid, gid_t gid);
/* True for root, and for hacluster once its ID is known. */
bool ipc_acl_may_order(uid_t uid);

/* ---- status.c ---- */

/* Fill in everything except s->arb, which the caller has taken from the decider's report. */
void ipc_status_fill(const struct shm *m, struct ipc_status *s, const struct config *config);
/* Fill in the answer to IPC_HEURISTICS, which begins as zero. */
void ipc_status_checks(const struct shm *m, uint64_t now_ms, struct ipc_response *r);

/* ---- weight.c ---- */

/* Handle IPC_WEIGHT, IPC_WEIGHT_CLEAR or IPC_WEIGHT_LIST, and build the answer in r. */
void ipc_weight_answer(struct shm *m, const struct ipc_request *q, uint64_t now_ms,
		       struct ipc_response *r);

/* ---- bridge.c ---- */

enum rc ipc_bridge_open(struct shm *m, qb_loop_t *loop);
/* Handle one sync from a bridge. data does not include libqb's header. */
void ipc_bridge_sync(qb_ipcs_connection_t *connection, const uint8_t *data, size_t size,
		     bool may_order);
void ipc_bridge_closed(const qb_ipcs_connection_t *connection);
/* Ask the bridge to sync if the orders or the vote have changed. */
void ipc_bridge_wake(void);
/* Has the decider made this report since one of the bridge's last syncs? */
bool ipc_bridge_is_fresh(const struct arb_status *report);

/* hang.c: members whose Pacemaker hangs. */

/* out: a, which has its nodes: the members, and what the bridge must know to evict one. */
void ipc_hang_fill(const struct shm *m, const struct config *c, struct evict_answer *a);
/* The caller then wakes the decider. */
void ipc_hang_record(struct shm *m, const struct hang_reports *hangs);
/* Add the hangs to the evictions that the decider has reported. */
void ipc_hang_status(const struct shm *m, struct evict_status *e);

#endif
