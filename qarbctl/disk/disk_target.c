/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The DEVICE argument: a path, or the address of a witness. */
#include "config/confile.h"
#include "disk/blknet.h"
#include "qarbctl/disk/disk.h"
#include "wire/witnessaddr.h"

/* A witness gets the key that the daemon would use. The file need not exist yet.
 * returns: the cluster name; empty if there is none. */
static const char *use_config(const char *path)
{
	static struct config_items items;
	static struct config config;
	char error[CONFIG_LINE_SIZE];

	if (confile_read(path, &items, error, sizeof(error)) != RC_OK)
		items.count = 0;
	config_arbiters(&items, &config);
	blknet_use_config(&config);
	return config.cluster_name;
}

int disk_target(const char *config, const char *word, const char *cluster)
{
	char *target = disk_device.path;
	const char *configured;
	struct witness_address a;
	const char *why;

	if (!witnessaddr_is(word)) {
		if ((size_t)snprintf(target, BLKDEV_PATH_SIZE, "%s", word) < BLKDEV_PATH_SIZE)
			return COMMAND_DONE;
		return command_refuse(COMMAND_USAGE, "%s: the path is too long", word);
	}
	why = witnessaddr_parse(word, &a);
	if (why != NULL)
		return command_refuse(COMMAND_USAGE, "%s: %s", word, why);
	configured = use_config(config);
	if (cluster == NULL)
		cluster = configured;
	if (a.export[0] == 0 && headwire_label_allowed(cluster))
		(void)snprintf(a.export, sizeof(a.export), "%s", cluster);
	if (a.export[0] == 0)
		return command_refuse(COMMAND_USAGE,
				      "%s: %s has no cluster name that is valid as an export name: "
				      "give witness:HOST/EXPORT",
				      word, config);
	if (!witnessaddr_format(&a, target, BLKDEV_PATH_SIZE))
		return command_refuse(COMMAND_USAGE, "%s: the name is too long", word);
	return COMMAND_DONE;
}

enum rc disk_locate(const struct config *c, uint32_t arbiter, char path[BLKDEV_PATH_SIZE])
{
	const struct arbiter_config *a = &c->arbiter[arbiter];
	struct blkdev_known known = { 0 };
	char other[BLKDEV_PATH_SIZE];

	blknet_use_config(c);
	(void)snprintf(path, BLKDEV_PATH_SIZE, "%s", a->device);
	if (a->label[0] == 0)
		return RC_OK;
	known.used = blkdev_recall(NULL, a->label, c->cluster_name, known.uuid) == RC_OK;
	return blkdev_find_label("", a->label, &known, path, other, BLKDEV_PATH_SIZE);
}

#define SAME_NAME "If they are not this cluster's nodes, another cluster may have the same name: "

const char *disk_target_advice(const char *target)
{
	if (!witnessaddr_is(target))
		return SAME_NAME "each cluster needs its own disk";
	return SAME_NAME "choose your own disk with witness:HOST/EXPORT, and make its key on the "
			 "witness with 'qarb-witness add EXPORT'";
}
