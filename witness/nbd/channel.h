/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The bytes of one connection: a blocking socket, with TLS once the client has asked for it. One
 * thread uses a channel. Other threads may only read `peer` and call channel_cut().
 */
#ifndef QARB_WITNESS_NBD_CHANNEL_H
#define QARB_WITNESS_NBD_CHANNEL_H

#include <stdatomic.h>
#include <stddef.h>

#include "sys/keyfile.h"

enum {
	CHANNEL_PEER_SIZE = 64,
	CHANNEL_WHY_SIZE = 400,
	CHANNEL_INPUT_SIZE = 1024, /* holds the write and the read of a usual round */
};

/* What all clients must prove. It lasts until the process ends. */
struct channel_login;

/* Pre-shared keys.  in: find, which any thread may call; it returns whether the name has a key.
 * out: why, if the result is nullptr. */
struct channel_login *channel_login_by_key(bool (*find)(const char *name, struct keyfile_key *key),
					   char why[CHANNEL_WHY_SIZE]);
/* Certificates of one authority.
 * in: path, of the directory with ca-cert.pem, server-cert.pem, server-key.pem and perhaps
 * ca-crl.pem.  out: why, if the result is nullptr. */
struct channel_login *channel_login_by_certificate(const char *path, char why[CHANNEL_WHY_SIZE]);

struct channel {
	int fd;
	const struct channel_login *login; /* nullptr: the witness runs without TLS */
	char peer[CHANNEL_PEER_SIZE];	   /* the client's address, for messages */
	bool secure;			   /* the client has logged in */
	struct keyfile_key key;		   /* if secure: that it has proved; size 0 without keys */
	char why[CHANNEL_WHY_SIZE]; /* why the login has failed, if that is worth a log line */
	/* Set this before the client learns that it may start TLS. channel_start_tls() clears it.
	 */
	atomic_bool logs_in;
	/* For channel.c. */
	struct gnutls_session_int *tls;
	size_t input_at, input_end;
	uint8_t input[CHANNEL_INPUT_SIZE];
};

/* in: fd, a connected socket, which channel_close() closes.
 * returns: false if the client has already reset the connection. */
bool channel_init(struct channel *c, int fd, const struct channel_login *login);
/* Tell the client that no more data will come, and release TLS. This may wait like a send. */
void channel_finish(struct channel *c);
void channel_close(struct channel *c);

/* These wait as long as it takes.  returns: false if the connection is of no further use. */
bool channel_receive(struct channel *c, void *data, size_t size);
bool channel_send(struct channel *c, const void *data, size_t size);
bool channel_start_tls(struct channel *c);

/* Make the calls above fail, even one that is waiting. A client that logs in gets an alert.
 * returns: false if the client had already reset the connection. */
bool channel_cut(const struct channel *c);

#endif
