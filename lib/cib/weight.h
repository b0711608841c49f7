/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Counts and weighs the services that run on a node. No I/O. */
#ifndef QARB_CIB_WEIGHT_H
#define QARB_CIB_WEIGHT_H

#include "cib/services.h"

/* What all services of a cluster together mean for each node. */
struct cibweight_scale {
	const struct cibservices_cluster *c;
	int top_role_priority;	   /* the highest priority of a promoted role */
	int started_priority_sum;  /* of all instances of the other services */
	bool priorities;	   /* a service has a positive priority */
	bool all_count;		   /* a service without a priority weighs 1 all the same */
	const xmlNode *tie_winner; /* the node_state that weighs 1 more, or nullptr */
	bool unmanaged;		   /* some service would keep running if Pacemaker stopped */
};

struct cibweight_load {
	bool probed;		      /* the node has a history */
	bool failed;		      /* an operation with on-fail=standby has failed */
	bool active;		      /* a resource runs there, even if it is no service */
	bool borrows_data;	      /* a primary there has a cibscore_data_source() */
	uint32_t running;	      /* services, also on its remote and guest nodes */
	uint32_t unmanaged, tolerant; /* how many are unmanaged, or have allow-unhealthy-nodes */
	uint32_t weight;	      /* the sum of their weights, at most UINT32_MAX */
	uint32_t weightless;	      /* how many services weigh nothing */
	uint32_t divisor;	      /* the greatest common divisor of their priorities */
};

/* The result is valid as long as c. */
struct cibweight_scale cibweight_scale_of(const struct cibservices_cluster *c);
/* in: rsc, any element. returns: its weight when it runs; -1 if it is not a service. A promoted
 * role weighs more while another node may not be promoted: only cibweight_of_node() knows that. */
int cibweight_of_service(const struct cibweight_scale *s, const xmlNode *rsc);
/* in: state, the node's <node_state>, or nullptr. */
struct cibweight_load cibweight_of_node(const struct cibweight_scale *s, const xmlNode *state);

#endif
