/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The key `gateway`, which `qarbctl setup` writes if its check passes on all nodes. */
#ifndef QARBCTL_CHANGE_GATEWAY_H
#define QARBCTL_CHANGE_GATEWAY_H

#include "qarbctl/change/job.h"

/* Add the key to a finished file, unless the file has heuristics. Call this last.
 * in: unfinished, the file that an unfinished change is to write, or NULL.
 * returns: change_options.other_gateways; NULL if there is no choice. */
const struct conf *const *gateway_propose(struct conf *f, const char *unfinished);

/* returns: whether the check of the new file passes on this node; if not, it prints why. */
bool gateway_try(const struct job *job);

#endif
