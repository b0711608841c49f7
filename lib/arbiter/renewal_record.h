/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The newest disk of its witness that this node has known (protocol.md#renewal). The file has one
 * line: the format, the generation, the UUID and the name of the cluster.
 */
#ifndef QARB_ARBITER_RENEWAL_RECORD_H
#define QARB_ARBITER_RENEWAL_RECORD_H

#include "base/rc.h"
#include "model/renewal.h"

#define RENEWAL_RECORD_FILE "witness-disk"

struct renewal_record {
	bool unreadable; /* the file exists, so no disk is known to be new enough */
	char cluster_name[NAME_SIZE];
	struct disk_id disk;
};

/* in: dir, the state directory.  out: r, all zero if there is no such file. */
void renewal_record_read(const char *dir, struct renewal_record *r);
/* returns: RC_OK: the record is durable | RC_IO, with errno set. */
enum rc renewal_record_write(const char *dir, const struct renewal_record *r);
/* returns: the disk, or zeros if the record is from when this node belonged to another cluster. */
struct disk_id renewal_record_disk(const struct renewal_record *r, const char *cluster_name);

#endif
