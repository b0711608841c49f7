/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Limits pending connections to the IPC server. libqb keeps a connection until the client has
 * identified itself, and forever if the client sends nothing. Any user can connect, and a few
 * hundred such connections would use up the descriptors of the service process. libqb would then
 * loop in accept() and log each failure. So pending connections time out, and unauthorised clients
 * share a small number of them. An authorised client is always accepted.
 */
#ifndef QARBD_SERVICE_IPC_ACCEPT_H
#define QARBD_SERVICE_IPC_ACCEPT_H

#include <stdbool.h>
#include <sys/types.h>

/* Call this before qb_ipcs_run(). loop is a qb_loop_t, and service is a qb_ipcs_service_t.
 * authorised() returns whether the server would accept the user at the other end of fd. */
void ipc_accept_open(void *loop, void *service, bool (*authorised)(uid_t uid, gid_t gid, int fd));
/* Inside the service's connection_accept(): the socket of the client in question. */
int ipc_accept_current_fd(void);

#endif
