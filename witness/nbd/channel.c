/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/nbd/channel.h"

#include <errno.h>
#include <gnutls/gnutls.h>
#include <limits.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/util.h"

#define SAY(why, ...) (void)snprintf(why, CHANNEL_WHY_SIZE, __VA_ARGS__)

/* What a client that has proved nothing may make GnuTLS keep. A chain of certificates fits. */
enum { CHANNEL_HANDSHAKE_MAX = 48 * 1024 };

struct channel_login {
	gnutls_priority_t priority;
	/* Either the first two are set, or the last one. */
	bool (*find)(const char *name, struct keyfile_key *key);
	gnutls_psk_server_credentials_t keys;
	gnutls_certificate_credentials_t certificates;
};

/* ---- the socket ---- */

/* An IPv4 client of an IPv6 socket is shown with its IPv4 address.
 * returns: whether the client is still connected. */
static bool name_peer(int fd, char text[CHANNEL_PEER_SIZE])
{
	struct sockaddr_storage peer = {};
	socklen_t size = sizeof(peer);
	char host[CHANNEL_PEER_SIZE - 8];
	char port[6];

	if (getpeername(fd, (struct sockaddr *)&peer, &size) != 0)
		return false;
	if (peer.ss_family == AF_UNIX ||
	    getnameinfo((struct sockaddr *)&peer, size, host, sizeof(host), port, sizeof(port),
			NI_NUMERICHOST | NI_NUMERICSERV) != 0)
		(void)snprintf(text, CHANNEL_PEER_SIZE, "local");
	else if (strchr(host, '.') != nullptr && strchr(host, '%') == nullptr)
		(void)snprintf(text, CHANNEL_PEER_SIZE, "%s:%s",
			       peer.ss_family == AF_INET6 ? strrchr(host, ':') + 1 : host, port);
	else
		(void)snprintf(text, CHANNEL_PEER_SIZE, "[%s]:%s", host, port);
	return true;
}

bool channel_init(struct channel *c, int fd, const struct channel_login *login)
{
	*c = (struct channel){ .fd = fd, .login = login };
	return name_peer(fd, c->peer);
}

/* As recv(2). A round has three records, and GnuTLS asks for each in two parts. So read ahead.
 * Bytes that came before the start of TLS also pass through GnuTLS, which rejects them. */
static ssize_t pull(void *channel, void *data, size_t size)
{
	struct channel *c = channel;

	if (c->input_at == c->input_end) {
		ssize_t n;

		if (size >= sizeof(c->input))
			return recv(c->fd, data, size, 0);
		n = recv(c->fd, c->input, sizeof(c->input), 0);
		if (n <= 0)
			return n;
		c->input_at = 0;
		c->input_end = (size_t)n;
	}
	size = (size_t)min_u64(size, c->input_end - c->input_at);
	memcpy(data, c->input + c->input_at, size);
	c->input_at += size;
	return (ssize_t)size;
}

/* GnuTLS has no timeouts here, because channel_cut() ends every wait. */
static int pull_is_ready(void *, unsigned int)
{
	return 1;
}

/* As sendmsg(2). A flight of the handshake leaves in one segment. */
static ssize_t push(void *channel, const giovec_t *parts, int count)
{
	const struct channel *c = channel;
	struct msghdr message = { .msg_iov = (struct iovec *)(uintptr_t)parts };

	message.msg_iovlen = (typeof(message.msg_iovlen))count;
	return sendmsg(c->fd, &message, MSG_NOSIGNAL);
}

/* in: result, of a call that has moved no bytes. */
static bool may_repeat(const struct channel *c, ssize_t result)
{
	if (c->secure)
		return result == GNUTLS_E_INTERRUPTED || result == GNUTLS_E_AGAIN;
	return result < 0 && errno == EINTR;
}

bool channel_receive(struct channel *c, void *data, size_t size)
{
	for (size_t done = 0; done < size;) {
		uint8_t *at = (uint8_t *)data + done;
		ssize_t n = c->secure ? gnutls_record_recv(c->tls, at, size - done)
				      : pull(c, at, size - done);

		if (n > 0)
			done += (size_t)n;
		else if (!may_repeat(c, n))
			return false;
	}
	return true;
}

bool channel_send(struct channel *c, const void *data, size_t size)
{
	for (size_t done = 0; done < size;) {
		const uint8_t *at = (const uint8_t *)data + done;
		ssize_t n = c->secure ? gnutls_record_send(c->tls, at, size - done)
				      : send(c->fd, at, size - done, MSG_NOSIGNAL);

		if (n > 0)
			done += (size_t)n;
		else if (!may_repeat(c, n))
			return false;
	}
	return true;
}

/* To a node, a silent end of the login means that its key is wrong. This works without GnuTLS,
 * which needs memory to send an alert, and belongs to the thread of the client. */
static void give_up_login(const struct channel *c)
{
	/* A record of the type alert, with two bytes (RFC 8446, 5.1). */
	static const uint8_t alert[] = { 21, 3, 3, 0, 2, GNUTLS_AL_FATAL, GNUTLS_A_INTERNAL_ERROR };

	(void)send(c->fd, alert, sizeof(alert), MSG_NOSIGNAL | MSG_DONTWAIT);
}

bool channel_cut(const struct channel *c)
{
	if (c->logs_in)
		give_up_login(c);
	return shutdown(c->fd, SHUT_RDWR) == 0;
}

/* After a failed login no alert is sent, except by give_up_login(). Nodes tell its cause from
 * the step at which the witness hangs up (lib/arbiter/witness/diagnose_login.c). */
void channel_finish(struct channel *c)
{
	if (c->secure)
		(void)gnutls_bye(c->tls, GNUTLS_SHUT_WR);
	if (c->tls != nullptr)
		gnutls_deinit(c->tls);
	c->tls = nullptr;
	c->secure = false;
}

void channel_close(struct channel *c)
{
	(void)close(c->fd);
	explicit_bzero(&c->key, sizeof(c->key));
}

/* ---- logging in ---- */

/* Until the handshake has ended, the channel's key is only the one that the client named last. */
static int look_up(gnutls_session_t tls, const char *name, gnutls_datum_t *secret)
{
	struct channel *c = gnutls_transport_get_ptr(tls);

	if (!c->login->find(name, &c->key)) {
		c->key.size = 0;
		SAY(c->why,
		    "refused: unknown key '%.64s': it was revoked, or belongs to another witness",
		    name);
		return -1;
	}
	secret->size = c->key.size;
	secret->data = gnutls_malloc(secret->size);
	if (secret->data == nullptr)
		return -1;
	memcpy(secret->data, c->key.secret, secret->size);
	return 0;
}

/* A client can name several keys. Accept only the one that GnuTLS has verified. */
static bool has_proved_key(const struct channel *c)
{
	const char *proved = gnutls_psk_server_get_username(c->tls);

	return proved != nullptr && c->key.size != 0 && strcmp(proved, c->key.name) == 0;
}

static void explain_failure(struct channel *c, int error)
{
	bool by_key = c->login->keys != nullptr;
	bool left = error == GNUTLS_E_PREMATURE_TERMINATION || error == GNUTLS_E_PULL_ERROR ||
		    error == GNUTLS_E_PUSH_ERROR;
	gnutls_datum_t text;

	/* A node gives up attempts that it no longer needs, and look_up() has its own message. */
	if (c->why[0] != 0 || (by_key && left))
		return;
	if (left) {
		SAY(c->why, "the client has left during the TLS handshake: it may not trust this "
			    "witness's certificate, or may have a pre-shared key");
	} else if (c->key.size != 0 && (error == GNUTLS_E_RECEIVED_ILLEGAL_PARAMETER ||
					error == GNUTLS_E_DECRYPTION_FAILED)) {
		SAY(c->why, "refused: wrong key: it differs from this witness's '%s'", c->key.name);
	} else if (error == GNUTLS_E_CERTIFICATE_VERIFICATION_ERROR &&
		   gnutls_certificate_verification_status_print(
			   gnutls_session_get_verify_cert_status(c->tls), GNUTLS_CRT_X509, &text,
			   0) == 0) {
		SAY(c->why, "refused: %s", (const char *)text.data);
		gnutls_free(text.data);
	} else {
		SAY(c->why, "refused: this witness needs TLS with %s: %s",
		    by_key ? "a pre-shared key" : "a certificate from its authority",
		    gnutls_strerror(error));
	}
}

/* returns: 0, or an error of GnuTLS. */
static int prepare_tls(struct channel *c)
{
	gnutls_session_t tls;
	int error = gnutls_init(&tls, GNUTLS_SERVER);

	if (error != 0)
		return error;
	c->tls = tls;
	gnutls_transport_set_ptr(tls, c);
	gnutls_transport_set_pull_function(tls, pull);
	gnutls_transport_set_pull_timeout_function(tls, pull_is_ready);
	gnutls_transport_set_vec_push_function(tls, push);
	gnutls_handshake_set_timeout(tls, 0);
	gnutls_handshake_set_max_packet_length(tls, CHANNEL_HANDSHAKE_MAX);
	error = gnutls_priority_set(tls, c->login->priority);
	if (error != 0)
		return error;
	if (c->login->keys != nullptr)
		return gnutls_credentials_set(tls, GNUTLS_CRD_PSK, c->login->keys);
	gnutls_certificate_server_set_request(tls, GNUTLS_CERT_REQUIRE);
	gnutls_session_set_verify_cert(tls, nullptr, 0);
	return gnutls_credentials_set(tls, GNUTLS_CRD_CERTIFICATE, c->login->certificates);
}

bool channel_start_tls(struct channel *c)
{
	int error;

	errno = 0;
	error = prepare_tls(c);
	if (error == 0) {
		do
			error = gnutls_handshake(c->tls);
		while (error != 0 && !gnutls_error_is_fatal(error));
	}
	if (error == 0 && c->login->keys != nullptr && !has_proved_key(c))
		error = GNUTLS_E_INSUFFICIENT_CREDENTIALS;
	/* GnuTLS turns some failed allocations into other errors. */
	if (error == GNUTLS_E_MEMORY_ERROR || (error != 0 && errno == ENOMEM && c->why[0] == 0)) {
		SAY(c->why, "refused: the witness is out of memory");
		give_up_login(c);
	} else if (error != 0) {
		explain_failure(c, error);
	}
	c->logs_in = false;
	c->secure = error == 0;
	return c->secure;
}

/* ---- what clients must prove ---- */

/* in: login, without its priority; ciphers, in addition to those of the system's policy. */
static struct channel_login *keep_login(struct channel_login login, const char *ciphers, char *why)
{
	struct channel_login *kept = malloc(sizeof(*kept));
	unsigned int flags = ciphers != nullptr ? GNUTLS_PRIORITY_INIT_DEF_APPEND : 0;
	int error = GNUTLS_E_MEMORY_ERROR;

	if (kept != nullptr)
		error = gnutls_priority_init2(&login.priority, ciphers, nullptr, flags);
	if (kept == nullptr || error != 0) {
		SAY(why, "TLS cannot be set up: %s", gnutls_strerror(error));
		free(kept);
		return nullptr;
	}
	*kept = login;
	return kept;
}

struct channel_login *channel_login_by_key(bool (*find)(const char *name, struct keyfile_key *key),
					   char why[CHANNEL_WHY_SIZE])
{
	struct channel_login login = { .find = find };

	if (gnutls_psk_allocate_server_credentials(&login.keys) != 0) {
		SAY(why, "out of memory");
		return nullptr;
	}
	gnutls_psk_set_server_credentials_function(login.keys, look_up);
	return keep_login(login, "+ECDHE-PSK:+DHE-PSK:+PSK", why);
}

/* in: result, of GnuTLS: an error, or how many items the file has.  returns: whether it has any. */
static bool check_loaded(int result, const char *file, char *why)
{
	if (result <= 0)
		SAY(why, "%.250s: %s", file,
		    result < 0 ? gnutls_strerror(result) : "the file has no data in PEM format");
	return result > 0;
}

static bool load_certificates(gnutls_certificate_credentials_t to, const char *path, char *why)
{
	const gnutls_x509_crt_fmt_t pem = GNUTLS_X509_FMT_PEM;
	char file[PATH_MAX], key[PATH_MAX];
	int result;

	(void)snprintf(file, sizeof(file), "%s/ca-cert.pem", path);
	if (!check_loaded(gnutls_certificate_set_x509_trust_file(to, file, pem), file, why))
		return false;
	(void)snprintf(file, sizeof(file), "%s/ca-crl.pem", path);
	if (access(file, F_OK) == 0) {
		/* An empty file revokes nothing. */
		result = gnutls_certificate_set_x509_crl_file(to, file, pem);
		if (result != 0 && !check_loaded(result, file, why))
			return false;
	}
	(void)snprintf(file, sizeof(file), "%s/server-cert.pem", path);
	(void)snprintf(key, sizeof(key), "%s/server-key.pem", path);
	result = gnutls_certificate_set_x509_key_file(to, file, key, pem);
	if (result < 0)
		SAY(why, "%.250s and server-key.pem: %s", file, gnutls_strerror(result));
	return result >= 0;
}

struct channel_login *channel_login_by_certificate(const char *path, char why[CHANNEL_WHY_SIZE])
{
	struct channel_login login = {};

	if (gnutls_certificate_allocate_credentials(&login.certificates) != 0) {
		SAY(why, "out of memory");
		return nullptr;
	}
	if (load_certificates(login.certificates, path, why))
		return keep_login(login, nullptr, why);
	gnutls_certificate_free_credentials(login.certificates);
	return nullptr;
}
