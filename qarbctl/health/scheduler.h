/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the detectors share that ask Pacemaker's scheduler. */
#ifndef QARBCTL_HEALTH_SCHEDULER_H
#define QARBCTL_HEALTH_SCHEDULER_H

#include "cib/scheduler/loss.h"

enum { SCHEDULER_LIMIT_MS = 15000 }; /* for all simulations of one detector */

/* returns: the cluster of health_cib(), with SCHEDULER_LIMIT_MS for its next simulations. The
 * detectors share it, so they must not edit its CIB. It is valid until the next call. */
struct cibloss_cluster *scheduler_cluster(const char *cib);
/* returns: how long the answers about an unchanged CIB are valid. `monitor` asks each second. */
uint64_t scheduler_keep_until_ms(const struct cibloss_cluster *l);
/* returns: the obstacle as the cause of a problem, as text_make(); nullptr if it is unknown. */
const char *scheduler_obstacle_text(const struct cibobstacle *o);

#endif
