/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The datagrams that the supervisor sends to systemd and to syslog. Sending never blocks. */
#ifndef QARBD_SUPERVISOR_NOTIFY_H
#define QARBD_SUPERVISOR_NOTIFY_H

#include <stdbool.h>

#include "base/rc.h"

/* As sd_notify(3).  returns: false if the caller should try again later. */
RC_MUST_CHECK bool notify_ready(void);
void notify_stopping(void);
/* Log an error without the service process. If syslog is not ready for it, the line is lost.
 * in: path, of syslog's socket. */
void notify_syslog(const char *path, const char *text);

#endif
