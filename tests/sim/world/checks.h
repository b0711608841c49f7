/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: the checks of a node, which run again when its decider asks for that. */
#ifndef QARB_SIM_CHECKS_H
#define QARB_SIM_CHECKS_H

#include "model/fitness.h"

struct ev;
struct node;
struct world;

enum cables { CABLES_PLUGGED, CABLES_LINKS_DOWN, CABLES_UNPLUGGED, CABLES_COUNT };
extern const char *const cables_name[CABLES_COUNT];

struct node_checks {
	enum cables cables;
	bool clientless; /* a run fails if it begins while the network is split */
	bool hang;	 /* no run ends */
	bool none;	 /* the node's corosync.conf has no checks yet */
	bool gathers;	 /* the service has reported a lost token */
	bool will_fail, failed;
	uint64_t asked_ms, answered_ms;
	uint64_t ends_at;
};

/* For a random schedule: how long a run takes, and which nodes lose their clients in a split. */
void checks_draw(struct world *w);
void checks_start(struct world *w, struct node *n); /* corosync has started */
void checks_step(struct world *w, struct node *n, const struct ev *e);
void checks_set_cables(struct world *w, struct node *n, enum cables cables);
struct fitness checks_fitness(const struct world *w, const struct node *n);

#endif
