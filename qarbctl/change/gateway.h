/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `gateway: auto`, which `qarbctl setup` writes if the routers answer on all nodes, and the
 * trial of any new value of that key. */
#ifndef QARBCTL_CHANGE_GATEWAY_H
#define QARBCTL_CHANGE_GATEWAY_H

#include "qarbctl/change/job.h"

/* Add the key to a finished file, unless the file has heuristics. Call this last.
 * returns: the file without the key, for change_options.without_routers; NULL if f did not get it.
 */
const struct conf *gateway_propose(struct conf *f);

/* returns: whether the check passes on this node; if not, it prints why. */
bool gateway_try(void);
/* Warn if the job gives the key a new value, whose check fails on this node. */
void gateway_warn(const struct job *job, struct config_problems *warnings);

#endif
