/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Small files of one line in the state folder. */
#ifndef QARB_SYS_STATEFILE_H
#define QARB_SYS_STATEFILE_H

#include <stddef.h>

#include "base/rc.h"

/* What the daemon keeps across its restarts. */
#define STATE_DIR "/var/lib/qarb"

/* out: line, without its end.
 * returns: RC_OK | RC_NOTFOUND: there is no such file, or it has not exactly one line that fits. */
RC_MUST_CHECK enum rc statefile_read(const char *dir, const char *name, char *line, size_t size);
/* Replace the whole file. returns: RC_OK | RC_IO: the file is as it was before. */
RC_MUST_CHECK enum rc statefile_write(const char *dir, const char *name, const char *line);

#endif
