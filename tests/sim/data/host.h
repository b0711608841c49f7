/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What a schedule with data needs of a simulator: corosync, qarbd and the arbiter. sim and pairsim
 * each link their own data_host.c. Nodes are indices, and sets of nodes are bits.
 */
#ifndef QARB_DATA_HOST_H
#define QARB_DATA_HOST_H

#include "model/evict.h"
#include "model/report/status.h"
#include "tests/sim/world/random.h"

struct release;

extern const bool host_has_qnetd; /* otherwise it has a witness or a disk */

struct host_view {
	bool corosync, daemon; /* they run */
	bool has_started;      /* qarbd uses the arbiter. After a crash it first watches its slot */
	bool is_previous;      /* qarbd is of the previous release */
	bool has_vote;	       /* it says yes; only with slots */
	/* What votequorum has announced last: */
	uint32_t members;
	bool quorate;
};

enum host_act {
	HOST_POWER_ON, /* corosync and qarbd start */
	HOST_POWER_OFF,
	HOST_CLUSTER_START,
	HOST_CLUSTER_STOP,
	HOST_DAEMON_START,
	HOST_DAEMON_STOP,
	HOST_DAEMON_KILL,
	HOST_ALONE,
};

/* The faults that last. */
struct host_faults {
	uint32_t isolated;  /* these nodes cannot reach the others */
	uint32_t cut;	    /* nor these the arbiter */
	uint32_t read_only; /* qarbd cannot change its files there */
	bool arbiter_is_off;
};

/* The nodes begin without power. in: previous, the release of some nodes, or nullptr. */
void host_open(struct rng *r, uint32_t nodes, const struct release *previous, bool verbose);
void host_close(void);
/* returns: what one of the simulator's own judges has found, or nullptr. */
const char *host_run_until(uint64_t now_ms);
void host_act(uint32_t i, enum host_act act);
void host_set_faults(const struct host_faults *faults);
struct host_view host_view(uint32_t i);
/* returns: false if no decider of this release runs there. */
bool host_status(uint32_t i, struct arb_status *status);
/* The host adds the facts of its files. */
void host_report(uint32_t i, const struct bridge_facts *facts);
void host_report_fenced(uint32_t i, uint32_t target);

#endif
