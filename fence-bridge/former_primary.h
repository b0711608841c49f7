/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * PAF keeps its scores in the configuration, and updates only those of members. So a primary that
 * has gone keeps the highest score, and could be promoted again with old data. This file finds such
 * a score, which the bridge then lowers (pacemaker.md#a-former-primary-of-paf). Pure.
 */
#ifndef QARB_FENCE_BRIDGE_FORMER_PRIMARY_H
#define QARB_FENCE_BRIDGE_FORMER_PRIMARY_H

#include "cib/xml.h"

/* The gap to the successor's 1001 is larger than the preferences that qarb-crm generates, and
 * smaller than the stickiness of the template. */
#define FORMER_PRIMARY_SCORE "995"

/* Both point into the CIB. */
struct former_primary {
	const char *node; /* nullptr: there is none */
	const char *attribute;
};

/* in: cib, the root element, or nullptr. */
struct former_primary former_primary_find(const xmlNode *cib);

#endif
