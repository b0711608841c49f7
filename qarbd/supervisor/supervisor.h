/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The supervisor starts the other processes, restarts them when they die, and leads the clean
 * shutdown. It calls no corosync library, which keeps the risk of a crash low.
 */
#ifndef QARBD_SUPERVISOR_SUPERVISOR_H
#define QARBD_SUPERVISOR_SUPERVISOR_H

#include "qarbd/shared/shm.h"

/* Run until a signal stops the daemon.
 * in: life_fd, the write end of the pipe whose read end is m->life_fd; ready_fd, which gets one
 * byte when all processes are started (-1: no process waits for that).
 * returns: 0 after a clean shutdown, 1 if the shutdown took too long. */
int supervisor_run(struct shm *m, int life_fd, int ready_fd);

#endif
