/* SPDX-License-Identifier: GPL-2.0-or-later */
/* tool: ask corosync whether it would start with a configuration (`corosync -t`). */
#ifndef QARBCTL_MANAGE_COROSYNC_CHECK_H
#define QARBCTL_MANAGE_COROSYNC_CHECK_H

#include <stdbool.h>

#include "base/rc.h"

enum { COROASK_WHY_SIZE = 400 };

/* in: path; NULL: corosync's own file. out: why, one line, unless RC_OK or RC_NOTFOUND. returns:
 * RC_OK: it would | RC_REFUSED: it would not | RC_TIMEOUT: no answer | RC_NOTFOUND: corosync is
 * not installed, or this user is not root. */
RC_MUST_CHECK enum rc coroask(const char *path, char why[COROASK_WHY_SIZE]);

#endif
