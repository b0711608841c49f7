/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A private temporary directory for copies of the CIB, which contain passwords of fence devices. */
#ifndef QARB_CRM_SCRATCH_H
#define QARB_CRM_SCRATCH_H

#include <libxml/tree.h>

/* The directory is created in TMPDIR or /tmp on first use. Call runner_catch() before that. */
const char *scratch_directory(void);
/* returns: the path for a new file. */
const char *scratch_name(void);
/* Save the document of this element in a new file. returns: its path. */
const char *scratch_save(const xmlNode *root);
/* returns: the root element of the file, to be freed with cibxml_free(). */
xmlNode *scratch_read(const char *path);
/* Remove the directory and its content, if it was created. */
void scratch_remove(void);

#endif
