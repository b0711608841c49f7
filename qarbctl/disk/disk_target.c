/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The DEVICE argument: a path, or the address of a witness. */
#include <string.h>

#include "config/confile.h"
#include "qarbctl/disk/disk.h"
#include "wire/witnessaddr.h"

/* out: cluster; empty if the name is not valid as an export name. */
static void configured_cluster(char cluster[NAME_SIZE])
{
	static struct config_items items;
	char error[CONFIG_LINE_SIZE];
	const char *name = NULL;

	cluster[0] = 0;
	if (confile_read(DISK_CONFIG, &items, error, sizeof(error)) == RC_OK)
		name = config_find(&items, "totem.cluster_name");
	if (name != NULL && headwire_label_allowed(name))
		(void)snprintf(cluster, NAME_SIZE, "%s", name);
}

int disk_target(const char *word, const char *cluster, char target[DISK_TARGET_SIZE])
{
	struct witness_address a;
	const char *why;

	if (!witnessaddr_is(word)) {
		if ((size_t)snprintf(target, DISK_TARGET_SIZE, "%s", word) < DISK_TARGET_SIZE)
			return COMMAND_DONE;
		return command_refuse(COMMAND_USAGE, "%s: the path is too long", word);
	}
	why = witnessaddr_parse(word, &a);
	if (why != NULL)
		return command_refuse(COMMAND_USAGE, "%s: %s", word, why);
	if (a.export[0] == 0 && cluster == NULL)
		configured_cluster(a.export);
	else if (a.export[0] == 0 && headwire_label_allowed(cluster))
		(void)snprintf(a.export, sizeof(a.export), "%s", cluster);
	if (a.export[0] == 0)
		return command_refuse(COMMAND_USAGE,
				      "%s: %s has no cluster name that is valid as an export name: "
				      "give witness:HOST/EXPORT",
				      word, DISK_CONFIG);
	if (!witnessaddr_format(&a, target, DISK_TARGET_SIZE))
		return command_refuse(COMMAND_USAGE, "%s: the name is too long", word);
	return COMMAND_DONE;
}

#define SAME_NAME "If they are not this cluster's nodes, another cluster may have the same name: "

const char *disk_target_advice(const char *target)
{
	if (!witnessaddr_is(target))
		return SAME_NAME "each cluster needs its own disk";
	return SAME_NAME "choose your own disk with witness:HOST/EXPORT, and make its key on the "
			 "witness with 'qarb-witness add EXPORT'";
}
