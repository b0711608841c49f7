/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The decider process. Its loop turns the reports of the other processes into the core's events,
 * and carries out the core's actions. After startup it allocates no memory and makes no call that
 * can block. It communicates only through shared memory and eventfds.
 */
#ifndef QARBD_DECIDER_DECIDER_H
#define QARBD_DECIDER_DECIDER_H

#include "core/arb.h"
#include "qarbd/decider/diskio.h"
#include "qarbd/decider/tracer.h"

struct decider {
	struct shm *m;
	struct arb arb;
	struct actions actions;
	struct feed feed;
	uint64_t entropy;
	/* Copies of values in shared memory, and how often each value had changed by then. */
	struct config config;
	struct voter_report voter;
	struct weight_table weights;
	struct bridge_record bridge;
	uint64_t config_count, voter_count, weights_count, bridge_count, fitness_count;
	bool normal_lease; /* the core was configured without the extended lease */
	struct evict_order order[EVICT_ORDERS_MAX]; /* indexed by evict.place; id 0 means free */
	struct evict_orders orders;		    /* as published to the service */
	struct publication published;
	uint64_t report_done;
	struct arb_status status;
	int timer_fd;
	int epoll_fd;
	uint64_t timer_ms;
	struct tracer tracer;
	uint32_t diskio_count;
	struct diskio *diskio; /* one for each arbiter */
};

/* The main loop. Returns when the process must exit. */
void decider_run(struct shm *m);

/* Carry out d->actions. */
void apply_actions(struct decider *d, uint64_t now_ms);

#endif
