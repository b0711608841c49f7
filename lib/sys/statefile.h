/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One-line files in the state directory. */
#ifndef QARB_SYS_STATEFILE_H
#define QARB_SYS_STATEFILE_H

#include <stddef.h>

#include "base/rc.h"

/* Holds the state that survives a restart of the daemon. */
#define STATE_DIR "/var/lib/qarb"

/* out: line, without its newline.
 * returns: RC_OK | RC_NOTFOUND: the file is missing, or is not exactly one line that fits. */
RC_MUST_CHECK enum rc statefile_read(const char *dir, const char *name, char *line, size_t size);
/* Replace the file atomically. returns: RC_OK | RC_IO: the file is unchanged. */
RC_MUST_CHECK enum rc statefile_write(const char *dir, const char *name, const char *line);

#endif
