/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The file in which the fence bridge records the outages of services. It begins with the state of
 * all services. The file before it has the same name with OUTAGEFILE_OLD. */
#ifndef QARB_CLIENT_OUTAGEFILE_H
#define QARB_CLIENT_OUTAGEFILE_H

#include "wire/outagewire.h"

#define OUTAGEFILE_OLD ".1"

extern const char *outagefile_path; /* only tests change it */

/* Pass each valid line to take(), oldest first. A file that cannot be read has none. */
void outagefile_read(const char *path, void (*take)(void *user, const struct outage_line *line),
		     void *user);

#endif
