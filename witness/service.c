/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/service.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/socket.h>
#include <unistd.h>

/* The path of the directory itself may be longer than the 107 bytes that an address can hold. */
struct sockaddr_un service_address(int dir)
{
	struct sockaddr_un a = { .sun_family = AF_UNIX };

	(void)snprintf(a.sun_path, sizeof(a.sun_path), "/proc/self/fd/%d/" SERVICE_SOCKET, dir);
	return a;
}

bool service_set_timeouts(int fd, uint32_t ms)
{
	struct timeval t = { .tv_sec = (time_t)(ms / 1000),
			     .tv_usec = (suseconds_t)(ms % 1000) * 1000 };

	return setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &t, sizeof(t)) == 0 &&
	       setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &t, sizeof(t)) == 0;
}

/* returns: false if memory ran out. */
static bool read_line(struct service *s, const char *line)
{
	struct service_connection c = { 0 };
	struct service_connection *more;
	char name[128];

#define READ_TEXT(name) (sscanf(line, #name "=%511[^\n]", s->name) == 1)
#define READ_NUMBER(name, metric, about) sscanf(line, #name "=%" SCNu64, &s->name) == 1 ||
	if (SERVICE_NUMBERS(READ_NUMBER) READ_TEXT(error) || READ_TEXT(warning) ||
	    READ_TEXT(overload))
		return true;
	if (sscanf(line, "%127s %63s %" SCNd64 " %" SCNu64 " %127[^\n]", name, c.peer, &c.since_s,
		   &c.idle_ms, c.key_name) < 3 ||
	    !exportname_parse(name, &c.name))
		return true;
	more = reallocarray(s->connection, s->count + 1, sizeof(c));
	if (more == NULL)
		return false;
	s->connection = more;
	s->connection[s->count++] = c;
	return true;
}
_Static_assert(SERVICE_TEXT_SIZE > 511 && SESSION_PEER_SIZE > 63 && SESSION_KEY_NAME_SIZE > 127,
	       "the field widths in read_line()");

/* Closes fd. returns: whether the line "end" was reached. */
static bool read_answer(struct service *s, int fd)
{
	char line[2 * SERVICE_TEXT_SIZE];
	FILE *f = fdopen(fd, "r");
	bool complete = false;

	while (f != NULL && !complete && fgets(line, sizeof(line), f) != NULL && read_line(s, line))
		complete = strcmp(line, "end\n") == 0;
	(void)(f != NULL ? fclose(f) : close(fd));
	return complete;
}

/* returns: 0, or an errno. EAGAIN: no complete answer came in time. */
static int ask_socket(int dir, uint32_t wait_ms, struct service *s)
{
	struct sockaddr_un a = service_address(dir);
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	int error;

	if (fd < 0)
		return errno;
	if (service_set_timeouts(fd, wait_ms) &&
	    connect(fd, (const struct sockaddr *)&a, sizeof(a)) == 0)
		return read_answer(s, fd) ? 0 : EAGAIN;
	error = errno;
	(void)close(fd);
	return error;
}

/* Without an answer, the lock of the directory shows whether a service runs. A service that starts
 * meanwhile waits for this shared lock (statedir_open()). */
static int ask_lock(int dir, bool silent, struct service *s)
{
	int fd;

	service_free(s);
	if (flock(dir, LOCK_SH | LOCK_NB) == 0)
		return flock(dir, LOCK_UN) == 0 ? 0 : errno;
	if (errno != EWOULDBLOCK)
		return errno;
	s->state = silent ? SERVICE_SILENT : SERVICE_NO_SOCKET;
	fd = silent ? -1 : openat(dir, SERVICE_OLD_LIST, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	if (fd >= 0) {
		s->state = SERVICE_LISTS_ONLY;
		(void)read_answer(s, fd);
	}
	return 0;
}

static int compare_connections(const void *left, const void *right)
{
	const struct service_connection *a = left;
	const struct service_connection *b = right;
	int order = strcmp(a->name.cluster, b->name.cluster);

	if (order != 0)
		return order;
	if (a->name.node_id != b->name.node_id)
		return a->name.node_id < b->name.node_id ? -1 : 1;
	return (a->idle_ms > b->idle_ms) - (a->idle_ms < b->idle_ms);
}

int service_ask(int dir, uint32_t wait_ms, struct service *s)
{
	int error;

	*s = (struct service){ 0 };
	error = ask_socket(dir, wait_ms, s);
	if (error == 0)
		s->state = SERVICE_ANSWERS;
	else if (error == EAGAIN || error == ENOENT || error == ECONNREFUSED)
		error = ask_lock(dir, error == EAGAIN, s);
	if (s->count != 0)
		qsort(s->connection, s->count, sizeof(*s->connection), compare_connections);
	return error;
}

void service_free(struct service *s)
{
	free(s->connection);
	memset(s, 0, sizeof(*s));
}

uint32_t service_count_nodes(const struct service *s, const char *cluster, const char *except_key)
{
	uint32_t count = 0;
	uint32_t last_id = 0; /* that of qarbctl, which is sorted first */

	for (uint32_t i = 0; i < s->count; i++) {
		const struct service_connection *c = &s->connection[i];

		if (strcmp(c->name.cluster, cluster) != 0 ||
		    (except_key != NULL && strcmp(c->key_name, except_key) == 0))
			continue;
		count += c->name.node_id != last_id;
		last_id = c->name.node_id;
	}
	return count;
}
