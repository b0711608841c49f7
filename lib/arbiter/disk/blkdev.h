/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Block devices, and regular files for test clusters. All I/O bypasses the page cache and is
 * durable on return (O_DIRECT and O_DSYNC), so buffers must come from blkdev_buffer(). Every call
 * may block for as long as the device does.
 */
#ifndef QARB_ARBITER_DISK_BLKDEV_H
#define QARB_ARBITER_DISK_BLKDEV_H

#include <stddef.h>
#include <stdint.h>

#include "wire/headwire.h"

enum {
	BLKDEV_ALIGN = 4096, /* alignment of buffers, offsets and sizes */
	BLKDEV_PATH_SIZE = 256,
	BLKDEV_SILENT_MS = 3000, /* a search waits this long for a device */
};

/* The kind of filesystem that holds a regular file. */
enum blkdev_home {
	BLKDEV_HOME_LOCAL,
	BLKDEV_HOME_NFS,
	BLKDEV_HOME_SHARED, /* another network or cluster filesystem, or FUSE */
};

struct blkdev_facts {
	uint64_t size;
	uint64_t dev;	       /* device number: of the device itself, or of a file's filesystem */
	uint32_t block_size;   /* logical block size; BLKDEV_ALIGN for a file */
	bool regular;	       /* a regular file */
	enum blkdev_home home; /* of a regular file */
	bool readonly;
};

/* If a call returns RC_IO, errno has the reason.
 *
 * Open for reading and writing, or only for reading.
 * out: fd, for the caller to close.
 * returns: RC_OK | RC_NOTFOUND | RC_REFUSED: not permitted, or read-only | RC_BUSY: another holder
 * has exclusive access | RC_BADVALUE: neither a block device nor a regular file, or it does not
 * support O_DIRECT | RC_IO. */
enum rc blkdev_open(const char *path, int *fd);
enum rc blkdev_open_reading(const char *path, int *fd);

/* Is the device in use as a mounted filesystem, as swap, or as part of a device-mapper or md
 * device, in any mount namespace?
 * returns: RC_OK: no | RC_BUSY: yes | as blkdev_open(). */
enum rc blkdev_check_unused(const char *path);

/* Check that the device is unused, and claim it. While fd is open, no other program can mount or
 * claim it, but a plain open() still works. A regular file is locked with flock().
 * out: fd, for the caller to close; -1 unless RC_OK.
 * returns: as blkdev_check_unused(). */
enum rc blkdev_hold(const char *path, int *fd);

/* returns: RC_OK | RC_BADVALUE | RC_IO. */
enum rc blkdev_inspect(int fd, struct blkdev_facts *facts);

/* in: f_type of statfs(2). */
enum blkdev_home blkdev_home_of(uint64_t f_type);

/* Read or write whole blocks. The offset must be a multiple of BLKDEV_ALIGN.
 * returns: RC_OK | RC_TOOSMALL: beyond the end of the device | RC_BADVALUE: EINVAL | RC_IO. */
enum rc blkdev_read(int fd, void *buffer, size_t size, uint64_t offset);
enum rc blkdev_write(int fd, const void *buffer, size_t size, uint64_t offset);

/* returns: size bytes for blkdev_read() and blkdev_write(), zeroed, to be freed with free();
 * nullptr when there is no memory. */
void *blkdev_buffer(size_t size);

/* Read the header from a valid copy. returns: as headwire_choose(), RC_TOOSMALL, RC_IO. */
enum rc blkdev_read_header(int fd, struct disk_header *h);

struct blkdev_seen {
	const char *path;
	/* All paths to one device have the same WWID. It is empty if the device has none. */
	const char *wwid;
	const struct disk_header *header; /* nullptr: the device has not answered in time */
};

/* Scan all block devices that are large enough and are not part of another device (multipath).
 * `see` is called for each one that has a valid header or does not answer. The child processes that
 * read the devices are not waited for.
 * in: root, a prefix for /sys and /dev: "" except in tests; only, the kernel's name of the one
 * device to read, or nullptr for all. */
typedef void blkdev_see(void *context, const struct blkdev_seen *d);
void blkdev_scan(const char *root, const char *only, blkdev_see *see, void *context);

/* Is this a multipath device, or a partition of one?  in: root, as above. */
bool blkdev_is_multipath(const char *root, uint64_t dev);
/* The same for the path of a disk. Any other path gives false. */
bool blkdev_path_is_multipath(const char *path);
/* Is the device with this number only one path of a multipath device?
 * in: root, as above.  out: path, of the multipath device. */
bool blkdev_find_multipath(const char *root, uint64_t dev, char path[BLKDEV_PATH_SIZE]);

/* What distinguishes the intended disk from others with the same label. Any block device may carry
 * that label, because a virtual machine can write anything to its volume. */
struct blkdev_known {
	bool used; /* this node has used a disk of this label before */
	uint8_t uuid[UUID_SIZE];
	char device[BLKDEV_PATH_SIZE]; /* where that disk was, or empty */
	uint64_t named; /* blkdev_short_uuid() of the disk that another node uses; 0: not known */
};

/* Find a disk by its label. Take the disk that this node has used before, otherwise the disk that
 * another node uses, otherwise the only disk with this label. All paths to one device count as one
 * disk. A copy of it, such as a snapshot, is another disk. If the used disk is still where it was,
 * no other device is read.
 * in: root, as above; known.
 * out: path of the device whose header has this label, size bytes; other, unless RC_BUSY: a
 * device that did not answer, or empty.
 * returns: RC_OK | RC_NOTFOUND | RC_BUSY: two disks have the label, and the second one is in
 * `other` | RC_BADUUID: the label was found, but not on the disk that was used before. */
enum rc blkdev_find_label(const char *root, const char *label, const struct blkdev_known *known,
			  char *path, char *other, size_t size);

/* returns: the first 8 bytes of a UUID as a number that is never 0. */
uint64_t blkdev_short_uuid(const uint8_t uuid[UUID_SIZE]);

/* The disk that had this label when this node last used it, from files in the state directory.
 * in: dir, nullptr except in tests.  returns: `used` is false if none is recorded for this
 * cluster. */
struct blkdev_known blkdev_recall(const char *dir, const char *label, const char *cluster_name);
/* Record the disk for blkdev_recall(). returns: RC_OK | RC_IO: the UUID is unchanged. */
enum rc blkdev_remember(const char *dir, const char *label, const char *cluster_name,
			const uint8_t uuid[UUID_SIZE], const char *device);

/* The same for arbiters of any kind, by their index in the configuration. These records only let a
 * command recognise this node's disk under a new address. */
enum rc blkdev_note_use(uint32_t index, const char *cluster_name, const uint8_t uuid[UUID_SIZE]);
bool blkdev_was_used(const char *cluster_name, const uint8_t uuid[UUID_SIZE]);

/* blkstack.c: finds out what a block device is built on. All nodes must see the same data on a
 * quorum disk, and the disk must not need quorum itself. Some stacked drivers violate this. */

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
