/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <string.h>

#include "base/number.h"
#include "model/timing.h"
#include "config/config_parser.h"
#include "config/confile.h"
#include "qarbctl/disk/disk.h"

static struct config_items items;

/* Reject timings that the daemon would reject. The other nodes use the header's timings for a node
 * until that node has published its own. */
static bool read_timings(const char *path, struct disk_header *h)
{
	static struct config_problems problems;
	static struct config config;
	static const enum config_key_id times[] = { KEY_timeout_ms, KEY_sync_timeout_ms,
						    KEY_dead_ms,    KEY_interval_ms,
						    KEY_hold_ms,    KEY_poll_ms };
	struct config_parser parser = { .items = &items, .c = &config, .problems = &problems };
	bool given = false;

	/* Errors in the section totem do not matter for a disk. */
	config_totem(&items, &config, &problems);
	problems.count = 0;
	for (size_t i = 0; i < ARRAY_SIZE(times); i++) {
		config_take(&parser, times[i]);
		given = given || config_text(&parser, times[i]) != NULL;
	}
	timing_derive(&config.policy);
	if (given)
		config_check_times(&config.policy, &problems);
	if (problems.count != 0)
		COMMAND_FAIL(COMMAND_FAILED, "%s: %s", path, problems.line[0]);
	h->facts.timings = timing_of(&config.policy);
	return (config_find(&items, DEVICE "timeout") != NULL &&
		config_find(&items, DEVICE "sync_timeout") != NULL) ||
	       (config_find(&items, "quorum.provider") != NULL && !config_has_device(&items));
}

void disk_defaults_map(struct disk_header *h, const uint32_t *node_id, uint32_t count)
{
	h->facts.map.count = count;
	memcpy(h->facts.map.node_id, node_id, sizeof(h->facts.map.node_id));
}

/* Reads the same nodes as the daemon does: a node that is left out here would have no slot. */
static void read_nodes(const char *path, struct disk_header *h)
{
	struct members nodes = { 0 };
	char position[CONFIG_KEY_SIZE];
	uint32_t at = 0;

	while (config_next_name(&items, "nodelist.node.", &at, position, sizeof(position))) {
		char key[CONFIG_KEY_SIZE + 64];
		const char *name, *id;
		uint64_t node_id = 0;

		(void)snprintf(key, sizeof(key), "nodelist.node.%s.name", position);
		name = config_find(&items, key);
		(void)snprintf(key, sizeof(key), "nodelist.node.%s.nodeid", position);
		id = config_find(&items, key);
		if (id != NULL && !number_read(id, UINT32_MAX, &node_id))
			COMMAND_FAIL(COMMAND_FAILED, "%s: %s: '%s' is not a number", path, key, id);
		if (node_id == 0)
			COMMAND_FAIL(COMMAND_FAILED, "%s: %s: %s%s%s needs a nodeid above 0", path,
				     key, name ? "node '" : "every node", name ? name : "",
				     name ? "'" : "");
		if (members_contain(&nodes, (uint32_t)node_id))
			COMMAND_FAIL(COMMAND_FAILED, "%s: %s: %u is given twice", path, key,
				     (uint32_t)node_id);
		if (!members_add(&nodes, (uint32_t)node_id))
			COMMAND_FAIL(COMMAND_FAILED, "%s: more than %d nodes", path, NODES_MAX);
	}
	disk_defaults_map(h, nodes.node_id, nodes.count);
}

bool disk_defaults_read(const char *path, bool required, struct disk_header *h)
{
	char error[2 * CONFIG_LINE_SIZE];
	enum rc rc = confile_read(path, &items, error, sizeof(error));
	const char *cluster = config_find(&items, "totem.cluster_name");

	memset(h, 0, sizeof(*h));
	if (rc != RC_NOTFOUND || required)
		ctl_require_file(rc, error);
	if (cluster && cluster[0] != 0 && !config_copy_name(h->cluster_name, cluster))
		COMMAND_FAIL(
			COMMAND_FAILED,
			"%s: totem.cluster_name = %s: must be at most %d characters without blanks",
			path, cluster, NAME_SIZE - 1);
	read_nodes(path, h);
	return read_timings(path, h);
}
