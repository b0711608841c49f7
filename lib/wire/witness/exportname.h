/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The NBD export name tells a witness which disk the client wants, and who the client is:
 *
 *   CLUSTER                  read only
 *   CLUSTER/node/ID/START    the daemon of node ID; START is 16 hexadecimal digits
 *   CLUSTER/repair           qarbctl disk repair: may write slots and a corrupt header
 *   CLUSTER/init             qarbctl disk init: creates the disk if there is none
 *   CLUSTER/init/force       the same, but replaces an existing disk
 *   CLUSTER/renew            a daemon: replaces the disk by a renewed one of a higher generation
 */
#ifndef QARB_WIRE_WITNESS_EXPORTNAME_H
#define QARB_WIRE_WITNESS_EXPORTNAME_H

#include <stdint.h>

#include "model/limits.h"

enum export_role {
	EXPORT_READ = 0,
	EXPORT_NODE,
	EXPORT_REPAIR,
	EXPORT_INIT,
	EXPORT_INIT_FORCE,
	EXPORT_RENEW,
};

/* A witness refuses a node with "the file CLUSTER", these words and a reason, if the nodes may
 * renew its disk. NBD has no code for that. Every release has these words, so they must stay. */
#define EXPORT_DISK_UNUSED ".disk is not used: "

enum { EXPORTNAME_SIZE = NAME_SIZE + 40 }; /* of any name, with its NUL */

struct export_name {
	char cluster[NAME_SIZE];
	enum export_role role;
	uint32_t node_id; /* EXPORT_NODE; never 0 */
	uint64_t start;	  /* EXPORT_NODE: random, new at each start of the daemon */
};

/* returns: whether this is a valid CLUSTER: 1 to 63 letters, digits and . _ - characters, beginning
 * with a letter or digit. Such a name is safe as a file name. */
bool exportname_cluster_allowed(const char *cluster);

/* out: e, written only on success. returns: whether text is a valid export name. */
bool exportname_parse(const char *text, struct export_name *e);

/* in: e, with a valid cluster name. out: text, EXPORTNAME_SIZE bytes. */
void exportname_format(const struct export_name *e, char *text);

#endif
