/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Applies the changes that Pacemaker's CIB manager announces to a copy of the CIB. */
#ifndef QARB_CIB_CIBPATCH_H
#define QARB_CIB_CIBPATCH_H

#include "cib/cibxml.h"

/* A change whose element is missing is skipped, and so is a move among siblings.
 * in: cib, the root of its document, or NULL; notice, a notification with a diff of format 2. */
void cibpatch_apply(xmlNode *cib, const xmlNode *notice);

#endif
