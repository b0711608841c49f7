/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The timeouts of Pacemaker's operations, as far as end_consensus concerns them. */
#ifndef QARBCTL_CHANGE_PLAN_OPERATION_TIMEOUTS_H
#define QARBCTL_CHANGE_PLAN_OPERATION_TIMEOUTS_H

#include "config/config.h"

/* Add a warning for each resource of a promotable clone that has an operation whose timeout is
 * shorter than wait_ms.  in: cib, the XML of the CIB or of its section `configuration`. */
void operation_timeouts_warn(const char *cib, uint64_t wait_ms, struct config_problems *warnings);

#endif
