/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The supervisor with processes that do nothing. */
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include <cmocka.h>

#include "qarbd/checks/checker.h"
#include "qarbd/decider/decider.h"
#include "qarbd/supervisor/supervisor.h"
#include "qarbd/shared/proc.h"
#include "qarbd/service/service.h"
#include "sys/notify.h"
#include "qarbd/voter/voter.h"

enum {
	CLOCK_SPEED = 5,     /* the supervisor's clock runs this much faster */
	PATIENCE_MS = 30000, /* for what must happen; only a failing test waits this long */
};

static struct shm *m;
static pid_t supervisor;

/* Of the supervisor, in memory that it shares with the test. */
static struct seen {
	_Atomic uint32_t failed; /* starts of the service that failed */
	_Atomic uint32_t logged;
	_Atomic uint32_t registered;   /* the voter had corosync's answer */
	_Atomic uint32_t fed;	       /* how often the watchdog was fed */
	_Atomic pid_t pid[PROC_COUNT]; /* of the process that was started last */
	char line[256];
	char trigger[64]; /* the path that it would open for sysrq */
} *seen;
static bool no_service; /* no process can be made for it */
static uint32_t forks;
static bool slow_ring; /* corosync answers the voter late */
static bool in_container;

uint64_t __real_clock_now_ms(void);
uint64_t __wrap_clock_now_ms(void);
pid_t __real_fork(void);
pid_t __wrap_fork(void);
void __wrap_notify_syslog(const char *path, const char *text);
void __wrap_decider_run(struct shm *shm);
void __wrap_voter_run(struct shm *shm);
void __wrap_service_run(struct shm *shm);
void __wrap_checker_run(struct shm *shm);
bool __wrap_self_fence_contained(void);
void __wrap_self_fence_open(struct self_fence *s, const char *path);
enum rc __wrap_watchdog_arm(struct watchdog *w, const char *device, uint32_t wanted_ms, char *why,
			    size_t size);
void __wrap_watchdog_feed(const struct watchdog *w);
void __wrap_proc_lock_memory(_Atomic uint32_t *warned);
int __wrap_sched_setscheduler(pid_t pid, int policy, const struct sched_param *p);

static void pause_ms(int ms)
{
	const struct timespec t = { .tv_sec = ms / 1000, .tv_nsec = ms % 1000 * 1000000L };

	(void)nanosleep(&t, nullptr);
}

/* This process survives its supervisor, like one that hangs with its disk. */
static void stay(struct shm *shm, enum proc_id id)
{
	atomic_store(&seen->pid[id], getpid());
	for (int i = 0; i < 2 * PATIENCE_MS / 10 && atomic_load(&shm->ending) == 0; i++)
		pause_ms(10);
}

uint64_t __wrap_clock_now_ms(void)
{
	return __real_clock_now_ms() * CLOCK_SPEED;
}

pid_t __wrap_fork(void)
{
	/* The service comes after the supervisor, the decider and the voter. */
	if (!no_service || ++forks <= 3)
		return __real_fork();
	atomic_fetch_add(&seen->failed, 1);
	errno = EAGAIN;
	return -1;
}

void __wrap_notify_syslog(const char *path, const char *text)
{
	assert_string_equal(path, "/dev/log");
	(void)snprintf(seen->line, sizeof(seen->line), "%s", text);
	atomic_fetch_add(&seen->logged, 1);
}

void __wrap_decider_run(struct shm *shm)
{
	stay(shm, PROC_DECIDER);
}

void __wrap_voter_run(struct shm *shm)
{
	if (slow_ring) {
		atomic_store(&shm->registering, 1);
		pause_ms(5000 / CLOCK_SPEED);
		atomic_store(&seen->registered, 1);
		atomic_store(&shm->registering, 0);
	}
	stay(shm, PROC_VOTER);
}

void __wrap_service_run(struct shm *shm)
{
	stay(shm, PROC_SERVICE);
}

void __wrap_checker_run(struct shm *shm)
{
	stay(shm, PROC_CHECKS);
}

bool __wrap_self_fence_contained(void)
{
	return in_container;
}

void __wrap_self_fence_open(struct self_fence *s, const char *path)
{
	(void)snprintf(seen->trigger, sizeof(seen->trigger), "%s", path != nullptr ? path : "none");
	s->sysrq_fd = -1;
}

enum rc __wrap_watchdog_arm(struct watchdog *w, const char *device, uint32_t wanted_ms, char *why,
			    size_t size)
{
	(void)snprintf(why, size, "%s", device);
	w->fd = open("/dev/null", O_WRONLY | O_CLOEXEC);
	w->timeout_ms = wanted_ms;
	return RC_OK;
}

void __wrap_watchdog_feed(const struct watchdog *)
{
	atomic_fetch_add(&seen->fed, 1);
}

void __wrap_proc_lock_memory(_Atomic uint32_t *)
{
}

int __wrap_sched_setscheduler(pid_t, int, const struct sched_param *)
{
	return 0;
}

/* out: ready, the end of the start's pipe that a caller reads. */
static void start(int *ready)
{
	int life[2];
	int ends[2];

	m = shm_create();
	assert_non_null(m);
	seen = mmap(nullptr, sizeof(*seen), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1,
		    0);
	assert_true(seen != MAP_FAILED);
	assert_int_equal(pipe2(life, O_CLOEXEC), 0);
	assert_int_equal(pipe2(ends, O_CLOEXEC), 0);
	m->life_fd = life[0];
	supervisor = fork();
	assert_true(supervisor >= 0);
	if (supervisor == 0) {
		(void)close(ends[0]);
		_exit(supervisor_run(m, life[1], ends[1]));
	}
	(void)close(life[0]);
	(void)close(life[1]);
	(void)close(ends[1]);
	*ready = ends[0];
}

/* returns: 1: the byte came, 0: no process can write it any more, -1: nothing came. */
static int read_ready(int ready)
{
	struct pollfd p = { .fd = ready, .events = POLLIN };
	char byte;

	return poll(&p, 1, PATIENCE_MS) == 1 ? (int)read(ready, &byte, 1) : -1;
}

/* returns: the pid of this process, other than before; 0: none came. */
static pid_t wait_for_process(enum proc_id id, pid_t before)
{
	for (int i = 0; i < PATIENCE_MS / 10; i++) {
		pid_t pid = atomic_load(&seen->pid[id]);

		if (pid != 0 && pid != before)
			return pid;
		pause_ms(10);
	}
	return 0;
}

static void a_start_that_failed_is_not_waited_for_while_a_child_lives(void **)
{
	pid_t voter;
	int ready;

	start(&ready);
	assert_int_equal(read_ready(ready), 1);
	voter = wait_for_process(PROC_VOTER, 0);
	assert_int_not_equal(voter, 0);
	assert_int_equal(kill(supervisor, SIGKILL), 0);
	assert_int_equal(waitpid(supervisor, nullptr, 0), supervisor);
	assert_int_equal(kill(voter, 0), 0);
	assert_int_equal(read_ready(ready), 0);
	(void)close(ready);
}

/* No other process could log it. */
static void the_supervisor_logs_that_the_service_cannot_be_forked(void **)
{
	uint64_t start_ms = __wrap_clock_now_ms();
	uint32_t failed;
	int ready;

	no_service = true;
	start(&ready);
	no_service = false;
	assert_int_equal(read_ready(ready), 1);
	for (int i = 0; i < PATIENCE_MS / 10 && atomic_load(&seen->failed) < 3; i++)
		pause_ms(10);
	/* The supervisor tries again each second, and logs it once a minute. */
	failed = atomic_load(&seen->failed);
	assert_in_range(failed, 3, 1 + (__wrap_clock_now_ms() - start_ms) / 1000);
	assert_int_equal(atomic_load(&seen->logged), 1);
	assert_ptr_equal(strstr(seen->line, "cannot start qarbd-service: "), seen->line);
	(void)close(ready);
}

static void checks_have_a_process_from_their_first_configuration_on(void **)
{
	static struct config config;
	pid_t first;
	pid_t second;
	int ready;

	start(&ready);
	assert_int_equal(read_ready(ready), 1);
	assert_int_not_equal(wait_for_process(PROC_SERVICE, 0), 0);
	pause_ms(100);
	assert_int_equal(atomic_load(&seen->pid[PROC_CHECKS]), 0);
	config.heuristics.count = 1;
	LATEST_PUT(&m->config, &config);
	shm_wake(m, PROC_SUPERVISOR);
	first = wait_for_process(PROC_CHECKS, 0);
	assert_int_not_equal(first, 0);
	assert_int_equal(kill(first, SIGKILL), 0);
	second = wait_for_process(PROC_CHECKS, first);
	assert_int_not_equal(second, 0);
	(void)close(ready);
}

/* corosync 3.1 writes its answer to the connection, also if that is gone, and may crash. */
static void a_voter_that_registers_is_not_killed(void **)
{
	int ready;

	slow_ring = true;
	start(&ready);
	slow_ring = false;
	assert_int_equal(read_ready(ready), 1);
	for (int i = 0; i < PATIENCE_MS / 10 && atomic_load(&m->registering) == 0; i++)
		pause_ms(10);
	assert_int_equal(kill(supervisor, SIGTERM), 0);
	assert_int_equal(waitpid(supervisor, nullptr, 0), supervisor);
	assert_int_equal(atomic_load(&seen->registered), 1);
	(void)close(ready);
}

static void the_watchdog_is_fed_only_while_the_lease_is_valid(void **)
{
	static const struct config config = { .watchdog = "mock", .watchdog_timeout_ms = 5000 };
	uint32_t fed;
	int ready;

	start(&ready);
	assert_int_equal(read_ready(ready), 1);
	LATEST_PUT(&m->config, &config);
	shm_wake(m, PROC_SUPERVISOR);
	pause_ms(100);
	assert_int_equal(atomic_load(&m->watchdog_ms), 0);
	/* Nothing wakes the supervisor from here on, except its own timeout. */
	atomic_store(&m->alive_until_ms, UINT64_MAX);
	for (int i = 0; i < PATIENCE_MS / 10 && atomic_load(&seen->fed) < 2; i++)
		pause_ms(10);
	atomic_store(&m->alive_until_ms, 0);
	fed = atomic_load(&seen->fed);
	assert_true(fed >= 2);
	assert_int_equal(atomic_load(&m->watchdog_ms), 5000);
	for (int i = 0; i < 20; i++) {
		shm_wake(m, PROC_SUPERVISOR);
		pause_ms(10);
	}
	/* One call may have been under way when the lease ended. */
	assert_in_range(atomic_load(&seen->fed), fed, fed + 1);
	(void)close(ready);
}

static const char *chosen_trigger(bool container)
{
	int ready;

	in_container = container;
	start(&ready);
	in_container = false;
	assert_int_equal(read_ready(ready), 1);
	(void)close(ready);
	return seen->trigger;
}

static void a_host_opens_the_trigger_of_sysrq(void **)
{
	assert_string_equal(chosen_trigger(false), "/proc/sysrq-trigger");
}

/* The trigger would reboot the host, with all its containers. */
static void a_container_opens_no_trigger(void **)
{
	assert_string_equal(chosen_trigger(true), "none");
}

static int end_all(void **)
{
	atomic_store(&m->ending, 1);
	(void)kill(supervisor, SIGKILL);
	return 0;
}

static void the_watchdog_outlasts_a_path_failover_unless_witnesses_suffice(void **state)
{
	static const struct {
		uint32_t arbiters, witnesses, dead_ms, given_ms, timeout_ms;
	} table[] = {
		{ 1, 0, 2250, 0, 30000 },    { 1, 1, 2250, 0, 5000 },	{ 3, 4, 2250, 0, 30000 },
		{ 3, 5, 2250, 0, 5000 },     { 1, 0, 20000, 0, 40000 }, { 1, 0, 2250, 8000, 8000 },
		{ 1, 0, 9000, 8000, 18000 },
	};
	static struct config config = { .watchdog = "mock" };
	int ready;

	for (size_t i = 0; i < sizeof(table) / sizeof(table[0]); i++) {
		if (i > 0)
			assert_int_equal(end_all(state), 0);
		start(&ready);
		config.policy.arbiter_count = table[i].arbiters;
		config.policy.witnesses = table[i].witnesses;
		config.policy.dead_ms = table[i].dead_ms;
		config.watchdog_timeout_ms = table[i].given_ms;
		LATEST_PUT(&m->config, &config);
		atomic_store(&m->alive_until_ms, UINT64_MAX);
		shm_wake(m, PROC_SUPERVISOR);
		for (int k = 0; k < PATIENCE_MS / 10 && atomic_load(&m->watchdog_ms) == 0; k++)
			pause_ms(10);
		assert_int_equal(atomic_load(&m->watchdog_ms), table[i].timeout_ms);
		(void)close(ready);
	}
}

struct stop {
	uint32_t dead_ms; /* 0: 1000 */
	uint64_t beat_age_ms;
	bool watchdog;
	uint64_t hand_over_ms; /* how long the decider allows for it */
	uint64_t write_ms;     /* a write that took so long has just ended; 0: none */
	bool recorded;
};

/* returns: how long a shutdown takes that the decider never completes, by the supervisor's clock.
 */
static uint64_t time_shutdown(struct stop stop)
{
	const char *watchdog = stop.watchdog ? "mock" : "";
	static struct config config;
	static struct arb_status status = { .leaving = true, .arbiter_count = 1 };
	const struct publication publication = {};
	uint64_t start_ms;
	int ready, ended;

	start(&ready);
	assert_int_equal(read_ready(ready), 1);
	(void)snprintf(config.watchdog, sizeof(config.watchdog), "%s", watchdog);
	config.policy.dead_ms = stop.dead_ms != 0 ? stop.dead_ms : 1000;
	LATEST_PUT(&m->config, &config);
	LATEST_PUT(&m->publication, &publication);
	atomic_store(&m->alive_until_ms, UINT64_MAX);
	shm_wake(m, PROC_SUPERVISOR);
	for (int i = 0; i < PATIENCE_MS / 10 && stop.watchdog && atomic_load(&m->watchdog_ms) == 0;
	     i++)
		pause_ms(10);
	start_ms = __wrap_clock_now_ms();
	status.policy = config.policy;
	status.disk[0].beat_age_ms = stop.beat_age_ms;
	status.leave_until_ms = start_ms + stop.hand_over_ms;
	status.node_id = status.disk[0].peer[0].node_id = 1;
	status.disk[0].peer[0].state = stop.recorded ? SLOT_LEAVING : SLOT_RUNNING;
	if (stop.write_ms != 0) {
		latency_add(&m->diskio[0].write_latency, stop.write_ms * 1000);
		m->diskio[0].write.end_ms = start_ms;
	}
	LATEST_PUT(&m->report, &status);
	assert_int_equal(kill(supervisor, SIGTERM), 0);
	assert_int_equal(waitpid(supervisor, &ended, 0), supervisor);
	assert_int_equal(WEXITSTATUS(ended), stop.recorded ? 0 : 1);
	(void)close(ready);
	return __wrap_clock_now_ms() - start_ms;
}

static void a_shutdown_waits_for_dead_arbiters_only_to_disarm_the_watchdog(void **)
{
	/* A shutdown that waits takes 2 dead_ms + 10 s. */
	const struct stop dead = { .dead_ms = 30000, .beat_age_ms = 30000, .hand_over_ms = 90000 };

	assert_in_range(time_shutdown(dead), 0, 2 * dead.dead_ms);
	assert_true(time_shutdown((struct stop){ .beat_age_ms = 999 }) >= 12000);
	assert_true(time_shutdown((struct stop){ .beat_age_ms = 1000, .watchdog = true }) >= 12000);
}

static void a_shutdown_waits_for_a_slow_hand_over(void **)
{
	assert_true(time_shutdown((struct stop){ .hand_over_ms = 25000 }) >= 25000);
	assert_true(time_shutdown((struct stop){
			    .beat_age_ms = 5000, .write_ms = 3000, .recorded = true }) >= 5000);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_teardown(a_start_that_failed_is_not_waited_for_while_a_child_lives,
					  end_all),
		cmocka_unit_test_teardown(the_supervisor_logs_that_the_service_cannot_be_forked,
					  end_all),
		cmocka_unit_test_teardown(checks_have_a_process_from_their_first_configuration_on,
					  end_all),
		cmocka_unit_test_teardown(the_watchdog_is_fed_only_while_the_lease_is_valid,
					  end_all),
		cmocka_unit_test_teardown(a_host_opens_the_trigger_of_sysrq, end_all),
		cmocka_unit_test_teardown(a_container_opens_no_trigger, end_all),
		cmocka_unit_test(a_voter_that_registers_is_not_killed),
		cmocka_unit_test_teardown(
			the_watchdog_outlasts_a_path_failover_unless_witnesses_suffice, end_all),
		cmocka_unit_test(a_shutdown_waits_for_dead_arbiters_only_to_disarm_the_watchdog),
		cmocka_unit_test(a_shutdown_waits_for_a_slow_hand_over),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
