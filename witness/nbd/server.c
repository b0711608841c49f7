/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/nbd/server.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include "sys/clock.h"

enum {
	SERVER_CHECKS = 20,   /* of the time limits, within patience_ms */
	SERVER_RETRY_MS = 10, /* for the thread of a closed connection to end */
};

struct client {
	struct client *older;
	struct server *server;
	struct channel channel;
	struct dialogue dialogue;
	atomic_bool cut;
};

struct server {
	const struct server_config *config;
	pthread_attr_t thread;
	/* This protects the list. A client's socket stays open while the client is on it. */
	pthread_mutex_t lock;
	struct client *newest;
	_Atomic uint32_t count;
};

/* ---- the thread of a client ---- */

static void remember(struct client *c)
{
	(void)pthread_mutex_lock(&c->server->lock);
	c->older = c->server->newest;
	c->server->newest = c;
	c->server->count++;
	(void)pthread_mutex_unlock(&c->server->lock);
}

static void forget(struct client *c)
{
	struct client **at = &c->server->newest;

	(void)pthread_mutex_lock(&c->server->lock);
	while (*at != c)
		at = &(*at)->older;
	*at = c->older;
	c->server->count--;
	(void)pthread_mutex_unlock(&c->server->lock);
}

static void *serve_client(void *client)
{
	struct client *c = client;

	dialogue_run(&c->dialogue);
	if (c->dialogue.complaint != nullptr && !c->cut)
		c->server->config->report(c->channel.peer, c->dialogue.complaint);
	channel_finish(&c->channel);
	forget(c);
	channel_close(&c->channel);
	free(c);
	return nullptr;
}

/* ---- closing connections ---- */

/* This wakes the client's thread, which then ends.  in: the lock is held. */
static void cut(struct client *c, const char *why)
{
	c->cut = true;
	if (channel_cut(&c->channel))
		c->server->config->report(c->channel.peer, why);
}

static void cut_overdue(struct server *s)
{
	char silent[64];
	const char *const why[] = {
		[DIALOGUE_HANDSHAKE] = silent,
		[DIALOGUE_REFUSED] = "closed: it has no session",
		[DIALOGUE_ADMITTED] = "closed: it does not finish a request, or takes no replies",
	};
	uint64_t now_ms = clock_now_ms();

	(void)snprintf(silent, sizeof(silent), "closed: no handshake within %u s",
		       (s->config->patience_ms + 999) / 1000);
	(void)pthread_mutex_lock(&s->lock);
	for (struct client *c = s->newest; c != nullptr; c = c->older) {
		uint64_t due_ms = c->dialogue.due_ms;

		if (!c->cut && due_ms != 0 && due_ms <= now_ms)
			cut(c, why[c->dialogue.phase]);
	}
	(void)pthread_mutex_unlock(&s->lock);
}

/* If at least `limit` connections wait, close the oldest of them, and not the new one. Otherwise
 * connections that never speak could keep a node out.  returns: whether one was closed. */
static bool make_room(struct server *s, uint32_t limit)
{
	struct client *oldest = nullptr;
	uint32_t waiting = 0;
	bool crowded;

	(void)pthread_mutex_lock(&s->lock);
	for (struct client *c = s->newest; c != nullptr; c = c->older) {
		if (c->cut || c->dialogue.phase == DIALOGUE_ADMITTED)
			continue;
		oldest = c;
		waiting++;
	}
	crowded = oldest != nullptr && waiting >= limit;
	if (crowded)
		cut(oldest, "closed: too many connections have not finished their handshake");
	(void)pthread_mutex_unlock(&s->lock);
	return crowded;
}

/* The connections that were closed, but whose threads have not ended yet. */
static uint32_t count_ending(struct server *s)
{
	uint32_t ending = 0;

	(void)pthread_mutex_lock(&s->lock);
	for (struct client *c = s->newest; c != nullptr; c = c->older)
		ending += c->cut;
	(void)pthread_mutex_unlock(&s->lock);
	return ending;
}

/* ---- new connections ---- */

/* returns: nullptr if a thread has taken over a copy of the channel, or else what is lacking. */
static const char *start_client(struct server *s, const struct channel *channel)
{
	struct client *c;
	pthread_t thread;

	if (s->count >= s->config->threads_max)
		return "refused: the witness has no room for more connections";
	c = calloc(1, sizeof(*c));
	if (c == nullptr)
		return "refused: the witness is out of memory";
	c->server = s;
	c->channel = *channel;
	c->dialogue.channel = &c->channel;
	c->dialogue.exports = s->config->exports;
	c->dialogue.patience_ms = s->config->patience_ms;
	remember(c);
	if (pthread_create(&thread, &s->thread, serve_client, c) == 0)
		return nullptr;
	forget(c);
	free(c);
	return "refused: the witness cannot start a thread: raise its limits on memory and tasks";
}

static void accept_client(struct server *s, int listener)
{
	int fd = accept4(listener, nullptr, nullptr, SOCK_CLOEXEC);
	struct channel channel;
	const char *lack;

	if (fd < 0) {
		/* After these errors the client stays in the queue, and poll() does not wait. */
		if (errno == EMFILE || errno == ENFILE || errno == ENOBUFS || errno == ENOMEM) {
			s->config->report("a client cannot be accepted", strerror(errno));
			(void)make_room(s, 1);
			clock_sleep_ms(SERVER_RETRY_MS);
		}
		return;
	}
	/* When the witness is busy, nodes give up attempts that are still in the queue. */
	if (!channel_init(&channel, fd, s->config->login)) {
		channel_close(&channel);
		return;
	}
	/* A crowd connects faster than the threads of closed connections free their stacks. */
	if (make_room(s, s->config->waiting_max) && count_ending(s) > s->config->waiting_max)
		clock_sleep_ms(SERVER_RETRY_MS);
	lack = start_client(s, &channel);
	if (lack != nullptr && make_room(s, 1)) {
		clock_sleep_ms(SERVER_RETRY_MS);
		lack = start_client(s, &channel);
	}
	if (lack != nullptr) {
		s->config->report(channel.peer, lack);
		channel_close(&channel);
	}
}

void server_run(const struct server_config *config)
{
	struct server s = { .config = config, .lock = PTHREAD_MUTEX_INITIALIZER };
	uint32_t check_ms = config->patience_ms / SERVER_CHECKS;
	struct pollfd p[SERVER_LISTENERS_MAX];
	uint64_t checked_ms = 0;

	(void)pthread_attr_init(&s.thread);
	(void)pthread_attr_setdetachstate(&s.thread, PTHREAD_CREATE_DETACHED);
	(void)pthread_attr_setstacksize(&s.thread, SERVER_STACK_SIZE);
	for (uint32_t i = 0; i < config->listener_count; i++) {
		p[i] = (struct pollfd){ .fd = config->listener[i], .events = POLLIN };
		/* A client may be gone between poll() and accept(). */
		(void)fcntl(p[i].fd, F_SETFL, fcntl(p[i].fd, F_GETFL) | O_NONBLOCK);
	}
	for (;;) {
		int ready = poll(p, config->listener_count, (int)check_ms);

		for (uint32_t i = 0; ready > 0 && i < config->listener_count; i++) {
			if (p[i].revents != 0)
				accept_client(&s, p[i].fd);
		}
		if (clock_now_ms() >= checked_ms + check_ms) {
			cut_overdue(&s);
			checked_ms = clock_now_ms();
		}
	}
}
