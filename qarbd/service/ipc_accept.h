/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Limits new connections to the IPC server "qarb". libqb keeps every connection until
 * the client has identified itself, for ever if the client sends nothing. Any user can connect,
 * and some hundreds of such connections would take all descriptors of the service. libqb would
 * then loop in accept() and log each failure. Here each client has only a moment, and users
 * without permission share only a few places. A client that the kernel shows to have permission
 * always gets in.
 */
#ifndef QARBD_SERVICE_IPC_ACCEPT_H
#define QARBD_SERVICE_IPC_ACCEPT_H

#include <stdbool.h>
#include <sys/types.h>

/* in: loop, the qb_loop_t that runs; service, the qb_ipcs_service_t, not run yet; may_enter,
 * whether the server would accept this user, fd being the connection's socket. */
void ipc_accept_open(void *loop, void *service, bool (*may_enter)(uid_t uid, gid_t gid, int fd));
/* For connection_accept() of the service.
 * returns: the socket of the client that is to be accepted. */
int ipc_accept_entering(void);

#endif
