/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * This thread of the service process reads the configuration from cmap and exchanges hellos over
 * CPG. If corosync hangs, only this thread blocks, so logging and status queries still work.
 */
#ifndef QARBD_SERVICE_CLUSTER_H
#define QARBD_SERVICE_CLUSTER_H

#include "qarbd/shared/shm.h"

/* returns: RC_OK | RC_AGAIN: the thread could not be created. */
RC_MUST_CHECK enum rc cluster_start(struct shm *m);

#endif
