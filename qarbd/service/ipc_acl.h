/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Decides which users besides root may send requests: Pacemaker's user hacluster and its group
 * haclient. The user database may be on a network that is down. So a separate thread looks up the
 * two IDs, and the main loop never waits for the result.
 */
#ifndef QARBD_SERVICE_IPC_ACL_H
#define QARBD_SERVICE_IPC_ACL_H

#include <stdbool.h>
#include <sys/types.h>

/* Start a lookup in the background, at most once a minute. */
void ipc_acl_refresh(void);
/* True for root, and for hacluster once its ID is known. */
bool ipc_acl_may_order(uid_t uid);
/* True for the same users, and for members of haclient once its ID is known. The supplementary
 * groups are taken from the connected socket fd. */
bool ipc_acl_may_read(uid_t uid, gid_t gid, int fd);

#endif
