/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The file `sessions` in the state directory. The service lists its connected clients there, for
 * `qarb-witness status`. */
#ifndef QARB_WITNESS_SESSION_LIST_H
#define QARB_WITNESS_SESSION_LIST_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "wire/exportname.h"

/* A list that is being written. It replaces the old file when it is complete. */
struct session_list {
	int dir;
	FILE *file; /* NULL if it could not be created, which is harmless */
};

void session_list_begin(struct session_list *r, int dir);
void session_list_add(struct session_list *r, const struct export_name *name, const char *peer,
		      int64_t since_s);
void session_list_end(struct session_list *r);

/* Called for each connection. in: since_s, seconds since 1970. */
typedef void session_list_see(void *context, const struct export_name *name, const char *peer,
			      int64_t since_s);
/* Read what a running service has written. */
void session_list_read(int dir, session_list_see *see, void *context);

#endif
