/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The schema that a CIB is validated with. */
#ifndef QARB_CRM_SCHEMA_H
#define QARB_CRM_SCHEMA_H

#include <stdbool.h>

#include <libxml/tree.h>

/* The schema's name; "none" if the CIB names none. */
const char *schema_name(const xmlNode *cib);
/* Does the schema have the role Promoted? Before pacemaker-3.7 it is called Master. */
bool schema_has_promoted(const xmlNode *cib);
/* Upgrade a CIB to the newest major schema version, as Pacemaker does when it loads one. Exits if
 * the CIB is not valid. in, out: cib, the root element; its document may be replaced. */
void schema_upgrade(xmlNode **cib);

#endif
