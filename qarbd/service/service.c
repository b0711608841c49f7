/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/service/service.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "arbiter/disk/blkdev.h"
#include "base/mutant.h"
#include "base/util.h"
#include "sys/clock.h"
#include "qarbd/service/ipc/server.h"
#include "qarbd/service/log_sink.h"
#include "qarbd/service/ipc/qdevice_socket.h"
#include "qarbd/service/log_throttle.h"
#include "client/qdevice.h"
#include "wire/logline.h"

struct control_socket {
	struct shm *m;
	qb_loop_t *loop;
	struct config config;
	uint64_t config_count;
	qb_loop_timer_handle timer;
	uint64_t timer_ms; /* when it expires; 0: it is not set */
};

static void service_set_timer(struct control_socket *s);

static void service_log_dropped(const char *what, uint64_t now, uint64_t *before)
{
	char line[SHM_LOG_SIZE];

	if (now == *before)
		return;
	(void)snprintf(line, sizeof(line),
		       "dropped %s=%llu msg=\"the log is too slow for all lines\"", what,
		       (unsigned long long)(now - *before));
	*before = now;
	log_sink_write(LEVEL_WARNING, line);
}

/* Log how often lines were repeated. If `all` is set, include counts that are not due yet. */
static void service_write_counts(struct control_socket *s, bool all)
{
	char counts[320];
	char line[512];
	uint32_t arbiter;

	while (log_throttle_counts(&s->m->logged.throttle, clock_now_ms(), all, &arbiter, counts,
				   sizeof(counts))) {
		(void)snprintf(
			line, sizeof(line),
			"repeated%s%s within_s=%d %s msg=\"similar lines were only counted\"",
			arbiter < ARBITERS_MAX ? " arbiter=" : "",
			arbiter < ARBITERS_MAX ? s->config.arbiter[arbiter].name : "",
			THROTTLE_MS / 1000, counts);
		log_sink_write(s->m->logged.error_counted[arbiter] ? LEVEL_ERR : LEVEL_WARNING,
			       line);
		s->m->logged.error_counted[arbiter] = false;
	}
}

static void service_on_timer(void *user)
{
	struct control_socket *s = user;

	s->timer_ms = 0;
	service_write_counts(s, false);
	flight_recorder_take();
	service_set_timer(s);
}

/* Set the timer for the next deadline of the recorder or the throttle. */
static void service_set_timer(struct control_socket *s)
{
	uint64_t due_ms = min_u64(flight_recorder_retry_ms(),
				  log_throttle_due_ms(&s->m->logged.throttle));
	uint64_t wait_ms = due_ms - min_u64(due_ms, clock_now_ms()) + 1;

	if (due_ms == UINT64_MAX || (s->timer_ms != 0 && s->timer_ms <= due_ms))
		return;
	if (s->timer_ms != 0)
		(void)qb_loop_timer_del(s->loop, s->timer);
	s->timer_ms = due_ms;
	if (qb_loop_timer_add(s->loop, QB_LOOP_LOW, wait_ms * QB_TIME_NS_IN_MSEC, s,
			      service_on_timer, &s->timer) != 0)
		s->timer_ms = 0;
}

static void service_write_line(struct control_socket *s, uint32_t source, struct log_record *r)
{
	uint32_t arbiter = THROTTLE_OF_NONE;
	const char *counter = nullptr; /* set if a lasting failure can repeat this line */
	char name[THROTTLE_NAME_SIZE];

	r->text[sizeof(r->text) - 1] = 0;
	if (!s->m->debug && source >= PROC_DISK0 && source < PROC_COUNT) {
		arbiter = source - PROC_DISK0;
		counter = "device-lines";
	} else if (!s->m->debug && source == PROC_CHECKS && !r->change) {
		counter = "check-lines";
	} else if (source == PROC_SUPERVISOR && sscanf(r->text, "process=%14s", name) == 1) {
		counter = strcat(name,
				 strstr(r->text, " hangs ") != nullptr ? "-hangs" : "-restarts");
	} else if (r->failed_start) {
		counter = "failed-starts";
	}
	if (counter == nullptr || log_throttle_take(&s->m->logged.throttle, arbiter,
						    log_throttle_key(r->text), counter, r->now_ms))
		log_sink_write((enum log_level)r->level, r->text);
	else if (r->level <= LEVEL_ERR)
		s->m->logged.error_counted[arbiter] = true;
}

/* A node that has not had the vote yet loses nothing by a revocation, or by a "no" while the first
 * decision is pending. Every start has such events, so they are only of use for debugging. If an
 * arbiter really fails, its worker logs that. */
static bool service_is_routine(struct shm_logged *logged, const struct log_event *e)
{
	bool pending = e->b == REASON_STARTING || e->b == REASON_SYNC_TIMEOUT ||
		       e->b == REASON_REVOKED || e->b == REASON_NO_ARBITER;

	if (e->id == LOG_VOTE_YES || e->id == LOG_LEASE_CARRIED || e->id == LOG_COROSYNC_GONE)
		logged->has_voted = e->id != LOG_COROSYNC_GONE;
	return !logged->has_voted && (e->id == LOG_REVOKED || (e->id == LOG_VOTE_NO && pending)) &&
	       RULE(a_start_is_quiet);
}

/* This node has taken over its slot. Without the record, a command only refuses more. */
static void service_note_use(struct control_socket *s, uint32_t arbiter)
{
	struct shm_disk disk;

	if (LATEST_GET(&s->m->diskio[arbiter].disk, &disk) != 0)
		(void)blkdev_note_use(arbiter, s->config.cluster_name, disk.facts.uuid);
}

static void service_write_log_event(struct control_socket *s, const struct log_event_record *r)
{
	const struct log_event_type *type = logline_type(&r->log);
	uint32_t arbiter = (type->flags & PER_ARBITER) != 0 && r->arbiter_index < ARBITERS_MAX
				   ? r->arbiter_index
				   : THROTTLE_OF_NONE;
	char line[LOGLINE_SIZE];

	if (r->log.id == LOG_DISK_READY && arbiter < ARBITERS_MAX)
		service_note_use(s, arbiter);
	if (!s->m->debug && (type->flags & THROTTLED) != 0 &&
	    !log_throttle_take(&s->m->logged.throttle, arbiter, (uint32_t)r->log.id + 1, type->word,
			       r->now_ms)) {
		s->m->logged.error_counted[arbiter] |= type->level <= LEVEL_ERR;
		return;
	}
	logline_format(line, r, &s->config);
	log_sink_write(service_is_routine(&s->m->logged, &r->log) ? LEVEL_DEBUG : type->level,
		       line);
	/* After an error, save the log lines that led to it. */
	if (type->level <= LEVEL_ERR)
		log_sink_save_blackbox();
}

static void service_write_log(struct control_socket *s)
{
	struct log_event_record note;
	struct log_record line;

	(void)LATEST_TAKE(&s->m->config, s->config_count, &s->config);
	for (uint32_t i = 0; i < PROC_SOURCES; i++) {
		while (queue_take(&s->m->log_lines[i].queue, &line, sizeof(line)) != 0)
			service_write_line(s, i, &line);
		service_log_dropped("lines", atomic_load(&s->m->log_lines[i].queue.dropped),
				    &s->m->logged.dropped[i]);
	}
	while (queue_take(&s->m->log_events.queue, &note, sizeof(note)) == sizeof(note))
		if ((unsigned int)note.log.id < LOG_EVENT_COUNT)
			service_write_log_event(s, &note);
	service_log_dropped("notes", atomic_load(&s->m->log_events.queue.dropped),
			    &s->m->logged.log_events_dropped);
	service_write_counts(s, false);
}

static int32_t service_on_wake(int32_t fd, int32_t, void *user)
{
	struct control_socket *s = user;

	shm_drain(fd);
	service_write_log(s);
	flight_recorder_take();
	service_set_timer(s);
	ipc_server_report_ready();
	ipc_server_verdicts();
	ipc_bridge_wake();
	qdevice_socket_wake();
	if (shm_must_end(s->m))
		qb_loop_stop(s->loop);
	return 0;
}

/* returns: false, after logging the reason, if the service cannot start. */
static bool service_start(struct control_socket *s)
{
	struct shm *m = s->m;

	s->loop = qb_loop_create();
	if (s->loop == nullptr) {
		log_failed_start("cannot start qarbd-service: no event loop: %s", strerror(errno));
		return false;
	}
	flight_recorder_open(m);
	if (saved_cib_start(m) != RC_OK) {
		log_failed_start(
			"cannot start qarbd-service: cannot create the thread for the CIB (out of "
			"memory, or too many processes)");
		return false;
	}
	if (corosync_thread_start(m) != RC_OK) {
		log_failed_start(
			"cannot start qarbd-service: cannot create the thread for corosync (out of "
			"memory, or too many processes)");
		return false;
	}
	if (ipc_server_open(m, s->loop) != RC_OK ||
	    qb_loop_poll_add(s->loop, QB_LOOP_MED, m->wake_fd[PROC_SERVICE], POLLIN, s,
			     service_on_wake) != 0 ||
	    qb_loop_poll_add(s->loop, QB_LOOP_HIGH, m->life_fd, POLLIN, s, service_on_wake) != 0) {
		log_failed_start("cannot start qarbd-service: out of memory or file descriptors");
		return false;
	}
	qdevice_socket_open(m, s->loop, QDEVICE_DIR);
	return true;
}

void service_run(struct shm *m)
{
	static struct control_socket service;
	struct control_socket *s = &service;
	bool started;

	s->m = m;
	log_sink_open(m->foreground, m->debug);
	/* Start the thread for corosync before writing any log line: there is no vote without that
	 * thread, and logging may block. But if the previous service died while starting, write the
	 * log first, or it might never be written. */
	if (m->logged.starting)
		service_write_log(s);
	m->logged.starting = true;
	started = service_start(s);
	m->logged.starting = false;
	if (started) {
		shm_wake(m, PROC_SERVICE);
		qb_loop_run(s->loop);
	}
	/* Write the queued lines even after a failed start, because no other process does. */
	service_write_log(s);
	if (started)
		service_write_counts(s, true);
	flight_recorder_close();
	qdevice_socket_close();
	ipc_server_close();
	log_sink_close();
}
