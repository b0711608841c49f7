/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs Pacemaker's scheduler on CIB files, through crm_simulate and crm_resource. */
#ifndef QARB_CRM_SIMULATE_H
#define QARB_CRM_SIMULATE_H

#include "crm-snippets/cluster_config.h"
#include "crm-snippets/runner.h"

/* Simulate one transition. Exits on failure. in: from, the CIB's file; to, the file for the
 * resulting CIB, or NULL to only plan the transition and show the scores.
 * returns: the output of crm_simulate, which the caller frees. */
xmlNode *simulate(const char *from, const char *to);

/* Copy the CIB for a simulation. in: fresh, start with all nodes up, no resource running, and all
 * instances of promotable clones eligible for promotion. returns: the copy, which the caller
 * frees. */
xmlNode *simulate_copy(const struct cluster_config *cfg, bool fresh);
/* The <node_state> of a node, or NULL. */
xmlNode *simulate_state(xmlNode *cib, const struct cluster_node *n);
/* Has anything run yet, according to the CIB? */
bool simulate_has_state(const struct cluster_config *cfg);
/* Add an overriding meta attribute to a resource or rsc_defaults. Use this only on a copied CIB. */
void simulate_set_meta(xmlNode *to, const char *name, const char *value);

/* returns: the resource for an id that crm_simulate shows, such as "web:1", or NULL. */
xmlNode *simulate_resource(const struct cluster_config *cfg, const char *shown);

/* A primitive, or an instance of it, on one node. */
struct place {
	const xmlNode *primitive;
	const char *service; /* id of the top-level resource; "" if that is not a service */
	const char *node;
	const char *pending; /* the pending operation, or NULL */
	bool promoted;
	bool failed;
};

struct places {
	struct place *place;
	size_t count;
};

/* List the active resources in the output of crm_simulate or crm_mon. root may be NULL. */
struct places simulate_places(const struct cluster_config *cfg, xmlNode *root);

/* Run "crm_resource --constraints", which resolves sets, tags and templates. in: cib, a file.
 * returns: its output, which the caller frees; NULL on failure. */
xmlNode *simulate_constraints(const char *cib, const char *rsc);

/* A colocation of one resource with another. */
struct colocation {
	xmlNode *with;
	const char *role; /* the role of `with`, or NULL for any */
	const char *id;	  /* the constraint's id */
	bool promoted;	  /* it applies to the first resource's promoted role */
	int score;
};

struct colocations {
	struct colocation *colocation;
	size_t count;
};

struct colocations simulate_colocations(const struct cluster_config *cfg, const char *cib,
					xmlNode *rsc);

#endif
