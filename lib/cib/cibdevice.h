/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the fence devices of a CIB would do to a node. */
#ifndef QARB_CIB_CIBDEVICE_H
#define QARB_CIB_CIBDEVICE_H

#include "cib/cibxml.h"

/* In ascending order: a level of several devices has the highest of their effects. */
enum cibdevice_effect {
	CIBDEVICE_FAILS = 0,
	CIBDEVICE_LEAVES_RUNNING, /* it can succeed while the node still runs its services */
	CIBDEVICE_CONFIRMS,	  /* it succeeds only if the node is dead, but cannot force that */
	CIBDEVICE_STOPS,
};

/* in: rsc, any element. */
bool cibdevice_is(xmlHashTable *ids, const xmlNode *rsc);
/* The effect of all devices or levels that Pacemaker may try. If any of them leaves the node
 * running, that is the result.  in: node, an element of <nodes> with a uname. */
enum cibdevice_effect cibdevice_effect_on(xmlHashTable *ids, const xmlNode *configuration,
					  const xmlNode *node);

enum cibdevice_use {
	CIBDEVICE_UNUSED = 0,
	CIBDEVICE_ALTERNATIVE, /* the node has no levels, so any of its devices will do */
	CIBDEVICE_IN_LEVEL,
};

/* How other nodes use the device with this id to fence the node.  in: node, as above. */
enum cibdevice_use cibdevice_use_for(xmlHashTable *ids, const xmlNode *configuration,
				     const xmlNode *node, const char *id);

struct cibusage_cluster;

/* returns: the id of a device that has failed to start, if no other member has a working device or
 * level for this node; otherwise NULL. */
const char *cibdevice_find_failed(const struct cibusage_cluster *c, uint32_t node_id);

typedef bool cibdevice_trial(const xmlNode *device, void *user);

/* Try the devices or levels of a node until one works. None is needed if sbd's watchdog fences.
 * in: node, as above. returns: whether the node can be fenced. */
bool cibdevice_try(const struct cibusage_cluster *c, const xmlNode *node, cibdevice_trial *works,
		   void *user);

#endif
