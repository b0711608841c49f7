/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The weights that agents report to the service. The table is in shared memory, and only
 * this process writes it, so it survives a restart of the service. The decider adds up the weights
 * and expires their leases, so weights expire even if the service hangs.
 */
#ifndef QARBD_SERVICE_IPC_WEIGHT_H
#define QARBD_SERVICE_IPC_WEIGHT_H

#include "qarbd/shared/shm.h"
#include "wire/ipcwire.h"

/* Load the weights that were set before this process restarted. */
void ipc_weight_open(struct shm *m);
/* Handle IPC_WEIGHT, IPC_WEIGHT_CLEAR or IPC_WEIGHT_LIST, and build the answer in r. */
void ipc_weight_answer(const struct ipc_request *q, uint64_t now_ms, struct ipc_response *r);

#endif
