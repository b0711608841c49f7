/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * In a hello, a node describes one of its arbiters to the other nodes of the ring. Hellos are sent
 * through CPG, and the vote never waits for them (doc/protocol.md#hellos).
 */
#ifndef QARBD_SERVICE_HELLOCPG_H
#define QARBD_SERVICE_HELLOCPG_H

#include "qarbd/shared/shm.h"

/* in: take, called for every valid hello, including this node's; user, passed to it. */
RC_MUST_CHECK enum rc hellocpg_connect(void (*take)(const struct hello_record *r, void *user),
				       void *user);
void hellocpg_close(void);
int hellocpg_fd(void);
/* returns: RC_OK | RC_GONE. */
RC_MUST_CHECK enum rc hellocpg_dispatch(void);
/* returns: RC_OK | RC_AGAIN: corosync is synchronising, and the hello is repeated later anyway |
 * RC_GONE. */
RC_MUST_CHECK enum rc hellocpg_send(const struct hello_record *r);

#endif
