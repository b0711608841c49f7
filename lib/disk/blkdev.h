/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Block devices, and regular files in their place (for test clusters). All I/O bypasses the
 * page cache and is durable at once (O_DIRECT and O_DSYNC), with buffers of blkdev_buffer(). Every
 * call may block for as long as the device does.
 *
 * In tools a path may also name a witness (wire/witnessaddr.h). The tool then connects to it.
 */
#ifndef QARB_DISK_BLKDEV_H
#define QARB_DISK_BLKDEV_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "wire/headwire.h"

enum {
	BLKDEV_ALIGN = 4096, /* of buffers, offsets and sizes */
	BLKDEV_PATH_SIZE = 256,
};

/* Where a regular file lies. */
enum blkdev_home {
	BLKDEV_HOME_LOCAL,
	BLKDEV_HOME_NFS,
	BLKDEV_HOME_SHARED, /* another network or cluster filesystem, or one in user space */
};

struct blkdev_facts {
	uint64_t size;
	uint64_t dev;	       /* device number: of the device itself, or of a file's filesystem */
	uint32_t block_size;   /* logical; of a file BLKDEV_ALIGN */
	bool regular;	       /* a regular file */
	bool witness;	       /* neither device nor file */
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
RC_MUST_CHECK enum rc blkdev_open(const char *path, int *fd);
RC_MUST_CHECK enum rc blkdev_open_reading(const char *path, int *fd);
/* Open in order to make a quorum disk there. in: force, replace the one that a witness has. */
RC_MUST_CHECK enum rc blkdev_open_new(const char *path, bool force, int *fd);
void blkdev_close(int fd);

/* Is the device in use as a mounted filesystem, as swap, or as part of a device-mapper or md
 * device, in any mount namespace?
 * returns: RC_OK: no | RC_BUSY: yes | as blkdev_open(). */
RC_MUST_CHECK enum rc blkdev_check_unused(const char *path);

/* The same check. In addition no other program can mount or hold the device while the descriptor is
 * open, but other programs can still simply open it. A regular file is locked against other
 * holders.
 * out: fd, for the caller to close; -1 unless RC_OK, and for a witness.
 * returns: as blkdev_check_unused(). */
RC_MUST_CHECK enum rc blkdev_hold(const char *path, int *fd);

/* returns: RC_OK | RC_BADVALUE | RC_IO. */
RC_MUST_CHECK enum rc blkdev_inspect(int fd, struct blkdev_facts *facts);

/* in: f_type of statfs(2). */
enum blkdev_home blkdev_home_of(uint64_t f_type);

/* Whole blocks at a multiple of BLKDEV_ALIGN.  returns: RC_OK | RC_TOOSMALL: beyond the end |
 * RC_IO. */
RC_MUST_CHECK enum rc blkdev_read(int fd, void *buffer, size_t size, uint64_t offset);
RC_MUST_CHECK enum rc blkdev_write(int fd, const void *buffer, size_t size, uint64_t offset);

/* returns: size bytes for blkdev_read() and blkdev_write(), zeroed, to be freed with free(); NULL
 * when there is no memory. */
void *blkdev_buffer(size_t size);

/* Read and choose the header.  returns: as headwire_choose(), RC_TOOSMALL, RC_IO. */
RC_MUST_CHECK enum rc blkdev_read_header(int fd, struct disk_header *h);

/* The most stable name of a block device.
 * out: path, from /dev/disk/by-id if there is one.
 * returns: RC_OK | RC_NOTFOUND: no by-id name. */
RC_MUST_CHECK enum rc blkdev_by_id(uint64_t dev, char *path, size_t size);

struct blkdev_seen {
	const char *path;
	/* the device's own name, the same on all paths to it; empty if it has none */
	const char *wwid;
	const struct disk_header *header;
};

/* Look at every block device that is not part of another one (multipath) and is large enough.
 * in: root, in front of /sys and /dev: "" but in tests.
 * `see` gets each that holds a header; the walk ends when it returns false. */
typedef bool blkdev_see(void *context, const struct blkdev_seen *d);
void blkdev_scan(const char *root, blkdev_see *see, void *context);

/* What tells the intended disk from another one with the same label. Any block device may have that
 * label: a guest of this machine can write anything to a volume that it was given. */
struct blkdev_known {
	bool used; /* this node has used a disk of this label before */
	uint8_t uuid[UUID_SIZE];
	uint64_t named; /* blkdev_short_uuid() of the disk that another node uses; 0: not known */
};

/* Find a disk by its label. Take the one that this node has used before, otherwise the one that
 * another node uses, otherwise the only one. All paths to one device count as one disk. A copy of
 * it, such as a snapshot, is another disk.
 * in: root, as above; known.
 * out: path of the device whose header has this label, size bytes.
 * returns: RC_OK | RC_NOTFOUND | RC_BUSY: two disks have the label, and the second one is in
 * `other` | RC_BADUUID: only another disk than the one used before has the label. */
RC_MUST_CHECK enum rc blkdev_find_label(const char *root, const char *label,
					const struct blkdev_known *known, char *path, char *other,
					size_t size);

/* returns: the beginning of a UUID, never 0. */
uint64_t blkdev_short_uuid(const uint8_t uuid[UUID_SIZE]);

/* The UUID of the disk that had this label when this node last used it, from a file in the state
 * folder.
 * in: folder, NULL except in tests.
 * returns: RC_OK | RC_NOTFOUND: none is recorded for this cluster. */
RC_MUST_CHECK enum rc blkdev_recall(const char *dir, const char *label, const char *cluster_name,
				    uint8_t uuid[UUID_SIZE]);
/* returns: RC_OK | RC_IO: the record is as it was before. */
RC_MUST_CHECK enum rc blkdev_remember(const char *dir, const char *label, const char *cluster_name,
				      const uint8_t uuid[UUID_SIZE]);

#endif
