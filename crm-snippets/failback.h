/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * crm-snippets: one resource goes to another node because an administrator said so: what would
 * happen, what speaks against it, the move itself.
 */
#ifndef QARB_CRM_FAILBACK_H
#define QARB_CRM_FAILBACK_H

#include "crm-snippets/crm.h"
#include "crm-snippets/finding.h"

struct failback {
	const char *rsc; /* a primitive outside of groups, a group, a promotable clone */
	const char *to;
	const char *cib; /* NULL: the live one */
	uint64_t timeout_s;
	bool promotable;
	struct cluster_config *cfg;
	xmlNode *xml; /* of the resource */
};

/* Where the resource is, as one look at the cluster shows it. */
struct failback_place {
	const char *node; /* all of it that is to run does so there; "": no */
	bool settled;	  /* no operation of it is under way */
	const char *text; /* for people */
};

/* The last step that the plan of a move has for a primitive on one node. */
struct failback_step {
	xmlNode *primitive;
	const char *op;
	const char *node;
};

struct failback_plan {
	struct failback_step *step; /* to be freed */
	size_t count;
};

/* ---- failback_read_status.c ---- */

/* What crm_mon shows, or of a CIB in a file.  in: flags, of enum runner_flags.  out: code, of
 * crm_mon. returns: a document, to be freed; NULL: it does not show the cluster. */
xmlDoc *failback_read_status(const char *cib, unsigned int flags, int *code);
/* in: root, an element that holds a <resources> of Pacemaker's tools. */
struct failback_place failback_place(const struct failback *b, xmlNode *root);
/* returns: the first step of a plan whose result is not shown below root; NULL: all are done. */
const struct failback_step *failback_pending_step(const struct failback *b,
						  const struct failback_plan *plan, xmlNode *root);
/* Is a primitive not to run (not to be promoted), by its target-role? */
bool failback_is_off(const struct failback *b, const xmlNode *primitive);

/* ---- failback_simulate.c ---- */

/* Simulate the move and then the end of its constraint; prints what would be done in its order.
 * out: plan; all, what speaks against it. */
void failback_simulate(const struct failback *b, struct failback_plan *plan, struct findings *all);
/* Put the resource to its target by a constraint that ends by itself; take that away again.
 * in: cib, a file to do it in, where nothing may fail; NULL: the live CIB.  returns: an exit code,
 * said already. */
int failback_constrain(const struct failback *b, const char *cib);
int failback_release(const struct failback *b, const char *cib);
/* The command that removes what a move or ban has left, for an administrator's shell.
 * in: node, NULL: of all nodes. */
const char *failback_clear_command(const char *rsc, const char *node);

/* ---- failback_check.c ---- */

/* All objections to the target that need no simulation.  in: shown, by crm_mon. */
void failback_check(const struct failback *b, xmlNode *shown, struct findings *all);

#endif
