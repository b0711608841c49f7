/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "disk/qnetd.h"

#include <errno.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/util.h"
#include "disk/diagnose.h"
#include "sys/clock.h"

enum {
	QNETD_LOOK_MS = 50,	  /* how often a waiting call asks must_end() */
	QNETD_AGAIN_MS = 500,	  /* the kernel would repeat its first packet only after seconds */
	QNETD_RESOLVE_MS = 10000, /* the name service may hang, so known addresses come first */
	/* Attempt i is for address i / 2. The first of the two stays, for a line that is slow. */
	QNETD_ATTEMPTS_MAX = 2 * WITNESS_ADDRESSES_MAX,
};

static void qnetd_reset(int fd)
{
	static const struct linger none = { .l_onoff = 1, .l_linger = 0 };

	if (fd < 0)
		return;
	(void)setsockopt(fd, SOL_SOCKET, SO_LINGER, &none, sizeof(none));
	(void)close(fd);
}

void qnetd_close(struct qnetd *q)
{
	if (q->tls != NULL)
		gnutls_deinit(q->tls);
	qnetd_reset(q->fd);
	q->tls = NULL;
	q->fd = -1;
	q->input_size = 0;
	q->certificate_untried = false;
}

/* returns: RC_IO. */
static enum rc qnetd_fail(struct qnetd *q, enum arbiter_failure failure, const char *text)
{
	qnetd_close(q);
	q->failure = failure;
	(void)snprintf(q->why, sizeof(q->why), "%s", text);
	/* The administrator may replace the certificates. */
	if (failure == FAILURE_BAD_CERTIFICATE && q->credentials != NULL) {
		nssdb_close(q->credentials);
		q->credentials = NULL;
	}
	return RC_IO;
}

/* Wait a moment for these descriptors.  returns: RC_OK | RC_IO: it is end_ms | RC_GONE. */
static enum rc qnetd_wait(struct qnetd *q, struct pollfd *p, size_t count, uint64_t end_ms)
{
	bool ends = q->must_end != NULL && q->must_end(q->context);

	if (!ends && clock_now_ms() < end_ms) {
		(void)poll(p, count, QNETD_LOOK_MS);
		return RC_OK;
	}
	(void)qnetd_fail(q, FAILURE_NO_ANSWER,
			 q->fd < 0 ? diagnose_connect("", ETIMEDOUT).text
				   : "no answer in time, although the port is open");
	return ends ? RC_GONE : RC_IO;
}

static enum rc qnetd_wait_for(struct qnetd *q, short events, uint64_t end_ms)
{
	return qnetd_wait(q, &(struct pollfd){ .fd = q->fd, .events = events }, 1, end_ms);
}

/* ---- TCP ---- */

struct dial {
	struct pollfd attempt[QNETD_ATTEMPTS_MAX];
	int error[WITNESS_ADDRESSES_MAX]; /* why an address was given up, or 0 */
};

static enum rc qnetd_resolve(struct qnetd *q)
{
	struct witness_address a = { .host_count = 1 };

	if (q->hosts.count != 0 &&
	    (q->failure == FAILURE_NONE || clock_now_ms() < q->resolved_ms + QNETD_RESOLVE_MS))
		return RC_OK;
	(void)snprintf(a.host[0], sizeof(a.host[0]), "%s", q->config->net.host);
	witness_resolve(&a, &q->hosts);
	q->resolved_ms = clock_now_ms();
	return q->hosts.count != 0 ? RC_OK : qnetd_fail(q, q->hosts.failure, q->hosts.why);
}

static void dial_begin(const struct qnetd *q, struct dial *d, uint32_t i)
{
	static const int families[] = { [0] = AF_UNSPEC, [4] = AF_INET, [6] = AF_INET6 };
	const struct addrinfo hints = { .ai_family = families[q->config->net.ip_version],
					.ai_socktype = SOCK_STREAM,
					.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV };
	struct pollfd *p = &d->attempt[i];
	struct addrinfo *to = NULL;
	char port[16];

	qnetd_reset(p->fd);
	p->fd = -1;
	(void)snprintf(port, sizeof(port), "%u", q->config->net.port);
	if (getaddrinfo(q->hosts.address[i / 2], port, &hints, &to) != 0) {
		d->error[i / 2] = EAFNOSUPPORT;
		return;
	}
	p->fd = socket(to->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	if (p->fd < 0 || (connect(p->fd, to->ai_addr, to->ai_addrlen) != 0 && errno != EINPROGRESS))
		d->error[i / 2] = errno;
	freeaddrinfo(to);
}

/* Take the first attempt that has succeeded, and drop those that have failed.
 * returns: whether any is still under way. */
static bool dial_collect(struct qnetd *q, struct dial *d)
{
	bool under_way = false;

	for (uint32_t i = 0; i < 2 * q->hosts.count && q->fd < 0; i++) {
		struct pollfd *p = &d->attempt[i];
		int *error = &d->error[i / 2];

		if (*error == 0 && p->revents != 0)
			(void)getsockopt(p->fd, SOL_SOCKET, SO_ERROR, error,
					 &(socklen_t){ sizeof(*error) });
		if (*error != 0) {
			qnetd_reset(p->fd);
			p->fd = -1;
		} else if (p->revents != 0) {
			memcpy(q->address, q->hosts.address[i / 2], sizeof(q->address));
			q->fd = p->fd;
			p->fd = -1;
		}
		under_way = under_way || p->fd >= 0;
	}
	return under_way;
}

/* Report the first address of a family that may be used, so that the text stays the same. */
static enum rc dial_explain(struct qnetd *q, const struct dial *d)
{
	for (uint32_t i = 0; i < q->hosts.count; i++) {
		struct diagnosis cause = diagnose_connect(q->hosts.address[i], d->error[i]);

		if (cause.failure == FAILURE_NOT_LISTENING)
			cause.text = "connection refused, so no corosync-qnetd is listening";
		if (d->error[i] != EAFNOSUPPORT)
			return qnetd_fail(q, cause.failure, cause.text);
	}
	return qnetd_fail(q, FAILURE_NO_NAME,
			  "the host has no address that force_ip_version and this node allow");
}

/* Try all addresses at once, and keep the one that answers first. */
static enum rc qnetd_dial(struct qnetd *q, uint64_t end_ms)
{
	const int on = 1;
	uint64_t again_ms = clock_now_ms() + QNETD_AGAIN_MS;
	struct dial d = { .error = { 0 } };
	enum rc rc = RC_OK;

	for (uint32_t i = 0; i < QNETD_ATTEMPTS_MAX; i++)
		d.attempt[i] = (struct pollfd){ .fd = -1, .events = POLLOUT };
	for (uint32_t i = 0; i < q->hosts.count; i++)
		dial_begin(q, &d, 2 * i);
	while (rc == RC_OK && dial_collect(q, &d) && q->fd < 0) {
		if (clock_now_ms() >= again_ms) {
			again_ms = clock_now_ms() + QNETD_AGAIN_MS;
			for (uint32_t i = 0; i < q->hosts.count; i++)
				if (d.error[i] == 0)
					dial_begin(q, &d, 2 * i + 1);
		}
		rc = qnetd_wait(q, d.attempt, QNETD_ATTEMPTS_MAX, end_ms);
	}
	for (uint32_t i = 0; i < QNETD_ATTEMPTS_MAX; i++)
		qnetd_reset(d.attempt[i].fd);
	if (rc != RC_OK)
		return rc;
	if (q->fd < 0)
		return dial_explain(q, &d);
	(void)setsockopt(q->fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof(on));
	return RC_OK;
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
	ssize_t sent = q->tls != NULL ? gnutls_record_send(q->tls, message, size)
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
	ssize_t got = q->tls != NULL ? gnutls_record_recv(q->tls, to, room) : read(q->fd, to, room);

	if (got < 0 && (q->tls != NULL ? gnutls_error_is_fatal((int)got) == 0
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
	char text[WITNESS_WHY_SIZE];

	if (error == GNUTLS_E_PULL_ERROR || error == GNUTLS_E_PUSH_ERROR)
		return qnetd_lost(q);
	if (error != GNUTLS_E_CERTIFICATE_VERIFICATION_ERROR)
		(void)snprintf(text, sizeof(text), "TLS has failed: %s", gnutls_strerror(error));
	else if (status & (GNUTLS_CERT_EXPIRED | GNUTLS_CERT_NOT_ACTIVATED))
		(void)snprintf(text, sizeof(text),
			       "its certificate has expired, or this node's clock is wrong");
	else
		(void)snprintf(text, sizeof(text),
			       "its certificate is not from the authority in %s: it may have been "
			       "set up anew",
			       q->nssdb_dir);
	return qnetd_fail(q, FAILURE_BAD_CERTIFICATE, text);
}

static enum rc qnetd_start_tls(struct qnetd *q, bool wants_certificate, uint64_t end_ms)
{
	char why[WITNESS_WHY_SIZE];
	enum rc rc;
	int error;

	if (q->credentials == NULL)
		q->credentials = nssdb_open(q->nssdb_dir, wants_certificate, why, sizeof(why));
	if (q->credentials == NULL)
		return qnetd_fail(q, FAILURE_NO_KEY, why);
	rc = qnetd_send(q, &(struct qnet_request){ .type = QNET_STARTTLS });
	if (rc != RC_OK)
		return rc;
	if (gnutls_init(&q->tls, GNUTLS_CLIENT | GNUTLS_NONBLOCK | GNUTLS_NO_SIGNAL |
					 GNUTLS_NO_TICKETS | GNUTLS_FORCE_CLIENT_CERT) < 0 ||
	    gnutls_set_default_priority(q->tls) < 0 ||
	    gnutls_credentials_set(q->tls, GNUTLS_CRD_CERTIFICATE, q->credentials) < 0)
		return qnetd_fail(q, FAILURE_OTHER, "GnuTLS cannot begin a session");
	gnutls_session_set_verify_cert(q->tls, NSSDB_SERVER_NAME, 0);
	gnutls_transport_set_int(q->tls, q->fd);
	while ((error = gnutls_handshake(q->tls)) < 0) {
		if (gnutls_error_is_fatal(error))
			return qnetd_explain_handshake(q, error);
		rc = qnetd_wait_for(q, gnutls_record_get_direction(q->tls) ? POLLOUT : POLLIN,
				    end_ms);
		if (rc != RC_OK)
			return rc;
	}
	q->certificate_untried = wants_certificate;
	return RC_OK;
}

static enum rc qnetd_greet(struct qnetd *q, uint64_t end_ms)
{
	enum net_tls own = q->config->net.tls;
	struct qnet_request preinit = { .type = QNET_PREINIT };
	struct qnet_reply reply = { 0 };
	enum rc rc;

	memcpy(preinit.cluster_name, q->config->cluster_name, sizeof(preinit.cluster_name));
	rc = qnetd_send(q, &preinit);
	while (rc == RC_OK && (rc = qnetd_receive(q, &reply)) == RC_AGAIN)
		rc = qnetd_wait_for(q, POLLIN, end_ms);
	if (rc != RC_OK)
		return rc;
	/* Bytes that came in the clear must not count as sent with TLS. */
	if (reply.type != QNET_PREINIT_REPLY || q->input_size != 0)
		return qnetd_fail(q, FAILURE_NOT_A_WITNESS,
				  "the answer is not that of a corosync-qnetd");
	if (reply.tls == QNET_TLS_OFF && own == NET_TLS_REQUIRED)
		return qnetd_fail(q, FAILURE_TLS_DIFFERS, "it has no TLS, but net.tls is required");
	if (reply.tls == QNET_TLS_REQUIRED && own == NET_TLS_OFF)
		return qnetd_fail(q, FAILURE_TLS_DIFFERS, "it requires TLS, but net.tls is off");
	if (reply.tls == QNET_TLS_OFF || own == NET_TLS_OFF)
		return RC_OK;
	return qnetd_start_tls(q, reply.wants_certificate, end_ms);
}

enum rc qnetd_open(struct qnetd *q)
{
	uint64_t end_ms;
	enum rc rc;

	qnetd_close(q);
	rc = qnetd_resolve(q);
	end_ms = clock_now_ms() + q->config->net.connect_timeout_ms;
	if (rc == RC_OK)
		rc = qnetd_dial(q, end_ms);
	if (rc == RC_OK)
		rc = qnetd_greet(q, end_ms);
	if (rc == RC_OK)
		q->failure = FAILURE_NONE;
	return rc;
}
