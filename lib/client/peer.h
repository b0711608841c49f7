/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Checks which user listens at the other end of a connection. Corosync's sockets are in the
 * abstract namespace, where a name belongs to the process that binds it first. Without this check,
 * any user could send false memberships and votes to the daemon while corosync is stopped.
 */
#ifndef QARB_CLIENT_PEER_H
#define QARB_CLIENT_PEER_H

#include <stdint.h>
#include <sys/types.h>

#include "base/rc.h"

/* A trusted listener runs as root or as the same user as this process. fd may be -1. */
[[nodiscard]] bool peer_trusted(int fd);
/* Was the process at the other end in this group when it connected? */
[[nodiscard]] bool peer_has_group(int fd, gid_t wanted);
/* Find the process that listens on a libqb service name. *pid is 0 if it is unknown.
 * returns: RC_OK: trusted | RC_REFUSED: another user | RC_NOTFOUND: no listener | RC_AGAIN. */
enum rc peer_find(const char *name, int32_t *pid);
/* Call this before a library connects to the name. It also succeeds without a listener.
 * returns: RC_OK | RC_REFUSED | RC_AGAIN. */
enum rc peer_name_check(const char *name);
/* Check the listener after a library has connected. fd is the descriptor that the library polls.
 * returns: RC_OK | RC_REFUSED | RC_AGAIN. */
enum rc peer_check(int fd, const char *name);

/* Connect to corosync's configuration map (cmap), unless its listener is untrusted.
 * out: handle, a cmap_handle_t that the caller must finalize; set only on RC_OK.
 * out: error, the cs_error_t of a library call that failed, or CS_OK.
 * returns: RC_OK | RC_REFUSED: another user's process listens instead of corosync | RC_GONE:
 * no corosync answers. */
enum rc cmap_connect(uint64_t *handle, unsigned int *error);

#endif
