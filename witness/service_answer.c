/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The service's side of witness/service.h. */
#include <errno.h>
#include <inttypes.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "cli/utf8.h"
#include "sys/clock.h"
#include "witness/clusters.h"
#include "witness/gate.h"
#include "witness/keyring.h"
#include "witness/log.h"
#include "witness/service.h"

enum { ANSWER_BACKLOG = 16, ANSWER_WAIT_MS = 1000, ANSWER_HANG_US = 5000000 };

static int listener = -1;

static void fill(struct service *s)
{
	const char *overloaded = clusters_overloaded();
	struct journal_stats journal;
	struct keyring_health keys;

	journal_stats(&journal);
	(void)keyring_refresh(); /* status may be run right after a file was changed */
	keyring_health(&keys);
	*s = (struct service){ .connections_open = clusters.connections,
			       .connections_max = clusters.connections_max,
			       .clusters_max = clusters.disks_max,
			       .overloaded = overloaded != NULL,
			       .flushes = journal.flushes,
			       .written_bytes = journal.bytes,
			       .storage_errors = journal.errors,
			       .flush_total_us = journal.flush_us_sum,
			       .flush_last_us = journal.flush_us_last,
			       .flush_max_us = journal.flush_us_recent_max,
			       .certificate_expiry_s = (uint64_t)keys.certificate_expiry_s };
	(void)snprintf(s->error, sizeof(s->error), "%s", keys.problem);
	(void)snprintf(s->warning, sizeof(s->warning), "%s", keys.warning);
	if (overloaded != NULL)
		(void)snprintf(s->warning, sizeof(s->warning), "new clusters are refused: %s",
			       overloaded);
	if (journal.last_error != 0)
		(void)snprintf(s->error, sizeof(s->error),
			       "the last write to the storage failed: %s",
			       strerror(journal.last_error));
	if (journal.flush_us_running >= ANSWER_HANG_US)
		(void)snprintf(s->error, sizeof(s->error),
			       "a write to the storage has been hanging for %" PRIu64 " s",
			       journal.flush_us_running / 1000000);
}

/* The answer is complete before it is sent, so that a slow reader holds up no session. */
static void answer(int fd)
{
	struct service s;
	char *text = NULL;
	size_t size = 0;
	FILE *f = open_memstream(&text, &size);

	if (f == NULL)
		return;
	fill(&s);
#define PRINT_NUMBER(name, metric, about) (void)fprintf(f, #name "=%" PRIu64 "\n", s.name);
	SERVICE_NUMBERS(PRINT_NUMBER)
	utf8_make_printable(s.error);
	utf8_make_printable(s.warning);
	(void)fprintf(f, "error=%s\nwarning=%s\n", s.error, s.warning);
	gate_print_sessions(f);
	if (!ferror(f))
		(void)fputs("end\n", f);
	if (fclose(f) == 0 && service_set_timeouts(fd, ANSWER_WAIT_MS))
		(void)send(fd, text, size, MSG_NOSIGNAL);
	free(text);
}

static void *answer_forever(void *unused)
{
	for (;;) {
		int fd = accept4(listener, NULL, NULL, SOCK_CLOEXEC);

		if (fd < 0) {
			clock_sleep_ms(ANSWER_WAIT_MS); /* out of file descriptors */
			continue;
		}
		answer(fd);
		(void)close(fd);
	}
	return unused;
}

void service_listen(int dir)
{
	struct sockaddr_un a = service_address(dir);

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

int service_start_answering(void)
{
	pthread_t thread;

	return listener < 0 ? 0 : pthread_create(&thread, NULL, answer_forever, NULL);
}
