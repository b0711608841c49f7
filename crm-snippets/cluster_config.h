/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * crm-snippets: what the rules and the generator need to know of a cluster, taken from its CIB and
 * its corosync.conf.  Strings point into the CIB or the items and live as long as these.
 */
#ifndef QARB_CRM_CLUSTER_CONFIG_H
#define QARB_CRM_CLUSTER_CONFIG_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/rc.h"
#include "config/config.h"
#include "crm-snippets/array.h"
#include "crm-snippets/dom.h"
#include "fence-bridge/cibvalue.h"

enum { SCORE_INFINITY = CIBVALUE_INFINITY };

struct cluster_node {
	const char *name;	   /* as the CIB has it, else as corosync has it */
	const char *corosync_name; /* NULL: not given */
	const char *xml_id;	   /* of the CIB's <node>, NULL if there is none */
	const xmlNode *xml;	   /* that element */
	uint32_t id;
	uint32_t corosync_id; /* 0: not given */
	uint32_t votes;	      /* as corosync counts it */
	bool in_cib;
	bool in_corosync;
};

enum cluster_tie {
	CLUSTER_TIE_NONE = 0,
	CLUSTER_TIE_LOWEST,
	CLUSTER_TIE_HIGHEST,
	CLUSTER_TIE_NODE
};

struct cluster_config {
	xmlNode *cib; /* the facts own its document */
	xmlNode *configuration;
	xmlHashTable *by_id; /* the elements of the configuration, not references to them */
	struct dom_list primitive, location; /* all of them */
	/* The outermost resources that somebody uses: no fencing devices, no workload agents. */
	struct dom_list service;
	/* What Pacemaker says, which is asked when it is needed first; NULL until then. */
	struct scores *scores;
	struct trial *trial;
	struct bonds *bonds;
	const struct config_items *corosync; /* NULL: unknown */
	struct cluster_node *node;	     /* cluster members alone, no remote ones */
	size_t node_count;
	uint32_t nameless_count; /* in corosync.conf's nodelist */
	const char *model;	 /* of the quorum device, NULL: none */
	enum cluster_tie tie;
	uint32_t tie_node;
	bool workload;		  /* weights decide ties first */
	bool workload_auto;	  /* running resources have a weight without an agent */
	bool qarb;		  /* the quorum device is qarb */
	bool halves;		  /* below half of all votes nobody wins */
	uint32_t sync_timeout_ms; /* of the quorum device */
	uint32_t sbd_watchdog_ms; /* from sbd's own configuration, 0: unknown */
	bool sbd_disk;		  /* its timeouts are in the disk's header, unknown here */
};

/* in: cib, a whole <cib>, which the facts own from now on; corosync may be NULL. */
void cluster_load(xmlNode *cib, const struct config_items *corosync, struct cluster_config *cfg);
/* Take them anew after a change of the CIB. */
void cluster_reload(struct cluster_config *cfg);
void cluster_free(struct cluster_config *cfg);
/* Read SBD_WATCHDOG_TIMEOUT and SBD_DEVICE of sbd's configuration file.
 * returns: RC_OK | RC_NOTFOUND. */
RC_MUST_CHECK enum rc cluster_read_sbd(struct cluster_config *cfg, const char *path);

/* ---- the configuration ---- */

/* A section of it, as "constraints"; NULL if there is none. */
xmlNode *cluster_section(const struct cluster_config *cfg, const char *name);

/* A cluster property that is set without a rule.  out: xml_id (may be NULL), of its nvpair. */
const char *cluster_property(const struct cluster_config *cfg, const char *name,
			     const char **xml_id);
/* Is fencing on?  Pacemaker before 3.0.2 reads only the old name of a property, and later ones
 * prefer the new name, so the worse value counts.  out: name, of the property that switches it off;
 * its value and xml_id. */
bool cluster_has_fencing(const struct cluster_config *cfg, const char **name, const char **value,
			 const char **xml_id);

/* ---- resources ---- */

/* The primitive, group, clone or bundle with this id. */
xmlNode *cluster_resource(const struct cluster_config *cfg, const char *id);
/* The resource itself, or the outermost of those around it. */
xmlNode *cluster_outermost(xmlNode *rsc);
/* Is the resource, or anything in it, a service that somebody uses? */
bool cluster_is_service(const struct cluster_config *cfg, xmlNode *rsc);
/* A resource's own instance attribute or meta attribute.  set: instance_attributes or
 * meta_attributes.  Templates count; surrounding resources do not. */
const char *cluster_nvpair(const struct cluster_config *cfg, const xmlNode *rsc, const char *set,
			   const char *name, const char **xml_id);
/* A meta attribute as it takes effect: own, of the group or clone around it, rsc_defaults. */
const char *cluster_meta(const struct cluster_config *cfg, const xmlNode *rsc, const char *name,
			 const char **xml_id);
/* Is it a primitive of this agent, or of its template's?  in: "ocf:qarb:workload"; "stonith:" are
 * all of that class. */
bool cluster_is_agent(const struct cluster_config *cfg, const xmlNode *rsc, const char *agent);
/* Is it a clone or a bundle, or in one? */
bool cluster_is_cloned(const xmlNode *rsc);
/* Has the cluster a clone of which instances are promoted? */
bool cluster_has_promotable(const struct cluster_config *cfg);
/* Is it, or the clone around it, one of which instances are promoted? */
bool cluster_is_promotable(const struct cluster_config *cfg, const xmlNode *rsc);
/* Is this the promoted role, by either of its names?  in: role, may be NULL. */
bool cluster_is_promoted(const char *role);

/* ---- nodes, the tie-breaker, scores ---- */

struct cluster_node *cluster_find_node(const struct cluster_config *cfg, const char *name);
bool cluster_same_name(const char *a, const char *b);
/* Does the tie-breaker decide for a where a and b are on different sides? */
bool cluster_tie_prefers(const struct cluster_config *cfg, const struct cluster_node *a,
			 const struct cluster_node *b);
/* Is a before b in its order, which goes on by id behind a node that it names? */
bool cluster_tie_before(const struct cluster_config *cfg, const struct cluster_node *a,
			const struct cluster_node *b);
/* The tie_breaker as the configuration reads: "lowest", "highest" or "node 2". */
const char *cluster_tie_text(const struct cluster_config *cfg);
/* A score as Pacemaker writes it. */
const char *cluster_score_text(int score);

#endif
