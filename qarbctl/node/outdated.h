/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Lists of the nodes that have missed a change of the arbiters: a node id in each line. */
#ifndef QARBCTL_NODE_OUTDATED_H
#define QARBCTL_NODE_OUTDATED_H

#include "qarbctl/node/node.h"

/* The nodes that every run of an unfinished change has left out. */
#define NODE_SAVED_ABSENT NODE_SAVED "/absent"
/* The nodes that still have an earlier corosync.conf or key. */
#define OUTDATED "/var/lib/qarb/outdated"
/* Those of them whose arbiters could not be retired. */
#define OUTDATED_UNRETIRED "/var/lib/qarb/outdated-unretired"

/* out: nodes, empty without the file.  returns: whether the file exists. If it cannot be read, the
 * program ends. */
bool outdated_load(const char *path, struct members *nodes);
/* For a report: a file that cannot be read counts as missing. */
bool outdated_try_load(const char *path, struct members *nodes);
/* returns: whether the file was written; the reason was printed. */
bool outdated_save(const char *path, const struct members *nodes);

/* returns: the nodes that are on the list in this file, too. */
struct members outdated_also_in(const struct members *nodes, const char *path);
/* returns: the list without this node. */
struct members outdated_without(const struct members *nodes, uint32_t node_id);

/* The list as a text, which lasts as that of text_make(), and back. */
const char *outdated_format(const struct members *nodes);
void outdated_parse(const char *text, struct members *nodes);

#endif
