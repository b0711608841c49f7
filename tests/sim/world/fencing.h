/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: fencing.c has the fence bridges, a fencer that fails now and then, and nodes that reboot
 * themselves.  watchdog.c has the watchdog of each node.
 */
#ifndef QARB_SIM_FENCING_H
#define QARB_SIM_FENCING_H

#include "core/arb.h"
#include "rules/feed.h"
#include "tests/sim/world/random.h"

struct ev;
struct node;
struct world;

struct fencing {
	struct rng rng;
	bool maintenance, disabled; /* disabled: stonith-enabled is false */
	bool has_roles;
	uint32_t first_chance; /* of 10000, that a node finds that Pacemaker fences first */
	struct rng first_rng;
	uint64_t managed; /* Pacemaker loses all other nodes as soon as they are silent */
	bool fabric;	  /* fencing succeeds but does not stop the node */
	bool reborn;	  /* a node rebooted itself after everything was healed */
	uint32_t dog_ms;  /* timeout of every node's watchdog; 0: there is none */
};

struct fence {
	struct bridge_record bridge;		    /* what the bridge of this node has reported */
	struct evict_order order[EVICT_ORDERS_MAX]; /* by this node */
	uint64_t order_at[EVICT_ORDERS_MAX];
	uint64_t at;	     /* when this node was last fenced */
	uint32_t count;	     /* how often it was fenced */
	uint64_t cut_off_at; /* when its daemon last reported a lost arbiter */
	bool denies_first;   /* its bridge does not find that Pacemaker fences first */
};

struct dog {
	bool held, armed;
	uint64_t at, due;
};

/* fencing.c */
struct node *fencing_node(struct world *w, uint32_t id); /* nullptr: there is none */
void fencing_policy(struct world *w);
void fencing_start(struct world *w, struct node *n);
void fencing_order(struct world *w, struct node *n, const struct action *a);
void fencing_self(struct world *w, struct node *n, enum self_act act);
void fencing_power_cycle(struct world *w, struct node *t, uint64_t us);
/* n has learnt of its new ring: Pacemaker fences the nodes that are not in it. */
void fencing_ring(struct world *w, struct node *n, uint64_t members);
/* Set what the bridges report about Pacemaker. */
void fencing_allowed(struct world *w, bool maintenance, bool fencing);
/* The fence bridge of n reports what runs there, or reports nothing any more. */
void fencing_report(struct world *w, struct node *n, uint32_t weight, enum unable unable);
void fencing_bridge_gone(struct world *w, struct node *n);
/* From now on, the controller of t answers even while t is silent, or it does not. */
void fencing_set_managed(struct world *w, const struct node *t, bool managed);
void fencing_set_first(struct world *w, struct node *n, bool first);
/* The bridges of the other nodes report that t was fenced. */
void fencing_announce(struct world *w, const struct node *t);
void fencing_event(struct world *w, const struct ev *e);

/* watchdog.c */
void watchdog_alive(struct world *w, struct node *n); /* after each step of the core */
/* The supervisor, which fed the watchdog, does not run any more. */
void watchdog_unfed(struct world *w, struct node *n);
/* clean: the daemon has left cleanly; otherwise its watchdog goes on running. */
void watchdog_daemon_gone(struct node *n, bool clean);
void watchdog_event(struct world *w, const struct ev *e);

#endif
