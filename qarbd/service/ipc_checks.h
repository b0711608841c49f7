/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The service's answers about the checks of this node's fitness. */
#ifndef QARBD_SERVICE_IPC_CHECKS_H
#define QARBD_SERVICE_IPC_CHECKS_H

#include "qarbd/shared/shm.h"
#include "wire/ipcwire.h"

/* out: s, its fitness and what fails. */
void ipc_checks_status(const struct shm *m, struct ipc_status *s);
/* out: config, room for the present one; r, the answer to IPC_HEURISTICS. */
void ipc_checks_answer(const struct shm *m, uint64_t now_ms, struct config *config,
		       struct ipc_response *r);

#endif
