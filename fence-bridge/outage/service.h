/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Turns the states of one service into lines about its runs and outages. */
#ifndef QARB_FENCE_BRIDGE_OUTAGE_SERVICE_H
#define QARB_FENCE_BRIDGE_OUTAGE_SERVICE_H

#include "fence-bridge/outage/look.h"
#include "wire/outagewire.h"

/* Pacemaker begins a move within this time of an order or of a failure. */
enum { SERVICE_REACTION_MS = 30000 };

struct service {
	/* Its last line, of the type RUN or DOWN. While it runs, `at` is when that was last known.
	 */
	struct outage_line line;
	struct outage_total total[OUTAGE_CLASS_COUNT];
	bool watched;	      /* without a hole since its last clear state */
	bool unsure;	      /* the last look did not show it running */
	bool counts;	      /* it is certainly down */
	bool leaving;	      /* its host shuts down */
	uint64_t since_ms;    /* when its run began; 0: not seen */
	uint64_t managed_ms;  /* when its last time in maintenance ended, or 0 */
	struct sight_run run; /* of the last look that showed it running, without `host` */
	uint64_t down_nodes;  /* of the last look */
	uint64_t round;	      /* the last look that found it configured */
};

/* What is the same for all services of one look. */
struct service_moment {
	const struct look *look;
	struct outage_time at;
	uint64_t late_ms;   /* a change of the CIB can be so old when it is seen */
	bool ordered;	    /* an administrator has just moved a resource */
	uint64_t failed_ms; /* when the last outage by a failure began, of any service; or 0 */
	/* By index of qarbd's answer: the last questions that a controller has missed. */
	const struct contact *missed;
};

/* Is it away because of a failure? */
bool service_is_failing(const struct service *s);
void service_follow(struct service *s, const xmlNode *rsc, const struct service_moment *m);
/* The CIB is gone, or the bridge ends. */
void service_stop_watching(struct service *s, const struct outage_time *at);

#endif
