/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The hardware watchdog resets this node when its heartbeats stop. The supervisor owns the device,
 * because it outlives all other processes. The first complete round arms the watchdog. It is fed
 * only while rounds complete on a majority of the arbiters, and only a clean shutdown disarms it.
 */
#ifndef QARBD_SUPERVISOR_WATCHDOG_H
#define QARBD_SUPERVISOR_WATCHDOG_H

#include "qarbd/shared/proc.h"

struct watchdog {
	int fd; /* -1: not armed */
	uint32_t timeout_ms;
	bool nowayout; /* the driver cannot be disarmed */
};

/* Arm the device with a timeout of at least `wanted_ms`.
 * out: w; why, the reason for a failure.
 * returns: RC_OK | RC_BUSY: another process has the device open | RC_REFUSED: this node uses sbd |
 * RC_NOTFOUND | RC_BADVALUE: the device is not a watchdog. */
RC_MUST_CHECK enum rc watchdog_arm(struct watchdog *w, const char *device, uint32_t wanted_ms,
				   char *why, size_t size);
void watchdog_feed(const struct watchdog *w);
/* Disarm and close the device. If the process exits without this call, the watchdog fires.
 * returns: RC_OK | RC_REFUSED: the driver cannot be disarmed, so the watchdog fires unless a
 * process opens it again in time. */
RC_MUST_CHECK enum rc watchdog_disarm(struct watchdog *w);

/* Find the process that has the device open.  returns: its pid, or 0 with an empty name. */
int watchdog_holder(const char *device, char name[PROC_NAME_SIZE]);

#endif
