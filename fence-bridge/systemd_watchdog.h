/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Feeds systemd's watchdog unless the bridge is stopped. A thread does this, because the
 * main loop may wait for Pacemaker or syslog for any time, and a new bridge would wait as well.
 */
#ifndef FENCE_BRIDGE_SYSTEMD_WATCHDOG_H
#define FENCE_BRIDGE_SYSTEMD_WATCHDOG_H

/* If the thread cannot be created, the watchdog stays off. */
void systemd_watchdog_start(void);

#endif
