/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wire: the name of an export of a witness, which says whose disk is meant and who connects:
 *
 *   CLUSTER                  reads
 *   CLUSTER/node/ID/START    the daemon of node ID, in its start START, 16 hexadecimal digits
 *   CLUSTER/repair           qarbctl disk repair: blocks that do not verify, and slots
 *   CLUSTER/init             qarbctl disk init: makes the disk where there is none
 *   CLUSTER/init/force       the same, in the place of one that is there
 */
#ifndef QARB_WIRE_EXPORTNAME_H
#define QARB_WIRE_EXPORTNAME_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/limits.h"

enum export_role {
	EXPORT_READ = 0,
	EXPORT_NODE,
	EXPORT_REPAIR,
	EXPORT_INIT,
	EXPORT_INIT_FORCE,
};

enum { EXPORTNAME_SIZE = NAME_SIZE + 40 }; /* of any name, with its NUL */

struct export_name {
	char cluster[NAME_SIZE];
	enum export_role role;
	uint32_t node_id; /* EXPORT_NODE; never 0 */
	uint64_t start;	  /* EXPORT_NODE: random, of one start of the daemon */
};

/* returns: whether it may stand for CLUSTER: 1 to 63 letters, digits and . _ - , the first of them
 * a letter or digit, so that no path can be made of it. */
bool exportname_cluster_allowed(const char *cluster);

/* out: e, written only if text is such a name.  returns: whether it is, to the letter. */
bool exportname_parse(const char *text, struct export_name *e);

/* in: e, its cluster allowed.  out: text, EXPORTNAME_SIZE bytes. */
void exportname_format(const struct export_name *e, char *text);

#endif
