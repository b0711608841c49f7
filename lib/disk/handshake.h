/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * shell: the steps between a connection to a witness and the first request: the keys are
 * negotiated, and the disk is named. During the negotiation libnbd asks for the answer again and
 * again, without a pause and without an end. So each greeting has its own thread, and a socket on
 * which each read waits.
 */
#ifndef QARB_DISK_HANDSHAKE_H
#define QARB_DISK_HANDSHAKE_H

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>

enum { GREETING_WHY_SIZE = 400 };

struct nbd_handle;

struct greeting {
	struct nbd_handle *nbd; /* no other thread touches it until greeting_end() */
	pthread_t thread;
	bool begun;
	int fd; /* of its socket as well: libnbd closes its own one when the connection ends */
	int done_fd;
	atomic_bool done;
	char why[GREETING_WHY_SIZE]; /* why it failed, in the words of libnbd */
};

/* in: nbd, which is connected; done_fd, an eventfd(2), is written to when the greeting is done.
 * returns: false if there is no thread for it. */
bool greeting_begin(struct greeting *g, struct nbd_handle *nbd, int done_fd);

/* End it, whether it is done or not. returns: whether requests can be sent now. */
bool greeting_end(struct greeting *g);

#endif
