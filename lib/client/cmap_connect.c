/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "client/peer.h"

#include <corosync/cmap.h>

enum rc cmap_connect(uint64_t *handle, unsigned int *error)
{
	/* Check the listener first, because libcmap waits forever if it does not answer. */
	enum rc rc = peer_name_check("cmap");
	int fd = -1;

	*error = CS_OK;
	if (rc != RC_OK)
		return rc;
	*error = cmap_initialize(handle);
	if (*error != CS_OK)
		return RC_GONE;
	*error = cmap_fd_get(*handle, &fd);
	rc = *error == CS_OK ? peer_check(fd, "cmap") : RC_GONE;
	if (rc != RC_OK)
		(void)cmap_finalize(*handle);
	return rc == RC_AGAIN ? RC_GONE : rc;
}
