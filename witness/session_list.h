/* SPDX-License-Identifier: GPL-2.0-or-later */
/* witness: the file `sessions` of the state directory, in which the service lists the
 * connected clients. */
#ifndef QARB_WITNESS_SESSION_LIST_H
#define QARB_WITNESS_SESSION_LIST_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "wire/exportname.h"

/* A new file. It replaces the old one when it is complete. */
struct roster {
	int folder;
	FILE *file; /* NULL: it cannot be written; nothing depends on it */
};

void roster_begin(struct roster *r, int folder);
void roster_add(struct roster *r, const struct export_name *name, const char *peer,
		int64_t since_s);
void roster_end(struct roster *r);

/* One connection.  in: since_s, seconds since 1970. */
typedef void roster_see(void *context, const struct export_name *name, const char *peer,
			int64_t since_s);
/* Read what a running service has written. */
void roster_read(int folder, roster_see *see, void *context);

#endif
