/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The weights that agents report to the service. The table is in shared memory, and only
 * this process writes it, so a killed service loses nothing. The deciding process computes the sum
 * and lets leases expire, so a service that hangs keeps no weight alive.
 */
#ifndef QARBD_SERVICE_IPC_WEIGHT_H
#define QARBD_SERVICE_IPC_WEIGHT_H

#include "qarbd/shared/shm.h"
#include "wire/ipcwire.h"

/* Go on with the weights that were reported to a predecessor. */
void ipc_weight_open(struct shm *m);
/* in: q, IPC_WEIGHT, IPC_WEIGHT_CLEAR or IPC_WEIGHT_LIST.  out: r, the answer. */
void ipc_weight_answer(const struct ipc_request *q, uint64_t now_ms, struct ipc_response *r);

#endif
