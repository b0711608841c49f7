/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Admission to the witness: which key a connection has proved, and how long a connection may stay
 * without a session. nbdkit runs each connection in one thread, from accepting to closing it, so
 * "the connection" is always that of the calling thread.
 */
#ifndef QARB_WITNESS_GATE_H
#define QARB_WITNESS_GATE_H

#include <stdio.h>
#include <sys/queue.h>
#include <time.h>

#include "sys/keyfile.h"
#include "witness/session.h"

struct connection {
	TAILQ_ENTRY(connection) link;
	char peer[SESSION_PEER_SIZE]; /* the address, for messages */
	/* What preload.c has learned. */
	bool tried_tls;
	struct keyfile_key key; /* that it has proved; the size is 0 if there is none */

	int fd; /* a duplicate, because nbdkit closes its own descriptor without notice */
	bool closed;
	struct session session;
	atomic_bool admitted; /* the session is open */
	time_t opened_s;
	uint64_t since_ms;   /* without an open session */
	uint32_t generation; /* of the keys that last allowed the session */
	bool doubted;	     /* at the last tick, the keys did not allow the session */
};

/* Other threads reach it through a list, until its own thread ends. */
extern _Thread_local struct connection gate_own;

/* Start the thread that closes silent connections and those with a revoked key.
 * in: tls, whether clients must use it. returns: 0 or an errno. */
int gate_start(bool tls);

/* A client has connected from gate_own.peer.
 * in: fd, its socket, or -1 if that is unknown. returns: whether the connection may go on. */
bool gate_connect(int fd);

/* Open a session if the client's key allows it. returns: the session, even if it is refused. */
struct session *gate_open(const char *export);
void gate_close(void);

/* Print a line for each active session, as witness/service.h describes it. No client can connect
 * meanwhile, so writing to the file must not block. */
void gate_print_sessions(FILE *file);

/* From preload.c: the socket of this thread's last nbdkit_peer_name(), or -1. */
extern _Thread_local int preload_socket;
/* Call this once, before the first connection. returns: whether the plugin was preloaded. */
bool preload_init(void);

#endif
