/* SPDX-License-Identifier: GPL-2.0-or-later */
/* crm-snippets: Pacemaker's scheduler, asked through its tools about CIBs in files. */
#ifndef QARB_CRM_SIMULATE_H
#define QARB_CRM_SIMULATE_H

#include "crm-snippets/cluster_config.h"
#include "crm-snippets/scratch.h"

/* Let crm_simulate do what the scheduler plans for a CIB; ends the program if it cannot.  in: from,
 * its file.  out: to, the file of the CIB afterwards; NULL: only plan, and show scores.
 * returns: what it prints, to be freed. */
xmlDoc *simulate(const char *from, char to[SCRATCH_SIZE]);

/* A copy of a CIB to simulate with.  in: fresh, let all nodes be up and no resource run yet; each
 * instance of a promotable clone may be promoted then.  returns: the copy, to be freed. */
xmlDoc *simulate_copy(const struct cluster_config *cfg, bool fresh);
/* The <node_state> of a node in a CIB; NULL: there is none. */
xmlNode *simulate_state(xmlNode *cib, const struct cluster_node *n);
/* Has anything run yet, according to the CIB? */
bool simulate_has_state(const struct cluster_config *cfg);
/* Give a resource, or rsc_defaults, a meta attribute that outweighs all others.  in: to, a copy. */
void simulate_set_meta(xmlNode *to, const char *name, const char *value);

/* The resource that crm_simulate means by an id: instances of clones have a number behind theirs.
 * returns: NULL if the CIB does not have it. */
xmlNode *simulate_resource(const struct cluster_config *cfg, const char *shown);

/* A primitive, or an instance of it, on one node. */
struct place {
	const xmlNode *primitive;
	const char *service; /* the id of the outermost resource; "": nobody uses it */
	const char *node;
	const char *pending; /* what is being done to it, NULL: nothing */
	bool promoted;
	bool failed;
};

struct places {
	struct place *place; /* to be freed */
	size_t count;
};

/* What is active below an element that crm_simulate or crm_mon show.  in: root, may be NULL.  The
 * names of nodes live as long as its document. */
struct places simulate_places(const struct cluster_config *cfg, xmlNode *root);

/* What crm_resource lists of the constraints of a resource, and of what it is colocated with; sets,
 * tags and templates are resolved.  in: cib, a file.  returns: a document, to be freed; NULL: there
 * is none. */
xmlDoc *simulate_constraints(const char *cib, const char *rsc);

/* What a resource is colocated with. */
struct colocation {
	xmlNode *with;
	const char *role; /* which it is about, NULL: any */
	const char *id;	  /* of the constraint */
	bool promoted;	  /* it is about the resource's own promoted role */
	int score;
};

struct colocations {
	struct colocation *colocation; /* to be freed */
	size_t count;
};

struct colocations simulate_colocations(const struct cluster_config *cfg, const char *cib,
					xmlNode *rsc);

#endif
