/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "disk/witness.h"

#include <errno.h>
#include <fcntl.h>
#include <libnbd.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#include "base/util.h"
#include "sys/certificate.h"
#include "sys/clock.h"
#include "disk/handshake.h"
#include "sys/smallfile.h"

enum {
	WITNESS_POLL_MS = 50, /* how often a waiting call checks whether it must end */
	WITNESS_SILENT_MS = 5000,
	WITNESS_USER_SIZE = 64,
};

/* ---- names ---- */

static void hosts_add(struct witness_hosts *hosts, const struct addrinfo *a)
{
	char *text;

	if (hosts->count == WITNESS_ADDRESSES_MAX)
		return;
	text = hosts->address[hosts->count];
	if (getnameinfo(a->ai_addr, a->ai_addrlen, text, WITNESS_ADDRESS_SIZE, NULL, 0,
			NI_NUMERICHOST) != 0)
		return;
	for (uint32_t i = 0; i < hosts->count; i++) {
		if (strcmp(hosts->address[i], text) == 0)
			return;
	}
	hosts->count++;
}

enum rc witness_resolve(const struct witness_address *a, struct witness_hosts *hosts, char *why)
{
	struct addrinfo hints = { .ai_socktype = SOCK_STREAM };

	hosts->count = 0;
	why[0] = 0;
	for (uint32_t i = 0; i < a->host_count; i++) {
		struct addrinfo *list = NULL;
		int error = getaddrinfo(a->host[i], NULL, &hints, &list);

		if (error != 0)
			(void)snprintf(why, WITNESS_WHY_SIZE, "host %s: %s", a->host[i],
				       gai_strerror(error));
		for (const struct addrinfo *one = list; one != NULL; one = one->ai_next)
			hosts_add(hosts, one);
		if (list != NULL)
			freeaddrinfo(list);
	}
	return hosts->count != 0 ? RC_OK : RC_NOTFOUND;
}

/* ---- keys ---- */

/* This node uses the identity on the first line of the key file. */
static bool keys_user(const char *path, char user[WITNESS_USER_SIZE])
{
	ssize_t n = smallfile_read(AT_FDCWD, path, 0, user, WITNESS_USER_SIZE);
	char *colon = n > 0 ? memchr(user, ':', (size_t)n) : NULL;

	if (colon == NULL || colon == user)
		return false;
	*colon = 0;
	return strchr(user, '\n') == NULL;
}

/* The witness would reject an expired certificate without giving a reason, so check it here.
 * out: why.
 * returns: whether the certificate has expired. */
static bool certificate_expired(const char *dir, char *why)
{
	struct certificate_expiry expiry;
	char path[256];

	(void)snprintf(path, sizeof(path), "%s/client-cert.pem", dir);
	if (!certificate_read_expiry(path, &expiry) || expiry.time_s >= (int64_t)time(NULL))
		return false;
	(void)snprintf(why, WITNESS_WHY_SIZE, "%s: this node's certificate expired on %s", path,
		       expiry.date);
	return true;
}

static bool use_keys(struct nbd_handle *h, const char *dir)
{
	char user[WITNESS_USER_SIZE];
	char path[256];

	if ((size_t)snprintf(path, sizeof(path), "%s/keys.psk", dir) < sizeof(path) &&
	    keys_user(path, user))
		return nbd_set_tls_psk_file(h, path) == 0 && nbd_set_tls_username(h, user) == 0;
	(void)snprintf(path, sizeof(path), "%s/ca-cert.pem", dir);
	return access(path, R_OK) == 0 && nbd_set_tls_certificates(h, dir) == 0 &&
	       nbd_set_tls_verify_peer(h, true) == 0;
}

/* ---- connecting ---- */

struct attempt {
	struct nbd_handle *nbd; /* NULL: it has failed */
	const char *address;
	struct handshake handshake; /* begins when the TCP connection is established */
};

enum { ATTEMPTS_MAX = 2 * WITNESS_ADDRESSES_MAX }; /* a first attempt and a retry per address */

void witness_abort(struct nbd_handle *h)
{
	static const struct linger none = { .l_onoff = 1, .l_linger = 0 };
	int fd = nbd_aio_get_fd(h);

	if (fd >= 0)
		(void)setsockopt(fd, SOL_SOCKET, SO_LINGER, &none, sizeof(none));
	nbd_close(h);
}

static void drop_attempt(struct attempt *a)
{
	if (a->handshake.begun)
		(void)handshake_end(&a->handshake);
	if (a->nbd != NULL)
		witness_abort(a->nbd);
	a->nbd = NULL;
}

static bool is_file(const char *dir, const char *name)
{
	char path[256];

	(void)snprintf(path, sizeof(path), "%s/%s", dir, name);
	return access(path, F_OK) == 0;
}

/* libnbd's errors name its internal functions. Translate them into what the user has to check. */
static const char *explain_error(const char *text, bool psk)
{
	const struct {
		const char *part;
		const char *meaning;
	} table[] = {
		{ "Connection refused",
		  "connection refused, so no witness is listening; check host and port" },
		{ "server requires TLS", "the witness requires TLS: remove tls: off" },
		{ "refused TLS",
		  "the witness runs without TLS: use tls: off, or start it without --tls=off" },
		{ "certificate verification",
		  "the certificate of the witness has expired, was signed by another CA, or is not "
		  "valid for this address" },
		{ "gnutls",
		  psk ? "the witness rejects this node's key: copy keys.psk from the witness again"
		      : "the witness rejects this node's certificate: it is unknown or has "
			"expired" },
		{ "opt_go", "the witness refuses the export: see its log" },
		{ "magic", "the server is not a witness: check host and port" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		if (strstr(text, table[i].part) != NULL)
			return table[i].meaning;
	}
	return text;
}

/* in: text, libnbd's error, or NULL. */
static void fail_attempt(struct witness *w, const struct witness_params *params, struct attempt *a,
			 const char *text)
{
	/* Always report the error of the first failed address, so that repeated errors have the
	 * same text and are logged only once. */
	if (w->why_of == NULL || a->address <= w->why_of) {
		w->why_of = a->address;
		(void)snprintf(w->why, sizeof(w->why), "%s port %u: %s", a->address, params->port,
			       text != NULL ? explain_error(text, is_file(params->keys, "keys.psk"))
					    : "failed");
	}
	drop_attempt(a);
}

/* Give the address to libnbd, which then compares it with the certificate of the witness. If libnbd
 * were given a connected socket instead, it would skip that check. */
static void begin_attempt(struct witness *w, const struct witness_params *params, struct attempt *a)
{
	char name[EXPORTNAME_SIZE];
	char port[16];

	exportname_format(params->name, name);
	(void)snprintf(port, sizeof(port), "%u", params->port);
	a->nbd = nbd_create();
	if (a->nbd == NULL) {
		(void)snprintf(w->why, sizeof(w->why), "out of memory");
		return;
	}
	/* Structured replies are longer, and asking for them costs a round trip. */
	if (nbd_set_export_name(a->nbd, name) != 0 ||
	    nbd_set_request_structured_replies(a->nbd, false) != 0 ||
	    nbd_set_tls(a->nbd, params->tls ? LIBNBD_TLS_REQUIRE : LIBNBD_TLS_DISABLE) != 0 ||
	    (params->tls && !use_keys(a->nbd, params->keys)) ||
	    nbd_aio_connect_tcp(a->nbd, a->address, port) != 0)
		fail_attempt(w, params, a, nbd_get_error());
}

static bool is_connected(const struct attempt *a)
{
	struct sockaddr_storage peer;
	socklen_t size = sizeof(peer);

	return a->nbd != NULL &&
	       getpeername(nbd_aio_get_fd(a->nbd), (struct sockaddr *)&peer, &size) == 0;
}

/* Call this when the socket is ready: it is connected, or connecting has failed. */
static void advance_attempt(struct witness *w, const struct witness_params *params,
			    struct attempt *a)
{
	if (is_connected(a)) {
		w->heard = true;
		if (!handshake_begin(&a->handshake, a->nbd, w->done_fd))
			fail_attempt(w, params, a, "cannot start a thread for the connection");
	} else if (nbd_poll(a->nbd, 0) < 0 || nbd_aio_is_dead(a->nbd) == 1 ||
		   nbd_aio_is_closed(a->nbd) == 1) {
		fail_attempt(w, params, a, nbd_get_error());
	}
}

/* Start a second attempt for each address that has not answered, in case the first request was
 * lost. The first attempt continues, because the path may just be slow. An address is given up when
 * both attempts have failed. */
static void retry_silent_addresses(struct witness *w, const struct witness_params *params,
				   struct attempt *list)
{
	struct attempt *second = list + params->hosts->count;

	for (uint32_t i = 0; i < params->hosts->count; i++) {
		if ((list[i].nbd == NULL && second[i].nbd == NULL) || list[i].handshake.begun ||
		    second[i].handshake.begun)
			continue;
		drop_attempt(&second[i]);
		begin_attempt(w, params, &second[i]);
	}
}

enum { DONE = ATTEMPTS_MAX }; /* the index of done_fd in the poll list */

static void wait_for_attempts(struct witness *w, struct attempt *list, struct pollfd p[DONE + 1])
{
	eventfd_t count;

	for (uint32_t i = 0; i < ATTEMPTS_MAX; i++) {
		bool waits = list[i].nbd != NULL && !list[i].handshake.begun;

		p[i] = (struct pollfd){ .fd = waits ? nbd_aio_get_fd(list[i].nbd) : -1,
					.events = POLLIN };
	}
	p[DONE] = (struct pollfd){ .fd = w->done_fd, .events = POLLIN };
	if (poll(p, DONE + 1, WITNESS_POLL_MS) > 0 && p[DONE].revents != 0)
		(void)eventfd_read(w->done_fd, &count);
}

/* Wait briefly, and advance all attempts.
 * out: left, the number still running.
 * returns: an attempt that is ready, or NULL. */
static struct attempt *poll_attempts(struct witness *w, const struct witness_params *params,
				     struct attempt *list, uint32_t *left)
{
	struct pollfd p[DONE + 1];

	wait_for_attempts(w, list, p);
	*left = 0;
	for (uint32_t i = 0; i < ATTEMPTS_MAX; i++) {
		struct attempt *a = &list[i];

		if (a->handshake.begun && atomic_load(&a->handshake.done)) {
			if (handshake_end(&a->handshake))
				return a;
			fail_attempt(w, params, a, a->handshake.why);
		}
		/* On the loopback device the handshake may be complete before the first wait. */
		if (a->nbd != NULL && !a->handshake.begun && nbd_aio_is_ready(a->nbd) == 1)
			return a;
		if (p[i].revents != 0)
			advance_attempt(w, params, a);
		*left += a->nbd != NULL;
	}
	return NULL;
}

static bool has_keys(struct witness *w, const struct witness_params *params)
{
	struct nbd_handle *h = nbd_create();
	bool good = h != NULL && (!params->tls || use_keys(h, params->keys));

	if (h != NULL)
		nbd_close(h);
	if (good && params->tls && !is_file(params->keys, "keys.psk") &&
	    certificate_expired(params->keys, w->why))
		return false;
	if (!good)
		(void)snprintf(w->why, sizeof(w->why),
			       "no keys in %s: copy keys.psk there from the witness", params->keys);
	return good;
}

/* returns: the first attempt that is ready, or NULL if none is ready in time. */
static struct attempt *try_all(struct witness *w, const struct witness_params *params,
			       struct attempt *list, bool *ending)
{
	uint64_t now_ms = clock_now_ms();
	uint64_t end_ms = now_ms + params->timeout_ms;
	uint64_t again_ms = params->again_ms != 0 ? now_ms + params->again_ms : UINT64_MAX;
	struct attempt *ready = NULL;
	uint32_t left = 0;

	memset(list, 0, ATTEMPTS_MAX * sizeof(*list));
	for (uint32_t i = 0; i < params->hosts->count; i++) {
		list[i].address = params->hosts->address[i];
		list[params->hosts->count + i].address = list[i].address;
		begin_attempt(w, params, &list[i]);
		left += list[i].nbd != NULL;
	}
	while (ready == NULL && left != 0 && !*ending && now_ms < end_ms) {
		if (now_ms >= again_ms) {
			retry_silent_addresses(w, params, list);
			again_ms = now_ms + params->again_ms;
		}
		ready = poll_attempts(w, params, list, &left);
		*ending = params->must_end != NULL && params->must_end(params->context);
		now_ms = clock_now_ms();
	}
	w->heard = w->heard && now_ms < end_ms;
	return ready;
}

enum rc witness_connect(struct witness *w, const struct witness_params *params)
{
	struct attempt list[ATTEMPTS_MAX];
	unsigned int silent_ms = WITNESS_SILENT_MS;
	struct attempt *ready;
	bool ending = false;

	/* GnuTLS writes to the socket without MSG_NOSIGNAL, so a closed connection raises
	 * SIGPIPE. */
	(void)signal(SIGPIPE, SIG_IGN);
	w->why[0] = 0;
	w->why_of = NULL;
	w->nbd = NULL;
	w->exchange = NULL;
	w->heard = false;
	if (!has_keys(w, params))
		return RC_REFUSED;
	w->done_fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
	ready = try_all(w, params, list, &ending);
	for (uint32_t i = 0; i < ATTEMPTS_MAX; i++) {
		if (&list[i] != ready)
			drop_attempt(&list[i]);
	}
	(void)close(w->done_fd);
	if (ready != NULL) {
		w->nbd = ready->nbd;
		(void)setsockopt(nbd_aio_get_fd(w->nbd), IPPROTO_TCP, TCP_USER_TIMEOUT, &silent_ms,
				 sizeof(silent_ms));
		return RC_OK;
	}
	if (w->why[0] == 0)
		(void)snprintf(w->why, sizeof(w->why), "%s port %u: no answer: check host and port",
			       params->hosts->address[0], params->port);
	return ending ? RC_GONE : RC_NOTFOUND;
}
