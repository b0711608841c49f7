/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/server/control_socket.h"

#include <errno.h>
#include <inttypes.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

#include "cli/utf8.h"
#include "sys/clock.h"
#include "witness/storage/clusters.h"
#include "witness/server/admission.h"
#include "witness/server/keyring.h"
#include "witness/log.h"
#include "witness/storage/watch.h"

enum { ANSWER_BACKLOG = 16, ANSWER_WAIT_MS = 1000, ANSWER_KEYS_MAX = 4 * STATEDIR_CLUSTERS_MAX };

static int listener = -1;

/* The path of the directory itself may be longer than the 107 bytes that an address can hold. */
struct sockaddr_un control_socket_address(int dir)
{
	struct sockaddr_un a = { .sun_family = AF_UNIX };

	(void)snprintf(a.sun_path, sizeof(a.sun_path), "/proc/self/fd/%d/" SERVICE_SOCKET, dir);
	return a;
}

static bool set_timeouts(int fd, uint32_t ms)
{
	struct timeval t = { .tv_sec = (time_t)(ms / 1000),
			     .tv_usec = (suseconds_t)(ms % 1000) * 1000 };

	return setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &t, sizeof(t)) == 0 &&
	       setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &t, sizeof(t)) == 0;
}

/* ---- the service ---- */

/* The journal needs no free space, so it works on when only a new file does not fit. */
static void explain_memory(struct control_socket *s, const char *cluster)
{
	enum storage_state state = storage_state_of_number(s->storage_state);

	if (state == STORAGE_WORKS)
		state = STORAGE_FULL;
	(void)snprintf(s->error, sizeof(s->error),
		       "the storage %s, so the disk of cluster %s%s is only in memory, and a "
		       "restart would lose it: %s",
		       storage_state_text(state), cluster,
		       s->disks_in_memory > 1 ? ", like others," : "", storage_state_remedy(state));
}

static void fill(struct control_socket *s)
{
	const char *overloaded = clusters_overloaded();
	struct journal_stats journal;
	struct keyring_health keys;
	char unsaved[NAME_SIZE];

	journal_stats(&journal);
	keyring_health(&keys);
	*s = (struct control_socket){ .connections_open = clusters.connections,
				      .connections_max = clusters.connections_max,
				      .clusters_max = clusters.disks_max,
				      .overloaded = overloaded != nullptr,
				      .refusals = refusals_total(),
				      .storage_state = storage_watch_judge(&journal),
				      .disks_in_memory = clusters_in_memory(unsaved),
				      .flushes = journal.flushes,
				      .written_bytes = journal.bytes,
				      .storage_errors = journal.errors,
				      .flush_total_us = journal.flush_us_sum,
				      .flush_last_us = journal.flush_us_last,
				      .flush_max_us = journal.flush_us_recent_max,
				      .certificate_expiry_s = (uint64_t)keys.certificate_expiry_s };
	(void)snprintf(s->error, sizeof(s->error), "%s", keys.problem);
	(void)snprintf(s->warning, sizeof(s->warning), "%s", keys.warning);
	if (overloaded != nullptr)
		(void)snprintf(s->warning, sizeof(s->warning), "new clusters are refused: %s",
			       overloaded);
	if (clusters_lack_room())
		(void)snprintf(s->error, sizeof(s->error),
			       "nodes are turned away, because the connections are used up: move "
			       "clusters to another witness");
	storage_watch_explain(&journal, s->error, sizeof(s->error));
	if (s->disks_in_memory != 0)
		explain_memory(s, unsaved);
	s->refusal_count = refusals_recent(s->refusal);
}

/* The answer is complete before it is sent, so that a slow reader holds up no session. */
static void answer(int fd)
{
	struct control_socket s;
	char *text = nullptr;
	size_t size = 0;
	FILE *f = open_memstream(&text, &size);

	if (f == nullptr)
		return;
	fill(&s);
#define PRINT_NUMBER(name, metric, about) (void)fprintf(f, #name "=%" PRIu64 "\n", s.name);
	SERVICE_NUMBERS(PRINT_NUMBER)
	utf8_make_printable(s.error);
	utf8_make_printable(s.warning);
	(void)fprintf(f, "error=%s\nwarning=%s\n", s.error, s.warning);
	admission_print_sessions(f);
	keyring_print(f);
	for (const struct refusal *r = s.refusal; r < s.refusal + s.refusal_count; r++)
		(void)fprintf(f, "refusal=%" PRIu64 " %" PRIu64 " %s\n", r->count, r->age_ms,
			      r->text);
	if (!ferror(f))
		(void)fputs("end\n", f);
	if (fclose(f) == 0 && set_timeouts(fd, ANSWER_WAIT_MS))
		(void)send(fd, text, size, MSG_NOSIGNAL);
	free(text);
}

static void *answer_forever(void *unused)
{
	for (;;) {
		int fd = accept4(listener, nullptr, nullptr, SOCK_CLOEXEC);

		if (fd < 0) {
			clock_sleep_ms(ANSWER_WAIT_MS); /* out of file descriptors */
			continue;
		}
		answer(fd);
		(void)close(fd);
	}
	return unused;
}

void control_socket_listen(int dir)
{
	struct sockaddr_un a = control_socket_address(dir);

	(void)unlinkat(dir, SERVICE_SOCKET, 0);
	listener = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (listener >= 0 && bind(listener, (const struct sockaddr *)&a, sizeof(a)) == 0 &&
	    listen(listener, ANSWER_BACKLOG) == 0)
		return;
	log_error(SERVICE_SOCKET ": %s; qarb-witness status will show no details", strerror(errno));
	if (listener >= 0)
		(void)close(listener);
	listener = -1;
}

int control_socket_start_answering(void)
{
	pthread_t thread;

	return listener < 0 ? 0 : pthread_create(&thread, nullptr, answer_forever, nullptr);
}

/* ---- a command ---- */

/* These two return whether the line is of their kind. */
static bool read_key(struct control_socket *s, const char *line)
{
	struct control_socket_key k = {};
	unsigned int use;

	if (sscanf(line, "key=%u %63s %128[^\n]", &use, k.cluster, k.name) < 2)
		return false;
	k.use = (enum key_use)use;
	if (use <= KEY_REVOKED && s->key_count < ANSWER_KEYS_MAX)
		s->key[s->key_count++] = k;
	return true;
}

static bool read_refusal(struct control_socket *s, const char *line)
{
	struct refusal r = {};

	if (sscanf(line, "refusal=%" SCNu64 " %" SCNu64 " %511[^\n]", &r.count, &r.age_ms,
		   r.text) != 3)
		return false;
	if (s->refusal_count < REFUSALS_KEPT)
		s->refusal[s->refusal_count++] = r;
	return true;
}
static_assert(NAME_SIZE > 63 && KEYFILE_NAME_SIZE > 128 && REFUSAL_TEXT_SIZE > 511,
	      "the field widths above");

static void read_line(struct control_socket *s, const char *line)
{
	struct control_socket_connection c = {};
	char name[128];

#define READ_NUMBER(name, metric, about) sscanf(line, #name "=%" SCNu64, &s->name) == 1 ||
	if (SERVICE_NUMBERS(READ_NUMBER) sscanf(line, "error=%511[^\n]", s->error) == 1 ||
	    sscanf(line, "warning=%511[^\n]", s->warning) == 1 || read_key(s, line) ||
	    read_refusal(s, line))
		return;
	if (strncmp(line, "vote=", 5) == 0 && s->count != 0) {
		s->connection[s->count - 1].vote_known = true;
		s->connection[s->count - 1].has_vote = line[5] == '1';
	} else if (strcmp(line, "memory\n") == 0 && s->count != 0) {
		s->connection[s->count - 1].in_memory = true;
	} else if (sscanf(line, "%127s %63s %" SCNd64 " %" SCNu64 " %127[^\n]", name, c.peer,
			  &c.since_s, &c.idle_ms, c.key_name) >= 4 &&
		   exportname_parse(name, &c.name) && s->count < SESSIONS_MAX)
		s->connection[s->count++] = c;
}
static_assert(SERVICE_TEXT_SIZE > 511 && SESSION_PEER_SIZE > 63 && SESSION_KEY_NAME_SIZE > 127,
	      "the field widths in read_line()");

/* returns: 0, or an errno. EAGAIN: no complete answer came in time. */
static int ask_socket(int dir, uint32_t wait_ms, struct control_socket *s)
{
	struct sockaddr_un a = control_socket_address(dir);
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	FILE *f = fdopen(fd, "r");
	char line[2 * SERVICE_TEXT_SIZE];
	int error = EAGAIN;

	if (f == nullptr)
		return errno;
	if (!set_timeouts(fd, wait_ms) || connect(fd, (const struct sockaddr *)&a, sizeof(a)) != 0)
		error = errno;
	while (error == EAGAIN && fgets(line, sizeof(line), f) != nullptr) {
		read_line(s, line);
		error = strcmp(line, "end\n") == 0 ? 0 : EAGAIN;
	}
	(void)fclose(f);
	return error;
}

static int compare_connections(const void *left, const void *right)
{
	const struct control_socket_connection *a = left;
	const struct control_socket_connection *b = right;
	int order = strcmp(a->name.cluster, b->name.cluster);

	return order != 0
		       ? order
		       : (a->name.node_id > b->name.node_id) - (a->name.node_id < b->name.node_id);
}

int control_socket_ask(int dir, uint32_t wait_ms, struct control_socket *s)
{
	static struct control_socket_connection connections[SESSIONS_MAX];
	static struct control_socket_key keys[ANSWER_KEYS_MAX];
	int error;

	*s = (struct control_socket){ .state = SERVICE_ANSWERS,
				      .connection = connections,
				      .key = keys };
	error = ask_socket(dir, wait_ms, s);
	qsort(connections, s->count, sizeof(*connections), compare_connections);
	if (error != EAGAIN && error != ENOENT && error != ECONNREFUSED)
		return error;
	/* Without an answer, the lock of the directory shows whether a service runs. A service that
	 * starts meanwhile waits for this shared lock (statedir_lock()). */
	*s = (struct control_socket){ .state = error == EAGAIN ? SERVICE_SILENT
							       : SERVICE_NO_SOCKET };
	if (flock(dir, LOCK_SH | LOCK_NB) == 0) {
		s->state = SERVICE_STOPPED;
		return flock(dir, LOCK_UN) == 0 ? 0 : errno;
	}
	if (errno != EWOULDBLOCK)
		return errno;
	/* A service that has started on such storage could not create its socket. */
	if (faccessat(dir, ".", W_OK, 0) != 0 && errno == EROFS)
		(void)snprintf(s->error, sizeof(s->error),
			       "the storage is read-only, so the disks in use are only in memory, "
			       "and a restart would lose them: %s",
			       storage_state_remedy(STORAGE_READ_ONLY));
	return 0;
}

uint32_t control_socket_count_nodes(const struct control_socket *s, const char *cluster,
				    const char *except_key)
{
	uint32_t count = 0;
	uint32_t last_id = 0; /* that of qarbctl, which is sorted first */

	for (uint32_t i = 0; i < s->count; i++) {
		const struct control_socket_connection *c = &s->connection[i];

		if (strcmp(c->name.cluster, cluster) != 0 ||
		    (except_key != nullptr && strcmp(c->key_name, except_key) == 0))
			continue;
		count += c->name.node_id != last_id;
		last_id = c->name.node_id;
	}
	return count;
}
