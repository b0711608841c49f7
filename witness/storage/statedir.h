/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The state directory of the witness. The disk of each cluster is the file CLUSTER.disk, and
 * CLUSTER.id holds the inode and birth time of that file. This is how a copy, for example from a
 * backup, is detected. A copy lacks all later writes, so it must not be used.
 *
 * CLUSTER.seen records the progress of the disk: the highest sequence of each slot. A disk with a
 * lower sequence was rolled back, and no longer shows which node had the vote.
 */
#ifndef WITNESS_STORAGE_STATEDIR_H
#define WITNESS_STORAGE_STATEDIR_H

#include <stddef.h>

#include "wire/headwire.h"

/* While this file exists, the service does not start. It holds the reason. */
#define STATEDIR_BLOCK "blocked"
/* For a disk that must not be used. */
#define STATEDIR_REMEDY "see qarbctl health on a node"

enum {
	STATEDIR_BLOCK_SIZE = 256,
	STATEDIR_CLUSTERS_MAX = 4096,
	STATEDIR_CLUSTERS_DEFAULT = 256,
};

/* An open disk. The image is all zeros if there is no disk. */
struct statedir_disk {
	int fd; /* -1: there is none */
	uint8_t *image;
};

/* The functions that return int return 0 or an errno.
 *
 * Take the lock of the directory, which the caller keeps open as long as it serves.
 * returns: EWOULDBLOCK: another service uses the directory. */
int statedir_lock(int dir);

/* Create or remove STATEDIR_BLOCK durably. */
int statedir_block(int dir, const char *why);
int statedir_unblock(int dir);
/* out: why, if the directory is blocked. */
bool statedir_is_blocked(int dir, char why[STATEDIR_BLOCK_SIZE]);

/* out: d, with an image; why, the reason if the open file must not be used as a disk, or nullptr.
 * returns: ENOMEM or a read error; nothing is left open then. */
int statedir_load(int dir, const char *cluster, struct statedir_disk *d, const char **why);
void statedir_unload(struct statedir_disk *d);

/* Is the file still there? It may have been removed or replaced. */
bool statedir_is_linked(const struct statedir_disk *d);

/* Does the cluster have a file, usable or not? */
bool statedir_has(int dir, const char *cluster);

/* Write all of the data. It is durable on success if fd was opened with O_DSYNC. */
int statedir_write(int fd, const uint8_t *data, size_t size, uint64_t offset);

/* Have the kernel begin to write out the cluster's files. This is no flush. */
void statedir_write_out(int dir, const char *cluster);

/* Make a disk from an image. It replaces the present file.
 * returns: its descriptor, or -1 with errno set. */
int statedir_create(int dir, const char *cluster, const uint8_t *image);
/* The same in two steps. The first one writes a file that no service would use, and returns its
 * descriptor or -1. After the second one, a service may use that file even if the step fails. It
 * then closes the descriptor. */
int statedir_prepare(int dir, const char *cluster, const uint8_t *image);
int statedir_install(int dir, const char *cluster, int fd);

int statedir_remove(int dir, const char *cluster);

/* Instead of a sequence: the slot's newest block is only in the journal. */
#define PROGRESS_IN_JOURNAL UINT64_MAX

/* Record only sequences that are durable. The record itself need not be durable. If writing it
 * fails, a later rollback may go unnoticed. in: dir, the state directory. */
bool statedir_save_progress(int dir, const char *cluster, const uint64_t sequence[NODES_MAX]);

/* Call this before reading the disk, or a running witness could move the record ahead of it.
 * out: sequence, of each slot; 0 if nothing was recorded. */
void statedir_read_progress(int dir, const char *cluster, uint64_t sequence[NODES_MAX]);

/* returns: HEADWIRE_DISK_SIZE zeroed bytes, or nullptr. Free them with statedir_image_free(). */
uint8_t *statedir_image_make(void);
void statedir_image_free(uint8_t *image);

/* Visit every cluster that has a file, in the order of the names. */
typedef void statedir_see(void *context, const char *cluster);
int statedir_walk(int dir, statedir_see *see, void *context);
/* returns: EDQUOT: a disk for this cluster would exceed the limit. */
int statedir_check_room(int dir, const char *cluster, uint32_t clusters_max);

#endif
