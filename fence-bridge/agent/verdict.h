/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * fence agent: finds in the status of the local daemon whether a node is dead. Pure. A delivered
 * order does not prove that. Silence alone does not either, because a node that has lost its
 * disks goes on running. Two things prove it: (1) The watchdog of the node has fired: the slot
 * declared it armed, with the time after the last heartbeat at which it fires, and the slot has
 * been silent for so long on more than half of the disks. Only silence that this node has seen in
 * complete reads counts. (2) A later life of the node: another daemon, connected to another
 * corosync process.
 */
#ifndef QARB_FENCE_BRIDGE_AGENT_VERDICT_H
#define QARB_FENCE_BRIDGE_AGENT_VERDICT_H

#include "model/status.h"

enum verdict {
	VERDICT_NO_SLOT = 0, /* the node is on no disk that could be read */
	VERDICT_NEVER,	     /* its daemon never ran */
	VERDICT_LEFT,	     /* its daemon stopped cleanly: no process reads poison there */
	VERDICT_RUNNING,     /* its slot changes */
	VERDICT_SILENT,	     /* and that proves nothing (yet) */
	VERDICT_DEAD,	     /* its watchdog has fired */
	VERDICT_UNSAFE,	     /* silent for as long as unsafe_silence says */
	VERDICT_REBOOTED,    /* a later life */
};

/* One life of a node's daemon. */
struct instance {
	uint64_t incarnation; /* 0: none */
	uint64_t host_life;
};

/* What was seen since the agent began; all zero at first. */
struct verdict_memory {
	struct instance instance; /* the incarnation that is to end */
	bool unconnected;     /* its daemon has not met corosync yet: host_life is an older one */
	bool at_work;	      /* its slot has changed: disks that show another one are older */
	bool was_out;	      /* the node was out of the ring at some time */
	uint64_t seen_on;     /* disks that have shown this life, a bit each */
	uint64_t appeared_ms; /* when a daemon without corosync followed another life; 0: never */
};

struct verdict_evidence {
	bool watchdog_armed;  /* on every disk that could be read and counts */
	uint32_t watchdog_ms; /* the longest */
	uint64_t silent_ms;   /* proven, on more than half of the disks; 0: not at all */
};

/* in: s, a fresh status; node_id; unsafe_ms, silence that counts without a watchdog, 0: none does.
 * in/out: m.  out: evidence, all of it. */
enum verdict verdict_evaluate(const struct arb_status *s, uint32_t node_id,
			      struct verdict_memory *m, uint64_t unsafe_ms,
			      struct verdict_evidence *evidence);

/* Which incarnation may be ordered to end? A daemon that has started since the agent began, and
 * has not met corosync yet, may be of the next life. So it gets some time to show its corosync.
 * in: now_ms, of the last status. returns: an incarnation; 0: none yet. */
uint64_t verdict_poison_target(const struct verdict_memory *m, uint64_t now_ms);

const char *verdict_text(enum verdict v);

#endif
