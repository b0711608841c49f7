/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the resources that run nowhere, and the promotable clones without a primary, unless the
 * owner has switched off the resource or what it needs. Fence devices are left out. */
#ifndef QARB_CIB_STOPPED_H
#define QARB_CIB_STOPPED_H

#include "cib/scheduler/loss.h"

enum cibdown_kind {
	CIBDOWN_FAILED,	  /* its start has failed on all members */
	CIBDOWN_STOPPED,  /* the scheduler will not bring it up, or could not be asked */
	CIBDOWN_STARTING, /* the scheduler will */
	CIBDOWN_KINDS
};

struct cibdown_resource {
	char id[CIBUSAGE_ID_SIZE];
	enum role role; /* which it lacks */
	enum cibdown_kind kind;
	bool pinned;		     /* it is not meant to fail over */
	struct cibobstacle obstacle; /* it is searched only for the first stopped resource */
};

struct cibdown {
	size_t count;
	/* Promoted roles come first, because the others often wait for them. */
	struct cibdown_resource *resource;
};

/* This waits for crm_simulate only if something is down. The caller frees the resources. */
struct cibdown cibdown_find(struct cibloss_cluster *l);

#endif
