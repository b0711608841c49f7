/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The TLS and NBD handshake with a witness. During the TLS handshake libnbd reads from its
 * non-blocking socket in a busy loop, with no timeout. So each handshake runs in its own thread,
 * and the socket is made blocking meanwhile.
 */
#ifndef QARB_DISK_HANDSHAKE_H
#define QARB_DISK_HANDSHAKE_H

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>

#include "sys/certificate.h"

enum { HANDSHAKE_WHY_SIZE = 400 };

struct nbd_handle;

struct handshake {
	struct nbd_handle *nbd; /* no other thread touches it until handshake_end() */
	pthread_t thread;
	bool begun;
	int fd; /* a duplicate: libnbd closes its descriptor when the connection ends */
	int done_fd;
	atomic_bool done;
	struct certificate_check check; /* the caller fills in the names */
	char why[HANDSHAKE_WHY_SIZE];	/* libnbd's error text */
};

/* in: nbd, already connected; done_fd, an eventfd(2) that is signalled when the handshake ends.
 * returns: false if the thread could not be started. */
bool handshake_begin(struct handshake *g, struct nbd_handle *nbd, int done_fd);

/* Abort the handshake if it is still running, and join its thread.
 * returns: whether requests can be sent now. */
bool handshake_end(struct handshake *g);

#endif
