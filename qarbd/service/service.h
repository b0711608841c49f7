/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The service process writes the log and the flight recorder, and answers IPC requests. A second
 * thread reads corosync's configuration and exchanges hellos. The service may allocate and block,
 * because the vote does not depend on it.
 */
#ifndef QARBD_SERVICE_SERVICE_H
#define QARBD_SERVICE_SERVICE_H

#include "qarbd/shared/shm.h"

/* The main function of the process. It returns when the process must exit. */
void service_run(struct shm *m);

/* Start the thread that reads the configuration from cmap and exchanges hellos over CPG.
 * If corosync hangs, only this thread blocks, so logging and status queries still work.
 * returns: RC_OK | RC_AGAIN: the thread could not be created. */
RC_MUST_CHECK enum rc cluster_start(struct shm *m);

#endif
