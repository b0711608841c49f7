/* SPDX-License-Identifier: GPL-2.0-or-later */
/* crm-snippets: a folder for copies of the CIB, which others must not read and which must not stay:
 * there are passwords of fencing devices in it. */
#ifndef QARB_CRM_SCRATCH_H
#define QARB_CRM_SCRATCH_H

#include <libxml/tree.h>

enum { SCRATCH_SIZE = 256 };

/* The folder, in TMPDIR, else /tmp; made when it is needed first.  Call runner_catch() before. */
const char *scratch_directory(void);
/* The path of a new file in it. */
void scratch_name(char path[SCRATCH_SIZE]);
/* Write a new file in it. */
void scratch_save(xmlDoc *doc, char path[SCRATCH_SIZE]);
/* returns: what a file of it has, to be freed. */
xmlDoc *scratch_read(const char *path);
/* Remove it with all that is in it, if there is one. */
void scratch_remove(void);

#endif
