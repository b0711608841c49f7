/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The supervisor starts the other processes, restarts them when they die, and leads the clean
 * shutdown. It calls no corosync library and allocates nothing, so that it has no reason to die.
 */
#ifndef QARBD_SUPERVISOR_SUPERVISOR_H
#define QARBD_SUPERVISOR_SUPERVISOR_H

#include "qarbd/shared/shm.h"

/* Run until a signal ends the daemon.
 * in: life_fd, the write end of the pipe whose read end is m->life_fd; ready_fd, which is written
 * to when everything is started (-1: no process waits).
 * returns: 0 after a clean shutdown, 1 after one that took too long. In a child it does not
 * return. */
int supervisor_run(struct shm *m, int life_fd, int ready_fd);

#endif
