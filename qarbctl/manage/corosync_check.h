/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Ask corosync whether it would start with a configuration (`corosync -t`). */
#ifndef QARBCTL_MANAGE_COROSYNC_CHECK_H
#define QARBCTL_MANAGE_COROSYNC_CHECK_H

#include <stdbool.h>

#include "base/rc.h"

enum { COROSYNC_CHECK_WHY_SIZE = 400 };

/* in: path, or NULL for corosync's default file.
 * out: why, a one-line reason if the result is RC_REFUSED or RC_TIMEOUT.
 * returns: RC_OK: corosync accepts the file | RC_REFUSED: it does not | RC_TIMEOUT: no answer |
 * RC_NOTFOUND: corosync is not installed, or the caller is not root. */
RC_MUST_CHECK enum rc corosync_check(const char *path, char why[COROSYNC_CHECK_WHY_SIZE]);

#endif
