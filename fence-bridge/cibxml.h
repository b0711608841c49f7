/* SPDX-License-Identifier: GPL-2.0-or-later */
/* fence bridge: finds elements and values in the XML of the CIB. Results are borrowed from it. */
#ifndef QARB_FENCE_BRIDGE_CIBXML_H
#define QARB_FENCE_BRIDGE_CIBXML_H

#include <stdbool.h>

#include <libxml/tree.h>

bool cibxml_is(const xmlNode *n, const char *name);
/* returns: NULL if there is none. */
const char *cibxml_attribute(const xmlNode *n, const char *name);
xmlNode *cibxml_child(const xmlNode *parent, const char *name);
/* in: sets, the parent of sets of nvpairs, or NULL; kind, their element's name. */
const char *cibxml_property(const xmlNode *sets, const char *kind, const char *name);

#endif
