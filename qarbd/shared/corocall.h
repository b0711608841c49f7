/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Logs and translates the error codes of corosync's libraries. */
#ifndef QARBD_SHARED_COROCALL_H
#define QARBD_SHARED_COROCALL_H

#include "base/rc.h"

/* Log a failure with corosync's name for the error. A call that keeps failing in the same way is
 * logged once. CS_ERR_TRY_AGAIN is not logged.
 * in: call, the function's name as a string literal; error, the cs_error_t that it returned.
 * returns: RC_OK | RC_BUSY: already exists | RC_REFUSED | RC_NOTFOUND | RC_GONE: the connection is
 * dead | RC_AGAIN: any other error. */
enum rc corocall_result(const char *call, unsigned int error);

#define COROCALL(function, ...) corocall_result(#function, function(__VA_ARGS__))

#endif
