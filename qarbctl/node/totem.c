/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/node/totem.h"

#include <corosync/cmap.h>
#include <stdlib.h>
#include <string.h>

#include "client/peer.h"

enum rc totem_ask(uint32_t *token_ms, uint32_t *consensus_ms)
{
	cmap_handle_t handle;
	unsigned int error;
	enum rc rc = RC_GONE;

	if (cmap_connect(&handle, &error) != RC_OK)
		return RC_GONE;
	if (cmap_get_uint32(handle, "runtime.config.totem.token", token_ms) == CS_OK &&
	    cmap_get_uint32(handle, "runtime.config.totem.consensus", consensus_ms) == CS_OK)
		rc = RC_OK;
	(void)cmap_finalize(handle);
	return rc;
}

/* corosync creates the key with "no", and restores that after each write. In a corosync without
 * it, a write by qarbd creates an ordinary key. */
enum rc totem_ask_force_gather(void)
{
	cmap_handle_t handle;
	unsigned int error;
	char *value = nullptr;
	enum rc rc = RC_GONE;

	if (cmap_connect(&handle, &error) != RC_OK)
		return RC_GONE;
	error = cmap_get_string(handle, "runtime.force_gather", &value);
	if (error == CS_OK)
		rc = strcmp(value, "no") == 0 ? RC_OK : RC_NOTFOUND;
	else if (error == CS_ERR_NOT_EXIST)
		rc = RC_NOTFOUND;
	free(value);
	(void)cmap_finalize(handle);
	return rc;
}
