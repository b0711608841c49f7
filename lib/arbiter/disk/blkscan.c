/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Searches the block devices of this node for quorum disks. See blkdev.h. */
#include <dirent.h>
#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "arbiter/disk/blkdev.h"
#include "base/util.h"
#include "sys/child.h"
#include "sys/clock.h"
#include "sys/smallfile.h"

#define SYS_BLOCK "/sys/class/block"
#define SYS_BY_NUMBER "../../dev/block/%u:%u" /* stands for a name in SYS_BLOCK */

/* Fits the longest WWID that the kernel reports. A longer one is ignored. */
enum { BLKDEV_WWID_SIZE = 300 };
enum { SCAN_READER_MS = 50 }; /* between the starts of two readers */

/* Replace the path of a block device by its most stable name in /dev/disk/by-id, if it has one. The
 * device-mapper UUID comes first, because it names a multipath device as a whole. */
static void use_stable_name(char path[BLKDEV_PATH_SIZE])
{
	glob_t names = {};
	struct stat device, st;

	if (stat(path, &device) != 0 || !S_ISBLK(device.st_mode))
		return;
	(void)glob("/dev/disk/by-id/{dm-uuid-,wwn-,nvme-eui.,scsi-,}*", GLOB_BRACE, nullptr,
		   &names);
	for (size_t i = 0; i < names.gl_pathc; i++) {
		if (stat(names.gl_pathv[i], &st) == 0 && S_ISBLK(st.st_mode) &&
		    st.st_rdev == device.st_rdev) {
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
	glob_t holders = {};
	bool held;

	sys_line(root, name, "partition", number);
	(void)snprintf(pattern, sizeof(pattern), "%s" SYS_BLOCK "/%s/%sholders/*", root, name,
		       number[0] != 0 ? "{,../}" : "");
	held = glob(pattern, GLOB_BRACE, nullptr, &holders) == 0;
	globfree(&holders);
	return held;
}

bool blkdev_is_multipath(const char *root, uint64_t dev)
{
	char name[NAME_SIZE], uuid[BLKDEV_WWID_SIZE];

	(void)snprintf(name, sizeof(name), SYS_BY_NUMBER, major(dev), minor(dev));
	sys_line(root, name, "dm/uuid", uuid);
	return strstr(uuid, "mpath-") != nullptr;
}

bool blkdev_path_is_multipath(const char *path)
{
	struct stat st;

	return stat(path, &st) == 0 && blkdev_is_multipath("", st.st_rdev);
}

bool blkdev_find_multipath(const char *root, uint64_t dev, char path[BLKDEV_PATH_SIZE])
{
	char name[NAME_SIZE], number[BLKDEV_WWID_SIZE], uuid[BLKDEV_WWID_SIZE], text[512];
	glob_t holders = {};
	bool found = false;

	(void)snprintf(name, sizeof(name), SYS_BY_NUMBER, major(dev), minor(dev));
	sys_line(root, name, "partition", number);
	/* A partition of a multipath device is a device of its own, on top of the whole one. */
	(void)snprintf(text, sizeof(text), "%s" SYS_BLOCK "/%s/%sholders/*", root, name,
		       number[0] != 0 ? "../holders/*/" : "");
	(void)glob(text, 0, nullptr, &holders);
	(void)snprintf(text, sizeof(text), number[0] != 0 ? "part%s-mpath-" : "%smpath-", number);
	for (size_t i = 0; i < holders.gl_pathc && !found; i++) {
		sys_line(root, strrchr(holders.gl_pathv[i], '/') + 1, "dm/uuid", uuid);
		(void)snprintf(path, BLKDEV_PATH_SIZE, "%s/dev/disk/by-id/dm-uuid-%.200s", root,
			       uuid);
		/* A new map queues requests at first. udev makes the link once it has read the map.
		 */
		found = strncmp(uuid, text, strlen(text)) == 0 && access(path, F_OK) == 0;
	}
	globfree(&holders);
	return found;
}

/* out: path.  returns: whether this block device could be a quorum disk. */
static bool is_candidate(const char *root, const char *name, char path[BLKDEV_PATH_SIZE])
{
	char sectors[BLKDEV_WWID_SIZE];

	if ((size_t)snprintf(path, BLKDEV_PATH_SIZE, "%s/dev/%s", root, name) >= BLKDEV_PATH_SIZE)
		return false;
	/* The kernel writes ! for a / inside a device's name. */
	for (char *p = path + strlen(root); (p = strchr(p, '!')) != nullptr;)
		*p = '/';
	sys_line(root, name, "size", sectors);
	return strtoull(sectors, nullptr, 10) * 512 >= HEADWIRE_DISK_SIZE && !sys_held(root, name);
}

/* A read from a dead device cannot be interrupted, so child processes read the headers. This is the
 * memory that they share with their parent. */
struct scan {
	_Atomic int count, taken, done;
	struct probe {
		char name[NAME_SIZE];
		char path[BLKDEV_PATH_SIZE];
		struct disk_header header;
		_Atomic enum { PROBE_SILENT, PROBE_OTHER, PROBE_FOUND } result;
	} probe[];
};

/* Lock the device first. However often it is searched, only one reader then hangs in it. */
static bool probe_read(struct probe *p, int lock_fd)
{
	struct stat st;
	enum rc rc = RC_NOTFOUND;
	int fd;

	if (stat(p->path, &st) != 0)
		return false;
	(void)lseek(lock_fd, (off_t)(st.st_ino & INT32_MAX), SEEK_SET);
	(void)!lockf(lock_fd, F_LOCK, 1);
	if (blkdev_open_reading(p->path, &fd) == RC_OK) {
		rc = blkdev_read_header(fd, &p->header);
		(void)close(fd);
	}
	(void)!lockf(lock_fd, F_ULOCK, 1);
	return rc == RC_OK || rc == RC_PARTIAL;
}

[[noreturn]] static void scan_run_reader(struct scan *s)
{
	int lock_fd;

	/* A reader that hangs must hold neither the daemon's lock nor the caller's output. */
	child_close_from(0);
	(void)prctl(PR_SET_NAME, "qarb-search");
	lock_fd = open("/run/qarb/search.lock", O_RDWR | O_CREAT | O_NOFOLLOW, 0600);
	for (int i; (i = s->taken++) < s->count; s->done++) {
		(void)alarm(BLKDEV_SILENT_MS / 1000 + 1);
		s->probe[i].result = probe_read(&s->probe[i], lock_fd) ? PROBE_FOUND : PROBE_OTHER;
	}
	_exit(0);
}

/* Add readers while devices remain, because the earlier readers may hang. */
static void scan_read(struct scan *s)
{
	uint64_t next_ms = 0;

	while (s->done < s->count) {
		if (s->taken < s->count && clock_now_ms() >= next_ms) {
			pid_t pid = fork();

			if (pid == 0)
				scan_run_reader(s);
			if (pid < 0)
				return;
			next_ms = clock_now_ms() + SCAN_READER_MS;
		} else if (s->taken >= s->count && clock_now_ms() >= next_ms + BLKDEV_SILENT_MS) {
			return;
		}
		clock_sleep_ms(1);
	}
}

void blkdev_scan(const char *root, const char *only, blkdev_see *see, void *context)
{
	char path[BLKDEV_PATH_SIZE], wwid[BLKDEV_WWID_SIZE];
	struct dirent **entry = nullptr;
	struct scan *s;
	size_t size;
	int count;

	(void)snprintf(path, sizeof(path), "%s" SYS_BLOCK, root);
	count = scandir(path, &entry, nullptr, versionsort);
	size = sizeof(*s) + (size_t)(count + 1) * sizeof(s->probe[0]);
	s = mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	for (int i = 0; i < count; free(entry[i++])) {
		const char *name = entry[i]->d_name;

		if (s != MAP_FAILED && (only == nullptr || strcmp(name, only) == 0) &&
		    is_candidate(root, name, s->probe[s->count].path))
			(void)snprintf(s->probe[s->count++].name, NAME_SIZE, "%.63s", name);
	}
	free(entry);
	if (s == MAP_FAILED)
		return;
	scan_read(s);
	for (const struct probe *p = s->probe; p < s->probe + s->count; p++) {
		struct blkdev_seen seen = { path, wwid,
					    p->result == PROBE_FOUND ? &p->header : nullptr };

		if (p->result == PROBE_OTHER)
			continue;
		sys_wwid(root, p->name, wwid);
		memcpy(path, p->path, sizeof(path));
		use_stable_name(path);
		see(context, &seen);
	}
	(void)munmap(s, size);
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
	const uint8_t *uuid;
	enum label_rank rank;

	if (d->header == nullptr) {
		if (s->rc != RC_BUSY)
			(void)snprintf(s->other, s->size, "%s", d->path);
		return;
	}
	uuid = d->header->facts.uuid;
	rank = label_rank_of(s->known, uuid);
	if (strcmp(d->header->label, s->label) != 0 || rank < s->rank)
		return;
	if (rank > s->rank || s->rc == RC_NOTFOUND) {
		if (s->rc == RC_BUSY)
			s->other[0] = 0;
		s->rank = rank;
		memcpy(s->uuid, uuid, UUID_SIZE);
		(void)snprintf(s->wwid, sizeof(s->wwid), "%s", d->wwid);
		s->rc = (size_t)snprintf(s->path, s->size, "%s", d->path) < s->size ? RC_OK
										    : RC_NOTFOUND;
	} else if (s->rc == RC_OK && (memcmp(s->uuid, uuid, UUID_SIZE) != 0 || s->wwid[0] == 0 ||
				      strcmp(s->wwid, d->wwid) != 0)) {
		/* Another path to the same device is not a second disk. A copy has the same UUID
		 * too, but a different WWID. */
		s->rc = RC_BUSY;
		(void)snprintf(s->other, s->size, "%s", d->path);
	}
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
	struct label_search first = s;
	char real[PATH_MAX];
	bool silent;

	other[0] = 0;
	/* Only a stable name will do: after a reboot, /dev/sdc may be a snapshot of the disk. */
	if (strstr(known->device, "/dev/disk/by-id/") != nullptr && realpath(known->device, real)) {
		blkdev_scan(root, strrchr(real, '/') + 1, match_label, &first);
		if (first.rc == RC_OK && first.rank == LABEL_USED)
			return RC_OK;
	}
	silent = other[0] != 0;
	blkdev_scan(root, nullptr, match_label, &s);
	if (silent && s.rank == LABEL_USED) /* this may be a copy of the disk that is silent */
		return RC_NOTFOUND;
	if (known->used && s.rank == LABEL_ALONE && s.rc != RC_NOTFOUND)
		return RC_BADUUID;
	return s.rc;
}
