/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The voter, the only process that polls votequorum (doc/protocol.md section 5, One poller).
 * It judges what the decider published, polls in the same thread without a wait in between, judges
 * again, and reports. It survives a restart of the decider. It may block in corosync, because no
 * process waits for it.
 */
#ifndef QARBD_VOTER_VOTER_H
#define QARBD_VOTER_VOTER_H

#include "qarbd/shared/shm.h"

/* The process' whole life; never returns before it must end. */
void voter_run(struct shm *m);

#endif
