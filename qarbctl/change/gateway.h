/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The key `gateway`, which `qarbctl setup` writes if its check passes on all nodes, and the trial
 * of any new value of that key. */
#ifndef QARBCTL_CHANGE_GATEWAY_H
#define QARBCTL_CHANGE_GATEWAY_H

#include "qarbctl/change/job.h"

/* Add the key to a finished file, unless the file has heuristics. Call this last.
 * in: unfinished, the file that an unfinished change is to write, or NULL.
 * returns: change_options.other_gateways; NULL if there is no choice. */
const struct conf *const *gateway_propose(struct conf *f, const char *unfinished);

/* returns: whether the check of the new file passes on this node; if not, it prints why. */
bool gateway_try(const struct job *job);
/* Warn if the job gives the key a new value, whose check fails on this node. */
void gateway_warn(const struct job *job, struct config_problems *warnings);

#endif
