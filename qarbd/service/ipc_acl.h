/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Which users other than root may send requests to the daemon: Pacemaker's user hacluster
 * and its group haclient. The user databases may be on a network that is down. So a separate thread
 * looks these two up and may wait. The service's loop never waits for them.
 */
#ifndef QARBD_SERVICE_IPC_ACL_H
#define QARBD_SERVICE_IPC_ACL_H

#include <stdbool.h>
#include <sys/types.h>

/* Start a look-up of both, at most once a minute. Returns at once. */
void ipc_acl_look(void);
/* returns: whether it is root or, as far as is known by now, hacluster. */
bool ipc_acl_may_order(uid_t uid);
/* in: gid; fd, of a connected socket, whose peer may be in more groups.
 * returns: whether the user may give orders, or is in haclient as far as is known by now. */
bool ipc_acl_may_read(uid_t uid, gid_t gid, int fd);

#endif
