/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The hellos in which the nodes of a ring describe their disks to each other. They travel
 * through corosync's process groups, and voting never waits for them (doc/protocol.md, S6).
 */
#ifndef QARBD_SERVICE_HELLOCPG_H
#define QARBD_SERVICE_HELLOCPG_H

#include "qarbd/shared/shm.h"

/* in: take, called for every hello of another node; user, given back to it. */
RC_MUST_CHECK enum rc hellocpg_connect(void (*take)(const struct hello_record *r, void *user),
				       void *user);
void hellocpg_close(void);
int hellocpg_fd(void);
/* returns: RC_OK | RC_GONE. */
RC_MUST_CHECK enum rc hellocpg_dispatch(void);
/* returns: RC_OK | RC_AGAIN: corosync is synchronizing, and another hello follows anyway |
 * RC_GONE. */
RC_MUST_CHECK enum rc hellocpg_send(const struct hello_record *r);

#endif
