/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A connection to a corosync-qnetd. Only qnetd_open() and qnetd_ask() wait. The server
 * counts no node until the caller sends QNET_INIT.
 */
#ifndef QARB_ARBITER_QNETD_QNETD_H
#define QARB_ARBITER_QNETD_QNETD_H

#include "arbiter/net/lookup.h"
#include "arbiter/qnetd/nssdb.h"
#include "wire/qnetwire.h"

struct qnetd {
	/* The caller sets these, and `fd` to -1. All else begins as zero. */
	const struct config *config;
	bool (*must_end)(void *context); /* called while qnetd_open() waits; may be nullptr */
	/* With this function, qnetd_open() does not fail while the server cannot be reached. It
	 * reports the cause again and again, goes on trying, and follows a changed address. A
	 * thread may then use this struct until the process ends. */
	void (*on_outage)(void *context, enum arbiter_failure failure, const char *why);
	void *context;

	int fd;			      /* -1: not connected */
	enum arbiter_failure failure; /* of the last call that failed */
	char why[NET_WHY_SIZE];
	char address[NET_ADDRESS_SIZE]; /* that the last connection was made to */
	struct lookup lookup;
	struct qdevice_options options;		      /* read with the credentials */
	gnutls_certificate_credentials_t credentials; /* kept until a login fails */
	gnutls_session_t tls;			      /* nullptr without TLS */
	bool sent_certificate;
	bool certificate_untried; /* the server has sent nothing since the handshake */
	uint8_t input[QNETWIRE_SIZE_MAX];
	size_t input_size;
};

/* End the present connection, make a new one, and agree on TLS.
 * returns: RC_OK | RC_IO, with `failure` and `why` | RC_GONE: must_end() was true. */
enum rc qnetd_open(struct qnetd *q);
/* Whether a certificate that the server has sent has expired, or is not valid yet. */
bool qnetd_certificate_is_out_of_date(const struct qnetd *q);
/* Data that the server has not got yet is dropped. */
void qnetd_close(struct qnetd *q);
/* Forget the connection without ending it.  returns: its socket, for dial_reset(). */
int qnetd_detach(struct qnetd *q);

/* returns: RC_OK | RC_IO: the connection is closed. */
enum rc qnetd_send(struct qnetd *q, const struct qnet_request *request);
/* returns: RC_OK | RC_AGAIN: wait until `fd` is readable | RC_IO: the connection is closed. */
enum rc qnetd_receive(struct qnetd *q, struct qnet_reply *reply);
/* Send a request, and wait for the next message.  returns: as qnetd_open(). */
enum rc qnetd_ask(struct qnetd *q, const struct qnet_request *request, struct qnet_reply *reply);

#endif
