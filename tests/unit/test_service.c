/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A service process that cannot start: it logs the reason, and the waiting lines of the other
 * processes, before it ends. */
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>
#include <qb/qbloop.h>

#include "base/util.h"
#include "qarbd/service/service.h"
#include "sys/clock.h"
#include "qarbd/service/ipc/server.h"
#include "qarbd/service/log_sink.h"

static struct shm *m;
static char *log_text; /* shared: each service is a process of its own */

enum { LOG_SIZE = 16384 };

static const char *failing; /* the function that fails */

enum rc __wrap_saved_cib_start(struct shm *shm);
enum rc __wrap_corosync_thread_start(struct shm *shm);
enum rc __wrap_ipc_server_open(struct shm *shm, void *loop);
qb_loop_t *__real_qb_loop_create(void);
qb_loop_t *__wrap_qb_loop_create(void);
void __wrap_qb_loop_run(qb_loop_t *loop);
void __wrap_log_sink_open(bool foreground, bool debug);
void __wrap_log_sink_write(enum log_level level, const char *text);
void __wrap_log_sink_close(void);
void __wrap_flight_recorder_open(struct shm *shm);
void __wrap_log_sink_save_blackbox(void);
void __wrap_qdevice_socket_open(struct shm *shm, qb_loop_t *loop, const char *dir);

static bool fails(const char *what)
{
	return failing != nullptr && strcmp(failing, what) == 0;
}

enum rc __wrap_saved_cib_start(struct shm *)
{
	return RC_OK;
}

enum rc __wrap_corosync_thread_start(struct shm *)
{
	if (fails("all"))
		(void)raise(SIGKILL);
	/* A log may block, and there is no vote without this. */
	if (fails("no log"))
		assert_string_equal(log_text, "");
	return fails("thread") ? RC_AGAIN : RC_OK;
}

enum rc __wrap_ipc_server_open(struct shm *, void *)
{
	return fails("service") ? RC_AGAIN : RC_OK;
}

qb_loop_t *__wrap_qb_loop_create(void)
{
	return fails("loop") ? nullptr : __real_qb_loop_create();
}

/* The service is ordered to end before it has any work. */
void __wrap_qb_loop_run(qb_loop_t *)
{
}

void __wrap_log_sink_open(bool, bool)
{
}

void __wrap_log_sink_write(enum log_level level, const char *text)
{
	size_t at = strlen(log_text);

	(void)snprintf(log_text + at, LOG_SIZE - at, "%c %s\n", "CEWNID"[level], text);
}

void __wrap_log_sink_close(void)
{
}

void __wrap_flight_recorder_open(struct shm *)
{
}

void __wrap_log_sink_save_blackbox(void)
{
}

void __wrap_qdevice_socket_open(struct shm *shm, qb_loop_t *loop, const char *dir)
{
	(void)shm, (void)loop, (void)dir;
}

static int make_shm(void **)
{
	m = shm_create();
	log_text = mmap(nullptr, LOG_SIZE, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1,
			0);
	failing = nullptr;
	if (m == nullptr || log_text == MAP_FAILED)
		return -1;
	m->life_fd = eventfd(0, EFD_CLOEXEC); /* never readable: the supervisor lives */
	return m->life_fd >= 0 ? 0 : -1;
}

static void run_service(void)
{
	pid_t pid = fork();

	assert_true(pid >= 0);
	if (pid == 0) {
		log_init(m, PROC_SERVICE);
		service_run(m);
		_exit(0);
	}
	assert_int_equal(waitpid(pid, nullptr, 0), pid);
}

/* A line of the supervisor's, as it is when it starts the service once more. */
static void supervisor_logs(const char *text)
{
	log_init(m, PROC_SUPERVISOR);
	log_warning("%s", text);
}

static unsigned count_of(const char *what)
{
	unsigned count = 0;

	for (const char *at = log_text; (at = strstr(at, what)) != nullptr; at++)
		count++;
	return count;
}

static void a_failed_start_is_logged_with_all_waiting_lines(void **state)
{
	static const char *const parts[] = { "loop", "thread", "service" };

	for (size_t i = 0; i < ARRAY_SIZE(parts); i++) {
		assert_int_equal(make_shm(state), 0);
		failing = parts[i];
		supervisor_logs("process=qarbd-voter pid=5 signal=9: started again");
		run_service();
		if (count_of("process=qarbd-voter") != 1 || count_of("cannot start ") != 1)
			fail_msg("without %s: '%s'", parts[i], log_text);
	}
}

/* It is started each second, for as long as what it lacks is missing. */
static void a_failed_start_is_logged_once_a_minute_and_counted(void **)
{
	failing = "thread";
	for (int i = 0; i < 20; i++) {
		supervisor_logs("process=qarbd-service pid=5 exit=0: started again");
		run_service();
	}
	assert_int_equal(count_of("process=qarbd-service"), 1);
	assert_int_equal(count_of("cannot start "), 1);
	assert_int_equal(count_of("repeated"), 0);
	/* Once it can start it goes on as always; at its end it logs the counts. */
	failing = nullptr;
	atomic_store(&m->ending, 1);
	run_service();
	assert_int_equal(count_of("qarbd-service-restarts=19"), 1);
	assert_int_equal(count_of("failed-starts=19"), 1);
}

static void the_vote_does_not_wait_for_the_log(void **)
{
	failing = "no log";
	supervisor_logs("process=qarbd-service pid=5 signal=9: started again");
	run_service();
	assert_int_equal(count_of("process=qarbd-service"), 1);
}

static void after_a_death_at_the_start_waiting_lines_are_logged_first(void **)
{
	failing = "all";
	supervisor_logs("started");
	run_service();
	assert_string_equal(log_text, "");
	supervisor_logs("process=qarbd-service pid=5 signal=9: started again");
	run_service();
	assert_int_equal(count_of("process=qarbd-service"), 1);
}

/* Dropped lines are logged once, and not again by each service. */
static void a_later_service_does_not_log_again_what_was_dropped(void **)
{
	atomic_store(&m->log_lines[PROC_VOTER].queue.dropped, 3);
	atomic_store(&m->log_events.queue.dropped, 2);
	atomic_store(&m->ending, 1);
	run_service();
	run_service();
	assert_int_equal(count_of("dropped lines=3"), 1);
	assert_int_equal(count_of("dropped notes=2"), 1);
}

static void decider_logs(enum log_event_id id, uint64_t b)
{
	struct log_event_record r = { .now_ms = clock_now_ms(), .log = { .id = id, .b = b } };

	assert_true(queue_put(&m->log_events.queue, &r, sizeof(r)));
}

static void only_a_node_that_had_the_vote_logs_a_revocation(void **)
{
	static const struct {
		enum log_event_id before;
		const char *lines[2];
	} steps[] = {
		{ LOG_COROSYNC_UP, { "D grant-revoked", "D vote-no" } },
		{ LOG_VOTE_YES, { "N grant-revoked", "N vote-no" } },
		{ LOG_COROSYNC_GONE, { "D grant-revoked", "D vote-no" } },
		{ LOG_LEASE_CARRIED, { "N grant-revoked", "N vote-no" } },
	};

	atomic_store(&m->ending, 1);
	decider_logs(LOG_VOTE_NO, REASON_NOT_GRANTED);
	run_service();
	assert_int_equal(count_of("N vote-no"), 1);
	for (size_t i = 0; i < ARRAY_SIZE(steps); i++) {
		log_text[0] = 0;
		decider_logs(steps[i].before, 0);
		decider_logs(LOG_REVOKED, 0);
		decider_logs(LOG_VOTE_NO, REASON_SYNC_TIMEOUT);
		decider_logs(LOG_VOTE_NO, REASON_NO_ARBITER);
		run_service();
		assert_int_equal(count_of(steps[i].lines[0]), 1);
		assert_int_equal(count_of(steps[i].lines[1]), 2);
	}
}

static void counts_are_an_error_only_if_an_error_was_counted(void **)
{
	static const enum log_event_id events[] = { LOG_READ_FAILED, LOG_DISK_OPENED };

	atomic_store(&m->ending, 1);
	for (size_t i = 0; i < ARRAY_SIZE(events); i++) {
		decider_logs(events[i], 0);
		decider_logs(events[i], 0);
		run_service();
	}
	assert_int_equal(count_of("E repeated arbiter= within_s=60 read-failed=1 "), 1);
	assert_int_equal(count_of("W repeated arbiter= within_s=60 disk-opened=1 "), 1);
}

static void each_change_is_logged_and_a_failing_check_is_counted(void **)
{
	atomic_store(&m->ending, 1);
	for (int i = 0; i < 3; i++) {
		log_init(m, PROC_CHECKS);
		log_change(LEVEL_WARNING, "this node is unplugged");
		log_change(LEVEL_NOTICE, "this node is plugged in again");
		log_warning("check=ping fails");
		run_service();
	}
	assert_int_equal(count_of("is unplugged"), 3);
	assert_int_equal(count_of("is plugged in again"), 3);
	assert_int_equal(count_of("check=ping fails"), 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(a_failed_start_is_logged_with_all_waiting_lines, make_shm),
		cmocka_unit_test_setup(a_failed_start_is_logged_once_a_minute_and_counted,
				       make_shm),
		cmocka_unit_test_setup(the_vote_does_not_wait_for_the_log, make_shm),
		cmocka_unit_test_setup(after_a_death_at_the_start_waiting_lines_are_logged_first,
				       make_shm),
		cmocka_unit_test_setup(a_later_service_does_not_log_again_what_was_dropped,
				       make_shm),
		cmocka_unit_test_setup(only_a_node_that_had_the_vote_logs_a_revocation, make_shm),
		cmocka_unit_test_setup(counts_are_an_error_only_if_an_error_was_counted, make_shm),
		cmocka_unit_test_setup(each_change_is_logged_and_a_failing_check_is_counted,
				       make_shm),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
