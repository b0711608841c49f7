/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Notifies systemd with the protocol of sd_notify(3), if NOTIFY_SOCKET is set. */
#ifndef QARBD_SUPERVISOR_NOTIFY_H
#define QARBD_SUPERVISOR_NOTIFY_H

#include <stdbool.h>

#include "base/rc.h"

/* Never blocks.  returns: false if the caller should try again later. */
RC_MUST_CHECK bool notify_ready(void);
void notify_stopping(void);

#endif
