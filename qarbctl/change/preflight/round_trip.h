/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Measures the line from this node to an arbiter. It only reads. */
#ifndef QARBCTL_CHANGE_PREFLIGHT_ROUND_TRIP_H
#define QARBCTL_CHANGE_PREFLIGHT_ROUND_TRIP_H

#include "qarbctl/disk/disk.h"

/* Read one block some times, for about a second.  returns: whether every read succeeded. */
bool round_trip_measure(const struct config *c, uint32_t arbiter, struct disk_latency *reads);

#endif
