/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * With promoted roles, the start of Pacemaker is held back after a boot or a clean stop
 * (rules/hold.h).
 */
#ifndef QARBCTL_NODE_BOOT_WAIT_H
#define QARBCTL_NODE_BOOT_WAIT_H

/* The last step of Pacemaker's start.  returns: false, after printing the reason, if that fails. */
bool boot_wait_run(void);

/* At each request for that start. Unless it is the boot's, a start that is held back moves to a job
 * for which nobody waits.  returns: like boot_wait_run(). */
bool boot_wait_free_command(bool booting);

/* After each end of Pacemaker. If it may have left services, the next one does not wait.
 * in: exit_status, as systemd names it, or nullptr.  returns: like boot_wait_run(). */
bool boot_wait_note_end(const char *exit_status);

/* For other processes.  returns: what Pacemaker waits for, as a sentence; nullptr if it does
 * not. */
const char *boot_wait_reason(void);
/* Let Pacemaker start now, without the data of the missing nodes.
 * returns: false, after printing the reason, if that fails. */
bool boot_wait_give_up(void);

#endif
