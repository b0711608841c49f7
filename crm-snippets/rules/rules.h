/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The rules of "qarb-crm check", and the plans that they try. Each rule adds its findings to out.
 */
#ifndef QARB_CRM_RULES_H
#define QARB_CRM_RULES_H

#include "crm-snippets/simulate/simulate.h"

/* Each rule with its id, the highest severity that it reports, and its title. */
/* clang-format off */
#define CHECK_LIST(X) \
	X(stonith_disabled_check, "stonith-disabled", SEVERITY_ERROR, "fencing is disabled") \
	X(no_quorum_ignore_check, "no-quorum-ignore", SEVERITY_ERROR, "no-quorum-policy=ignore") \
	X(node_unfenced_check, "node-unfenced", SEVERITY_ERROR, "a node without a fencing device") \
	X(fence_qarb_alone_check, "fence-qarb-alone", SEVERITY_WARNING, \
	  "fence_qarb is a node's only fencing") \
	X(sbd_timeout_check, "sbd-timeout", SEVERITY_ERROR, \
	  "sbd's times do not fit sync_timeout, or the time for a fencing") \
	X(end_consensus_check, "end-consensus", SEVERITY_ERROR, \
	  "end_consensus is on, and a timeout stands in for fencing") \
	X(end_consensus_timeouts_check, "end-consensus-timeouts", SEVERITY_WARNING, \
	  "end_consensus is on, and an operation can time out in a cut") \
	X(node_names_check, "node-names", SEVERITY_ERROR, \
	  "node names differ between the CIB and corosync.conf") \
	X(tie_breaker_location_check, "tie-breaker-location", SEVERITY_WARNING, \
	  "location scores contradict tie_breaker") \
	X(stickiness_failback_check, "stickiness-failback", SEVERITY_WARNING, \
	  "services move back when a node returns") \
	X(stickiness_separates_check, "stickiness-separates", SEVERITY_WARNING, \
	  "stickiness keeps a service from following a promoted role") \
	X(stickiness_keeps_down_check, "stickiness-keeps-down", SEVERITY_WARNING, \
	  "stickiness keeps a service down after a node has returned") \
	X(stickiness_blocks_move_check, "stickiness-blocks-move", SEVERITY_INFO, \
	  "stickiness keeps pcs and crm from moving a service") \
	X(infinity_preference_check, "infinity-preference", SEVERITY_ERROR, \
	  "scores of INFINITY prevent a failover or force a failback") \
	X(move_leftover_check, "move-leftover", SEVERITY_WARNING, \
	  "location constraints left behind by a move") \
	X(workload_colocation_check, "workload-colocation", SEVERITY_ERROR, \
	  "a workload agent is not bound to its service correctly") \
	X(health_agent_check, "health-agent", SEVERITY_WARNING, \
	  "the health agent cannot stay on an unhealthy node") \
	X(fencing_delay_check, "fencing-delay", SEVERITY_WARNING, \
	  "priority-fencing-delay only makes failovers longer") \
	X(device_delay_check, "device-delay", SEVERITY_WARNING, \
	  "a fence device's delay only makes failovers longer") \
	X(transition_delay_check, "transition-delay", SEVERITY_INFO, \
	  "a failover may lose a second in Pacemaker") \
	X(drbd_fence_check, "drbd-fence", SEVERITY_WARNING, \
	  "DRBD forbids the promotion on other nodes")
/* clang-format on */
#define CHECK_DECLARE(check, ...) void check(struct cluster_config *cfg, struct findings *out);
CHECK_LIST(CHECK_DECLARE)

/* Check one service: its scores against the tie-breaker, and whether it can fail over. */
void tie_breaker_check_service(struct cluster_config *cfg, xmlNode *rsc, struct findings *out);
void infinity_check_service(struct cluster_config *cfg, xmlNode *rsc, struct findings *out);
/* Are the services spread on purpose, so that some follow the tie-breaker and others do not? */
bool tie_breaker_is_shared(struct cluster_config *cfg);
/* Does a service prefer the loser of a tie, although it may run on the winner? */
bool tie_breaker_clashes_by_scores(struct cluster_config *cfg, xmlNode *rsc);
/* Parts of a remedy: how to let the node of a service win a tie, and what outranks a priority. */
const char *tie_breaker_bind_text(const struct cluster_config *cfg, const char *id);
const char *tie_breaker_role_exception(const struct cluster_config *cfg);
/* The node that a service prefers with a score of INFINITY, or nullptr. */
const char *infinity_wanted_node(struct cluster_config *cfg, xmlNode *rsc);
/* Sometimes a service stays in place only if other services are sticky too.
 * returns: a remedy that names those services, or nullptr. */
const char *stickiness_of_others(struct cluster_config *cfg, const xmlNode *service);

/* A part of the rule sbd-timeout: does Pacemaker give a fencing up before sbd's wait is over? */
void sbd_wait_check(struct cluster_config *cfg, struct findings *out);
/* Is fencing enabled, although no device can fence this node? */
bool node_is_unfenced(const struct cluster_config *cfg, const struct cluster_node *n);

/* plan.c: computes the changes to the CIB that give one resource a placement policy. */

/* The stickiness of the policy sticky. It outweighs the promotion scores of the usual agents, of
 * which DRBD's 10000 is the highest. INFINITY would tie with the constraint of a move. */
enum { PLAN_STICKY_SCORE = 20000 };

enum plan_policy { PLAN_STICKY = 0, PLAN_FOLLOW };
enum plan_kind { PLAN_ADD_LOCATION = 0, PLAN_REMOVE_LOCATION, PLAN_SET_STICKINESS };

struct plan_change {
	enum plan_kind kind;
	const char *id;	 /* id of the constraint or of the nvpair */
	const char *rsc; /* whose stickiness is set: p->rsc or one of its members */
	const char *node;
	const char *discovery; /* the constraint's resource-discovery, or nullptr */
	const char *before;    /* the old stickiness, or nullptr */
	int score;
};

struct plan {
	const char *rsc;
	enum plan_policy policy;
	const char *prefer;	    /* such as "node2,node1", or nullptr */
	uint64_t until_ms;	    /* stop searching when trial_cpu_ms() exceeds this; 0: never */
	bool late;		    /* the plan was refused only because of until_ms */
	const char *instead;	    /* what the user can do if the plan is refused, or nullptr */
	const char *unusual;	    /* why the usual stickiness was not taken, or nullptr */
	bool promoted;		    /* the preferences are for the promoted role */
	const char *role;	    /* that role's name in the CIB's schema */
	struct cluster_config next; /* the CIB with all changes made */
	struct plan_change *change;
};

/* Exits if the resource or a node does not exist, or if p->prefer names a banned node.
 * in: cfg, small enough for a trial; p, with rsc, policy, prefer and until_ms set.
 * out: p, to be freed with plan_free(). returns: the reason for a refusal, or nullptr. */
const char *plan_make(struct cluster_config *cfg, struct plan *p);
void plan_free(struct plan *p);
/* returns: a location's resource-discovery, or nullptr for the default. */
const char *plan_discovery_of(const xmlNode *constraint);

/* paste.c: simulates a plan as single commands of pcs or crm, in the order of its changes.
 * returns: what these commands would do wrong, such as "would stop web on node1", or nullptr. */
const char *paste_find_harm(struct cluster_config *cfg, const struct plan *p);

#endif
