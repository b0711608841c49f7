/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A connection to a corosync-qnetd. Only qnetd_open() waits. It does not log in, so the server
 * counts no node until the caller sends QNET_INIT.
 */
#ifndef QARB_DISK_QNETD_H
#define QARB_DISK_QNETD_H

#include "disk/nssdb.h"
#include "disk/witness.h"
#include "wire/qnetwire.h"

struct qnetd {
	/* The caller sets these, and `fd` to -1. All else begins as zero. */
	const struct config *config;
	const char *nssdb_dir;
	bool (*must_end)(void *context); /* called while qnetd_open() waits; may be NULL */
	void *context;

	int fd;			      /* -1: not connected */
	enum arbiter_failure failure; /* of the last call that failed */
	char why[WITNESS_WHY_SIZE];
	char address[WITNESS_ADDRESS_SIZE]; /* that the last connection was made to */
	struct witness_hosts hosts;
	uint64_t resolved_ms;
	gnutls_certificate_credentials_t credentials; /* kept until a login fails */
	gnutls_session_t tls;			      /* NULL without TLS */
	bool certificate_untried; /* the server has sent nothing since the handshake */
	uint8_t input[QNETWIRE_SIZE_MAX];
	size_t input_size;
};

/* End the present connection, make a new one, and agree on TLS. This takes at most the configured
 * connect_timeout, and the time that the name service takes.
 * returns: RC_OK | RC_IO | RC_GONE: must_end() was true. Both come with `failure` and `why`. */
RC_MUST_CHECK enum rc qnetd_open(struct qnetd *q);
/* Data that the server has not got yet is dropped. */
void qnetd_close(struct qnetd *q);

/* returns: RC_OK | RC_IO: the connection is closed. */
RC_MUST_CHECK enum rc qnetd_send(struct qnetd *q, const struct qnet_request *request);
/* returns: RC_OK | RC_AGAIN: wait until `fd` is readable | RC_IO: the connection is closed. */
RC_MUST_CHECK enum rc qnetd_receive(struct qnetd *q, struct qnet_reply *reply);

#endif
