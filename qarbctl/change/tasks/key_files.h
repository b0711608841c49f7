/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The files that a node needs for an arbiter: its key or credentials, and perhaps a private CA. */
#ifndef QARBCTL_CHANGE_TASKS_KEY_FILES_H
#define QARBCTL_CHANGE_TASKS_KEY_FILES_H

#include "arbiter/access.h"
#include "qarbctl/change/tasks/job.h"

/* returns: the text of this node's file, or nullptr if it has none. */
const char *key_files_load(const struct arbiter_config *a, enum access_file file);
/* in: dir, nullptr for that of the kind.
 * returns: the path of the arbiter's own file; empty if its kind has no such file. */
const char *key_files_path(const char *dir, const char *device, enum access_file file);

/* Until key_files_return(), this process opens a new arbiter with the files that the job brings.
 * They are kept in memory, and are removed if the program ends. */
void key_files_borrow(const struct job *job, uint32_t arbiter);
void key_files_return(void);

#endif
