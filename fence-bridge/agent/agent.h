/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The fence agent's parameters, its requests to qarbd, and its verdict. */
#ifndef QARB_FENCE_BRIDGE_AGENT_AGENT_H
#define QARB_FENCE_BRIDGE_AGENT_AGENT_H

#include "wire/ipcwire.h"
#include "model/report/status.h"

/* options.c: the parameters. No I/O. */

enum agent_action {
	AGENT_REBOOT = 0, /* the default */
	AGENT_OFF,
	AGENT_ON,
	AGENT_STATUS,
	AGENT_MONITOR,
	AGENT_LIST,
	AGENT_VALIDATE,
	AGENT_METADATA,
	AGENT_ACTIONS
};

struct agent_options {
	enum agent_action action;
	char plug[NAME_SIZE]; /* node name or node id; may be empty */
	uint32_t power_timeout_s;
	uint32_t unsafe_silence_s; /* 0: never */
	bool verbose;
	char error[256]; /* one line: why a parameter was refused */
};

/* The agent's metadata, in the format of FenceAgentAPI. */
extern const char metadata_xml[];

void options_init(struct agent_options *o);

/* Set a parameter. Unknown names are ignored. returns: RC_OK | RC_BADVALUE. */
enum rc options_set(struct agent_options *o, const char *name, const char *value);
/* Parse a "name=value" line of standard input, without its newline. Blank lines and comments are
 * ignored. returns: RC_SYNTAX, or the result of options_set(). */
enum rc options_line(struct agent_options *o, const char *line);

/* daemon.c: the fence agent's requests to the local qarbd. Each returns nullptr, or one line with
 * the reason for its failure, which is valid until the next request. */

/* Get a fresh status. A stale one is a failure. out: s, on success. */
[[nodiscard]] const char *daemon_status(struct ipc_status *s);

/* Have qarbd write a poison order for the node's current incarnation to its own slot. */
[[nodiscard]] const char *daemon_poison(uint32_t node_id);

/* Is it certain that the node has not been a member since this node's corosync started? */
bool daemon_never_joined(uint32_t node_id);

/* verdict.c: decides from the local daemon's status whether a node is dead. No I/O.
 * A delivered order proves nothing. Neither does silence alone, because a node that has lost its
 * arbiters keeps running. There are three proofs:
 * 1. The node's watchdog has fired. Its slot shows an armed watchdog and its timeout, and this node
 * has seen no change for that long, in complete reads of more than half of the arbiters.
 * 2. The node has rebooted: a new daemon runs there, connected to a corosync of another boot.
 * 3. The machine was shut down. More than half of the arbiters show that, and the node has not been
 * a member since this node's corosync started. A member could run services without a qarbd. */

/* clang-format off */
#define VERDICTS(X) \
	X(VERDICT_NO_SLOT, "no readable arbiter has a slot for it") \
	X(VERDICT_NEVER, "its qarbd never ran") \
	X(VERDICT_LEFT, "its qarbd was shut down cleanly, so nothing there reads the poison") \
	X(VERDICT_RUNNING, "it is running") /* its slot changes */ \
	X(VERDICT_SILENT, "it is silent, which proves nothing yet") \
	X(VERDICT_DEAD, "it is dead: its watchdog has fired, or its machine was shut down") \
	X(VERDICT_UNSAFE, "it has been silent for longer than unsafe_silence") \
	X(VERDICT_REBOOTED, "it has rebooted") /* a later instance is running */
/* clang-format on */
enum verdict { VERDICTS(ROW_ID) };

/* One run of a node's daemon, and the corosync instance that it is connected to. */
struct instance {
	uint64_t incarnation; /* 0: none */
	uint64_t host_life;
};

/* What the agent has seen since it started. Initialise it to zero. */
struct verdict_memory {
	struct instance instance; /* the target: the instance that is to be fenced */
	bool unconnected;	  /* its daemon has no corosync yet; host_life may be outdated */
	bool at_work; /* its slot has changed, so arbiters that show another instance are stale */
	bool never_joined;    /* set by the caller: see the third proof */
	bool was_out;	      /* the node has been outside the membership */
	uint64_t seen_on;     /* bit mask of the arbiters that have shown the target */
	uint64_t appeared_ms; /* when an unconnected daemon replaced the target; 0: never */
};

struct verdict_evidence {
	bool watchdog_armed;  /* on every arbiter that shows the target */
	uint32_t watchdog_ms; /* the longest timeout that they show */
	uint64_t silent_ms;   /* the silence that more than half of the arbiters prove */
};

/* in: s, a fresh status; unsafe_ms, the silence that counts as death without a watchdog, or 0.
 * in, out: m. out: evidence. */
enum verdict verdict_evaluate(const struct arb_status *s, uint32_t node_id,
			      struct verdict_memory *m, uint64_t unsafe_ms,
			      struct verdict_evidence *evidence);

/* Which incarnation may be poisoned? A daemon that started after the agent and has no corosync yet
 * may be the result of a reboot, so it gets some time to connect.
 * in: now_ms, from the last status. returns: the incarnation, or 0 for none yet. */
uint64_t verdict_poison_target(const struct verdict_memory *m, uint64_t now_ms);

const char *verdict_text(enum verdict v);

#endif
