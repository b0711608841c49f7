/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Accepts connections, and runs the dialogue of each in a thread of its own, because a request may
 * wait for the storage. It closes connections that are silent, slow or too many.
 */
#ifndef QARB_WITNESS_NBD_SERVER_H
#define QARB_WITNESS_NBD_SERVER_H

#include "witness/nbd/dialogue.h"

enum { SERVER_LISTENERS_MAX = 64, SERVER_STACK_SIZE = 256 * 1024 };

struct server_config {
	int listener[SERVER_LISTENERS_MAX];
	uint32_t listener_count;
	const struct channel_login *login; /* nullptr: no TLS */
	const struct dialogue_exports *exports;
	uint32_t patience_ms; /* see struct dialogue */
	/* Of the connections that are not admitted. Beyond that, the oldest of them is closed. */
	uint32_t waiting_max;
	/* Of all connections, until their threads have ended. Beyond that, new ones are refused. */
	uint32_t threads_max;
	/* Any thread may call this for a client that is turned away.
	 * in: text, one line that may quote the client. */
	void (*report)(const char *peer, const char *text);
};

/* Serve until the process ends. The calling thread never waits for a client or an export. */
[[noreturn]] void server_run(const struct server_config *config);

#endif
