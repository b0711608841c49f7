/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Admission to the witness: which key a connection has proved, and how long a connection may stay
 * without a session. nbdkit runs each connection in one thread, from accepting to closing it, so
 * "the connection" is always that of the calling thread.
 */
#ifndef QARB_WITNESS_GATE_H
#define QARB_WITNESS_GATE_H

#include <stdio.h>

#include "sys/keyfile.h"
#include "witness/session.h"

/* What preload.c has learned about the connection. */
struct gate_client {
	char peer[SESSION_PEER_SIZE]; /* the address, for messages */
	bool tried_tls;
	struct keyfile_key key; /* that it has proved; the size is 0 if there is none */
};

/* Start the thread that closes silent connections and those with a revoked key.
 * in: tls, whether clients must use it. returns: 0 or an errno. */
int gate_start(bool tls);

/* A client has connected. The gate forgets it when the thread ends.
 * in: fd, its socket, or -1 if that is unknown. returns: whether the connection may go on. */
bool gate_connect(int fd, const char *peer);

struct gate_client *gate_client(void);

/* Open a session if the client's key allows it. The rest is as for session_open(). */
struct session *gate_open(const char *export, char refusal[SESSION_REFUSAL_SIZE]);
void gate_close(struct session *s);

/* Print a line for each active session, as witness/service.h describes it. No client can connect
 * meanwhile, so writing to the file must not block. */
void gate_print_sessions(FILE *file);

/* From preload.c: the socket of this thread's last nbdkit_peer_name(), or -1. */
extern _Thread_local int preload_socket;
/* Call this once, before the first connection. returns: whether the plugin was preloaded. */
bool preload_init(void);

#endif
