/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * crm-snippets: what Pacemaker does with a cluster's services when each node is lost and when it
 * returns, and when another node takes over a promoted role.  crm_simulate computes all of it.
 */
#ifndef QARB_CRM_TRIAL_H
#define QARB_CRM_TRIAL_H

#include "crm-snippets/simulate.h"

enum {
	/* Nodes times resources, and resources: a trial of more takes minutes, because crm_simulate
	 * goes through the whole CIB for each action. */
	TRIAL_SIZE_MAX = 2000,
	TRIAL_RESOURCES_MAX = 200,
	TRIAL_REMEDY_MS = 3000, /* of trial_cpu_ms(); then a rule tries no further remedy */
	TRIAL_ROUNDS = 5,	/* until nothing is left to be done; some clusters never rest */
};

enum trial_event { TRIAL_START = 0, TRIAL_LOST, TRIAL_RETURNS, TRIAL_TAKEN_OVER };

struct trial_step {
	enum trial_event event;
	const char *node;
	const char *promoted;	     /* the primitive whose role was taken over */
	size_t after;		     /* the number of the step that it follows */
	struct places at;	     /* where everything is then */
	struct dom_list interrupted; /* services that were stopped, though their node stayed */
	xmlDoc *shown;		     /* owns the names of nodes */
	char cib[SCRATCH_SIZE];	     /* as it is after the step */
};

struct trial {
	struct trial_step *step;
	size_t count;
	size_t next; /* node, and then place, that has not been tried */
	int rounds; /* transitions in which each step comes to rest, or as many as are waited for */
	bool unstable; /* services may move on after a step: where they end up is not known */
};

/* returns: NULL: the cluster is too large for one. */
const struct trial *trial_of(struct cluster_config *cfg);
bool trial_is_too_large(const struct cluster_config *cfg);
/* The CPU time that Pacemaker's tools have used.  Unlike the clock, load hardly changes it. */
uint64_t trial_cpu_ms(void);
/* "2000, nodes times resources, and 400 resources". */
const char *trial_limit_text(void);
/* Show how far something has come, on a terminal only; done == all: show nothing any more. */
void trial_progress(const char *what, size_t done, size_t all);
/* in: t, may be NULL. */
void trial_free(struct trial *t);

/* Let something happen, and go on until Pacemaker leaves everything as it is.  in: cib, to begin
 * with, as of simulate_copy(), which is freed; rounds, the most transitions, 0: only plan the first
 * one, which takes no time; s, with the event and whom it is about.  out: s, to be given to
 * trial_step_free().  returns: the transitions it took. */
int trial_step(const struct cluster_config *cfg, xmlDoc *cib, int rounds, struct trial_step *s);
void trial_step_free(struct trial_step *s);

/* in: node, NULL: any. */
bool trial_runs(const struct trial_step *s, const char *service, const char *node);
bool trial_interrupts(const struct trial_step *s, const char *service);
/* Does a part of one service run where the other is, or is promoted if any of it is? */
bool trial_is_with(const struct trial_step *s, const char *one, const char *other);
/* The first thing that is against a change for one service, as a sentence: that it does not stay
 * where it runs when a node returns, or something is worse than before; NULL: nothing.  in: was,
 * before the change, not too large; is, after it. */
const char *trial_find_harm(struct cluster_config *was, struct cluster_config *is,
			    const char *service);

#endif
