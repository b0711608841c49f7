/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The process of qarb-wait.service. With promoted roles, it holds back the start of Pacemaker
 * after a boot or a clean stop (pacemaker.md#the-wait-after-a-boot).
 */
#ifndef QARBCTL_NODE_BOOT_WAIT_H
#define QARBCTL_NODE_BOOT_WAIT_H

/* Wait, and then start Pacemaker.  returns: false, after printing the reason, if that fails. */
bool boot_wait_run(void);

/* After each end of Pacemaker. If it may have left services, the next one does not wait.
 * in: exit_status, as systemd names it, or nullptr.  returns: like boot_wait_run(). */
bool boot_wait_note_end(const char *exit_status);

/* For other processes.  returns: what Pacemaker waits for, as a sentence; nullptr if it does
 * not. */
const char *boot_wait_reason(void);
/* Let Pacemaker start now.  returns: false, after printing the reason, if that fails. */
bool boot_wait_end(void);

#endif
