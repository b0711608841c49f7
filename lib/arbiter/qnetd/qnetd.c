/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/qnetd/qnetd.h"

#include <errno.h>
#include <gnutls/x509.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "arbiter/qnetd/dial.h"
#include "base/util.h"
#include "sys/clock.h"

enum {
	QNETD_LOOK_MS = 50,	   /* how often a waiting call asks must_end() */
	QNETD_FIRST_LOOKUP_MS = 5, /* how often it looks for the first address */
	/* For each round trip of the greeting. connect_timeout is meant for TCP, and can only
	 * lengthen this time. */
	QNETD_ANSWER_MS = 8000,
	QNETD_TLS_ROUND_TRIPS = 2,
};

void qnetd_close(struct qnetd *q)
{
	if (q->tls != nullptr)
		gnutls_deinit(q->tls);
	dial_reset(&q->fd);
	q->tls = nullptr;
	q->input_size = 0;
	q->sent_certificate = q->certificate_untried = false;
}

int qnetd_detach(struct qnetd *q)
{
	int fd = q->fd;

	q->fd = -1;
	qnetd_close(q);
	return fd;
}

/* returns: RC_IO. */
static enum rc qnetd_fail(struct qnetd *q, enum arbiter_failure failure, const char *text)
{
	qnetd_close(q);
	q->failure = failure;
	(void)snprintf(q->why, sizeof(q->why), "%s", text);
	/* The administrator may replace the certificates. */
	if (failure == FAILURE_BAD_CERTIFICATE && q->credentials != nullptr) {
		nssdb_close(q->credentials);
		q->credentials = nullptr;
	}
	return RC_IO;
}

static bool qnetd_must_end(const struct qnetd *q)
{
	return q->must_end != nullptr && q->must_end(q->context);
}

static uint64_t qnetd_deadline_ms(const struct qnetd *q, uint64_t round_trips)
{
	return clock_now_ms() +
	       round_trips * max_u32(q->config->net.connect_timeout_ms, QNETD_ANSWER_MS);
}

/* Wait a moment for the socket.  returns: RC_OK | RC_IO: it is end_ms | RC_GONE. */
static enum rc qnetd_wait_for(struct qnetd *q, short events, uint64_t end_ms)
{
	if (qnetd_must_end(q)) {
		qnetd_close(q);
		return RC_GONE;
	}
	if (clock_now_ms() >= end_ms)
		return qnetd_fail(q, FAILURE_NO_ANSWER,
				  "no answer in time, although the port is open");
	(void)poll(&(struct pollfd){ .fd = q->fd, .events = events }, 1, QNETD_LOOK_MS);
	return RC_OK;
}

/* ---- TCP ---- */

/* returns: RC_OK | RC_AGAIN | RC_IO. */
static enum rc qnetd_advance_dial(struct qnetd *q, struct dial *d)
{
	const struct net_hosts *hosts = &q->lookup.hosts;
	bool persists = q->on_outage != nullptr;
	struct diagnosis cause;

	if (persists || hosts->count == 0)
		lookup_advance(&q->lookup, q->config->net.host);
	if (hosts->count == 0 && q->lookup.ended_ms == 0) {
		clock_sleep_ms(QNETD_FIRST_LOOKUP_MS);
		return RC_AGAIN;
	}
	dial_follow(d, hosts);
	q->fd = dial_advance(d, QNETD_LOOK_MS, q->address);
	if (q->fd >= 0)
		return RC_OK;
	if (hosts->count == 0)
		cause = (struct diagnosis){ hosts->failure, hosts->why };
	else
		cause = dial_diagnose(d);
	if (cause.failure == FAILURE_NONE)
		return RC_AGAIN;
	if (!persists)
		return qnetd_fail(q, cause.failure, cause.text);
	q->on_outage(q->context, cause.failure, cause.text);
	return RC_AGAIN;
}

static enum rc qnetd_dial(struct qnetd *q)
{
	enum rc rc = RC_AGAIN;
	struct dial d;

	dial_begin(&d, &q->config->net);
	while (rc == RC_AGAIN)
		rc = qnetd_must_end(q) ? RC_GONE : qnetd_advance_dial(q, &d);
	dial_end(&d);
	return rc;
}

/* ---- messages ---- */

/* The server checks this node's certificate only after the handshake, and then hangs up. */
static enum rc qnetd_lost(struct qnetd *q)
{
	if (q->certificate_untried)
		return qnetd_fail(q, FAILURE_BAD_CERTIFICATE,
				  "it does not accept this node's certificate, which may have "
				  "expired, or be for another cluster's name");
	return qnetd_fail(q, FAILURE_NO_ANSWER, "the connection has ended");
}

/* The messages are small and few. If the kernel has no room for one, the line is dead. */
enum rc qnetd_send(struct qnetd *q, const struct qnet_request *request)
{
	uint8_t message[QNETWIRE_SIZE_MAX];
	size_t size = qnetwire_encode(request, message);
	ssize_t sent = q->tls != nullptr ? gnutls_record_send(q->tls, message, size)
					 : send(q->fd, message, size, MSG_NOSIGNAL);

	return sent == (ssize_t)size ? RC_OK : qnetd_lost(q);
}

/* The server uses Nagle's algorithm, so its next message waits until TCP has acknowledged the last
 * one. The kernel would delay that by 40 ms, and forgets this option again. */
static void qnetd_acknowledge(const struct qnetd *q)
{
	int on = 1;

	(void)setsockopt(q->fd, IPPROTO_TCP, TCP_QUICKACK, &on, sizeof(on));
}

/* returns: RC_OK | RC_AGAIN | RC_IO. */
static enum rc qnetd_read(struct qnetd *q)
{
	uint8_t *to = q->input + q->input_size;
	size_t room = sizeof(q->input) - q->input_size;
	ssize_t got = q->tls != nullptr ? gnutls_record_recv(q->tls, to, room)
					: read(q->fd, to, room);

	if (got < 0 && (q->tls != nullptr ? gnutls_error_is_fatal((int)got) == 0
					  : errno == EAGAIN || errno == EINTR))
		return RC_AGAIN;
	if (got <= 0)
		return qnetd_lost(q);
	qnetd_acknowledge(q);
	q->input_size += (size_t)got;
	q->certificate_untried = false;
	return RC_OK;
}

enum rc qnetd_receive(struct qnetd *q, struct qnet_reply *reply)
{
	size_t used = 0;
	enum rc rc;

	while ((rc = qnetwire_decode(q->input, q->input_size, reply, &used)) == RC_AGAIN) {
		rc = qnetd_read(q);
		if (rc != RC_OK)
			return rc;
	}
	if (rc != RC_OK)
		return qnetd_fail(q, FAILURE_NOT_A_WITNESS,
				  "the answer is not that of a corosync-qnetd");
	q->input_size -= used;
	memmove(q->input, q->input + used, q->input_size);
	return RC_OK;
}

/* ---- TLS ---- */

static enum rc qnetd_explain_handshake(struct qnetd *q, int error)
{
	unsigned int status = gnutls_session_get_verify_cert_status(q->tls);
	char text[NET_WHY_SIZE];

	if (error == GNUTLS_E_PULL_ERROR || error == GNUTLS_E_PUSH_ERROR)
		return qnetd_lost(q);
	if (error != GNUTLS_E_CERTIFICATE_VERIFICATION_ERROR)
		(void)snprintf(text, sizeof(text), "TLS has failed: %s", gnutls_strerror(error));
	else if (status == (GNUTLS_CERT_INVALID | GNUTLS_CERT_UNEXPECTED_OWNER))
		(void)snprintf(text, sizeof(text),
			       "its certificate is not for the name '%.255s' (net_nss_qnetd_cn)",
			       q->options.server_name);
	else
		(void)snprintf(
			text, sizeof(text),
			"its certificate is not from the authority in %.255s: it may have been "
			"set up anew",
			q->options.nssdb_dir);
	return qnetd_fail(q, FAILURE_BAD_CERTIFICATE, text);
}

static bool qnetd_is_out_of_date(const gnutls_datum_t *der)
{
	gnutls_x509_crt_t certificate;
	bool out_of_date = false;

	if (gnutls_x509_crt_init(&certificate) < 0)
		return false;
	if (gnutls_x509_crt_import(certificate, der, GNUTLS_X509_FMT_DER) >= 0)
		out_of_date = time(nullptr) < gnutls_x509_crt_get_activation_time(certificate) ||
			      time(nullptr) > gnutls_x509_crt_get_expiration_time(certificate);
	gnutls_x509_crt_deinit(certificate);
	return out_of_date;
}

bool qnetd_certificate_is_out_of_date(const struct qnetd *q)
{
	const gnutls_datum_t *chain;
	unsigned int count = 0;

	if (q->tls == nullptr)
		return false;
	chain = gnutls_certificate_get_peers(q->tls, &count);
	for (unsigned int i = 0; i < count; i++)
		if (qnetd_is_out_of_date(&chain[i]))
			return true;
	return false;
}

static enum rc qnetd_start_tls(struct qnetd *q, bool wants_certificate)
{
	uint64_t end_ms = qnetd_deadline_ms(q, QNETD_TLS_ROUND_TRIPS);
	char why[NET_WHY_SIZE];
	enum rc rc;
	int error;

	if (q->credentials == nullptr && qdevice_options_load(&q->options, why, sizeof(why)))
		q->credentials = nssdb_open(&q->options, wants_certificate, why, sizeof(why));
	if (q->credentials == nullptr)
		return qnetd_fail(q, FAILURE_NO_KEY, why);
	rc = qnetd_send(q, &(struct qnet_request){ .type = QNET_STARTTLS });
	if (rc != RC_OK)
		return rc;
	if (gnutls_init(&q->tls, GNUTLS_CLIENT | GNUTLS_NONBLOCK | GNUTLS_NO_SIGNAL |
					 GNUTLS_NO_TICKETS | GNUTLS_FORCE_CLIENT_CERT) < 0 ||
	    gnutls_set_default_priority(q->tls) < 0 ||
	    gnutls_credentials_set(q->tls, GNUTLS_CRD_CERTIFICATE, q->credentials) < 0)
		return qnetd_fail(q, FAILURE_OTHER, "GnuTLS cannot begin a session");
	/* Like corosync-qdevice, do not let a date or a wrong clock take the vote. */
	gnutls_session_set_verify_cert(q->tls, q->options.server_name,
				       GNUTLS_VERIFY_DISABLE_TIME_CHECKS |
					       GNUTLS_VERIFY_DISABLE_TRUSTED_TIME_CHECKS);
	gnutls_transport_set_int(q->tls, q->fd);
	while ((error = gnutls_handshake(q->tls)) < 0) {
		if (gnutls_error_is_fatal(error))
			return qnetd_explain_handshake(q, error);
		rc = qnetd_wait_for(q, gnutls_record_get_direction(q->tls) ? POLLOUT : POLLIN,
				    end_ms);
		if (rc != RC_OK)
			return rc;
	}
	q->sent_certificate = q->certificate_untried = wants_certificate;
	return RC_OK;
}

enum rc qnetd_ask(struct qnetd *q, const struct qnet_request *request, struct qnet_reply *reply)
{
	uint64_t end_ms = qnetd_deadline_ms(q, 1);
	enum rc rc = qnetd_send(q, request);

	while (rc == RC_OK && (rc = qnetd_receive(q, reply)) == RC_AGAIN)
		rc = qnetd_wait_for(q, POLLIN, end_ms);
	return rc;
}

/* Anyone on the path can say that the server has no TLS. So a node that could check the server must
 * not believe that. It counts as such a node unless its database is certainly missing. */
static bool qnetd_has_certificates(struct qnetd *q)
{
	static const char *const files[] = { "cert9.db", "cert8.db" };
	char why[NET_WHY_SIZE], path[QDEVICE_OPTION_SIZE + sizeof("/cert9.db")];
	const char *dir = q->options.nssdb_dir;
	struct stat st;

	if (!qdevice_options_load(&q->options, why, sizeof(why)))
		return true;
	/* NSS allows the format of the database before its directory. */
	if (strncmp(dir, "sql:", 4) == 0 || strncmp(dir, "dbm:", 4) == 0)
		dir += 4;
	for (size_t i = 0; i < ARRAY_SIZE(files); i++) {
		(void)snprintf(path, sizeof(path), "%s/%s", dir, files[i]);
		if (stat(path, &st) == 0 || errno != ENOENT)
			return true;
	}
	return false;
}

static enum rc qnetd_greet(struct qnetd *q)
{
	enum net_tls own = q->config->net.tls;
	struct qnet_request preinit = { .type = QNET_PREINIT };
	struct qnet_reply reply = {};
	enum rc rc;

	memcpy(preinit.cluster_name, q->config->cluster_name, sizeof(preinit.cluster_name));
	rc = qnetd_ask(q, &preinit, &reply);
	if (rc != RC_OK)
		return rc;
	/* Bytes that came in the clear must not count as sent with TLS. */
	if (reply.type != QNET_PREINIT_REPLY || q->input_size != 0)
		return qnetd_fail(q, FAILURE_NOT_A_WITNESS,
				  "the answer is not that of a corosync-qnetd");
	if (reply.tls == QNET_TLS_OFF && own == NET_TLS_REQUIRED)
		return qnetd_fail(q, FAILURE_TLS_DIFFERS, "it has no TLS, but net.tls is required");
	if (reply.tls == QNET_TLS_OFF && own == NET_TLS_ON && qnetd_has_certificates(q))
		return qnetd_fail(
			q, FAILURE_TLS_DIFFERS,
			"it has no TLS, but this node has certificates: start it with TLS, "
			"or set net.tls to off");
	if (reply.tls == QNET_TLS_REQUIRED && own == NET_TLS_OFF)
		return qnetd_fail(q, FAILURE_TLS_DIFFERS, "it requires TLS, but net.tls is off");
	if (reply.tls == QNET_TLS_OFF || own == NET_TLS_OFF)
		return RC_OK;
	return qnetd_start_tls(q, reply.wants_certificate);
}

enum rc qnetd_open(struct qnetd *q)
{
	enum rc rc;

	qnetd_close(q);
	rc = qnetd_dial(q);
	if (rc == RC_OK)
		rc = qnetd_greet(q);
	if (rc == RC_OK)
		q->failure = FAILURE_NONE;
	return rc;
}
