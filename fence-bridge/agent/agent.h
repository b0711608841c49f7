/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The fence agent's parameters and its requests to qarbd. */
#ifndef QARB_FENCE_BRIDGE_AGENT_AGENT_H
#define QARB_FENCE_BRIDGE_AGENT_AGENT_H

#include "wire/ipcwire.h"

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
RC_MUST_CHECK enum rc options_set(struct agent_options *o, const char *name, const char *value);
/* Parse a "name=value" line of standard input, without its newline. Blank lines and comments are
 * ignored. returns: RC_SYNTAX, or the result of options_set(). */
RC_MUST_CHECK enum rc options_line(struct agent_options *o, const char *line);

/* daemon.c: the fence agent's requests to the local qarbd. Each returns NULL, or one line with the
 * reason for its failure, which is valid until the next request. */

/* Get a fresh status. A stale one is a failure. out: s, on success. */
RC_MUST_CHECK const char *daemon_status(struct ipc_status *s);

/* Have qarbd write a poison order for the node's current incarnation to its own slot. */
RC_MUST_CHECK const char *daemon_poison(uint32_t node_id);

#endif
