/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The service process: logs, status over IPC, the flight recorder, and a thread for
 * corosync's configuration and hellos. It may allocate and wait, because the vote does not
 * depend on it.
 */
#ifndef QARBD_SERVICE_SERVICE_H
#define QARBD_SERVICE_SERVICE_H

#include "qarbd/shared/shm.h"

/* The process' whole life; returns when it must end. */
void service_run(struct shm *m);

#endif
