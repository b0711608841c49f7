/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the configuration says about one fence device. fencer.h combines the devices. */
#ifndef QARB_CIB_FENCING_DEVICE_H
#define QARB_CIB_FENCING_DEVICE_H

#include "cib/xml.h"

/* In ascending order. "Both" is the lower of two answers, and "either" the higher. */
enum cibdevice_answer {
	CIBDEVICE_NO = 0,
	CIBDEVICE_UNCHECKED, /* rules or scores decide, or the order of a table in the fencer */
	CIBDEVICE_IF_LISTED, /* the fencer asks the device whether it knows the node */
	CIBDEVICE_YES,
};

/* In ascending order: a level of several devices has the highest of their effects. */
enum cibdevice_effect {
	CIBDEVICE_LEAVES_RUNNING, /* it can succeed while the node still runs its services */
	CIBDEVICE_CONFIRMS,	  /* it succeeds only if the node is dead, but cannot force that */
	CIBDEVICE_STOPS,
};

struct cibdevice {
	xmlHashTable *ids;
	const xmlNode *configuration;
	const xmlNode *rsc;
};

/* in: rsc, any element or nullptr. */
bool cibdevice_is(xmlHashTable *ids, const xmlNode *rsc);
bool cibdevice_has_agent(const struct cibdevice *d, const char *type);
bool cibdevice_is_disabled(const struct cibdevice *d);
/* Does it succeed only for a node that writes a crash dump? */
bool cibdevice_needs_crash(const struct cibdevice *d);
enum cibdevice_effect cibdevice_effect_of(const struct cibdevice *d);
/* Is the device meant to fence this node? */
enum cibdevice_answer cibdevice_covers(const struct cibdevice *d, const char *node);
/* Does the fencer of this node have the device? It need not be started for that. */
enum cibdevice_answer cibdevice_is_allowed(const struct cibdevice *d, const char *node);

#endif
