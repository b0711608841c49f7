/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What runs on each node. */
#ifndef QARBCTL_HEALTH_SERVICES_H
#define QARBCTL_HEALTH_SERVICES_H

#include "qarbctl/health/crm_mon.h"

/* Set h->running, which is valid until the next call. */
void services_list(struct health *h, xmlXPathContext *x);
/* returns: the services of a node for the table, as text_make(). */
const char *services_text(const struct health *h, const struct health_node *n);
/* The same for the column that says whether its copies can take over. */
const char *services_takeover_text(const struct health *h, const struct health_node *n);

#endif
