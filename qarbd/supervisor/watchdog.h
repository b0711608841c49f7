/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The hardware watchdog, which resets this node when its heartbeat rounds stop. The
 * supervisor holds it, because the supervisor survives all other processes. The first complete
 * round arms the watchdog. It is fed only while rounds complete on most disks, and only a clean
 * shutdown disarms it.
 */
#ifndef QARBD_SUPERVISOR_WATCHDOG_H
#define QARBD_SUPERVISOR_WATCHDOG_H

#include "qarbd/shared/proc.h"

struct watchdog {
	int fd; /* -1: not armed */
	uint32_t timeout_ms;
	bool nowayout; /* the kernel reports that nothing can disarm it */
};

/* Arm the device with a timeout of at least `wanted_ms`.
 * out: w; why, the reason of a refusal.
 * returns: RC_OK | RC_BUSY, another process has it (named in why) | RC_REFUSED, sbd feeds the
 * watchdog of this node | RC_NOTFOUND | RC_BADVALUE, not a watchdog. */
RC_MUST_CHECK enum rc watchdog_arm(struct watchdog *w, const char *device, uint32_t wanted_ms,
				   char *why, size_t size);
void watchdog_feed(const struct watchdog *w);
/* Hand the device back disarmed. If the process ends without this call, the watchdog fires.
 * returns: RC_OK | RC_REFUSED, the driver does not allow disarming: the watchdog fires unless a
 * process arms it again in time. */
RC_MUST_CHECK enum rc watchdog_disarm(struct watchdog *w);

/* The process that holds the device open.  out: name, empty when it cannot be found.
 * returns: its pid, 0. */
int watchdog_holder(const char *device, char name[PROC_NAME_SIZE]);

#endif
