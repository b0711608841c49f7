/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/server/admission.h"

#include <inttypes.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "cli/utf8.h"
#include "sys/clock.h"
#include "witness/storage/clusters.h"
#include "witness/server/keyring.h"
#include "witness/log.h"
#include "witness/server/refusals.h"
#include "witness/server/session.h"
#include "witness/storage/write_check.h"

enum { GATE_TICK_MS = 500 };

struct connection {
	struct connection *next;
	const struct channel *channel;
	struct session session;
	time_t opened_s;
	/* For the thread that watches the keys. */
	uint32_t generation; /* of the keys that last allowed the session */
	bool doubted;	     /* at the last tick, the keys did not allow the session */
	bool closed;
};
static_assert((int)CHANNEL_PEER_SIZE <= SESSION_PEER_SIZE, "a session names its client");

static pthread_mutex_t gate_mutex = PTHREAD_MUTEX_INITIALIZER;
static struct connection *gate_admitted;

static bool admit(struct connection *c)
{
	struct session *s = &c->session;
	char why[KEYRING_TEXT_SIZE];

	/* session_open() refuses an invalid name. */
	if (s->name.cluster[0] == 0 || keyring_opens(&c->channel->key, s->name.cluster, why))
		return session_open(s);
	(void)snprintf(s->refusal, sizeof(s->refusal), "refused: %.370s", why);
	refusals_add(LOG_WARNING, s->who, s->refusal);
	return false;
}

static bool admission_open(const struct channel *channel, const char *name,
			   struct dialogue_export *e)
{
	struct connection *c = calloc(1, sizeof(*c));

	if (c == nullptr)
		return false;
	c->channel = channel;
	c->opened_s = time(nullptr);
	session_init(&c->session, channel->peer, name);
	c->session.fd = channel->fd;
	if (admit(c)) {
		(void)pthread_mutex_lock(&gate_mutex);
		c->next = gate_admitted;
		gate_admitted = c;
		(void)pthread_mutex_unlock(&gate_mutex);
		e->read_only = c->session.name.role == EXPORT_READ;
	} else {
		e->refusal = c->session.refusal;
	}
	e->handle = c;
	e->size = window_export_size(&c->session);
	return true;
}

static void admission_close(void *connection)
{
	struct connection *c = connection;

	if (c->session.cluster != nullptr) {
		struct connection **at = &gate_admitted;

		(void)pthread_mutex_lock(&gate_mutex);
		while (*at != c)
			at = &(*at)->next;
		*at = c->next;
		(void)pthread_mutex_unlock(&gate_mutex);
		session_close(&c->session);
	}
	free(c);
}

static int admission_read(void *connection, uint8_t *out, uint32_t size, uint64_t offset)
{
	struct connection *c = connection;

	return window_read(&c->session, out, size, offset);
}

static int admission_write(void *connection, const uint8_t *data, uint32_t size, uint64_t offset)
{
	struct connection *c = connection;

	return window_write(&c->session, data, size, offset);
}

const struct dialogue_exports admission_exports = { admission_open, admission_close, admission_read,
						    admission_write };

void admission_print_sessions(FILE *file)
{
	(void)pthread_mutex_lock(&gate_mutex);
	for (struct connection *c = gate_admitted; c != nullptr; c = c->next) {
		uint64_t last_ms = c->session.last_ms;
		uint64_t idle_ms = clock_now_ms() - last_ms;
		bool lapsed = rest_vote_has_lapsed(c->session.lapse_ms, idle_ms);
		char key_name[sizeof(c->channel->key.name)];
		char name[EXPORTNAME_SIZE];

		if (!c->session.begun || c->session.ended)
			continue;
		exportname_format(&c->session.name, name);
		memcpy(key_name, c->channel->key.name, sizeof(key_name));
		utf8_make_printable(key_name);
		(void)fprintf(file, "%s %s %lld %" PRIu64 " %s\n", name, c->channel->peer,
			      (long long)c->opened_s, idle_ms, key_name);
		if (c->session.name.role == EXPORT_NODE)
			(void)fprintf(file, "vote=%d\n", c->session.has_vote && !lapsed);
		if (c->session.cluster->store.in_memory)
			(void)fputs("memory\n", file);
	}
	(void)pthread_mutex_unlock(&gate_mutex);
}

/* A key gets one more tick, because a file is briefly empty while it is saved. */
static void check_key(struct connection *c, uint32_t generation)
{
	char why[KEYRING_TEXT_SIZE];
	bool allowed = keyring_opens(&c->channel->key, c->session.name.cluster, why);

	if (allowed)
		c->generation = generation;
	c->closed = !allowed && c->doubted;
	c->doubted = !allowed;
	if (c->closed && channel_cut(c->channel))
		log_rarely(LOG_WARNING, "%s: closed: %s", c->session.who, why);
}

static void *watch(void *unused)
{
	struct keyring_health health, logged = {};

	for (;; clock_sleep_ms(GATE_TICK_MS)) {
		keyring_health(&health);
		if (health.problem[0] != 0 && strcmp(health.problem, logged.problem) != 0)
			log_error("%s", health.problem);
		if (health.warning[0] != 0 && strcmp(health.warning, logged.warning) != 0)
			log_line(LOG_WARNING, "%s", health.warning);
		logged = health;
		(void)pthread_mutex_lock(&gate_mutex);
		for (struct connection *c = gate_admitted; c != nullptr; c = c->next) {
			if (!c->closed && c->generation != health.generation)
				check_key(c, health.generation);
		}
		(void)pthread_mutex_unlock(&gate_mutex);
	}
	return unused;
}

int admission_start(void)
{
	pthread_t thread;

	return pthread_create(&thread, nullptr, watch, nullptr);
}
