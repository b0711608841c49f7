/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The keys of the last accepted configuration, for a daemon that is restarted with a refused
 * file. The first line of the file names the corosync process. Each further line has a key, a tab
 * and the value, so that any release can check them by its own rules.
 *
 * After a restart of corosync, the file counts only if the cluster's name, nodes, votes and
 * arbiters are the same. A stop of only qarbd deletes it.
 */
#include "qarbd/service/service.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/util.h"
#include "client/peer.h"
#include "qarbd/shared/log.h"
#include "qarbd/shared/proc.h"
#include "sys/smallfile.h"

enum { KEPT_CONFIG_HEAD_SIZE = 64, KEPT_CONFIG_LINE_SIZE = sizeof(struct config_item) + 1 };

/* returns: false if the process of corosync is not known. */
static bool kept_config_head(char head[KEPT_CONFIG_HEAD_SIZE])
{
	uint64_t ticks;
	int32_t pid;

	if (peer_find("cmap", &pid) != RC_OK || !proc_start_ticks(pid, &ticks) || ticks == 0)
		return false;
	(void)snprintf(head, KEPT_CONFIG_HEAD_SIZE, "corosync %" PRId32 " %" PRIu64 "\n", pid,
		       ticks);
	return true;
}

static bool kept_config_write(const char *path, const char *head, const struct config_items *items)
{
	char *text = nullptr;
	size_t size;
	FILE *f = open_memstream(&text, &size);
	bool good;

	if (f == nullptr)
		return false;
	good = fputs(head, f) >= 0;
	for (uint32_t i = 0; good && i < items->count; i++)
		good = fprintf(f, "%s\t%s\n", items->item[i].key, items->item[i].value) >= 0;
	if (fclose(f) != 0)
		good = false;
	if (good)
		good = smallfile_replace(AT_FDCWD, path, text, 0600);
	free(text);
	return good;
}

void kept_config_forget(const char *path)
{
	(void)unlink(path);
}

void kept_config_save(const char *path, const struct config_items *items)
{
	char head[KEPT_CONFIG_HEAD_SIZE];

	kept_config_forget(path);
	if (kept_config_head(head) && !kept_config_write(path, head, items))
		log_warning("%s cannot be written: %s; do not restart qarbd after a refused reload",
			    path, strerror(errno));
}

/* out: same_corosync, whether the file was saved for the corosync process that runs now. */
static bool kept_config_read(FILE *f, struct config_items *items, bool *same_corosync)
{
	char head[KEPT_CONFIG_HEAD_SIZE];
	char line[KEPT_CONFIG_LINE_SIZE];

	if (!kept_config_head(head) || fgets(line, sizeof(line), f) == nullptr)
		return false;
	*same_corosync = strcmp(line, head) == 0;
	while (fgets(line, sizeof(line), f) != nullptr) {
		char *tab = strchr(line, '\t');
		char *end = strchr(line, '\n');

		if (tab == nullptr || end == nullptr)
			return false;
		*tab = *end = 0;
		config_add(items, line, tab + 1);
	}
	return ferror(f) == 0;
}

static bool kept_config_has_arbiter(const struct config *kept, const struct arbiter_config *a)
{
	for (uint32_t i = 0; i < kept->policy.arbiter_count; i++) {
		if (strcmp(a->device, kept->arbiter[i].device) == 0 &&
		    strcmp(a->label, kept->arbiter[i].label) == 0)
			return true;
	}
	return false;
}

static bool defines_cluster(const char *key)
{
	static const char *const prefixes[] = { "nodelist.", "totem.cluster_name",
						"quorum.device.model", "quorum.device.votes" };

	for (size_t i = 0; i < ARRAY_SIZE(prefixes); i++) {
		if (strncmp(key, prefixes[i], strlen(prefixes[i])) == 0)
			return true;
	}
	return false;
}

/* Does b have each key of a that defines the cluster, with the same value? */
static bool cluster_is_in(const struct config_items *a, const struct config_items *b)
{
	for (uint32_t i = 0; i < a->count; i++) {
		const char *value;

		if (!defines_cluster(a->item[i].key))
			continue;
		value = config_find(b, a->item[i].key);
		if (value == nullptr || strcmp(value, a->item[i].value) != 0)
			return false;
	}
	return true;
}

/* A change of the arbiters needs a restart, and the other nodes may have made it already. While
 * corosync was down, they may have changed anything. */
static bool still_applies(const struct config *kept, const struct config_items *items,
			  const struct config_items *refused, bool same_corosync)
{
	struct config named;

	config_arbiters(refused, &named);
	for (uint32_t i = 0; i < named.policy.arbiter_count; i++) {
		if (!kept_config_has_arbiter(kept, &named.arbiter[i]))
			return false;
	}
	if (same_corosync)
		return true;
	return named.policy.arbiter_count == kept->policy.arbiter_count &&
	       cluster_is_in(items, refused) && cluster_is_in(refused, items);
}

bool kept_config_load(const char *path, const struct config_items *refused, struct config *c)
{
	struct config_items *items = calloc(1, sizeof(*items));
	struct config_problems problems;
	FILE *f = fopen(path, "re");
	bool same_corosync = false;
	bool good = items != nullptr && f != nullptr && kept_config_read(f, items, &same_corosync);

	if (good && config_parse(items, c, &problems) != RC_OK)
		good = config_only_votes(&problems);
	if (f != nullptr)
		(void)fclose(f);
	good = good && still_applies(c, items, refused, same_corosync);
	free(items);
	return good;
}
