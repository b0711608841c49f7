/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reading and writing small files as a whole. `dir` is an open directory or AT_FDCWD. */
#ifndef QARB_SYS_SMALLFILE_H
#define QARB_SYS_SMALLFILE_H

#include <stdbool.h>
#include <sys/types.h>

/* Read up to size bytes. in: flags, additional flags for open(2).
 * returns: the number of bytes, or -1. */
ssize_t smallfile_read(int dir, const char *name, int flags, void *data, size_t size);

/* Read the first line, without its newline, as from /sys or /proc.
 * returns: false, with an empty line, if the file is empty or unreadable or the line too long. */
bool smallfile_read_line(const char *path, char *line, size_t size);

/* Replace a file atomically: write NAME.tmp, flush it to the disk and rename it.
 * returns: false, with errno set, if the file was left unchanged. */
bool smallfile_replace(int dir, const char *name, const char *text, mode_t mode);

#endif
