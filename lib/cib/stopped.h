/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the resources that run nowhere, and the promotable clones without a primary, unless the
 * owner has switched off the resource or what it needs. Fence devices are left out. */
#ifndef QARB_CIB_STOPPED_H
#define QARB_CIB_STOPPED_H

#include "cib/scheduler/loss.h"

enum cibstopped_kind {
	CIBSTOPPED_FAILED,   /* its start has failed on all members */
	CIBSTOPPED_STOPPED,  /* the scheduler will not bring it up, or could not be asked */
	CIBSTOPPED_STARTING, /* the scheduler will */
	CIBSTOPPED_KINDS
};

struct cibstopped_resource {
	char id[CIBSERVICES_ID_SIZE];
	enum role role; /* which it lacks */
	enum cibstopped_kind kind;
	bool pinned;		     /* it is not meant to fail over */
	struct cibobstacle obstacle; /* it is searched only for the first stopped resource */
};

struct cibstopped {
	size_t count;
	/* Promoted roles come first, because the others often wait for them. */
	struct cibstopped_resource *resource;
};

/* This waits for crm_simulate only if something is down. The caller frees the resources. */
struct cibstopped cibstopped_find(struct cibloss_cluster *l);

#endif
