/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The service's side of the fence bridge (doc/architecture.md, The fence bridge). It puts
 * the bridge's reports into shared memory and answers with the orders in force.
 */
#ifndef QARBD_SERVICE_IPC_BRIDGE_H
#define QARBD_SERVICE_IPC_BRIDGE_H

#include "qarbd/shared/shm.h"

/* loop is a qb_loop_t. The connections below are qb_ipcs_connection_t. */
RC_MUST_CHECK enum rc ipc_bridge_open(struct shm *m, void *loop);
/* Handle one sync from a bridge. data does not include libqb's header. */
void ipc_bridge_sync(void *connection, const uint8_t *data, size_t size, bool may_order);
void ipc_bridge_closed(const void *connection);
/* Ask the bridge to sync if the orders or the vote have changed. */
void ipc_bridge_wake(void);

#endif
