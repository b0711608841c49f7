/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The settings of sbd. Its watchdog must allow enough time for the arbiter's decision. */
#ifndef QARB_CONFIG_SBDFILE_H
#define QARB_CONFIG_SBDFILE_H

#include "config/config.h"

/* Read the timeout of the watchdog from a disk of sbd. This may block for as long as the disk does.
 * returns: whether it could be read. */
typedef bool sbdfile_ask(const char *device, uint32_t *seconds);

/* in: path, NULL for /etc/default/sbd or /etc/sysconfig/sbd, which need not exist; ask, NULL if the
 * caller must not wait for a disk: then an sbd with disks is not checked.
 * out: warnings, with one more line if the watchdog fires before sync_timeout, or if its timeout is
 * not known.
 * returns: RC_OK | RC_NOTFOUND, RC_IO: the given path cannot be opened or read. */
RC_MUST_CHECK enum rc sbdfile_warn(const char *path, sbdfile_ask *ask, const struct policy *y,
				   struct config_problems *warnings);

#endif
