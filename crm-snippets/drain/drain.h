/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * "qarb-crm drain" empties a node. It works in rounds. Each round reads the cluster, and asks the
 * scheduler what a standby of that node would do:
 *
 * - If a promoted role would move, the round moves it with a failback. A standby would also stop
 *   the old primary, and then an agent such as PAF does not check the switchover.
 * - Otherwise the round sets the standby, and the command ends.
 *
 * The constraints of each failback stay, because a role may prefer the node that it has left. The
 * patch that sets the standby removes them. So a command that dies leaves either a failback that
 * was cut short, or a plain standby.
 *
 * Each file below calls only those above it.
 */
#ifndef QARB_CRM_DRAIN_H
#define QARB_CRM_DRAIN_H

#include "cib/running.h"
#include "crm-snippets/failback/failback.h"

/* ---- services.c ---- */

/* A text for people, such as "a, b and c". */
struct drain_names {
	const char **name; /* an array */
};

bool drain_names_have(const struct drain_names *n, const char *name);
void drain_names_add(struct drain_names *n, const char *name);
/* returns: "" if there is none. */
const char *drain_names_text(const struct drain_names *n);

/* What has become of the services that ran before. */
struct drain_outcome {
	struct drain_names down;    /* they run nowhere, or have lost a promoted role */
	struct drain_names pinned;  /* the same, but they may run only on the drained node */
	struct drain_names staying; /* they run on that node */
	bool lost_role;		    /* one of `down` was promoted */
};

struct drain_outcome drain_compare(const struct cibrunning *before, const struct cibrunning *after,
				   uint32_t node_id);
/* returns: a text such as "a and b run on node2", or "" if no service has moved.
 * out: count, of these services. */
const char *drain_moves_text(const struct cibrunning *before, const struct cibrunning *after,
			     size_t *count);

/* ---- the rounds ---- */

/* The arguments of the command. */
struct drain {
	const char *node;
	const char *cib, *config; /* nullptr for the live CIB, and for the default */
	uint64_t timeout_s;
	bool force, dry_run;
};

/* The cluster at one moment, and what is to be done about it. */
struct drain_round {
	const struct drain *d;
	uint64_t read_ms;
	struct cluster_config *cfg;
	const struct cluster_node *node;
	xmlNode *shown; /* the output of crm_mon */
	struct cibrunning live;
	struct failback whole; /* moves no resource; it has the operations of the standby */
	/* The plan. */
	struct failback *move; /* an array, with one for each promoted role that must go */
	struct drain_outcome planned;
	struct findings objections;
};

/* ---- standby.c ---- */

bool drain_has_standby(const struct drain_round *r);
/* Is the standby set, and has no failback left a constraint? */
bool drain_is_written(const struct drain_round *r);
/* Change a copy of the CIB as drain_set_standby() changes the live one. */
void drain_set_standby_in(const struct drain_round *r, xmlNode *cib);
/* Each of these makes one change to the live CIB. They print their errors, and return an exit
 * code. */
int drain_set_standby(const struct drain_round *r);
int drain_end_standby(const struct drain_round *r);

/* ---- plan.c ---- */

/* Read the cluster. Exits if that fails, or if it has no such node. */
struct drain_round *drain_read(const struct drain *d);
/* returns: the reason why the node cannot be drained now, whatever runs there; or nullptr. */
const char *drain_obstacle(const struct drain_round *r);
/* Warn unless the other nodes would keep quorum without the node. */
void drain_check_quorum(struct drain_round *r);
/* Simulate the standby and each move, and add the errors and warnings about them. */
void drain_plan(struct drain_round *r);

#endif
