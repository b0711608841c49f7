/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a cluster gains by its move to qarb, and which costs of costs.md it accepts with that.
 */
#ifndef QARBCTL_CHANGE_PLAN_GAINS_AND_COSTS_H
#define QARBCTL_CHANGE_PLAN_GAINS_AND_COSTS_H

#include "cib/fencing/fences_first.h"
#include "qarbctl/change/tasks/job.h"
#include "qarbctl/change/plan/expected_times.h"

/* From the death of a node until the others have quorum without it. */
struct gains_and_costs_failover {
	uint64_t least_ms, most_ms;
};

struct gains_and_costs_failover gains_and_costs_failover(const struct node_file *file,
							 const struct expected_times *outlook);

/* How long a node that serves alone keeps quorum without its arbiter. sbd can shorten that. */
uint32_t gains_and_costs_outage_ms(const struct policy *p);

/* Whether cold_start bars a node with older data. With a qnetd, that needs promoted roles. */
bool gains_and_costs_knows_last(const struct policy *p, const struct fences_first *fence);

/* Both print only what the job brings that is new, such as qarb, a witness or evictions. */
/* Print what every plan has: the costs that call for an action. */
void gains_and_costs_print_advice(const struct job *job);
/* Print the gains and the other costs. */
void gains_and_costs_print_all(const struct job *job);

#endif
