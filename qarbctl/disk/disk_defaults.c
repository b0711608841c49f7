/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <string.h>

#include "base/number.h"
#include "base/util.h"
#include "model/timing.h"
#include "config/config_parser.h"
#include "config/confile.h"
#include "qarbctl/disk/disk.h"

static struct config_items items;

/* out: v, 0 if the key is not there.  returns: whether the value is a number. */
static bool read_number(const char *key, uint32_t *v, char *error, size_t size)
{
	const char *text = config_find(&items, key);
	uint64_t value = 0;

	*v = 0;
	if (!text)
		return true;
	if (!number_read(text, UINT32_MAX, &value)) {
		(void)snprintf(error, size, "%s: '%s' is not a number", key, text);
		return false;
	}
	*v = (uint32_t)value;
	return true;
}

/* Reject timings that the daemon would reject. The other nodes use the header's timings for a node
 * until that node has published its own. */
static bool read_timings(struct disk_defaults *d, char *error, size_t size)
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
	if (problems.count != 0) {
		(void)snprintf(error, size, "%s", problems.line[0]);
		return false;
	}
	d->timings = timing_of(&config.policy);
	d->timings_given = (config_find(&items, DEVICE "timeout") != NULL &&
			    config_find(&items, DEVICE "sync_timeout") != NULL) ||
			   (config_find(&items, "quorum.provider") != NULL &&
			    !config_has_device(&items));
	return true;
}

/* Reads the same nodes as the daemon does: a node that is left out here would have no slot. */
static bool read_nodes(struct disk_defaults *d, char *error, size_t size)
{
	char position[CONFIG_KEY_SIZE];
	uint32_t at = 0;

	while (config_next_name(&items, "nodelist.node.", &at, position, sizeof(position))) {
		char key[CONFIG_KEY_SIZE + 64];
		const char *name;
		uint32_t node_id;

		(void)snprintf(key, sizeof(key), "nodelist.node.%s.name", position);
		name = config_find(&items, key);
		(void)snprintf(key, sizeof(key), "nodelist.node.%s.nodeid", position);
		if (!read_number(key, &node_id, error, size))
			return false;
		if (node_id == 0) {
			(void)snprintf(error, size, "%s: %s%s%s needs a nodeid above 0", key,
				       name ? "node '" : "every node", name ? name : "",
				       name ? "'" : "");
			return false;
		}
		if (members_contain(&d->nodes, node_id)) {
			(void)snprintf(error, size, "%s: %u is given twice", key, node_id);
			return false;
		}
		if (!members_add(&d->nodes, node_id)) {
			(void)snprintf(error, size, "more than %d nodes", NODES_MAX);
			return false;
		}
	}
	return true;
}

enum rc disk_defaults_read(const char *path, bool required, struct disk_defaults *d, char *error,
			   size_t error_size)
{
	char fault[CONFIG_LINE_SIZE] = "";
	const char *cluster;
	enum rc rc;

	memset(d, 0, sizeof(*d));
	rc = confile_read(path, &items, error, error_size);
	if (rc == RC_NOTFOUND && !required)
		error[0] = 0;
	else if (rc != RC_OK)
		return rc;
	cluster = config_find(&items, "totem.cluster_name");
	if (cluster && cluster[0] != 0 &&
	    !config_copy_name(d->cluster_name, sizeof(d->cluster_name), cluster))
		(void)snprintf(
			fault, sizeof(fault),
			"totem.cluster_name = %s: must be at most %d characters without blanks",
			cluster, NAME_SIZE - 1);
	if (fault[0] == 0 && read_nodes(d, fault, sizeof(fault)) &&
	    read_timings(d, fault, sizeof(fault)))
		return RC_OK;
	(void)snprintf(error, error_size, "%s: %s", path, fault);
	return RC_BADVALUE;
}
