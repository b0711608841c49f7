/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The decider process. Its loop turns the reports of the other processes into the core's events,
 * and carries out the core's actions. After startup it allocates no memory and makes no call that
 * can block. It communicates only through shared memory and eventfds.
 */
#ifndef QARBD_DECIDER_DECIDER_H
#define QARBD_DECIDER_DECIDER_H

#include "qarbd/shared/shm.h"

/* The main loop. Returns when the process must exit. */
void decider_run(struct shm *m);

#endif
