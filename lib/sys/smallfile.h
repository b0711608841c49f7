/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reading and writing small files as a whole. `dir` is an open directory or AT_FDCWD. */
#ifndef QARB_SYS_SMALLFILE_H
#define QARB_SYS_SMALLFILE_H

#include <sys/stat.h>
#include <sys/types.h>

#include "base/rc.h"

/* Read up to size bytes. in: flags, additional flags for open(2).
 * returns: the number of bytes, or -1. */
ssize_t smallfile_read(int dir, const char *name, int flags, void *data, size_t size);

/* Read the first line, without its newline, as from /sys or /proc.
 * returns: false, with an empty line, if the file is empty or unreadable or the line too long. */
bool smallfile_read_line(const char *path, char *line, size_t size);

/* Flush the directory that holds a file, so that the file's name survives a power cut.
 * returns: false, with errno set, if that failed. */
bool smallfile_flush_name(int dir, const char *name);

/* Replace a file atomically: write NAME.tmp, flush it to the disk and rename it.
 * returns: false, with errno set, if the file was left unchanged. */
bool smallfile_replace(int dir, const char *name, const char *text, mode_t mode);
/* The same, with the owner, the group and the mode of another file. */
bool smallfile_replace_like(int dir, const char *name, const char *text, const struct stat *like);

/* Holds the state that survives a restart of the daemon. */
#define STATE_DIR "/var/lib/qarb"
/* With a qnetd: no other node can have served after this one (lib/pair/last.c). */
#define LAST_NODE_FILE "last-node"
/* With slots: other nodes may have served on, and no arbiter could note that (core/grant/cold.c).
 */
#define OLD_DATA_FILE "old-data"
/* With slots: this node was the primary, even if it could not write that there. */
#define WAS_PRIMARY_FILE "was-primary"
/* `qarbctl alone` has given up the data of the missing nodes. The fence bridge removes it. */
#define WENT_ON_PATH "/run/qarb-went-on"

/* Read a file of one line in the state directory. out: line, without the blanks, the CR
 * and the empty lines that an editor may have added at its end.
 * returns: RC_OK | RC_NOTFOUND: the file is missing, or is not exactly one line that fits. */
enum rc statefile_read(const char *dir, const char *name, char *line, size_t size);
/* Replace the file atomically, or remove it.
 * returns: RC_OK: the change survives a power cut | RC_IO: the file may have either state. */
enum rc statefile_write(const char *dir, const char *name, const char *line);
enum rc statefile_remove(const char *dir, const char *name);
/* Make the present state of all files durable. returns: RC_OK | RC_IO. */
enum rc statefile_flush(const char *dir);

#endif
