/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What corosync.conf does not show: the running votequorum, the lines, and Pacemaker's settings. */
#ifndef QARBCTL_CHANGE_PREFLIGHT_LIVE_SETTINGS_H
#define QARBCTL_CHANGE_PREFLIGHT_LIVE_SETTINGS_H

#include "qarbctl/change/tasks/job.h"

/* A line of a node that begins with one of these is no warning. Only --verbose shows a detail. */
#define SURVEY_NOTE "note: "
#define SURVEY_DETAIL "detail: "

/* End the program if votequorum on this node has an option that excludes a device. */
void live_settings_require_votequorum(const struct job *job);
/* Add a warning if votequorum on this node keeps wait_for_all, which the new file lacks. */
void live_settings_votequorum(const struct job *job, struct config_problems *warnings);
/* Add a detail or a warning about the line to an arbiter. */
void live_settings_line(const struct config *c, uint32_t arbiter, struct config_problems *warnings);
/* Print a warning for each error that `qarb-crm check` would find with the new file. */
void live_settings_pacemaker(const struct job *job);

#endif
