/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The files of the flight recorder. A saved file has the name of the live file that it copies. */
#ifndef QARB_SYS_TRACEFILE_H
#define QARB_SYS_TRACEFILE_H

#include <glob.h>

#define TRACEFILE_NAME "trace-%09u.txt"

extern const char *tracefile_live_dir, *tracefile_saved_dir; /* only tests change these */

/* out: files, those in dir, oldest first, for globfree(). */
void tracefile_find(const char *dir, glob_t *files);

/* Visit the live files, and the saved files that are no longer live. If the directory of the saved
 * files cannot be read, visit that instead, so that the caller reports the error. */
void tracefile_visit(void (*visit)(void *user, const char *path), void *user);

#endif
