/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The verdict, and what the cluster survives. Only these functions write that part of struct
 * health. Detectors report to them. Sets of nodes are those of struct health. */
#ifndef QARBCTL_HEALTH_VERDICT_H
#define QARBCTL_HEALTH_VERDICT_H

#include <stdint.h>

struct health;

/* Before the detectors: find the nodes and arbiters whose loss is fatal by the votes alone. */
void verdict_count_survivals(struct health *h);

/* No service can move to these nodes. */
void verdict_count_without(struct health *h, uint64_t nodes);
/* These members are about to be off. */
void verdict_count_leaving(struct health *h, uint64_t nodes);
/* These missing nodes need no fencing. */
void verdict_count_offline(struct health *h, uint64_t nodes);
/* A service does not survive the loss of one of these nodes. */
void verdict_depends_on(struct health *h, uint64_t nodes);
/* It is not known whether the loss of one of these nodes is survived. */
void verdict_count_unchecked(struct health *h, uint64_t nodes);
/* One more failure can stop the services. Problems with BY_SURVIVAL then give UNPROTECTED. */
void verdict_count_exposed(struct health *h);
/* A service that should fail over is down, so no loss of a node is survived. */
void verdict_count_outage(struct health *h);
/* in: names, of the services that run nowhere, which must outlast h; complete, whether the state of
 * all other services is known. */
void verdict_list_down(struct health *h, const char *const *names, uint32_t count, bool complete);

/* Sort the problems, derive the verdict from them, and withdraw the promises that they void. It can
 * be called again after more detectors.  returns: h. */
const struct health *verdict_conclude(struct health *h);
/* The same if qarbd has given no status. */
const struct health *verdict_conclude_without_status(struct health *h);

#endif
