/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl disk accept`: chooses which of several disks with the same label this node uses. */
#include <errno.h>
#include <string.h>
#include <sys/stat.h>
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

int disk_accept_main(int argc, char **argv)
{
	const struct command_line line = { "disk accept", disk_help, NULL, 1, 1, "one DEVICE" };
	char uuid[HEADWIRE_UUID_TEXT_SIZE];
	static struct config c;
	struct disk_header h;
	struct stat st;

	ctl_parse(&line, &argc, &argv);
	if (witnessaddr_is(argv[0]))
		return command_refuse(COMMAND_USAGE,
				      "%s: a witness is found by its address, not by its label",
				      argv[0]);
	if (geteuid() != 0)
		return command_refuse(COMMAND_NOT_PERMITTED, "not permitted: this needs root");
	ctl_require(disk_load(argv[0], &h));
	if (stat(argv[0], &st) == 0 && S_ISREG(st.st_mode))
		disk_fail(COMMAND_FAILED,
			  "a regular file: only block devices are found by their label");
	(void)disk_defaults_read(CTL_CONFIG, false, &c);
	if (c.cluster_name[0] != 0 && strcmp(c.cluster_name, h.cluster_name) != 0)
		disk_fail(COMMAND_FAILED, "belongs to cluster '%s', but this node belongs to '%s'",
			  h.cluster_name, c.cluster_name);
	if (blkdev_remember(NULL, h.label, h.cluster_name, h.facts.uuid) != RC_OK)
		disk_fail(COMMAND_FAILED, "the state directory cannot be written: %s",
			  strerror(errno));
	headwire_uuid_text(h.facts.uuid, uuid);
	(void)printf("%s: this node uses this disk for label '%s' now, uuid %s\n", argv[0], h.label,
		     uuid);
	return COMMAND_DONE;
}
