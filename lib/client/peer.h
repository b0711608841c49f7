/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * client: finds out which process listens at the other end of a connection. The names of corosync's
 * services are in the abstract namespace, and belong to the process that binds them first. While
 * corosync is stopped, any user of the node could send false memberships and votes to this daemon.
 */
#ifndef QARB_CLIENT_PEER_H
#define QARB_CLIENT_PEER_H

#include <stdbool.h>
#include <stdint.h>

#include "base/rc.h"

/* in: fd, of a library's connection, -1: none.  returns: whether its listener is root's, or of the
 * user that this process runs as. */
RC_MUST_CHECK bool peer_trusted(int fd);
/* Find out which process listens to a name of libqb's.
 * out: pid, of the listener; 0: not known.
 * returns: RC_OK: root or this user | RC_REFUSED: another user | RC_NOTFOUND: there is no listener
 * | RC_AGAIN: not known now. */
RC_MUST_CHECK enum rc peer_find(const char *name, int32_t *pid);
/* The same in short, before a library connects to the name.
 * returns: true also if there is no listener. */
RC_MUST_CHECK bool peer_name_trusted(const char *name);
/* returns: RC_OK: as above | RC_REFUSED | RC_AGAIN. */
RC_MUST_CHECK enum rc peer_name_check(const char *name);
/* Look who a library has connected to.  in: fd, that the library polls; name, of the service.
 * returns: RC_OK | RC_REFUSED | RC_AGAIN. */
RC_MUST_CHECK enum rc peer_check(int fd, const char *name);

#endif
