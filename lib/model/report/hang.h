/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the fence bridge reports about members whose Pacemaker hangs. The bridge evicts these by
 * itself, so neither decider sees this. Times are CLOCK_BOOTTIME milliseconds. */
#ifndef QARB_MODEL_REPORT_HANG_H
#define QARB_MODEL_REPORT_HANG_H

#include "model/evict.h"

struct hang_report {
	uint32_t node_id;
	bool lasts;	      /* otherwise only its order is of interest */
	enum evict_gate gate; /* EVICT_GATE_NOT_DUE: only time must pass */
	uint64_t since_ms;    /* the order if there is one, or else the first missed question */
	uint64_t due_ms;
	struct evict_report order; /* its id is 0 if there is none */
};

struct hang_reports {
	uint32_t count;
	struct hang_report item[EVICT_ORDERS_MAX];
};

#endif
