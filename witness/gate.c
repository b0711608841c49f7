/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/gate.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <linux/tcp.h>
#include <netinet/in.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/util.h"
#include "cli/utf8.h"
#include "sys/clock.h"
#include "witness/keyring.h"
#include "witness/log.h"

enum {
	GATE_TICK_MS = 500,
	GATE_HANDSHAKE_MS = 10000,
	GATE_WAITING_MAX = 512,	 /* connections without a session */
	GATE_STARTTLS_SIZE = 24, /* a client that wants TLS sends less than this before it begins */
};

static pthread_mutex_t gate_mutex = PTHREAD_MUTEX_INITIALIZER;
TAILQ_HEAD(connections, connection);
static struct connections gate_all = TAILQ_HEAD_INITIALIZER(gate_all); /* oldest first */
_Thread_local struct connection gate_own;
static pthread_key_t gate_thread;
static uint32_t gate_waiting_max;
static bool gate_tls;

/* This wakes the connection's thread, which then ends. */
static void cut(struct connection *c, const char *why)
{
	c->closed = true;
	if (shutdown(c->fd, SHUT_RDWR) == 0)
		log_rarely(LOG_WARNING, "%s: closed: %s", c->session.who, why);
}

static void forget(void *connection)
{
	struct connection *c = connection;
	struct tcp_info info = { 0 };

	(void)pthread_mutex_lock(&gate_mutex);
	TAILQ_REMOVE(&gate_all, c, link);
	(void)pthread_mutex_unlock(&gate_mutex);
	(void)getsockopt(c->fd, IPPROTO_TCP, TCP_INFO, &info, &(socklen_t){ sizeof(info) });
	/* nbdkit has turned such a client away without telling the plugin. */
	if (gate_tls && !c->tried_tls && info.tcpi_bytes_received > GATE_STARTTLS_SIZE)
		log_rarely(LOG_WARNING, "%s: refused: the client does not use TLS", c->session.who);
	if (c->fd >= 0)
		(void)close(c->fd);
}

/* Close the oldest waiting connection, not the new one. Otherwise connections that never speak
 * could keep a node out. */
static void make_room(void)
{
	struct connection *oldest = NULL;
	uint32_t waiting = 0;

	for (struct connection *c = TAILQ_FIRST(&gate_all); c != NULL; c = TAILQ_NEXT(c, link)) {
		if (!c->admitted && !c->closed && waiting++ == 0)
			oldest = c;
	}
	if (oldest != NULL && waiting >= gate_waiting_max)
		cut(oldest, "too many connections have not finished their handshake");
}

bool gate_connect(int fd)
{
	struct connection *c = &gate_own;

	if (pthread_setspecific(gate_thread, c) != 0)
		return false;
	session_init(&c->session, c->peer, "");
	c->since_ms = clock_now_ms();
	c->fd = fd < 0 ? -1 : fcntl(fd, F_DUPFD_CLOEXEC, 0);
	if (fd >= 0 && c->fd < 0)
		log_rarely(LOG_ERR, "%s: refused: %s", c->peer, strerror(errno));
	(void)pthread_mutex_lock(&gate_mutex);
	make_room();
	TAILQ_INSERT_TAIL(&gate_all, c, link);
	(void)pthread_mutex_unlock(&gate_mutex);
	return fd < 0 || c->fd >= 0;
}

struct session *gate_open(const char *export)
{
	struct connection *c = &gate_own;
	struct session *s = &c->session;
	char why[KEYRING_TEXT_SIZE];

	(void)pthread_mutex_lock(&gate_mutex);
	session_init(s, c->peer, export);
	c->opened_s = time(NULL);
	c->generation = 0;
	(void)pthread_mutex_unlock(&gate_mutex);
	/* session_open() refuses an invalid name. */
	if (s->name.cluster[0] != 0 && !keyring_opens(&c->key, s->name.cluster, why)) {
		(void)snprintf(s->refusal, sizeof(s->refusal), "refused: %.370s", why);
		log_rarely(LOG_WARNING, "%s: %s", s->who, s->refusal);
	} else {
		c->admitted = session_open(s);
	}
	return s;
}

void gate_close(void)
{
	if (!gate_own.admitted)
		return;
	(void)pthread_mutex_lock(&gate_mutex);
	gate_own.admitted = false;
	gate_own.since_ms = clock_now_ms();
	(void)pthread_mutex_unlock(&gate_mutex);
	session_close(&gate_own.session);
}

void gate_print_sessions(FILE *file)
{
	(void)pthread_mutex_lock(&gate_mutex);
	for (struct connection *c = TAILQ_FIRST(&gate_all); c != NULL; c = TAILQ_NEXT(c, link)) {
		uint64_t last_ms = c->session.last_ms;
		struct keyfile_key key;
		char name[EXPORTNAME_SIZE];

		if (!c->admitted || !c->session.begun || c->session.ended)
			continue;
		key = c->key;
		exportname_format(&c->session.name, name);
		utf8_make_printable(key.name);
		(void)fprintf(file, "%s %s %lld %" PRIu64 " %s\n", name, c->peer,
			      (long long)c->opened_s, clock_now_ms() - last_ms, key.name);
	}
	(void)pthread_mutex_unlock(&gate_mutex);
}

static void check(struct connection *c, uint32_t generation)
{
	char why[KEYRING_TEXT_SIZE];

	if (!c->admitted && clock_now_ms() - c->since_ms >= GATE_HANDSHAKE_MS) {
		cut(c, c->session.name.cluster[0] == 0 ? "no handshake within 10 s"
						       : "it has no session");
	} else if (c->admitted && c->generation != generation) {
		bool allowed = keyring_opens(&c->key, c->session.name.cluster, why);

		/* Wait for one more tick, because a file is briefly empty while it is saved. */
		if (allowed)
			c->generation = generation;
		else if (c->doubted)
			cut(c, why);
		c->doubted = !allowed;
	}
}

static void *watch(void *unused)
{
	struct keyring_health health, logged = { 0 };

	for (;; clock_sleep_ms(GATE_TICK_MS)) {
		keyring_health(&health);
		if (health.problem[0] != 0 && strcmp(health.problem, logged.problem) != 0)
			log_error("%s", health.problem);
		if (health.warning[0] != 0 && strcmp(health.warning, logged.warning) != 0)
			log_line(LOG_WARNING, "%s", health.warning);
		logged = health;
		(void)pthread_mutex_lock(&gate_mutex);
		for (struct connection *c = TAILQ_FIRST(&gate_all); c != NULL;
		     c = TAILQ_NEXT(c, link)) {
			if (!c->closed)
				check(c, health.generation);
		}
		(void)pthread_mutex_unlock(&gate_mutex);
	}
	return unused;
}

int gate_start(bool tls)
{
	int error = pthread_key_create(&gate_thread, forget);
	pthread_t thread;

	gate_tls = tls;
	/* With two descriptors each, waiting connections take at most a quarter of the limit. */
	gate_waiting_max = (uint32_t)min_u64(GATE_WAITING_MAX, (uint64_t)sysconf(_SC_OPEN_MAX) / 8);
	return error != 0 ? error : pthread_create(&thread, NULL, watch, NULL);
}
