/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Asks systemd for what a copy of a unit cannot show: how the unit itself stops and starts. */
#ifndef QARBCTL_CHANGE_PREFLIGHT_UNIT_CHECK_H
#define QARBCTL_CHANGE_PREFLIGHT_UNIT_CHECK_H

#include "qarbctl/change/tasks/job.h"

/* End the program unless the device of this node can be stopped, and the new one started. */
void unit_check_require(const struct job *job);
/* End the program if corosync-qdevice runs again with the old file, and the change can go back. */
void unit_check_refuse_restarted(const struct job *job);

#endif
