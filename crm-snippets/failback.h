/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Moves one resource to another node on request: the checks, the simulation and the move. */
#ifndef QARB_CRM_FAILBACK_H
#define QARB_CRM_FAILBACK_H

#include "crm-snippets/crm.h"

/* The last planned operation of a primitive on one node. */
struct failback_step {
	xmlNode *primitive;
	const char *op;
	const char *node;
};

struct failback {
	const char *rsc; /* a top-level primitive, a group or a promotable clone */
	const char *to;
	const char *banned; /* the node that it leaves only with a ban, or NULL */
	const char *cib;    /* NULL for the live CIB */
	uint64_t timeout_s;
	bool promotable;
	struct cluster_config *cfg;
	xmlNode *xml; /* the resource's element */
	struct failback_step *step;
	const char *others; /* such as ", including a, b": the other interrupted resources */
	struct findings objections; /* the errors and warnings about the move */
};

#define failback_refuse(b, ...) finding_add(&(b)->objections, SEVERITY_ERROR, NULL, __VA_ARGS__)
#define failback_warn(b, ...) finding_add(&(b)->objections, SEVERITY_WARNING, NULL, __VA_ARGS__)

/* Does its target-role keep the primitive from running, or from being promoted? */
bool failback_is_off(const struct failback *b, const xmlNode *primitive);

/* The shell command that clears a move or ban. in: node, or NULL for all nodes. */
const char *failback_clear_command(const char *rsc, const char *node);

/* Add the errors and warnings that need no simulation. in: shown, the output of crm_mon. */
void failback_check(struct failback *b, xmlNode *shown);

#endif
