/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A private temporary directory for copies of the CIB, which contain passwords of fence devices. */
#ifndef QARB_CRM_SCRATCH_H
#define QARB_CRM_SCRATCH_H

#include <libxml/tree.h>

enum { SCRATCH_SIZE = 256 };

/* The directory is created in TMPDIR or /tmp on first use. Call runner_catch() before that. */
const char *scratch_directory(void);
/* Generate the path for a new file. */
void scratch_name(char path[SCRATCH_SIZE]);
/* Save a document in a new file. out: path. */
void scratch_save(xmlDoc *doc, char path[SCRATCH_SIZE]);
/* returns: the parsed file, which the caller frees. */
xmlDoc *scratch_read(const char *path);
/* Remove the directory and its content, if it was created. */
void scratch_remove(void);

#endif
