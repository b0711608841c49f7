/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/service.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/socket.h>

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

static void read_line(struct service *s, const char *line)
{
	struct service_connection c = { 0 };
	char name[128];

#define READ_NUMBER(name, metric, about) sscanf(line, #name "=%" SCNu64, &s->name) == 1 ||
	if (SERVICE_NUMBERS(READ_NUMBER) sscanf(line, "error=%511[^\n]", s->error) == 1 ||
	    sscanf(line, "warning=%511[^\n]", s->warning) == 1)
		return;
	if (sscanf(line, "%127s %63s %" SCNd64 " %" SCNu64 " %127[^\n]", name, c.peer, &c.since_s,
		   &c.idle_ms, c.key_name) >= 4 &&
	    exportname_parse(name, &c.name) && s->count < SESSIONS_MAX)
		s->connection[s->count++] = c;
}
_Static_assert(SERVICE_TEXT_SIZE > 511 && SESSION_PEER_SIZE > 63 && SESSION_KEY_NAME_SIZE > 127,
	       "the field widths in read_line()");

/* returns: 0, or an errno. EAGAIN: no complete answer came in time. */
static int ask_socket(int dir, uint32_t wait_ms, struct service *s)
{
	struct sockaddr_un a = service_address(dir);
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	FILE *f = fdopen(fd, "r");
	char line[2 * SERVICE_TEXT_SIZE];
	int error = EAGAIN;

	if (f == NULL)
		return errno;
	if (!service_set_timeouts(fd, wait_ms) ||
	    connect(fd, (const struct sockaddr *)&a, sizeof(a)) != 0)
		error = errno;
	while (error == EAGAIN && fgets(line, sizeof(line), f) != NULL) {
		read_line(s, line);
		error = strcmp(line, "end\n") == 0 ? 0 : EAGAIN;
	}
	(void)fclose(f);
	return error;
}

static int compare_connections(const void *left, const void *right)
{
	const struct service_connection *a = left;
	const struct service_connection *b = right;
	int order = strcmp(a->name.cluster, b->name.cluster);

	return order != 0
		       ? order
		       : (a->name.node_id > b->name.node_id) - (a->name.node_id < b->name.node_id);
}

int service_ask(int dir, uint32_t wait_ms, struct service *s)
{
	static struct service_connection connections[SESSIONS_MAX];
	int error;

	*s = (struct service){ .state = SERVICE_ANSWERS, .connection = connections };
	error = ask_socket(dir, wait_ms, s);
	qsort(connections, s->count, sizeof(*connections), compare_connections);
	if (error != EAGAIN && error != ENOENT && error != ECONNREFUSED)
		return error;
	/* Without an answer, the lock of the directory shows whether a service runs. A service that
	 * starts meanwhile waits for this shared lock (statedir_lock()). */
	*s = (struct service){ .state = error == EAGAIN ? SERVICE_SILENT : SERVICE_NO_SOCKET };
	if (flock(dir, LOCK_SH | LOCK_NB) != 0)
		return errno == EWOULDBLOCK ? 0 : errno;
	s->state = SERVICE_STOPPED;
	return flock(dir, LOCK_UN) == 0 ? 0 : errno;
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
