/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Searches the block devices of this node for quorum disks. See blkdev.h. */
#include <dirent.h>
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/util.h"
#include "disk/blkdev.h"
#include "sys/smallfile.h"

#define SYS_BLOCK "/sys/class/block"

/* Fits the longest WWID that the kernel reports. A longer one is ignored. */
enum { BLKDEV_WWID_SIZE = 300 };

/* Replace the path of a block device by its most stable name in /dev/disk/by-id, if it has one. The
 * device-mapper UUID comes first, because it names a multipath device as a whole. */
static void use_stable_name(uint64_t dev, char path[BLKDEV_PATH_SIZE])
{
	glob_t names = { 0 };

	(void)glob("/dev/disk/by-id/{dm-uuid-,wwn-,nvme-eui.,scsi-,}*", GLOB_BRACE, NULL, &names);
	for (size_t i = 0; i < names.gl_pathc; i++) {
		struct stat st;

		if (stat(names.gl_pathv[i], &st) == 0 && S_ISBLK(st.st_mode) && st.st_rdev == dev) {
			(void)snprintf(path, BLKDEV_PATH_SIZE, "%s", names.gl_pathv[i]);
			break;
		}
	}
	globfree(&names);
}

/* Read a sysfs attribute of a block device. out: line, empty if the attribute is missing. */
static void sys_line(const char *root, const char *name, const char *attribute,
		     char line[BLKDEV_WWID_SIZE])
{
	char path[512];

	line[0] = 0;
	if ((size_t)snprintf(path, sizeof(path), "%s" SYS_BLOCK "/%s/%s", root, name, attribute) <
	    sizeof(path))
		(void)smallfile_read_line(path, line, BLKDEV_WWID_SIZE - 1);
}

/* Find the WWID. NVMe has it on the block device, SCSI on the underlying device, and device-mapper
 * has a UUID instead. For a partition, ".." leads to its disk. */
static void sys_wwid(const char *root, const char *name, char wwid[BLKDEV_WWID_SIZE])
{
	static const char *const places[][2] = { { "wwid", "../wwid" },
						 { "device/wwid", "../device/wwid" },
						 { "dm/uuid", "../dm/uuid" } };
	char number[BLKDEV_WWID_SIZE];
	size_t length;

	wwid[0] = 0;
	sys_line(root, name, "partition", number);
	for (size_t i = 0; i < ARRAY_SIZE(places) && wwid[0] == 0; i++)
		sys_line(root, name, places[i][number[0] != 0], wwid);
	length = strlen(wwid);
	if (length != 0 && number[0] != 0 &&
	    (size_t)snprintf(wwid + length, BLKDEV_WWID_SIZE - length, "/%s", number) >=
		    BLKDEV_WWID_SIZE - length)
		wwid[0] = 0;
}

/* Is the device, or the disk of this partition, part of another device such as multipath? */
static bool sys_held(const char *root, const char *name)
{
	char number[BLKDEV_WWID_SIZE];
	char pattern[512];
	glob_t holders = { 0 };
	bool held;

	sys_line(root, name, "partition", number);
	(void)snprintf(pattern, sizeof(pattern), "%s" SYS_BLOCK "/%s/%sholders/*", root, name,
		       number[0] != 0 ? "{,../}" : "");
	held = glob(pattern, GLOB_BRACE, NULL, &holders) == 0;
	globfree(&holders);
	return held;
}

static void scan_one(const char *root, const char *name, blkdev_see *see, void *context)
{
	struct disk_header h;
	struct blkdev_facts facts;
	char path[BLKDEV_PATH_SIZE];
	char wwid[BLKDEV_WWID_SIZE];
	struct blkdev_seen seen = { path, wwid, &h };
	size_t before = strlen(root) + sizeof("/dev/") - 1;
	enum rc rc;
	int fd;

	if ((size_t)snprintf(path, sizeof(path), "%s/dev/%s", root, name) >= sizeof(path))
		return;
	/* The kernel writes ! for a / inside a device's name. */
	for (char *p = path + before; *p; p++) {
		if (*p == '!')
			*p = '/';
	}
	sys_line(root, name, "size", wwid);
	if (strtoull(wwid, NULL, 10) * 512 < HEADWIRE_DISK_SIZE || sys_held(root, name) ||
	    blkdev_open_reading(path, &fd) != RC_OK)
		return;
	rc = blkdev_inspect(fd, &facts);
	if (rc == RC_OK)
		rc = blkdev_read_header(fd, &h);
	(void)close(fd);
	if (rc != RC_OK && rc != RC_PARTIAL)
		return;
	sys_wwid(root, name, wwid);
	if (!facts.regular)
		use_stable_name(facts.dev, path);
	see(context, &seen);
}

void blkdev_scan(const char *root, blkdev_see *see, void *context)
{
	char path[BLKDEV_PATH_SIZE];
	struct dirent **entry = NULL;
	int count;

	(void)snprintf(path, sizeof(path), "%s" SYS_BLOCK, root);
	count = scandir(path, &entry, NULL, versionsort);
	for (int i = 0; i < count; i++) {
		if (entry[i]->d_name[0] != '.')
			scan_one(root, entry[i]->d_name, see, context);
		free(entry[i]);
	}
	free(entry);
}

/* Preference among disks that have the right label; higher is better. */
enum label_rank { LABEL_ALONE = 0, LABEL_NAMED, LABEL_USED };

struct label_search {
	const char *label;
	const struct blkdev_known *known;
	enum label_rank rank; /* of the best disk so far */
	char *path;
	char *other;
	size_t size;
	uint8_t uuid[UUID_SIZE];
	char wwid[BLKDEV_WWID_SIZE];
	enum rc rc;
};

static enum label_rank label_rank_of(const struct blkdev_known *known, const uint8_t *uuid)
{
	if (known->used && memcmp(known->uuid, uuid, UUID_SIZE) == 0)
		return LABEL_USED;
	return known->named == blkdev_short_uuid(uuid) ? LABEL_NAMED : LABEL_ALONE;
}

static void match_label(void *context, const struct blkdev_seen *d)
{
	struct label_search *s = context;
	const uint8_t *uuid = d->header->facts.uuid;
	enum label_rank rank = label_rank_of(s->known, uuid);

	if (strcmp(d->header->label, s->label) != 0 || rank < s->rank)
		return;
	if (rank > s->rank)
		s->rc = RC_NOTFOUND;
	s->rank = rank;
	/* Another path to the same device is not a second disk. A copy has the same UUID too, but a
	 * different WWID. */
	if (s->rc == RC_BUSY || (s->rc == RC_OK && memcmp(s->uuid, uuid, UUID_SIZE) == 0 &&
				 s->wwid[0] != 0 && strcmp(s->wwid, d->wwid) == 0))
		return;
	if (s->rc == RC_OK) {
		s->rc = RC_BUSY;
		(void)snprintf(s->other, s->size, "%s", d->path);
		return;
	}
	memcpy(s->uuid, uuid, UUID_SIZE);
	(void)snprintf(s->wwid, sizeof(s->wwid), "%s", d->wwid);
	s->rc = (size_t)snprintf(s->path, s->size, "%s", d->path) < s->size ? RC_OK : RC_NOTFOUND;
}

enum rc blkdev_find_label(const char *root, const char *label, const struct blkdev_known *known,
			  char *path, char *other, size_t size)
{
	struct label_search s = { .label = label,
				  .known = known,
				  .path = path,
				  .other = other,
				  .size = size,
				  .rc = RC_NOTFOUND };

	blkdev_scan(root, match_label, &s);
	if (known->used && s.rank == LABEL_ALONE && s.rc != RC_NOTFOUND)
		return RC_BADUUID;
	return s.rc;
}
