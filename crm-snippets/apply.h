/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Applies a change to the CIB atomically. */
#ifndef QARB_CRM_APPLY_H
#define QARB_CRM_APPLY_H

#include <stdbool.h>

#include <libxml/tree.h>

/* returns: the XML patch from old to next, including both CIB versions. */
const char *apply_patch(xmlNode *old, xmlNode *next);

/* Verify the patch in a shadow CIB, then apply it. Exits if the patch is rejected.
 * in: path, the CIB file, or NULL for the live CIB.
 * returns: false if the CIB has changed since `old` was read. A change of the status counts too. */
bool apply_plan(const char *path, xmlNode *old, xmlNode *next);

#endif
