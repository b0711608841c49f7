/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reports the state of the start to systemd, if systemd asked for it
 * (sd_notify(3)'s datagram). */
#ifndef QARBD_SUPERVISOR_NOTIFY_H
#define QARBD_SUPERVISOR_NOTIFY_H

#include <stdbool.h>

#include "base/rc.h"

/* Never waits. returns: false if the report could not be sent: try again later. */
RC_MUST_CHECK bool notify_ready(void);
void notify_stopping(void);

#endif
