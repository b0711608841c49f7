/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/service/ipc/qdevice_socket.h"

#include <errno.h>
#include <qb/qbdefs.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/timerfd.h>
#include <sys/un.h>
#include <unistd.h>

#include "qarbd/shared/log.h"
#include "client/qdevice.h"
#include "sys/clock.h"

enum {
	SOCKET_CLIENTS_MAX = 10,
	SOCKET_LINE_SIZE = 128,
	SOCKET_TICK_MS = 2000, /* between checks that the socket is still in its place */
	SOCKET_WAIT_MS = 2000, /* for the line of a client, and for the decider's report */
};

struct socket_client {
	bool used;
	int fd;
	uint64_t since_ms;
	uint64_t report; /* the number of the report that it waits for; 0: its line is incomplete */
	bool verbose;
	size_t length;
	char line[SOCKET_LINE_SIZE];
};

static struct socket_server {
	struct shm *m; /* nullptr: not open */
	qb_loop_t *loop;
	const char *dir;
	struct sockaddr_un address;
	int fd;
	struct stat file;  /* of the socket that fd is bound to */
	uint64_t retry_ms; /* when a wake-up may try to listen again */
	int logged_error;
	struct socket_client client[SOCKET_CLIENTS_MAX];
} server;

static void socket_drop(struct socket_client *c)
{
	if (c->report == 0)
		(void)qb_loop_poll_del(server.loop, c->fd);
	(void)close(c->fd);
	c->used = false;
}

/* The text is much smaller than the buffer of a socket, so one call sends all of it. */
static void socket_answer(struct socket_client *c, const char *text)
{
	(void)send(c->fd, text, strlen(text), MSG_NOSIGNAL | MSG_DONTWAIT);
	socket_drop(c);
}

/* returns: the answer, for the caller to free; nullptr without memory. */
static char *socket_status(bool verbose)
{
	struct qdevice_facts *f = calloc(1, sizeof(*f));
	const struct shm *m = server.m;
	char *text = nullptr;
	size_t size;
	FILE *out = f != nullptr ? open_memstream(&text, &size) : nullptr;

	if (out != nullptr) {
		(void)LATEST_GET(&m->config, &f->config);
		(void)LATEST_GET(&m->report, &f->arb);
		(void)LATEST_GET(&m->voter, &f->voter);
		(void)LATEST_GET(&m->fitness, &f->fitness);
		(void)LATEST_GET(&m->qnet_login, &f->login);
		f->answered_ms = m->diskio[0].read.end_ms;
		f->polled_ms = atomic_load(&m->polled_ms);
		f->polled_yes = atomic_load(&m->polled_yes);
		f->now_ms = clock_now_ms();
		f->wall = time(nullptr);
		(void)fputs("OK\n", out);
		qdevice_text_print(out, f, verbose);
		(void)fclose(out);
	}
	free(f);
	return text;
}

static void socket_answer_status(struct socket_client *c)
{
	char *text = socket_status(c->verbose);

	socket_answer(c, text != nullptr ? text : "Error\nqarbd is out of memory\n");
	free(text);
}

static void socket_take_line(struct socket_client *c)
{
	static const char blanks[] = " \t\r\n";
	char *rest;
	const char *command = strtok_r(c->line, blanks, &rest);
	const char *option = command != nullptr ? strtok_r(nullptr, blanks, &rest) : nullptr;

	if (command == nullptr || strcasecmp(command, "status") != 0) {
		socket_answer(c, "Error\nthe device is qarbd, which knows only the command status; "
				 "systemctl stops it\n");
		return;
	}
	c->verbose = option != nullptr && strcasecmp(option, "verbose") == 0;
	(void)qb_loop_poll_del(server.loop, c->fd);
	c->report = atomic_fetch_add(&server.m->report_wanted, 1) + 1;
	shm_wake(server.m, PROC_DECIDER);
}

static int32_t socket_on_client(int32_t fd, int32_t, void *user)
{
	struct socket_client *c = user;
	ssize_t got = read(fd, c->line + c->length, sizeof(c->line) - 1 - c->length);

	if (got < 0 && (errno == EAGAIN || errno == EINTR))
		return 0;
	if (got <= 0) {
		socket_drop(c);
		return 0;
	}
	c->length += (size_t)got;
	if (memchr(c->line, '\n', c->length) != nullptr || c->length == sizeof(c->line) - 1)
		socket_take_line(c);
	return 0;
}

static void socket_stop_listening(void)
{
	(void)qb_loop_poll_del(server.loop, server.fd);
	(void)close(server.fd);
	server.fd = -1;
}

static int32_t socket_on_connection(int32_t listener, int32_t, void *)
{
	int fd = accept4(listener, nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK);
	struct socket_client *c = server.client;

	/* Without a free descriptor, the loop would spin. The next tick listens again. */
	if (fd < 0 && errno != EAGAIN && errno != EINTR && errno != ECONNABORTED)
		socket_stop_listening();
	if (fd < 0)
		return 0;
	while (c < server.client + SOCKET_CLIENTS_MAX && c->used)
		c++;
	if (c == server.client + SOCKET_CLIENTS_MAX ||
	    qb_loop_poll_add(server.loop, QB_LOOP_LOW, fd, POLLIN, c, socket_on_client) != 0)
		(void)close(fd);
	else
		*c = (struct socket_client){ .used = true, .fd = fd, .since_ms = clock_now_ms() };
	return 0;
}

/* systemd removes the directory whenever the unit of corosync-qdevice ends. */
static bool socket_is_in_place(void)
{
	struct stat named;

	return server.fd >= 0 && stat(server.address.sun_path, &named) == 0 &&
	       named.st_dev == server.file.st_dev && named.st_ino == server.file.st_ino;
}

/* in: fd, a new socket.  returns: 0 | EADDRINUSE: another program listens | another errno. */
static int socket_bind(int fd)
{
	const struct sockaddr *address = (const struct sockaddr *)&server.address;

	if (connect(fd, address, sizeof(server.address)) == 0 || errno == EAGAIN)
		return EADDRINUSE;
	(void)mkdir(server.dir, QDEVICE_DIR_MODE);
	(void)unlink(server.address.sun_path);
	if (bind(fd, address, sizeof(server.address)) != 0 || listen(fd, SOCKET_CLIENTS_MAX) != 0 ||
	    stat(server.address.sun_path, &server.file) != 0)
		return errno;
	return -qb_loop_poll_add(server.loop, QB_LOOP_LOW, fd, POLLIN, nullptr,
				 socket_on_connection);
}

static void socket_listen(void)
{
	struct config config;
	int fd, error;

	if (socket_is_in_place() || LATEST_GET(&server.m->config, &config) == 0)
		return;
	if (server.fd >= 0)
		socket_stop_listening();
	server.retry_ms = clock_now_ms() + SOCKET_TICK_MS;
	fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	error = fd < 0 ? errno : socket_bind(fd);
	if (error == 0)
		server.fd = fd;
	else if (fd >= 0)
		(void)close(fd);
	if (error != 0 && error != EADDRINUSE && error != server.logged_error)
		log_warning("%s: %s: pcs and crm cannot show the state of the quorum device",
			    server.address.sun_path, strerror(error));
	server.logged_error = error;
}

static void socket_serve_clients(void)
{
	for (struct socket_client *c = server.client; c < server.client + SOCKET_CLIENTS_MAX; c++) {
		if (!c->used)
			continue;
		if (c->report != 0 && c->report <= atomic_load(&server.m->report_done))
			socket_answer_status(c);
		else if (clock_now_ms() < c->since_ms + SOCKET_WAIT_MS)
			continue;
		else if (c->report != 0)
			socket_answer(c, "Error\nthe deciding process of qarbd does not answer\n");
		else
			socket_drop(c);
	}
}

static int32_t socket_on_tick(int32_t fd, int32_t, void *)
{
	shm_drain(fd);
	socket_listen();
	socket_serve_clients();
	return 0;
}

/* With a timer of its own, libqb would spin through the last millisecond of each tick. */
static bool socket_start_ticks(void)
{
	const struct timespec tick = { .tv_sec = SOCKET_TICK_MS / 1000 };
	int fd = timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK | TFD_CLOEXEC);

	if (fd < 0)
		return false;
	if (timerfd_settime(fd, 0, &(struct itimerspec){ tick, tick }, nullptr) == 0 &&
	    qb_loop_poll_add(server.loop, QB_LOOP_LOW, fd, POLLIN, nullptr, socket_on_tick) == 0)
		return true;
	(void)close(fd);
	return false;
}

void qdevice_socket_open(struct shm *m, qb_loop_t *loop, const char *dir)
{
	server = (struct socket_server){ .m = m, .loop = loop, .dir = dir, .fd = -1 };
	server.address.sun_family = AF_UNIX;
	(void)snprintf(server.address.sun_path, sizeof(server.address.sun_path),
		       "%s/" QDEVICE_SOCKET, dir);
	socket_listen();
	if (!socket_start_ticks())
		log_warning("%s cannot be watched: if it is removed, restart qarbd",
			    server.address.sun_path);
}

void qdevice_socket_wake(void)
{
	if (server.fd < 0 && clock_now_ms() >= server.retry_ms)
		socket_listen();
	socket_serve_clients();
}

/* Proxmox VE takes a socket that nobody serves for an error, and a missing one for no device. */
void qdevice_socket_close(void)
{
	if (server.m != nullptr && socket_is_in_place())
		(void)unlink(server.address.sun_path);
}
