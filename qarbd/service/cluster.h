/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The service's thread that talks to corosync (configuration through cmap, hello through
 * cpg). If corosync hangs, only this thread blocks, and logging and status continue.
 */
#ifndef QARBD_SERVICE_CLUSTER_H
#define QARBD_SERVICE_CLUSTER_H

#include "qarbd/shared/shm.h"

/* returns: RC_OK | RC_AGAIN: the thread could not be created. */
RC_MUST_CHECK enum rc cluster_start(struct shm *m);

#endif
