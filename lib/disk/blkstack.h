/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds out what a block device is built on. All nodes must see the same data on a quorum disk, and
 * the disk must not need quorum itself. Some stacked drivers violate this.
 */
#ifndef QARB_DISK_BLKSTACK_H
#define QARB_DISK_BLKSTACK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* From harmless to worst. */
enum blkstack_kind {
	BLKSTACK_PLAIN, /* disks, partitions, multipath, encryption, loop devices */
	BLKSTACK_LVM,  /* works, but moving or copying the volume moves or copies the quorum disk */
	BLKSTACK_ZRAM, /* memory of this node */
	BLKSTACK_MD,   /* each node manages members and bitmaps on its own */
	BLKSTACK_BCACHE,     /* a cache that the other nodes do not see */
	BLKSTACK_DRBD,	     /* a replica can lag, and needs quorum or fencing itself */
	BLKSTACK_LVM_SHARED, /* activated by a lock manager, which needs quorum */
	BLKSTACK_COUNT
};

enum { BLKSTACK_NAME_SIZE = 64 };

struct blkstack {
	enum blkstack_kind kind;       /* the worst kind in the stack */
	char name[BLKSTACK_NAME_SIZE]; /* the kernel's name of the device of that kind */
};

/* Walk from a device down to everything that it is made of.
 * in: root, a prefix for /sys and /dev: "" except in tests; dev, the device number of
 * blkdev_inspect().
 * out: s; BLKSTACK_PLAIN also if sysfs has no information. May block, because it reads the headers
 * of physical volumes. */
void blkstack_inspect(const char *root, uint64_t dev, struct blkstack *s);

/* returns: whether this kind of device must not be used as a quorum disk. */
bool blkstack_refused(enum blkstack_kind kind);

/* returns: a description and its consequence, to complete the sentence "NAME is ...". */
const char *blkstack_text(enum blkstack_kind kind);

/* Does the LVM metadata at the beginning of a physical volume name a lock manager?
 * in: the first size bytes of the volume. */
bool blkstack_lvm_is_shared(const uint8_t *start, size_t size);

#endif
