/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The service's thread that talks to corosync (configuration through cmap, hello through
 * cpg). It may wait for a corosync that hangs, while logs and status go on.
 */
#ifndef QARBD_SERVICE_CLUSTER_H
#define QARBD_SERVICE_CLUSTER_H

#include "qarbd/shared/shm.h"

/* returns: RC_OK | RC_AGAIN: no thread to be had. */
RC_MUST_CHECK enum rc cluster_start(struct shm *m);

#endif
