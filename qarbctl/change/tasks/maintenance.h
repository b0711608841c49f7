/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Pacemaker's maintenance mode. A mode that the administrator has switched on is left alone. */
#ifndef QARBCTL_CHANGE_TASKS_MAINTENANCE_H
#define QARBCTL_CHANGE_TASKS_MAINTENANCE_H

/* Whether Pacemaker runs, and has resources of ocf:qarb or fence_qarb. They fail without qarbd. */
bool maintenance_has_agents(void);
/* Whether Pacemaker runs, and maintenance mode is off or was switched on by a change. */
bool maintenance_is_ours(void);
/* Whether a change has switched it on. */
bool maintenance_is_marked(void);
/* The same for a warning. Only this one does not end the program if Pacemaker does not answer. */
bool maintenance_seems_marked(void);
/* returns: whether it was switched; the reason was printed. */
bool maintenance_on(void);
bool maintenance_off(void);

#endif
