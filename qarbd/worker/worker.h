/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The disk worker. Each disk has its own process, so that a hung disk delays only its own
 * worker. The worker carries out one request at a time, except that it sends a write and a read to
 * a witness together. No other process touches the shared buffers until the request has ended.
 */
#ifndef QARBD_WORKER_WORKER_H
#define QARBD_WORKER_WORKER_H

#include "qarbd/shared/shm.h"

/* The main loop of the process. It returns when the process must exit. */
void worker_run(struct shm *m, uint32_t arbiter_index);

#endif
