/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Keeps a change from creating a harmful setting unnoticed. */
#ifndef QARBCTL_CHANGE_PLAN_HARMFUL_SETTINGS_H
#define QARBCTL_CHANGE_PLAN_HARMFUL_SETTINGS_H

#include "qarbctl/change/tasks/job.h"

/* Refuse a setting of config/harm.def that only the new file has, unless that file accepts its
 * problem. Each node checks the settings that depend on it.
 * in: items, of the new file.  returns: COMMAND_GO_ON, or the exit code. */
int harmful_settings_settings(const struct job *job, const struct config_items *items);
/* Would qarbd with a qnetd stop a healthy node of this cluster, where corosync-qdevice does not?
 * in: items and config, of the file that qarbd would use.
 * returns: why, with the ways out; nullptr if not, or if that file accepts the problem. */
const char *harmful_settings_takeover(const struct config_items *items,
				      const struct config *config);
/* End the program if the job begins to use a qnetd with qarbd, and harmful_settings_takeover()
 * objects. */
void harmful_settings_require_takeover(const struct job *job);
/* For the plan: note if the first node to boot will no longer wait for the others. */
void harmful_settings_print_cold_start(const struct job *job);

#endif
