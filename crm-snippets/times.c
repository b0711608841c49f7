/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The times that are in force. With a qnetd, qarbd replaces those of corosync.conf. */
#include "client/ipc.h"
#include "crm-snippets/cluster_config.h"
#include "model/config_key.h"

enum { TIMES_WAIT_MS = 1000 };

/* returns: nullptr if no qarbd answers. */
static const struct policy *times_of_daemon(void)
{
	static const struct ipc_request request = { .type = IPC_STATUS };
	static struct ipc_response r;
	struct ipc_result result = ipc_request_send(&request, TIMES_WAIT_MS, &r);

	if (result.connect != IPC_CONNECT_DONE || result.error != 0 || result.rc != RC_OK)
		return nullptr;
	return r.rc == RC_OK ? &r.status.arb.policy : nullptr;
}

static struct policy times_of_file(const struct corosync_conf *file, bool by_qarbd)
{
	const struct config_key *key = &config_keys[KEY_sync_timeout_ms];
	struct policy p = file->parsed.policy;

	if (!file->valid || !by_qarbd)
		p.sync_timeout_ms = (uint32_t)cibvalue_number(config_find(&file->items, key->name),
							      key->fallback);
	return p;
}

void cluster_read_times(struct cluster_config *cfg, bool live)
{
	const struct policy *running = live && cfg->qarb ? times_of_daemon() : nullptr;
	/* If no qarbd runs on a live node, its device may be corosync-qdevice. */
	struct policy p = running != nullptr ? *running : times_of_file(cfg->corosync, !live);
	const char *written = config_find(&cfg->corosync->items,
					  config_keys[KEY_sync_timeout_ms].name);

	/* sbd also sees the time of the file, for a moment at each reload. */
	cfg->sync_timeout_ms = max_u32(p.sync_timeout_ms, (uint32_t)cibvalue_number(written, 0));
	cfg->detection_ms = p.token_ms + p.consensus_ms;
}
