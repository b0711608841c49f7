/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * `qarbctl disk`: prepares a quorum disk and shows what is on it.
 */
#ifndef QARBCTL_DISK_DISK_H
#define QARBCTL_DISK_DISK_H

#include "arbiter/access.h"
#include "arbiter/address.h"
#include "arbiter/disk/blkdev.h"
#include "qarbctl/shared/ctl.h"
#include "wire/slotwire.h"

int disk_init_main(int argc, char **argv);
int disk_list_main(int argc, char **argv);
int disk_dump_main(int argc, char **argv);
int disk_probe_main(int argc, char **argv); /* probe */
int disk_repair_main(int argc, char **argv);
int disk_accept_main(int argc, char **argv);
int disk_test_main(int argc, char **argv); /* test */

/* Find a configured arbiter, and use the configuration's keys from now on.
 * returns: as blkdev_find_label(). */
enum rc disk_locate(const struct config *c, uint32_t arbiter, char path[BLKDEV_PATH_SIZE]);

enum disk_purpose {
	DISK_CHECK_NEW,	 /* it must be blank, in use here, or an unused disk of this cluster */
	DISK_CHECK_OWN,	 /* it must be blank, or a disk of this cluster */
	DISK_RESET_OWN,	 /* the same; initialise it, unless a node writes to it */
	DISK_RETIRE_OWN, /* the same, but no qarbd uses it until it is initialised again */
};

/* Check or initialise a configured arbiter. After an error, end the program. */
void disk_prepare(const struct config *c, uint32_t arbiter, enum disk_purpose purpose);

/* returns: the command that overwrites a device.  in: name, its label, if that is a valid one. */
const char *disk_init_command(const char *name, const char *device, bool lab);

enum disk_service {
	DISK_UNREACHABLE,
	DISK_EMPTY, /* it has no valid header */
	DISK_OF_OTHERS,
	DISK_RETIRED,
	DISK_IN_SERVICE, /* a node of this cluster would use it */
};

/* Read a configured arbiter, which may be dead. These two print nothing. */
enum disk_service disk_look(const struct config *c, uint32_t arbiter);
/* Watch it for some heartbeats.  returns: one of these nodes that writes to it, or 0. */
uint32_t disk_find_writer(const struct config *c, uint32_t arbiter, const struct members *nodes);
/* Does one of the arbiters of `others` lead to the same disk, perhaps by another address? */
bool disk_is_among(const struct config *c, uint32_t arbiter, const struct config *others);

struct disk_slot {
	enum rc rc[SLOTWIRE_COPIES];
	struct slot copy[SLOTWIRE_COPIES]; /* where rc is RC_OK */
	struct slot_read newest;
};

/* What disk_decode() has found. */
struct disk_seen {
	enum rc rc; /* of headwire_choose() */
	enum rc header_rc[HEADWIRE_COPIES];
	bool valid; /* h and uuid are those of a valid header */
	bool mixed; /* see DISK_MIXED_HEADERS */
	struct disk_header h;
	char uuid[HEADWIRE_UUID_TEXT_SIZE];
	uint32_t states; /* a bit for each enum slot_state that some slot has */
	struct disk_slot slot[NODES_MAX];
};

/* The device that a command works on. The struct is too large for the stack. */
struct disk_device {
	/* What the command has read, and a second reading or what it writes. */
	alignas(BLKDEV_ALIGN) uint8_t now[HEADWIRE_DISK_SIZE];
	alignas(BLKDEV_ALIGN) uint8_t then[HEADWIRE_DISK_SIZE];
	struct disk_seen seen;
	char path[BLKDEV_PATH_SIZE];
	struct access io;
	int hold_fd; /* from blkdev_hold(), or -1 */
};

/* Call this first.  returns: dev, without a path, and closed. */
struct disk_device *disk_begin(struct disk_device *dev);

/* Set the path of dev from a DEVICE argument. A witness address without an export gets the
 * cluster name as its export, and a bucket without a prefix as its prefix.
 * in: config, the path of corosync.conf; cluster, or nullptr to take it from there.
 * returns: the exit code; the reason was printed. */
int disk_target(struct disk_device *dev, const char *config, const char *word, const char *cluster);
/* Print why an address is invalid.  returns: the exit code. */
int disk_refuse_address(const char *word, const struct address *a);

/* returns: what to do if the nodes that use this disk belong to another cluster. */
const char *disk_target_advice(const char *target);

bool disk_is_remote(const struct disk_device *dev);
/* As blkdev_inspect(). A remote arbiter has the size of a quorum disk. */
enum rc disk_inspect(const struct disk_device *dev, struct blkdev_facts *facts);

/* The help text of all disk commands. */
extern const char disk_help[];

/* After an error, the following functions close the device and end the program. */
void disk_open(struct disk_device *dev, bool writing);
void disk_close(struct disk_device *dev);
/* Close it, and give up the claim. */
void disk_release(struct disk_device *dev);
void disk_read(struct disk_device *dev, uint8_t *data, size_t size, uint64_t offset);
/* Write a part of dev->then, and verify it in dev->now.  in: failure, begins the message. */
void disk_write(struct disk_device *dev, size_t size, size_t offset, const char *failure);
/* in: rc, of a call that has opened or read the device. */
void disk_require(struct disk_device *dev, enum rc rc);
void disk_require_unused(struct disk_device *dev);
[[noreturn]] void disk_exit(struct disk_device *dev, int exit_code);
/* The message is printed after the device's path. */
#define disk_fail(dev, exit_code, ...)                                                             \
	disk_exit(dev, command_refuse(exit_code, "%s: %s", (dev)->path, text_make(__VA_ARGS__)))

/* Read and decode a quorum disk. The device is closed again.
 * in: word, a DEVICE argument.  returns: the exit code; the reason was printed. */
int disk_load(struct disk_device *dev, const char *word);

struct disk_ring {
	bool silent;		      /* corosync's socket exists, but does not answer */
	bool runs;		      /* corosync runs here; if not, nothing below is known */
	char cluster_name[NAME_SIZE]; /* empty if corosync has none */
	uint32_t self;		      /* the id of this node; 0 before it has joined a membership */
	bool joined;		      /* the node in question is a member */
	uint32_t outage_ms;	      /* how long a lone node keeps the vote without a disk */
	uint32_t rest_ms;	      /* a node that rests keeps it for this much longer */
};

/* Ask the corosync of this node whether another node is a member.
 * out: ring.
 * returns: RC_OK | RC_GONE: the membership is unknown. */
enum rc disk_ring_ask(uint32_t node_id, struct disk_ring *ring);

/* Detect in the image of a device what libblkid does not know: blocks of a quorum disk, and an sbd
 * device. */
bool disk_content_remains(const uint8_t *image);
bool disk_content_sbd(const uint8_t *image);

/* How much longer than its interval the writer of this block may stay silent, because it rests. */
uint32_t disk_rest_ms(const struct slot *s);

/* Fill in dev->seen from dev->now. */
void disk_decode(struct disk_device *dev);
/* The slot of a node that has crashed has one of these states, too. */
#define DISK_RUNNING (1U << SLOT_STARTING | 1U << SLOT_RUNNING)
#define DISK_MIXED_HEADERS "the two copies of the header belong to different disks"

/* Search for the signature of a filesystem, partition table or other format, using libblkid.
 * out: what, such as "a filesystem (ext4)". If it is nullptr, every signature is removed instead.
 * returns: RC_OK: there is none | RC_BUSY: there is one | RC_IO. */
enum rc disk_content_signature(const char *device, char *what, size_t size);

/* ---- probe.c: latencies, and what they mean for dead_ms */

enum {
	DISK_PROBE_FIRST_US = 125,
	DISK_PROBE_BUCKETS = 20, /* the last one has no upper bound */
};

struct disk_latency {
	uint64_t count;
	uint64_t sum_us;
	uint64_t best_us, worst_us;
	uint64_t bucket[DISK_PROBE_BUCKETS];
};

void disk_probe_add(struct disk_latency *s, uint64_t us);
/* returns: an upper bound for the given percentile, in thousandths; never more than the worst
 * value. */
uint64_t disk_probe_within_us(const struct disk_latency *s, uint32_t per_mille);

/* returns: one line with the smallest and the recommended dead_ms for such a heartbeat. A value
 * above the maximum is never suggested. */
const char *disk_probe_advise(uint64_t beat_us);

/* in: the latencies of a witness; written is empty without --write.
 * out: round_trip_ms, for `qarbctl timing`; the times for it allow the slowest heartbeat.
 * returns: the slowest heartbeat to expect, in microseconds. */
uint64_t disk_probe_of_witness(const struct disk_latency *read, const struct disk_latency *written,
			       uint64_t *round_trip_ms);

#endif
