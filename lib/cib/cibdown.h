/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the resources that run nowhere, and the promotable clones without a primary, unless the
 * owner has switched off the resource or what it needs. Fence devices are left out. */
#ifndef QARB_CIB_CIBDOWN_H
#define QARB_CIB_CIBDOWN_H

#include "cib/cibloss.h"

struct cibdown_resource {
	char id[CIBUSAGE_ID_SIZE]; /* empty if there is none */
	enum role role;		   /* which it lacks */
};

/* One resource of each kind. */
struct cibdown {
	struct cibdown_resource failed;	  /* its start has failed on all members */
	struct cibdown_resource starting; /* the scheduler will bring it up */
	struct cibdown_resource stopped;  /* the scheduler will not */
	struct cibobstacle obstacle;	  /* of the stopped one */
	bool outage;			  /* a failed or stopped resource is meant to fail over */
};

/* This waits for crm_simulate. Without l->settled, only `failed` is found. */
struct cibdown cibdown_find(struct cibloss_cluster *l);

#endif
