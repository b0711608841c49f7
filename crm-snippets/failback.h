/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Moves one resource to another node on request: the checks, the simulation and the move. */
#ifndef QARB_CRM_FAILBACK_H
#define QARB_CRM_FAILBACK_H

#include "crm-snippets/crm.h"
#include "crm-snippets/finding.h"

struct failback {
	const char *rsc; /* a top-level primitive, a group or a promotable clone */
	const char *to;
	const char *cib; /* NULL for the live CIB */
	uint64_t timeout_s;
	bool promotable;
	struct cluster_config *cfg;
	xmlNode *xml; /* the resource's element */
};

/* Where the resource is at one moment. */
struct failback_place {
	const char *node; /* where all of its enabled members run; "" if there is no such node */
	bool settled;	  /* none of its operations is pending */
	const char *text; /* a description for the user */
};

/* The last planned operation of a primitive on one node. */
struct failback_step {
	xmlNode *primitive;
	const char *op;
	const char *node;
};

struct failback_plan {
	struct failback_step *step; /* the caller frees it */
	size_t count;
};

/* ---- failback_status.c ---- */

/* Run crm_mon. The arguments and the result are those of runner_read(). */
xmlNode *failback_read_status(const char *cib, unsigned int flags, int *code);
/* in: root, output of crm_mon or crm_simulate that contains a <resources> element. */
struct failback_place failback_place(const struct failback *b, xmlNode *root);
/* returns: the first step of the plan that root does not show as done, or NULL. */
const struct failback_step *failback_pending_step(const struct failback *b,
						  const struct failback_plan *plan, xmlNode *root);
/* Does its target-role keep the primitive from running, or from being promoted? */
bool failback_is_off(const struct failback *b, const xmlNode *primitive);

/* ---- failback_move.c ---- */

/* Simulate the move and the removal of its constraint, and print the steps in order.
 * out: plan, the steps; all, the errors and warnings about the move. */
void failback_simulate(const struct failback *b, struct failback_plan *plan, struct findings *all);
/* Add or remove the constraint that moves the resource. The constraint has a lifetime.
 * in: cib, a file, or NULL for the live CIB. With a file, a failure ends the program.
 * returns: an exit code. Errors have already been printed. */
int failback_constrain(const struct failback *b, const char *cib);
int failback_release(const struct failback *b, const char *cib);
/* The shell command that clears a move or ban. in: node, or NULL for all nodes. */
const char *failback_clear_command(const char *rsc, const char *node);

/* ---- failback_check.c ---- */

/* Add the errors and warnings that need no simulation. in: shown, the output of crm_mon. */
void failback_check(const struct failback *b, xmlNode *shown, struct findings *all);

#endif
