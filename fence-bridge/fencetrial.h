/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Lets this node's fencer try the devices for another node, with actions that change nothing. The
 * children of relay.c share the results, so a device gets one request for a node at a time. */
#ifndef QARB_FENCE_BRIDGE_FENCETRIAL_H
#define QARB_FENCE_BRIDGE_FENCETRIAL_H

#include <stdio.h>

#include "cib/cibusage.h"

/* Call this once, before the first fork. */
bool fencetrial_init(void);
/* Can this node's fencer be reached? This waits for as long as the fencer hangs. */
bool fencetrial_has_fencer(void);
/* Begin a trial in the background, unless one runs, or the last result is at most this old.
 * in: node, an element of <nodes>. */
void fencetrial_begin(const struct cibusage_cluster *c, const xmlNode *node, uint64_t age_ms);
/* Wait for that trial, and print its line of client/inquiry.h. */
void fencetrial_report(const xmlNode *node, uint64_t deadline_ms, FILE *out);

#endif
