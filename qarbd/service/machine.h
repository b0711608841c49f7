/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Records on which machine this node has last taken over its slot. A clone has the same files, but
 * its hypervisor usually gives it another UUID. */
#ifndef QARBD_SERVICE_MACHINE_H
#define QARBD_SERVICE_MACHINE_H

#include <stdbool.h>

/* returns: false also if there is no record, or the machine has no UUID. */
bool machine_has_changed(void);
void machine_remember(void);

#endif
