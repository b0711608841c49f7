/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The service's side of the fence bridge (doc/architecture.md, The fence bridge). It puts
 * the bridge's reports into shared memory and answers with the orders in force.
 */
#ifndef QARBD_SERVICE_IPC_BRIDGE_H
#define QARBD_SERVICE_IPC_BRIDGE_H

#include "qarbd/shared/shm.h"

/* in: loop, the qb_loop_t that runs; connections below are qb_ipcs_connection_t. */
RC_MUST_CHECK enum rc ipc_bridge_open(struct shm *m, void *loop);
/* Handle one message of a bridge, without libqb's header.
 * in: may_order, the client's permission. */
void ipc_bridge_sync(void *connection, const uint8_t *data, size_t size, bool may_order);
void ipc_bridge_closed(const void *connection);
/* Notify the bridge if there is news, so that it syncs. */
void ipc_bridge_wake(void);

#endif
