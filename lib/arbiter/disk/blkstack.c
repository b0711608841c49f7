/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/disk/blkdev.h"

#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "base/bytes.h"
#include "base/util.h"
#include "sys/smallfile.h"

enum {
	STACK_DEVICES_MAX = 64,
	STACK_PATH_SIZE = 512,
	LVM_READ_SIZE = 1024 * 1024, /* label, header and the usual first metadata area */
	LVM_SECTOR = 512,
	LVM_LABEL_SECTORS = 4,
	LVM_LOCATIONS_MAX = 16,
};

bool blkstack_refused(enum blkstack_kind kind)
{
	return kind > BLKSTACK_LVM;
}

const char *blkstack_text(enum blkstack_kind kind)
{
	static const char *const texts[BLKSTACK_COUNT] = {
		[BLKSTACK_PLAIN] = "a plain device",
		[BLKSTACK_LVM] = "an LVM volume: it must be active on every node, and taking a "
				 "snapshot of it, moving it or converting it stops the vote",
		[BLKSTACK_ZRAM] = "zram: other nodes cannot share this node's memory",
		[BLKSTACK_MD] =
			"an MD array: the nodes may disagree about which member disks are active",
		[BLKSTACK_BCACHE] = "bcache: other nodes cannot see the data in this node's cache",
		[BLKSTACK_DRBD] = "DRBD, a replica: in a network split each side has its own copy",
		[BLKSTACK_LVM_SHARED] = "an LVM volume shared by lvmlockd: it cannot be activated "
					"without quorum, so it cannot provide quorum",
	};

	return (size_t)kind < ARRAY_SIZE(texts) ? texts[kind] : "?";
}

/* ---- just enough LVM metadata to find the lock type ---- */

/* A label in one of the first sectors points to the header of the physical volume.
 * returns: its offset, 0 if there is none. */
static size_t lvm_header(const uint8_t *start, size_t size)
{
	for (size_t i = 0; i < LVM_LABEL_SECTORS && i < size / LVM_SECTOR; i++) {
		const uint8_t *label = start + i * LVM_SECTOR;
		uint32_t offset = bytes_load_u32(label + 20);

		if (memcmp(label, "LABELONE", 8) == 0 && memcmp(label + 24, "LVM2 001", 8) == 0)
			return offset < LVM_SECTOR ? i * LVM_SECTOR + offset : 0;
	}
	return 0;
}

/* After the header's uuid and size come two lists of (offset, size), each ended by zeros: first
 * data, then metadata.
 * returns: offset of the first metadata area, 0 if it is not within size. */
static size_t lvm_metadata(const uint8_t *start, size_t size)
{
	size_t at = lvm_header(start, size);
	bool data = true;

	if (at == 0)
		return 0;
	at += 40;
	for (unsigned int i = 0; i < LVM_LOCATIONS_MAX && at + 16 <= size; i++, at += 16) {
		uint64_t offset = bytes_load_u64(start + at);

		if (!data)
			return offset <= size - LVM_SECTOR ? (size_t)offset : 0;
		data = offset != 0;
	}
	return 0;
}

/* Does the metadata text have a lock_type other than none? The area is a ring buffer, so the text
 * may wrap around and continue after the area's header. */
static bool lvm_text_is_shared(const uint8_t *area, size_t area_size, size_t from, size_t size)
{
	static const char key[] = "lock_type = \"";
	size_t first = (size_t)min_u64(size, area_size - from);
	char *text = calloc(1, size + 1);
	const char *at;
	bool shared;

	if (text == nullptr)
		return false;
	memcpy(text, area + from, first);
	memcpy(text + first, area + LVM_SECTOR,
	       (size_t)min_u64(size - first, area_size - LVM_SECTOR));
	at = memmem(text, size, key, strlen(key));
	shared = at != nullptr && strchr(at + strlen(key), '"') != nullptr &&
		 strncmp(at + strlen(key), "none\"", 5) != 0;
	free(text);
	return shared;
}

bool blkstack_lvm_is_shared(const uint8_t *start, size_t size)
{
	size_t at = lvm_metadata(start, size);
	uint64_t area_size;
	uint64_t from;
	uint64_t text_size;

	if (at == 0 || memcmp(start + at + 4, " LVM2 x[5A%r0N*>", 16) != 0)
		return false;
	area_size = min_u64(bytes_load_u64(start + at + 32), size - at);
	from = bytes_load_u64(start + at + 40);
	text_size = bytes_load_u64(start + at + 48);
	if (from < LVM_SECTOR || from >= area_size || text_size > area_size)
		return false;
	return lvm_text_is_shared(start + at, (size_t)area_size, (size_t)from, (size_t)text_size);
}

/* ---- the walk ---- */

struct walk {
	const char *root;
	char name[STACK_DEVICES_MAX][BLKSTACK_NAME_SIZE];
	bool below_lvm[STACK_DEVICES_MAX];
	unsigned int count;
	struct blkstack *found;
};

static void walk_add(struct walk *w, const char *name, bool below_lvm)
{
	for (unsigned int i = 0; i < w->count; i++) {
		if (strcmp(w->name[i], name) == 0)
			return;
	}
	if (w->count == STACK_DEVICES_MAX || strlen(name) >= BLKSTACK_NAME_SIZE)
		return;
	(void)snprintf(w->name[w->count], BLKSTACK_NAME_SIZE, "%s", name);
	w->below_lvm[w->count++] = below_lvm;
}

static void walk_found(struct walk *w, enum blkstack_kind kind, const char *name)
{
	if (kind <= w->found->kind)
		return;
	w->found->kind = kind;
	(void)snprintf(w->found->name, sizeof(w->found->name), "%s", name);
}

static bool sys_path(const struct walk *w, const char *name, const char *what, char *path)
{
	return snprintf(path, STACK_PATH_SIZE, "%s/sys/class/block/%s/%s", w->root, name, what) <
	       STACK_PATH_SIZE;
}

static bool sys_has(const struct walk *w, const char *name, const char *what)
{
	char path[STACK_PATH_SIZE];

	return sys_path(w, name, what, path) && access(path, F_OK) == 0;
}

static bool is_lvm(const struct walk *w, const char *name)
{
	char path[STACK_PATH_SIZE];
	char uuid[4];

	return sys_path(w, name, "dm/uuid", path) &&
	       smallfile_read(AT_FDCWD, path, 0, uuid, sizeof(uuid)) == sizeof(uuid) &&
	       memcmp(uuid, "LVM-", sizeof(uuid)) == 0;
}

static bool is_shared_volume(const struct walk *w, const char *name)
{
	char path[STACK_PATH_SIZE];
	uint8_t *start;
	bool shared = false;
	int fd;

	if (snprintf(path, sizeof(path), "%s/dev/%s", w->root, name) >= (int)sizeof(path) ||
	    blkdev_open_reading(path, &fd) != RC_OK)
		return false;
	start = blkdev_buffer(LVM_READ_SIZE);
	if (start && blkdev_read(fd, start, LVM_READ_SIZE, 0) == RC_OK)
		shared = blkstack_lvm_is_shared(start, LVM_READ_SIZE);
	free(start);
	(void)close(fd);
	return shared;
}

static enum blkstack_kind kind_by_name(const struct walk *w, const char *name)
{
	if (strncmp(name, "drbd", 4) == 0)
		return BLKSTACK_DRBD;
	/* The backing device of a cache has a bcache directory too. */
	if (strncmp(name, "bcache", 6) == 0 || sys_has(w, name, "bcache"))
		return BLKSTACK_BCACHE;
	if (strncmp(name, "zram", 4) == 0)
		return BLKSTACK_ZRAM;
	return sys_has(w, name, "md") ? BLKSTACK_MD : BLKSTACK_PLAIN;
}

/* Add the disk of a partition, which is its parent directory in sysfs, and the slaves of a device.
 */
static void walk_down(struct walk *w, const char *name, bool below_lvm)
{
	char path[STACK_PATH_SIZE];
	char real[PATH_MAX];
	glob_t slaves = {};

	if (sys_has(w, name, "partition") && sys_path(w, name, "..", path) && realpath(path, real))
		walk_add(w, strrchr(real, '/') + 1, below_lvm);
	if (sys_path(w, name, "slaves/*", path))
		(void)glob(path, 0, nullptr, &slaves);
	for (size_t i = 0; i < slaves.gl_pathc; i++)
		walk_add(w, strrchr(slaves.gl_pathv[i], '/') + 1, below_lvm);
	globfree(&slaves);
}

void blkstack_inspect(const char *root, uint64_t dev, struct blkstack *s)
{
	struct walk w = { .root = root, .found = s };
	char path[STACK_PATH_SIZE];
	char real[PATH_MAX];

	memset(s, 0, sizeof(*s));
	(void)snprintf(path, sizeof(path), "%s/sys/dev/block/%u:%u", root, major(dev), minor(dev));
	if (!realpath(path, real))
		return;
	walk_add(&w, strrchr(real, '/') + 1, false);
	/* The list grows during the loop, as the underlying devices are added. */
	for (unsigned int i = 0; i < w.count; i++) {
		const char *name = w.name[i];
		bool lvm = is_lvm(&w, name);

		walk_found(&w, lvm ? BLKSTACK_LVM : kind_by_name(&w, name), name);
		if (!lvm && w.below_lvm[i] && is_shared_volume(&w, name))
			walk_found(&w, BLKSTACK_LVM_SHARED, name);
		walk_down(&w, name, lvm || w.below_lvm[i]);
	}
}
