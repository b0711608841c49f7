/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Connects to corosync's configuration map (cmap), and refuses an untrusted listener. */
#ifndef QARB_CLIENT_CMAP_CONNECT_H
#define QARB_CLIENT_CMAP_CONNECT_H

#include <stdint.h>

#include "base/rc.h"

/* out: handle, a cmap_handle_t that the caller must finalize; set only on RC_OK.
 * out: error, the cs_error_t of a library call that failed, or CS_OK.
 * returns: RC_OK | RC_REFUSED: another user's process listens instead of corosync | RC_GONE:
 * no corosync answers. */
RC_MUST_CHECK enum rc cmap_connect(uint64_t *handle, unsigned int *error);

#endif
