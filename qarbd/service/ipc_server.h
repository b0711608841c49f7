/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The IPC server "qarb" (libqb). When a client connects, its uid and gid decide whether it
 * may read and whether it may give orders.
 */
#ifndef QARBD_SERVICE_IPC_SERVER_H
#define QARBD_SERVICE_IPC_SERVER_H

#include "qarbd/shared/shm.h"

/* loop is a qb_loop_t. If the server cannot listen, it retries until it succeeds.
 * returns: RC_OK | RC_AGAIN: no memory. */
RC_MUST_CHECK enum rc ipc_server_open(struct shm *m, void *loop);
/* Answer the clients that wait for the decider's report, if the report has come. */
void ipc_server_report_ready(void);
/* Pass on the decider's verdicts on manual orders. */
void ipc_server_verdicts(void);
/* Send an encoded message to a qb_ipcs_connection_t. The client is disconnected if that fails, or
 * if size is 0. */
void ipc_server_reply(void *connection, int32_t id, uint8_t *body, size_t size);
void ipc_server_close(void);

#endif
