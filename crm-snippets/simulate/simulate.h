/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs Pacemaker's scheduler on CIB files, through crm_simulate and crm_resource. */
#ifndef QARB_CRM_SIMULATE_H
#define QARB_CRM_SIMULATE_H

#include "cib/scheduler/simulate.h"
#include "crm-snippets/crm.h"

/* Let the scheduler plan one transition. Exits on failure.
 * in: cib, a file; graph, a file for the transition, or nullptr to show the scores instead.
 * returns: the output of crm_simulate, which the caller frees. */
xmlNode *simulate(const char *cib, const char *graph);

/* Copy the CIB for a simulation. in: fresh, start with all nodes up, no resource running, and all
 * instances of promotable clones eligible for promotion. returns: the copy, which the caller
 * frees. */
xmlNode *simulate_copy(const struct cluster_config *cfg, bool fresh);
/* The <node_state> of a node, or nullptr. */
xmlNode *simulate_state(xmlNode *cib, const struct cluster_node *n);
/* Has anything run yet, according to the CIB? */
bool simulate_has_state(const struct cluster_config *cfg);
/* Add an overriding meta attribute to a resource or rsc_defaults. Use this only on a copied CIB. */
void simulate_set_meta(xmlNode *to, const char *name, const char *value);
/* Give a resource a score on a node, or change the score of an earlier call. For a promotable clone
 * it applies to the promoted role. Use this only on a copied CIB. */
void simulate_set_location(const struct cluster_config *cfg, xmlNode *cib, const char *rsc,
			   const char *node, int score);

/* returns: the resource for an id that crm_simulate shows, such as "web:1", or nullptr. */
xmlNode *simulate_resource(const struct cluster_config *cfg, const char *shown);

/* A primitive, or an instance of it, on one node. */
struct place {
	const xmlNode *primitive;
	const char *service; /* id of the top-level resource; "" if that is not a service */
	const char *node;
	const char *pending; /* the pending operation, or nullptr */
	bool promoted;
	bool failed;
};

/* List the active resources in the output of crm_simulate or crm_mon. root may be nullptr. */
struct place *simulate_places(const struct cluster_config *cfg, xmlNode *root);

/* Run "crm_resource --constraints", which resolves sets, tags and templates. in: cib, a file.
 * returns: its output, which the caller frees; nullptr on failure. */
xmlNode *simulate_constraints(const char *cib, const char *rsc);

/* A colocation of one resource with another. */
struct colocation {
	xmlNode *with;
	const char *role; /* the role of `with`, or nullptr for any */
	const char *id;	  /* the constraint's id */
	bool promoted;	  /* it applies to the first resource's promoted role */
	bool leads;	  /* the first resource is placed by `with`, and not the reverse */
	int score;
};

struct colocation *simulate_colocations(const struct cluster_config *cfg, const char *cib,
					xmlNode *rsc);

/* transition.c: the operations of the transition that the scheduler has planned. */

struct operation {
	const char *task;     /* such as "start"; for a fencing, its action */
	const char *resource; /* nullptr for a fencing */
	const char *node;
	xmlNode *primitive; /* nullptr if the CIB lacks it, like the containers that a bundle
			       creates */
	const xmlNode *xml; /* valid as long as the graph */
	uint64_t timeout_s; /* 0 for a fencing */
};

/* returns: an array with the operations that can be run, in a valid order. */
struct operation *transition_read(const struct cluster_config *cfg, const xmlNode *graph);
/* Does it take a resource or its promoted role from a node? */
bool transition_interrupts(const struct operation *op);
/* returns: a text such as "start web on node1". */
const char *transition_text(const struct operation *op);

/* scores.c: the scores that location constraints give each resource on each node. crm_simulate
 * computes them, so rules, tags, sets, templates and opt-in clusters are all handled. */

/* A negative score means that the resource may not run on the node. */
struct score {
	const char *node;
	int value;
};

/* in: rsc, any resource; promoted, get the scores of its promoted role.
 * returns: an array. The resource may not run on a node that is not listed. */
struct score *scores_of(struct cluster_config *cfg, xmlNode *rsc, bool promoted);
int scores_on(const struct score *list, const char *node);
/* Add the ids of a resource's location constraints, including those for its promoted role.
 * in: bans, add only those with a negative score. */
void scores_add_ids(struct cluster_config *cfg, xmlNode *rsc, bool bans, struct findings *out);

/* trial.c: a trial is a series of simulations: the cluster starts, each node is lost and returns,
 * and its promoted roles are taken over by other nodes. It records where the services run after
 * each step. */

enum {
	/* Limits on the product of nodes and resources, and on resources alone. */
	TRIAL_SIZE_MAX = 4000,
	TRIAL_RESOURCES_MAX = 1000,
	TRIAL_REMEDY_MS = 3000, /* CPU time that a rule may spend on finding remedies */
	TRIAL_ROUNDS = 5,	/* limit on transitions per step; some clusters never settle */
};

enum trial_event { TRIAL_START = 0, TRIAL_LOST, TRIAL_RETURNS, TRIAL_TAKEN_OVER };

struct trial_step {
	enum trial_event event;
	const char *node;
	size_t after;		     /* the index of the step that it follows */
	struct place *before, *at;   /* where the resources run at first, and afterwards */
	struct operation *operation; /* those that have changed something */
	int transitions;	     /* how many they have needed */
	xmlNode **interrupted; /* services that were stopped or migrated on a node that stayed up */
	xmlNode *shown;	       /* crm_simulate's output after the step */
	const char *cib;       /* the file of the CIB after the step */
};

struct trial {
	struct trial_step *step;
	size_t next;   /* the index of the node whose events come next */
	bool unstable; /* services may keep moving after a step */
};

/* returns: the complete trial; nullptr if the cluster is too large. */
const struct trial *trial_of(struct cluster_config *cfg);
bool trial_is_too_large(const struct cluster_config *cfg);
/* The CPU time that Pacemaker's tools have used. Unlike wall time, it hardly depends on load. */
uint64_t trial_cpu_ms(void);
const char *trial_limit_text(void);
/* Show the progress if standard error is a terminal. done == all erases it. */
void trial_progress(const char *what, size_t done, size_t all);

/* Simulate an event until the cluster settles.
 * in: cib, from simulate_copy(), which this frees; s, with the event and its node.
 * out: s. returns: false if it has not settled after TRIAL_ROUNDS transitions. */
bool trial_step(const struct cluster_config *cfg, xmlNode *cib, struct trial_step *s);
/* Free s->shown and remove s->cib, which are large. The other results stay valid. */
void trial_step_free(struct trial_step *s);

/* Other transient attributes record the failures of a node, or what it was ordered to do. */
bool trial_is_set_by_agent(const char *name);
bool trial_is_online(const struct trial_step *s, const char *node);
/* in: node, or nullptr for any node. */
bool trial_runs(const struct trial_step *s, const char *service, const char *node);
bool trial_interrupts(const struct trial_step *s, const char *service);
/* Does `one` run on a node of `other`? If `other` is promoted somewhere, only that node counts. */
bool trial_is_with(const struct trial_step *s, const char *one, const char *other);
/* Compare the trials before (was) and after (is) a change to one service. The change is harmful if
 * the service moves when a node returns, or if any step gets worse. The cluster must not be too
 * large. returns: a description of the first harmful effect, or nullptr. */
const char *trial_find_harm(struct cluster_config *was, struct cluster_config *is,
			    const char *service);

/* handover.c: a service goes to another node while all nodes are up. The cluster must not be too
 * large for a trial. */

struct handover_change {
	struct cluster_config *was, *is; /* without the change, and with it */
	xmlNode *const *changed;	 /* the services whose scores or stickiness differ */
	uint64_t until_ms;		 /* give up when trial_cpu_ms() exceeds this; 0: never */
};

/* Whatever follows a promoted role, a service or an attribute must still do so after the change.
 * returns: a description of the first service that does not, or nullptr. */
const char *handover_find_harm(const struct handover_change *c);
/* Does the stickiness of these suspects keep pcs and crm from moving a service? */
bool handover_is_blocked(struct cluster_config *cfg, const char *service, xmlNode *const *suspects);

/* workload.c: finds the service that each ocf:qarb:workload agent is bound to. */

/* How an agent is bound to a service, from worst to best. */
enum bond_kind {
	BOND_NONE = 0,
	BOND_ROLE,   /* to any instance of a promotable clone, not just the promoted one */
	BOND_FINITE, /* by a finite score */
	BOND_FIRM,   /* in its group, or colocated by INFINITY */
};

struct resource_bond {
	xmlNode *agent;
	xmlNode *service; /* nullptr for BOND_NONE */
	enum bond_kind kind;
	bool monitored;		   /* without a monitor its weight expires */
	struct colocation *beyond; /* the service's colocations; only for BOND_FIRM, not clones */
};

/* returns: an array with a bond for each agent. */
const struct resource_bond *workload_bonds(struct cluster_config *cfg);
/* Does an agent follow this service, so that the service's partition wins a tie? */
bool workload_follows(struct cluster_config *cfg, xmlNode *service);

/* Whether a service has a weight with "workload: auto". */
enum workload_auto {
	WORKLOAD_NEVER = 0,	 /* no: it runs on all nodes, or the device is not qarb */
	WORKLOAD_NEEDS_PRIORITY, /* no: only other services have a priority */
	WORKLOAD_COUNTS,
};

enum workload_auto workload_auto_of(const struct cluster_config *cfg, xmlNode *service);

#endif
