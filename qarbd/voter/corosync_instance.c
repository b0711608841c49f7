/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/voter/corosync_instance.h"

#include <corosync/cmap.h>

#include "client/cmap_connect.h"
#include "qarbd/shared/corocall.h"

/* The key is not under `quorum.`, because a reload of corosync.conf deletes unknown keys there. */
static const char corosync_instance_key[] = "qarb.host_life";

enum rc corosync_instance_get(uint64_t fresh, uint64_t *instance)
{
	cmap_handle_t handle;
	uint64_t found = 0;
	cs_error_t e;
	unsigned int error;
	enum rc rc = cmap_connect(&handle, &error);

	(void)corocall_result("cmap_initialize", error);
	if (rc != RC_OK)
		return rc;
	e = cmap_get_uint64(handle, corosync_instance_key, &found);
	if (e == CS_ERR_NOT_EXIST || (e == CS_OK && found == 0)) {
		e = cmap_set_uint64(handle, corosync_instance_key, fresh);
		if (e == CS_OK)
			e = cmap_get_uint64(handle, corosync_instance_key, &found);
	}
	(void)cmap_finalize(handle);
	if (corocall_result("cmap:qarb.host_life", e) != RC_OK || found == 0)
		return RC_AGAIN;
	*instance = found;
	return RC_OK;
}
