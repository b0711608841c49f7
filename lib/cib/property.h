/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The cluster properties, some of which Pacemaker has renamed. */
#ifndef QARB_CIB_PROPERTY_H
#define QARB_CIB_PROPERTY_H

#include "cib/xml.h"

struct cibproperty {
	const char *name;   /* that this cluster's Pacemaker reads, also if it is not set */
	const char *value;  /* nullptr if it is not set. Sets with a rule are skipped */
	const char *xml_id; /* of its nvpair, or nullptr */
};

/* The value in force. in: name, the oldest name of any property. */
struct cibproperty cibproperty_get(xmlHashTable *ids, const xmlNode *configuration,
				   const char *name);

#endif
