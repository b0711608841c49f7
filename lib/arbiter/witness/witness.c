/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/witness/witness.h"

#include <errno.h>
#include <fcntl.h>
#include <libnbd.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <unistd.h>

#include "arbiter/net/diagnose.h"
#include "arbiter/witness/diagnose_login.h"
#include "base/util.h"
#include "sys/certificate.h"
#include "sys/clock.h"

enum {
	WITNESS_POLL_MS = 50, /* how often a waiting call checks whether it must end */
	WITNESS_SILENT_MS = 5000,
	/* The witness probes an idle connection more often. These probes show that it has rebooted.
	 */
	WITNESS_IDLE_S = 20,
	WITNESS_TCP_MS = 1000,	    /* longer than the round trip of an idle line */
	WITNESS_SLOW_TCP_MS = 4000, /* and of one that an upload fills */
	/* A handshake takes four round trips. The others are for lost packets. */
	WITNESS_ROUND_TRIPS = 10,
	/* "No route" is reported only every few seconds. The reason must not change in between,
	 * because each change is logged. */
	WITNESS_NO_ROUTE_MS = 15000,
	HANDSHAKE_WAIT_US = 50000, /* how long one read may block before libnbd retries it */
	HANDSHAKE_STACK_SIZE = 512 * 1024,
};

void witness_explain(struct witness *w, enum arbiter_failure failure, const char *format, ...)
{
	va_list ap;

	w->failure = failure;
	va_start(ap, format);
	(void)vsnprintf(w->why, sizeof(w->why), format, ap);
	va_end(ap);
}

void witness_resolve(const struct witness_address *a, struct net_hosts *hosts)
{
	const char *names[WITNESSADDR_HOSTS_MAX];

	for (uint32_t i = 0; i < WITNESSADDR_HOSTS_MAX; i++)
		names[i] = a->host[i];
	hosts_resolve(names, a->host_count, hosts);
}

/* ---- one attempt ---- */

/* During the TLS handshake libnbd reads from its non-blocking socket in a busy loop, with no
 * timeout. So each handshake runs in its own thread, and the socket is made blocking meanwhile. */
struct attempt {
	struct nbd_handle *nbd; /* nullptr: not running */
	bool greeting; /* TCP is established, and nbd belongs to the thread of the handshake */
	uint64_t begun_ms;
	pthread_t thread;
	int fd; /* a duplicate: libnbd closes its descriptor when the connection ends */
	int done_fd;
	atomic_bool done;
	struct certificate_check check;
	char why[WITNESS_WHY_SIZE]; /* libnbd's error text */
};

/* Attempt i is for address i / 2: a first one, and a retry. */
enum { ATTEMPTS_MAX = 2 * NET_ADDRESSES_MAX };

/* One call of witness_connect(). */
struct dial {
	struct witness *w;
	const struct witness_params *params;
	int key_fd;  /* a file in memory with only our key, because libnbd's parser is strict */
	int done_fd; /* signalled by handshakes */
	uint64_t end_ms;
	struct diagnosis unreachable[NET_ADDRESSES_MAX]; /* why TCP failed, if it has */
	uint32_t why_of; /* the attempt that w->why is about, or ATTEMPTS_MAX */
	struct attempt attempt[ATTEMPTS_MAX];
};

void witness_abort(struct nbd_handle *h)
{
	static const struct linger none = { .l_onoff = 1, .l_linger = 0 };
	int fd = nbd_aio_get_fd(h);

	if (fd >= 0)
		(void)setsockopt(fd, SOL_SOCKET, SO_LINGER, &none, sizeof(none));
	nbd_close(h);
}

/* Make reads from the socket blocking (with a timeout) or non-blocking. */
static bool set_waiting(int fd, bool waiting)
{
	struct timeval limit = { 0, waiting ? HANDSHAKE_WAIT_US : 0 };
	int flags = fcntl(fd, F_GETFL);

	return flags >= 0 &&
	       fcntl(fd, F_SETFL, waiting ? flags & ~O_NONBLOCK : flags | O_NONBLOCK) == 0 &&
	       setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof(limit)) == 0;
}

static void *run_handshake(void *context)
{
	struct attempt *a = context;
	const char *text;

	certificate_check_servers(&a->check);
	while (nbd_aio_is_ready(a->nbd) != 1 && nbd_poll(a->nbd, -1) >= 0)
		continue;
	/* libnbd's error text is per thread, so copy it here. */
	text = nbd_get_error();
	(void)snprintf(a->why, sizeof(a->why), "%s", text != nullptr ? text : "failed");
	atomic_store(&a->done, true);
	(void)eventfd_write(a->done_fd, 1);
	return nullptr;
}

static bool start_thread(struct attempt *a)
{
	pthread_attr_t attr;

	atomic_store(&a->done, false);
	a->fd = fcntl(nbd_aio_get_fd(a->nbd), F_DUPFD_CLOEXEC, 0);
	if (a->fd >= 0 && set_waiting(a->fd, true) && pthread_attr_init(&attr) == 0) {
		a->greeting = pthread_attr_setstacksize(&attr, HANDSHAKE_STACK_SIZE) == 0 &&
			      pthread_create(&a->thread, &attr, run_handshake, a) == 0;
		(void)pthread_attr_destroy(&attr);
	}
	if (a->fd >= 0 && !a->greeting)
		(void)close(a->fd);
	return a->greeting;
}

/* Abort the handshake if it is still running.  returns: whether requests can be sent now. */
static bool join_thread(struct attempt *a)
{
	bool done = atomic_load(&a->done);
	bool good;

	if (!done)
		(void)shutdown(a->fd, SHUT_RDWR);
	(void)pthread_join(a->thread, nullptr);
	good = done && nbd_aio_is_ready(a->nbd) == 1 && set_waiting(a->fd, false);
	(void)close(a->fd);
	a->greeting = false;
	return good;
}

static void drop_attempt(struct attempt *a)
{
	if (a->greeting)
		(void)join_thread(a);
	if (a->nbd != nullptr)
		witness_abort(a->nbd);
	a->nbd = nullptr;
}

/* Give up the address of attempt i.  in: cause, the error after TCP was established, if any. */
static void fail_address(struct dial *d, uint32_t i, struct diagnosis cause)
{
	/* Always report the first of the addresses, so that repeated errors have the same text and
	 * are logged only once. */
	if (cause.failure != FAILURE_NONE && i < d->why_of) {
		d->why_of = i;
		witness_explain(d->w, cause.failure, "%s port %u: %s",
				d->params->hosts->address[i / 2], d->params->address->port,
				cause.text);
	}
	drop_attempt(&d->attempt[i]);
	drop_attempt(&d->attempt[i ^ 1]);
}

static bool set_options(const struct dial *d, struct nbd_handle *h)
{
	const struct credentials *c = d->params->credentials;
	char name[EXPORTNAME_SIZE];
	char path[32];

	exportname_format(d->params->name, name);
	(void)snprintf(path, sizeof(path), "/proc/self/fd/%d", d->key_fd);
	/* Structured replies and extended headers would cost a round trip each. */
#ifdef LIBNBD_HAVE_NBD_SET_REQUEST_EXTENDED_HEADERS
	(void)nbd_set_request_extended_headers(h, false);
#endif
	if (nbd_set_request_structured_replies(h, false) != 0 || nbd_set_full_info(h, true) != 0 ||
	    nbd_set_export_name(h, name) != 0)
		return false;
	if (!d->params->address->tls)
		return true;
	if (nbd_set_tls(h, LIBNBD_TLS_REQUIRE) != 0)
		return false;
	if (c->key.size == 0)
		return nbd_set_tls_certificates(h, c->path) == 0;
	return nbd_set_tls_psk_file(h, path) == 0 && nbd_set_tls_username(h, c->key.name) == 0;
}

static void begin_attempt(struct dial *d, uint32_t i)
{
	const struct addrinfo hints = { .ai_socktype = SOCK_STREAM,
					.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV };
	const char *address = d->params->hosts->address[i / 2];
	struct attempt *a = &d->attempt[i];
	struct addrinfo *to = nullptr;
	char port[16];
	int error;

	drop_attempt(a);
	(void)snprintf(port, sizeof(port), "%u", d->params->address->port);
	error = getaddrinfo(address, port, &hints, &to);
	if (error != 0) {
		d->unreachable[i / 2] = diagnose_lookup(address, error);
		return;
	}
	a->begun_ms = clock_now_ms();
	a->nbd = nbd_create();
	if (a->nbd == nullptr || !set_options(d, a->nbd) ||
	    nbd_aio_connect(a->nbd, to->ai_addr, to->ai_addrlen) != 0 ||
	    nbd_aio_is_dead(a->nbd) == 1) {
		d->unreachable[i / 2] = diagnose_connect(address, nbd_get_errno());
		drop_attempt(a);
	}
	freeaddrinfo(to);
}

/* The certificate must name one of the configured hosts, or the address that we connect to.
 * No certificate has the zone of an address. */
static void set_names(const struct witness_address *a, const char *address,
		      struct certificate_check *check)
{
	static_assert(WITNESSADDR_HOSTS_MAX + 1 <= CERTIFICATE_NAMES_MAX, "too few names");

	for (uint32_t i = 0; i <= a->host_count; i++) {
		const char *name = i < a->host_count ? a->host[i] : address;
		size_t length = strcspn(name, "%");

		length -= length > 1 && name[length - 1] == '.';
		(void)snprintf(check->name[i], CERTIFICATE_NAME_SIZE, "%.*s", (int)length, name);
	}
}

/* The host has accepted or refused the connection. If that took long, a short wait would miss its
 * next answer, and "no answer" would hide the real cause. */
static void note_answer(struct witness *w, const struct attempt *a)
{
	w->slow |= clock_now_ms() - a->begun_ms > WITNESS_TCP_MS / 2;
}

/* Call this when the socket is writable: it is connected, or connecting has failed. */
static void begin_handshake(struct dial *d, uint32_t i)
{
	const char *address = d->params->hosts->address[i / 2];
	struct attempt *a = &d->attempt[i];
	struct tcp_info tcp = {};
	socklen_t size = sizeof(tcp);
	int error = 0;

	(void)getsockopt(nbd_aio_get_fd(a->nbd), IPPROTO_TCP, TCP_INFO, &tcp, &size);
	if (tcp.tcpi_state == TCP_CLOSE) {
		size = sizeof(error);
		(void)getsockopt(nbd_aio_get_fd(a->nbd), SOL_SOCKET, SO_ERROR, &error, &size);
		d->unreachable[i / 2] = diagnose_connect(address, error);
		if (error == ECONNREFUSED)
			note_answer(d->w, a);
		if (error == EHOSTUNREACH)
			d->w->no_route_ms[i / 2] = clock_now_ms() + WITNESS_NO_ROUTE_MS;
		fail_address(d, i, (struct diagnosis){ FAILURE_NONE, "" });
		return;
	}
	note_answer(d->w, a);
	drop_attempt(&d->attempt[i ^ 1]);
	d->end_ms = clock_now_ms() + d->params->timeout_ms +
		    (uint64_t)min_u32(tcp.tcpi_rtt / 1000, WITNESS_SLOW_TCP_MS) *
			    WITNESS_ROUND_TRIPS;
	set_names(d->params->address, address, &a->check);
	a->done_fd = d->done_fd;
	if (!start_thread(a))
		fail_address(d, i,
			     (struct diagnosis){ FAILURE_OTHER,
						 "cannot start a thread for the connection" });
}

/* returns: whether the witness has accepted the connection. */
static bool end_handshake(struct dial *d, uint32_t i)
{
	struct attempt *a = &d->attempt[i];
	const struct credentials *c = d->params->address->tls ? d->params->credentials : nullptr;
	bool certificates = c != nullptr && c->key.size == 0;
	char why[WITNESS_WHY_SIZE];
	struct diagnosis cause = { .text = why };
	struct witness *w = d->w;

	w->heard |= diagnose_heard(a->fd);
	if (!join_thread(a)) {
		cause.failure = diagnose_handshake(a->why, a->check.fault, c, why, &w->rejected);
	} else if (certificates && !a->check.passed) {
		cause.failure = FAILURE_BAD_CERTIFICATE;
		cause.text = "the certificate of the witness was not checked";
	} else if (diagnose_refusal(a->nbd, why, &w->banned)) {
		/* All addresses lead to the same witness, so this is the answer for all of them. */
		cause.failure = w->banned ? FAILURE_BANNED : FAILURE_REFUSED;
		if (strstr(why, EXPORT_DISK_UNUSED) != nullptr)
			cause.failure = FAILURE_NOT_INITIALISED;
		w->rejected = true;
		d->why_of = ATTEMPTS_MAX;
		d->end_ms = 0;
		witness_close(&(struct witness){ .nbd = a->nbd });
		a->nbd = nullptr;
	} else {
		return true;
	}
	fail_address(d, i, cause);
	return false;
}

/* ---- all addresses at once ---- */

/* Start a second attempt for each address that has not answered, in case the first request was
 * lost. The first attempt continues, because the path may just be slow. */
static void retry_silent_addresses(struct dial *d)
{
	for (uint32_t i = 0; i < ATTEMPTS_MAX; i += 2) {
		if (d->attempt[i].nbd != nullptr && !d->attempt[i].greeting)
			begin_attempt(d, i + 1);
	}
}

/* Wait briefly, and advance all attempts.  returns: false if none is left or one is ready. */
static bool poll_attempts(struct dial *d)
{
	struct pollfd p[ATTEMPTS_MAX + 1];
	bool running = false;
	eventfd_t count;

	for (uint32_t i = 0; i < ATTEMPTS_MAX; i++) {
		struct attempt *a = &d->attempt[i];
		bool waits = a->nbd != nullptr && !a->greeting;

		running |= a->nbd != nullptr;
		p[i] = (struct pollfd){ .fd = waits ? nbd_aio_get_fd(a->nbd) : -1,
					.events = POLLOUT };
	}
	p[ATTEMPTS_MAX] = (struct pollfd){ .fd = d->done_fd, .events = POLLIN };
	if (running && poll(p, ARRAY_SIZE(p), WITNESS_POLL_MS) > 0 && p[ATTEMPTS_MAX].revents != 0)
		(void)eventfd_read(d->done_fd, &count);
	for (uint32_t i = 0; i < ATTEMPTS_MAX; i++) {
		struct attempt *a = &d->attempt[i];

		if (p[i].revents != 0 && a->nbd != nullptr) {
			begin_handshake(d, i);
		} else if (a->greeting && atomic_load(&a->done) && end_handshake(d, i)) {
			d->w->nbd = a->nbd;
			memcpy(d->w->address, d->params->hosts->address[i / 2],
			       sizeof(d->w->address));
			a->nbd = nullptr;
			return false;
		}
	}
	return running;
}

/* returns: whether this process must end. */
static bool try_all(struct dial *d)
{
	const struct witness_params *params = d->params;
	uint64_t again_ms = clock_now_ms() + params->again_ms;
	uint32_t tcp_ms = params->slow || d->w->slow ? WITNESS_SLOW_TCP_MS : WITNESS_TCP_MS;

	d->w->slow = false;
	d->end_ms = clock_now_ms() + (params->again_ms != 0 ? tcp_ms : params->timeout_ms);
	for (uint32_t i = 0; i < params->hosts->count; i++)
		begin_attempt(d, 2 * i);
	while (poll_attempts(d) && clock_now_ms() < d->end_ms) {
		if (params->must_end != nullptr && params->must_end(params->context))
			return true;
		if (params->again_ms != 0 && clock_now_ms() >= again_ms) {
			retry_silent_addresses(d);
			again_ms = clock_now_ms() + params->again_ms;
		}
	}
	return false;
}

/* A server that has answered tells most, and then one that has at least accepted the connection.
 * If there is neither, each address may have its own cause, and the first one gives the code. */
static void explain_failure(struct dial *d)
{
	const struct net_hosts *hosts = d->params->hosts;
	struct witness *w = d->w;
	size_t at = 0;

	for (uint32_t i = 0; i < ATTEMPTS_MAX && w->why[0] == 0; i++) {
		if (d->attempt[i].greeting)
			fail_address(d, i, diagnose_silence(d->attempt[i].fd));
	}
	if (w->why[0] != 0)
		return;
	for (uint32_t i = 0; i < hosts->count && at < sizeof(w->why); i++) {
		struct diagnosis cause = d->unreachable[i];
		int silence = clock_now_ms() < w->no_route_ms[i] ? EHOSTUNREACH : ETIMEDOUT;

		if (cause.failure == FAILURE_NONE)
			cause = diagnose_connect("", silence);
		if (i == 0)
			w->failure = cause.failure;
		at += (size_t)snprintf(w->why + at, sizeof(w->why) - at, "%s%s port %u: %s",
				       i == 0 ? "" : "; ", hosts->address[i],
				       d->params->address->port, cause.text);
	}
}

/* returns: false, with errno set, if a descriptor cannot be made. */
static bool open_descriptors(struct dial *d)
{
	const struct credentials *c = d->params->credentials;
	char line[KEYFILE_LINE_SIZE];
	bool good;

	d->done_fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
	if (d->done_fd < 0 || !d->params->address->tls || c->key.size == 0)
		return d->done_fd >= 0;
	d->key_fd = memfd_create("key", MFD_CLOEXEC);
	keyfile_format(&c->key, line);
	good = d->key_fd >= 0 && write(d->key_fd, line, strlen(line)) > 0;
	explicit_bzero(line, sizeof(line));
	return good;
}

int witness_fd(const struct witness *w)
{
	return w->nbd != nullptr ? nbd_aio_get_fd(w->nbd) : -1;
}

static void notice_silence(int fd)
{
	static const struct {
		int level, name, value;
	} options[] = {
		{ IPPROTO_TCP, TCP_USER_TIMEOUT, WITNESS_SILENT_MS },
		{ IPPROTO_TCP, TCP_KEEPIDLE, WITNESS_IDLE_S },
		{ IPPROTO_TCP, TCP_KEEPINTVL, WITNESS_SILENT_MS / 1000 },
		{ SOL_SOCKET, SO_KEEPALIVE, 1 },
	};

	for (size_t i = 0; i < ARRAY_SIZE(options); i++)
		(void)setsockopt(fd, options[i].level, options[i].name, &options[i].value,
				 sizeof(int));
}

enum rc witness_connect(struct witness *w, const struct witness_params *params)
{
	struct dial d = { .w = w, .params = params, .key_fd = -1, .why_of = ATTEMPTS_MAX };
	bool ending = false;

	/* GnuTLS writes to the socket without MSG_NOSIGNAL, so a closed connection raises
	 * SIGPIPE. */
	(void)signal(SIGPIPE, SIG_IGN);
	w->why[0] = 0;
	w->failure = FAILURE_NONE;
	w->nbd = nullptr;
	w->exchange = nullptr;
	w->role = params->name->role;
	w->storage = STORAGE_WORKS;
	w->in_memory = w->is_saved = false;
	w->heard = w->rejected = w->banned = false;
	if (open_descriptors(&d))
		ending = try_all(&d);
	else
		witness_explain(w, FAILURE_OTHER, "cannot connect: %s", strerror(errno));
	if (w->nbd == nullptr)
		explain_failure(&d);
	for (uint32_t i = 0; i < ATTEMPTS_MAX; i++)
		drop_attempt(&d.attempt[i]);
	if (d.done_fd >= 0)
		(void)close(d.done_fd);
	if (d.key_fd >= 0)
		(void)close(d.key_fd);
	if (w->nbd == nullptr)
		return ending ? RC_GONE : RC_NOTFOUND;
	notice_silence(witness_fd(w));
	return RC_OK;
}
