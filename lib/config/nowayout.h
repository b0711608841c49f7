/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Watchdogs that cannot be disarmed once they are armed, because of their driver's
 * option nowayout. */
#ifndef QARB_CONFIG_NOWAYOUT_H
#define QARB_CONFIG_NOWAYOUT_H

#include <stdbool.h>

#include "config/config.h"

/* in: class, NULL for /sys/class/watchdog; device, in /dev.
 * returns: whether nowayout is set; false if the kernel does not report it. */
bool nowayout_is(const char *class, const char *device);
/* out: warnings, with one more line if the configured watchdog cannot be disarmed. */
void nowayout_warn(const char *class, const struct config *c, struct config_problems *warnings);

#endif
