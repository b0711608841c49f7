/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * witness: the state directory. The disk of each cluster is the file CLUSTER.disk. The file
 * CLUSTER.id says which file that is. A copy, for example one from a backup, lacks everything that
 * was written since, and must not go on as the same disk.
 */
#ifndef QARB_WITNESS_STATEDIR_H
#define QARB_WITNESS_STATEDIR_H

#include <stdbool.h>
#include <stdint.h>

#include "wire/headwire.h"

enum {
	STATEDIR_CLUSTERS_MAX = 4096,
	STATEDIR_CLUSTERS_DEFAULT = 256,
};

/* An open disk. The image has the blocks that are durable, and zeros if there is no disk. */
struct statedir_disk {
	int fd; /* -1: there is none */
	uint8_t *image;
};

/* If a call returns an errno, 0 means success.
 *
 * Open the directory and take its lock.
 * out: fd, for the caller to keep open as long as it serves.
 * returns: EWOULDBLOCK: another service uses the directory. */
int statedir_open(const char *path, int *fd);

/* out: d, with an image; why, the reason if a file exists but is not used as a disk, otherwise
 * NULL.
 * returns: ENOMEM, and errors of reading: then nothing is open. */
int statedir_load(int dir, const char *cluster, struct statedir_disk *d, const char **why);
void statedir_unload(struct statedir_disk *d);

/* Is the file still there? It may have been removed or replaced. */
bool statedir_is_linked(const struct statedir_disk *d);

/* Write whole blocks. They are durable on success. The caller updates the image. */
int statedir_write(const struct statedir_disk *d, const uint8_t *data, uint32_t size,
		   uint64_t offset);

/* Make a disk from an image. It replaces the present file.
 * in: clusters_max, the limit for the number of disks.
 * out: d, open, with image as its own.
 * returns: EDQUOT: the limit is reached; ENOSPC, ... */
int statedir_create(int dir, const char *cluster, uint8_t *image, uint32_t clusters_max,
		    struct statedir_disk *d);

int statedir_remove(int dir, const char *cluster);

/* returns: zeros of HEADWIRE_DISK_SIZE, for statedir_image_free(); NULL when there is no memory. */
uint8_t *statedir_image_make(void);
void statedir_image_free(uint8_t *image);

/* Visit every cluster that has a file, in the order of the names. */
typedef void statedir_see(void *context, const char *cluster);
int statedir_walk(int dir, statedir_see *see, void *context);
int statedir_count(int dir, uint32_t *count);

#endif
