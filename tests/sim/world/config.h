/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: each node's corosync.conf: its times and its node list, as of the last reload. */
#ifndef QARB_SIM_CONFIG_H
#define QARB_SIM_CONFIG_H

#include "core/arb.h"

struct node;
struct world;

/* Which times of one node are longer than those of the others. */
enum longer { LONGER_D = 1, LONGER_H = 2, LONGER_T = 4 /* interval, dead_ms and settle_ms */ };

struct conf {
	uint32_t timeout_ms, sync_timeout_ms, hold_ms, poll_ms, interval_ms, dead_ms, settle_ms;
	struct extras extras;		 /* what the daemon has added to the times in corosync */
	uint64_t listed;		 /* by node index */
	uint32_t device_votes, expected; /* votes: of the device, of all */
};

/* returns: n's configuration with some of the times longer; longer: of enum longer. */
struct conf config_times(const struct world *w, const struct node *n, uint32_t longer);
void config_reload(struct world *w, struct node *n, uint32_t longer);
/* n's service has its own hello back, and gives corosync the longer times that the core asks
 * for. */
void config_extras(struct world *w, struct node *n, struct extras extras);
/* The longest time for which n's votequorum counts a yes. */
uint32_t config_counted_ms(const struct node *n);
struct policy config_policy(const struct world *w, const struct node *n);

void config_votes(struct world *w); /* every node takes over the list as it shall be */
struct nodelist config_nodelist(const struct world *w, const struct node *n);
uint32_t config_quorum(const struct world *w, const struct node *n);
/* n's corosync reloads the current node list and notifies its daemon. */
void config_list(struct world *w, struct node *n);

#endif
