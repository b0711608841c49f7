/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The deciding process. One loop turns the reports of the other processes into the core's
 * events, and carries out the core's actions. After its start it allocates nothing and makes no
 * call that can block. The core's state is its own; everything else is shared memory and eventfds.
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
	struct event event; /* the one being stepped */
	struct config config;
	uint64_t entropy;
	/* what was passed to the core */
	uint64_t config_count;
	bool restarted_passed; /* the predecessor's publication */
	bool leave_passed;
	bool brief_passed;
	uint64_t voter_count;
	struct weight_table leases; /* own copy, out of which they lapse */
	uint64_t leases_count;
	uint32_t weight_passed;
	uint64_t fitness_count;
	struct voter_report voter_passed;
	struct voter_report report; /* being compared with it */
	bool view_passed;
	bool device_passed;
	uint64_t bridge_count;
	struct bridge_record bridge_passed;
	struct bridge_record bridge; /* being compared with it */
	uint32_t watchdog_passed;
	struct evict_order order[EVICT_ORDERS_MAX]; /* as the core placed them */
	struct evict_orders orders;		    /* as published to the service */
	struct publication published;
	uint64_t report_done;
	struct arb_status status;
	int timer_fd;
	int epoll_fd;
	uint64_t timer_ms;
	struct tracer tracer;
	uint32_t diskio_count;
	struct diskio *diskio; /* diskio_count of them */
};

/* The process' whole life; returns when it must end. */
void decider_run(struct shm *m);

/* Step the core with d->event and carry out what it asks for. */
void decider_step(struct decider *d);

#endif
