/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Builds the answers about this node's state from shared memory. */
#ifndef QARBD_SERVICE_IPC_STATUS_H
#define QARBD_SERVICE_IPC_STATUS_H

#include "qarbd/shared/shm.h"
#include "wire/ipcwire.h"

/* Fill in everything except s->arb, which the caller has taken from the decider's report. */
void ipc_status_fill(const struct shm *m, struct ipc_status *s, const struct config *config);
/* Build the answer to IPC_HEURISTICS in r. config is scratch space. */
void ipc_status_checks(const struct shm *m, uint64_t now_ms, struct config *config,
		       struct ipc_response *r);

#endif
