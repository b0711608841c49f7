/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The steps between a connection to a witness and the first request: the keys are
 * negotiated, and the disk is named. During the negotiation libnbd asks for the answer again and
 * again, without a pause and without an end. So each greeting has its own thread, and a socket on
 * which each read waits.
 */
#ifndef QARB_DISK_HANDSHAKE_H
#define QARB_DISK_HANDSHAKE_H

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>

enum { HANDSHAKE_WHY_SIZE = 400 };

struct nbd_handle;

struct handshake {
	struct nbd_handle *nbd; /* no other thread touches it until handshake_end() */
	pthread_t thread;
	bool begun;
	int fd; /* of its socket as well: libnbd closes its own one when the connection ends */
	int done_fd;
	atomic_bool done;
	char why[HANDSHAKE_WHY_SIZE]; /* why it failed, in the words of libnbd */
};

/* in: nbd, which is connected; done_fd, an eventfd(2), is written to when the greeting is done.
 * returns: false if there is no thread for it. */
bool handshake_begin(struct handshake *g, struct nbd_handle *nbd, int done_fd);

/* End it, whether it is done or not. returns: whether requests can be sent now. */
bool handshake_end(struct handshake *g);

#endif
