/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl disk accept`: chooses which of several disks with the same label this node uses. */
#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "disk/blkdev.h"
#include "config/config.h"
#include "qarbctl/disk/disk.h"
#include "wire/witnessaddr.h"

struct seek {
	const uint8_t *uuid;
	char path[BLKDEV_PATH_SIZE]; /* empty: not found */
};

static bool match_uuid(void *context, const struct blkdev_seen *d)
{
	struct seek *s = context;

	if (memcmp(d->header->facts.uuid, s->uuid, UUID_SIZE) != 0)
		return true;
	(void)snprintf(s->path, sizeof(s->path), "%s", d->path);
	return false;
}

void disk_replace(const char *device, const struct disk_header *h)
{
	uint8_t before[UUID_SIZE];
	struct seek s = { .uuid = before };

	if (blkdev_recall(NULL, h->label, h->cluster_name, before) != RC_OK)
		return;
	blkdev_scan("", match_uuid, &s);
	if (s.path[0] != 0)
		command_warn("%s: this node keeps using the old disk '%s', %s, which is still "
			     "present; 'qarbctl disk accept %s' replaces it",
			     device, h->label, s.path, device);
	else if (blkdev_remember(NULL, h->label, h->cluster_name, h->facts.uuid) != RC_OK)
		command_warn("%s: the state directory cannot be written (%s), so this node waits "
			     "for the old disk '%s'",
			     device, strerror(errno), h->label);
}

/* in: fd, open for reading. out: h. Fails unless the disk belongs to this cluster. */
static int read_header(const char *device, int fd, struct disk_header *h)
{
	char error[2 * CONFIG_LINE_SIZE];
	struct blkdev_facts facts;
	struct disk_defaults d;
	enum rc rc = blkdev_inspect(fd, &facts);

	if (rc == RC_OK && facts.regular)
		return command_refuse(
			COMMAND_FAILED,
			"%s: a regular file: only block devices are found by their label", device);
	if (rc == RC_OK)
		rc = blkdev_read_header(fd, h);
	if (rc == RC_BADMAGIC)
		return command_refuse(COMMAND_FAILED, "%s: no quorum disk", device);
	if (rc != RC_OK && rc != RC_PARTIAL)
		return disk_refuse_rc(rc, device);
	if (disk_defaults_read(DISK_CONFIG, false, &d, error, sizeof(error)) != RC_OK)
		return command_refuse(COMMAND_FAILED, "%s", error);
	if (d.cluster_name[0] != 0 && strcmp(d.cluster_name, h->cluster_name) != 0)
		return command_refuse(COMMAND_FAILED,
				      "%s: belongs to cluster '%s', but this node belongs to '%s'",
				      device, h->cluster_name, d.cluster_name);
	return COMMAND_DONE;
}

static int accept_disk(const char *device)
{
	char uuid[HEADWIRE_UUID_TEXT_SIZE];
	struct disk_header h;
	int exit_code;
	enum rc rc;
	int fd;

	rc = blkdev_open_reading(device, &fd);
	if (rc != RC_OK)
		return disk_refuse_rc(rc, device);
	exit_code = read_header(device, fd, &h);
	blkdev_close(fd);
	if (exit_code != COMMAND_DONE)
		return exit_code;
	if (blkdev_remember(NULL, h.label, h.cluster_name, h.facts.uuid) != RC_OK)
		return command_refuse(COMMAND_FAILED,
				      "%s: the state directory cannot be written: %s", device,
				      strerror(errno));
	headwire_uuid_text(h.facts.uuid, uuid);
	(void)printf("%s: this node uses this disk for label '%s' now, uuid %s\n", device, h.label,
		     uuid);
	return COMMAND_DONE;
}

int disk_accept_main(int argc, char **argv)
{
	static const struct command_option options[] = { { 0 } };
	static const struct command_line line = { "disk accept", disk_help, options, 1, 1,
						  "one DEVICE" };
	int exit_code = command_read(&line, &argc, &argv);

	if (exit_code != COMMAND_GO_ON)
		return exit_code;
	if (witnessaddr_is(argv[0]))
		return command_refuse(COMMAND_USAGE,
				      "%s: a witness is found by its address, not by its label",
				      argv[0]);
	if (geteuid() != 0)
		return command_refuse(COMMAND_NOT_PERMITTED, "not permitted: this needs root");
	return accept_disk(argv[0]);
}
