/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * `qarbctl disk`: prepares a quorum disk and shows what is on it.
 */
#ifndef QARBCTL_DISK_DISK_H
#define QARBCTL_DISK_DISK_H

#include "cli/command.h"
#include "disk/blkdev.h"
#include "wire/headwire.h"

#define DISK_CONFIG "/etc/corosync/corosync.conf"

/* in: the words after "qarbctl", argv[0] being "disk".  returns: the exit code. */
int disk_main(int argc, char **argv);
int disk_init_main(int argc, char **argv);
int disk_list_main(int argc, char **argv);
int disk_dump_main(int argc, char **argv);
int disk_latency_main(int argc, char **argv); /* probe */
int disk_repair_main(int argc, char **argv);
int disk_accept_main(int argc, char **argv);

/* Make this node use a new disk in place of the one that it used under the same label, unless the
 * old one is still there. Prints a warning if it cannot. in: h, of the new disk. */
void disk_replace(const char *device, const struct disk_header *h);

enum { DISK_TARGET_SIZE = 256 };

/* Complete what was given as DEVICE. The export of a witness is the cluster by default. in:
 * cluster; NULL: that of corosync.conf. out: target. returns: the exit code; the reason was
 * printed. */
int disk_target(const char *word, const char *cluster, char target[DISK_TARGET_SIZE]);

/* Of all these commands, in the manual page's words. */
extern const char disk_help[];

/* in: rc, of the last call. returns: the reason, from errno if that is more exact. */
const char *disk_rc_text(enum rc rc);

/* Print why a device could not be opened or read.  returns: the exit code. */
int disk_refuse_rc(enum rc rc, const char *device);

/* Write data and read it back. out: back, size bytes.
 * returns: RC_BADSUM if they differ, otherwise as blkdev_write(). */
RC_MUST_CHECK enum rc disk_write_verified(int fd, const uint8_t *data, uint8_t *back, size_t size,
					  uint64_t offset);

/* All blocks of a quorum disk, aligned for direct input and output. */
struct disk_image {
	_Alignas(BLKDEV_ALIGN) uint8_t byte[HEADWIRE_DISK_SIZE];
};

/* Read a quorum disk.  out: disk; h, its header.  returns: the exit code; the reason was printed.
 */
int disk_load(const char *device, struct disk_image *disk, struct disk_header *h);

/* What the configuration file gives if the command line does not. */
struct disk_defaults {
	char cluster_name[NAME_SIZE]; /* empty: not there */
	struct members nodes;	      /* count 0: not there */
	struct timings timings;
	/* timeout and sync_timeout are in the file, not votequorum's own; or it has no device yet,
	 * so that a cluster runs whose nodes all write their times at once */
	bool timings_given;
};

/* in: path of corosync.conf; required: a missing file is a fault, else it gives corosync's and our
 * defaults.  out: d; error, one line.  returns: RC_OK | as confile_read() | RC_BADVALUE. */
RC_MUST_CHECK enum rc disk_defaults_read(const char *path, bool required, struct disk_defaults *d,
					 char *error, size_t error_size);

struct disk_ring {
	bool silent;		      /* something listens on its socket and cannot be asked */
	bool runs;		      /* corosync runs here; if not, nothing below is known */
	char cluster_name[NAME_SIZE]; /* that of corosync; empty: it has none */
	bool joined;		      /* the node is a member */
	uint32_t outage_ms;	      /* how long a node that serves alone may keep the vote */
};

/* Ask the corosync of this node whether another node is a member. out: ring. returns: RC_OK |
 * RC_GONE: it does not know. */
RC_MUST_CHECK enum rc disk_ring_ask(uint32_t node_id, struct disk_ring *ring);

/* libblkid does not know these. in: disk, HEADWIRE_DISK_SIZE bytes. returns: whether there are
 * blocks of a quorum disk, good or corrupt; whether it is an sbd device. */
bool disk_content_remains(const uint8_t *disk);
bool disk_content_sbd(const uint8_t *disk);
/* Both copies of the header verify, but they belong to different disks. */
bool disk_content_mixed_headers(const uint8_t *disk);
/* in: rc of headwire_choose(), neither RC_OK nor RC_PARTIAL.  returns: why it is no quorum disk. */
const char *disk_content_why(const uint8_t *disk, enum rc rc);

/* Look for what others keep on a device (libblkid).
 * out: what: "an ext4 filesystem", "a gpt partition table", empty if nothing.
 * returns: RC_OK: nothing | RC_BUSY: something | RC_IO. */
RC_MUST_CHECK enum rc disk_content_signature(const char *device, char *what, size_t size);
/* Remove every signature that disk_content_signature() finds.  returns: RC_OK | RC_IO. */
RC_MUST_CHECK enum rc disk_content_wipe(const char *device);

#endif
