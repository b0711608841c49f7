/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A trial is a series of simulations: the cluster starts, each node is lost and returns, and each
 * promoted role is taken over by another node. It records where the services run after each
 * step.
 */
#ifndef QARB_CRM_TRIAL_H
#define QARB_CRM_TRIAL_H

#include "crm-snippets/simulate.h"

enum {
	/* Limits on the product of nodes and resources, and on resources alone. A larger trial
	 * takes minutes, because crm_simulate searches the whole CIB for each action. */
	TRIAL_SIZE_MAX = 2000,
	TRIAL_RESOURCES_MAX = 200,
	TRIAL_REMEDY_MS = 3000, /* CPU time that a rule may spend on finding remedies */
	TRIAL_ROUNDS = 5,	/* limit on transitions per step; some clusters never settle */
};

enum trial_event { TRIAL_START = 0, TRIAL_LOST, TRIAL_RETURNS, TRIAL_TAKEN_OVER };

struct trial_step {
	enum trial_event event;
	const char *node;
	const char *promoted;	     /* the primitive whose role was taken over */
	size_t after;		     /* the index of the step that it follows */
	struct places at;	     /* where the resources run afterwards */
	struct dom_list interrupted; /* services that were stopped although their node stayed up */
	xmlNode *shown;		     /* crm_simulate's output */
	const char *cib;	     /* the file of the CIB after the step */
};

struct trial {
	struct trial_step *step;
	size_t count;
	size_t next;   /* next event: counts the nodes, then the entries of step[0].at */
	int rounds;    /* how many transitions are simulated for each step */
	bool unstable; /* services may keep moving after a step */
};

/* returns: the complete trial; NULL if the cluster is too large. */
const struct trial *trial_of(struct cluster_config *cfg);
bool trial_is_too_large(const struct cluster_config *cfg);
/* The CPU time that Pacemaker's tools have used. Unlike wall time, it hardly depends on load. */
uint64_t trial_cpu_ms(void);
const char *trial_limit_text(void);
/* Show the progress if standard error is a terminal. done == all erases it. */
void trial_progress(const char *what, size_t done, size_t all);

/* Simulate an event until the cluster settles.
 * in: cib, from simulate_copy(), which this frees; s, with the event and its node; rounds, the
 * maximum number of transitions, or 0 to only plan the first one, which is fast.
 * out: s. returns: the number of transitions with actions. */
int trial_step(const struct cluster_config *cfg, xmlNode *cib, int rounds, struct trial_step *s);
/* Free s->shown and remove s->cib, which are large. The other results stay valid. */
void trial_step_free(struct trial_step *s);

/* in: node, or NULL for any node. */
bool trial_runs(const struct trial_step *s, const char *service, const char *node);
bool trial_interrupts(const struct trial_step *s, const char *service);
/* Does `one` run on a node of `other`? If `other` is promoted somewhere, only that node counts. */
bool trial_is_with(const struct trial_step *s, const char *one, const char *other);
/* Compare the trials before (was) and after (is) a change to one service. The change is harmful if
 * the service moves when a node returns, or if any step gets worse. The cluster must not be too
 * large. returns: a description of the first harmful effect, or NULL. */
const char *trial_find_harm(struct cluster_config *was, struct cluster_config *is,
			    const char *service);

#endif
