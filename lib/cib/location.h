/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads a location constraint, as far as that needs no scheduler. */
#ifndef QARB_CIB_LOCATION_H
#define QARB_CIB_LOCATION_H

#include "cib/xml.h"

/* Does it apply to this node? Of rules, only a single comparison of the node's name is understood.
 * returns: `otherwise` for any other rule. */
bool ciblocation_applies(const xmlNode *location, const char *node, bool otherwise);
/* Does it name the resource, or its group, clone or bundle? */
bool ciblocation_concerns(const xmlNode *location, const xmlNode *rsc);
/* Like ciblocation_concerns(), with patterns, sets, tags and templates. */
bool ciblocation_may_concern(xmlHashTable *ids, const xmlNode *location, const xmlNode *rsc);
/* returns: its score. Rules give their lowest, or 0; one from an attribute counts as -1. */
int ciblocation_lowest_score(const xmlNode *location);

#endif
