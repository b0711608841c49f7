/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The voter is the only process that polls votequorum (doc/protocol.md#polling). It reads the
 * answer that the decider has published, polls, checks the answer again, and reports the result. It
 * survives a restart of the decider. It may block in corosync, because no process waits for it.
 */
#ifndef QARBD_VOTER_VOTER_H
#define QARBD_VOTER_VOTER_H

#include "qarbd/shared/shm.h"

/* The main function of the process. It returns when the process must exit. */
void voter_run(struct shm *m);

#endif
