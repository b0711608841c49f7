/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl disk accept`: chooses which of several disks with the same label this node uses. */
#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "qarbctl/disk/disk.h"
#include "wire/witnessaddr.h"

void disk_replace(const char *device, const struct disk_header *h)
{
	struct blkdev_known old = { .used = true };
	char path[BLKDEV_PATH_SIZE], other[BLKDEV_PATH_SIZE];
	enum rc rc;

	if (blkdev_recall(NULL, h->label, h->cluster_name, old.uuid) != RC_OK)
		return;
	rc = blkdev_find_label("", h->label, &old, path, other, sizeof(path));
	if (rc == RC_OK || rc == RC_BUSY)
		command_warn("%s: this node keeps using the old disk '%s', %s, which is still "
			     "present; 'qarbctl disk accept %s' replaces it",
			     device, h->label, path, device);
	else if (blkdev_remember(NULL, h->label, h->cluster_name, h->facts.uuid) != RC_OK)
		command_warn("%s: the state directory cannot be written (%s), so this node waits "
			     "for the old disk '%s'",
			     device, strerror(errno), h->label);
}

/* Read the header of a disk of this cluster. */
static void read_header(struct disk_header *h)
{
	static struct config d;
	struct blkdev_facts facts;
	enum rc rc;

	disk_open(false);
	disk_require(blkdev_inspect(disk_device.fd, &facts));
	if (facts.regular)
		disk_fail(COMMAND_FAILED,
			  "a regular file: only block devices are found by their label");
	rc = blkdev_read_header(disk_device.fd, h);
	if (rc == RC_BADMAGIC)
		disk_fail(COMMAND_FAILED, "no quorum disk");
	if (rc != RC_PARTIAL)
		disk_require(rc);
	disk_close();
	(void)disk_defaults_read(CTL_CONFIG, false, &d);
	if (d.cluster_name[0] != 0 && strcmp(d.cluster_name, h->cluster_name) != 0)
		disk_fail(COMMAND_FAILED, "belongs to cluster '%s', but this node belongs to '%s'",
			  h->cluster_name, d.cluster_name);
}

int disk_accept_main(int argc, char **argv)
{
	const struct command_line line = { "disk accept", disk_help, NULL, 1, 1, "one DEVICE" };
	char uuid[HEADWIRE_UUID_TEXT_SIZE];
	struct disk_header h;

	ctl_parse(&line, &argc, &argv);
	if (witnessaddr_is(argv[0]))
		return command_refuse(COMMAND_USAGE,
				      "%s: a witness is found by its address, not by its label",
				      argv[0]);
	if (geteuid() != 0)
		return command_refuse(COMMAND_NOT_PERMITTED, "not permitted: this needs root");
	ctl_require(disk_target(CTL_CONFIG, argv[0], NULL));
	read_header(&h);
	if (blkdev_remember(NULL, h.label, h.cluster_name, h.facts.uuid) != RC_OK)
		disk_fail(COMMAND_FAILED, "the state directory cannot be written: %s",
			  strerror(errno));
	headwire_uuid_text(h.facts.uuid, uuid);
	(void)printf("%s: this node uses this disk for label '%s' now, uuid %s\n", argv[0], h.label,
		     uuid);
	return COMMAND_DONE;
}
