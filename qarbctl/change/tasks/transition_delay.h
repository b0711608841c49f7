/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Pacemaker's property transition-delay. While corosync waits for the device's poll it refuses
 * messages, and Pacemaker repeats them after 210 ms. If a transition begins sooner, the controller
 * sleeps for a second. */
#ifndef QARBCTL_CHANGE_TASKS_TRANSITION_DELAY_H
#define QARBCTL_CHANGE_TASKS_TRANSITION_DELAY_H

#define TRANSITION_DELAY "250ms"
#define TRANSITION_DELAY_SET "crm_attribute --name transition-delay --update " TRANSITION_DELAY
#define TRANSITION_DELAY_REMOVE "crm_attribute --name transition-delay --delete"

enum transition_delay {
	DELAY_UNKNOWN, /* Pacemaker does not answer */
	DELAY_UNSET,
	DELAY_SHORT,
	DELAY_ADVISED, /* it is TRANSITION_DELAY */
	DELAY_OTHER,
};

enum transition_delay transition_delay_ask(void);
/* returns: whether it was set; the reason was printed. */
bool transition_delay_set(void);

#endif
