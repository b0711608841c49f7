/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a new disk takes from corosync.conf. The rest of that file may be wrong or missing. */
#include <string.h>

#include "config/config_parser.h"
#include "config/confile.h"
#include "model/timing.h"
#include "qarbctl/disk/disk.h"

bool disk_defaults_read(const char *path, bool required, struct config *c)
{
	static const enum config_key_id times[] = { KEY_timeout_ms, KEY_sync_timeout_ms,
						    KEY_dead_ms,    KEY_interval_ms,
						    KEY_hold_ms,    KEY_poll_ms };
	static struct config_items items;
	static struct config_problems problems;
	struct config_parser parser = { .items = &items, .c = c, .problems = &problems };
	char error[2 * CONFIG_LINE_SIZE];
	enum rc rc = confile_read(path, &items, error, sizeof(error));
	const char *cluster = config_find(&items, "totem.cluster_name");
	bool given = false;

	if (rc != RC_NOTFOUND || required)
		ctl_require_file(rc, error);
	config_totem(&items, c, &problems);
	if (cluster && cluster[0] != 0 && !config_copy_name(c->cluster_name, cluster))
		COMMAND_FAIL(
			COMMAND_FAILED,
			"%s: totem.cluster_name = %s: must be at most %d characters without blanks",
			path, cluster, NAME_SIZE - 1);
	/* A node with a wrong id would have no slot. Errors in votes and totem do not matter. */
	for (uint32_t i = 0; i < min_u32(problems.count, CONFIG_PROBLEMS_MAX); i++)
		if (strstr(problems.line[i], ".nodeid = ") != NULL)
			COMMAND_FAIL(COMMAND_FAILED, "%s: %s", path, problems.line[i]);
	/* The other nodes use the header's timings for a node until it has published its own. */
	problems.count = 0;
	for (size_t i = 0; i < ARRAY_SIZE(times); i++) {
		config_take(&parser, times[i]);
		given = given || config_text(&parser, times[i]) != NULL;
	}
	timing_derive(&c->policy);
	if (given)
		config_check_times(&c->policy, &problems);
	if (problems.count != 0)
		COMMAND_FAIL(COMMAND_FAILED, "%s: %s", path, problems.line[0]);
	return (config_find(&items, DEVICE "timeout") != NULL &&
		config_find(&items, DEVICE "sync_timeout") != NULL) ||
	       (config_find(&items, "quorum.provider") != NULL && !config_has_device(&items));
}
